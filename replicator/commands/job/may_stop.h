/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks before a VM is stopped or started. S15: no command stops a running VM in order to start it
 * again, unless it has checked that the start can work; and none destroys the only copy of some
 * data without a warning. The hosts check afresh for each question. Functions that return an exit
 * code have printed the error.
 */
#ifndef VMTWIN_COMMANDS_JOB_MAY_STOP_H
#define VMTWIN_COMMANDS_JOB_MAY_STOP_H

#include "commands/job/job.h"

struct job_stop {
	const char *unit;
	bool starts;	/* the VM will be started again */
	const char *to; /* the host of that start, or NULL for the host where it runs */
	/* The XML definition from which it will start, if its present data is given up; or NULL. */
	const char *backup;
	/* job_may_move() has just agreed, and that stands if a host does not answer. */
	bool judged;
	bool has_force; /* the command has a --force option, which the error then suggests */
};

/*
 * Checks that stopping the VM loses no data and, if stop->starts, that it can start again. Returns
 * EX_DONE if it may be stopped or is off already, or EX_FAILED after printing why not.
 */
enum exit_code job_may_stop(struct job *job, const struct job_stop *stop);
/*
 * Asks a host whether the unit's VM could start there from the definition `xml`. Returns true if
 * so, and false if not or if the host does not know. Nothing is printed; job->output has the
 * reason.
 */
bool job_could_start(struct job *job, const char *unit, const char *host, const char *xml);
/*
 * Checks that stopping `domain`, a VM on this host that belongs to no unit, loses no data. Returns
 * EX_DONE, or EX_FAILED after printing why it must not be stopped.
 */
enum exit_code job_may_stop_plain(struct job *job, const char *domain);
/*
 * Prints a warning of the data that would be lost by stopping the unit's VM on `host`, or any VM
 * there if `unit` is "". It refuses nothing. Returns true if data would be lost.
 */
bool job_warn_of_data_loss(struct job *job, const char *host, const char *unit);

#endif
