// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The way of a changing operation: wait for those it overlaps (S3), wait for the gate, start (local
 * I/O and frame at once; the order of starts is the order of the stream), wait for disk and peer,
 * answer. Nothing here calls itself through a chain of waiters: who may start goes to a queue.
 */
#include <assert.h>
#include <errno.h>
#include <string.h>

#include "path/changes/internal.h"
#include "path/pipeline.h"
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
	vd_queue_push(op->gated ? &op->path->gated : &op->path->open, op);
}

static void node_ready(void *ctx, struct rg_node *n)
{
	(void)ctx;
	ready((struct vd_op *)((char *)n - offsetof(struct vd_op, range)));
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
	waits(op, rg_add(&op->path->ranges, &op->range, key, offset, length));
}

void vd_wait_all(struct vd_op *op)
{
	waits(op, rg_add_all(&op->path->ranges, &op->range));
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
	rg_remove(&op->path->ranges, &op->range, node_ready, NULL);
}

#define BACKLOG_MAX (16u << 20)

/* What waits in the link is in memory twice. In mode async, the lag has a bound of its own. */
static bool link_is_full(const struct vd_path *path)
{
	return path->connected && vl_backlog(path->link) > BACKLOG_MAX && !vd_lag_is_on(path);
}

/* The gate: nothing of the guest starts when frozen, nor in a pair without a stream (S1). */
static bool may_start(const struct vd_path *path, const struct vd_op *op)
{
	if (op->answered || (vd_is_content(op) && vd_withholds(path)))
		return true;
	if (path->stream == VD_STREAM_STARTING)
		return false; /* the tree comes first, and that waits for what runs */
	if (path->gate != VD_SOLO && !(path->gate == VD_PAIR && vd_stream_live(path)))
		return false;
	return !vd_stream_live(path) ||
	       (vd_window_room(path, VD_WINDOW_KEEP) && !link_is_full(path));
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
		path->newest_op = op->list_prev;
	path->guest_count--;
}

static uint64_t sent_bytes(const struct vd_op *op)
{
	return op->frame == VF_WRITE ? op->length : 0;
}

static void end_guest(struct vd_op *op)
{
	struct vd_path *path = op->path;
	if (op->seq && !op->acked && path->window[op->seq % AW_SIZE] == op) {
		/* Ended without the peer: its frame can't be sent again. */
		path->window[op->seq % AW_SIZE] = NULL;
		path->resumable = false;
	}
	path->early -= op->early;
	path->early_bytes -= op->early ? sent_bytes(op) : 0;
	vd_changes_end(op);
	vd_unrange(op);
	unlink_guest(op);
	vd_op_free(op);
	vd_check_drained(path);
}

static void start(struct vd_op *op)
{
	if (op->guest && op->answered) { /* failed while it waited */
		end_guest(op);
		return;
	}
	if (!vd_changes_before(op))
		return;
	op->started = true;
	op->started_ns = vt_boottime_ns();
	op->start(op);
}

void vd_pump(struct vd_path *path)
{
	if (path->pumping)
		return;
	path->pumping = true;
	while (path->asides == 0 || !vs_crowded(path->store)) {
		struct vd_op *op = queue_pop(&path->open);
		if (!op && path->gated.head && may_start(path, path->gated.head))
			op = queue_pop(&path->gated);
		if (!op)
			break;
		start(op);
	}
	path->pumping = false;
}

void vd_guest_submit(struct vd_op *op)
{
	struct vd_path *path = op->path;
	op->guest = true;
	op->gated = true;
	op->arrival_ns = path->guest_ns = vt_boottime_ns();
	op->list_prev = path->newest_op;
	if (path->newest_op)
		path->newest_op->list_next = op;
	else
		path->oldest_op = op;
	path->newest_op = op;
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
	op->local_done = true;
	op->local_res = res;
	vd_changes_made(op);
	vd_unrange(op); /* the stream's order is fixed by now */
	vd_withheld_done(op);
	vd_try_finish(op);
	vd_sync_try_tree(path);
	vd_pump(path);
}

static bool needs_peer(const struct vd_op *op)
{
	const struct vd_path *path = op->path;
	if (!op->seq || op->acked || path->stream != VD_STREAM_SOURCE)
		return false;
	return path->gate == VD_PAIR || (path->connected && !path->broken);
}

/* Only the other host of the pair can't do it. Its trouble is not the guest's: this host goes on
 * alone, and a resync brings the other one what it lacks. */
static bool peer_falls_behind(struct vd_op *op)
{
	struct vd_path *path = op->path;
	if (path->gate == VD_SOLO && (op->frame == VF_WRITE || op->frame == VF_ZERO))
		return false; /* compare_sides() has it repaired */
	if (!(path->gate == VD_PAIR || op->early) || !op->acked || op->local_res < 0 ||
	    op->peer_res >= 0)
		return false;
	op->acked = false; /* never answered by this stream */
	vd_broken(path, "a write that succeeds here fails there: %s", strerror(-op->peer_res));
	return true;
}

/* One side has the bytes and the other may not: ours count. Of what both can't do, neither did a
 * part. */
static void compare_sides(struct vd_op *op)
{
	bool data = op->frame == VF_WRITE || op->frame == VF_ZERO;
	bool neither = op->local_res == op->peer_res &&
		       (op->local_res == -EINVAL || op->local_res == -EOPNOTSUPP);
	if (data && op->acked && !neither && (op->local_res < 0 || op->peer_res < 0))
		vd_repair(op->path, op->inode, op->offset, op->length);
}

