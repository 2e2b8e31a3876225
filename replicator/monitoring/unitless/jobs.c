// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/unitless/jobs.h"

#include <glib.h>
#include <unistd.h>

#include "base/process/child.h"
#include "cluster/errand/claim.h"
#include "vm/job/record.h"

#define COROSYNC_MS 1000

/* While corosync hangs, nobody is advised to finish a job that may still run. */
static bool may_run(const struct vt_job *job, const char *unit)
{
	pid_t pid = vt_child_fork();
	if (pid == 0)
		_exit(claim_is_of_job(job, unit));
	return vt_child_finish(pid, COROSYNC_MS) != 0;
}

void unitless_find_jobs(struct status_list *list, const char *unit)
{
	struct job_record record;
	g_auto(GStrv) names = job_record_units();
	list->unitless_count = 0;
	for (char **name = names; *name && list->unitless_count < STATUS_UNITLESS_MAX; name++) {
		if ((unit[0] && strcmp(*name, unit) != 0) || status_find(list, *name) ||
		    !job_record_find(&record, *name, NULL))
			continue;
		struct status_unitless *to = &list->unitless[list->unitless_count++];
		g_strlcpy(to->unit, *name, sizeof to->unit);
		to->job = record.job;
		to->job.runs = may_run(&record.job, *name);
	}
}
