// SPDX-License-Identifier: GPL-2.0-or-later
/* For `vmtwin support`: the other host's part. An errand carries text, so it is sent as base64. */
#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/os/spawn.h"
#include "jobs/jobs.h"

#define BASE64 "/usr/bin/base64"

static int print_archive(struct job *job)
{
	char path[64];
	int fd = memfd_create("archive", MFD_CLOEXEC);
	snprintf(path, sizeof path, "/proc/%d/fd/%d", (int)getpid(), fd);
	const char *const *collect =
	    ARGV(VMTWIN, "support", job->subject, "--local", "--output", "-");
	bool made = fd >= 0 && vt_run_to((char *const *)collect, JOB_CALL_MS, fd, -1) == 0 &&
		    vt_run_to((char *const *)ARGV(BASE64, path), JOB_CALL_MS, -1, -1) == 0;
	if (fd >= 0)
		close(fd);
	return made ? EX_DONE : EX_FAILED;
}

static int fetch(struct job *job)
{
	const char *other = job_look(job) ? job_other_node(job) : NULL;
	return other ? job_relay(job, other, ARGV(job->cmd->name, job->subject))
		     : job_fail(job, "the cluster does not run on this host");
}

int peer_archive_command(const struct vt_call *call)
{
	struct job job = {.cmd = call->cmd, .subject = call->unit};
	int code = job_begin_anyhow(&job);
	if (code == EX_DONE)
		code = job_is_asked() ? print_archive(&job) : fetch(&job);
	return job_end(&job, code);
}

const char peer_archive_help[] =
    "Run by vmtwin support: prints the other host's archive of a unit as base64.\n";
