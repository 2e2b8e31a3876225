// SPDX-License-Identifier: GPL-2.0-or-later
#include "path/resync/pace.h"

#include <stddef.h>

#include "path/pipeline.h"

void vd_pace_take(struct vd_pace *pace, uint64_t now_ns, uint64_t bytes)
{
	if (pace->mbps == 0)
		return;
	/* What was not used before is lost: there are no bursts, whose reads would delay guests. */
	if (pace->until_ns < now_ns)
		pace->until_ns = now_ns;
	pace->until_ns += bytes * 8000 / pace->mbps;
}

uint64_t vd_pace_next_ns(const struct vd_pace *pace)
{
	return pace->mbps == 0 ? 0 : pace->until_ns;
}

static void fire(struct vr_timer *t)
{
	struct vd_path *path = (struct vd_path *)((char *)t - offsetof(struct vd_path, pace_timer));
	vd_sync_step(path);
	vd_pump(path);
}

bool vd_pace_holds(struct vd_path *path)
{
	uint64_t next_ns = vd_pace_next_ns(&path->pace);
	if (next_ns <= vt_boottime_ns())
		return false;
	path->pace_timer.fire = fire;
	if (path->pace_timer.at_ns == 0)
		vr_timer_arm(path->ring, &path->pace_timer, next_ns);
	return true;
}

void vd_pace_stop(struct vd_path *path)
{
	vr_timer_cancel(path->ring, &path->pace_timer);
}

void vd_limit_resync(struct vd_path *path, uint32_t mbps)
{
	if (path->pace.mbps == mbps)
		return;
	path->pace = (struct vd_pace){.mbps = mbps};
	vd_pace_stop(path);
	vr_again(path->ring); /* the idle hook goes on */
}
