/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A job's changes of the cluster's configuration. Each can be judged before anything is changed. */
#ifndef VMTWIN_COMMANDS_JOB_CONFIGURE_H
#define VMTWIN_COMMANDS_JOB_CONFIGURE_H

#include "commands/job/job.h"
#include "cluster/pacemaker/forecast.h"

/* A directory with the unit files as they would be. */
struct draft {
	char dir[64];
	bool quiet;	       /* a refusal is not told */
	struct forecast *plan; /* after job_apply; NULL: nothing would change */
};
/* It gets this host's files, except for that unit's. draft_end follows in any case. */
int draft_begin(const struct job *job, struct draft *draft, const char *unit);
void draft_end(const struct draft *draft);

/* Puts the files of these units into force, or only judges those of a draft. job->said gets what
 * changes, for people. */
int job_apply(struct job *job, struct draft *draft, const char *const units[]);
/* The same for one unit that the cluster may lack yet. */
int job_add(struct job *job, const char *unit, bool stays_off);
/* Takes the subject out of the cluster. */
int job_remove(struct job *job, bool dry_run);

#endif
