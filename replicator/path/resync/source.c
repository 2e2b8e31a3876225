// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The source's half of a resync, after the tree: each file's content by hashes, while guests go on.
 * It holds back when guests or the link are busy.
 */
#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "path/resync/internal.h"
#include "path/space.h"
#include "store/map.h"

#define BYTES_MAX (16u << 20) /* compared or copied at a time */
/*
 * While guests use the disk, one read at a time, and a short one. Where a disk has to move its
 * heads for it, a long one takes little more time. If the link or the other disk takes long, some
 * more batches are under way there.
 */
#define BATCHES_BUSY 8
#define LENGTH_BUSY VD_GRAIN
#define SLOW_NS 2000000u
/* A flush beside it makes one short read slow, and a long one is slow on many disks: only several
 * short ones in a row tell, and only for a while. */
#define SLOW_READS 8
#define LONG_READS 64
#define FAR_NS 1000000u
#define BUSY_NS 20000000u      /* a guest comes back soon */
#define BACKLOG_MAX (4u << 20) /* bytes in the link, before resync adds only a few */
#define WINDOW_MAX 1024	       /* frames in flight before resync adds no more */

static void sync_wake(void *ctx)
{
	struct vd_path *path = ctx;
	if (path->resync->source)
		path->resync->source->waiting = false;
	vd_sync_step(path);
	vd_pump(path);
}

static void leave_file(struct vd_path *path, struct vs_inode *inode)
{
	vd_note_gone(path, inode);
	vs_unkeep(inode);
}

void vd_sync_stop(struct vd_path *path)
{
	struct vd_sync *sync = path->resync->source;
	path->resync->source = NULL;
	path->phase = VD_PHASE_NONE;
	vp_unwait(path->pool, sync_wake, path);
	vd_pace_stop(path);
	if (!sync)
		return;
	vs_map_free(sync->map);
	for (uint32_t i = sync->timed; i < sync->files_len; i++)
		leave_file(path, sync->files[i].inode);
	vd_tree_read_free(&sync->tree);
	free(sync->files);
	free(sync);
}

/* Data of a file was compared. There may be holes in what was read: never more than it has. */
static uint64_t take_data(struct vd_sync_file *file, uint64_t bytes)
{
	bytes = bytes < file->data ? bytes : file->data;
	file->data -= bytes;
	return bytes;
}

static void count(struct vd_path *path, struct vd_op *batch)
{
	struct vd_sync *sync = path->resync->source;
	uint64_t bytes = take_data(&sync->files[sync->at], batch->length);
	if (vd_batch_of(batch)->refused)
		sync->refused += bytes;
	else
		vd_speed_add(path, &sync->speed, bytes);
}

static void count_repaired(struct vd_path *path, uint64_t bytes)
{
	struct vd_sync *sync = path->resync->source;
	bytes = bytes < sync->refused ? bytes : sync->refused;
	sync->refused -= bytes;
	if (bytes > 0)
		vd_speed_add(path, &sync->speed, bytes);
}

void vd_sync_repaired(struct vd_op *batch)
{
	if (batch->path->resync->source && batch->gen == batch->path->gen &&
	    !vd_batch_of(batch)->refused)
		count_repaired(batch->path, batch->length);
}

/* It is the same on both hosts now, if the link was there until the end. */
static void note_done(struct vd_path *path, struct vd_op *batch)
{
	struct vd_sync *sync = path->resync->source;
	if (!path->connected || path->broken)
		return;
	sync->begun[vd_batch_of(batch)->number % VD_BATCHES_MOST].done = true;
	while (sync->begun_first < sync->begun_next &&
	       sync->begun[sync->begun_first % VD_BATCHES_MOST].done)
		sync->begun_first++;
}

/* To ask takes a round trip, and a read there. */
static bool surely_differs(const struct vd_sync *sync, const struct vs_inode *inode, uint64_t pos)
{
	return sync->by_map && sync->map && vs_map_is_sure(sync->map, inode->ino, pos);
}

