// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/phase.h"

#include <errno.h>
#include <time.h>

#include "base/job/run.h"
#include "cluster/pacemaker/change.h"
#include "commands/job/copy_disk.h"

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

/* The other host has ended the job while this one was away. */
static void drop_outdated(struct job *job)
{
	const struct vt_job *own = &job->earlier.job;
	bool has_copy =
	    vt_phase_has(own->phase, VT_PHASE_COPIES_DISK) && strcmp(own->host, job->self) == 0;
	if (!has_copy && (job->claimed || job_is_unit_unclaimed(job->unit)))
		job_record_remove(own->phase, job->unit, NULL);
}

/* A job may be interrupted between its writes on the two hosts, so the later phase counts. */
static bool counts_more(const struct job_record *peers, const struct job_record *own,
			bool is_current)
{
	if (is_of_hosts(own))
		return is_of_hosts(peers) && peers->job.phase > own->job.phase;
	return is_of_hosts(peers) ? !peers->job.shared : !is_current;
}

void job_read_earlier(struct job *job)
{
	struct job_record *own = &job->earlier, peers;
	bool is_current = has_current_copy(job);
	const char *data = VT_WORD("%s/data", job->conf.store);
	const char *files = is_current && job->conf.store[0] ? data : NULL;
	job_record_find(own, job->unit, files);
	if ((is_current && !vt_job_has(job->kind, VT_JOB_OF_HOSTS) && !is_of_hosts(own)) ||
	    !job_ask_peer(job, "record", job->unit))
		return;
	job_record_decode(&peers, job->output);
	if (own->job.shared && !is_of_hosts(&peers)) {
		drop_outdated(job);
		job_record_find(own, job->unit, files);
	}
	if (counts_more(&peers, own, is_current))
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
	if (record->job.phase && job->kind == VT_JOB_IMPORT_DISK) {
		memcpy(record->image, job->earlier.image, sizeof record->image);
		memcpy(record->disk, job->earlier.disk, sizeof record->disk);
	}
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
	if (is_here && !is_of_hosts(record) &&
	    vt_phase_has(record->job.phase, VT_PHASE_COPIES_DISK))
		copy_disk_give_up(job, record);
	if (is_here)
		job_record_remove(record->job.phase, job->unit, job->conf.directory);
	else if (job->primary[0])
		tell(job, job->primary, "drop-record", record);
}

static bool untie(const struct job *job)
{
	const struct job_tie *tie = &job->earlier.tie;
	struct vt_fail fail = {};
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

static int write_record(struct job *job, struct job_record *record, struct vt_fail *fail)
{
	int rc = 0;
	bool tells = is_of_hosts(record) && is_peer_online(job);
	/* Each host has its part in these, and one that was installed again must not end them. */
	record->job.shared = tells && !vt_phase_has(record->job.phase, VT_PHASE_BLOCKS_START);
	if (tells && tell(job, job->other, "keep-record", record) != 0) {
		record->job.shared = false;
		rc = vt_fail(fail, -EIO, "the job cannot be recorded on %s: %s", job->other,
			     g_strchomp(job->output));
	}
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
	if (job_is_cancelled())
		return vt_fail(fail, -EINTR, "it was cancelled");
	record.job.phase = phase;
	record.starts &= !vt_job_has_seen_stop(job->unit);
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
	struct vt_fail fail = {};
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

/* The record that has gone was all that knew that the VM is off only for a job. */
static void remember_to_start(struct job *job)
{
	const struct job_record *earlier = &job->earlier;
	if (!earlier->starts || is_of_hosts(earlier) || vt_job_has_seen_stop(job->unit) ||
	    vt_gate_decide(VT_JOB_START, earlier->job.phase, false) != VT_GATE_REPLACES ||
	    !job_is_at_primary(job) || !job_refresh(job))
		return;
	const struct pacemaker_resource *vm = vm_find(job->crm, job->unit, job->conf.domain);
	if (!vm || !vm->disabled)
		return;
	struct job_record start = {.job = job->record.job, .starts = true};
	start.job.kind = VT_JOB_RESTART;
	start.job.phase = VT_RESTART_STARTING;
	job_record_set_words(&start, ARGV("restart", job->unit));
	job_record_write(&start, job->unit, job->conf.directory);
	job_print(job,
		  "an interrupted job has switched it off; vmtwin starts it within two minutes");
}

void job_end_record(struct job *job, enum exit_code code)
{
	bool has_record = job->record.job.phase != VT_PHASE_NONE;
	if (code == EX_DONE)
		job_end_earlier(job);
	if (has_record && code != EX_DONE && is_half_done(job))
		return;
	if (has_record)
		remove_record(job, &job->record);
	job->record.job.phase = VT_PHASE_NONE;
	if (has_record || job->verdict == VT_GATE_FREE)
		remember_to_start(job);
}
