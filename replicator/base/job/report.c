// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/job/report.h"

#include <string.h>

#include "base/logs/unit_log.h"
#include "base/text/advice.h"
#include "base/text/shell.h"
#include "base/text/text.h"
#include "base/unit_paths.h"

bool vt_job_is_interrupted(const struct vt_job *job)
{
	return job->phase != VT_PHASE_NONE && !job->runs;
}

bool vt_job_is_old_mark(const struct vt_job *job)
{
	return job->phase != VT_PHASE_NONE && job->began == 0;
}

/* Release 0.5.0 did not record whether the guest has run since. */
bool vt_job_finishes_itself(const struct vt_job *job)
{
	return vt_phase_has(job->phase, VT_PHASE_BY_ITSELF) && !vt_job_is_old_mark(job);
}

const char *vt_job_undo(const struct vt_job *job, const char *unit, char out[VT_JOB_COMMAND])
{
	const struct vt_job_row *undo = &vt_jobs[vt_phases[job->phase].undo];
	out[0] = '\0';
	if (undo->command[0] && job->snapshot[0])
		VT_SHELL_TO(out, VT_JOB_COMMAND, "vmtwin", undo->command, unit, job->snapshot,
			    undo->option);
	else if (undo->command[0])
		VT_SHELL_TO(out, VT_JOB_COMMAND, "vmtwin", undo->command, unit, undo->option);
	return out;
}

const char *vt_job_text(const struct vt_job *job, const char *unit, char out[VT_JOB_TEXT])
{
	char undo[VT_JOB_COMMAND];
	const char *noun = vt_jobs[job->kind].noun;
	vt_job_undo(job, unit, undo);
	if (job->runs)
		vt_message(out, VT_JOB_TEXT, "its %s is under way on %s; `%s` shows it", noun,
			   job->host, VT_SHELL("vmtwin", "follow", unit));
	else
		vt_message(out, VT_JOB_TEXT, "its %s is half done; to finish it, run `%s`%s", noun,
			   job->command, undo[0] ? VT_WORD(". `%s` takes it back", undo) : "");
	return out;
}

bool vt_job_same(const struct vt_job *a, const struct vt_job *b)
{
	return a->kind == b->kind && a->phase == b->phase && a->began == b->began &&
	       a->runs == b->runs && a->shared == b->shared && strcmp(a->host, b->host) == 0 &&
	       strcmp(a->command, b->command) == 0;
}

void vt_job_put(const struct vt_job *job, struct vt_kv *kv)
{
	if (job->kind == VT_JOB_NONE)
		return;
	vt_kv_add(kv, "job", "%s", vt_jobs[job->kind].name);
	vt_kv_add(kv, "job-phase", "%s", vt_phases[job->phase].name);
	vt_kv_add(kv, "job-host", "%s", job->host);
	vt_kv_add(kv, "job-began", "%lld", (long long)job->began);
	vt_kv_add(kv, "job-command", "%s", job->command);
	if (job->snapshot[0])
		vt_kv_add(kv, "job-snapshot", "%s", job->snapshot);
	vt_kv_add(kv, "job-runs", "%d", job->runs);
	vt_kv_add(kv, "job-shared", "%d", job->shared);
}

static const char *value_of(const struct vt_kv *kv, const char *prefix, const char *key)
{
	const char *value = vt_kv_get(kv, VT_WORD("%s%s", prefix, key));
	return value ? value : "";
}

struct vt_job vt_job_take(const struct vt_kv *kv, const char *prefix)
{
	struct vt_job job = {.kind = vt_job_kind_of(value_of(kv, prefix, "job"))};
	if (job.kind == VT_JOB_NONE)
		return job;
	job.phase = vt_job_phase_of(job.kind, value_of(kv, prefix, "job-phase"));
	job.began = vt_kv_long(kv, VT_WORD("%sjob-began", prefix), 0);
	job.runs = value_of(kv, prefix, "job-runs")[0] == '1';
	job.shared = value_of(kv, prefix, "job-shared")[0] == '1';
	vt_text_line(job.host, sizeof job.host, value_of(kv, prefix, "job-host"));
	vt_text_line(job.command, sizeof job.command, value_of(kv, prefix, "job-command"));
	vt_text_line(job.snapshot, sizeof job.snapshot, value_of(kv, prefix, "job-snapshot"));
	return job;
}

void vt_job_log(const struct vt_job *job, const char *unit, const char *event)
{
	const char *line = VT_WORD("the job `%s` %s", job->command, event);
	if (unit[0])
		vt_unit_log_add(VT_UNIT_LOG(unit), line);
	vt_unit_log_add(VT_UNIT_LOG(VT_JOBS_LOG), line);
}
