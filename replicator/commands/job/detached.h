/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the process of a detached job (detach.h) tells those who follow it. */
#ifndef VMTWIN_COMMANDS_JOB_DETACHED_H
#define VMTWIN_COMMANDS_JOB_DETACHED_H

#include "base/job/run.h"
#include "commands/job/job.h"

/* Makes this new process the job's: it leaves its terminal, and writes to these files. */
void detached_begin(const struct vt_job_files *files);
bool job_is_detached(void);

/* These do nothing in a process that is not detached. */
void detached_publish(const struct job *job);
void detached_allow_cancel(bool allowed);
void detached_end(enum exit_code code);
/* Returns job_is_detached(). The line may be "". */
bool detached_show_progress(const char *line);

#endif
