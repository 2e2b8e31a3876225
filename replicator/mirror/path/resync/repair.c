// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Repairs what the target lacks, because it had no space or because this host could not read the
 * data. Each file has one range, which is copied from this host every second (less often after a
 * read error) until that succeeds. The memory is bounded: further ranges of a file widen its one
 * range, and a map records which grains of it have failed. During a resync a repair is a part of
 * it: it sends only what differs, keeps to the rate limit, and counts as progress.
 */
#include <errno.h>
#include <string.h>

#include "mirror/path/resync/internal.h"
#include "mirror/path/withhold.h"
#include "mirror/store/map.h"

/* A drive may try for seconds to read a bad sector, and everybody waits for it meanwhile. */
#define UNREAD_AGAIN_NS 600000000000u
#define RETRY_NS 1000000000u	/* between tries of what failed for lack of space */
#define FAILED_RECORDS 65536u	/* regions of 4 MiB; with more, everything counts as failed */
#define STAGE_RANGES_MAX 65536u /* separate ranges of a stage: the guest waits meanwhile */

static void arm(struct data_path *path);

static bool can_repair(const struct data_path *path, const struct store_inode *inode)
{
	bool source = path->role == STREAM_SOURCE || path->role == STREAM_STARTING;
	return inode->id && source && !path->closing;
}

static void widen(struct data_path *path, struct store_inode *inode, uint64_t start, uint64_t end,
		  uint64_t after_ns)
{
	if (!inode->in_repair || inode->repair_after_ns < after_ns)
		inode->repair_after_ns = after_ns;
	if (inode->in_repair) {
		inode->repair_start = start < inode->repair_start ? start : inode->repair_start;
		inode->repair_end = end > inode->repair_end ? end : inode->repair_end;
		return;
	}
	inode->in_repair = true;
	path->repairs_due++;
	inode->repair_start = start;
	inode->repair_end = end;
	inode->repair_next = path->resync->repairs.waiting;
	path->resync->repairs.waiting = inode;
	store_keep(inode);
	arm(path);
}

static void add(struct data_path *path, struct store_inode *inode, uint64_t offset, uint64_t length,
		uint64_t after_ns)
{
	uint64_t start = offset & ~(uint64_t)(PATH_GRAIN - 1), end = offset + length;
	if (!can_repair(path, inode))
		return;
	changes_differ(path, inode, start, end - start); /* in case the stream ends first */
	if (!path_repairing(path)) /* a map that began later would not know of all */
		path->resync->repairs.failed = store_map_new(0, 0, FAILED_RECORDS);
	if (path->resync->repairs.failed)
		store_map_add_exact(path->resync->repairs.failed, inode->ino, start, end);
	widen(path, inode, start, end, after_ns);
}

/* Narrows [*start, *end) to its first part that has failed. Returns false if no part has. */
static bool first_failed(const struct data_path *path, const struct store_inode *inode,
			 uint64_t *start, uint64_t *end)
{
	uint64_t from = *start, to = *end;
	if ((path->resync->repairs.failed &&
	     !store_map_next(path->resync->repairs.failed, inode->ino, *start, &from, &to)) ||
	    from >= *end)
		return false;
	*start = from;
	*end = to < *end ? to : *end;
	return true;
}

bool repair_is_due(const struct data_path *path, const struct store_inode *inode, uint64_t offset)
{
	return path_repairing(path) &&
	       first_failed(path, inode, &offset, &(uint64_t){offset + PATH_BLOCK});
}

static void nothing_is_left(struct data_path *path)
{
	path->resync->repairs.unread_text[0] = 0;
	store_map_free(path->resync->repairs.failed);
	path->resync->repairs.failed = NULL;
}

void repair_range(struct data_path *path, struct store_inode *inode, uint64_t offset,
		  uint64_t length)
{
	add(path, inode, offset, length, 0);
}

/*
 * If one host has the bytes and the other may not, this host's count. If both refused the operation
 * as invalid or unsupported, neither has written anything.
 */
void repair_if_unequal(struct path_op *op)
{
	bool data = op->frame == FRAME_WRITE || op->frame == FRAME_ZERO;
	bool neither = op->local_res == op->peer_res &&
		       (op->local_res == -EINVAL || op->local_res == -EOPNOTSUPP);
	if (data && op->life.peer == PEER_CONFIRMED && !neither &&
	    (op->local_res < 0 || op->peer_res < 0))
		repair_range(op->path, op->inode, op->offset, op->length);
}

