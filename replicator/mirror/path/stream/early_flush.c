// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A commit in one round trip. Behind a write after which the guest will probably flush, the peer
 * gets an ordinary flush, and the guest's flush then joins that frame instead of sending its own.
 * This host's disk is flushed only when the guest asks, while the peer's answer is on its way.
 *
 * That matters most to a guest with several committers: the kernel's FUSE lets no write of a file
 * start while a flush of it waits, so each round trip of a flush would hold up all of them.
 */
#include <string.h>

#include "mirror/path/lag.h"
#include "mirror/path/stream/internal.h"

/*
 * The peer's kernel reports an error only once. Breaking the stream keeps it from being lost,
 * because no flush is answered in a pair whose stream is broken.
 */
static void acked(struct path_op *op)
{
	if (op->peer_res < 0)
		path_break_stream(op->path, "the peer failed a flush: %s", strerror(-op->peer_res));
	path_op_free(op);
}

static void send_early(struct data_path *path)
{
	struct early_flush *early = &path->stream->early;
	ring_timer_cancel(path->ring, &early->timer);
	early->sent_ns = vt_boottime_ns();
	/* If this fails, the guest's flush sends its own frame. */
	(void)stream_emit_plain(path, FRAME_FLUSH, 0, NULL, 0, acked);
}

static void follow_group(struct ring_timer *timer)
{
	struct data_path *path = ((struct early_flush *)timer)->path;
	if (path->policy == PATH_PAIR && path_window_room(path, PATH_WINDOW_KEEP))
		send_early(path);
}

void early_flush_follow(const struct path_op *op)
{
	struct data_path *path = op->path;
	struct early_flush *early = &path->stream->early;
	bool waits_for_peer = path->policy == PATH_PAIR && !lag_delays(op) && !path->closing;
	if (predictor_on_write(&early->predictor, waits_for_peer && path->guest_count == 1)) {
		send_early(path);
	} else if (waits_for_peer && path->guest_count > 1 && !early->timer.at_ns &&
		   predictor_expects_group(&early->predictor, op->started_ns)) {
		/* A timer that is due fires after the writes that have arrived together. */
		early->path = path;
		early->timer.fire = follow_group;
		ring_timer_arm(path->ring, &early->timer,
			       early->sent_ns + predictor_spacing_ns(&early->predictor));
	}
}

/*
 * Returns the first frame that is as good as a new flush, or 0. A flush covers all frames before
 * it, and a guest can count only on the changes that it has had an answer for.
 */
static uint64_t find_cover(const struct data_path *path)
{
	uint64_t cover = 0;
	for (uint64_t seq = path->next_seq - 1; seq > 0; seq--) {
		const struct path_op *op = stream_sent_op(path, seq);
		if (seq == path->stream->early.durable_seq)
			return seq;
		if (op && op->on_ack == acked)
			cover = seq;
		else if (!op || op->life.guest != GUEST_WAITING)
			break;
	}
	return cover;
}

bool early_flush_join(struct path_op *op)
{
	struct data_path *path = op->path;
	struct early_flush *early = &path->stream->early;
	uint64_t seq = find_cover(path), now_ns = vt_boottime_ns();
	predictor_on_flush(&early->predictor, now_ns);
	if (seq == 0) { /* op's own frame does what the next early one would */
		ring_timer_cancel(path->ring, &early->timer);
		early->sent_ns = now_ns;
		return false;
	}

	struct path_op *under_way = stream_sent_op(path, seq);
	op->seq = seq;
	op->gen = path->gen;
	path_transition(op, WRITE_SENT);
	if (under_way) {
		op->sent_ns = under_way->sent_ns;
		path->stream->window[seq % PATH_WINDOW] = op;
		path_op_free(under_way);
	} else {
		path_transition(op, WRITE_CONFIRMED);
	}
	path->sums.early_flushes++;
	return true;
}

void early_flush_confirmed(const struct path_op *op)
{
	struct early_flush *early = &op->path->stream->early;
	if (op->frame == FRAME_WRITE) {
		predictor_record_write_time(&early->predictor, vt_boottime_ns() - op->sent_ns);
	} else if (op->frame == FRAME_FLUSH && (path_is_guest(op) || op->on_ack == acked)) {
		predictor_record_flush_time(&early->predictor, vt_boottime_ns() - op->sent_ns);
		if (op->peer_res == 0)
			early->durable_seq = op->seq;
	}
}

void early_flush_forget(struct data_path *path)
{
	if (!path->stream)
		return;
	ring_timer_cancel(path->ring, &path->stream->early.timer);
	path->stream->early = (struct early_flush){};
}
