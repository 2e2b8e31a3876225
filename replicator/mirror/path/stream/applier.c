// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The stream's target. Data frames run side by side unless they overlap; flushes and changes of
 * names are barriers, so that nothing after a flush is durable before what came before it (S2).
 */
#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <string.h>

#include "mirror/path/changes/marks.h"
#include "mirror/path/space.h"
#include "mirror/path/stream/internal.h"

void stream_send_acks(struct data_path *path)
{
	if (path->stream->ack_count == 0 || !path->connected)
		return; /* frames may arrive a moment before stream_resume is called */
	struct frame_header h = {.type = FRAME_ACK, .length = path->stream->ack_count * ACK_SIZE};
	path->stream->ack_count = 0;
	link_send(path->link, &h, path->stream->acks);
	ring_again(path->ring); /* the link's hook may have had its turn */
}

static void ack(struct data_path *path, uint64_t seq, int32_t res)
{
	struct vt_wbuf w;
	if (path->stream->ack_count == STREAM_ACKS_MAX)
		stream_send_acks(path);
	if (path->stream->ack_count == STREAM_ACKS_MAX)
		return; /* the link is down, and the source will resend the frame */
	vt_wbuf_init(&w, path->stream->acks + path->stream->ack_count * ACK_SIZE, ACK_SIZE);
	vt_put_u64(&w, seq);
	vt_put_u32(&w, (uint32_t)res);
	path->stream->ack_count++;
}

static bool is_data(uint8_t frame)
{
	return frame == FRAME_WRITE || frame == FRAME_COPY || frame == FRAME_ZERO ||
	       frame == FRAME_HASH;
}

/*
 * Returns true if res means that the disk has failed. Drives and their drivers report many errors:
 * a bad sector is ENODATA with direct I/O. But a change of names or attributes may fail with most
 * of these errors on a healthy disk.
 */
static bool disk_error(uint8_t frame, int res)
{
	/* If a flush lacks space, acknowledged data is lost, and no later flush reports that. */
	if (frame == FRAME_FLUSH)
		return res < 0 && res != -ESTALE && !path_is_shortage(res);
	if (is_data(frame))
		return res < 0 && res != -ESTALE && !path_refused(res);
	return res == -EIO || res == -EUCLEAN || res == -EROFS || res == -ENODEV;
}

void stream_set_memory(struct data_path *path, void (*lacks)(void *ctx), void *ctx)
{
	path->stream->in_memory = lacks && path->role == STREAM_TARGET;
	if (lacks) /* otherwise the old handler stays, for the writes under way */
		path_on_lacks(path, lacks, ctx);
}

bool stream_lacks(const struct data_path *path)
{
	return path->stream->lacks;
}

bool stream_has_gap(const struct data_path *path)
{
	return path->role == STREAM_TARGET &&
	       (path->stream->lacks || path->stream->halted == path->gen);
}

/*
 * A write that a healthy disk may refuse is not acknowledged in memory. If both hosts refused it,
 * this copy would count as incomplete although it lacks nothing.
 */
static bool sure_to_fit(const struct path_op *op)
{
	struct stat st;
	return path_has_room(op->path) && store_stat(op->inode, &st) == 0 &&
	       op->offset + op->length <= (uint64_t)st.st_size;
}

/*
 * Marks a write as owed, if the mode calls for that. An owed write is done whatever becomes of
 * stream and link, or this copy no longer counts as complete. If the guest was answered ahead of
 * this host (mode async), a failure instead stops all later frames, so that only the end of the
 * stream is missing.
 */
static void owed(struct path_op *op)
{
	struct data_path *path = op->path;
	if (op->life.ahead == AHEAD_ALLOWED) {
		path_transition(op, WRITE_OWED_HERE);
		path->owed++;
		return;
	}
	if (!path->stream->in_memory || op->frame != FRAME_WRITE || !S_ISREG(op->inode->mode) ||
	    path->stream->lacks || path->disk_error || path->broken || !sure_to_fit(op))
		return;
	path_transition(op, WRITE_OWED_HERE);
	path->owed++;
	ack(path, op->seq, STREAM_IN_MEMORY);
}

