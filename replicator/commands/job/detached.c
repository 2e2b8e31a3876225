// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/detached.h"

#include <fcntl.h>
#include <pthread.h>
#include <sys/stat.h>
#include <unistd.h>

static struct {
	bool is;
	struct vt_job_files files;
	struct vt_job_run run;
} detached = {.run = {.code = -1, .cancels = true}};

bool job_is_detached(void)
{
	return detached.is;
}

static void write_state(void)
{
	if (detached.is)
		vt_job_run_write(&detached.files, &detached.run);
}

void detached_publish(const struct job *job)
{
	detached.run.job = job->record.job;
	write_state();
	bool hides_other =
	    vt_jobs[job->kind].scope == VT_CLAIMS_NOTHING && vt_job_last_run(job->unit).job.runs;
	if (detached.is && !hides_other)
		vt_job_files_publish(&detached.files, job->unit);
}

void detached_allow_cancel(bool allowed)
{
	detached.run.cancels = allowed;
	write_state();
}

bool detached_show_progress(const char *line)
{
	g_strlcpy(detached.run.progress, line, sizeof detached.run.progress);
	write_state();
	return detached.is;
}

void detached_end(enum exit_code code)
{
	fflush(NULL);
	detached.run.code = (int)code;
	write_state();
}

/* Where both streams are one, as on a terminal, their lines keep their order. */
static bool has_one_stream(void)
{
	struct stat out, errors;
	return fstat(STDOUT_FILENO, &out) == 0 && fstat(STDERR_FILENO, &errors) == 0 &&
	       out.st_dev == errors.st_dev && out.st_ino == errors.st_ino;
}

void detached_begin(const struct vt_job_files *files)
{
	int null = open("/dev/null", O_RDONLY | O_CLOEXEC);
	int errors = files->fd[has_one_stream() ? VT_RUN_OUTPUT : VT_RUN_ERRORS];
	setsid();
	pthread_setname_np(pthread_self(), "vmtwin-job");
	dup2(null, STDIN_FILENO);
	close(null);
	dup2(files->fd[VT_RUN_OUTPUT], STDOUT_FILENO);
	dup2(errors, STDERR_FILENO);
	detached.is = true;
	detached.files = *files;
	vt_job_files_hold(files);
	write_state();
}
