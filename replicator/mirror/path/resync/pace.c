// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/path/resync/pace.h"

#include <stddef.h>

#include "mirror/path/resync/internal.h"

void pace_take(struct pace *pace, uint64_t now_ns, uint64_t bytes)
{
	if (pace->mbps == 0)
		return;
	/* What was not used before is lost: there are no bursts, whose reads would delay guests. */
	if (pace->until_ns < now_ns)
		pace->until_ns = now_ns;
	pace->until_ns += bytes * 8000 / pace->mbps;
}

uint64_t pace_next_ns(const struct pace *pace)
{
	return pace->mbps == 0 ? 0 : pace->until_ns;
}

static void fire(struct ring_timer *t)
{
	struct data_path *path =
	    ((struct resync *)((char *)t - offsetof(struct resync, pace_timer)))->path;
	resync_step(path);
	path_pump(path);
}

bool pace_holds(struct data_path *path)
{
	uint64_t next_ns = pace_next_ns(&path->resync->pace);
	if (next_ns <= vt_boottime_ns())
		return false;
	path->resync->pace_timer.fire = fire;
	if (path->resync->pace_timer.at_ns == 0)
		ring_timer_arm(path->ring, &path->resync->pace_timer, next_ns);
	return true;
}

void pace_stop(struct data_path *path)
{
	ring_timer_cancel(path->ring, &path->resync->pace_timer);
}

void resync_limit(struct data_path *path, uint32_t mbps)
{
	if (path->resync->pace.mbps == mbps)
		return;
	path->resync->pace = (struct pace){.mbps = mbps};
	pace_stop(path);
	ring_again(path->ring); /* the idle hook continues the resync */
}
