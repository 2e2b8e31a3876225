// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Drives the core: events in, actions out, in order. A persist or flush takes a while; until it is
 * done the following actions and events wait, all but proofs of quorum, and the data path continues
 * under its policy.
 */
#include "mirror/worker/worker.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/paths.h"
#include "mirror/path/fuse/open.h"
#include "mirror/path/verify/verify.h"
#include "protocol/wire/coremsg.h"

static void run(struct worker *w);

/* ---- persist and flush ----------------------------------------------------------------------- */

void worker_action_done(struct worker *w)
{
	worker_move_disk_took(w, w->actions.since_ns);
	w->actions.waiting = false;
	run(w);
}

static void on_synced(struct ring_op *op, int res, [[maybe_unused]] bool more)
{
	struct worker *w = (struct worker *)((char *)op - offsetof(struct worker, sync_op));
	if (res < 0)
		worker_die(w,
			   "unit %s: its metadata in %s cannot be made durable: %s. Check the disk",
			   w->conf.name, w->paths.meta, strerror(-res));
	metafile_stored(&w->meta);
	if (w->gives_up)
		worker_die(w,
			   "unit %s: a write that this host had acknowledged could not be written, "
			   "so its copy is incomplete. The worker ends, and everything is copied "
			   "again from %s. The error is in an earlier line of this log; check the "
			   "disk",
			   w->conf.name, w->who.peer_name);
	worker_action_done(w);
}

static void on_written(struct ring_op *op, int res, [[maybe_unused]] bool more)
{
	struct worker *w = (struct worker *)((char *)op - offsetof(struct worker, write_op));
	if (res != META_SLOT_SIZE)
		worker_die(w, "unit %s: its metadata in %s cannot be written: %s. Check the disk",
			   w->conf.name, w->paths.meta, res < 0 ? strerror(-res) : "short write");
	struct io_uring_sqe *sqe = ring_sqe(w->ring);
	io_uring_prep_fsync(sqe, metafile_next_fd(&w->meta), IORING_FSYNC_DATASYNC);
	w->sync_op.done = on_synced;
	ring_attach(sqe, &w->sync_op);
}

static void write_slot(void *ctx)
{
	struct worker *w = ctx;
	if (!changes_kept(w->path))
		w->last.map_base = 0;
	metafile_prepare(&w->meta, &w->last, w->slot_bytes);
	struct io_uring_sqe *sqe = ring_sqe(w->ring);
	io_uring_prep_write(sqe, metafile_next_fd(&w->meta), w->slot_bytes, META_SLOT_SIZE, 0);
	w->write_op.done = on_written;
	ring_attach(sqe, &w->write_op);
}

/* The map of changes must match map_base before the metadata with that value is written. */
static void persist(struct worker *w, const struct core_durable *durable)
{
	uint64_t was = w->map_base;
	w->last = *durable;
	w->map_base = durable->map_base;
	w->incomplete |= durable->standing == CORE_SYNCING;
	w->incomplete &= durable->standing != CORE_PAIRED; /* a flaw was repaired */
	if (w->map_base != was && w->map_base != 0 && durable->standing != CORE_PAIRED) {
		bool source = durable->standing != CORE_SYNCING;
		changes_rebase(w->path, was, w->map_base, source, write_slot, w);
		return;
	}
	if (w->map_base != was && w->map_base != 0 && link_is_up(w->link)) {
		changes_begin_with_activity_log(w->path, w->map_base, write_slot, w);
		return;
	}
	if (w->map_base != was)
		changes_begin(w->path, w->map_base);
	write_slot(w);
}

static void on_flushed(void *ctx, int res)
{
	struct worker *w = ctx;
	if (res < 0)
		worker_die(w, "unit %s: its data in %s cannot be made durable: %s. Check the disk",
			   w->conf.name, w->paths.data, strerror(-res));
	/*
	 * In mode semi the core may be about to continue alone, unaware that this copy lacks a
	 * write.
	 */
	if (stream_lacks(w->path) && !w->incomplete) {
		struct core_durable incomplete = w->last;
		incomplete.standing = CORE_SYNCING;
		incomplete.map_base = 0; /* no map has that write */
		w->gives_up = true;
		persist(w, &incomplete);
		return;
	}
	worker_action_done(w);
}

static void on_folded(void *ctx)
{
	worker_action_done(ctx);
}

static void on_lacks(void *ctx)
{
	worker_event_type(ctx, CORE_EVENT_LACKS);
}

static void on_drained(void *ctx)
{
	worker_event_type(ctx, CORE_EVENT_DRAINED);
}

/* ---- the other actions ----------------------------------------------------------------------- */

