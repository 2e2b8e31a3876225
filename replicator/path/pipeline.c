// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The way of a changing operation: wait for those it overlaps (S3), wait while it is held (hold.c),
 * start (local I/O and frame at once; the order of starts is the order of the stream), wait for
 * disk and peer, answer. Nothing here calls itself through a chain of waiters: who may start goes
 * to a queue.
 */
#include <assert.h>

#include "path/internal.h"
#include "path/withhold.h"

void vd_queue_push(struct vd_queue *q, struct vd_op *op)
{
	op->queue_next = NULL;
	*q->tail = op;
	q->tail = &op->queue_next;
}

static struct vd_op *queue_pop(struct vd_queue *q)
{
	struct vd_op *op = q->head;
	if (op) {
		q->head = op->queue_next;
		if (!q->head)
			q->tail = &q->head;
	}
	return op;
}

static void ready(struct vd_op *op)
{
	vd_queue_push(vd_is_guest(op) ? &op->path->pipeline->held : &op->path->pipeline->ready, op);
}

static struct vd_op *op_of(struct rg_node *n)
{
	return (struct vd_op *)((char *)n - offsetof(struct vd_op, range));
}

static void node_ready(void *ctx, struct rg_node *n)
{
	(void)ctx;
	ready(op_of(n));
}

static void waits(struct vd_op *op, int blockers)
{
	assert(blockers >= 0); /* the table holds more than there can be operations in it */
	op->in_ranges = true;
	if (blockers == 0)
		ready(op);
}

void vd_wait_range(struct vd_op *op, uint64_t key, uint64_t offset, uint64_t length)
{
	waits(op, rg_add(&op->path->pipeline->ranges, &op->range, key, offset, length));
}

void vd_wait_all(struct vd_op *op)
{
	waits(op, rg_add_all(&op->path->pipeline->ranges, &op->range));
}

void vd_wait_none(struct vd_op *op)
{
	ready(op);
}

void vd_unrange(struct vd_op *op)
{
	if (!op->in_ranges)
		return;
	op->in_ranges = false;
	rg_remove(&op->path->pipeline->ranges, &op->range, node_ready, NULL);
}

bool vd_watch(struct vd_op *op)
{
	return rg_watch(&op->path->pipeline->ranges, &op->range, vd_key(op->inode), op->offset,
			op->length) >= 0;
}

bool vd_unwatch(struct vd_op *op)
{
	return rg_unwatch(&op->path->pipeline->ranges, &op->range);
}

void vd_each_in_ranges(struct vd_path *path, void (*visit)(const struct vd_op *op))
{
	for (uint32_t i = 0; i < path->pipeline->ranges.count; i++)
		visit(op_of(path->pipeline->ranges.entries[i].node));
}

