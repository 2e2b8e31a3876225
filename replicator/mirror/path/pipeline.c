// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The stages of a changing operation. It waits for the operations that it overlaps (S3), and while
 * it is held (hold.c). Then its local I/O and its frame start together, so the order of starts is
 * the order of the stream. It waits for disk and peer, and is answered. Operations that may start
 * go to a queue, so that a chain of waiters causes no recursion.
 */
#include <assert.h>

#include "mirror/path/internal.h"
#include "mirror/path/withhold.h"

void path_queue_push(struct path_queue *q, struct path_op *op)
{
	op->queue_next = NULL;
	*q->tail = op;
	q->tail = &op->queue_next;
}

struct path_op *path_queue_pop(struct path_queue *q)
{
	struct path_op *op = q->head;
	if (op) {
		q->head = op->queue_next;
		if (!q->head)
			q->tail = &q->head;
	}
	return op;
}

static void ready(struct path_op *op)
{
	path_queue_push(path_is_guest(op) ? &op->path->pipeline->held : &op->path->pipeline->ready,
			op);
}

static struct path_op *op_of(struct range_node *n)
{
	return (struct path_op *)((char *)n - offsetof(struct path_op, range));
}

static void node_ready(void *, struct range_node *n)
{
	ready(op_of(n));
}

static void waits(struct path_op *op, int blockers)
{
	assert(blockers >= 0); /* the table holds more than there can be operations in it */
	op->in_ranges = true;
	if (blockers == 0)
		ready(op);
}

void path_wait_range(struct path_op *op, uint64_t key, uint64_t offset, uint64_t length)
{
	waits(op, range_add(&op->path->pipeline->ranges, &op->range, key, offset, length));
}

void path_wait_all(struct path_op *op)
{
	waits(op, range_add_all(&op->path->pipeline->ranges, &op->range));
}

void path_queue_ready(struct path_op *op)
{
	ready(op);
}

void path_release_range(struct path_op *op)
{
	if (!op->in_ranges)
		return;
	op->in_ranges = false;
	range_remove(&op->path->pipeline->ranges, &op->range, node_ready, NULL);
}

bool path_track(struct path_op *op)
{
	return range_track(&op->path->pipeline->ranges, &op->range, path_key(op->inode), op->offset,
			   op->length) >= 0;
}

bool path_untrack(struct path_op *op)
{
	return range_untrack(&op->path->pipeline->ranges, &op->range);
}

void path_each_in_ranges(struct data_path *path, void (*visit)(const struct path_op *op))
{
	for (uint32_t i = 0; i < path->pipeline->ranges.count; i++)
		visit(op_of(path->pipeline->ranges.entries[i].node));
}

static void unlink_guest(struct path_op *op)
{
	struct data_path *path = op->path;
	if (op->list_prev)
		op->list_prev->list_next = op->list_next;
	else
		path->oldest_op = op->list_next;
	if (op->list_next)
		op->list_next->list_prev = op->list_prev;
	else
		path->pipeline->newest_op = op->list_prev;
	path->guest_count--;
}

static uint64_t sent_bytes(const struct path_op *op)
{
	return op->frame == FRAME_WRITE ? op->length : 0;
}

static void end_guest(struct path_op *op)
{
	struct data_path *path = op->path;
	if (op->life.guest == GUEST_ANSWERED_EARLY) {
		path->pipeline->early--;
		path->pipeline->early_bytes -= sent_bytes(op);
	}
	path->hooks->ends(op);
	path_transition(op, op->life.local == LOCAL_WAITING ? WRITE_NEVER_STARTED : WRITE_ENDED);
	path_release_range(op);
	unlink_guest(op);
	path_op_free(op);
	path_check_drained(path);
}

static void start(struct path_op *op)
{
	if (op->life.guest == GUEST_GIVEN_UP) {
		end_guest(op);
		return;
	}
	if (path_is_guest(op)) {
		if (!op->path->hooks->starts(op))
			return;
		path_transition(op, WRITE_STARTED);
	}
	op->started_ns = vt_boottime_ns();
	op->start(op);
}

void path_pump(struct data_path *path)
{
	if (path->pipeline->pumping)
		return;
	path->pipeline->pumping = true;
	while (path->pipeline->asides == 0 || !store_crowded(path->store)) {
		struct path_op *op = path_queue_pop(&path->pipeline->ready);
		if (!op && path->pipeline->held.head && hold_may_start(path->pipeline->held.head))
			op = path_queue_pop(&path->pipeline->held);
		if (!op)
			break;
		start(op);
	}
	path->pipeline->pumping = false;
}