void stream_apply_halt(const struct path_op *op)
{
	op->path->stream->halted = op->gen;
}

static void owed_ends(struct path_op *op, int res)
{
	struct data_path *path = op->path;
	/* A new resync compares the range after this write. */
	bool made_again = path->role == STREAM_TARGET && op->gen != path->gen;
	bool refused = op->frame == FRAME_ZERO && (res == -EOPNOTSUPP || res == -EINVAL);
	if (res < 0 && op->life.ahead == AHEAD_ALLOWED && refused) {
		/*
		 * The file system cannot do it. The other host's is alike, or that host finds out.
		 */
	} else if (res < 0 && op->life.ahead == AHEAD_ALLOWED) {
		if (path->stream->halted != op->gen && !made_again)
			vt_log(VT_ERR, path->unit,
			       "a write of the other host failed in the store %s: %s. What came "
			       "after it is not written here either, until everything has been "
			       "compared again. Check the disk",
			       path->data_dir, strerror(-res));
		stream_apply_halt(op);
	} else if (res < 0 && !path->stream->lacks && !made_again) {
		vt_log(VT_ERR, path->unit,
		       "a write that this host had acknowledged failed in the store %s: %s. This "
		       "copy is incomplete until everything has been copied again. Check the disk",
		       path->data_dir, strerror(-res));
		path->stream->lacks = true;
		path_defer(path, PATH_EVENT_LACKS);
	}
	path->owed--;
	path_flush_begin(path);
}

void stream_apply_done(struct path_op *op, int res)
{
	struct data_path *path = op->path;
	if (disk_error(op->frame, res))
		path_disk_failed(path, -res, "an operation of the peer");
	stream_note_space(op, res);
	if (res < 0)
		changes_differ(path, op->inode, op->offset, op->length);
	if (op->life.owed == OWED_YES)
		owed_ends(op, res);
	path_release_range(op);
	if (op->gen == path->gen) {
		int32_t result = res < 0 ? res : 0;
		applied_record(&path->stream->applied, op->seq, result);
		ack(path, op->seq, result);
	}
	path->apply_count--;
	path_op_free(op);
	path_check_quiet(path);
	path_check_drained(path);
	path_pump(path);
}

static void apply_data(struct path_op *op);

/*
 * A copy ends within a block only where its file does. To write that part the kernel reads the
 * block, which may be the bad one. Returns true if the block is a hole now, so the write can be
 * retried.
 */
static bool drops_last_block(struct path_op *op, int res)
{
	uint64_t end = op->offset + op->length, last = end - end % PATH_BLOCK;
	if (op->frame != FRAME_COPY || !path_unreadable(res) || op->local_res < 0 || last == end ||
	    last < op->offset)
		return false;
	op->local_res = res;
	return fallocate(store_write_fd(op->inode), FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE,
			 (off_t)last, PATH_BLOCK) == 0;
}

static void data_applied(struct path_op *op, int res)
{
	if (op->frame == FRAME_ZERO)
		path_long_ends(op->path);
	if ((res == -EPERM && store_unprotect(op->inode)) || drops_last_block(op, res)) {
		apply_data(op);
		return;
	}
	store_dirty(op->inode, STORE_DATA);
	stream_apply_done(op, res);
}

static struct store_inode *by_id(struct data_path *path, uint64_t id)
{
	if (!id)
		return NULL;
	return store_by_id(path->store, id);
}