static void unlink_guest(struct vd_op *op)
{
	struct vd_path *path = op->path;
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

static uint64_t sent_bytes(const struct vd_op *op)
{
	return op->frame == VF_WRITE ? op->length : 0;
}

static void end_guest(struct vd_op *op)
{
	struct vd_path *path = op->path;
	if (op->life.guest == GUEST_ANSWERED_EARLY) {
		path->pipeline->early--;
		path->pipeline->early_bytes -= sent_bytes(op);
	}
	path->hooks->ends(op);
	vd_take(op, op->life.local == LOCAL_WAITING ? WRITE_NEVER_STARTED : WRITE_ENDED);
	vd_unrange(op);
	unlink_guest(op);
	vd_op_free(op);
	vd_check_drained(path);
}

static void start(struct vd_op *op)
{
	if (op->life.guest == GUEST_GIVEN_UP) {
		end_guest(op);
		return;
	}
	if (vd_is_guest(op)) {
		if (!op->path->hooks->starts(op))
			return;
		vd_take(op, WRITE_STARTED);
	}
	op->started_ns = vt_boottime_ns();
	op->start(op);
}

void vd_pump(struct vd_path *path)
{
	if (path->pipeline->pumping)
		return;
	path->pipeline->pumping = true;
	while (path->pipeline->asides == 0 || !vs_crowded(path->store)) {
		struct vd_op *op = queue_pop(&path->pipeline->ready);
		if (!op && path->pipeline->held.head && vd_may_start(path->pipeline->held.head))
			op = queue_pop(&path->pipeline->held);
		if (!op)
			break;
		start(op);
	}
	path->pipeline->pumping = false;
}

void vd_guest_submit(struct vd_op *op)
{
	struct vd_path *path = op->path;
	vd_take(op, WRITE_SUBMITTED);
	op->arrival_ns = path->guest_ns = vt_boottime_ns();
	op->list_prev = path->pipeline->newest_op;
	if (path->pipeline->newest_op)
		path->pipeline->newest_op->list_next = op;
	else
		path->oldest_op = op;
	path->pipeline->newest_op = op;
	path->guest_count++;
	if (op->frame == VF_META)
		vd_wait_all(op);
	else if (op->frame == VF_FLUSH)
		vd_wait_none(op);
	else
		vd_wait_range(op, vd_key(op->inode), op->offset, op->length);
	vd_pump(path);
}

void vd_local_done(struct vd_op *op, int res)
{
	struct vd_path *path = op->path;
	vd_take(op, WRITE_WRITTEN);
	op->local_res = res;
	path->withheld -= vd_is_withheld(op);
	path->hooks->written(op);
	vd_unrange(op); /* the stream's order is fixed by now */
	vd_try_finish(op);
	vd_check_quiet(path);
	vd_pump(path);
}

void vd_try_finish(struct vd_op *op)
{
	struct vd_path *path = op->path;
	if (op->life.local != LOCAL_DONE || path->hooks->unfinished(op))
		return;
	if (!vd_is_answered(op)) {
		enum write_transition how;
		if (!vd_may_answer(op, &how))
			return;
		vd_take(op, how);
		if (op->life.guest == GUEST_ANSWERED_EARLY) {
			path->pipeline->early++;
			path->pipeline->early_bytes += sent_bytes(op);
		}
		path->hooks->answer(op, op->local_res < 0 ? -op->local_res : 0);
	}
	if (vd_may_end(op))
		end_guest(op);
}

void vd_finish_all(struct vd_path *path)
{
	bool fail = path->gate == VD_FAILED || path->gate == VD_READONLY;
	bool pumping = path->pipeline->pumping;
	struct vd_op *next;
	path->pipeline->pumping =
	    true; /* nothing starts, and so ends, under our feet: `next` stays */
	for (struct vd_op *op = path->oldest_op; op; op = next) {
		next = op->list_next;
		if (fail && !vd_is_answered(op)) {
			vd_take(op, WRITE_GIVEN_UP);
			path->hooks->answer(op, EIO);
		}
		vd_try_finish(op);
	}
	path->pipeline->pumping = pumping;
	vd_pump(path);
	vd_check_drained(path);
}

void vd_check_quiet(struct vd_path *path)
{
	if (path->running == 0)
		path->hooks->quiet(path);
}

void vd_check_drained(struct vd_path *path)
{
	/* A resync waits for them by itself. */
	bool repairing = path->role == VD_STREAM_SOURCE && path->connected && !path->broken &&
			 vd_repairing(path) && !vd_sync_running(path);
	if (repairing && path->pipeline->drain_done && path->gate == VD_FAILED) {
		/* A peer that has no space may not have any for ever: a resync is to settle it. */
		vd_broken(path, "the peer still lacks ranges that it had no space for");
		repairing = false;
	}
	if (path->pipeline->drain_done && path->guest_count == 0 && path->apply_count == 0 &&
	    !repairing)
		vd_defer(path, VD_EV_DRAIN);
}

void vd_drain(struct vd_path *path, void (*done)(void *ctx), void *ctx)
{
	path->pipeline->drain_done = done;
	path->pipeline->drain_ctx = ctx;
	vd_check_drained(path);
}

void vd_held_progress(const struct vd_path *path, struct vd_progress *out)
{
	const struct vd_op *held = path->oldest_op;
	while (held && vd_is_answered(held))
		held = held->list_next;
	out->held = path->guest_count - path->pipeline->early;
	out->oldest_ns = held ? held->arrival_ns : 0;
}