void repair_unread(struct data_path *path, struct store_inode *inode, uint64_t offset,
		   uint64_t length, int res)
{
	bool alone = path->policy == PATH_SOLO || path_resyncing(path);
	bool later = alone && !path_is_shortage(res);
	path_read_failed(path, inode, offset, length, res, UNREAD_PEER_LACKS);
	if (!alone && path_unreadable(res))
		path_break_stream(path, "this host cannot read what the peer lacks");
	add(path, inode, offset, length, later ? vt_boottime_ns() + UNREAD_AGAIN_NS : 0);
	if (later)
		path_describe_unread(path, inode, offset, length, res,
				     path->resync->repairs.unread_text);
}

static struct store_inode *take(struct data_path *path, struct store_inode **list)
{
	struct store_inode *inode = *list;
	if (inode) {
		*list = inode->repair_next;
		inode->repair_next = NULL;
		inode->in_repair = false;
		path->repairs_due--;
	}
	return inode;
}

static void mark_all(struct data_path *path, const struct store_inode *list)
{
	for (uint32_t ranges = 0; list; list = list->repair_next) {
		for (uint64_t start = list->repair_start, end; start < list->repair_end;
		     start = end) {
			end = list->repair_end;
			if (ranges++ >= STAGE_RANGES_MAX || first_failed(path, list, &start, &end))
				changes_differ(path, list, start, end - start);
		}
	}
}

void repair_mark_dirty(struct data_path *path)
{
	mark_all(path, path->resync->repairs.waiting);
	mark_all(path, path->resync->repairs.round);
}

void repair_forget(struct data_path *path)
{
	nothing_is_left(path);
	for (struct store_inode *i = take(path, &path->resync->repairs.waiting); i;
	     i = take(path, &path->resync->repairs.waiting))
		store_unkeep(i);
	for (struct store_inode *i = take(path, &path->resync->repairs.round); i;
	     i = take(path, &path->resync->repairs.round))
		store_unkeep(i);
	repair_step(path); /* ends a repair that waits for the rate limit */
}

/* A running repair is a job, which has [job->offset, job->length) of job->inode left to do. */
static void next_piece(struct path_op *job);
static void run_one(struct data_path *path);

/*
 * Returns true if the repair compares before it copies, and gives up its round at a failure. In a
 * resync a whole image may have failed, and all that is overwritten takes space in the older copy.
 */
static bool is_sparing(const struct data_path *path, const struct store_inode *inode)
{
	return inode->repair_after_ns != 0 || path_resyncing(path);
}

/* Leaves the rest of the job for the next round. It is dirty in the maps already. */
static void put_off(const struct path_op *job)
{
	if (can_repair(job->path, job->inode))
		widen(job->path, job->inode, job->offset, job->length, 0);
}

static void job_end(struct path_op *job)
{
	struct data_path *path = job->path;
	if (job->gen == path->gen)
		withheld_repaired(path, job->inode);
	path_op_free(job);
	run_one(path); /* the next of this round; what failed again is for the next round */
	path->resync->repairs.running--;
	path->repairs_due--;
	if (path->resync->repairs.waiting || path->resync->repairs.round)
		arm(path);
	if (!path_repairing(path))
		nothing_is_left(path);
	path_check_drained(path);
}

static void piece_done(struct path_op *batch)
{
	struct path_op *job = batch->owner;
	resync_repaired(batch);
	path_op_free(batch);
	next_piece(job);
}

