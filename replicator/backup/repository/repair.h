/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Taking damaged data out of a repository, which only a person may order.
 *
 * An engine stores each piece of data once, so all later points would share a damaged piece. The
 * repair takes it out and rewrites no point: when the next backup stores that piece again, the
 * older points are whole too. The rules of save.h apply.
 */
#ifndef VMTWIN_BACKUP_REPOSITORY_REPAIR_H
#define VMTWIN_BACKUP_REPOSITORY_REPAIR_H

#include "backup/repository/save.h"

struct backup_repair {
	size_t bad_files;	 /* files that will lose their unreadable data */
	size_t missing_files;	 /* restic forgets them; borg does not report their number */
	bool takes_whole_files;	 /* restic before 0.17 cannot save the sound rest of a file */
	size_t foreign_archives; /* archives that this pair has not made */
	/* The folder that keeps the replaced files, or "" if none can be kept. */
	char kept_at[BACKUP_KEPT_TEXT];
};

/*
 * Stores in *count the number of archives or snapshots that this pair has not made. Returns 0, or a
 * negative errno with a message in `fail`.
 */
int backup_count_foreign(const struct backup_repository *r, size_t *count, struct vt_fail *fail);
/*
 * Reads the whole repository again to confirm the damage, updates `state`, and fills `plan` with
 * what a repair would do. Call it after a whole reading that has found VT_DAMAGE_INSIDE. Returns 0,
 * or a negative errno with a message in `fail`: -EAGAIN if the same damage is not found again.
 */
int backup_plan_repair(struct backup_repository *r, struct vt_outcome *state,
		       struct backup_repair *plan, struct vt_fail *fail);
/*
 * Takes the damaged data out of the repository, as backup_plan_repair() has planned. Returns 0, or
 * a negative errno with a message in `fail`.
 */
int backup_repair(const struct backup_repository *r, const struct backup_repair *plan,
		  struct vt_fail *fail);
/*
 * Rebuilds restic's index, so that it includes files that were absent when it was made. It does
 * nothing for borg. Call it only after a whole reading that has missed no file, so that the index
 * only grows. Returns 0, or a negative errno with a message in `fail`.
 */
int backup_reindex(const struct backup_repository *r, struct vt_fail *fail);

#endif