static enum path_policy policy_of(enum core_policy policy)
{
	switch (policy) {
	case CORE_POLICY_READONLY:
		return PATH_READONLY;
	case CORE_POLICY_PAIR:
		return PATH_PAIR;
	case CORE_POLICY_SOLO:
		return PATH_SOLO;
	case CORE_POLICY_FROZEN:
		return PATH_FROZEN;
	case CORE_POLICY_FAILED:
		break;
	}
	return PATH_FAILED;
}

static void send_cpg(struct worker *w, const struct core_msg *msg)
{
	w->master.out.type = WMSG_SEND;
	w->master.out.u.cpg.sender = 0;
	int len = coremsg_encode(msg, w->master.out.u.cpg.payload);
	assert(len > 0);
	w->master.out.u.cpg.len = (uint32_t)len;
	worker_master_send(w);
}

static void send_link(struct worker *w, const struct core_msg *msg)
{
	uint8_t bytes[COREMSG_MAX];
	int len = coremsg_encode(msg, bytes);
	assert(len > 0);
	struct frame_header h = {.type = FRAME_CORE, .length = (uint32_t)len};
	link_send(w->link, &h, bytes);
}

/*
 * Returns false if a PAIR message must not be sent. After a resync the core may have waited for its
 * lease, and the target may have had no space for writes acknowledged meanwhile. Its copy is then
 * not declared complete, and another resync begins.
 */
static bool still_whole(struct worker *w, const struct core_msg *msg)
{
	if (msg->type != CORE_MSG_PAIR || !resync_target_lacks(w->path))
		return true;
	vt_log(VT_WARN, w->conf.name, "%s lacks a write since the resync: comparing again",
	       w->who.peer_name);
	worker_event_type(w, CORE_EVENT_STREAM_BROKEN);
	return false;
}

/*
 * Derives the link's key again. Both hosts do so for each pairing, because the cluster may have a
 * new key, and a restarted peer has only that one. It is also needed when a new, empty host has
 * just learnt the unit's id.
 */
static void renew_key(struct worker *w)
{
	struct vt_fail fail = {};
	uint8_t key[32];
	bool learnt = memcmp(w->link_unit, w->core.d.unit_id, sizeof w->link_unit) != 0;
	memcpy(w->link_unit, w->core.d.unit_id, sizeof w->link_unit);
	int rc = link_derive_key(key, VT_AUTHKEY, w->link_unit, &fail);
	if (rc < 0 && learnt)
		worker_die(w, "unit %s: %s", w->conf.name, fail.text);
	if (rc < 0) {
		vt_log(VT_WARN, w->conf.name, "the data link keeps its key: %s", fail.text);
		return;
	}
	link_disable(w->link);
	if (link_set_unit(w->link, w->link_unit, key) < 0)
		worker_die(w, "unit %s: out of memory for the data link's key", w->conf.name);
	explicit_bzero(key, sizeof key);
}

static void enable_link(struct worker *w, const struct core_action *a)
{
	if (a->u.link.pairing != w->link_pairing ||
	    memcmp(w->link_unit, w->core.d.unit_id, sizeof w->link_unit) != 0)
		renew_key(w);
	w->link_pairing = a->u.link.pairing;
	link_set_peer(w->link, w->who.at.rings, w->who.at.peer, a->u.link.peer_port);
	link_enable(w->link, a->u.link.pairing, w->core.config.incarnation,
		    a->u.link.peer_incarnation);
}

/*
 * Queued events of the link become ticks, so that they are not mistaken for new events after the
 * link is enabled again.
 */
static void disable_link(struct worker *w)
{
	link_disable(w->link);
	data_path_link_down(w->path);
	verify_on_link_down(w->verify);
	for (unsigned i = 0; i < w->event_count; i++) {
		struct core_event *e = &w->events[(w->event_head + i) % WORKER_EVENTS];
		if (e->type == CORE_EVENT_LINK_UP || e->type == CORE_EVENT_LINK_DOWN ||
		    e->type == CORE_EVENT_LINK_MSG)
			e->type = CORE_EVENT_TICK;
	}
}

static void notify_master(struct worker *w, enum wmsg_type type, const char *text)
{
	w->master.out.type = type;
	snprintf(w->master.out.u.text.text, sizeof w->master.out.u.text.text, "%s", text);
	worker_master_send(w);
}

static void do_exit(struct worker *w)
{
	worker_report(w);
	verify_stop(w->verify, "the unit was stopped");
	w->ending = true;
	/* main() closes everything, because it may run the ring and a callback may not. */
	ring_stop(w->ring);
}

