/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state and the functions that the files of `vmtwin backup` share. */
#ifndef VMTWIN_COMMANDS_BACKUPS_BACKUP_H
#define VMTWIN_COMMANDS_BACKUPS_BACKUP_H

#include "backup/repository/save.h"
#include "backup/segments/split.h"
#include "commands/backups/view/viewing.h"

struct backup {
	struct job job;
	struct backup_repository repository;
	bool if_due, frequent; /* the timers have asked: --due, --frequent */
	char **units;	       /* the names of all units of this host */
	int unit_count;
	bool has_read, has_saved, has_pruned, has_made_room; /* in this run */
	bool misses_points;				     /* see backup_call_roll() */
	struct vt_outcome reading; /* the last VT_READ_BACK of this repository */
	/* The state of the current turn (see backup_take_turn()): */
	const char *unit; /* the unit being saved, or any unit that shows the other host's state */
	char holder[CLAIM_NAME_MAX];
	bool paired;			    /* the other host has been seen during this turn */
	struct errand_group among_frequent; /* see claim_take_frequent() */
	bool is_alone;			    /* no frequent backup runs beside this process */
	bool has_waited_in_vain;	    /* for that, in this run */
	struct backup_tick tick;
	/* The state of the unit that is being saved: */
	struct backup_save save;
	char lack[400];					 /* why the point is partial */
	char source[VT_PATH_MAX], split_at[VT_PATH_MAX]; /* see backup_stage_enter() */
	int stage_lock;
	uint64_t read_bytes; /* from this host's disk */
	bool rereads;	     /* the hashes may be wrong, so all is read */
	struct view view;
	struct hashing hashing;
	struct split split;
	struct job_bar bar;
	int task;
	uint64_t began_ns, bar_ns,
	    shown_ns; /* when the step and its bar began; the last progress */
	/* The number of polls in a row in which vmtwind has not reported the unit. */
	unsigned unreported_polls;
	bool viewing, splitting;
};

/* Returns the seconds that have passed since b->began_ns. */
static inline long backup_took_s(const struct backup *b)
{
	return (long)((vt_boottime_ns() - b->began_ns) / VT_NS_PER_MS / 1000);
}

/* Unless they say otherwise, functions return 0, or a negative errno with `fail` set. */

/* ---- backup_turn.c: only one backup engine of the pair runs at a time, but for frequent ones ----
 */

/*
 * Waits for the turn, which is the right to use the repository, and takes it. `unit` becomes
 * b->unit. Until backup_end_turn(), SIGINT, SIGTERM and SIGHUP only mark the backup as interrupted.
 * Returns 0, or a negative errno with `fail` set: -EBUSY if the wait has timed out.
 */
int backup_take_turn(struct backup *b, const char *unit, struct vt_fail *fail);
/* Does the same for saving the unit. With restic, frequent backups go on meanwhile. */
int backup_take_turn_to_save(struct backup *b, const char *unit, struct vt_fail *fail);
/*
 * Keeps frequent backups away, as a check and pruning need. Returns false if one runs, and has not
 * ended in time.
 */
bool backup_be_alone(struct backup *b);
/* Lets frequent backups run again, if the engine can make several at once. */
void backup_allow_company(struct backup *b);
/* Returns true if another backup of the pair runs beside that of `b`, a struct backup. */
bool backup_has_company(void *b);
/* Begins the progress bar of a step; `doing` may be NULL. */
void backup_begin_progress(struct backup *b, const char *doing);
/* Shows the step's progress here and in status. */
void backup_show_progress(struct backup *b, uint64_t done_bytes, uint64_t total_bytes);
/* ask_for_name() during a turn. Ctrl-C at the question ends the command. */
enum exit_code backup_confirm(const char *kind, const char *name, bool yes);
/* Gives up the turn, and restores the default handling of signals. */
void backup_end_turn(struct backup *b);
/*
 * Checks that this host still has the turn, that an open view has not ended and, if `saves`, that
 * this is still the host to save the unit. Returns 0 if so; otherwise -ESTALE, or -EINTR after a
 * signal, with `fail` set.
 */
int backup_check_may_continue(struct backup *b, bool saves, struct vt_fail *fail);
/* Returns true if SIGINT, SIGTERM or SIGHUP has arrived during a turn. */
bool backup_is_interrupted(void);

/* ---- backup_unit.c ---- */

/* Returns true if the unit b->job.subject is known to need no backup in this night any more. */
bool backup_is_done_tonight(const struct backup *b);
/* Prints that no backup was made, and why. Returns EX_FAILED. */
enum exit_code backup_failed(const struct backup *b, const char *why);
/* Takes a turn, saves this host's copy of the unit, records the result, and prunes. */
enum exit_code backup_save_here(struct backup *b, const struct vt_unitconf *unit);
/* Reassesses and compacts the whole repository if needed, which is done once for all units. */
void backup_finish(struct backup *b);

/* ---- backup_frequent.c ---- */

/*
 * Runs --frequent without a unit: starts that for each unit that is due, until none is due or
 * running. Returns an exit code.
 */
enum exit_code backup_run_frequent(struct backup *b);

/* ---- backup_hash.c ---- */