static int apply_meta(struct path_op *op)
{
	struct data_path *path = op->path;
	struct metaop_op *m = &op->meta;
	int rc = metaop_get_op(m, op->payload, op->length);
	if (rc < 0)
		return rc;
	struct store_inode *parent = by_id(path, m->parent), *parent2 = by_id(path, m->parent2);
	struct store_inode *file = by_id(path, m->file);
	if ((m->parent && !parent) || (m->parent2 && !parent2))
		return -ESTALE;
	if (m->kind == METAOP_CREATE ? file != NULL : m->file && !file)
		return -ESTALE;
	if (m->kind == METAOP_FORGET) {
		if (file == store_root(path->store))
			return -EINVAL;
		op->inode = store_ref(file); /* released with the operation */
		store_clean(file);
		store_set_id(file, 0);
		return 0;
	}
	rc = store_exec(path->store, m, parent, parent2, file, &op->made);
	if (rc == -EPERM && file && store_unprotect(file))
		rc = store_exec(path->store, m, parent, parent2, file, &op->made);
	if (rc >= 0 && m->kind == METAOP_CREATE) {
		store_set_id(op->made, m->file);
		if (m->file >= path->next_id)
			path->next_id = m->file + 1;
	}
	return rc;
}

static void flush_applied(struct path_op *op, int res)
{
	op->path->running--;
	path_long_ends(op->path);
	int result = path_flush_result(op->path, res);
	if (result >= 0 && op->file && !op->path->stream->lacks) {
		stage_record(op, stream_apply_done);
		return;
	}
	/*
	 * The writes that were acknowledged to the peer's guest must be durable too, so the flush
	 * fails if one is missing. That does not count as a failure of this disk.
	 */
	stream_apply_done(op, result >= 0 && op->path->stream->lacks ? -ESTALE : result);
}

/* This may be called repeatedly: a new file is marked dirty before anything is written to it. */
static void meta_applied(struct path_op *op)
{
	if (changes_applied(op))
		stream_apply_done(op, op->local_res);
}

static bool meta_waits(struct path_op *op)
{
	return metaop_get_op(&op->meta, op->payload, op->length) >= 0 &&
	       op->path->hooks->alters(op, by_id(op->path, op->meta.file));
}

static void apply_barrier(struct path_op *op)
{
	switch (op->frame) {
	case FRAME_META:
		if (meta_waits(op) || !changes_apply(op))
			break;
		op->local_res = apply_meta(op);
		op->start = meta_applied;
		meta_applied(op);
		break;
	case FRAME_TREE:
	case FRAME_TREE_END:
		op->path->stream->resync_frame(op);
		break;
	default: /* FRAME_FLUSH */
		if (checkpoint_on_flush(op, stream_apply_done))
			break;
		op->path->running++;
		path_long_begins(op->path);
		path_flush_inodes(op, flush_applied);
		break;
	}
}

/* Punching a hole again would wait for all reads and writes of the file, and delay later ones. */
static bool is_hole_already(const struct path_op *op)
{
	return op->zero_mode == (FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE) &&
	       space_none(op->inode, op->offset, op->length);
}

static void apply_data(struct path_op *op)
{
	switch (op->frame) {
	case FRAME_ZERO:
		path_long_begins(op->path);
		if (is_hole_already(op))
			data_applied(op, 0);
		else
			local_zero(op, data_applied);
		break;
	case FRAME_HASH:
		op->path->stream->resync_frame(op);
		break;
	default:
		if (op->length == 0)
			stream_apply_done(op, 0);
		else
			local_write(op, data_applied);
		break;
	}
}

static void apply_start(struct path_op *op)
{
	struct data_path *path = op->path;
	if (path->stream->halted && op->gen == path->stream->halted) {
		stream_apply_done(op, -ESTALE);
		return;
	}
	/*
	 * Its stream ended before its turn came. A flush keeps what is owed before and after it in
	 * order.
	 */
	if (op->gen != path->gen && op->life.owed == OWED_NO && op->frame != FRAME_FLUSH) {
		stream_apply_done(op, 0);
		return;
	}
	if (!is_data(op->frame)) {
		apply_barrier(op);
		return;
	}
	if (!op->inode) {
		struct store_inode *inode = by_id(path, op->file);
		if (inode)
			op->inode = store_ref(inode);
	}
	if (!op->inode || !S_ISREG(op->inode->mode))
		stream_apply_done(op, -ESTALE);
	else if (changes_apply(op))
		apply_data(op);
}

