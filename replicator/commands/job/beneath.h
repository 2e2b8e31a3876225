/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Opens and reads the files of a unit's store by their relative path. Guests' programs can make
 * symbolic links there, so none is followed.
 */
#ifndef VMTWIN_COMMANDS_JOB_BENEATH_H
#define VMTWIN_COMMANDS_JOB_BENEATH_H

#include <stdint.h>
#include <sys/stat.h>
#include <sys/types.h>

/* Fills st for `path` below the directory descriptor `dir`. Returns 0, or a negative errno. */
int beneath_stat(int dir, const char *path, struct stat *st);
/*
 * Opens the regular file `path` below `dir` for reading, with O_DIRECT where the file system
 * supports it, and without changing its times. A worker may write the file at the same time.
 * Returns a descriptor that the caller closes, or a negative errno: -ELOOP if the path contains a
 * symbolic link, -EINVAL if it is not a regular file.
 */
int beneath_open(int dir, const char *path);
/*
 * Opens `path` below `dir` for reading and writing, without O_DIRECT. Returns a descriptor that the
 * caller closes, or a negative errno: -ELOOP if the path contains a symbolic link.
 */
int beneath_open_writable(int dir, const char *path);
/*
 * Reads up to `length` bytes at `offset` into mem, and zeroes the part of mem that is beyond the
 * end of the file. mem and offset must be aligned to BENEATH_ALIGN. Returns the number of bytes
 * read, or a negative errno.
 */
ssize_t beneath_read(int fd, uint8_t *mem, size_t length, uint64_t offset);
#define BENEATH_ALIGN 4096

#endif
