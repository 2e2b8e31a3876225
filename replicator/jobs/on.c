// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin on: the commands that count only on one host, typed on the other one. The console needs
 * it. */
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "jobs/jobs.h"

/* Nothing can be asked there, so a decision needs --yes. None of these deletes anything. */
static bool is_allowed(int argc, char **argv)
{
	if (argc < 2 || !vt_unit_name_ok(argv[1]))
		return false;
	if (strcmp(argv[0], "explain") == 0 || strcmp(argv[0], "verify") == 0)
		return argc == 2;
	return (strcmp(argv[0], "force-primary") == 0 || strcmp(argv[0], "discard-fork") == 0) &&
	       argc == 3 && strcmp(argv[2], "--yes") == 0;
}

/* argv is "on", the host, and the command. */
static int run_there(struct job *job, char **argv)
{
	if (job_is_asked() || strcmp(argv[1], job->self) == 0) {
		argv[1] = (char *)VMTWIN;
		execv(VMTWIN, argv + 1);
		return job_fail(job, "cannot run " VMTWIN ": %s", strerror(errno));
	}
	if (!job_look(job))
		return job_fail(job,
				"the cluster does not run on this host; type the command on %s",
				argv[1]);
	return job_relay(job, argv[1], (const char *const *)argv);
}

static int run(const struct vt_command *cmd, int argc, char **argv)
{
	if (argc == 2 && (strcmp(argv[1], "--help") == 0 || strcmp(argv[1], "-h") == 0)) {
		fputs(cmd->help, stdout);
		return EX_DONE;
	}
	if (argc < 4)
		return vt_command_error(cmd, EX_BAD_USAGE,
					"name a host, a command and a unit; see `vmtwin on "
					"--help`");
	if (!is_allowed(argc - 2, argv + 2))
		return vt_command_error(cmd, EX_BAD_USAGE,
					"this cannot be run on another host; for what can, see "
					"`vmtwin on --help`");
	struct job job = {.cmd = cmd, .subject = argv[3]};
	int code = job_begin_anyhow(&job);
	return job_end(&job, code == EX_DONE ? run_there(&job, argv) : code);
}

const struct vt_command on_command = {
    .name = "on",
    .summary = "",
    .help =
	"Usage: vmtwin on HOST explain UNIT\n"
	"       vmtwin on HOST verify UNIT\n"
	"       vmtwin on HOST force-primary UNIT --yes\n"
	"       vmtwin on HOST discard-fork UNIT --yes\n\n"
	"Runs the command on HOST, through the cluster, and prints its output. Ctrl-C does not\n"
	"stop it there. Other commands count on either host.\n\n"
	"Exit codes: those of the command; 1 HOST cannot be asked, 64 wrong usage.\n",
    .run = run,
};
