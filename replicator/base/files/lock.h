/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A lock on a file, by which only one process at a time does something. */
#ifndef VMTWIN_BASE_FILES_LOCK_H
#define VMTWIN_BASE_FILES_LOCK_H

#include "base/log.h"

/*
 * Locks the file at path without waiting, and creates it if necessary. Returns a descriptor that
 * holds the lock until it is closed, -EWOULDBLOCK if the lock cannot be had now, or another
 * negative errno if the file cannot be opened.
 */
int vt_try_lock_file(const char *path);
/*
 * Locks the directory, for one who reads a file there in order to replace it. Returns a descriptor
 * of the directory that holds the lock until it is closed, or a negative errno with the reason in
 * fail. That is -EBUSY if another process has held the lock for limit_ms.
 */
int vt_lock_dir(const char *dir, int limit_ms, struct vt_fail *fail);

#endif
