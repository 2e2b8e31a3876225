// SPDX-License-Identifier: GPL-2.0-or-later
#include "path/resync/pace.h"

#include <stddef.h>

#include "path/resync/internal.h"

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
	struct vd_path *path =
	    ((struct vd_resync *)((char *)t - offsetof(struct vd_resync, pace_timer)))->path;
	vd_sync_step(path);
	vd_pump(path);
}

bool vd_pace_holds(struct vd_path *path)
{
	uint64_t next_ns = vd_pace_next_ns(&path->resync->pace);
	if (next_ns <= vt_boottime_ns())
		return false;
	path->resync->pace_timer.fire = fire;
	if (path->resync->pace_timer.at_ns == 0)
		vr_timer_arm(path->ring, &path->resync->pace_timer, next_ns);
	return true;
}

void vd_pace_stop(struct vd_path *path)
{
	vr_timer_cancel(path->ring, &path->resync->pace_timer);
}

void vd_limit_resync(struct vd_path *path, uint32_t mbps)
{
	if (path->resync->pace.mbps == mbps)
		return;
	path->resync->pace = (struct vd_pace){.mbps = mbps};
	vd_pace_stop(path);
	vr_again(path->ring); /* the idle hook goes on */
}