/* Carries out one action. Returns false if its completion must be awaited. */
static bool perform(struct worker *w, const struct core_action *a)
{
	switch (a->type) {
	case CORE_ACTION_PERSIST:
		persist(w, &a->u.durable);
		return false;
	case CORE_ACTION_FLUSH:
		path_flush(w->path, on_flushed, w);
		return false;
	case CORE_ACTION_CPG_SEND:
		send_cpg(w, &a->u.msg);
		break;
	case CORE_ACTION_LINK_ENABLE:
		enable_link(w, a);
		break;
	case CORE_ACTION_LINK_DISABLE:
		disable_link(w);
		break;
	case CORE_ACTION_LINK_SEND:
		if (still_whole(w, &a->u.msg) &&
		    !worker_backoff_intercept_go(w, &a->u.msg, vt_boottime_ns()))
			send_link(w, &a->u.msg);
		break;
	case CORE_ACTION_POLICY:
		path_set_policy(w->path, policy_of(a->u.policy));
		break;
	case CORE_ACTION_DRAIN:
		path_drain(w->path, on_drained, w);
		break;
	case CORE_ACTION_SOURCE_START:
		data_path_start_source(w->path, a->u.scope == CORE_SCOPE_MAPS);
		w->incomplete = false; /* as below */
		break;
	case CORE_ACTION_TARGET_START:
		data_path_start_target(w->path);
		w->incomplete = false; /* from now on a new gap must be recorded again */
		worker_undo_target(w);
		break;
	case CORE_ACTION_FOLD:
		changes_persist_in_flight(w->path, on_folded, w);
		return false;
	case CORE_ACTION_UNDO_BACK:
		worker_undo_back(w);
		return false;
	case CORE_ACTION_UNDO_DROP:
		break; /* undo.c deletes the older copy once this host cannot return to it */
	case CORE_ACTION_RESUME:
		stream_resume(w->path);
		break;
	case CORE_ACTION_STREAM_END:
		data_path_end_stream(w->path);
		break;
	case CORE_ACTION_STREAM_TURN:
		data_path_turn_stream(w->path);
		break;
	case CORE_ACTION_MODE:
		stream_set_memory(w->path, a->u.mode == VT_SEMI ? on_lacks : NULL, w);
		worker_set_ahead(w, a->u.mode);
		break;
	case CORE_ACTION_ASK_FENCE:
		w->master.out.type = WMSG_ASK_FENCE_STATE;
		worker_master_send(w);
		break;
	case CORE_ACTION_FENCE_PEER:
		notify_master(w, WMSG_FENCE_PEER, "a member, but its vmtwind does not answer");
		break;
	case CORE_ACTION_VM_DOWN:
		worker_vm_down(w);
		break;
	case CORE_ACTION_VM_PAUSE:
		worker_vm_pause(w);
		break;
	case CORE_ACTION_VM_RESUME:
		worker_vm_resume(w);
		break;
	case CORE_ACTION_RECEIVE:
		worker_move_receive(w);
		break;
	case CORE_ACTION_OPEN:
		front_answer_opens(w->path, a->u.granted);
		break;
	case CORE_ACTION_REPLY:
		worker_reply_core(w, a->u.reply.request, a->u.reply.rc, a->u.reply.reason);
		break;
	case CORE_ACTION_LOG:
		worker_log_reason(w, a->u.log_reason);
		break;
	case CORE_ACTION_EXIT:
		do_exit(w);
		break;
	}
	return true;
}

bool worker_is_behind(const struct worker *w)
{
	return w->awake_ns && vt_boottime_ns() - w->awake_ns > WORKER_BLOCKED_MS * VT_NS_PER_MS;
}

/* Runs actions, then events, until an action must be awaited or nothing is left. */
static void run(struct worker *w)
{
	struct worker_actions *acts = &w->actions;
	if (w->stepping)
		return; /* called from within an action; the outer loop continues */
	w->stepping = true;
	while (!acts->waiting && !w->ending) {
		if (acts->at < acts->out.count) {
			const struct core_action *a = &acts->out.action[acts->at++];
			acts->since_ns = vt_boottime_ns();
			acts->waiting = true;
			if (perform(w, a))
				acts->waiting = false;
			continue;
		}
		worker_trust_ahead(w);
		if (worker_is_behind(w))
			break;
		worker_report(w);
		if (w->event_count == 0)
			break;
		struct core_event *e = &w->events[w->event_head];
		w->event_head = (w->event_head + 1) % WORKER_EVENTS;
		w->event_count--;
		acts->at = 0;
		e->now_ns = vt_boottime_ns();
		e->use = worker_use(w);
		core_step(&w->core, e, &acts->out);
		worker_vmguard_update(w);
		worker_move_follow(w);
	}
	w->stepping = false;
}

