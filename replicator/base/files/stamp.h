/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Stamps are hashes by which code that polls detects changes. They can be chained. */
#ifndef VMTWIN_BASE_OS_STAMP_H
#define VMTWIN_BASE_OS_STAMP_H

#include <stddef.h>
#include <stdint.h>

/* Returns a hash of the bytes and of the previous stamp, before. It changes if either does. */
uint64_t vt_stamp(uint64_t before, const void *bytes, size_t len);
/*
 * Returns a hash of the file's inode number and ctime, and of the previous stamp, before. It
 * changes when the file does; for a directory, when its entries do. The file may be missing.
 */
uint64_t vt_stamp_file(uint64_t before, const char *path);

#endif
