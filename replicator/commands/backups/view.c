// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin view: a person's own command in a view. */
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/conf/quantity.h"
#include "base/paths.h"
#include "base/text/shell.h"
#include "commands/backups/viewing.h"

#define NOT_STARTED 127 /* as in a shell */
#define BY_SIGNAL 128

/* As system() does it: the command has the terminal, and decides what Ctrl-C means. */
static int run_in(const char *directory, const char *const *words)
{
	int status = W_EXITCODE(NOT_STARTED, 0);
	signal(SIGINT, SIG_IGN);
	signal(SIGQUIT, SIG_IGN);
	pid_t pid = fork();
	if (pid == 0) {
		signal(SIGINT, SIG_DFL);
		signal(SIGQUIT, SIG_DFL);
		signal(SIGPIPE, SIG_DFL);
		if (chdir(directory) == 0 && setenv("PWD", directory, 1) == 0)
			execvp(words[0], (char *const *)words);
		_exit(vt_error(NOT_STARTED, "cannot run %s: %s%s", words[0], strerror(errno),
			       words[0][0] == '.' ? "; it runs in the view, so give its whole path"
						  : ""));
	}
	if (pid > 0)
		TEMP_FAILURE_RETRY(waitpid(pid, &status, 0));
	return WIFEXITED(status) ? WEXITSTATUS(status) : BY_SIGNAL + WTERMSIG(status);
}

/* The command and its output belong to this host, so it is not passed on to the other one. */
static int need_host(struct job *job)
{
	struct sv_glance glance;
	const struct sv_unit *unit = job_glance(&glance, job->subject);
	const char *host = unit ? job_view_host(unit) : NULL;
	if (!host)
		return job_fail(job, "no host has a copy that is up to date and at rest; see `%s`",
				VT_SHELL("vmtwin", "status", job->subject));
	if (strcmp(host, unit->host[0].name) != 0)
		return job_fail(job, "its views are made on %s now; run this command there", host);
	return EX_DONE;
}

static int show(struct job *job, const struct vt_call *call, uint64_t bytes_per_s)
{
	struct vt_unitconf conf;
	struct vt_fail fail = {0};
	struct view v;
	if (vt_unitconf_load(&conf, VT_UNIT_DIR, call->unit, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	if (need_host(job) != EX_DONE)
		return EX_FAILED;
	const struct view_wish wish = {.unit = &conf, .bytes_per_s = bytes_per_s};
	/* Standard output is the command's alone: it may be an archive. */
	int output = dup(STDOUT_FILENO);
	dup2(STDERR_FILENO, STDOUT_FILENO);
	int rc = job_open_view(job, &v, &wish, vt_given(call, "freeze"), &fail);
	fflush(stdout);
	dup2(output, STDOUT_FILENO);
	close(output);
	if (rc < 0)
		return job_fail(job, "no view was made: %s", fail.text);
	int code = run_in(v.directory, call->argument + 1);
	if (view_close(&v, &fail) < 0)
		return vt_error(code ? code : EX_FAILED,
				"%s: the view has ended early, so do not rely on what %s has made "
				"of "
				"it: %s",
				call->unit, call->argument[1], fail.text);
	return code;
}

int view_command(const struct vt_call *call)
{
	struct job job = {.cmd = call->cmd, .subject = call->unit};
	const char *rate = vt_value(call, "rate", "0");
	uint64_t mib;
	if (!vt_size_parse(rate, 1, &mib) || mib > UINT32_MAX)
		return vt_error(EX_BAD_USAGE, "--rate is '%s', and must be a size such as 50M",
				rate);
	int code = vt_given(call, "freeze") ? job_begin(&job) : job_begin_anyhow(&job);
	job_if_interrupted("no view was made, and a frozen guest is thawed");
	return job_end(&job, code == EX_DONE ? show(&job, call, mib << 20) : code);
}

const char view_help[] =
    "Usage: vmtwin view UNIT [--freeze] [--rate SIZE] -- COMMAND...\n\n"
    "Runs COMMAND in a read-only folder that shows all of the unit's files as they are now,\n"
    "like after a power cut, while the VM goes on. Type it on the secondary, or on a host\n"
    "that is alone. If the view would hold the VM up, it ends, and COMMAND gets errors.\n\n"
    "  --freeze      the guest agent freezes the guest's file systems for that moment\n"
    "  --rate SIZE   read at most so much in a second\n\n"
    "Exit codes: that of COMMAND; 1 if no view was made, or if it has ended early; 64 wrong\n"
    "usage.\n";
