// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The source's half of a resync, after the tree. It compares each file's content by hashes while
 * the guest keeps running, and slows down when the guest or the link is busy.
 */
#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "mirror/path/resync/internal.h"
#include "mirror/path/space.h"
#include "mirror/store/map.h"

#define BYTES_MAX (16u << 20) /* compared or copied at a time */
/*
 * While guests use the disk, there is only one read at a time, and a short one. If the disk has to
 * seek for it, a long read takes little more time. If the link or the other disk is slow, some more
 * batches are under way there.
 */
#define BATCHES_BUSY 8
#define LENGTH_BUSY PATH_GRAIN
#define SLOW_NS 2000000u
/*
 * A concurrent flush makes one short read slow, and a long read is slow on many disks. So only
 * several slow short reads in a row show that the disk seeks, and only for a while.
 */
#define SLOW_READS 8
#define LONG_READS 64
#define FAR_NS 1000000u
#define BUSY_NS 20000000u      /* a guest counts as busy for so long after a change */
#define BACKLOG_MAX (4u << 20) /* bytes in the link, before resync adds only a few */
#define WINDOW_MAX 1024	       /* frames in flight before resync adds no more */

static void wake(void *ctx)
{
	struct data_path *path = ctx;
	if (path->resync->source)
		path->resync->source->waiting = false;
	resync_step(path);
	path_pump(path);
}

static void leave_file(struct data_path *path, struct store_inode *inode)
{
	stream_note_gone(path, inode);
	store_unkeep(inode);
}

void resync_stop(struct data_path *path)
{
	struct resync_source *source = path->resync->source;
	path->resync->source = NULL;
	path->phase = RESYNC_NONE;
	pool_unwait(path->pool, wake, path);
	pace_stop(path);
	if (!source)
		return;
	store_map_free(source->map);
	for (uint32_t i = source->timed; i < source->files_len; i++)
		leave_file(path, source->files[i].inode);
	tree_read_free(&source->tree);
	free(source->files);
	free(source);
}

/*
 * Subtracts compared bytes from the file's remaining data, and returns how many count. What was
 * read may include holes, so the result is limited to what the file has left.
 */
static uint64_t take_data(struct resync_file *file, uint64_t bytes)
{
	bytes = bytes < file->data ? bytes : file->data;
	file->data -= bytes;
	return bytes;
}

static void count(struct data_path *path, struct path_op *batch)
{
	struct resync_source *source = path->resync->source;
	uint64_t bytes = take_data(&source->files[source->at], batch->length);
	if (batch_of(batch)->refused)
		source->refused += bytes;
	else
		speed_add(path, &source->speed, bytes);
}

static void count_repaired(struct data_path *path, uint64_t bytes)
{
	struct resync_source *source = path->resync->source;
	bytes = bytes < source->refused ? bytes : source->refused;
	source->refused -= bytes;
	if (bytes > 0)
		speed_add(path, &source->speed, bytes);
}

void resync_repaired(struct path_op *batch)
{
	if (batch->path->resync->source && batch->gen == batch->path->gen &&
	    !batch_of(batch)->refused)
		count_repaired(batch->path, batch->length);
}

/* The batch's range is the same on both hosts now, if the link was up until the end. */
static void note_done(struct data_path *path, struct path_op *batch)
{
	struct resync_source *source = path->resync->source;
	if (!path->connected || path->broken)
		return;
	source->begun[batch_of(batch)->number % BATCHES_MAX].done = true;
	while (source->begun_first < source->begun_next &&
	       source->begun[source->begun_first % BATCHES_MAX].done)
		source->begun_first++;
}

/* A range that surely differs is copied at once: comparing costs a round trip and a read there. */
static bool surely_differs(const struct resync_source *source, const struct store_inode *inode,
			   uint64_t pos)
{
	return source->by_map && source->map && store_map_is_sure(source->map, inode->ino, pos);
}

