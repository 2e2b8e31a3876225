// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * When a guest's write is held: before it starts, and before it is answered. If the link is lost,
 * the core sets the policy VD_FROZEN, under which no write does either. The write stays in the
 * stream's window meanwhile, and vd_set_gate looks at each one again when the link is back or the
 * core has decided. docs/WRITE.md has the states.
 */
#include <string.h>

#include "path/internal.h"
#include "path/withhold.h"

#define BACKLOG_MAX (16u << 20)
/* Bytes: a guest that writes more than the link carries leaves it room. */
#define AHEAD_OF_COPIES (2u << 20)

void vd_set_gate(struct vd_path *path, enum vd_gate gate)
{
	path->gate = gate;
	if (gate != VD_FROZEN)
		vd_finish_all(path);
}

/* ---- before it starts ---- */

/* What waits in the link is in memory twice. In mode async, the lag has a bound of its own. */
static bool link_is_full(const struct vd_path *path)
{
	return path->connected && vl_backlog(path->link) > BACKLOG_MAX && !vd_lag_is_on(path);
}

/* Nothing of the guest starts when frozen, nor in a pair without a stream (S1). */
bool vd_may_start(const struct vd_op *op)
{
	const struct vd_path *path = op->path;
	if (vd_is_answered(op) || (vd_is_content(op) && vd_withholds(path)))
		return true;
	if (path->role == VD_STREAM_STARTING)
		return false; /* the tree comes first, and that waits for what runs */
	if (path->gate != VD_SOLO && !(path->gate == VD_PAIR && vd_stream_live(path)))
		return false;
	return !vd_stream_live(path) ||
	       (vd_window_room(path, VD_WINDOW_KEEP) && !link_is_full(path));
}

/* ---- before it is answered ---- */

static bool is_unconfirmed(const struct vd_op *op)
{
	return op->life.peer == PEER_SENT || op->life.peer == PEER_FAILED;
}

static bool needs_peer(const struct vd_op *op)
{
	const struct vd_path *path = op->path;
	if (!is_unconfirmed(op) || path->role != VD_STREAM_SOURCE)
		return false;
	return path->gate == VD_PAIR || (path->connected && !path->broken);
}

/* Only the other host of the pair can't do it. Its trouble is not the guest's: this host goes on
 * alone, and a resync brings the other one what it lacks. */
static bool peer_falls_behind(struct vd_op *op)
{
	struct vd_path *path = op->path;
	if (path->gate == VD_SOLO && (op->frame == VF_WRITE || op->frame == VF_ZERO))
		return false; /* it is repaired when it ends */
	if (!(path->gate == VD_PAIR || op->life.guest == GUEST_ANSWERED_EARLY) ||
	    op->life.peer != PEER_CONFIRMED || op->local_res < 0 || op->peer_res >= 0)
		return false;
	vd_take(op, WRITE_PEER_FAILS);
	vd_broken(path, "a write that succeeds here fails there: %s", strerror(-op->peer_res));
	return true;
}

/*
 * Mode semi: both hosts have it, the other one in memory. Mode async: this one has it. And during a
 * resync this one is alone, so nobody waits until the target has taken over the tree, or for the
 * copies that were sent before.
 */
static bool counts_early(struct vd_op *op, enum write_transition *how)
{
	const struct vd_path *path = op->path;
	const struct vd_pipeline *pipeline = path->pipeline;
	*how = WRITE_ANSWERED_IN_RESYNC;
	if (vd_withholds(path))
		return pipeline->early < VD_EARLY_MAX;
	/* It was sent before the resync's last flush, so the target has it when the resync ends. */
	if (path->gate == VD_SOLO && vd_is_content(op) && path->phase == VD_PHASE_COPY)
		return pipeline->early < VD_EARLY_MAX && pipeline->early_bytes < AHEAD_OF_COPIES;
	if (op->local_res < 0 || path->gate != VD_PAIR)
		return false;
	bool room = pipeline->early < VD_EARLY_MAX && pipeline->early_bytes < VD_EARLY_BYTES;
	bool in_memory = op->life.promise == PROMISE_GIVEN && room;
	*how = in_memory ? WRITE_ANSWERED_SEMI : WRITE_ANSWERED_ASYNC;
	return in_memory || vd_lag_keeps(op);
}

bool vd_may_answer(struct vd_op *op, enum write_transition *how)
{
	const struct vd_path *path = op->path;
	if (path->gate != VD_PAIR && path->gate != VD_SOLO)
		return false;
	if (needs_peer(op))
		return counts_early(op, how);
	if (peer_falls_behind(op))
		return false;
	if (path->gate == VD_SOLO) {
		*how = WRITE_ANSWERED_ALONE;
		return true;
	}
	if (op->life.peer == PEER_LOST || is_unconfirmed(op))
		return false; /* its stream ended; the next resync carries it over (S1) */
	bool both = op->life.peer == PEER_CONFIRMED || op->life.peer == PEER_RESYNCED;
	*how = both ? WRITE_ANSWERED_BY_BOTH : WRITE_ANSWERED_UNSENT;
	return true;
}

/* ---- before it ends ---- */

/* If it was answered early, the peer may still fail to write it: until then it can be sent again.
 */
bool vd_may_end(struct vd_op *op)
{
	const struct vd_path *path = op->path;
	if (op->life.guest != GUEST_ANSWERED_EARLY || path->role != VD_STREAM_SOURCE ||
	    path->gate == VD_FAILED || path->gate == VD_READONLY)
		return true;
	return !is_unconfirmed(op) && !peer_falls_behind(op);
}
