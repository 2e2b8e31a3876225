// SPDX-License-Identifier: GPL-2.0-or-later
/* Delivers the data path's events to the worker, from the event loop and in a fixed order. */
#include <stdarg.h>
#include <stdio.h>

#include "mirror/path/internal.h"

static void fire_broken(struct data_path *path)
{
	path->events.stream_broken(path->events.ctx, path->pipeline->broken_text);
}

static void fire_drain(struct data_path *path)
{
	void (*done)(void *ctx) = path->pipeline->drain_done;
	path->pipeline->drain_done = NULL;
	if (done)
		done(path->pipeline->drain_ctx);
}

void path_report_deferred(struct ring_timer *t)
{
	struct data_path *path =
	    ((struct pipeline *)((char *)t - offsetof(struct pipeline, defer_timer)))->path;
	uint32_t what = path->pipeline->deferred;
	path->pipeline->deferred = 0;
	if (what & PATH_EVENT_GONE)
		path->events.mount_gone(path->events.ctx);
	/*
	 * This comes before the disk's failure, after which the copy would only count as outdated.
	 */
	if (what & PATH_EVENT_LACKS)
		path->pipeline->on_lacks(path->pipeline->lacks_ctx);
	if (what & PATH_EVENT_DISK)
		path->events.disk_failed(path->events.ctx, path->disk_error,
					 path->pipeline->disk_text);
	if (what & PATH_EVENT_BROKEN && path->broken)
		fire_broken(path);
	if (what & PATH_EVENT_RESYNCED && path->role == STREAM_SOURCE && !path->broken)
		path->events.resync_done(path->events.ctx);
	if (what & PATH_EVENT_CARRIED)
		path->events.carried(path->events.ctx);
	if (what & PATH_EVENT_DRAIN)
		fire_drain(path);
}

void path_defer(struct data_path *path, enum path_defer what)
{
	if (!path->pipeline->deferred)
		ring_timer_arm(path->ring, &path->pipeline->defer_timer, vt_boottime_ns());
	path->pipeline->deferred |= what;
}

void path_break_stream(struct data_path *path, const char *fmt, ...)
{
	if (path->broken)
		return;
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(path->pipeline->broken_text, sizeof path->pipeline->broken_text, fmt, ap);
	va_end(ap);
	path->broken = true;
	path_defer(path, PATH_EVENT_BROKEN);
}

void path_defer_stop(struct data_path *path)
{
	ring_timer_cancel(path->ring, &path->pipeline->defer_timer);
}

void path_on_lacks(struct data_path *path, void (*lacks)(void *ctx), void *ctx)
{
	path->pipeline->on_lacks = lacks;
	path->pipeline->lacks_ctx = ctx;
}