static void batch_ended(struct path_op *batch, bool data)
{
	struct data_path *path = batch->path;
	struct resync_source *source = path->resync->source;
	bool ours = batch->gen == path->gen && source;
	if (ours) {
		if (data)
			source->far = vt_boottime_ns() - batch->started_ns > FAR_NS;
		source->batches--;
		source->bytes -= data ? batch->length : 0;
		note_done(path, batch);
	}
	if (ours && data && source->at < source->files_len &&
	    source->files[source->at].inode == batch->inode)
		count(path, batch);
	path_op_free(batch);
	if (ours)
		ring_again(path->ring); /* the idle hook continues the resync */
}

static void data_done(struct path_op *batch)
{
	batch_ended(batch, true);
}

static void hole_done(struct path_op *batch)
{
	batch_ended(batch, false);
}

/* Moves to the next file. The running batches of the current one are counted in advance. */
static void next_file(struct data_path *path)
{
	struct resync_source *source = path->resync->source;
	speed_add(path, &source->speed, take_data(&source->files[source->at], UINT64_MAX));
	source->at++;
	source->pos = 0;
}

static bool is_busy(const struct data_path *path)
{
	return path->guest_count > 0 || vt_boottime_ns() - path->guest_ns < BUSY_NS;
}

void heads_note_read(struct heads *heads, uint64_t length, uint64_t took_ns)
{
	if (length > LENGTH_BUSY) {
		heads->long_left -= heads->long_left > 0;
		return;
	}
	heads->slow = took_ns > SLOW_NS ? heads->slow + 1 : 0;
	if (heads->slow == SLOW_READS)
		*heads = (struct heads){.long_left = LONG_READS};
}

static void was_read(struct path_op *batch)
{
	struct resync_source *source = batch->path->resync->source;
	if (batch->gen != batch->path->gen || !source)
		return;
	source->reads--;
	heads_note_read(&source->heads, batch->length, vt_boottime_ns() - batch->started_ns);
}

static void touch(struct resync_file *file)
{
	if (!file->touched)
		file->spacious = space_size_if_allocated(file->inode) > 0;
	file->touched = true;
}

/* Starts one batch, or moves to the next file. Returns false if that is not possible now. */
static bool start_batch(struct data_path *path)
{
	struct resync_source *source = path->resync->source;
	struct store_inode *inode = source->files[source->at].inode;
	uint64_t end, length = 0;
	if (!scope_next(path, inode, source->pos, &source->pos, &end)) {
		next_file(path);
		return true;
	}
	int plan = batch_plan_next(inode, source->pos, end, &length);
	if (plan < 0) /* the others can be copied meanwhile */
		repair_unread(path, inode, source->pos, REPAIR_TO_END - source->pos, plan);
	if (plan <= PLAN_END) {
		next_file(path);
		return true;
	}
	if (plan == PLAN_DATA && pace_holds(path))
		return false;
	if (plan == PLAN_DATA && length > LENGTH_BUSY && is_busy(path) &&
	    source->heads.long_left == 0)
		length = LENGTH_BUSY;
	struct pool_buf *buf = NULL;
	if (plan == PLAN_DATA)
		buf = pool_get_for(path->pool, length, false);
	if (plan == PLAN_DATA && !buf) {
		source->waiting = true;
		pool_wait(path->pool, wake, path);
		return false;
	}
	struct path_op *batch =
	    batch_new(path, inode, source->pos, length, plan == PLAN_DATA ? data_done : hole_done);
	if (!batch) {
		pool_put(buf);
		return false;
	}
	batch_of(batch)->number = source->begun_next++;
	source->begun[batch_of(batch)->number % BATCHES_MAX] =
	    (struct resync_place){.file = source->at, .pos = source->pos};
	/*
	 * If the file grows meanwhile, the stream carries that, so its last grain counts as done.
	 */
	source->pos = (source->pos + length + PATH_GRAIN - 1) & ~(uint64_t)(PATH_GRAIN - 1);
	source->batches++;
	touch(&source->files[source->at]);
	batch->buf = buf;
	if (buf) {
		batch->started_ns = vt_boottime_ns();
		batch_of(batch)->batch_read = was_read;
		source->reads++;
		source->bytes += length;
		batch_of(batch)->need =
		    surely_differs(source, inode, batch->offset) ? BATCH_NEED_ALL : 0;
		batch_hash(batch);
	} else {
		batch_hole(batch);
	}
	return true;
}

