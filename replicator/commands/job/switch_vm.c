// SPDX-License-Identifier: GPL-2.0-or-later
/* Has the cluster stop and start the VM of a job. */
#include "base/text/shell.h"
#include "cluster/pacemaker/change.h"
#include "commands/job/phase.h"
#include "vm/inventory/edits.h"
#include "vm/running/domain.h"
#include "vm/running/qemu_proc.h"
#include "vm/unit/tree.h"

#define LOCK_MS 30000

static bool is_stray(struct job *job)
{
	struct vt_fail ignored = {0};
	if (job_survey(job, job->unit, &ignored) != 0)
		return false;
	const struct status_unit *unit = status_find(&job->site->list, job->unit);
	return unit && unit->vm.stray;
}

/*
 * A VM that was started outside the cluster is taken over by the agent's start. A probe would make
 * Pacemaker stop it while it is disabled, and would make a start fail that is just being issued.
 */
enum exit_code job_start_or_stop_vm(struct job *job, enum job_goal goal)
{
	const struct pacemaker_resource *vm = &job->vm;
	struct vt_fail fail = {0};
	bool stray = !vm->node[0] && is_stray(job);
	/* An operator who starts a VM wants it tried again, even where it has failed before. */
	bool cleans = goal == JOB_RUNS && !vm->node[0] && !(stray && vm->disabled);
	int rc = 0;
	if (cleans)
		rc = pacemaker_cleanup(vm->id, &fail);
	if (rc == 0)
		rc = pacemaker_enable(vm->id, goal == JOB_RUNS, &fail);
	if (rc == 0 && stray && goal == JOB_OFF)
		rc = pacemaker_probe(vm->id, &fail);
	if (job_finish_cluster_change(job, rc, &fail) != EX_DONE)
		return EX_FAILED;
	return job_wait(job, job->unit, goal);
}

static enum exit_code check_off(struct job *job)
{
	struct vt_fail fail = {0};
	if (!job_refresh(job))
		return job_fail(job, "%s", job->no_crm.text);
	if (job_find_own_vm(job) != EX_DONE)
		return EX_FAILED;
	if (!job->vm.disabled || job->vm.node[0])
		return job_fail(job, "somebody may have started the VM meanwhile");
	if (qemu_proc_find(job->conf.domain) > 0)
		return job_fail(job, "the VM still runs; shut it down with `%s`",
				VT_SHELL("virsh", "shutdown", VT_DOMAIN_HERE(job->conf.domain)));
	if (tree_check_unused_by_others(job->conf.directory, job->conf.domain, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	return EX_DONE;
}

enum exit_code job_enter_with_vm_off(struct job *job, enum vt_job_phase phase)
{
	enum vt_job_phase before = job->record.job.phase;
	if (job_phase(job, phase) != EX_DONE)
		return EX_FAILED;
	if (check_off(job) == EX_DONE)
		return EX_DONE;
	if (before != VT_PHASE_NONE)
		job_phase(job, before);
	return EX_FAILED;
}

static void give_to_libvirt(const struct job *job)
{
	struct vt_fail ignored;
	RECORDS_AUTO struct records *r =
	    records_of_unit(&job->conf, job->conf.directory, job->conn);
	if (records_lock(r, LOCK_MS, &ignored) >= 0)
		records_define(r, job->conn, &ignored);
}

enum exit_code job_start_again(struct job *job, enum vt_job_phase phase)
{
	job->awaits_status = true;
	if (job_phase(job, phase) != EX_DONE)
		return EX_FAILED;
	if (!job->record.starts) {
		give_to_libvirt(job);
		job_print(job, "stays off; to start it: %s",
			  VT_SHELL("vmtwin", "start", job->unit));
		return EX_DONE;
	}
	job_refresh_status(job->unit, true); /* else the wait would blame the last phase */
	return job_start_or_stop_vm(job, JOB_RUNS);
}
