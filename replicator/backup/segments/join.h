/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Shows a backup with whole files: each large one is put together from its segments as it is read.
 */
#ifndef VMTWIN_BACKUP_SEGMENTS_JOIN_H
#define VMTWIN_BACKUP_SEGMENTS_JOIN_H

#include <stdbool.h>
#include <sys/types.h>

#include "base/log.h"

/* Returns true if the directory has a backup whose large files are segments. */
bool join_is_needed(const char *directory);
/*
 * Mounts the backup in the directory `source` at `at`. A file that lacks a segment cannot be read.
 * Returns the pid of its server, or a negative errno with a message in `fail`.
 */
pid_t join_open(const char *source, const char *at, struct vt_fail *fail);
/* Ends the server, and unmounts. */
void join_close(pid_t server, const char *at);

#endif
