// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/path/lag.h"

#include <string.h>

#include "protocol/core/ahead.h"
#include "mirror/path/internal.h"

void path_limit_ahead(struct data_path *path, size_t bytes, uint64_t ns)
{
	path->pipeline->lag.max_bytes = bytes;
	path->pipeline->lag.max_ns = ns;
}

bool lag_is_on(const struct data_path *path)
{
	return path->pipeline->lag.stream && path->pipeline->lag.stream == path->gen;
}

static void close_if_idle(struct data_path *path)
{
	if (!lag_is_on(path) && path->pipeline->lag.ring.used == 0)
		lag_ring_close(&path->pipeline->lag.ring);
}

void path_set_ahead(struct data_path *path, enum vt_mode mode)
{
	struct lag *lag = &path->pipeline->lag;
	lag->mode = mode;
	lag->stream = core_lags(mode) && path->role == STREAM_SOURCE ? path->gen : 0;
	if (lag->stream && lag->ring.size == 0 && lag_ring_open(&lag->ring, lag->max_bytes) < 0) {
		lag->stream = 0;
		vt_log(VT_WARN, path->unit,
		       "%zu MiB of memory for mode %s cannot be had and locked, so each write "
		       "waits for the other host. Lower `lag_max_mib` in the unit's file, or free "
		       "memory; then restart the unit",
		       lag->max_bytes >> 20, vt_mode_name(mode));
	}
	close_if_idle(path);
}

bool lag_may_ack_early(const struct path_op *op)
{
	const struct data_path *path = op->path;
	if (!lag_is_on(path) || !path_is_guest(op) || path->policy != PATH_PAIR)
		return false;
	enum core_operation kind = CORE_OTHER_WRITE;
	if (op->frame == FRAME_FLUSH)
		kind = CORE_FLUSH;
	else if (op->of_disk)
		kind = CORE_DISK_WRITE;
	if (!core_goes_ahead(path->pipeline->lag.mode, kind))
		return false;
	/*
	 * A write that both disks may refuse alike waits for the peer. If it were acknowledged
	 * early, its failure would cause everything to be copied again.
	 */
	return op->frame == FRAME_FLUSH || ((op->frame == FRAME_WRITE || op->frame == FRAME_ZERO) &&
					    S_ISREG(op->inode->mode) && path_has_room(op->path));
}

/* Returns the oldest operation that was acknowledged ahead of the peer, or NULL. */
static const struct path_op *oldest(const struct data_path *path)
{
	const struct path_op *op = path->pipeline->early > 0 ? path->oldest_op : NULL;
	while (op && !(op->life.guest == GUEST_ANSWERED_EARLY && op->life.ahead == AHEAD_ALLOWED))
		op = op->list_next;
	return op;
}

static bool in_time(const struct data_path *path)
{
	const struct path_op *op = oldest(path);
	uint64_t now = vt_boottime_ns();
	return now < path->pipeline->lag.until_ns &&
	       (!op || now - op->arrival_ns <= path->pipeline->lag.max_ns);
}

bool lag_try_admit(struct path_op *op)
{
	struct lag *lag = &op->path->pipeline->lag;
	if (!lag_is_on(op->path) || op->life.ahead == AHEAD_NO)
		return false;
	bool room = in_time(op->path);
	if (room && op->frame == FRAME_WRITE) {
		op->kept = lag_ring_take(&lag->ring, op->length);
		room = op->kept;
	}
	lag->full |= !room;
	if (!op->kept)
		return room;
	memcpy(op->kept, op->payload, op->length);
	op->payload = op->kept;
	pool_put(op->buf);
	op->buf = NULL;
	return true;
}

bool lag_delays(const struct path_op *op)
{
	return op->life.ahead == AHEAD_ALLOWED || lag_is_on(op->path) ||
	       op->path->pipeline->lag.ring.used > 0;
}

void lag_shrank(struct data_path *path)
{
	bool pumping = path->pipeline->pumping;
	struct path_op *next;
	if (!path->pipeline->lag.full)
		return;
	path->pipeline->lag.full = false;
	path->pipeline->pumping = true; /* keeps `next` valid, as in path_finish_all */
	for (struct path_op *op = path->oldest_op; op && !path->pipeline->lag.full; op = next) {
		next = op->list_next;
		if (!path_is_answered(op))
			path_try_finish(op);
	}
	path->pipeline->pumping = pumping;
}

void path_trust_ahead(struct data_path *path, uint64_t until_ns)
{
	bool longer = until_ns > path->pipeline->lag.until_ns;
	path->pipeline->lag.until_ns = until_ns;
	if (!longer)
		return;
	lag_shrank(path);
	path_pump(path);
}

void lag_ends(struct path_op *op)
{
	if (!op->kept)
		return;
	lag_ring_give(&op->path->pipeline->lag.ring, op->kept);
	op->kept = NULL;
	close_if_idle(op->path);
}

void path_get_lag(const struct data_path *path, struct path_ahead *out)
{
	const struct path_op *op = oldest(path);
	*out = (struct path_ahead){};
	if (!op)
		return;
	out->writes = path->pipeline->early;
	out->bytes = path->pipeline->lag.ring.used;
	out->ns = vt_boottime_ns() - op->arrival_ns;
}
