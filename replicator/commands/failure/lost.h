/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwin lost: a person's word that a host is off (S8). It keeps no state, so the same command
 * finishes a run that was interrupted.
 *
 *   lost.c       the command
 *   lost_host.c  does that host still answer? Fencing and quorum without it
 *   lost_unit.c  what a VM would lose, and bringing it back
 */
#ifndef VMTWIN_COMMANDS_FAILURE_LOST_H
#define VMTWIN_COMMANDS_FAILURE_LOST_H

#include "commands/job/ask.h"
#include "monitoring/status/look.h"

#define LOST_ANSWER_MS 10000
#define LOST_LOOK_MS 1000

/* These return an exit code, and have told what is wrong. */
int lost_check_silent(const char *host, const struct sv_list *list);
int lost_tell_cluster(const char *host);

/* Graver ones last. */
enum lost_plan {
	LOST_GOES_ON, /* the fencing is all that it needs */
	LOST_FORCE,
	LOST_RESTART, /* it holds writes, and can be forced only when they have failed */
	LOST_LEAVE,   /* this host has no copy that a VM could run from */
};

struct lost_unit {
	char name[VT_UNIT_NAME_MAX + 1];
	enum lost_plan plan; /* no more is done than the person has agreed to */
	int code;	     /* -1 until it is settled */
};

/* Prints a line for it. */
struct lost_unit lost_plan_unit(const struct sv_unit *unit);
/* Does what is due now, and says so. May settle it. */
void lost_follow_unit(struct lost_unit *u, const struct sv_unit *unit,
		      const struct vm_cause *cause);

#endif
