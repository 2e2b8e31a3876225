/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Changes of Pacemaker's configuration that a job makes. Each can be checked in a dry run first.
 * Functions that return an exit code have printed the error.
 */
#ifndef VMTWIN_COMMANDS_JOB_CONFIGURE_H
#define VMTWIN_COMMANDS_JOB_CONFIGURE_H

#include "commands/job/job.h"
#include "cluster/pacemaker/forecast.h"

/* A temporary directory with the unit files as they would be after a change. */
struct draft {
	char dir[64];
	bool quiet;	       /* job_apply() prints no error if the draft is refused */
	struct forecast *plan; /* set by job_apply(); NULL if nothing would change */
};
/*
 * Creates the draft's directory, with links to all of this host's unit files except that of `unit`.
 * Returns an exit code. Call draft_end() afterwards, also after a failure.
 */
enum exit_code draft_begin(const struct job *job, struct draft *draft, const char *unit);
/* Removes the draft's directory and frees its plan. */
void draft_end(const struct draft *draft);

/*
 * Applies the unit files of `units` (a list that ends with NULL) to the cluster. If draft is not
 * NULL, it only checks the draft's files and sets draft->plan. job->output gets a readable
 * description of the changes. Returns an exit code.
 */
enum exit_code job_apply(struct job *job, struct draft *draft, const char *const units[]);
/*
 * Applies the file of one unit, which the cluster need not have yet. With stays_off the cluster
 * does not start the VM. job->output gets a description of the changes. Returns an exit code.
 */
enum exit_code job_add(struct job *job, const char *unit, bool stays_off);
/*
 * Removes the unit job->subject from the cluster, or with dry_run only checks that this is
 * possible. Returns an exit code.
 */
enum exit_code job_remove(struct job *job, bool dry_run);
/*
 * Checks that the unit can be removed, and then be added again with all that the cluster has for
 * it. Returns an exit code.
 */
enum exit_code job_may_return(struct job *job);
/*
 * Enters the phase, shuts the VM down, and removes its unit from the cluster. Ctrl-C ends that, and
 * says how to keep the VM. Returns an exit code.
 */
enum exit_code job_leave_cluster(struct job *job, enum vt_job_phase phase);
/* Takes that back, wherever it was interrupted. Returns an exit code. */
enum exit_code job_return_to_cluster(struct job *job, bool starts);

#endif
