/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A job runs in a process and a session of its own, so that it outlives its terminal. The command
 * only follows it, through the files of base/job/run.h.
 */
#ifndef VMTWIN_COMMANDS_JOB_DETACH_H
#define VMTWIN_COMMANDS_JOB_DETACH_H

#include "commands/job/detached.h"

/*
 * Returns false in the job's new process. In the command's process it returns true when the job has
 * ended, with its exit code in *code. A dry run and a brief job are not detached, and neither is
 * one for which no process or file can be had.
 */
bool job_detach(const struct job *job, enum exit_code *code);

/*
 * Prints all output of the unit's running or last job, from whichever host has it, and returns its
 * exit code. The unit "" stands for the site. Ctrl-C does not reach the job.
 */
enum exit_code job_follow(struct job *job, const char *unit);
/* Does the same if a job of this kind runs on job->unit. Returns false if none does. */
bool job_join(struct job *job, enum exit_code *code);

#endif
