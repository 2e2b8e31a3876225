// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/detach.h"

#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/job/run.h"
#include "base/process/pidfd.h"
#include "base/text/progress_line.h"

#define FOLLOW_MS 50

struct following {
	const char *unit;
	struct vt_job_files files;
	off_t offset[VT_RUN_STATE];
	bool has_bar;
	uint64_t line_ns; /* when the job has last shown something; 0 while it asks a question */
	pid_t pid;	  /* the job, if it is this process's child; else 0 */
	int status;
};

static void copy_new(struct following *f, int file, FILE *to)
{
	char bytes[4096];
	for (ssize_t n; (n = pread(f->files.fd[file], bytes, sizeof bytes, f->offset[file])) > 0;) {
		progress_line_clear(stdout, &f->has_bar);
		fwrite(bytes, 1, (size_t)n, to);
		f->offset[file] += n;
		f->line_ns = bytes[n - 1] == '\n' ? vt_boottime_ns() : 0;
	}
	fflush(to);
}

static void show(struct following *f, const char *progress)
{
	copy_new(f, VT_RUN_OUTPUT, stdout);
	copy_new(f, VT_RUN_ERRORS, stderr);
	if (progress[0] && isatty(STDOUT_FILENO) == 1) {
		progress_line_draw(stdout, &f->has_bar, "%s", progress);
		f->line_ns = vt_boottime_ns();
	} else if (f->line_ns) {
		progress_line_wait(stdout, &f->has_bar, f->line_ns);
	}
}

static volatile sig_atomic_t interrupted;

static void on_interrupt([[maybe_unused]] int signal_number)
{
	interrupted = 1;
}

static void interrupt(struct following *f, const struct vt_job_run *run)
{
	interrupted = 0;
	if (f->pid && run->cancels) {
		kill(f->pid, SIGINT);
		return;
	}
	show(f, "");
	progress_line_clear(stdout, &f->has_bar);
	job_end_by_interrupt(VT_WORD("the job goes on; to follow it again, run `%s`",
				     VT_SHELL("vmtwin", "follow", f->unit[0] ? f->unit : NULL)));
}

/* Returns the job's last state. */
static struct vt_job_run follow_to_end(struct following *f)
{
	struct pollfd child = {.fd = -1, .events = POLLIN};
	if (f->pid)
		child.fd = vt_pidfd_open(f->pid);
	sighandler_t before = signal(SIGINT, on_interrupt);
	struct vt_job_run run;
	f->line_ns = vt_boottime_ns();
	for (bool runs = true; runs;) {
		runs = !f->pid || waitpid(f->pid, &f->status, WNOHANG) == 0;
		run = vt_job_run_read(&f->files);
		runs &= f->pid || run.job.runs;
		show(f, runs ? run.progress : "");
		if (runs && interrupted)
			interrupt(f, &run);
		if (runs)
			poll(&child, 1, FOLLOW_MS);
	}
	progress_line_clear(stdout, &f->has_bar);
	signal(SIGINT, before);
	if (child.fd >= 0)
		close(child.fd);
	vt_job_files_close(&f->files);
	return run;
}

static enum exit_code report_killed(const struct job *job, const char *command)
{
	return vt_command_error(job->cmd, EX_FAILED,
				"%s: the job was killed, and may be half done; run `%s` again",
				job->subject, command);
}

bool job_detach(const struct job *job, enum exit_code *code)
{
	struct following f = {.unit = job->unit};
	if (job->dry_run || vt_job_has(job->kind, VT_JOB_BRIEF) || vt_job_files_make(&f.files) < 0)
		return false;
	vt_reset_sigchld();
	fflush(NULL);
	f.pid = fork();
	if (f.pid == 0)
		detached_begin(&f.files);
	else if (f.pid < 0)
		vt_job_files_close(&f.files);
	if (f.pid <= 0)
		return false;
	follow_to_end(&f);
	if (WIFEXITED(f.status))
		*code = (enum exit_code)WEXITSTATUS(f.status);
	else if (WTERMSIG(f.status) == SIGINT)
		job_end_by_interrupt(NULL);
	else
		*code = report_killed(job, job->record.job.command);
	return true;
}

/* ---- following it again ---------------------------------------------------------------------- */

/* Its kind is VT_JOB_NONE if that host has had none, or does not say. */
static struct vt_job last_on_other_host(struct job *job, const char *unit)
{
	char kind[32];
	int runs;
	struct vt_job last = {.kind = VT_JOB_NONE};
	if (!job_is_relayed() && job_ask_peer(job, "last-job", unit) &&
	    sscanf(job->output, "%" SCNd64 " %d %31s", &last.began, &runs, kind) == 3) {
		last.kind = vt_job_kind_of(kind);
		last.runs = runs;
	}
	return last;
}

static enum exit_code follow_there(struct job *job, const char *unit)
{
	return job_relay_job(job, job->other, ARGV("follow", unit[0] ? unit : NULL));
}

static enum exit_code follow_here(struct job *job, const char *unit)
{
	struct following f = {.unit = unit};
	if (vt_job_files_open(&f.files, unit) < 0) {
		job_print(job, "no job has run since this host was started");
		return EX_DONE;
	}
	const struct vt_job followed = vt_job_run_read(&f.files).job;
	job_print(job, "`%s` %s on %s", followed.command, followed.runs ? "runs" : "has run",
		  followed.host);
	int code = follow_to_end(&f).code;
	if (code < 0)
		return report_killed(job, followed.command);
	return (enum exit_code)code;
}

/* A job that runs is later than any that has ended. */
enum exit_code job_follow(struct job *job, const char *unit)
{
	const struct vt_job here = vt_job_last_run(unit).job;
	if (here.runs && !vt_job_has(here.kind, VT_JOB_APART))
		return follow_here(job, unit);
	const struct vt_job there = last_on_other_host(job, unit);
	if (there.runs || (!here.runs && there.began > here.began))
		return follow_there(job, unit);
	return follow_here(job, unit);
}

bool job_join(struct job *job, enum exit_code *code)
{
	const struct vt_job here = vt_job_last_run(job->unit).job;
	if (here.runs && here.kind == job->kind) {
		*code = follow_here(job, job->unit);
		return true;
	}
	const struct vt_job there = last_on_other_host(job, job->unit);
	if (!there.runs || there.kind != job->kind)
		return false;
	*code = follow_there(job, job->unit);
	return true;
}