static void hand_back_if_due(struct path_op *op)
{
	if (!hold_hands_back(op))
		return;
	path_transition(op, WRITE_HANDED_BACK);
	op->path->hooks->answer(op, ENOSPC);
}

void path_guest_submit(struct path_op *op)
{
	struct data_path *path = op->path;
	path_transition(op, WRITE_SUBMITTED);
	op->arrival_ns = path->guest_ns = vt_boottime_ns();
	op->list_prev = path->pipeline->newest_op;
	if (path->pipeline->newest_op)
		path->pipeline->newest_op->list_next = op;
	else
		path->oldest_op = op;
	path->pipeline->newest_op = op;
	path->guest_count++;
	hand_back_if_due(op);
	if (op->frame == FRAME_META)
		path_wait_all(op);
	else if (op->frame == FRAME_FLUSH)
		path_queue_ready(op);
	else
		path_wait_range(op, path_key(op->inode), op->offset, op->length);
	path_pump(path);
}

void path_local_done(struct path_op *op, int res)
{
	struct data_path *path = op->path;
	path_transition(op, WRITE_WRITTEN);
	op->local_res = res;
	path->withheld -= path_is_withheld(op);
	path->hooks->written(op);
	path_release_range(op); /* the stream's order is fixed by now */
	path_try_finish(op);
	path_check_quiet(path);
	path_pump(path);
}

void path_try_finish(struct path_op *op)
{
	struct data_path *path = op->path;
	hand_back_if_due(op);
	if (op->life.local != LOCAL_DONE || path->hooks->unfinished(op))
		return;
	if (!path_is_answered(op)) {
		enum write_transition how;
		if (!hold_may_answer(op, &how))
			return;
		path_transition(op, how);
		if (op->life.guest == GUEST_ANSWERED_EARLY) {
			path->pipeline->early++;
			path->pipeline->early_bytes += sent_bytes(op);
		}
		path->hooks->answer(op, op->local_res < 0 ? -op->local_res : 0);
	}
	if (hold_may_end(op))
		end_guest(op);
}

void path_finish_all(struct data_path *path)
{
	bool fail = path->policy == PATH_FAILED || path->policy == PATH_READONLY;
	bool pumping = path->pipeline->pumping;
	struct path_op *next;
	/* Nothing may start, and so end, during the loop, or `next` could become invalid. */
	path->pipeline->pumping = true;
	for (struct path_op *op = path->oldest_op; op; op = next) {
		next = op->list_next;
		if (fail && !path_is_answered(op)) {
			path_transition(op, WRITE_GIVEN_UP);
			path->hooks->answer(op, EIO);
		}
		path_try_finish(op);
	}
	path->pipeline->pumping = pumping;
	path_pump(path);
	path_check_drained(path);
}

void path_check_quiet(struct data_path *path)
{
	if (path->running == 0)
		path->hooks->quiet(path);
}

void path_check_drained(struct data_path *path)
{
	/* A resync waits for its repairs by itself. */
	bool repairing = path->role == STREAM_SOURCE && path->connected && !path->broken &&
			 path_repairing(path) && !path_resyncing(path);
	if (repairing && path->pipeline->drain_done && path->policy == PATH_FAILED) {
		/* A peer without space may never get any, so the repairs are left to a resync. */
		path_break_stream(path, "the peer still lacks ranges that it had no space for");
		repairing = false;
	}
	if (path->pipeline->drain_done && path->guest_count == 0 && path->apply_count == 0 &&
	    !repairing)
		path_defer(path, PATH_EVENT_DRAIN);
}

void path_drain(struct data_path *path, void (*done)(void *ctx), void *ctx)
{
	path->pipeline->drain_done = done;
	path->pipeline->drain_ctx = ctx;
	path_check_drained(path);
}

void path_held_progress(const struct data_path *path, struct path_progress *out)
{
	const struct path_op *held = path->oldest_op;
	while (held && path_is_answered(held))
		held = held->list_next;
	out->held = path->guest_count - path->pipeline->early;
	out->oldest_ns = held ? held->arrival_ns : 0;
}
