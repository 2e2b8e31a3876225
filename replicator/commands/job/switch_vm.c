// SPDX-License-Identifier: GPL-2.0-or-later
/* Has the cluster stop and start the VM of a job. */
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/job/run.h"
#include "base/text/shell.h"
#include "cluster/pacemaker/change.h"
#include "commands/job/phase.h"
#include "vm/disks/volume.h"
#include "vm/inventory/edits.h"
#include "vm/running/domain.h"
#include "vm/running/qemu_proc.h"
#include "vm/unit/tree.h"

#define LOCK_MS 30000

bool job_vm_is_stray(struct job *job)
{
	struct vt_fail ignored = {};
	if (job->vm.node[0] || job_survey(job, job->unit, &ignored) != 0)
		return false;
	const struct status_unit *unit = status_find(&job->site->list, job->unit);
	return unit && unit->vm.stray;
}

/*
 * A VM that was started outside the cluster is taken over by the agent's start. A probe would make
 * Pacemaker stop it while it is disabled, and would make a start fail that is just being issued.
 */
enum exit_code job_order_vm(struct job *job, enum job_goal goal)
{
	const struct pacemaker_resource *vm = &job->vm;
	struct vt_fail fail = {};
	bool stray = job_vm_is_stray(job);
	/* An operator who starts a VM wants it tried again, even where it has failed before. */
	bool cleans = goal == JOB_RUNS && !vm->node[0] && !(stray && vm->disabled);
	int rc = 0;
	if (cleans)
		rc = pacemaker_cleanup(vm->id, &fail);
	if (rc == 0)
		rc = pacemaker_enable(vm->id, goal == JOB_RUNS, &fail);
	if (rc == 0 && stray && goal == JOB_OFF)
		rc = pacemaker_probe(vm->id, &fail);
	return job_finish_cluster_change(job, rc, &fail);
}

enum exit_code job_start_or_stop_vm(struct job *job, enum job_goal goal)
{
	if (job_order_vm(job, goal) != EX_DONE)
		return EX_FAILED;
	return job_wait(job, job->unit, goal);
}

static enum exit_code leave_off(const struct job *job)
{
	job_print(job, "stays off; to start it: %s", VT_SHELL("vmtwin", "start", job->unit));
	return EX_DONE;
}

enum exit_code job_start_unless_stopped(struct job *job)
{
	if (vt_job_has_seen_stop(job->unit))
		return leave_off(job);
	return job_start_or_stop_vm(job, JOB_RUNS);
}

static bool has_data_since(const char *image, const struct timespec *since)
{
	struct stat st;
	int fd = open(image, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0)
		return false;
	bool is_older = fstat(fd, &st) == 0 &&
			(st.st_mtim.tv_sec != since->tv_sec ? st.st_mtim.tv_sec < since->tv_sec
							    : st.st_mtim.tv_nsec <= since->tv_nsec);
	bool has_data = !is_older && !vt_image_is_empty(fd);
	close(fd);
	return has_data;
}

/* `virsh start` uses libvirt's own definition, and leaves no trace but in the images. */
bool job_vm_may_have_run(const struct job *job)
{
	struct stat record;
	const char *directory = job->conf.directory;
	if (qemu_proc_find(job->conf.domain) > 0 ||
	    stat(VT_WORD("%s/" JOB_RECORD, directory), &record) != 0)
		return true;
	virDomainPtr dom = virDomainLookupByName(job->conn, job->conf.domain);
	if (!dom)
		return false;
	DEF_AUTO struct def_vm def = def_query(dom, VIR_DOMAIN_XML_INACTIVE);
	virDomainFree(dom);
	struct vt_walk walk =
	    vt_layers_of(&def, vt_disks_with_volumes(job->conn, directory, directory));
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (vt_layer_is_top(l) && l->place == VT_IN_UNIT &&
		    has_data_since(l->path, &record.st_mtim))
			return true;
	return !def.valid;
}

static enum exit_code check_off(struct job *job)
{
	struct vt_fail fail = {};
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
	if (!job->record.starts || vt_job_has_seen_stop(job->unit)) {
		give_to_libvirt(job);
		return leave_off(job);
	}
	job_refresh_status(job->unit, true); /* else the wait would blame the last phase */
	return job_start_or_stop_vm(job, JOB_RUNS);
}
