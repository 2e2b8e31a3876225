/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the files of `vmtwin backup` share. */
#ifndef VMTWIN_COMMANDS_BACKUPS_BACKUP_H
#define VMTWIN_COMMANDS_BACKUPS_BACKUP_H

#include "backup/repository/save.h"
#include "commands/backups/viewing.h"

struct backup {
	struct job job;
	struct backup_repository repository;
	bool if_due;
	char **units; /* all of this host */
	int unit_count;
	bool has_read, has_saved, has_pruned, has_made_room; /* in this run */
	struct vt_outcome reading; /* the last VT_READ_BACK of this repository */
	/* Of the turn: */
	const char *unit; /* that is saved, or any by which the other host is seen */
	char holder[CLAIM_NAME_MAX];
	bool paired; /* the other host has been there */
	struct backup_tick tick;
	/* Of the unit that is being saved: */
	struct backup_save save;
	struct view view;
	struct job_bar bar;
	int task;
	uint64_t began_ns;
	unsigned untold;
	bool viewing;
};

static inline long backup_took_s(const struct backup *b)
{
	return (long)((vt_boottime_ns() - b->began_ns) / VT_NS_PER_MS / 1000);
}

/* Unless they say otherwise, functions return 0, or negative errno with fail. */

/* ---- backup_turn.c: the pair writes with one engine at a time ---- */

int backup_take_turn(struct backup *b, const char *unit, struct vt_fail *fail);
void backup_end_turn(struct backup *b);
/* The turn lasts, and if `saves`, this is still the host to save the unit. */
int backup_may_go_on(struct backup *b, bool saves, struct vt_fail *fail);
bool backup_is_interrupted(void);

/* ---- backup_point.c ---- */

int backup_make_point(struct backup *b, const struct vt_unitconf *unit, struct vt_fail *fail);

/* ---- backup_check.c ---- */

void backup_record(const struct backup *b, const char *unit, enum vt_outcome_kind kind,
		   struct vt_outcome outcome);
/* At the beginning of a turn: lists the points, and reads the night's share if that is due. */
int backup_look_at_repository(struct backup *b, struct vt_fail *fail);
/* These three print and record what they find. False: there is no result. */
bool backup_read(struct backup *b, bool all);
bool backup_assess_and_report(struct backup *b);
bool backup_reassess(struct backup *b); /* only if points are known to lack data */
/* Damage that the engine's check does not deal with. */
int backup_record_damage(struct backup *b, const char *what, struct vt_fail *fail);
/* --check and --delete-damaged. An exit code. */
int backup_check(struct backup *b, bool deletes);
struct backup_consent {
	bool yes;    /* the person is not asked */
	bool shared; /* the archives of other machines may be touched */
};
/* --repair. An exit code. */
int backup_check_and_repair(struct backup *b, const struct backup_consent *consent);

/* ---- backup_repair.c. Both need the turn and the list of points, and return an exit code ---- */

int backup_repair_damage(struct backup *b, const struct backup_consent *consent);
int backup_delete_damaged(struct backup *b);

/* ---- backup_list.c ---- */

/* An exit code. */
int backup_print_list(struct backup_repository *r, const char *unit, bool json);

#endif
