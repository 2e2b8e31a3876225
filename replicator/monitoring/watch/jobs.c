// SPDX-License-Identifier: GPL-2.0-or-later
/* Records the jobs that have ended on this host as events. */
#include "monitoring/watch/watch.h"

#include <string.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "base/job/ended.h"
#include "base/os/clock.h"
#include "base/text/advice.h"

/* A job takes the time first, and its file appears a moment later. */
#define OVERLAP_NS (10 * VT_NS_PER_S)

/* Every account reads the history, and options that are passed on may have a password. */
static void describe(const struct vt_job_end *end, struct alarm_event *e)
{
	const char *command = end->job.command, *dashes = strstr(command, " -- ");
	if (dashes)
		vt_message(e->text, sizeof e->text, "The job `%.*s %s ...` %s.",
			   (int)(dashes - command), command, end->unit, end->ending);
	else
		vt_message(e->text, sizeof e->text, "The job `%s` %s.", command, end->ending);
}

/* The id follows from the job, so that a restarted vmtwin-watch does not record it again. */
static void record_end(const struct vt_job_end *end, void *ctx)
{
	struct watch *w = ctx;
	const char *command = end->job.command;
	struct alarm_event e = {.id = XXH3_64bits_withSeed(command, strlen(command),
							   end->boottime_ns) |
				      1,
				.cause = ALARM_JOB_ENDED,
				.began = end->time,
				.raised = end->time,
				.ended = end->time};
	/* Frequent backups would crowd out all else, and have their outcomes. */
	if (end->job.kind == VT_JOB_BACKUP || alarm_find(&w->history, e.id))
		return;
	snprintf(e.unit, sizeof e.unit, "%s", end->unit);
	snprintf(e.host, sizeof e.host, "%s", w->report[0].host);
	describe(end, &e);
	alarm_merge(&w->history, &e);
}

void watch_follow_jobs(struct watch *w)
{
	uint64_t now_ns = vt_boottime_ns();
	vt_job_visit_ended(w->jobs_seen_ns, record_end, w);
	w->jobs_seen_ns = now_ns > OVERLAP_NS ? now_ns - OVERLAP_NS : 0;
}
