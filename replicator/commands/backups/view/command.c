// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin view: runs the user's command in a view of a unit, or in a mounted backup. */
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
#include "commands/backups/view/of_backup.h"
#include "commands/backups/view/viewing.h"

#define NOT_STARTED 127 /* as in a shell */
#define BY_SIGNAL 128

static const char *hint_for(const char *program)
{
	if (program[0] == '.')
		return "; it runs in the view, so give its whole path";
	if (strncmp(program, "virt-", strlen("virt-")) == 0)
		return "; Debian has it in the packages guestfish and guestfs-tools";
	return "";
}

/* As with system(), the command has the terminal, and decides what Ctrl-C means. */
static enum exit_code run_in(const char *directory, const char *const *words)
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
		_exit(vt_error((enum exit_code)NOT_STARTED, "cannot run %s: %s%s", words[0],
			       strerror(errno), hint_for(words[0])));
	}
	if (pid > 0)
		TEMP_FAILURE_RETRY(waitpid(pid, &status, 0));
	return (enum exit_code)(WIFEXITED(status) ? WEXITSTATUS(status)
						  : BY_SIGNAL + WTERMSIG(status));
}

/*
 * Redirects our standard output to standard error, because the command's output may be an archive.
 * Returns the original descriptor for restore_output().
 */
static int divert_output(void)
{
	int output = dup(STDOUT_FILENO);
	dup2(STDERR_FILENO, STDOUT_FILENO);
	return output;
}

static void restore_output(int output)
{
	fflush(stdout);
	dup2(output, STDOUT_FILENO);
	close(output);
}

/* The command and its output belong to this host, so it is not relayed to the other one. */
static enum exit_code need_host(struct job *job)
{
	struct status_overview overview;
	const struct status_unit *unit = job_overview(&overview, job->subject);
	const char *host = unit ? viewing_host(unit) : NULL;
	if (!host)
		return job_fail(job, "no host has a copy that is up to date and at rest; see `%s`",
				VT_SHELL("vmtwin", "status", job->subject));
	if (strcmp(host, unit->host[0].name) != 0)
		return job_fail(job, "its views are made on %s now; run this command there", host);
	return EX_DONE;
}

static enum exit_code show(struct job *job, const struct vt_call *call, uint64_t bytes_per_s)
{
	struct vt_unitconf conf;
	struct vt_fail fail = {};
	struct view v;
	if (vt_unitconf_load(&conf, VT_UNIT_DIR, call->unit, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	if (need_host(job) != EX_DONE)
		return EX_FAILED;
	const struct view_options options = {.unit = &conf, .bytes_per_s = bytes_per_s};
	int output = divert_output();
	int rc = viewing_open(job, &v, &options, vt_given(call, "freeze"), &fail);
	restore_output(output);
	if (rc < 0)
		return job_fail(job, "no view was made: %s", fail.text);
	enum exit_code code = run_in(v.directory, call->argument + 1);
	if (view_close(&v, &fail) < 0)
		return vt_error(code != EX_DONE ? code : EX_FAILED,
				"%s: the view has ended early, so do not rely on what %s has made "
				"of it: %s",
				call->unit, call->argument[1], fail.text);
	return code;
}

static enum exit_code run_in_backup(struct backup_view *v, const char *unit,
				    const char *const *words)
{
	struct vt_fail fail = {};
	enum exit_code code = run_in(BACKUP_VIEW_FOLDER, words);
	signal(SIGINT, SIG_DFL);
	if (backup_view_check(v, code != EX_DONE, &fail) < 0)
		return vt_error(code != EX_DONE ? code : EX_FAILED,
				"%s: the view has failed, so do not rely on what %s has made of "
				"it: "
				"%s",
				unit, words[0], fail.text);
	return code;
}

static enum exit_code show_backup(const struct vt_call *call)
{
	struct vt_fail fail = {};
	static struct backup_view v; /* large */
	int points = call->arguments - 1 - call->after_dashes;
	if (call->after_dashes == 0 || points < 0 || points > 1)
		return vt_error(EX_BAD_USAGE,
				"put -- before the command, as in `vmtwin view %s --backup -- ls "
				"-l`",
				call->unit);
	if (vt_given(call, "freeze") || vt_given(call, "rate"))
		return vt_error(EX_BAD_USAGE, "--freeze and --rate are not for a backup");
	int output = divert_output();
	int rc = backup_view_open(&v, call->unit, points ? call->argument[1] : NULL, &fail);
	restore_output(output);
	enum exit_code code;
	if (rc < 0)
		code = vt_error(EX_FAILED, "%s: %s", call->unit, fail.text);
	else
		code = run_in_backup(&v, call->unit, call->argument + 1 + points);
	backup_view_close(&v);
	return code;
}

enum exit_code view_command(const struct vt_call *call)
{
	if (vt_given(call, "backup"))
		return show_backup(call);
	struct job job = {.cmd = call->cmd, .subject = call->unit};
	const char *rate = vt_value(call, "rate", "0");
	uint64_t mib;
	if (!vt_size_parse(rate, 1, &mib) || mib > UINT32_MAX)
		return vt_error(EX_BAD_USAGE, "--rate is '%s', and must be a size such as 50M",
				rate);
	enum exit_code code = EX_DONE;
	if (vt_given(call, "freeze"))
		code = job_begin(&job);
	else
		job_begin_without_cluster(&job);
	job_set_interrupt_message("no view was made, and a frozen guest is thawed");
	if (code == EX_DONE)
		code = show(&job, call, mib << 20);
	return job_end(&job, code);
}

const char view_help[] =
    "Usage: vmtwin view UNIT [--freeze] [--rate SIZE] -- COMMAND...\n"
    "       vmtwin view UNIT --backup [POINT] -- COMMAND...\n\n"
    "Runs COMMAND in a read-only folder that shows all of the unit's files as they are now,\n"
    "like after a power cut, while the VM goes on. Type it on the secondary, or on a host\n"
    "that is alone. If the view would hold the VM up, it ends, and COMMAND gets errors.\n\n"
    "  --freeze      the guest agent freezes the guest's file systems for that moment\n"
    "  --rate SIZE   read at most so much in a second\n"
    "  --backup      show the newest backup instead, or the POINT that `vmtwin backup --list`\n"
    "                names, on either host. Each disk is there under its name, as in\n"
    "                vmtwin view vm1 --backup -- virt-copy-out -a vda /etc/hosts /root\n\n"
    "Exit codes: that of COMMAND; 1 if no view was made, or if it has ended early or is\n"
    "incomplete; 64 wrong usage.\n";
