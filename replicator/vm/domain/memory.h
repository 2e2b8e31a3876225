/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Sizes of memory, as libvirt and the kernel write them. */
#ifndef VMTWIN_VM_DOMAIN_MEMORY_H
#define VMTWIN_VM_DOMAIN_MEMORY_H

#include <stdint.h>

/* With a unit as libvirt has them: "KiB", "M", "GB", "bytes". The default is KiB. */
uint64_t vm_kib_of(const char *number, const char *unit);
/* The number behind key in the file's first line that begins with it; 0: none. */
uint64_t vm_number_in(const char *path, const char *key);

#endif