/* Decodes the fields that depend on the frame's type. Returns 0 or -EBADMSG. */
static int parse(struct path_op *op, const struct frame_header *h)
{
	const uint32_t modes = FALLOC_FL_KEEP_SIZE | FALLOC_FL_PUNCH_HOLE | FALLOC_FL_ZERO_RANGE;
	struct vt_rbuf r;
	op->length = h->length;
	if (h->type == FRAME_ZERO) {
		vt_rbuf_init(&r, op->payload, h->length);
		op->length = vt_get_u64(&r);
		op->zero_mode = h->flags & ~(uint32_t)FRAME_ACKED_EARLY;
		bool only_space = h->flags == (FRAME_IF_ROOM | FALLOC_FL_KEEP_SIZE);
		if (!vt_rbuf_done(&r) || ((op->zero_mode & ~modes) && !only_space))
			return -EBADMSG;
	} else if (h->type == FRAME_HASH) {
		uint32_t grains = h->length / PATH_HASH_SIZE;
		if (h->length % PATH_HASH_SIZE || grains == 0 || grains > PATH_BATCH_GRAINS ||
		    h->offset % PATH_GRAIN)
			return -EBADMSG;
		op->length = (uint64_t)grains * PATH_GRAIN;
	}
	if (h->offset > INT64_MAX || op->length > INT64_MAX - h->offset)
		return -EBADMSG;
	return 0;
}

static void queue(struct path_op *op)
{
	struct data_path *path = op->path;
	struct store_inode *inode = NULL;
	if (is_data(op->frame))
		inode = by_id(path, op->file);
	op->start = apply_start;
	path->apply_count++;
	if (inode) {
		op->inode = store_ref(inode);
		owed(op);
		path_wait_range(op, path_key(inode), op->offset, op->length ? op->length : 1);
	} else {
		path_wait_all(op); /* a barrier, or a file whose creation is still queued */
	}
	path_pump(path);
}

static void apply_new(struct data_path *path, const struct frame_header *h,
		      struct pool_buf *payload)
{
	struct path_op *op = path_op_get(path);
	if (!op) {
		pool_put(payload);
		path_break_stream(path, "too many operations of the peer at once");
		return;
	}
	op->frame = h->type;
	op->seq = h->seq;
	op->file = h->file;
	op->offset = h->offset;
	if ((h->type == FRAME_WRITE || h->type == FRAME_ZERO) && (h->flags & FRAME_ACKED_EARLY))
		path_transition(op, WRITE_AHEAD_HEARD);
	op->buf = payload;
	op->payload = payload ? payload->data : NULL;
	if (parse(op, h) < 0) {
		path_op_free(op);
		path_break_stream(path, "a frame of the peer is malformed (type %u)", h->type);
		return;
	}
	queue(op);
}

void stream_apply_frame(struct data_path *path, const struct frame_header *h,
			struct pool_buf *payload)
{
	int32_t result = 0;
	if (path->role != STREAM_TARGET || path->broken || h->type < FRAME_WRITE ||
	    h->type >= FRAME_NEED) {
		pool_put(payload);
		return;
	}
	switch (applied_receive(&path->stream->applied, h->seq, &result)) {
	case APPLIED_NEW:
		apply_new(path, h, payload);
		return;
	case APPLIED_DONE:
		ack(path, h->seq, result);
		break;
	case APPLIED_PENDING:
		break;
	case APPLIED_BROKEN:
		path_break_stream(path, "frame %llu of the peer came out of order",
				  (unsigned long long)h->seq);
		break;
	}
	pool_put(payload);
}
