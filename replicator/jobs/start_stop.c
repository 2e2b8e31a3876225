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

static int run(const struct vt_command *cmd, int argc, char **argv)
{
	const struct vt_option_into none[] = {{0}};
	const struct pacemaker_resource *vm = NULL;
	struct vt_unitconf conf;
	int c = vt_options(cmd, argc, argv, none);
	if (c != VT_OPTION_END)
		return c == VT_OPTION_HELP ? EX_DONE : EX_BAD_USAGE;
	struct job job = {.cmd = cmd, .subject = command_unit_argument(cmd, argc, argv, 0)};
	if (!job.subject)
		return EX_BAD_USAGE;
	int code = job_begin(&job);
	if (code == EX_DONE)
		code = job_find_vm(&job, job.subject, &conf, &vm);
	if (cmd == &restart_command)
		job_if_interrupted("the VM may stay off now; run `vmtwin start` for it");
	if (code == EX_DONE && vm && cmd != &start_command)
		code = stop(&job, vm);
	if (code == EX_DONE && vm && cmd != &stop_command)
		code = start(&job, vm);
	return job_end(&job, code);
}

#define EXIT_CODES                                                                               \
	"\nExit codes: 0 done, 1 refused or failed, 3 vmtwind does not run, 4 no such unit, 64 " \
	"wrong\nusage.\n"

const struct vt_command start_command = {
    .name = "start",
    .summary = "",
    .help = "Usage: vmtwin start UNIT\n\n"
	    "Has the cluster start the VM, and waits until it runs. Earlier failures are\n"
	    "forgotten. If it does not start, the command says why.\n" EXIT_CODES,
    .run = run,
};
const struct vt_command stop_command = {
    .name = "stop",
    .summary = "",
    .help = "Usage: vmtwin stop UNIT\n\n"
	    "Has the cluster shut the VM down, and waits until it is off. It stays off until you\n"
	    "start it. Its files are still mirrored.\n" EXIT_CODES,
    .run = run,
};
const struct vt_command restart_command = {
    .name = "restart",
    .summary = "",
    .help = "Usage: vmtwin restart UNIT\n\n"
	    "Shuts the VM down, starts it again, and waits until it runs. If the command is\n"
	    "interrupted, the VM may stay off: run it again.\n" EXIT_CODES,
    .run = run,
};
