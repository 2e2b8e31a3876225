// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A commit in one round trip. Behind a write after which the guest will probably flush, the peer
 * gets an ordinary flush, and the guest's flush then joins that frame instead of sending its own.
 * This host's disk is flushed only when the guest asks, while the peer's answer is on its way.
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

void early_flush_follow(const struct path_op *op)
{
	struct data_path *path = op->path;
	struct early_flush *early = &path->stream->early;
	bool only_write_in_flight =
	    path->guest_count == 1 && path->policy == PATH_PAIR && !lag_delays(op);
	if (predictor_on_write(&early->predictor, only_write_in_flight) &&
	    stream_emit_plain(path, FRAME_FLUSH, 0, NULL, 0, acked) == 0)
		early->seq = path->next_seq - 1;
}

bool early_flush_join(struct path_op *op)
{
	struct data_path *path = op->path;
	struct early_flush *early = &path->stream->early;
	uint64_t seq = early->seq;
	predictor_on_flush(&early->predictor);
	early->seq = 0;
	/* A flush covers all frames before it. So only the last frame is as good as a new one. */
	if (seq == 0 || seq != path->next_seq - 1)
		return false;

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

void early_flush_time(const struct path_op *op)
{
	struct flush_predictor *predictor = &op->path->stream->early.predictor;
	if (op->frame == FRAME_WRITE)
		predictor_record_write_time(predictor, vt_boottime_ns() - op->sent_ns);
	else if (op->frame == FRAME_FLUSH && (path_is_guest(op) || op->on_ack == acked))
		predictor_record_flush_time(predictor, vt_boottime_ns() - op->sent_ns);
}
