// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Restores a backup into the VM's own unit. The VM keeps running until the backup is fetched and
 * checked.
 */
#include <stdlib.h>
#include <unistd.h>

#include "base/marks/task.h"
#include "base/logs/unit_log.h"
#include "base/unit_paths.h"
#include "commands/backups/restore/restore.h"
#include "commands/job/ask.h"
#include "commands/job/copies.h"
#include "commands/job/gate.h"
#include "commands/job/may_stop.h"
#include "commands/job/phase.h"
#include "vm/files/file.h"

enum step { FETCH, SWAP, START };

struct place {
	struct restore *r;
	struct job *job;
	bool is_chosen; /* the backup to fetch */
};

/* ---- with what this run begins --------------------------------------------------------------- */

/* On the other host the prepared files may not have arrived, so only the primary looks for them. */
static enum step first_step(const struct place *p)
{
	const struct job *job = p->job;
	enum vt_job_phase phase = job_resumed_phase(job);
	bool is_same = restore_is_same(p->r, &job->earlier.backup);
	bool has_files =
	    !job_is_at_primary(job) || restore_has_prepared(VT_WORD("%s/data", job->conf.store));
	if (has_files &&
	    (phase == VT_RESTORE_REPLACING || (phase == VT_RESTORE_STOPPING && is_same)))
		return SWAP;
	return phase == VT_RESTORE_STARTING && is_same ? START : FETCH;
}

static enum exit_code take_earlier_backup(const struct place *p)
{
	const struct job *job = p->job;
	if (!restore_is_same(p->r, &job->earlier.backup))
		return job_fail(job, "the restore of %s is half done; first finish it with `%s`",
				job->earlier.backup.source,
				VT_SHELL("vmtwin", "restore", job->unit));
	*p->r->backup = job->earlier.backup;
	return EX_DONE;
}

/* A --from outside the unit may be another directory on the other host. */
static enum exit_code choose(struct place *p)
{
	struct restore *r = p->r;
	struct job *job = p->job;
	if (r->from[0] && !vt_path_inside(r->from, job->conf.directory) &&
	    (!job_is_at_primary(job) || job_is_relayed()))
		return job_fail(job,
				"the VM's files are written on %s; run the command there, with a "
				"copy of %s, or first run `%s`",
				job->primary, r->from, VT_SHELL("vmtwin", "move", r->unit));
	if (restore_choose(r) != EX_DONE)
		return EX_FAILED;
	if (r->point.name[0] && !r->point.own && !r->point_name)
		return job_fail(job,
				"its newest backup was made by another pair, and may be of another "
				"VM. To take it: `%s`",
				VT_SHELL("vmtwin", "restore", r->unit, r->point.name));
	if (r->from[0])
		job_record_set_words(&job->record, ARGV("restore", r->unit, "--from", r->from));
	else
		job_record_set_words(&job->record, ARGV("restore", r->unit, r->point.name));
	p->is_chosen = true;
	return EX_DONE;
}

static enum exit_code confirm(const struct place *p)
{
	const struct restore *r = p->r;
	struct job *job = p->job;
	if (!r->yes)
		job_print(job,
			  "%s will replace the VM, which %s. Its present files are kept in "
			  "%s/" VM_UNUSED_DIR,
			  r->backup->source,
			  job_starts_vm(job) ? "is shut down for that and then started"
					     : "stays off",
			  job->conf.directory);
	if (!r->yes && copies_find_snapshots(job).count > 0)
		job_print(job, "its snapshots go there too, and it gets those that the backup has");
	if (job->vm.node[0] && !job_is_relayed())
		job_warn_of_data_loss(job, job->primary, r->unit);
	job->confirmed = true;
	return ask_confirmation(r->unit, r->yes);
}

static enum exit_code ask(void *ctx)
{
	struct place *p = ctx;
	struct job *job = p->job;
	enum step step = first_step(p);
	job->confirmed = p->r->yes;
	if (step == FETCH && choose(p) != EX_DONE)
		return EX_FAILED;
	if (step != FETCH && take_earlier_backup(p) != EX_DONE)
		return EX_FAILED;
	/* A VM that has run since an interrupted restore may have days of new work. */
	bool may_have_run = job_resumed_phase(job) == VT_RESTORE_STOPPING || job->vm.node[0];
	if (step == FETCH || (step == SWAP && may_have_run))
		return confirm(p);
	return EX_DONE;
}

/* ---- the steps ------------------------------------------------------------------------------- */

static enum exit_code may_replace(const struct place *p)
{
	struct vt_fail ignored;
	struct job *job = p->job;
	g_autofree char *xml = vm_read_file(VT_WORD("%s/" RESTORE_READY "/%s.xml",
						    job->conf.directory, job->conf.domain),
					    &ignored, &ignored);
	if (!xml || job_may_stop(job, &(struct job_stop){job->unit, job->record.starts,
							 .backup = xml}) == EX_DONE)
		return EX_DONE;
	dir_remove_tree(VT_WORD("%s/" VM_RESTORE_WORK, job->conf.directory), NULL);
	return EX_FAILED;
}

