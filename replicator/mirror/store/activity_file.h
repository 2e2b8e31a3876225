/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The file of the activity log (activity.h) in the store's meta directory. Blocking calls. */
#ifndef VMTWIN_MIRROR_STORE_ACTIVITY_FILE_H
#define VMTWIN_MIRROR_STORE_ACTIVITY_FILE_H

#include "mirror/store/activity.h"

/* Reads it into a new log, and returns the file to write to. place: vs_place_of. An error: it
 * counts for nothing, and fail says why. -ENOENT: there is none. */
int vs_activity_open(struct vs_activity *log, const char *meta_dir, uint64_t place,
		     struct vt_fail *fail);
/* A new file, and its *place for vs_activity_renew. When all of it is durable it gets its name.
 * Then the directory has to be made durable. */
int vs_activity_make(int meta_dir, uint64_t *place);
int vs_activity_name(int meta_dir);
/* There is none any more, durably. Fine if there was none. */
int vs_activity_remove(const char *meta_dir, struct vt_fail *fail);

#endif
