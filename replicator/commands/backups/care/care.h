/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The care of the repository: making it, listing, checking, repairing, pruning and deleting. */
#ifndef VMTWIN_COMMANDS_BACKUPS_CARE_CARE_H
#define VMTWIN_COMMANDS_BACKUPS_CARE_CARE_H

#include "commands/backups/state/backup.h"

/* ---- init.c, list.c, check.c, repair.c and delete.c: the options of `vmtwin backup` ---- */

/* Runs --init, which needs neither a turn nor a cluster. Returns an exit code. */
enum exit_code backup_set_up(struct backup *b, const struct vt_call *call);
/*
 * Prints the good points of `unit`, or of all units if it is NULL, as a table or as JSON. r->points
 * is reduced to those points. Returns an exit code.
 */
enum exit_code backup_print_list(struct backup_repository *r, const char *unit, bool json);
/* Takes a turn and runs --check. Returns an exit code, which is EX_FAILED also for damage. */
enum exit_code backup_check(struct backup *b);
struct backup_consent {
	bool copied; /* the repository has a copy, so the repair need not keep what it replaces */
	bool yes;    /* the operator is not asked to confirm */
	bool shared; /* the archives of other machines may be touched */
};
/*
 * Takes a turn and runs --repair. Returns an exit code, which is EX_FAILED also if damage remains.
 */
enum exit_code backup_check_and_repair(struct backup *b, const struct backup_consent *consent);
/*
 * Takes a turn and runs --delete-damaged (repair.c). It refuses if no point is known to lack data,
 * or if a repair must come first. Returns an exit code, which is EX_FAILED also if damage remains.
 */
enum exit_code backup_delete_damaged(struct backup *b);
/*
 * Takes a turn and runs --delete, after confirmation. `what` is a point's name, a VM's UUID or its
 * beginning, or "missing". Returns an exit code.
 */
enum exit_code backup_list_and_delete(struct backup *b, const char *what, bool yes);

/* ---- check.c: what those options and the backups share ---- */

/* Takes a turn for one of those options. After EX_DONE, backup_end_care() must follow. */
enum exit_code backup_begin_care(struct backup *b);
/* Ends that turn. Returns `code`, or EX_FAILED if the repository is damaged or misses points. */
enum exit_code backup_end_care(struct backup *b, enum exit_code code);
/*
 * Lists the points, and calls the roll. Returns 0, or a negative errno with `fail` set: -EUCLEAN if
 * the list is damaged, which is then recorded.
 */
int backup_take_stock(struct backup *b, struct vt_fail *fail);
/* Does all three, and runs `step` if the points are listed. Returns what backup_end_care() does. */
enum exit_code backup_care(struct backup *b, enum exit_code (*step)(struct backup *b));
/*
 * Lists the repository's points at the beginning of a turn. Once in a run it also reads back the
 * night's share of the data, if that is due. Returns 0, or a negative errno with `fail` set if the
 * points cannot be listed.
 */
int backup_list_and_check_if_due(struct backup *b, struct vt_fail *fail);
/*
 * Reads back all saved data, or without `all` the next share, and prints and records what it finds.
 * Returns true if there is a result in b->reading, even one of damage, and false if the reading has
 * failed.
 */
bool backup_read_back_and_report(struct backup *b, bool all);
/*
 * Finds out which points lack data, and prints and records that. Returns true if there is a result
 * in b->reading, even one of damage, and false if the assessment has failed.
 */
bool backup_assess_and_report(struct backup *b);
/*
 * Calls backup_assess_and_report() if points are known to lack data, and returns its result.
 * Otherwise it returns true.
 */
bool backup_reassess(struct backup *b);
/* Prints to standard error what the last reading has found, if the repository is damaged. */
void backup_print_known_damage(struct backup *b);
/*
 * Records for all units that the repository has damage, described by `what`, that the engine's
 * check does not deal with. Always returns -EUCLEAN, with `fail` set.
 */
int backup_record_damage(struct backup *b, const char *what, struct vt_fail *fail);
/*
 * Makes each unit's newest whole point its last good backup, or records that none is left. `why`
 * is the reason for that, or "" for damage.
 */
void backup_correct_last_good(struct backup *b, const char *why);

/* ---- roll.c. The caller must have the turn and the list of points ---- */

/*
 * Compares the points with the newer of both hosts' rolls (backup/repository/roll.h), sets
 * b->misses_points, and records that for the alarm.
 */
void backup_call_roll(struct backup *b);
/* Gives both hosts the newer roll. Call it after a change, since this host may then go away. */
void backup_exchange_rolls(struct backup *b);

/* ---- prune.c ---- */

/* Prunes the points of the unit that was just saved, if that is due and safe. */
void backup_tidy(struct backup *b);
/*
 * Frees what it may in a full repository, which the caller must have alone. Returns true if a
 * second attempt may succeed.
 */
bool backup_relieve_full(struct backup *b);
/* Reassesses and compacts the whole repository if needed, which is done once for all units. */
void backup_finish(struct backup *b);

#endif
