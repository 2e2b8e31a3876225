/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Sizes of memory, as libvirt and the kernel write them. */
#ifndef VMTWIN_VM_FILES_MEMORY_H
#define VMTWIN_VM_FILES_MEMORY_H

#include <stdint.h>

/*
 * Returns a size in KiB, given its number and a unit of libvirt such as "KiB", "M", "GB" or
 * "bytes". The unit "" means KiB.
 */
uint64_t vm_kib_of(const char *number, const char *unit);
/* Returns the number after key in the file's first line that begins with key, or 0 if none does. */
uint64_t vm_number_in(const char *path, const char *key);

#endif
