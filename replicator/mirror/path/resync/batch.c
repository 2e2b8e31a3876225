// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Making a range of a file on the target equal to ours. A batch may first compare hashes; what is
 * to be copied is read while the range is held in the conflict table, so that no guest write slips
 * in between the reading and the frame's place in the stream (S3). What was read for the hashes is
 * sent if no write has come since.
 */
#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <string.h>

#include <xxhash.h>

#include "mirror/path/heal/heal.h"
#include "mirror/path/resync/internal.h"
#include "mirror/path/space.h"
#include "protocol/wire/pack.h"

#define BLOCK 4096u /* zeroes are detected in blocks of this size */
#define RUNS_MAX 6u /* the most frames into which a grain is cut around its zeroes */

void batch_grain_hash(const uint8_t *grain, uint8_t out[PATH_HASH_SIZE])
{
	XXH128_canonical_t canonical;
	static_assert(sizeof canonical == PATH_HASH_SIZE, "a hash on the wire");
	if (pack_is_zeroes(grain, PATH_GRAIN)) {
		memset(out, 0, PATH_HASH_SIZE); /* stands for zeroes and holes */
		return;
	}
	XXH128_canonicalFromHash(&canonical, XXH3_128bits(grain, PATH_GRAIN));
	memcpy(out, &canonical, PATH_HASH_SIZE);
}

int batch_plan_next(struct store_inode *inode, uint64_t pos, uint64_t end, uint64_t *length)
{
	struct stat st;
	int rc = store_stat(inode, &st);
	if (rc < 0)
		return rc;
	if (end > (uint64_t)st.st_size)
		end = (uint64_t)st.st_size;
	if (pos >= end || st.st_nlink == 0) /* a deleted file is not needed on the peer */
		return PLAN_END;
	uint64_t hole_end = space_next_data(inode, pos) & ~(uint64_t)(PATH_GRAIN - 1);
	if (hole_end > end)
		hole_end = end;
	if (hole_end > pos) {
		*length = hole_end - pos;
		return PLAN_HOLE;
	}
	*length = end - pos < PATH_BATCH ? end - pos : PATH_BATCH;
	return PLAN_DATA;
}

struct path_op *batch_new(struct data_path *path, struct store_inode *inode, uint64_t offset,
			  uint64_t length, void (*done)(struct path_op *batch))
{
	struct path_op *op = path_op_get(path);
	if (!op)
		return NULL;
	op->inode = store_ref(inode);
	op->file = inode->id;
	op->offset = offset;
	op->length = length;
	batch_of(op)->batch_done = done;
	return op;
}

/* Ends the tracking. Returns true if the file still has what was read since tracking began. */
static bool untrack(struct path_op *op)
{
	bool tracked = batch_of(op)->tracked;
	batch_of(op)->tracked = false;
	return tracked && path_untrack(op);
}

static void batch_end(struct path_op *op)
{
	untrack(op);
	path_release_range(op);
	pool_put(op->buf);
	op->buf = NULL;
	batch_of(op)->batch_done(op);
}

static bool stale(const struct path_op *op)
{
	return op->gen != op->path->gen || !op->path->connected || op->path->broken;
}

/* ---- holes ---- */

static void hole_acked(struct path_op *op)
{
	if (op->peer_res < 0 && !path_is_lost(op)) {
		if (path_no_space(op->peer_res))
			repair_range(op->path, op->inode, op->offset, op->length);
		else
			path_break_stream(op->path, "the peer failed to punch a hole: %s",
					  strerror(-op->peer_res));
	}
	batch_end(op);
}

/* op holds the range. Sends it as a hole, unless a guest has written there since it was planned. */
static void hole_start(struct path_op *op)
{
	struct data_path *path = op->path;
	if (stale(op) || space_next_data(op->inode, op->offset) < op->offset + op->length) {
		if (!stale(op))
			repair_range(path, op->inode, op->offset, op->length);
		batch_end(op);
		return;
	}
	op->frame = FRAME_ZERO;
	op->zero_mode = FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE;
	op->on_ack = hole_acked;
	op->inode->timed = true; /* this changes the file's time on the target */
	stream_emit(op);
	path_release_range(op);
	if (!op->seq)
		batch_end(op);
}

void batch_hole(struct path_op *op)
{
	op->start = hole_start;
	path_wait_range(op, path_key(op->inode), op->offset, op->length);
	path_pump(op->path);
}

/* ---- data ---- */

/* The limit counts reads: no more can be sent than was read. */
static void read_batch(struct path_op *op, void (*done)(struct path_op *op, int res))
{
	if (path_resyncing(op->path))
		pace_take(&op->path->resync->pace, vt_boottime_ns(), op->length);
	local_read(op, done);
}

