/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Takes VMs from one host to the other, for `vmtwin move` and `vmtwin standby`. A VM moves live
 * first if it can (live.c), and Pacemaker follows. Otherwise Pacemaker is made to move it.
 */
#ifndef VMTWIN_COMMANDS_JOB_MOVER_H
#define VMTWIN_COMMANDS_JOB_MOVER_H

#include "commands/job/job.h"

/* What draws Pacemaker to the other host; the cheapest first. */
enum mover_pull {
	PULL_SCORE,  /* the promotion score that a live move leaves there */
	PULL_MIRROR, /* a constraint for the promoted mirror, which the VM follows */
	PULL_VM,     /* one for the VM as well: what is tied to it follows only that */
};

struct mover_vm {
	char unit[VT_UNIT_NAME_MAX + 1], rsc[PACEMAKER_NAME_MAX];
	char mirror[VT_UNIT_NAME_MAX + 16], clone[VT_UNIT_NAME_MAX + 24];
	char obstacle[SV_LIVE_TEXT]; /* to a live move; "": none is known */
	enum mover_pull pull;
	bool hands_over; /* both workers know live moves */
	bool arrived;	 /* Pacemaker only has to follow */
};

/* Large. The caller fills the first three lines. */
struct mover {
	struct job *job;
	char from[PACEMAKER_NAME_MAX], to[PACEMAKER_NAME_MAX];
	bool live, restart; /* the options */
	unsigned count, followed;
	struct mover_vm vm[VT_UNITS_MAX];
};

/* Has both hosts judge their readiness, since somebody may have changed one a moment ago. They
 * judge all units, whichever is named. */
void mover_refresh(const char *unit);
/* The unit's file prefers the host that it is to leave, so it would come back at once. */
bool mover_would_return(const struct mover *m, const char *unit);
/* unit: of job_survey(), and job_may_go() has agreed. */
void mover_add(struct mover *m, const struct sv_unit *unit);
/* Refuses unless Pacemaker would run them all there. Changes nothing. */
int mover_plan(struct mover *m);
/* Returns when all are there, or at the first that fails. */
int mover_run(struct mover *m);

#endif
