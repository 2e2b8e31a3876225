/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * S15: no command stops a running VM in order to start it again, unless it has checked that the
 * start can work; and none ends the only copy of some data without a word. The hosts look anew for
 * each question. Functions that return int return an exit code, and have told what is wrong.
 */
#ifndef VMTWIN_COMMANDS_JOB_MAY_STOP_H
#define VMTWIN_COMMANDS_JOB_MAY_STOP_H

#include "commands/job/job.h"

struct job_stop {
	const char *unit;
	bool starts;	    /* the VM is started again, */
	const char *to;	    /* on this host; NULL: where it runs, */
	const char *backup; /* from this definition, and its present data is given up; NULL: no */
	bool judged;	    /* job_may_go() has agreed just now, which stands if a host is silent */
	bool has_force;	    /* the command has that option */
};

/* A VM that is off passes. */
int job_may_stop(struct job *job, const struct job_stop *stop);
/* Asks a host whether the unit's VM could start there from that definition. Returns false if not,
 * or if the host cannot tell. Nothing is printed; job->said has the reason. */
bool job_could_start(struct job *job, const char *unit, const char *host, const char *xml);
/* For a VM of this host that is no unit. */
int job_may_stop_plain(struct job *job, const char *domain);
/* Only says what would be lost with that unit's VM, or ("") with any on that host. True: something.
 */
bool job_tell_loss(struct job *job, const char *host, const char *unit);

#endif
