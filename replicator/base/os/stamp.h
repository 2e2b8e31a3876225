/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether files have changed, for those who poll. */
#ifndef VMTWIN_BASE_OS_STAMP_H
#define VMTWIN_BASE_OS_STAMP_H

#include <stddef.h>
#include <stdint.h>

/* Each returns another stamp if the one before it, or the bytes or the file, are different. A
 * directory changes with its entries. */
uint64_t vt_stamp(uint64_t before, const void *bytes, size_t len);
uint64_t vt_stamp_file(uint64_t before, const char *path);

#endif
