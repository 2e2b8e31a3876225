// SPDX-License-Identifier: GPL-2.0-or-later
#include "path/lag.h"

#include <string.h>

#include "path/internal.h"

void vd_limit_ahead(struct vd_path *path, size_t bytes, uint64_t ns)
{
	path->pipeline->lag.max_bytes = bytes;
	path->pipeline->lag.max_ns = ns;
}

bool vd_lag_is_on(const struct vd_path *path)
{
	return path->pipeline->lag.stream && path->pipeline->lag.stream == path->gen;
}

static void close_if_idle(struct vd_path *path)
{
	if (!vd_lag_is_on(path) && path->pipeline->lag.ring.used == 0)
		kp_close(&path->pipeline->lag.ring);
}

void vd_set_ahead(struct vd_path *path, bool on)
{
	struct vd_lag *lag = &path->pipeline->lag;
	lag->stream = on && path->role == VD_STREAM_SOURCE ? path->gen : 0;
	if (lag->stream && lag->ring.size == 0 && kp_open(&lag->ring, lag->max_bytes) < 0) {
		lag->stream = 0;
		vt_log(VT_WARN, path->unit,
		       "%zu MiB of memory for mode async cannot be had and locked, so each write "
		       "waits for the other host. Lower `lag_max_mib` in the unit's file, or free "
		       "memory; then restart the unit",
		       lag->max_bytes >> 20);
	}
	close_if_idle(path);
}

bool vd_lag_tells(const struct vd_op *op)
{
	const struct vd_path *path = op->path;
	if (!vd_lag_is_on(path) || !vd_is_guest(op) || path->gate != VD_PAIR)
		return false;
	/* What both disks may refuse alike is no reason to copy everything again: it waits. */
	return op->frame == VF_FLUSH || ((op->frame == VF_WRITE || op->frame == VF_ZERO) &&
					 S_ISREG(op->inode->mode) && vd_has_room(op->path));
}

/* The oldest that the guest was told of and the peer has not confirmed. */
static const struct vd_op *oldest(const struct vd_path *path)
{
	const struct vd_op *op = path->pipeline->early > 0 ? path->oldest_op : NULL;
	while (op && !(op->life.guest == GUEST_ANSWERED_EARLY && op->life.ahead == AHEAD_ALLOWED))
		op = op->list_next;
	return op;
}

static bool in_time(const struct vd_path *path)
{
	const struct vd_op *op = oldest(path);
	uint64_t now = vt_boottime_ns();
	return now < path->pipeline->lag.until_ns &&
	       (!op || now - op->arrival_ns <= path->pipeline->lag.max_ns);
}

bool vd_lag_keeps(struct vd_op *op)
{
	struct vd_lag *lag = &op->path->pipeline->lag;
	if (!vd_lag_is_on(op->path) || op->life.ahead == AHEAD_NO)
		return false;
	bool room = in_time(op->path);
	if (room && op->frame == VF_WRITE) {
		op->kept = kp_take(&lag->ring, op->length);
		room = op->kept;
	}
	lag->full |= !room;
	if (!op->kept)
		return room;
	memcpy(op->kept, op->payload, op->length);
	op->payload = op->kept;
	vp_put(op->buf);
	op->buf = NULL;
	return true;
}

bool vd_lag_delays(const struct vd_op *op)
{
	return op->life.ahead == AHEAD_ALLOWED || vd_lag_is_on(op->path) ||
	       op->path->pipeline->lag.ring.used > 0;
}

void vd_lag_shrank(struct vd_path *path)
{
	bool pumping = path->pipeline->pumping;
	struct vd_op *next;
	if (!path->pipeline->lag.full)
		return;
	path->pipeline->lag.full = false;
	path->pipeline->pumping = true; /* as in vd_finish_all: `next` stays */
	for (struct vd_op *op = path->oldest_op; op && !path->pipeline->lag.full; op = next) {
		next = op->list_next;
		if (!vd_is_answered(op))
			vd_try_finish(op);
	}
	path->pipeline->pumping = pumping;
}

void vd_trust_ahead(struct vd_path *path, uint64_t until_ns)
{
	bool longer = until_ns > path->pipeline->lag.until_ns;
	path->pipeline->lag.until_ns = until_ns;
	if (!longer)
		return;
	vd_lag_shrank(path);
	vd_pump(path);
}

void vd_lag_ends(struct vd_op *op)
{
	if (!op->kept)
		return;
	kp_give(&op->path->pipeline->lag.ring, op->kept);
	op->kept = NULL;
	close_if_idle(op->path);
}

void vd_look_ahead(const struct vd_path *path, struct vd_ahead *out)
{
	const struct vd_op *op = oldest(path);
	*out = (struct vd_ahead){0};
	if (!op)
		return;
	out->writes = path->pipeline->early;
	out->bytes = path->pipeline->lag.ring.used;
	out->ns = vt_boottime_ns() - op->arrival_ns;
}
