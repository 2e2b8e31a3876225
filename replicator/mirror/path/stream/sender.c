// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The stream's source. A frame keeps its operation until it is acknowledged, so that after a broken
 * link the same frames go out again in the same order.
 */
#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "mirror/path/lag.h"
#include "mirror/path/stream/internal.h"
#include "mirror/path/withhold.h"

static void send_frame(struct path_op *op, uint8_t type, const void *payload, size_t length)
{
	struct frame_header h = {.type = type,
				 .length = (uint32_t)length,
				 .seq = op->seq,
				 .file = op->file,
				 .offset = op->offset};
	if (type == FRAME_ZERO)
		h.flags = (uint8_t)op->zero_mode;
	if (op->life.ahead == AHEAD_ALLOWED && (type == FRAME_WRITE || type == FRAME_ZERO))
		h.flags |= FRAME_ACKED_EARLY;
	link_send(op->path->link, &h, payload);
}

static void send_length(struct path_op *op, uint64_t length)
{
	uint8_t bytes[8];
	struct vt_wbuf w;
	vt_wbuf_init(&w, bytes, sizeof bytes);
	vt_put_u64(&w, length);
	send_frame(op, FRAME_ZERO, bytes, w.len);
}

void stream_send(struct path_op *op)
{
	struct data_path *path = op->path;
	if (!path->connected)
		return;
	op->sent_ns = vt_boottime_ns();
	struct vt_wbuf w;
	switch (op->frame) {
	case FRAME_ZERO:
		send_length(op, path_is_lost(op) ? 0 : op->length);
		return;
	case FRAME_META:
		vt_wbuf_init(&w, path->stream->scratch, sizeof path->stream->scratch);
		metaop_put_op(&w, &op->meta);
		assert(!w.failed); /* METAOP_OP_MAX holds every operation */
		send_frame(op, FRAME_META, w.data, w.len);
		return;
	case FRAME_FLUSH:
	case FRAME_TREE_END:
		send_frame(op, op->frame, NULL, 0);
		return;
	case FRAME_COPY:
		if (path_is_lost(op)) { /* its bytes are gone; the range is copied again */
			send_length(op, 0);
			return;
		}
		break;
	default:
		break;
	}
	send_frame(op, op->frame, op->payload, op->length);
}

void stream_emit(struct path_op *op)
{
	struct data_path *path = op->path;
	if (path_withhold(op) || !path_stream_live(path))
		return;
	if (op->inode && op->frame != FRAME_META && op->frame != FRAME_FLUSH) {
		op->file = op->inode->id;
		/* A file without an id had no name when the stream began. Only this host has it. */
		if (op->file == 0)
			return;
	}
	if (path_is_guest(op) && op->frame == FRAME_FLUSH && early_flush_join(op))
		return;
	op->seq = path->next_seq++;
	op->gen = path->gen;
	path_transition(op, path_is_guest(op) ? WRITE_SENT : WRITE_OWN_SENT);
	if (lag_may_ack_early(op))
		path_transition(op, WRITE_AHEAD_ALLOWED);
	assert(!path->stream->window[op->seq % PATH_WINDOW]);
	path->stream->window[op->seq % PATH_WINDOW] = op;
	stream_send(op);
	if (path_is_guest(op) && op->frame == FRAME_WRITE)
		early_flush_follow(op);
}

int stream_emit_plain(struct data_path *path, uint8_t frame, uint64_t offset, const void *payload,
		      size_t len, void (*acked)(struct path_op *op))
{
	struct path_op *op = path_op_get(path);
	if (!op)
		return -ENOMEM;
	op->frame = frame;
	op->offset = offset;
	op->payload = payload;
	op->length = len;
	op->on_ack = acked;
	stream_emit(op);
	op->payload = NULL;
	if (op->seq)
		return 0;
	path_op_free(op);
	return -EPIPE;
}

