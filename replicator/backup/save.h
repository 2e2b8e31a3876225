/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Writing to a repository. The caller sees to it that no other process of the pair does so at the
 * same time, because the locks that the pair has left there are taken for stale. Functions return
 * 0, or negative errno with fail.
 */
#ifndef VMTWIN_BACKUP_SAVE_H
#define VMTWIN_BACKUP_SAVE_H

#include "backup/repository.h"

struct backup_save {
	const struct backup_conf *conf;
	const struct backup_watch *watch;
	struct backup_point point; /* the caller sets unit and moment */
	uint64_t read_bytes;	   /* so many the engine will read; set by backup_save() */
};

/* Makes an encrypted repository, and a password if there is none. */
int backup_init(const struct backup_conf *conf, struct vt_fail *fail);
/* Saves the directory, which has BACKUP_FILES and BACKUP_UNIT_FILE, as an incomplete point. */
int backup_save(struct backup_save *s, const char *directory, struct vt_fail *fail);
/* Makes it a good one. */
int backup_mark(struct backup_save *s, struct vt_fail *fail);
/* Deletes those of this pair's points of the unit that are incomplete or not to be kept. 1:
 * backup_compact() is due. */
int backup_prune(const struct backup_save *s, struct vt_fail *fail);
/* Frees the space of all points that were pruned. */
int backup_compact(const struct backup_save *s, struct vt_fail *fail);
/* After the last of these calls: makes the engine's cache durable. */
void backup_settle(void);

#endif
