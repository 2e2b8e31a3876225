// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin on: runs a command that acts on one host only, when it is typed on the other host. The
 * console needs this.
 */
#include <string.h>

#include "commands/job/job.h"

/* A relayed command cannot prompt, so a decision needs --yes. None of these deletes anything. */
static bool is_allowed(const char *command, bool yes)
{
	if (yes)
		return strcmp(command, "force-primary") == 0 ||
		       strcmp(command, "discard-fork") == 0;
	return strcmp(command, "explain") == 0 || strcmp(command, "verify") == 0;
}

/* Runs the command on `host`, which may be this one. `yes` is "--yes" or NULL. */
static enum exit_code run_there(struct job *job, const char *host, const char *command,
				const char *yes)
{
	if (job_is_relayed() || strcmp(host, job->self) == 0) {
		/*
		 * On the other host, explain has no terminal and so prints everything. It does the
		 * same here.
		 */
		const char *option = strcmp(command, "explain") == 0 ? "--verbose" : yes;
		char *argv[] = {(char *)"vmtwin", (char *)command, (char *)job->subject,
				(char *)option, NULL};
		return vt_command_run(option ? 4 : 3, argv);
	}
	if (!job_refresh(job))
		return job_fail(job, "%s. You can also type the command on %s", job->no_crm.text,
				host);
	return job_relay(job, host, ARGV("on", host, command, job->subject, yes));
}

enum exit_code on_command(const struct vt_call *call)
{
	const char *host = call->argument[0], *command = call->argument[1];
	const char *yes = vt_given(call, "yes") ? "--yes" : NULL;
	if (!is_allowed(command, yes))
		return vt_error(EX_BAD_USAGE, "this cannot be run on another host; for what can, "
					      "see `vmtwin on --help`");
	if (vt_given(call, "verbose") && strcmp(command, "explain") != 0)
		return vt_error(EX_BAD_USAGE, "only explain has --verbose");
	struct job job = {.cmd = call->cmd, .subject = call->unit};
	job_begin_without_cluster(&job);
	return job_end(&job, run_there(&job, host, command, yes));
}

const char on_help[] =
    "Usage: vmtwin on HOST explain UNIT [--verbose]\n"
    "       vmtwin on HOST verify UNIT\n"
    "       vmtwin on HOST force-primary UNIT --yes\n"
    "       vmtwin on HOST discard-fork UNIT --yes\n\n"
    "Runs the command on HOST, through the cluster, and prints its output. Ctrl-C does not\n"
    "stop it there. The commands check, mode, seed, create, adopt, release and destroy also\n"
    "act only on the host where they are typed; log in there for them.\n\n"
    "Here, explain always shows everything, as with --verbose.\n\n"
    "Exit codes: those of the command; 1 HOST cannot be asked, 64 wrong usage.\n";