struct path_op *stream_sent_op(const struct data_path *path, uint64_t seq)
{
	struct path_op *op = path->stream->window[seq % PATH_WINDOW];
	return op && op->seq == seq ? op : NULL;
}

void stream_op_ends(struct path_op *op)
{
	struct data_path *path = op->path;
	if (op->life.peer != PEER_SENT)
		return;
	/* op ends unconfirmed, so its frame cannot be sent again. */
	path->stream->window[op->seq % PATH_WINDOW] = NULL;
	path->resumable = false;
}

static void advance(struct data_path *path)
{
	uint64_t was = path->oldest_seq;
	while (path->oldest_seq < path->next_seq &&
	       !path->stream->window[path->oldest_seq % PATH_WINDOW])
		path->oldest_seq++;
	struct path_op *op = path->stream->window[path->oldest_seq % PATH_WINDOW];
	/* The peer begins with op only now, however long the tree before it took. */
	if (op && path->oldest_seq != was && (lag_delays(op) || path_resyncing(path)))
		op->sent_ns = vt_boottime_ns();
}

void stream_forget_window(struct data_path *path)
{
	for (uint32_t i = 0; i < PATH_WINDOW; i++) {
		struct path_op *op = path->stream->window[i];
		path->stream->window[i] = NULL;
		if (!op)
			continue;
		op->seq = 0;
		path_transition(op, WRITE_STREAM_ENDED);
		if (op->on_ack)
			op->on_ack(op);
	}
	/* These have left the window, and must not wait for the next stream's acknowledgements. */
	for (struct path_op *op = path->oldest_op; op; op = op->list_next)
		if (op->life.peer == PEER_FAILED)
			path_transition(op, WRITE_STREAM_ENDED);
	path->next_seq = 1;
	path->oldest_seq = 1;
	early_flush_forget(path);
	path_set_ahead(path, VT_SYNC);
}

static void guest_acked(struct path_op *op)
{
	struct data_path *path = op->path;
	bool data = op->frame == FRAME_WRITE || op->frame == FRAME_ZERO;
	if (op->peer_res < 0 && !(path_refused(op->peer_res) && data)) {
		path_transition(op, WRITE_PEER_FAILS);
		path_break_stream(path, "the peer failed an operation: %s",
				  strerror(-op->peer_res));
		return;
	}
	path_try_finish(op);
}

static void on_ack(struct data_path *path, uint64_t seq, int32_t res)
{
	struct path_op *op = stream_sent_op(path, seq);
	if (!op) {
		if (res < 0) /* the guest was answered with an error, and it is done here */
			path_break_stream(path,
					  "the peer failed an operation that nobody waits for: %s",
					  strerror(-res));
		return;
	}
	if (res == STREAM_IN_MEMORY) {
		if (path_is_guest(op) && op->frame == FRAME_WRITE) {
			path_transition(op, WRITE_OWED_HEARD);
			path_try_finish(op);
		}
		return; /* it stays in the window: after a broken link it is sent again */
	}
	path->stream->window[seq % PATH_WINDOW] = NULL;
	path_transition(op,
			op->life.peer == PEER_DROPPED ? WRITE_DROPPED_CONFIRMED : WRITE_CONFIRMED);
	op->peer_res = res > 0 ? 0 : res;
	stream_note_space(op, res);
	early_flush_confirmed(op);
	if (op->on_ack)
		op->on_ack(op);
	else
		guest_acked(op);
}

bool stream_on_acks(struct data_path *path, const void *payload, uint32_t length)
{
	struct vt_rbuf r;
	vt_rbuf_init(&r, payload, length);
	if (path->role != STREAM_SOURCE || path->broken)
		return false;
	while (vt_rbuf_left(&r) > 0) {
		uint64_t seq = vt_get_u64(&r);
		int32_t res = (int32_t)vt_get_u32(&r);
		if (r.failed) {
			path_break_stream(path, "the peer sent a malformed acknowledgement");
			return false;
		}
		on_ack(path, seq, res);
	}
	advance(path);
	lag_shrank(path);
	if (path->stream->unproven && length > 0) {
		path->stream->unproven = false;
		path_defer(path, PATH_EVENT_CARRIED);
	}
	path_pump(path);
	return true;
}