static void piece_acked(struct path_op *piece)
{
	struct path_op *batch = piece->owner;
	struct data_path *path = piece->path;
	bool space = path_no_space(piece->peer_res);
	batch_of(batch)->refused |= space;
	if (space || (path_is_lost(piece) && piece->gen == path->gen))
		repair_range(path, piece->inode, piece->offset, piece->length);
	else if (piece->peer_res < 0)
		path_break_stream(path, "the peer failed to write a copy: %s",
				  strerror(-piece->peer_res));
	path_op_free(piece);
	if (--batch->pending == 0)
		batch_end(batch);
}

/* A part of a batch that one frame stands for. */
struct run {
	uint64_t at, length;
	bool zero;
};

static void send_run(struct path_op *batch, const struct run *run)
{
	struct data_path *path = batch->path;
	uint64_t offset = batch->offset + run->at, length = run->length;
	bool zero = run->zero;
	if (length == 0)
		return;
	struct path_op *piece = path_op_get(path);
	if (!piece) {
		repair_range(path, batch->inode, offset, length);
		return;
	}
	piece->inode = store_ref(batch->inode);
	piece->offset = offset;
	piece->length = length;
	piece->frame = zero ? FRAME_ZERO : FRAME_COPY;
	piece->zero_mode = FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE;
	piece->payload = zero ? NULL : batch->payload + run->at;
	piece->owner = batch;
	piece->on_ack = piece_acked;
	batch->pending++;
	stream_emit(piece);
	piece->payload = NULL; /* taken over by the link */
	if (!zero)
		path->resync->sent_bytes += length;
	if (!piece->seq) { /* the stream has ended meanwhile */
		batch->pending--;
		path_op_free(piece);
	}
}

/* Neighbours of one kind become one frame: the other disk gets few large writes. */
static void add_run(struct path_op *batch, struct run *unsent, struct run next)
{
	static_assert(PATH_BATCH <= FRAME_PAYLOAD_MAX, "a whole batch fits into a frame");
	if (next.at == unsent->at + unsent->length && next.zero == unsent->zero) {
		unsent->length += next.length;
		return;
	}
	send_run(batch, unsent);
	*unsent = next;
}

/* Length of the run of equal kind (zero or not) at the beginning of p. */
static size_t run_length(const uint8_t *p, size_t len, bool *zero)
{
	size_t n = 0;
	while (n < len) {
		size_t step = len - n < BLOCK ? len - n : BLOCK;
		bool z = pack_is_zeroes(p + n, step);
		if (n == 0)
			*zero = z;
		else if (z != *zero)
			break;
		n += step;
	}
	return n;
}

static unsigned count_runs(const uint8_t *p, size_t len)
{
	unsigned runs = 0;
	bool zero = false;
	for (size_t at = 0; at < len; runs++)
		at += run_length(p + at, len - at, &zero);
	return runs;
}

static void add_grain(struct path_op *batch, struct run *unsent, uint64_t at, size_t len,
		      size_t have)
{
	const uint8_t *p = batch->payload + at;
	bool whole = count_runs(p, have) > RUNS_MAX;
	for (size_t i = 0; i < have;) {
		struct run run = {.at = at + i, .length = have};
		if (!whole)
			run.length = run_length(p + i, have - i, &run.zero);
		add_run(batch, unsent, run);
		i += run.length;
	}
	if (have < len) /* beyond our end there's nothing on the target either */
		add_run(batch, unsent,
			(struct run){.at = at + have, .length = len - have, .zero = true});
}

static void copy_read(struct path_op *op, int res)
{
	struct data_path *path = op->path;
	op->pending = 1; /* until all pieces are out */
	if (res < 0 && !stale(op))
		repair_unread(path, op->inode, op->offset, op->length, res);
	if (res >= 0 && !stale(op)) {
		op->inode->timed = true;
		struct run unsent = {};
		uint64_t end = op->length;
		for (uint64_t at = 0, i = 0; at < end; at += PATH_GRAIN, i++) {
			size_t len = end - at < PATH_GRAIN ? end - at : PATH_GRAIN;
			size_t have = (uint64_t)res <= at ? 0 : (uint64_t)res - at;
			if (batch_of(op)->need & (1ull << i))
				add_grain(op, &unsent, at, len, have < len ? have : len);
		}
		send_run(op, &unsent);
	}
	path_release_range(op);
	pool_put(op->buf);
	op->buf = NULL;
	if (--op->pending == 0)
		batch_end(op);
	path_pump(path);
}

static void copy_start(struct path_op *op)
{
	if (stale(op)) {
		batch_end(op);
		return;
	}
	if (op->payload)
		copy_read(op, op->local_res);
	else
		read_batch(op, copy_read);
}

