/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A job's record (vm/job/record.h), on whichever hosts keep it. */
#ifndef VMTWIN_COMMANDS_JOB_PHASE_H
#define VMTWIN_COMMANDS_JOB_PHASE_H

#include "commands/job/job.h"

/*
 * Writes job->record durably with this phase, before the phase's first change. Returns an exit
 * code, and has printed the error.
 */
enum exit_code job_phase(struct job *job, enum vt_job_phase phase);
/* Does the same, but returns 0, or a negative errno with `fail` set. */
int job_try_phase(struct job *job, enum vt_job_phase phase, struct vt_fail *fail);
/* Returns the phase in which the run that this one finishes was interrupted, or VT_PHASE_NONE. */
enum vt_job_phase job_resumed_phase(const struct job *job);
/* Returns true if the VM is to run after this job: it does, or an interrupted job has stopped it.
 */
bool job_starts_vm(const struct job *job);
/* Ends the record that this job replaces, with all that goes with it. job_phase() does so too. */
void job_end_earlier(struct job *job);
/* Removes the job's record, unless `code` is a failure that leaves it half done. */
void job_end_record(struct job *job, enum exit_code code);

/* ---- for the gate ---- */

/* Reads the unit's record into job->earlier, from the host or copy that is up to date. */
void job_read_earlier(struct job *job);
/* Fills in job->record for a job that has passed, with what it takes over from job->earlier. */
void job_prepare_record(struct job *job);

#endif
