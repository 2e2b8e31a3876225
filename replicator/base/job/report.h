/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What status shows of a unit's job, while it runs or is interrupted. Readiness finds it out. */
#ifndef VMTWIN_BASE_JOB_REPORT_H
#define VMTWIN_BASE_JOB_REPORT_H

#include <stdint.h>

#include "base/conf/unitconf.h"
#include "base/data/kv.h"
#include "base/job/kinds.h"
#include "base/ready/snapshot.h"

#define VT_JOB_COMMAND 400
#define VT_JOB_TEXT 1200

struct vt_job {
	enum vt_job_kind kind;	 /* VT_JOB_NONE: there is none */
	enum vt_job_phase phase; /* VT_PHASE_NONE: it has no record */
	char host[VT_HOST_NAME_MAX + 1];
	int64_t began;		      /* seconds since 1970; 0 if release 0.5.0 has begun it */
	char command[VT_JOB_COMMAND]; /* as it was typed; it also finishes the job */
	char snapshot[VT_SNAPSHOT_NAME + 1]; /* the name of the one that it makes or deletes */
	bool runs;
	bool shared; /* both hosts were given its record, so one alone has an outdated one */
};

/* Returns true if the job has a record, and nothing is at work on it. */
bool vt_job_is_interrupted(const struct vt_job *job);
/* Returns true if its record is a mark that release 0.5.0 has left. */
bool vt_job_is_old_mark(const struct vt_job *job);
/* Returns true if vmtwin finishes the job by itself when it is interrupted. */
bool vt_job_finishes_itself(const struct vt_job *job);
/* Writes the command that takes an interrupted job back to out, or "". Returns out. */
const char *vt_job_undo(const struct vt_job *job, const char *unit, char out[VT_JOB_COMMAND]);
/* Says what the job is at, and with which commands to follow, finish or undo it. Returns out. */
const char *vt_job_text(const struct vt_job *job, const char *unit, char out[VT_JOB_TEXT]);
bool vt_job_same(const struct vt_job *a, const struct vt_job *b);

/* Adds the job, if there is one, to kv as the keys job and so on (docs/internals/CONTROL.md). */
void vt_job_put(const struct vt_job *job, struct vt_kv *kv);
/* Returns the job in the keys PREFIXjob and so on, or all zeros without them. */
struct vt_job vt_job_take(const struct vt_kv *kv, const char *prefix);

/* Adds an event of a job to the unit's log, unless unit is "", and to the log of all jobs. */
void vt_job_log(const struct vt_job *job, const char *unit, const char *event);
#define VT_JOBS_LOG "JOBS" /* in the place of a unit's name, which has no capitals */

#endif