static void batch_ended(struct vd_op *batch, bool data)
{
	struct vd_path *path = batch->path;
	struct vd_sync *sync = path->resync->source;
	bool ours = batch->gen == path->gen && sync;
	if (ours) {
		if (data)
			sync->far = vt_boottime_ns() - batch->started_ns > FAR_NS;
		sync->batches--;
		sync->bytes -= data ? batch->length : 0;
		note_done(path, batch);
	}
	if (ours && data && sync->at < sync->files_len &&
	    sync->files[sync->at].inode == batch->inode)
		count(path, batch);
	vd_op_free(batch);
	if (ours)
		vr_again(path->ring); /* the idle hook goes on */
}

static void data_done(struct vd_op *batch)
{
	batch_ended(batch, true);
}

static void hole_done(struct vd_op *batch)
{
	batch_ended(batch, false);
}

/* The last batches of the one before are counted in advance. */
static void next_file(struct vd_path *path)
{
	struct vd_sync *sync = path->resync->source;
	vd_speed_add(path, &sync->speed, take_data(&sync->files[sync->at], UINT64_MAX));
	sync->at++;
	sync->pos = 0;
}

static bool is_busy(const struct vd_path *path)
{
	return path->guest_count > 0 || vt_boottime_ns() - path->guest_ns < BUSY_NS;
}

void vd_note_read(struct vd_heads *heads, uint64_t length, uint64_t took_ns)
{
	if (length > LENGTH_BUSY) {
		heads->long_left -= heads->long_left > 0;
		return;
	}
	heads->slow = took_ns > SLOW_NS ? heads->slow + 1 : 0;
	if (heads->slow == SLOW_READS)
		*heads = (struct vd_heads){.long_left = LONG_READS};
}

static void was_read(struct vd_op *batch)
{
	struct vd_sync *sync = batch->path->resync->source;
	if (batch->gen != batch->path->gen || !sync)
		return;
	sync->reads--;
	vd_note_read(&sync->heads, batch->length, vt_boottime_ns() - batch->started_ns);
}

static void touch(struct vd_sync_file *file)
{
	if (!file->touched)
		file->spacious = vd_space_all(file->inode) > 0;
	file->touched = true;
}

/* Starts one batch. False: not now. */
static bool start_batch(struct vd_path *path)
{
	struct vd_sync *sync = path->resync->source;
	struct vs_inode *inode = sync->files[sync->at].inode;
	uint64_t end, length = 0;
	if (!vd_named_next(path, inode, sync->pos, &sync->pos, &end)) {
		next_file(path);
		return true;
	}
	int plan = vd_plan_next(inode, sync->pos, end, &length);
	if (plan < 0) /* the others can be copied meanwhile */
		vd_unread(path, inode, sync->pos, VD_TO_END - sync->pos, plan);
	if (plan <= VD_PLAN_END) {
		next_file(path);
		return true;
	}
	if (plan == VD_PLAN_DATA && vd_pace_holds(path))
		return false;
	if (plan == VD_PLAN_DATA && length > LENGTH_BUSY && is_busy(path) &&
	    sync->heads.long_left == 0)
		length = LENGTH_BUSY;
	struct vp_buf *buf = plan == VD_PLAN_DATA ? vp_get_for(path->pool, length, false) : NULL;
	if (plan == VD_PLAN_DATA && !buf) {
		sync->waiting = true;
		vp_wait(path->pool, sync_wake, path);
		return false;
	}
	struct vd_op *batch = vd_batch_new(path, inode, sync->pos, length,
					   plan == VD_PLAN_DATA ? data_done : hole_done);
	if (!batch) {
		vp_put(buf);
		return false;
	}
	vd_batch_of(batch)->number = sync->begun_next++;
	sync->begun[vd_batch_of(batch)->number % VD_BATCHES_MOST] =
	    (struct vd_sync_place){.file = sync->at, .pos = sync->pos};
	/* A file that grows meanwhile does so in the stream: what was its end is done with. */
	sync->pos = (sync->pos + length + VD_GRAIN - 1) & ~(uint64_t)(VD_GRAIN - 1);
	sync->batches++;
	touch(&sync->files[sync->at]);
	batch->buf = buf;
	if (buf) {
		batch->started_ns = vt_boottime_ns();
		vd_batch_of(batch)->batch_read = was_read;
		sync->reads++;
		sync->bytes += length;
		vd_batch_of(batch)->need =
		    surely_differs(sync, inode, batch->offset) ? VD_NEED_ALL : 0;
		vd_batch_hash(batch);
	} else {
		vd_batch_hole(batch);
	}
	return true;
}

