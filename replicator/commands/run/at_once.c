// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/run/at_once.h"

#include "cluster/pacemaker/verdict.h"

enum exit_code at_once_check(struct job *job)
{
	const char *host = job->primary[0] ? job->primary : job->vm.node;
	if (!job_is_online(job, host))
		return EX_DONE;
	return job_errand(job, ERRAND(host, "can-switch-off", job->unit));
}

static enum exit_code switch_off(struct job *job, const char *host)
{
	if (job_errand(job, ERRAND(host, "switch-off", job->unit)) != EX_DONE)
		return EX_FAILED;
	if (job->output[0])
		job_print(job, "is switched off, without a shutdown of its guest");
	return EX_DONE;
}

struct stopping {
	struct job *job;
	bool has_asked;
};

bool at_once_is_due(const struct status_unit *unit, bool has_asked)
{
	bool is_settled = unit->vm.state != VT_VM_STARTING && !status_moves(unit);
	return unit->vm.stop_s > 0 || (is_settled && !has_asked);
}

static bool end_guest(void *ctx, const struct status_unit *unit)
{
	struct stopping *s = ctx;
	if (!at_once_is_due(unit, s->has_asked) || !job_is_online(s->job, unit->vm.host))
		return true;
	s->has_asked = true;
	return switch_off(s->job, unit->vm.host) == EX_DONE;
}

enum exit_code at_once_stop(struct job *job)
{
	struct stopping s = {.job = job};
	if (job_order_vm(job, JOB_OFF) != EX_DONE)
		return EX_FAILED;
	return job_wait_as(job, &(struct job_waiting){.unit = job->unit,
						      .aim.goal = JOB_OFF,
						      .quiet = true,
						      .goes_on = end_guest,
						      .ctx = &s});
}

/* A job that has claimed the unit may start the VM, although the cluster keeps it off now. */
static bool may_run_again(void *ctx, const struct status_unit *unit)
{
	const struct job *job = ctx;
	const struct pacemaker_resource *vm = vm_find(job->crm, unit->name, unit->domain);
	return (vm && !vm->disabled) || !job_is_unit_unclaimed(unit->name);
}

/* The job may have enabled the VM and ended since the survey, so only a second "no" counts. */
static bool keeps_waiting(void *ctx, const struct status_unit *unit)
{
	return may_run_again(ctx, unit) || (job_refresh(ctx) && may_run_again(ctx, unit));
}

bool at_once_end_wait(const struct vt_call *call, enum exit_code *code)
{
	struct job job = {.cmd = call->cmd, .subject = call->unit, .unit = call->unit};
	struct vt_fail ignored = {};
	const struct status_unit *unit = NULL;
	*code = EX_DONE;
	job_begin_without_cluster(&job);
	if (job_survey(&job, job.unit, &ignored) == 0)
		unit = status_find(&job.site->list, job.unit);
	bool waits = unit && unit->vm.stop_s > 0 && unit->vm.host[0] && may_run_again(&job, unit);
	if (waits)
		*code = switch_off(&job, unit->vm.host);
	if (waits && *code == EX_DONE)
		*code = job_wait_as(&job, &(struct job_waiting){.unit = job.unit,
								.aim.goal = JOB_RUNS,
								.goes_on = keeps_waiting,
								.ctx = &job});
	job_end(&job, *code);
	return waits;
}
