// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/site/ready/jobs.h"

#include <sys/param.h>

#include "base/job/run.h"
#include "base/os/clock.h"
#include "base/process/spawn.h"
#include "base/files/stamp.h"
#include "base/marks/run_file.h"
#include "cluster/errand/claim.h"
#include "crm-config/site/ready/tend.h"
#include "vm/job/record.h"
#include "vm/running/qemu_proc.h"

#define INTERRUPTED ".interrupted" /* a run file: when to try which job next */
#define FIRST_TRY_S 60		   /* a person at the terminal goes first */
#define NEXT_TRY_S 600
#define NEXT_TIDYING_S 10
#define STRAY ".stray" /* a run file: when to take over which QEMU */
#define STRAY_S 45

/* Nothing but its claim tells that a job on the other host has been killed. */
static bool is_host_record_claimed(const char *unit)
{
	struct job_record record;
	return job_record_find(&record, unit, NULL) && claim_is_of_job(&record.job, unit);
}

uint64_t ready_sign_job(uint64_t sum, const char *unit)
{
	const struct vt_job job = vt_job_last_run(unit).job;
	const int64_t facts[] = {job.began, job.runs, is_host_record_claimed(unit)};
	return vt_stamp_file(vt_stamp(sum, facts, sizeof facts), JOB_RECORDS_DIR);
}

static void save_next_try(const char *unit, const struct vt_job *job, long due_s)
{
	struct vt_kv kv = {.len = 0};
	vt_kv_add(&kv, "began", "%lld", (long long)job->began);
	vt_kv_add(&kv, "due_s", "%ld", due_s);
	vt_run_file_save(&kv, unit, INTERRUPTED);
}

static void finish(const char *unit, const struct vt_job *job, long next_try_s)
{
	save_next_try(unit, job, next_try_s);
	vt_spawn(ARGV(VMTWIN, "finish", unit), 0, VT_SPAWN_DETACHED | VT_SPAWN_SILENT);
}

static long seconds(void)
{
	return (long)(vt_boottime_ns() / VT_NS_PER_S);
}

/* A job that has failed without a person must not be repeated every minute. */
static void finish_when_due(const char *unit, const struct vt_job *job)
{
	struct vt_kv kv;
	long now_s = seconds();
	vt_run_file_load(&kv, unit, INTERRUPTED);
	long due_s = vt_kv_long(&kv, "due_s", 0);
	if (vt_kv_long(&kv, "began", -1) != job->began) {
		if (due_s <= now_s)
			vt_job_log(job, unit, "is half done");
		save_next_try(unit, job, MAX(due_s, now_s + FIRST_TRY_S));
	} else if (now_s >= due_s && vt_job_finishes_itself(job)) {
		finish(unit, job, now_s + NEXT_TRY_S);
	}
}

/* Each host tends its own record: it may be outdated, or keep a VM tied to a host that is dead. */
static void tidy_when_due(const char *unit, const struct vt_job *job)
{
	struct vt_kv kv;
	vt_run_file_load(&kv, unit, INTERRUPTED);
	bool is_new = vt_kv_long(&kv, "began", -1) != job->began;
	if (is_new)
		vt_job_log(job, unit, "is half done");
	if (is_new || seconds() >= vt_kv_long(&kv, "due_s", 0))
		finish(unit, job, seconds() + NEXT_TIDYING_S);
}

void ready_tend_job(const struct vt_unitconf *unit, struct vt_job *job)
{
	const struct vt_job here = vt_job_last_run(unit->name).job;
	if (here.runs && !vt_job_has(here.kind, VT_JOB_APART) &&
	    (job->phase == VT_PHASE_NONE || job->kind != here.kind) &&
	    !vt_phase_has(job->phase, VT_PHASE_BLOCKS_START))
		*job = here;
	else if (job->phase == VT_PHASE_NONE)
		vt_run_file_save(&(struct vt_kv){.len = 0}, unit->name, INTERRUPTED);
	else if (!job->runs && vt_job_has(job->kind, VT_JOB_OF_HOSTS))
		tidy_when_due(unit->name, job);
	else if (!job->runs && ready_is_writable_here(unit))
		finish_when_due(unit->name, job);
}

void ready_tend_stray(const struct vt_unitconf *unit, bool disabled, const struct vt_job *job)
{
	struct vt_kv seen, now = {.len = 0};
	pid_t qemu = qemu_proc_find(unit->domain);
	vt_run_file_load(&seen, unit->name, STRAY);
	if (disabled && qemu > 0 && job->kind == VT_JOB_NONE) {
		long due_s = vt_kv_long(&seen, "due_s", 0);
		if (vt_kv_long(&seen, "qemu", 0) != qemu)
			due_s = seconds() + STRAY_S;
		else if (seconds() >= due_s)
			vt_spawn(ARGV(VMTWIN, "take-over", unit->name), 0,
				 VT_SPAWN_DETACHED | VT_SPAWN_SILENT);
		vt_kv_add(&now, "qemu", "%d", (int)qemu);
		vt_kv_add(&now, "due_s", "%ld", due_s);
	}
	vt_run_file_save(&now, unit->name, STRAY);
}
