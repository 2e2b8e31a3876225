// SPDX-License-Identifier: GPL-2.0-or-later
/* What the worker hears of the data path, from the loop and in a fixed order. */
#include <stdarg.h>
#include <stdio.h>

#include "path/internal.h"

static void fire_broken(struct vd_path *path)
{
	path->events.stream_broken(path->events.ctx, path->pipeline->broken_text);
}

static void fire_drain(struct vd_path *path)
{
	void (*done)(void *ctx) = path->pipeline->drain_done;
	path->pipeline->drain_done = NULL;
	if (done)
		done(path->pipeline->drain_ctx);
}

void vd_report_deferred(struct vr_timer *t)
{
	struct vd_path *path =
	    ((struct vd_pipeline *)((char *)t - offsetof(struct vd_pipeline, defer_timer)))->path;
	uint32_t what = path->pipeline->deferred;
	path->pipeline->deferred = 0;
	if (what & VD_EV_GONE)
		path->events.mount_gone(path->events.ctx);
	/* Before the disk's failure, after which this copy would be old only. */
	if (what & VD_EV_LACKS)
		path->pipeline->on_lacks(path->pipeline->lacks_ctx);
	if (what & VD_EV_DISK)
		path->events.disk_failed(path->events.ctx, path->disk_error,
					 path->pipeline->disk_text);
	if (what & VD_EV_BROKEN && path->broken)
		fire_broken(path);
	if (what & VD_EV_SYNC_DONE && path->role == VD_STREAM_SOURCE && !path->broken)
		path->events.sync_done(path->events.ctx);
	if (what & VD_EV_CARRIED)
		path->events.carried(path->events.ctx);
	if (what & VD_EV_DRAIN)
		fire_drain(path);
}

void vd_defer(struct vd_path *path, enum vd_defer what)
{
	if (!path->pipeline->deferred)
		vr_timer_arm(path->ring, &path->pipeline->defer_timer, vt_boottime_ns());
	path->pipeline->deferred |= what;
}

void vd_broken(struct vd_path *path, const char *fmt, ...)
{
	if (path->broken)
		return;
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(path->pipeline->broken_text, sizeof path->pipeline->broken_text, fmt, ap);
	va_end(ap);
	path->broken = true;
	vd_defer(path, VD_EV_BROKEN);
}

void vd_defer_stop(struct vd_path *path)
{
	vr_timer_cancel(path->ring, &path->pipeline->defer_timer);
}

void vd_on_lacks(struct vd_path *path, void (*lacks)(void *ctx), void *ctx)
{
	path->pipeline->on_lacks = lacks;
	path->pipeline->lacks_ctx = ctx;
}
