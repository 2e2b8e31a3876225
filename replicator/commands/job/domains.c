// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/domains.h"

#include <errno.h>
#include <string.h>

int job_find_domain(struct job *job, enum job_domains among, const char *word)
{
	const char *const *const lists[] = {
	    [JOB_ANY_NAME] = VIRSH("list", "--all", "--name"),
	    [JOB_RUNNING_NAME] = VIRSH("list", "--name"),
	    [JOB_ANY_UUID] = VIRSH("list", "--all", "--uuid"),
	};
	int (*compare)(const char *, const char *) = among == JOB_ANY_UUID ? strcasecmp : strcmp;
	if (job_read(job, JOB_CALL_MS, lists[among]) != 0)
		return -EIO;
	for (char *rest = job->output, *line; (line = strsep(&rest, "\n"));)
		if (line[0] && compare(line, word) == 0)
			return 1;
	return 0;
}