static void next_piece(struct path_op *job)
{
	struct data_path *path = job->path;
	uint64_t length = 0, end = job->length;
	bool live = job->gen == path->gen && path->connected && !path->broken;
	if (live && path_resyncing(path) && pace_holds(path)) {
		path->resync->repairs.held = job;
		return;
	}
	bool more = live && first_failed(path, job->inode, &job->offset, &end);
	int plan = PLAN_END;
	if (more)
		plan = batch_plan_next(job->inode, job->offset, end, &length);
	struct path_op *batch = NULL;
	if (plan < 0 && !path_is_shortage(plan)) {
		repair_unread(path, job->inode, job->offset, job->length - job->offset, plan);
		plan = PLAN_END;
	}
	if (plan > PLAN_END && job->inode->in_repair && is_sparing(path, job->inode)) {
		/* The file has just failed again, so the rest waits as well. */
		put_off(job);
		plan = PLAN_END;
	}
	if (plan > PLAN_END)
		batch = batch_new(path, job->inode, job->offset, length, piece_done);
	if (!batch) {
		if (plan != PLAN_END)
			put_off(job);
		job_end(job);
		return;
	}
	batch->owner = job;
	/*
	 * If the file grows meanwhile, the stream carries that, so its last grain counts as done.
	 */
	job->offset += (length + PATH_GRAIN - 1) & ~(uint64_t)(PATH_GRAIN - 1);
	/* Much of the range may be on the target by now, so it is compared if a buffer is free. */
	if (batch_of(job)->compares && plan == PLAN_DATA)
		batch->buf = pool_get(path->pool, false);
	if (plan == PLAN_HOLE) {
		batch_hole(batch);
	} else if (batch->buf) {
		batch_hash(batch);
	} else {
		batch_of(batch)->need = BATCH_NEED_ALL;
		batch_copy(batch);
	}
}

void repair_step(struct data_path *path)
{
	struct path_op *job = path->resync->repairs.held;
	path->resync->repairs.held = NULL;
	if (job)
		next_piece(job);
}

static void size_acked(struct path_op *job)
{
	if (path_no_space(job->peer_res))
		put_off(job);
	else if (job->peer_res < 0 && !path_is_lost(job))
		path_break_stream(job->path, "the peer failed to set a size: %s",
				  strerror(-job->peer_res));
	job->seq = 0;
	job->on_ack = NULL;
	if (path_is_lost(job) || job->peer_res < 0)
		job_end(job);
	else
		next_piece(job);
}

/* Nothing else runs, so the file's size here is the result of the stream up to this point. */
static void size_start(struct path_op *job)
{
	struct stat st;
	bool live = job->gen == job->path->gen && job->path->connected;
	if (live && !path_window_room(job->path, 0)) {
		put_off(job);
	} else if (live && store_stat(job->inode, &st) == 0 && st.st_nlink > 0) {
		job->frame = FRAME_META;
		job->meta = (struct metaop_op){.kind = METAOP_SETATTR,
					       .flags = METAOP_SET_SIZE,
					       .file = job->inode->id,
					       .size = (uint64_t)st.st_size};
		job->on_ack = size_acked;
		job->inode->timed = true; /* this changes the file's time on the target */
		stream_emit(job);
	}
	path_release_range(job);
	if (!job->seq)
		job_end(job);
}

static void run_one(struct data_path *path)
{
	if (!path->resync->repairs.round)
		return;
	struct path_op *job = path_op_get(path);
	if (!job)
		return;
	struct store_inode *inode = take(path, &path->resync->repairs.round);
	job->inode = store_ref(inode);
	store_unkeep(inode);
	job->offset = inode->repair_start;
	job->length = inode->repair_end;
	batch_of(job)->compares = is_sparing(path, inode);
	job->start = size_start;
	path->resync->repairs.running++;
	path->repairs_due++;
	path_wait_all(job);
}

/* Begins a round with all waiting files whose time has come. */
static void begin_round(struct data_path *path)
{
	uint64_t now = vt_boottime_ns();
	struct store_inode *next, *inode = path->resync->repairs.waiting;
	path->resync->repairs.waiting = NULL;
	for (; inode; inode = next) {
		next = inode->repair_next;
		struct store_inode **list = now < inode->repair_after_ns
						? &path->resync->repairs.waiting
						: &path->resync->repairs.round;
		inode->repair_next = *list;
		*list = inode;
	}
}

static void fire(struct ring_timer *t)
{
	struct data_path *path =
	    ((struct resync *)((char *)t - offsetof(struct resync, repairs.timer)))->path;
	if (!path->connected || path->broken || path->resync->repairs.running > 0 ||
	    path_withholds(path)) {
		if (path->resync->repairs.waiting || path->resync->repairs.round)
			arm(path);
		return;
	}
	if (!path->resync->repairs.round)
		begin_round(path);
	run_one(path);
	if ((path->resync->repairs.waiting || path->resync->repairs.round) &&
	    path->resync->repairs.running == 0)
		arm(path);
	path_pump(path);
}

static void arm(struct data_path *path)
{
	if (path->resync->repairs.timer.at_ns || path->closing)
		return;
	path->resync->repairs.timer.fire = fire;
	ring_timer_arm(path->ring, &path->resync->repairs.timer, vt_boottime_ns() + RETRY_NS);
}
