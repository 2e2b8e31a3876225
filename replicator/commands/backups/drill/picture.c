// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin drill-picture: the screenshot of the last drill. It stays on the host that has made it. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/marks/outcome.h"
#include "commands/job/binary.h"
#include "commands/job/job.h"

/*
 * An errand carries only a limited amount of text. So the picture comes as pieces in base64,
 * followed by an empty piece.
 */
static enum exit_code fetch(struct job *job, const char *host)
{
	for (unsigned piece = 0; piece <= VT_PICTURE_MAX / VT_PICTURE_PIECE + 1; piece++) {
		if (job_errand(job, ERRAND(host, "picture", job->subject,
					   .text = VT_WORD("%u", piece))) != EX_DONE)
			return EX_FAILED;
		if (!job->output[0])
			return EX_DONE;
		if (!binary_decode(stdout, job->output, strlen(job->output)))
			break;
	}
	return job_fail(job, "the picture cannot be written");
}

static enum exit_code copy(struct job *job, int fd)
{
	char bytes[BUFSIZ];
	ssize_t n;
	while ((n = read(fd, bytes, sizeof bytes)) > 0)
		fwrite(bytes, 1, (size_t)n, stdout);
	close(fd);
	if (n != 0 || fflush(stdout) != 0 || ferror(stdout))
		return job_fail(job, "the picture cannot be written");
	return EX_DONE;
}

enum exit_code drill_picture_command(const struct vt_call *call)
{
	struct job job = {.cmd = call->cmd, .subject = call->unit};
	struct vt_outcome drill;
	if (isatty(STDOUT_FILENO))
		return vt_error(EX_BAD_USAGE, "the picture is a PNG file; run `%s`",
				VT_SHELL("vmtwin", call->cmd->name, call->unit, VT_INTO,
					 VT_WORD("%s.png", call->unit)));
	if (!vt_outcome_load(call->unit, VT_LAST_DRILL, &drill))
		return vt_error(EX_FAILED, "no drill of %s is recorded; to make one, run `%s`",
				call->unit, VT_SHELL("vmtwin", "drill", call->unit));
	if (!drill.picture)
		return vt_error(EX_FAILED, "the last drill of %s has left no picture", call->unit);
	int fd = vt_outcome_open_picture(call->unit);
	if (fd >= 0)
		return copy(&job, fd);
	enum exit_code code = job_begin(&job);
	if (code != EX_DONE)
		return job_end(&job, code);
	const char *other = job_other_node(&job);
	const struct pacemaker_node *node = other ? job_node(&job, other) : NULL;
	if (node && node->online)
		code = fetch(&job, other);
	else
		code = vt_error(EX_FAILED,
				"the picture of %s is on %s, which is not in the cluster now",
				call->unit, drill.host);
	return job_end(&job, code);
}

const char drill_picture_help[] =
    "Usage: vmtwin drill-picture UNIT >FILE.png\n\n"
    "Prints the guest's screen at the end of its last drill, as a PNG file. If the other host\n"
    "has made that drill, the picture is fetched from there. It may show secrets.\n\n"
    "Exit codes: 0 printed, 1 there is none or its host is away, 64 wrong usage.\n";
