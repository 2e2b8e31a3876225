/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The errands by which the gate on one host uses a job's record and state on the other. They print
 * their answer or their error to `out`. conf is NULL if this host does not have the unit.
 */
#ifndef VMTWIN_COMMANDS_ERRANDS_JOBS_H
#define VMTWIN_COMMANDS_ERRANDS_JOBS_H

#include <stdio.h>

#include "base/command.h"
#include "base/conf/unitconf.h"

struct job_errand {
	const char *unit;
	const struct vt_unitconf *conf;
	const char *text;
	FILE *out;
};

/* Prints the unit's record, or nothing. */
enum exit_code errand_show_record(const struct job_errand *e);
/* The text is the record of a job that each host keeps by itself. */
enum exit_code errand_keep_record(const struct job_errand *e);
/* The text is a record, which goes with all that belongs to it. */
enum exit_code errand_drop_record(const struct job_errand *e);
/* Keeps an interrupted job from starting the VM, because a person has stopped that. */
enum exit_code errand_stay_off(const struct job_errand *e);
/* Prints when the unit's last job has begun on this host, and whether it still runs. */
enum exit_code errand_show_last_job(const struct job_errand *e);

#endif