/* Bytes: a guest that writes more than the link carries leaves it room. */
#define AHEAD_OF_COPIES (2u << 20)

/*
 * Mode semi: both hosts have it, the other one in memory. Mode async: this one has it. And during a
 * resync this one is alone, so nobody waits until the target has taken over the tree, or for the
 * copies that were sent before.
 */
static bool counts_early(struct vd_op *op)
{
	const struct vd_path *path = op->path;
	if (vd_withholds(path))
		return path->early < VD_EARLY_MAX;
	if (path->gate == VD_SOLO && vd_is_content(op) && vd_sync_copies(path))
		return path->early < VD_EARLY_MAX && path->early_bytes < AHEAD_OF_COPIES;
	if (op->local_res < 0 || path->gate != VD_PAIR)
		return false;
	bool room = path->early < VD_EARLY_MAX && path->early_bytes < VD_EARLY_BYTES;
	return (op->received && room) || vd_lag_keeps(op);
}

/* Answered already, but the peer may still fail to write it: until then it can be sent again. */
static bool stays_early(struct vd_op *op)
{
	const struct vd_path *path = op->path;
	if (!op->early || !op->seq || path->stream != VD_STREAM_SOURCE || path->gate == VD_FAILED ||
	    path->gate == VD_READONLY)
		return false;
	return !op->acked || peer_falls_behind(op);
}

void vd_try_finish(struct vd_op *op)
{
	struct vd_path *path = op->path;
	if (!op->local_done || vd_changes_due(op))
		return;
	if (!op->answered) {
		bool gate = path->gate == VD_PAIR || path->gate == VD_SOLO;
		bool early = needs_peer(op);
		if (!gate || (early && !counts_early(op)))
			return;
		if (peer_falls_behind(op))
			return;
		if (path->gate == VD_PAIR && op->lost)
			return; /* its stream ended; the next resync carries it over (S1) */
		op->answered = true;
		op->early = early;
		path->early += early;
		path->early_bytes += early ? sent_bytes(op) : 0;
		vd_answer(op, op->local_res < 0 ? -op->local_res : 0);
	}
	if (stays_early(op))
		return;
	compare_sides(op);
	end_guest(op);
}

void vd_finish_all(struct vd_path *path)
{
	bool fail = path->gate == VD_FAILED || path->gate == VD_READONLY;
	bool pumping = path->pumping;
	struct vd_op *next;
	path->pumping = true; /* nothing starts, and so ends, under our feet: `next` stays */
	for (struct vd_op *op = path->oldest_op; op; op = next) {
		next = op->list_next;
		if (fail && !op->answered) {
			op->answered = true;
			vd_answer(op, EIO);
		}
		vd_try_finish(op);
	}
	path->pumping = pumping;
	vd_pump(path);
	vd_check_drained(path);
}

uint64_t vd_long_since(const struct vd_path *path)
{
	uint64_t since = path->longs > 0 ? path->long_ns : UINT64_MAX;
	if (path->asides > 0 && path->aside_ns < since)
		since = path->aside_ns;
	for (const struct vd_op *op = path->oldest_op; op; op = op->list_next)
		if ((op->frame == VF_FLUSH || op->frame == VF_ZERO) && op->started &&
		    !op->local_done && op->started_ns < since)
			since = op->started_ns;
	return since == UINT64_MAX ? 0 : since;
}

void vd_disk_answered(struct vd_path *path, uint64_t now_ns)
{
	path->answered_ns = now_ns;
}

bool vd_disk_silent(const struct vd_path *path, uint64_t since_ns, uint64_t now_ns,
		    uint64_t limit_ns)
{
	uint64_t heard_ns = path->answered_ns > since_ns ? path->answered_ns : since_ns;
	return now_ns > heard_ns &&
	       (now_ns - heard_ns > limit_ns || now_ns - since_ns > VD_LONG_NS);
}

void vd_check_disk(struct vd_path *path, uint64_t now_ns, uint64_t limit_ns)
{
	struct vd_op *op = path->oldest_op;
	while (op && (!op->started || op->local_done))
		op = op->list_next; /* held, or waiting for the peer */
	if (op && vd_disk_silent(path, op->started_ns, now_ns, limit_ns))
		vd_disk_failed(path, ETIMEDOUT, "an operation");
	/* With too many open files all others wait for these. */
	if (path->asides > 0 && vd_disk_silent(path, path->aside_ns, now_ns, limit_ns))
		vd_disk_failed(path, ETIMEDOUT, "a flush");
	/* The peer leaves it to us how long these may take, and its guest may be waiting. */
	if (path->longs > 0 && vd_disk_silent(path, path->long_ns, now_ns, limit_ns)) {
		vd_disk_failed(path, ETIMEDOUT, "an operation of the peer");
		vd_broken(path, "this host's disk does not answer");
	}
}

void vd_check_drained(struct vd_path *path)
{
	/* A resync waits for them by itself. */
	bool repairing = path->stream == VD_STREAM_SOURCE && path->connected && !path->broken &&
			 vd_repairing(path) && !vd_sync_running(path);
	if (repairing && path->drain_done && path->gate == VD_FAILED) {
		/* A peer that has no space may not have any for ever: a resync is to settle it. */
		vd_broken(path, "the peer still lacks ranges that it had no space for");
		repairing = false;
	}
	if (path->drain_done && path->guest_count == 0 && path->apply_count == 0 && !repairing)
		vd_defer(path, VD_EV_DRAIN);
}
