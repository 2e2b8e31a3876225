/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Automatic trial starts: one at a time, in a child process, when nothing has changed for a while.
 */
#ifndef VMTWIN_CRM_CONFIG_SITE_READY_TRIALS_H
#define VMTWIN_CRM_CONFIG_SITE_READY_TRIALS_H

#include "crm-config/site/ready/judge.h"

struct ready_trials {
	uint64_t stamp; /* of all that the trials depend on */
	long changed_ms;
	unsigned next; /* the unit that is considered first */
};

/*
 * Begins at most one trial start that is due, in a child that closes master_fd. Call it each
 * second. round changes with the units' states. host has the results of ready_judge_host(); a unit
 * that they refuse gets no trial, because the rules give the better advice.
 */
void ready_trials_start_due(struct ready_trials *t, const struct ready_site *site, long round,
			    const struct vt_ready *host, int master_fd);

/*
 * Implements vmtwin-ready --try, for `vmtwin protect`: runs the unit's trial start if it is due.
 * Returns the exit code: 0, or TRIAL_EXIT_FAILED or TRIAL_EXIT_UNSURE (vm/trial/record.h) after
 * printing the reason.
 */
int ready_try_unit(const char *name);

#endif
