// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/copies.h"

#include "monitoring/status/snapshots.h"
#include "vm/snapshot/line.h"

bool copies_try_read(struct job *job, const struct vt_unitconf *conf, struct copies *copies)
{
	const char *paths = VT_WORD("%s\n%s", conf->directory, conf->store);
	const struct errand *errand =
	    ERRAND(vt_unitconf_peer(conf, job->self), "history", conf->name, .text = paths);
	copies->here = unit_history_read(conf->directory, conf->store);
	return errand_ask_into(errand, job->output, JOB_OUTPUT_MAX) == 0 &&
	       unit_history_decode(&copies->there, job->output);
}

enum exit_code copies_read(struct job *job, const struct vt_unitconf *conf, struct copies *copies)
{
	if (copies_try_read(job, conf, copies))
		return EX_DONE;
	return job_fail(job, "the copy on %s cannot be compared with this one: %s",
			vt_unitconf_peer(conf, job->self), g_strchomp(job->output));
}

enum core_newest copies_newest(const struct copies *copies)
{
	return core_newest_copy(&copies->here.durable, &copies->there.durable);
}

enum exit_code copies_refuse_fork(const struct job *job)
{
	return job_fail(job,
			"each host has writes that the other lacks. First decide which to keep: "
			"run `%s` on the host whose writes are to be set aside",
			VT_SHELL("vmtwin", "discard-fork", job->unit));
}

struct vt_snapshots copies_find_snapshots(const struct job *job)
{
	struct status_overview overview;
	if (!job->primary[0] || job_is_at_primary(job))
		return snapshots_of(&job->conf, VT_WORD("%s/data", job->conf.store));
	job_refresh_status(job->unit, true);
	const struct status_unit *unit = job_overview(&overview, job->unit);
	return unit ? *status_snapshots_of(unit) : (struct vt_snapshots){.count = 0};
}