/*
 * Takes the lock by which one process at a time views the unit for a backup, and makes the
 * directory b->source. Returns 0, or a negative errno: -EWOULDBLOCK if another one has the lock.
 */
int backup_stage_enter(struct backup *b, const char *unit);
void backup_stage_leave(struct backup *b);
/* Returns when this host has last begun to hash or save the unit, or 0 if not since its boot. */
time_t backup_last_attempt(const char *unit);
void backup_note_attempt(const char *unit);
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
/* Prints and records, for the alarm and the next backups, that the unit's hashes were wrong. */
void backup_record_doubt(struct backup *b, const char *unit, struct vt_outcome doubt);
/* Does that because a point's segments do not match their names, as `why` says. */
void backup_record_misnamed(struct backup *b, const char *unit, const char *why);

/* ---- backup_point.c ---- */

/*
 * Makes one backup of the unit: opens a view of it, checks that the VM's files are complete, and
 * saves them to the repository. The caller has entered the stage. Returns 0, or a negative errno
 * with `fail` set: -EILSEQ as split_close() does, or -EBADMSG as backup_save() does.
 */
int backup_make_point(struct backup *b, const struct vt_unitconf *unit, struct vt_fail *fail);

/* ---- backup_check.c ---- */

/* Records a result of the unit for `vmtwin status`. Prints a warning if that fails. */
void backup_record(const struct backup *b, const char *unit, enum vt_outcome_kind kind,
		   struct vt_outcome outcome);
/* Returns the moment of the unit's last good backup, or 0 if none is recorded or left. */
time_t backup_last_good(const char *unit);
/*
 * Makes each unit's newest whole point its last good backup, or records that none is left. `why`
 * is the reason for that, or "" for damage.
 */
void backup_correct_last_good(struct backup *b, const char *why);
/* Returns true if the last attempt to read the repository back has failed. */
bool backup_is_unchecked(const struct backup *b);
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
 * Takes a turn and runs --check, or with `deletes` --delete-damaged. Returns an exit code, which is
 * EX_FAILED also if damage remains.
 */
enum exit_code backup_check(struct backup *b, bool deletes);
/* Takes a turn and runs --delete. Returns an exit code. */
enum exit_code backup_list_and_delete(struct backup *b, const char *what, bool yes);
/* Records the outcome for each unit, because it is one of the repository. */
void backup_record_for_all(const struct backup *b, enum vt_outcome_kind kind,
			   const struct vt_outcome *outcome);
/* Returns the newest outcome of that kind that any unit has. */
struct vt_outcome backup_newest_outcome(const struct backup *b, enum vt_outcome_kind kind);
/* Returns the outcome that says that the point is its unit's last good one. */
struct vt_outcome backup_outcome_of(const struct backup_point *point);
struct backup_consent {
	bool copied; /* the repository has a copy, so the repair need not keep what it replaces */
	bool yes;    /* the operator is not asked to confirm */
	bool shared; /* the archives of other machines may be touched */
};
/*
 * Takes a turn and runs --repair. Returns an exit code, which is EX_FAILED also if damage remains.
 */
enum exit_code backup_check_and_repair(struct backup *b, const struct backup_consent *consent);

/* ---- backup_repair.c. The caller must have the turn and the list of points ---- */

/*
 * Searches for files that the repository's disk cannot read and, after confirmation, takes them
 * out. It also works without the list of points, in which case `listed` is false. Returns an exit
 * code.
 */
enum exit_code backup_rescue(struct backup *b, bool listed, const struct backup_consent *consent);
/*
 * Reads back the whole repository and, after confirmation, has the engine remove damaged data.
 * Returns an exit code.
 */
enum exit_code backup_repair_damage(struct backup *b, const struct backup_consent *consent);
/*
 * Reads back the whole repository and deletes the points that lack data. It refuses if none is
 * known to, or if a repair must come first. Returns an exit code.
 */
enum exit_code backup_delete_damaged(struct backup *b);

/* ---- backup_roll.c. The caller must have the turn and the list of points ---- */

/*
 * Compares the points with the newer of both hosts' rolls (backup/repository/roll.h), sets
 * b->misses_points, and records that for the alarm.
 */
void backup_call_roll(struct backup *b);
/* Gives both hosts the newer roll. Call it after a change, since this host may then go away. */
void backup_exchange_rolls(struct backup *b);

/* ---- backup_delete.c ---- */

/*
 * Runs --delete, after confirmation. `what` is a point's name, a VM's UUID or its beginning, or
 * "missing". The caller must have the turn and the list of points. Returns an exit code.
 */
enum exit_code backup_delete_named(struct backup *b, const char *what, bool yes);

/* ---- backup_init.c ---- */

/* Runs --init, which needs neither a turn nor a cluster. Returns an exit code. */
enum exit_code backup_set_up(struct backup *b, const struct vt_call *call);

/* ---- backup_list.c ---- */

/*
 * Prints the good points of `unit`, or of all units if it is NULL, as a table or as JSON. r->points
 * is reduced to those points. Returns an exit code.
 */
enum exit_code backup_print_list(struct backup_repository *r, const char *unit, bool json);

#endif