/* Guests' operations that a lost stream left unanswered are now on both hosts. */
static void carried_over(struct vd_path *path)
{
	for (struct vd_op *op = path->oldest_op; op; op = op->list_next)
		if (op->life.peer == PEER_LOST)
			vd_take(op, WRITE_RESYNCED);
}

static void flush_acked(struct vd_op *op)
{
	struct vd_path *path = op->path;
	bool good = op->gen == path->gen && !vd_is_lost(op);
	if (good && op->peer_res < 0)
		vd_broken(path, "the peer can't make its copy durable: %s",
			  strerror(-op->peer_res));
	vd_op_free(op);
	if (!good || path->broken || !path->resync->source)
		return;
	if (vd_repairing(path)) { /* something came up: again after it */
		path->phase = VD_PHASE_COPY;
		return;
	}
	count_repaired(path, UINT64_MAX);
	vd_speed_end(path, &path->resync->source->speed);
	vd_sync_stop(path);
	carried_over(path);
	vd_defer(path, VD_EV_SYNC_DONE);
	vd_finish_all(path);
}

static void finish_sync(struct vd_path *path)
{
	struct vd_sync *sync = path->resync->source;
	if (sync->batches > 0 || vd_repairing(path))
		return;
	uint64_t until_ns = vt_boottime_ns() + VD_PIECE_NS;
	for (; sync->timed < sync->files_len; sync->timed++) {
		struct vs_inode *inode = sync->files[sync->timed].inode;
		if (path->next_seq - path->oldest_seq >= VD_WINDOW_KEEP)
			return; /* acknowledgements make room */
		if (vt_boottime_ns() >= until_ns) {
			vr_again(path->ring);
			return;
		}
		if (sync->files[sync->timed].touched)
			vd_space_keep(path, inode);
		if (inode->opens == 0)
			vd_note_times(path, inode);
		leave_file(path, inode);
	}
	if (vd_emit_plain(path, VF_FLUSH, 0, NULL, 0, flush_acked) == 0)
		path->phase = VD_PHASE_FLUSH;
}

static bool may_go_on(const struct vd_path *path)
{
	const struct vd_sync *sync = path->resync->source;
	if (!sync || sync->waiting || path->broken || !path->connected)
		return false;
	uint32_t most = !is_busy(path) ? VD_BATCHES_MOST : sync->far ? BATCHES_BUSY : 1;
	return sync->batches < most && (sync->reads == 0 || most == VD_BATCHES_MOST) &&
	       sync->bytes < BYTES_MAX && sync->begun_next - sync->begun_first < VD_BATCHES_MOST &&
	       sync->at < sync->files_len && path->next_seq - path->oldest_seq < WINDOW_MAX &&
	       (sync->batches < BATCHES_BUSY || vl_backlog(path->link) < BACKLOG_MAX);
}

void vd_sync_step(struct vd_path *path)
{
	struct vd_sync *sync = path->resync->source;
	if (path->phase == VD_PHASE_TREE) {
		vd_tree_read_step(path);
		return;
	}
	if (path->phase == VD_PHASE_SUM) {
		vd_named_sum(path);
		return;
	}
	if (!sync || sync->stepping || path->phase != VD_PHASE_COPY || !path->connected ||
	    path->broken)
		return;
	sync->stepping = true;
	vd_repair_step(path); /* first: no stage begins until it has ended */
	vd_stage_step(path);
	uint64_t until_ns = vt_boottime_ns() + VD_PIECE_NS;
	while (may_go_on(path) && start_batch(path))
		if (vt_boottime_ns() >= until_ns) { /* many empty files */
			vr_again(path->ring);
			break;
		}
	sync->stepping = false;
	if (sync->at >= sync->files_len)
		finish_sync(path);
	vd_pump(path);
}
