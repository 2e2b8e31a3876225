// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Fetches the other host's part of the archive for `vmtwin support`. An errand carries only text,
 * so the part is sent as base64.
 */
#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/process/spawn.h"
#include "base/text/base64.h"
#include "commands/job/job.h"

static enum exit_code print_archive(struct job *job)
{
	int fd = memfd_create("archive", MFD_CLOEXEC);
	FILE *archive = NULL;
	if (fd >= 0)
		archive = fdopen(fd, "r");
	const char *const *collect =
	    ARGV(VMTWIN, "support", job->subject, "--local", "--output", "-");
	bool made = archive && vt_run_to(collect, JOB_CALL_MS, fd, VT_INHERIT) == 0 &&
		    lseek(fd, 0, SEEK_SET) == 0 && vt_base64_encode(archive, stdout);
	if (archive)
		fclose(archive);
	return made ? EX_DONE : EX_FAILED;
}

static enum exit_code fetch(struct job *job)
{
	const char *other = NULL;
	if (job_refresh(job))
		other = job_other_node(job);
	if (!other)
		return job_fail(job, "the cluster names no other host");
	return job_relay(job, other, ARGV(job->cmd->name, job->subject));
}

enum exit_code peer_archive_command(const struct vt_call *call)
{
	struct job job = {.cmd = call->cmd, .subject = call->unit};
	job_begin_without_cluster(&job);
	if (job_is_relayed())
		return job_end(&job, print_archive(&job));
	return job_end(&job, fetch(&job));
}

const char peer_archive_help[] =
    "Run by vmtwin support: prints the other host's archive of a unit as base64.\n";
