/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The steps of a backup, in their order. Unless they say otherwise, those that return int give 0,
 * or a negative errno with `fail` set.
 */
#ifndef VMTWIN_COMMANDS_BACKUPS_SAVE_INTERNAL_H
#define VMTWIN_COMMANDS_BACKUPS_SAVE_INTERNAL_H

#include "commands/backups/state/backup.h"

/* ---- unit.c ---- */

/* Returns true if the unit b->job.subject is known to need no backup in this night any more. */
bool backup_is_done_tonight(const struct backup *b);
/* Prints that no backup was made, and why. Returns EX_FAILED. */
enum exit_code backup_failed(const struct backup *b, const char *why);
/* Takes a turn, saves this host's copy of the unit, records the result, and prunes. */
enum exit_code backup_save_here(struct backup *b, const struct vt_unitconf *unit);

/* ---- stage.c ---- */

/* The engines know a file by its full path, so a unit's stage is the same on both hosts. */
#define BACKUP_STAGES VT_RUN_DIR "/backup"

/*
 * Takes the lock by which one process at a time views the unit for a backup, and makes the
 * directory b->source. Returns 0, or a negative errno: -EWOULDBLOCK if another one has the lock.
 */
int backup_stage_enter(struct backup *b, const char *unit);
void backup_stage_leave(struct backup *b);
/* Enters the stage of b->unit during a turn, and waits for it if need be. */
int backup_stage_await(struct backup *b, struct vt_fail *fail);

/* ---- point.c ---- */

/*
 * Makes one backup of the unit: opens a view of it, checks that the VM's files are complete, and
 * saves them to the repository. The caller has entered the stage. Returns 0, or a negative errno
 * with `fail` set: -EILSEQ as split_close() does, or -EBADMSG as backup_save() does.
 */
int backup_make_point(struct backup *b, const struct vt_unitconf *unit, struct vt_fail *fail);

/* ---- contents.c ---- */

/* Checks the VM in the open b->view, gives b->save.point its UUID, and stages its secrets. */
int backup_check_contents(struct backup *b, const struct vt_unitconf *unit, struct vt_fail *fail);

/* ---- hash.c ---- */

/*
 * Updates this host's hashes from the open b->view, and records strays as a doubt. `saves` says
 * that a backup follows. Call hashing_close(&b->hashing) before the view is closed.
 */
int backup_hash_view(struct backup *b, const struct vt_unitconf *unit, bool saves,
		     struct vt_fail *fail);
/*
 * Updates the hashes of a unit that the other host saves, so that this one could follow on after a
 * move. Does nothing while this host hashes another one. Returns an exit code.
 */
enum exit_code backup_hash_only(struct backup *b, const struct vt_unitconf *unit);

#endif
