/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of a run of `vmtwin backup`: in memory, as the pair's turn, and in the records. */
#ifndef VMTWIN_COMMANDS_BACKUPS_STATE_BACKUP_H
#define VMTWIN_COMMANDS_BACKUPS_STATE_BACKUP_H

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

/* ---- turn.c: only one backup engine of the pair runs at a time, but for frequent ones ---- */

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

/* ---- record.c ---- */

/* Records a result of the unit for `vmtwin status`. Prints a warning if that fails. */
void backup_record(const struct backup *b, const char *unit, enum vt_outcome_kind kind,
		   struct vt_outcome outcome);
/* Records the outcome for each unit, because it is one of the repository. */
void backup_record_for_all(const struct backup *b, enum vt_outcome_kind kind,
			   const struct vt_outcome *outcome);
/* Returns the newest outcome of that kind that any unit has. */
struct vt_outcome backup_newest_outcome(const struct backup *b, enum vt_outcome_kind kind);
/* Returns true if the last attempt to read the repository back has failed. */
bool backup_is_unchecked(const struct backup *b);
/* Returns the moment of the unit's last good backup, or 0 if none is recorded or left. */
time_t backup_last_good(const char *unit);
/* Returns the outcome that says that the point is its unit's last good one. */
struct vt_outcome backup_outcome_of(const struct backup_point *point);
/* Returns when this host has last begun to hash or save the unit, or 0 if not since its boot. */
time_t backup_last_attempt(const char *unit);
void backup_note_attempt(const char *unit);
/* Prints and records, for the alarm and the next backups, that the unit's hashes were wrong. */
void backup_record_doubt(struct backup *b, const char *unit, struct vt_outcome doubt);
/* Does that because a point's segments do not match their names, as `why` says. */
void backup_record_misnamed(struct backup *b, const char *unit, const char *why);

#endif
