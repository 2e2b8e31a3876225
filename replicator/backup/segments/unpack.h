/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks each segment of a backup against its name, and that none is missing. For a restore it
 * also writes them into the large files, which were fetched empty. Nothing is flushed.
 *
 * The functions return 0, or a negative errno with a message in `fail`: -EBADMSG if the check
 * fails.
 */
#ifndef VMTWIN_BACKUP_SEGMENTS_UNPACK_H
#define VMTWIN_BACKUP_SEGMENTS_UNPACK_H

#include <sys/types.h>

#include "base/log.h"

/* Reads up to `cap` bytes. Returns their number, 0 at the end, or a negative errno with `fail`. */
typedef ssize_t (*unpack_read)(void *ctx, void *bytes, size_t cap, struct vt_fail *fail);

/*
 * Takes the segments from a tar archive of the whole backup. `into` has all of that backup but its
 * segments, or is NULL if they are only checked.
 */
int unpack_archive(unpack_read read, void *ctx, const char *into, struct vt_fail *fail);

/* Is called after each segment. A negative errno, with `fail` set, ends the work. */
typedef int (*unpack_tick)(void *ctx, struct vt_fail *fail);
/* Takes the segments from the directory `from`, into which the backup was extracted. */
int unpack_directory(const char *from, const char *into, unpack_tick tick, void *ctx,
		     struct vt_fail *fail);

#endif
