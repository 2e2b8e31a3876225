/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The gate that all jobs pass (S19). By the job's row in base/job/kinds.c it relays the job to its
 * host, detaches and claims it, compares it with the unit's record, and checks its needs. The job's
 * own file has only its steps, which name their phases with job_phase().
 *
 * Functions that return an exit code have printed the error.
 */
#ifndef VMTWIN_COMMANDS_JOB_GATE_H
#define VMTWIN_COMMANDS_JOB_GATE_H

#include "commands/job/detach.h"

struct job_plan {
	enum vt_job_kind kind;
	bool dry_run; /* nothing is claimed or recorded */
	bool force;   /* the VM may be stopped although that loses data, or it would not start */
	/*
	 * Asks the person, on the host where the command was typed and again on the job's host. It
	 * changes nothing, and sets job->confirmed. May be NULL.
	 */
	enum exit_code (*ask)(void *ctx);
	enum exit_code (*steps)(void *ctx);
	void *ctx;
};

/* Runs a whole job on the unit of `call`, in *job. Returns the command's exit code. */
enum exit_code gate_run(struct job *job, const struct vt_call *call, const struct job_plan *plan);

/* ---- the parts of gate_run(), for jobs that have no single unit from their beginning ---- */

/* Fills in *job, before job_begin(). Its unit is that of `call`, or "". Returns an exit code. */
enum exit_code gate_open(struct job *job, const struct vt_call *call, enum vt_job_kind kind);
/*
 * Returns true if the job may begin on job->unit. Otherwise *code is the command's result: a
 * refusal, or the result of the same job, which ran already and was followed.
 */
bool gate_pass(struct job *job, enum exit_code *code);
/* Lets the process that moves one VM for `job` keep a record of that unit, if it has no other. */
void gate_enter_move(struct job *job, const char *unit, const char *host);
/* Leaves the job and its record to the other host, to which it is relayed after all. */
void gate_step_back(struct job *job);
/* Ends the job on its unit: its record, unless it is half done, its claim and its lock. */
void gate_leave(struct job *job, enum exit_code code);
/* Calls gate_leave() if that is due, and job_end(). Returns `code`. */
enum exit_code gate_close(struct job *job, enum exit_code code);

/* Makes the next job of this process only finish an interrupted one, without a person. */
void gate_set_automatic(void);
bool gate_is_automatic(void);

#endif