static enum exit_code fetch(const struct place *p, bool is_mixed)
{
	char kept[DIR_PATH_MAX];
	struct restore *r = p->r;
	struct job *job = p->job;
	const char *directory = job->conf.directory;
	struct restore_files files = {.directory = directory};
	memcpy(files.domain, job->conf.domain, sizeof files.domain);
	int rc = dir_make(VT_WORD("%s/" VM_UNUSED_DIR, directory), 0755);
	if (rc < 0)
		return job_fail(job, "cannot make %s/" VM_UNUSED_DIR ": %s", directory,
				strerror(-rc));
	enum vt_job_phase phase = is_mixed ? VT_RESTORE_REFETCHING : VT_RESTORE_FETCHING;
	/* The fetch may fail, and then the job that this one replaces must still be known. */
	if (job->verdict == VT_GATE_REPLACES)
		phase = VT_PHASE_NONE;
	if (restore_fetch(r, &job->conf, phase, &files, VT_WORD("%s/" VM_RESTORE_WORK, directory),
			  VT_WORD("%s/" RESTORE_READY, directory)) != EX_DONE ||
	    may_replace(p) != EX_DONE)
		return EX_FAILED;
	for (r->backup->replaced = time(NULL);
	     access(restore_old_files_path(r->backup, directory, kept), F_OK) == 0;)
		r->backup->replaced++;
	return EX_DONE;
}

static enum exit_code swap(const struct place *p, bool is_mixed)
{
	struct vt_fail fail = {};
	struct job *job = p->job;
	job_record_set_words(&job->record, ARGV("restore", job->unit));
	if (job_phase(job, is_mixed ? VT_RESTORE_REPLACING : VT_RESTORE_STOPPING) != EX_DONE)
		return EX_FAILED;
	if (job_start_or_stop_vm(job, JOB_OFF) != EX_DONE)
		return job_fail(job, "the restore is half done");
	if (job_enter_with_vm_off(job, VT_RESTORE_REPLACING) != EX_DONE)
		return EX_FAILED;
	if (restore_swap(p->r->backup, job->conf.directory, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	return EX_DONE;
}

static void report(const struct place *p)
{
	char kept[DIR_PATH_MAX];
	const struct restore *r = p->r;
	const char *source = r->backup->source;
	restore_old_files_path(r->backup, p->job->conf.directory, kept);
	vt_task_note_restored(r->unit, source);
	vt_unit_log_add(VT_UNIT_LOG(r->unit),
			VT_WORD("the VM is restored from %s; its files from before are in %s",
				source, kept));
	job_print(p->job,
		  "is restored from %s. Its files from before are in %s, on both hosts.\n"
		  "  to go back to them: %s\n  to delete them:     %s",
		  source, kept, VT_SHELL("vmtwin", "restore", r->unit, "--from", kept),
		  VT_SHELL("vmtwin", "leftovers", "--delete", kept));
}

/*
 * Pacemaker can move or stop the unit at any time, and its files then turn read-only here. In that
 * case this adds that cause to the error of a step. Returns EX_FAILED.
 */
static enum exit_code report_if_lost(struct job *job)
{
	job_find_primary(job);
	if (job_is_at_primary(job))
		return EX_FAILED;
	return vt_command_error(job->cmd, EX_FAILED,
				"%s: %s has lost the unit during the restore, so its files cannot "
				"be written here. When `vmtwin status` shows it on a host, type "
				"the same command again",
				job->unit, job->self);
}

static enum exit_code restore(void *ctx)
{
	struct place *p = ctx;
	struct job *job = p->job;
	enum step step = first_step(p);
	bool is_mixed = vt_phase_has(job->earlier.job.phase, VT_PHASE_BLOCKS_START);
	if ((step == FETCH) != p->is_chosen)
		return job_fail(job, "the unit has changed meanwhile; try again");
	p->r->task = vt_task_begin(job->unit, VT_TASK_RESTORE);
	if (step != FETCH) {
		*p->r->backup = job->earlier.backup;
		job_print(job, "finishing the restore of %s", p->r->backup->source);
	}
	if ((step == FETCH && fetch(p, is_mixed) != EX_DONE) ||
	    (step != START && swap(p, is_mixed) != EX_DONE))
		return report_if_lost(job);
	report(p);
	return job_start_again(job, VT_RESTORE_STARTING);
}

enum exit_code restore_in_place(const struct vt_call *call, struct restore *r)
{
	struct place p = {.r = r, .job = r->job};
	return gate_run(r->job, call,
			&(struct job_plan){VT_JOB_RESTORE, .ask = ask, .steps = restore,
					   .ctx = &p});
}