/* For each file: ten times what was measured on a slow disk. */
#define TREE_FILE_NS 100000u

void stream_check_peer(struct data_path *path, uint64_t now_ns, uint64_t limit_ns)
{
	struct path_op *op = NULL;
	if (path->role != STREAM_SOURCE || !path->connected || path->broken)
		return;
	for (uint64_t seq = path->oldest_seq; seq < path->next_seq && !op; seq++)
		op = path->stream->window[seq % PATH_WINDOW];
	/* Flushes and holes get more time. The peer watches its disk meanwhile (path_disk_overdue).
	 */
	if (op && (op->frame == FRAME_FLUSH || op->frame == FRAME_ZERO) && limit_ns < PATH_LONG_NS)
		limit_ns = PATH_LONG_NS;
	if (op && op->frame == FRAME_TREE_END) /* the target visits each of its files for it */
		limit_ns += path->next_id * TREE_FILE_NS;
	if (op && now_ns > op->sent_ns && now_ns - op->sent_ns > limit_ns)
		path_break_stream(path,
				  "the peer did not do an operation within %llu s; is its disk "
				  "well?",
				  (unsigned long long)(limit_ns / 1000000000u));
}

static void note_acked(struct path_op *op)
{
	if (op->peer_res < 0 && !path_is_lost(op))
		path_break_stream(op->path, "the peer failed an operation: %s",
				  strerror(-op->peer_res));
	path_op_free(op);
}

void stream_note(struct data_path *path, struct store_inode *inode, const struct metaop_op *meta)
{
	if (!path_stream_live(path) || !path_window_room(path, 0) || !inode->id)
		return;
	struct path_op *op = path_op_get(path);
	if (!op)
		return;
	op->frame = FRAME_META;
	op->meta = *meta;
	op->meta.file = inode->id;
	op->on_ack = note_acked;
	stream_emit(op);
}

/*
 * Writes change times on each host at its own pace. They are made equal when a file is closed, and
 * after a resync or a repair, since QEMU keeps a backing file open for as long as it runs.
 */
void stream_note_times(struct data_path *path, struct store_inode *inode)
{
	struct stat st;
	/* While writes are withheld, the resync sends the times together with their data. */
	if (!inode->timed || !path_stream_live(path) || path_withholds(path) ||
	    store_stat(inode, &st) < 0)
		return;
	inode->timed = inode->opens > 0; /* a write may be under way */
	struct metaop_op meta = {
	    .kind = METAOP_SETATTR,
	    .flags = METAOP_SET_ATIME | METAOP_SET_MTIME,
	    .atime = {.sec = st.st_atim.tv_sec, .nsec = (uint32_t)st.st_atim.tv_nsec},
	    .mtime = {.sec = st.st_mtim.tv_sec, .nsec = (uint32_t)st.st_mtim.tv_nsec},
	};
	stream_note(path, inode, &meta);
}

void stream_note_gone(struct data_path *path, struct store_inode *inode)
{
	struct stat st;
	struct metaop_op meta = {.kind = METAOP_FORGET};
	if (store_has_name(inode))
		return;
	bool last = inode->lookups == 0 && inode->refs + inode->kept == 1;
	bool ours = path->role != STREAM_TARGET || inode->id == 0;
	if (!last || !ours || inode == store_root(path->store) || store_stat(inode, &st) < 0 ||
	    st.st_nlink > 0)
		return;
	store_clean(inode);
	if (inode->id == 0 || !path_stream_live(path) || !path_window_room(path, 0))
		return;
	stream_note(path, inode, &meta);
	store_set_id(inode, 0);
}
