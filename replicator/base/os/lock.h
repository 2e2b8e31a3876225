/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A lock on a file, by which only one process at a time does something. */
#ifndef VMTWIN_BASE_OS_LOCK_H
#define VMTWIN_BASE_OS_LOCK_H

/*
 * Locks the file at path without waiting, and creates it if necessary. Returns a descriptor that
 * holds the lock until it is closed, -EWOULDBLOCK if the lock cannot be had now, or another
 * negative errno if the file cannot be opened.
 */
int vt_try_lock_file(const char *path);

#endif