static void copies_wake(void *ctx);

/*
 * Gets a buffer and then queues op for its range. Returns false if no buffer is free. The buffer
 * comes first, because the holder of a range must not wait for a buffer that its waiters may hold.
 * The buffer may still have the bytes that were compared. If no write has touched the range since,
 * none holds it now, so op gets it at once.
 */
static bool copy_try(struct path_op *op)
{
	if (stale(op)) {
		batch_end(op);
		return true;
	}
	bool unchanged = untrack(op);
	op->payload = unchanged ? op->buf->mem : NULL;
	if (!op->buf)
		op->buf = pool_get(op->path->pool, false);
	if (!op->buf)
		return false;
	op->start = copy_start;
	path_wait_range(op, path_key(op->inode), op->offset, op->length);
	return true;
}

static void copies_wake(void *ctx)
{
	struct data_path *path = ctx;
	struct path_queue q = path->resync->copies;
	path->resync->copies = (struct path_queue){.tail = &path->resync->copies.head};
	struct path_op *next;
	for (struct path_op *op = q.head; op; op = next) {
		next = op->queue_next;
		if (!copy_try(op)) {
			path_queue_push(&path->resync->copies, op);
			pool_wait(path->pool, copies_wake, path);
		}
	}
	path_pump(path);
}

void batch_copy(struct path_op *op)
{
	path_queue_push(&op->path->resync->copies, op);
	copies_wake(op->path);
}

void batch_copy_grain(struct path_op *op, uint64_t offset, void (*done)(struct path_op *op))
{
	op->file = op->inode->id;
	op->offset = offset;
	op->length = PATH_GRAIN;
	batch_of(op)->need = 1;
	batch_of(op)->batch_done = done;
	batch_copy(op);
}

/* ---- hashes first ---- */

static void hash_acked(struct path_op *op)
{
	if (op->peer_res < 0 && !path_is_lost(op))
		path_break_stream(op->path, "the peer failed to compare a range: %s",
				  strerror(-op->peer_res));
	op->frame = 0;
	op->seq = 0;
	op->on_ack = NULL;
	if (path_is_lost(op) || batch_of(op)->need == 0 || stale(op))
		batch_end(op);
	else
		batch_copy(op);
}

static void hash_read(struct path_op *op, int res)
{
	if (batch_of(op)->batch_read)
		batch_of(op)->batch_read(op);
	if (res < 0 && !stale(op))
		repair_unread(op->path, op->inode, op->offset, op->length, res);
	if (res < 0 || stale(op)) {
		batch_end(op);
		return;
	}
	op->local_res = res;
	if (batch_of(op)->need == BATCH_NEED_ALL) {
		batch_copy(op);
		return;
	}
	uint8_t hashes[PATH_BATCH_GRAINS * PATH_HASH_SIZE];
	uint64_t length = op->length;
	unsigned grains = (unsigned)((length + PATH_GRAIN - 1) / PATH_GRAIN);
	memset(op->buf->mem + res, 0, (size_t)grains * PATH_GRAIN - (size_t)res);
	for (unsigned i = 0; i < grains; i++)
		batch_grain_hash(op->buf->mem + (size_t)i * PATH_GRAIN,
				 hashes + i * PATH_HASH_SIZE);
	op->frame = FRAME_HASH;
	op->payload = hashes;
	op->length = grains * PATH_HASH_SIZE;
	op->on_ack = hash_acked;
	stream_emit(op);
	op->payload = NULL;
	op->length = length;
	if (!op->seq)
		batch_end(op);
}

static void hash_tried(struct path_op *op, int res)
{
	if (path_unreadable(res) && !stale(op) && path_resyncing(op->path))
		heal_read(op, res, hash_read);
	else
		hash_read(op, res);
}

void batch_hash(struct path_op *op)
{
	assert(op->offset % PATH_GRAIN == 0 && op->length <= PATH_BATCH && op->buf);
	batch_of(op)->tracked = path_track(op);
	read_batch(op, hash_tried);
}

void resync_on_need(struct data_path *path, const struct frame_header *h, const void *payload)
{
	struct vt_rbuf r;
	vt_rbuf_init(&r, payload, h->length);
	uint64_t seq = vt_get_u64(&r), need = vt_get_u64(&r);
	if (path->role != STREAM_SOURCE || path->broken)
		return;
	struct path_op *op = stream_sent_op(path, seq);
	if (!vt_rbuf_done(&r) || !op || op->frame != FRAME_HASH) {
		path_break_stream(path, "the peer asked for a range it wasn't told of");
		return;
	}
	batch_of(op)->need = need & ((1ull << PATH_BATCH_GRAINS) - 1);
}
