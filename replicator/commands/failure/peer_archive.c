// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Fetches the other host's part of the archive for `vmtwin support`. An errand carries only text,
 * so the part is sent as base64.
 */
#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/process/spawn.h"
#include "commands/job/binary.h"
#include "commands/job/job.h"

static enum exit_code print_archive(struct job *job)
{
	int fd = memfd_create("archive", MFD_CLOEXEC);
	if (fd < 0)
		return EX_FAILED;
	const char *const *collect =
	    ARGV(VMTWIN, "support", job->subject, "--local", "--output", "-");
	g_autoptr(GMappedFile) archive = NULL;
	if (vt_run_to(collect, JOB_CALL_MS, fd, VT_INHERIT) == 0)
		archive = g_mapped_file_new_from_fd(fd, false, NULL);
	close(fd);
	if (!archive || !binary_encode(stdout, g_mapped_file_get_contents(archive),
				       g_mapped_file_get_length(archive)))
		return EX_FAILED;
	return EX_DONE;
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