/*
 * Passes a proof of quorum to the core ahead of the queue, so that a slow disk does not end the
 * lease. Returns true if the core has counted it.
 */
static bool proves(struct worker *w, const struct core_event *e)
{
	if (e->type != CORE_EVENT_PROOF || !(w->actions.waiting || worker_is_behind(w)))
		return false;
	for (unsigned i = 0; i < w->event_count; i++)
		if (core_holds_proofs(&w->events[(w->event_head + i) % WORKER_EVENTS]))
			return false;
	bool counted = core_prove(&w->core, e->u.sent_ns);
	worker_vmguard_update(w);
	worker_trust_ahead(w);
	return counted;
}

/*
 * Returns true if e supersedes the last queued event. Proofs and fencing states keep arriving while
 * the disk is awaited, and only the newer one matters.
 */
static bool replaces(const struct core_event *e, const struct core_event *last)
{
	if (e->type != last->type || e->type != CORE_EVENT_FENCE)
		return e->type == last->type && e->type == CORE_EVENT_PROOF;
	return e->u.fence.record == last->u.fence.record &&
	       e->u.fence.known == last->u.fence.known &&
	       e->u.fence.pending == last->u.fence.pending;
}

void worker_event(struct worker *w, struct core_event *e)
{
	if (!w->opened || proves(w, e))
		return;
	unsigned last = (w->event_head + w->event_count + WORKER_EVENTS - 1) % WORKER_EVENTS;
	if (w->event_count > 0 && replaces(e, &w->events[last]))
		w->event_count--;
	if (w->event_count == WORKER_EVENTS)
		worker_die(w,
			   "unit %s: %d events wait for a decision; the disk with %s does not "
			   "answer",
			   w->conf.name, WORKER_EVENTS, w->paths.meta);
	e->rnd = vt_random_u64() | 1;
	w->events[(w->event_head + w->event_count) % WORKER_EVENTS] = *e;
	w->event_count++;
	run(w);
}

void worker_event_type(struct worker *w, enum core_event_type type)
{
	struct core_event e = {.type = type};
	worker_event(w, &e);
}

/* ---- time ------------------------------------------------------------------------------------ */

static uint64_t next_tick(const struct worker *w, uint64_t now)
{
	bool idle = w->core.phase == CORE_INSYNC && w->core.link_up && !w->core.failed &&
		    w->core.move.stage == CORE_MOVE_NONE &&
		    w->conf.lease_ms >= 100 * WORKER_IDLE_TICK_MS;
	return now + (idle ? WORKER_IDLE_TICK_MS : WORKER_TICK_MS) * VT_NS_PER_MS;
}

/*
 * Returns true once a thread that was blocked has read all waiting packets. That takes at least two
 * ticks, because a packet may be on its way from the socket.
 */
static bool catches_up(struct worker *w, uint64_t now)
{
	if (worker_is_behind(w) && !w->read_all) {
		w->read_all = !worker_master_unread(w);
		return false;
	}
	w->read_all = false;
	w->awake_ns = now;
	if (w->event_count > 0)
		run(w);
	return true;
}

static void on_tick(struct ring_timer *t)
{
	struct worker *w = (struct worker *)((char *)t - offsetof(struct worker, tick));
	uint64_t now = vt_boottime_ns();
	if (!catches_up(w, now)) {
		ring_timer_arm(w->ring, t, now + VT_NS_PER_MS);
		return;
	}
	worker_disk_watch(w, now);
	ring_timer_arm(w->ring, t, next_tick(w, now));
	uint64_t peer_ms = w->core.phase == CORE_SOURCE ? WORKER_PEER_SYNC_MS : WORKER_PEER_MS;
	stream_check_peer(w->path, now, peer_ms * VT_NS_PER_MS);
	stream_checkpoint(w->path, now);
	const struct core_msg *go = worker_backoff_poll(w, now);
	if (go)
		send_link(w, go);
	if (!w->actions.waiting && w->event_count == 0)
		worker_event_type(w, CORE_EVENT_TICK);
	worker_answer_postponed(w);
	worker_vmguard_supervise(w);
	worker_vm_down_reap(w);
	worker_vm_pause_follow(w);
	worker_move_reap(w);
	if (w->core.vm_down_due)
		/* Repeat this until the demotion: libvirt may just have been starting the VM. */
		worker_vm_down(w);
}

void worker_tick_start(struct worker *w)
{
	w->tick.fire = on_tick;
	ring_timer_arm(w->ring, &w->tick, next_tick(w, vt_boottime_ns()));
}
