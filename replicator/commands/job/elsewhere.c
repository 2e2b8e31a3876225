// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/elsewhere.h"

#include "commands/job/job.h"

bool elsewhere_is_primary(const struct vt_call *call)
{
	struct status_overview overview;
	const struct status_unit *unit = job_overview(&overview, call->unit);
	return unit && !job_is_relayed() && !status_is_primary(&unit->host[0]) &&
	       status_is_primary(&unit->host[1]) && !unit->host[1].gone;
}

enum exit_code elsewhere_run(const struct vt_call *call, const char *const words[])
{
	struct job job = {.cmd = call->cmd, .subject = call->unit, .unit = call->unit};
	job_begin_without_cluster(&job);
	job_find_primary(&job);
	if (!job.primary[0])
		return job_end(&job, job_fail(&job, "the unit has moved meanwhile; try again"));
	return job_end(&job, job_relay_job(&job, job.primary, words));
}
