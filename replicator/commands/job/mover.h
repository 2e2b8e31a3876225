/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Takes VMs from one host to the other, for `vmtwin move` and `vmtwin standby`. A VM moves live
 * first if it can (live.c), and Pacemaker follows. Otherwise Pacemaker is made to move it.
 */
#ifndef VMTWIN_COMMANDS_JOB_MOVER_H
#define VMTWIN_COMMANDS_JOB_MOVER_H

#include "commands/job/job.h"

/* The means by which Pacemaker is made to place the VM on the other host, cheapest first. */
enum mover_pull {
	PULL_SCORE,  /* the promotion score that a live move leaves there */
	PULL_MIRROR, /* a constraint for the promoted mirror, which the VM follows */
	PULL_VM,     /* a constraint for the VM too: colocated resources follow only that */
};

struct mover_vm {
	char unit[VT_UNIT_NAME_MAX + 1], rsc[PACEMAKER_NAME_MAX];
	char mirror[VT_UNIT_NAME_MAX + 16], clone[VT_UNIT_NAME_MAX + 24];
	char obstacle[STATUS_LIVE_TEXT]; /* why it cannot move live, or "" if nothing is known */
	enum mover_pull pull;
	bool is_off;  /* only its mirror's role moves */
	bool arrived; /* the VM has moved, and Pacemaker only has to follow */
};

/* A move of several VMs. It is large. The caller sets job, from, to, live and restart. */
struct mover {
	struct job *job;
	char from[PACEMAKER_NAME_MAX], to[PACEMAKER_NAME_MAX];
	bool live, restart; /* the options --live and --restart */
	unsigned count, followed;
	struct mover_vm vm[VT_UNITS_MAX];
};

/* Returns true if the unit's file prefers the host m->from, so the VM would return at once. */
bool mover_would_return(const struct mover *m, const char *unit);
/*
 * Adds the unit's VM to the move, and prints a warning if the destination's readiness is in doubt.
 * `unit` must come from job_survey(), and job_may_move() must have agreed.
 */
void mover_add(struct mover *m, const struct status_unit *unit);
/*
 * Checks by a forecast that Pacemaker would run all added VMs on m->to, and chooses each one's
 * `pull`. Changes nothing in the cluster. Returns EX_DONE, or EX_FAILED after printing why not.
 */
enum exit_code mover_plan(struct mover *m);
/*
 * Moves the added VMs one after the other. Returns EX_DONE when all have arrived, or EX_FAILED
 * after printing an error at the first that fails.
 */
enum exit_code mover_run(struct mover *m);

#endif