/* Guests' operations that a lost stream left unanswered are now on both hosts. */
static void carried_over(struct data_path *path)
{
	for (struct path_op *op = path->oldest_op; op; op = op->list_next)
		if (op->life.peer == PEER_LOST)
			path_transition(op, WRITE_RESYNCED);
}

static void flush_acked(struct path_op *op)
{
	struct data_path *path = op->path;
	bool good = op->gen == path->gen && !path_is_lost(op);
	if (good && op->peer_res < 0)
		path_break_stream(path, "the peer can't make its copy durable: %s",
				  strerror(-op->peer_res));
	path_op_free(op);
	if (!good || path->broken || !path->resync->source)
		return;
	if (path_repairing(path)) { /* a repair has come up; flush again after it */
		path->phase = RESYNC_COPY;
		return;
	}
	count_repaired(path, UINT64_MAX);
	speed_end(path, &path->resync->source->speed);
	resync_stop(path);
	carried_over(path);
	path_defer(path, PATH_EVENT_RESYNCED);
	path_finish_all(path);
}

static void finish(struct data_path *path)
{
	struct resync_source *source = path->resync->source;
	if (source->batches > 0 || path_repairing(path))
		return;
	uint64_t until_ns = vt_boottime_ns() + PATH_PIECE_NS;
	for (; source->timed < source->files_len; source->timed++) {
		struct store_inode *inode = source->files[source->timed].inode;
		if (path->next_seq - path->oldest_seq >= PATH_WINDOW_KEEP)
			return; /* acknowledgements make room */
		if (vt_boottime_ns() >= until_ns) {
			ring_again(path->ring);
			return;
		}
		if (source->files[source->timed].touched)
			resync_preallocate(path, inode);
		stream_note_times(path, inode);
		leave_file(path, inode);
	}
	if (stream_emit_plain(path, FRAME_FLUSH, 0, NULL, 0, flush_acked) == 0)
		path->phase = RESYNC_FLUSH;
}

static bool may_go_on(const struct data_path *path)
{
	const struct resync_source *source = path->resync->source;
	if (!source || source->waiting || path->broken || !path->connected)
		return false;
	uint32_t max_batches = BATCHES_MAX;
	if (is_busy(path))
		max_batches = source->far ? BATCHES_BUSY : 1;
	return source->batches < max_batches &&
	       (source->reads == 0 || max_batches == BATCHES_MAX) && source->bytes < BYTES_MAX &&
	       source->begun_next - source->begun_first < BATCHES_MAX &&
	       source->at < source->files_len && path->next_seq - path->oldest_seq < WINDOW_MAX &&
	       (source->batches < BATCHES_BUSY || link_backlog(path->link) < BACKLOG_MAX);
}

void resync_step(struct data_path *path)
{
	struct resync_source *source = path->resync->source;
	if (path->phase == RESYNC_TREE) {
		tree_read_step(path);
		return;
	}
	if (path->phase == RESYNC_SUM) {
		scope_sum(path);
		return;
	}
	if (!source || source->stepping || path->phase != RESYNC_COPY || !path->connected ||
	    path->broken)
		return;
	source->stepping = true;
	repair_step(path); /* comes first, because no stage begins until it has ended */
	stage_step(path);
	uint64_t until_ns = vt_boottime_ns() + PATH_PIECE_NS;
	while (may_go_on(path) && start_batch(path))
		if (vt_boottime_ns() >= until_ns) { /* many empty files */
			ring_again(path->ring);
			break;
		}
	source->stepping = false;
	if (source->at >= source->files_len)
		finish(path);
	path_pump(path);
}
