/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Files of a unit's store, by their path in it. Guests' programs can make links there: none is
 * followed. */
#ifndef VMTWIN_COMMANDS_JOB_BENEATH_H
#define VMTWIN_COMMANDS_JOB_BENEATH_H

#include <stdint.h>
#include <sys/stat.h>
#include <sys/types.h>

/* What is at path below the directory dir. 0 or negative errno. */
int cb_stat(int dir, const char *path, struct stat *st);
/*
 * Opens a regular file for reading, past the page cache where the file system can do that, and
 * leaves its times alone. A worker may write it at the same time. A descriptor or negative errno;
 * -ELOOP: there is a link on the way.
 */
int cb_open(int dir, const char *path);
/* For reading and writing. Results as of cb_open. */
int cb_open_writable(int dir, const char *path);
/* Fills mem (CB_ALIGN) from a place that is a multiple of CB_ALIGN, up to the end of the file. The
 * rest becomes zero. Bytes read, or negative errno. */
ssize_t cb_read(int fd, uint8_t *mem, size_t length, uint64_t offset);
#define CB_ALIGN 4096

#endif
