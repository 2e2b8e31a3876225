/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The file of the activity log (activity.h) in the store's meta directory. Blocking calls. */
#ifndef VMTWIN_MIRROR_STORE_ACTIVITY_FILE_H
#define VMTWIN_MIRROR_STORE_ACTIVITY_FILE_H

#include "mirror/store/activity.h"

/*
 * Reads the log's file into log, which must be new. place comes from store_place_of. Returns a
 * descriptor for writing, which the caller closes, or a negative errno with the reason in fail:
 * then there is no usable log. -ENOENT means that the file does not exist.
 */
int store_activity_open(struct store_activity *log, const char *meta_dir, uint64_t place,
			struct vt_fail *fail);
/*
 * Opens the file for the next log under a temporary name. *place comes from store_place_of, and is
 * replaced by the value for store_activity_renew. Returns the descriptor, or a negative errno.
 */
int store_activity_make(int meta_dir, uint64_t *place);
/*
 * Renames the file from store_activity_make to the log's name. Call it when all of the file is
 * durable, and sync the directory afterwards. Returns 0, or a negative errno.
 */
int store_activity_name(int meta_dir);
/*
 * Deletes the log's file durably; a missing file is no error. Returns 0, or a negative errno with
 * the reason in fail.
 */
int store_activity_remove(const char *meta_dir, struct vt_fail *fail);

#endif
