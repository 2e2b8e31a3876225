/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The checks behind enum vt_job_need, for the gate. They change nothing, return an exit code, and
 * have printed the error.
 */
#ifndef VMTWIN_COMMANDS_JOB_NEEDS_H
#define VMTWIN_COMMANDS_JOB_NEEDS_H

#include "commands/job/job.h"

/*
 * Fills in job->conf and job->vm, as far as the unit exists, and checks what job->crm says about
 * it. Either host can do that.
 */
enum exit_code needs_find_unit(struct job *job);
/* Checks all other needs, on the job's host. */
enum exit_code needs_check(struct job *job);

/* Returns the units that start after this one. The caller frees them with g_strfreev(). */
char **needs_followers(const char *unit);

#endif
