// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Decides when a guest's write is held: before it starts, and before it is answered. If the link is
 * lost, the core sets the policy PATH_FROZEN, under which no write starts or is answered. The write
 * stays in the stream's window meanwhile, and path_set_policy checks each one again when the link
 * is back or the core has decided. In mode async the policy stays PATH_PAIR at first, and lag.c
 * holds writes at the bound. A held write can keep QEMU from pausing its guest, so then it is
 * handed back. docs/internals/WRITE.md has the states.
 */
#include <string.h>

#include "mirror/path/internal.h"
#include "mirror/path/withhold.h"

#define BACKLOG_MAX (16u << 20)
/*
 * The most bytes that are answered early while a resync copies, so that a guest that writes more
 * than the link carries leaves room for the resync.
 */
#define AHEAD_OF_COPIES (2u << 20)

void path_set_policy(struct data_path *path, enum path_policy policy)
{
	path->policy = policy;
	if (policy == PATH_FROZEN)
		return;
	path->pipeline->hands_back = false;
	path_finish_all(path);
}

void path_hand_back(struct data_path *path)
{
	if (path->policy != PATH_FROZEN)
		return;
	path->pipeline->hands_back = true;
	path_finish_all(path);
}

/* A write is not handed back while this disk has it: once answered, it must change nothing here. */
bool hold_hands_back(const struct path_op *op)
{
	return op->path->pipeline->hands_back && op->of_qemu && !path_is_answered(op) &&
	       op->life.local != LOCAL_RUNNING;
}

/* ---- before it starts ---- */

/* Data that waits in the link is in memory twice. In mode async, the lag has a bound of its own. */
static bool link_is_full(const struct data_path *path)
{
	return path->connected && link_backlog(path->link) > BACKLOG_MAX && !lag_is_on(path);
}

/* Nothing of the guest starts when frozen, nor in a pair without a stream (S1). */
bool hold_may_start(const struct path_op *op)
{
	const struct data_path *path = op->path;
	if (path_is_answered(op) || (path_is_content(op) && path_withholds(path)))
		return true;
	if (path->role == STREAM_STARTING)
		return false; /* the tree comes first, and that waits for what runs */
	if (path->policy != PATH_SOLO && !(path->policy == PATH_PAIR && path_stream_live(path)))
		return false;
	return !path_stream_live(path) ||
	       (path_window_room(path, PATH_WINDOW_KEEP) && !link_is_full(path));
}

/* ---- before it is answered ---- */

static bool is_unconfirmed(const struct path_op *op)
{
	return op->life.peer == PEER_SENT || op->life.peer == PEER_FAILED;
}

static bool needs_peer(const struct path_op *op)
{
	const struct data_path *path = op->path;
	if (!is_unconfirmed(op) || path->role != STREAM_SOURCE)
		return false;
	return path->policy == PATH_PAIR || (path->connected && !path->broken);
}

/*
 * Breaks the stream and returns true if op has succeeded here but failed on the peer. The guest is
 * not to suffer from that: this host continues alone, and a resync brings the peer what it lacks.
 */
static bool peer_falls_behind(struct path_op *op)
{
	struct data_path *path = op->path;
	if (path->policy == PATH_SOLO && (op->frame == FRAME_WRITE || op->frame == FRAME_ZERO))
		return false; /* it is repaired when it ends */
	if (!(path->policy == PATH_PAIR || op->life.guest == GUEST_ANSWERED_EARLY) ||
	    op->life.peer != PEER_CONFIRMED || op->local_res < 0 || op->peer_res >= 0)
		return false;
	path_transition(op, WRITE_PEER_FAILS);
	path_break_stream(path, "a write that succeeds here fails there: %s",
			  strerror(-op->peer_res));
	return true;
}

/*
 * Returns true if op may be answered before the peer has confirmed it, and sets *how. In mode semi
 * both hosts have it, the peer in memory. In the modes async and flush only this host has it.
 * During a resync this host is alone, so the guest waits neither until the target has taken over
 * the tree, nor for the copies that were sent before.
 */
static bool counts_early(struct path_op *op, enum write_transition *how)
{
	const struct data_path *path = op->path;
	const struct pipeline *pipeline = path->pipeline;
	*how = WRITE_ANSWERED_IN_RESYNC;
	if (path_withholds(path))
		return pipeline->early < PATH_EARLY_MAX;
	/* op was sent before the resync's last flush, so the target has it when the resync ends. */
	if (path->policy == PATH_SOLO && path_is_content(op) && path->phase == RESYNC_COPY)
		return pipeline->early < PATH_EARLY_MAX && pipeline->early_bytes < AHEAD_OF_COPIES;
	if (op->local_res < 0 || path->policy != PATH_PAIR)
		return false;
	bool room = pipeline->early < PATH_EARLY_MAX && pipeline->early_bytes < PATH_EARLY_BYTES;
	bool in_memory = op->life.owed == OWED_YES && room;
	*how = in_memory ? WRITE_ANSWERED_SEMI : WRITE_ANSWERED_AHEAD;
	return in_memory || lag_try_admit(op);
}

bool hold_may_answer(struct path_op *op, enum write_transition *how)
{
	const struct data_path *path = op->path;
	if (path->policy != PATH_PAIR && path->policy != PATH_SOLO)
		return false;
	if (needs_peer(op))
		return counts_early(op, how);
	if (peer_falls_behind(op))
		return false;
	if (path->policy == PATH_SOLO) {
		*how = WRITE_ANSWERED_ALONE;
		return true;
	}
	if (op->life.peer == PEER_LOST || is_unconfirmed(op))
		return false; /* its stream ended; the next resync carries it over (S1) */
	if (op->frame == FRAME_FLUSH && path->broken)
		return false; /* the peer may have refused what was answered before it (S1F) */
	bool both = op->life.peer == PEER_CONFIRMED || op->life.peer == PEER_RESYNCED;
	*how = both ? WRITE_ANSWERED_BY_BOTH : WRITE_ANSWERED_UNSENT;
	return true;
}

/* ---- before it ends ---- */

/* The peer may still fail a write that was answered early, so it is kept for resending. */
bool hold_may_end(struct path_op *op)
{
	const struct data_path *path = op->path;
	if (op->life.guest == GUEST_GIVEN_UP && path->pipeline->hands_back)
		return false; /* as any held write, it is marked dirty when a solo era begins */
	if (op->life.guest != GUEST_ANSWERED_EARLY || path->role != STREAM_SOURCE ||
	    path->policy == PATH_FAILED || path->policy == PATH_READONLY)
		return true;
	return !is_unconfirmed(op) && !peer_falls_behind(op);
}
