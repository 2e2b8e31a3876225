/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The jobs that have ended on this host within the last hour, from which vmtwin-watch makes events.
 * Each is a file in VT_JOB_ENDED_DIR, because the next job may end before that looks again.
 */
#ifndef VMTWIN_BASE_JOB_ENDED_H
#define VMTWIN_BASE_JOB_ENDED_H

#include "base/job/report.h"
#include "base/paths.h"

#define VT_JOB_ENDED_DIR VT_RUN_DIR "/ended"

struct vt_job_end {
	uint64_t boottime_ns; /* tells the ends of one boot apart */
	int64_t time;
	char unit[VT_UNIT_NAME_MAX + 1]; /* "": it was a job of hosts */
	char ending[64];		 /* follows the job's name in a sentence: "is done" */
	struct vt_job job;
};

/* Logs the job's end as vt_job_log() does, and leaves its file. A failure is ignored. */
void vt_job_log_end(const struct vt_job *job, const char *unit, const char *ending);
/* Calls visit for each job that has ended after since_ns (CLOCK_BOOTTIME), in no order. */
void vt_job_visit_ended(uint64_t since_ns, void (*visit)(const struct vt_job_end *, void *ctx),
			void *ctx);

#endif
