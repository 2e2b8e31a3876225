/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads the list and the segments' names of a backup that was extracted or mounted. */
#ifndef VMTWIN_BACKUP_SEGMENTS_FOLDER_H
#define VMTWIN_BACKUP_SEGMENTS_FOLDER_H

#include "backup/segments/segment.h"
#include "base/log.h"

/* Returns what segments_list_parse() returns for the backup's list, or NULL with `fail` set. */
GArray *folder_read_list(const char *backup, struct vt_fail *fail);

/* Receives a segment and the path of its file. A negative errno, with `fail` set, ends the walk. */
typedef int (*folder_visit)(void *ctx, const char *path, const struct segment *segment,
			    struct vt_fail *fail);
/*
 * Calls `visit` for each segment in one folder of the backup, by offset. Returns 0, or a negative
 * errno with a message in `fail`.
 */
int folder_each_segment(const char *backup, uint64_t folder, folder_visit visit, void *ctx,
			struct vt_fail *fail);

#endif
