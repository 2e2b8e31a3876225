// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin start, stop and restart: what `pcs resource enable` and `disable` do, to the end. */
#include <stdio.h>

#include "jobs/jobs.h"

static int want(struct job *job, const char *resource, const char *role)
{
	return job_run(job, JOB_CALL_MS,
		       ARGV(CRM_RESOURCE, "--resource", resource, "--meta", "--set-parameter",
			    "target-role", "--parameter-value", role));
}

static int stop(struct job *job, const struct pacemaker_resource *vm)
{
	int code = want(job, vm->id, "Stopped");
	job->changed = true;
	return code == EX_DONE ? job_wait(job, job->subject, JOB_OFF) : code;
}

/* Who starts a VM wants it tried again, also where it has failed before. */
static int start(struct job *job, const struct pacemaker_resource *vm)
{
	int code = EX_DONE;
	if (!vm->node[0])
		code = job_run(job, JOB_CALL_MS,
			       ARGV(CRM_RESOURCE, "--cleanup", "--resource", vm->id));
	if (code == EX_DONE)
		code = want(job, vm->id, "Started");
	return code == EX_DONE ? job_wait(job, job->subject, JOB_RUNS) : code;
}

static int run(const struct vt_call *call, bool stops, bool starts)
{
	const struct pacemaker_resource *vm = NULL;
	struct vt_unitconf conf;
	struct job job = {.cmd = call->cmd, .subject = call->unit};
	int code = job_begin(&job);
	if (code == EX_DONE)
		code = job_find_vm(&job, job.subject, &conf, &vm);
	if (stops && starts)
		job_if_interrupted("the VM may stay off now; run `vmtwin start` for it");
	if (code == EX_DONE && vm && stops)
		code = stop(&job, vm);
	if (code == EX_DONE && vm && starts)
		code = start(&job, vm);
	return job_end(&job, code);
}

int start_command(const struct vt_call *call)
{
	return run(call, false, true);
}

int stop_command(const struct vt_call *call)
{
	return run(call, true, false);
}

int restart_command(const struct vt_call *call)
{
	return run(call, true, true);
}

#define EXIT_CODES                                                                               \
	"\nExit codes: 0 done, 1 refused or failed, 3 vmtwind does not run, 4 no such unit, 64 " \
	"wrong\nusage.\n"

const char start_help[] =
    "Usage: vmtwin start UNIT\n\n"
    "Has the cluster start the VM, and waits until it runs. Earlier failures are\n"
    "forgotten. If it does not start, the command says why.\n" EXIT_CODES;
const char stop_help[] =
    "Usage: vmtwin stop UNIT\n\n"
    "Has the cluster shut the VM down, and waits until it is off. It stays off until you\n"
    "start it. Its files are still mirrored.\n" EXIT_CODES;
const char restart_help[] =
    "Usage: vmtwin restart UNIT\n\n"
    "Shuts the VM down, starts it again, and waits until it runs. If the command is\n"
    "interrupted, the VM may stay off: run it again.\n" EXIT_CODES;
