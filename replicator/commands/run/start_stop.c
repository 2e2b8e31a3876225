// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin start, stop and restart: they do what `pcs resource enable` and `disable` do, and wait for
 * the result.
 */
#include <unistd.h>

#include "base/logs/unit_log.h"
#include "base/unit_paths.h"
#include "commands/job/configure.h"
#include "commands/job/gate.h"
#include "commands/job/phase.h"
#include "commands/run/at_once.h"
#include "vm/files/tpm.h"

#define STAY_OFF_MS 2000

static enum exit_code start(void *ctx)
{
	struct job *job = ctx;
	if (job->verdict == VT_GATE_REPLACES &&
	    vt_phases[job->earlier.job.phase].undo == VT_JOB_PROTECT &&
	    job_return_to_cluster(job, true) != EX_DONE)
		return EX_FAILED;
	job_end_earlier(job);
	job_set_interrupt_message("the cluster goes on starting the VM");
	return job_start_or_stop_vm(job, JOB_RUNS);
}

typedef enum exit_code stop_fn(struct job *job);

static enum exit_code shut_down(struct job *job)
{
	return job_start_or_stop_vm(job, JOB_OFF);
}

static enum exit_code stop_by(struct job *job, stop_fn *end_vm)
{
	if (job->primary[0])
		errand_ask_into(ERRAND(job->primary, "stay-off", job->unit,
				       .timeout_ms = STAY_OFF_MS),
				job->output, JOB_OUTPUT_MAX);
	job_set_interrupt_message("the cluster goes on stopping the VM");
	return end_vm(job);
}

static enum exit_code stop(void *job)
{
	return stop_by(job, shut_down);
}

static enum exit_code stop_now(void *job)
{
	if (at_once_check(job) != EX_DONE)
		return EX_FAILED;
	return stop_by(job, at_once_stop);
}

static enum exit_code restart_by(struct job *job, stop_fn *end_vm)
{
	if (gate_is_automatic() && !job->vm.disabled)
		return EX_DONE; /* nobody waits for a restart that has not stopped the VM */
	if (job_resumed_phase(job) != VT_RESTART_STARTING || job->vm.node[0]) {
		job_phase(job, VT_RESTART_STOPPING);
		if (end_vm(job) != EX_DONE)
			return EX_FAILED;
	}
	job_phase(job, VT_RESTART_STARTING);
	return job_start_unless_stopped(job);
}

static enum exit_code restart(void *job)
{
	return restart_by(job, shut_down);
}

static enum exit_code restart_now(void *job)
{
	if (at_once_check(job) != EX_DONE)
		return EX_FAILED;
	return restart_by(job, at_once_stop);
}

static enum exit_code run(const struct vt_call *call, enum vt_job_kind kind,
			  enum exit_code (*steps)(void *job))
{
	struct job job;
	bool force = kind != VT_JOB_START && vt_given(call, "force");
	return gate_run(&job, call,
			&(struct job_plan){kind, .force = force, .steps = steps, .ctx = &job});
}

enum exit_code start_command(const struct vt_call *call)
{
	return run(call, VT_JOB_START, start);
}

/* A record says that the VM was to be off for a job, and only a person overrules that. */
static enum exit_code take_over(void *ctx)
{
	struct job *job = ctx;
	if (job->verdict != VT_GATE_FREE || !job->vm.disabled || !job_vm_is_stray(job))
		return job_fail(job, "it is not taken over now");
	vt_unit_log_add(VT_UNIT_LOG(job->unit),
			"the VM was started past the cluster, which takes it over while it runs");
	return job_start_or_stop_vm(job, JOB_RUNS);
}

/* Only the cluster's start gives the guest its mirrored TPM, so this one has another. */
static bool has_tpm(const char *unit)
{
	struct vt_unitconf conf;
	return vt_unitconf_load(&conf, VT_UNIT_DIR, unit, NULL) < 0 ||
	       access(VT_WORD("%s/" VT_TPM_DIR, conf.directory), F_OK) == 0;
}

enum exit_code take_over_command(const struct vt_call *call)
{
	/* A guest that is being shut down looks the same to vmtwin-ready, and is no event. */
	struct job job = {.cmd = call->cmd, .subject = call->unit, .unit = call->unit};
	bool is_stray = job_begin(&job) == EX_DONE && !has_tpm(call->unit) && job_vm_is_stray(&job);
	job_end(&job, EX_DONE);
	if (!is_stray)
		return EX_DONE;
	return run(call, VT_JOB_START, take_over);
}

enum exit_code stop_command(const struct vt_call *call)
{
	return run(call, VT_JOB_STOP, vt_given(call, "now") ? stop_now : stop);
}

enum exit_code restart_command(const struct vt_call *call)
{
	enum exit_code code;
	bool now = vt_given(call, "now");
	if (now && !gate_is_automatic() && at_once_end_wait(call, &code))
		return code;
	return run(call, VT_JOB_RESTART, now ? restart_now : restart);
}

#define EXIT_CODES                                                                               \
	"\nExit codes: 0 done, 1 refused or failed, 3 vmtwind does not run, 4 no such unit, 64 " \
	"wrong\nusage.\n"

const char start_help[] =
    "Usage: vmtwin start UNIT\n\n"
    "Has the cluster start the VM, and waits until it runs. Earlier failures are\n"
    "forgotten. If it does not start, the command says why. A VM that was started past the\n"
    "cluster, as by virsh start, is taken over and keeps running.\n" EXIT_CODES;
const char take_over_help[] = "vmtwin-ready runs this: take-over UNIT\n";
const char stop_help[] =
    "Usage: vmtwin stop UNIT [--now] [--force]\n\n"
    "Has the cluster shut the VM down, and waits until it is off. It stays off until you\n"
    "start it. Its files are still mirrored.\n\n"
    "  --now     switch it off at once, like pulling its plug, also during a shutdown. The guest\n"
    "            loses what it has not written to its disks\n"
    "  --force   also if that loses data which only QEMU has, because a file was deleted, or if\n"
    "            libvirt does not answer, so that the guest cannot be shut down\n" EXIT_CODES;
const char restart_help[] =
    "Usage: vmtwin restart UNIT [--now] [--force]\n\n"
    "Shuts the VM down, starts it again, and waits until it runs.\n\n"
    "  --now     reset it: switch it off at once, and start it. The guest loses what it has not\n"
    "            written to its disks. A job that waits for its shutdown then goes on\n"
    "  --force   also if the VM would not start again, or if the stop loses data\n" EXIT_CODES;
