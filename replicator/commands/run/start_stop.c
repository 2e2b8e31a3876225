// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin start, stop and restart: they do what `pcs resource enable` and `disable` do, and wait for
 * the result.
 */
#include <stdio.h>

#include "commands/job/may_stop.h"
#include "cluster/pacemaker/change.h"

static bool is_stray(struct job *job)
{
	struct vt_fail ignored = {0};
	if (job_survey(job, job->subject, &ignored) != 0)
		return false;
	const struct status_unit *unit = status_find(&job->site->list, job->subject);
	return unit && unit->vm.stray;
}

/*
 * A VM that was started outside the cluster is taken over by the agent's start. A probe would make
 * Pacemaker stop it while it is disabled, and would make a start fail that is just being issued.
 */
enum exit_code job_start_or_stop_vm(struct job *job, const struct pacemaker_resource *vm,
				    enum job_goal goal)
{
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
	return job_wait(job, job->subject, goal);
}

static enum exit_code run(const struct vt_call *call, bool stops, bool starts)
{
	const struct pacemaker_resource *found = NULL;
	struct vt_unitconf conf;
	struct job job = {.cmd = call->cmd, .subject = call->unit};
	enum exit_code code = job_begin(&job);
	if (code == EX_DONE)
		code = job_find_vm(&job, job.subject, &conf, &found);
	if (code != EX_DONE || !found)
		return job_end(&job, code);
	const struct pacemaker_resource vm = *found; /* a wait replaces the state */
	job_set_interrupt_message(JOB_NOT_BEGUN);
	if (stops && starts)
		code = job_claim(&job, job.subject);
	if (code == EX_DONE && starts)
		code = job_need_finished(&job, &conf);
	if (code == EX_DONE && stops && !vt_given(call, "force"))
		code =
		    job_may_stop(&job, &(struct job_stop){job.subject, starts, .has_force = true});
	job_set_interrupt_message(
	    stops && starts ? "the VM may stay off now; run `vmtwin start` for it" : JOB_HALF_DONE);
	if (code == EX_DONE && stops)
		code = job_start_or_stop_vm(&job, &vm, JOB_OFF);
	if (code == EX_DONE && starts)
		code = job_start_or_stop_vm(&job, &vm, JOB_RUNS);
	return job_end(&job, code);
}

enum exit_code start_command(const struct vt_call *call)
{
	return run(call, false, true);
}

enum exit_code stop_command(const struct vt_call *call)
{
	return run(call, true, false);
}

enum exit_code restart_command(const struct vt_call *call)
{
	return run(call, true, true);
}

#define EXIT_CODES                                                                               \
	"\nExit codes: 0 done, 1 refused or failed, 3 vmtwind does not run, 4 no such unit, 64 " \
	"wrong\nusage.\n"

const char start_help[] =
    "Usage: vmtwin start UNIT\n\n"
    "Has the cluster start the VM, and waits until it runs. Earlier failures are\n"
    "forgotten. If it does not start, the command says why. A VM that was started past the\n"
    "cluster, as by virsh start, is taken over and keeps running.\n" EXIT_CODES;
const char stop_help[] =
    "Usage: vmtwin stop UNIT [--force]\n\n"
    "Has the cluster shut the VM down, and waits until it is off. It stays off until you\n"
    "start it. Its files are still mirrored.\n\n"
    "  --force   also if that loses data which only QEMU has, because a file was "
    "deleted\n" EXIT_CODES;
const char restart_help[] =
    "Usage: vmtwin restart UNIT [--force]\n\n"
    "Shuts the VM down, starts it again, and waits until it runs. If the command is\n"
    "interrupted, the VM may stay off: run it again.\n\n"
    "  --force   also if the VM would not start again, or if the stop loses data\n" EXIT_CODES;
