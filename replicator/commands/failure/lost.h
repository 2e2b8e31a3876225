/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwin lost, by which the operator declares that a host is off (S8). It keeps no state, so the
 * same command finishes a run that was interrupted.
 *
 *   lost.c       the command
 *   lost_host.c  does that host still answer? Fencing and quorum without it
 *   lost_unit.c  what a VM would lose, and bringing it back
 */
#ifndef VMTWIN_COMMANDS_FAILURE_LOST_H
#define VMTWIN_COMMANDS_FAILURE_LOST_H

#include "commands/job/ask.h"
#include "monitoring/status/sample.h"

#define LOST_ANSWER_MS 10000
#define LOST_POLL_MS 1000

/*
 * Checks that `host` is another host of the cluster and shows no sign of life, neither in the
 * cluster nor on any network, including the data links of the units in `list`. Returns EX_DONE if
 * so, or another exit code after printing the error.
 */
enum exit_code lost_check_silent(const char *host, const struct status_list *list);
/*
 * Confirms to Pacemaker that `host` is fenced, and makes corosync give this host quorum without it.
 * Returns EX_DONE, or EX_FAILED after printing the error.
 */
enum exit_code lost_confirm_fenced_and_gain_quorum(const char *host);

/* What a unit needs in order to run without the lost host. The graver cases come last. */
enum lost_plan {
	LOST_GOES_ON, /* the unit needs only the fencing */
	LOST_FORCE,   /* this host's copy must be forced */
	LOST_RESTART, /* it holds writes, and can be forced only when they have failed */
	LOST_LEAVE,   /* this host has no copy that a VM could run from */
};

struct lost_unit {
	char name[VT_UNIT_NAME_MAX + 1];
	/* The operator has agreed to this plan, so nothing graver is done. */
	enum lost_plan plan;
	enum lost_outcome { LOST_PENDING, LOST_DONE, LOST_FAILED } outcome;
};

/*
 * Decides what the unit needs, and prints a line with that and with what it may lose. Returns the
 * plan; its outcome is LOST_PENDING, or LOST_FAILED for LOST_LEAVE.
 */
struct lost_unit lost_plan_unit(const struct status_unit *unit);
/* Prints an error about the unit, and sets its outcome to LOST_FAILED. */
void lost_fail_unit(struct lost_unit *u, const char *why);
/*
 * Does the step of u->plan that is due in the unit's current state, and prints it. Call it after
 * each poll until it sets u->outcome, which it does when the VM runs here, is meant to stay off, or
 * cannot be brought back. `cause` is the reason why the VM is off.
 */
void lost_advance_unit(struct lost_unit *u, const struct status_unit *unit,
		       const struct vm_cause *cause);

#endif
