// SPDX-License-Identifier: GPL-2.0-or-later
/* What all errands use: their answer, other programs, and input for these. */
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/process/spawn.h"
#include "cluster/errand/ask.h"
#include "commands/errands/internal.h"

bool errand_input_open(struct errand_input *in, const char *text)
{
	in->fd = memfd_create("input", MFD_CLOEXEC);
	snprintf(in->path, sizeof in->path, "/proc/%d/fd/%d", (int)getpid(), in->fd);
	return in->fd >= 0 && dprintf(in->fd, "%s", text) >= 0;
}

void errand_input_close(const struct errand_input *in)
{
	if (in->fd >= 0)
		close(in->fd);
}

enum exit_code errand_answer(const struct errand_task *t, enum exit_code code, const char *line)
{
	fprintf(t->out, "%s\n", line);
	return code;
}

enum exit_code errand_execute(const struct errand_task *t, const char *const argv[])
{
	int rc = vt_run_to(argv, ERRAND_LIMIT_MS, fileno(t->out), fileno(t->out));
	if (rc < 0)
		fprintf(t->out, "%s: %s\n", argv[0], strerror(-rc));
	return rc < 0 ? EX_FAILED : (enum exit_code)rc;
}
