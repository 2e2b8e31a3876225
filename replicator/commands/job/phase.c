// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/phase.h"

#include <errno.h>
#include <time.h>

#include "cluster/pacemaker/change.h"

static bool is_of_hosts(const struct job_record *record)
{
	return vt_job_has(record->job.kind, VT_JOB_OF_HOSTS);
}

static bool is_peer_online(struct job *job)
{
	return job_is_online(job, job_other_node(job));
}

/* ---- reading --------------------------------------------------------------------------------- */

/* An outdated copy proves nothing: it may lack a record, or still have one that was removed. */
static bool has_current_copy(const struct job *job)
{
	struct status_overview overview;
	if (!job->primary[0] || job_is_at_primary(job))
		return true;
	const struct status_unit *unit = job_overview(&overview, job->unit);
	return unit && unit->host[0].uptodate == 1;
}

/* A job may be interrupted between its writes on the two hosts, so the later phase counts. */
void job_read_earlier(struct job *job)
{
	struct job_record *own = &job->earlier, peers;
	bool is_current = has_current_copy(job);
	const char *files = VT_WORD("%s/data", job->conf.store);
	job_record_find(own, job->unit, is_current && job->conf.store[0] ? files : NULL);
	if ((is_current && !vt_job_has(job->kind, VT_JOB_OF_HOSTS)) ||
	    !job_ask_peer(job, "record", job->unit) || !job_record_decode(&peers, job->output))
		return;
	bool is_later = !is_of_hosts(own) || peers.job.phase > own->job.phase;
	if (is_of_hosts(&peers) ? is_later : !is_current && !is_of_hosts(own))
		*own = peers;
}

enum vt_job_phase job_resumed_phase(const struct job *job)
{
	return job->verdict == VT_GATE_RESUMES ? job->earlier.job.phase : VT_PHASE_NONE;
}

bool job_starts_vm(const struct job *job)
{
	bool continues = job->verdict == VT_GATE_RESUMES || job->verdict == VT_GATE_REPLACES;
	return !job->vm.disabled || (continues && job->earlier.starts);
}

void job_prepare_record(struct job *job)
{
	struct job_record *record = &job->record;
	record->job.kind = job->kind;
	record->job.phase = job_resumed_phase(job);
	record->job.began = time(NULL);
	g_strlcpy(record->job.host, job->self, sizeof record->job.host);
	record->starts = job_starts_vm(job);
	job->has_written = false;
}

/* ---- writing --------------------------------------------------------------------------------- */

static int tell(struct job *job, const char *host, const char *what,
		const struct job_record *record)
{
	g_autofree char *text = job_record_encode(record);
	return errand_ask_into(ERRAND(host, what, job->unit, .text = text), job->output,
			       JOB_OUTPUT_MAX);
}

/* The cluster may have given the unit to the other host since the job began. */
static void remove_record(struct job *job, const struct job_record *record)
{
	bool is_here = is_of_hosts(record);
	if (is_here && is_peer_online(job))
		tell(job, job->other, "drop-record", record);
	if (!is_here) {
		job_find_primary(job);
		is_here = job_is_at_primary(job);
	}
	if (is_here)
		job_record_remove(record->job.phase, job->unit, job->conf.directory);
	else if (job->primary[0])
		tell(job, job->primary, "drop-record", record);
}

static bool untie(const struct job *job)
{
	const struct job_tie *tie = &job->earlier.tie;
	struct vt_fail fail = {0};
	if (pacemaker_clear(VT_WORD("%s-mirror-clone", job->unit), tie->host, &fail) == 0 &&
	    (!tie->resource[0] || pacemaker_clear(tie->resource, tie->host, &fail) == 0)) {
		vt_job_log(&job->earlier.job, job->unit, "was interrupted, and is given up");
		return true;
	}
	job_print(job, "an interrupted move still ties it to %s: %s", tie->host, fail.text);
	return false;
}

/* A record that blocks a start is only ever overwritten. */
void job_end_earlier(struct job *job)
{
	enum vt_job_phase phase = job->earlier.job.phase;
	if (job->verdict != VT_GATE_REPLACES)
		return;
	bool stays = vt_phase_has(phase, VT_PHASE_BLOCKS_START) ||
		     (vt_phase_has(phase, VT_PHASE_TIES_VM) && !untie(job));
	if (!stays)
		remove_record(job, &job->earlier);
	job->verdict = VT_GATE_FREE;
}

static int write_record(struct job *job, const struct job_record *record, struct vt_fail *fail)
{
	int rc = 0;
	if (is_of_hosts(record) && is_peer_online(job) &&
	    tell(job, job->other, "keep-record", record) != 0)
		rc = vt_fail(fail, -EIO, "the job cannot be recorded on %s: %s", job->other,
			     g_strchomp(job->output));
	if (rc < 0 && !vt_job_has(job->kind, VT_JOB_MUST_RUN))
		return rc;
	rc = job_record_write(record, job->unit, job->conf.directory);
	if (rc < 0)
		return vt_fail(fail, rc, "the job cannot be recorded: %s", strerror(-rc));
	return 0;
}

int job_try_phase(struct job *job, enum vt_job_phase phase, struct vt_fail *fail)
{
	struct job_record record = job->record;
	record.job.phase = phase;
	job_end_earlier(job);
	bool keeps =
	    job->verdict != VT_GATE_BESIDE && (is_of_hosts(&record) || job_is_at_primary(job));
	/* The other host may have release 0.5.0, which knows only its own mark. */
	bool is_marked = vt_job_is_old_mark(&job->earlier.job) && phase == job_resumed_phase(job);
	bool needs_record =
	    !vt_job_has(job->kind, VT_JOB_MUST_RUN) || vt_phase_has(phase, VT_PHASE_COPIES_DISK);
	if (keeps && !is_marked && write_record(job, &record, fail) < 0 && needs_record)
		return fail->code;
	if (keeps)
		job->record.job.phase = phase;
	job->has_written = keeps;
	if (!vt_phase_has(phase, VT_PHASE_CANCELS))
		job_begin_change(job);
	return 0;
}

enum exit_code job_phase(struct job *job, enum vt_job_phase phase)
{
	struct vt_fail fail = {0};
	if (job_try_phase(job, phase, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	return EX_DONE;
}

static bool is_half_done(const struct job *job)
{
	enum vt_job_phase phase = job->record.job.phase;
	if (vt_phase_has(phase, VT_PHASE_ENDS_AT_FAILURE))
		return false;
	return job->changed || !job->has_written || vt_phase_has(phase, VT_PHASE_BLOCKS_START);
}

void job_end_record(struct job *job, enum exit_code code)
{
	if (code == EX_DONE)
		job_end_earlier(job);
	if (job->record.job.phase == VT_PHASE_NONE || (code != EX_DONE && is_half_done(job)))
		return;
	remove_record(job, &job->record);
	job->record.job.phase = VT_PHASE_NONE;
}
