// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The use of the data link within a pairing: a resync as source or target, its completion,
 * mirroring in sync, the hand-over of the primary role, and the resume after a lost link.
 */
#include <errno.h>
#include <string.h>

#include "protocol/core/eralog.h"
#include "protocol/core/internal.h"

static const unsigned both_members = 3;

/* The request field of RESUME: which end of the stream the message comes from. */
enum { RESUME_RECEIVER = 1, RESUME_SENDER = 2 };

void session_apart(struct step *x)
{
	struct core_state *s = x->s;
	if (s->phase == CORE_APART)
		return;
	act(x, CORE_ACTION_LINK_DISABLE);
	/*
	 * Frames in flight since INSYNC are kept, because the same pairing may be resumed
	 * (docs/internals/PROTOCOL.md).
	 */
	if (s->phase != CORE_INSYNC && s->phase != CORE_LOST && !s->resuming) {
		act(x, CORE_ACTION_STREAM_END);
		s->forgot = true;
	}
	s->link_up = s->sync_done = s->era_asked = false;
	take(x, CORE_TRANSITION_PARTED);
	if (s->role == CORE_PROMOTING)
		take(x, CORE_TRANSITION_PROMOTION_GIVEN_UP);
	if (s->role == CORE_PRIMARY && s->d.standing == CORE_PAIRED && !s->failed)
		take_unless_there(x, CORE_TRANSITION_POLICY_FROZEN);
	/* Discard our hello, so that a new one is sent and both hosts agree again. */
	memset(&s->mine, 0, sizeof s->mine);
	s->mine_delivered = false;
}

/* Updates the durable state as both hosts do when a pair era begins. */
static void record_paired(struct core_state *s, uint64_t now)
{
	s->d.fork = false;
	s->d.lease_ms = s->pair_lease_ms;
	/* A proof from the time of a longer lease counts only for the lease that is now agreed. */
	uint64_t latest = now + lease_own_ns(s->d.lease_ms);
	if (s->lease_end_ns > latest)
		s->lease_end_ns = latest;
	mode_note_memory(s);
}

static bool lease_valid(const struct core_state *s, uint64_t now)
{
	return s->attached && s->quorate && now < s->lease_end_ns;
}

/* Records that both hosts have the last pair era. Nothing is written in it before that. */
static void confirm_era(struct step *x)
{
	struct core_era *last = &x->s->d.log.era[x->s->d.log.count - 1];
	if (last->flags & CORE_ERA_CONFIRMED)
		return;
	last->flags |= CORE_ERA_CONFIRMED;
	act_persist(x);
}

static void enter_insync(struct step *x, enum core_transition by)
{
	take(x, by);
	x->s->resuming = false;
	if (!x->s->unproven)
		x->s->lost_since_ns = 0;
	if (x->s->role == CORE_PRIMARY && !x->s->failed)
		take_unless_there(x, CORE_TRANSITION_POLICY_PAIR);
}

static void begin_target(struct step *x)
{
	struct core_state *s = x->s;
	if (s->role != CORE_SECONDARY) {
		/* The VM runs on the copy being discarded. */
		session_apart(x);
		fail_writes(x, CORE_REASON_OUTDATED);
		vm_down(x);
		return;
	}
	take_unless_there(x, CORE_TRANSITION_UNCERTAIN_TARGET);
	s->pair_mode = VT_SYNC;
	s->in_memory = false;
	/*
	 * Undo returns to the last consistent copy, so an interrupted resync keeps the older one.
	 */
	const struct core_era *last = core_eralog_last(&s->d.log);
	if (s->config.keeps_undo && s->d.standing != CORE_SYNCING && last)
		s->d.undo = last->number;
	take(x, CORE_TRANSITION_OVERWRITTEN);
	/* The two maps are not enough, and an interrupted resync must not rely on them. */
	if (s->config.keeps_maps && s->scope == CORE_SCOPE_ALL)
		drop_map(x);
	s->d.map_base = s->config.keeps_maps ? s->pairing : 0;
	act_persist(x); /* before the first overwrite */
	act(x, CORE_ACTION_TARGET_START)->u.keep_older = s->d.undo != 0;
	s->forgot = false; /* of this stream */
	act_link_msg(x, CORE_MSG_READY);
	take(x, CORE_TRANSITION_LINKED_TARGET);
	act_log_reason(x, CORE_REASON_RESYNC_TARGET);
}

void session_on_link_up(struct step *x)
{
	struct core_state *s = x->s;
	s->link_up = true;
	if (s->phase == CORE_LOST || (s->phase == CORE_LINKING && s->resuming)) {
		act_link_msg(x, CORE_MSG_RESUME);
		x->out->action[x->out->count - 1].u.msg.request =
		    s->sender ? RESUME_SENDER : RESUME_RECEIVER;
	} else if (s->phase == CORE_LINKING && s->sender) {
		/*
		 * Flush first, or the target's cache may hold data that a power cut would take from
		 * this host.
		 */
		act(x, CORE_ACTION_FLUSH);
		mode_written(x);
		act_link_msg(x, CORE_MSG_GO);
		take(x, CORE_TRANSITION_LINKED_SOURCE);
	}
}

void session_on_link_down(struct step *x)
{
	struct core_state *s = x->s;
	s->link_up = s->era_asked = false;
	if (s->phase == CORE_INSYNC && !s->forgot && !peer_sent_new_hello(s)) {
		take(x, CORE_TRANSITION_LINK_LOST);
		if (s->role == CORE_PROMOTING)
			take(x, CORE_TRANSITION_PROMOTION_GIVEN_UP);
		/*
		 * In modes async and flush, the limit on the lag holds writes instead of the
		 * policy, as long as all frames are kept and the peer cannot continue alone.
		 */
		if (s->role == CORE_PRIMARY && !s->failed &&
		    !(core_lags(s->pair_mode) && s->certain))
			take_unless_there(x, CORE_TRANSITION_POLICY_FROZEN);
		act_log_reason(x, s->policy == CORE_POLICY_FROZEN ? CORE_REASON_LINK_LOST
								  : CORE_REASON_LINK_DOWN);
	} else if (s->phase != CORE_APART && s->phase != CORE_LOST) {
		session_apart(x);
		act_log_reason(x, s->policy == CORE_POLICY_FROZEN ? CORE_REASON_LINK_LOST
								  : CORE_REASON_LINK_DOWN);
	}
}

/* Begins a solo era for the source of a resync. Returns false if the era log is full. */
static bool source_alone(struct step *x, unsigned tail)
{
	unsigned self = x->s->config.slot;
	if (!core_eralog_append(&x->s->d.log, draw_random(x), self, 1u << self, tail))
		return false;
	take(x, CORE_TRANSITION_SOLO_AS_SOURCE);
	take_unless_there(x, CORE_TRANSITION_UNCERTAIN_SOLO);
	act(x, CORE_ACTION_FLUSH);
	act(x, CORE_ACTION_FOLD);
	return true;
}

/*
 * Handles READY. The target has given up its old content, and only now may the source be ahead of
 * it. Both maps get a new base before anything is overwritten. So if a disk is replaced by an older
 * copy of itself, either it has another base, or its map lists what differs. If everything is
 * compared, the source's map lists everything.
 */
static void on_ready(struct step *x)
{
	struct core_state *s = x->s;
	if (s->phase != CORE_SRC_WAIT)
		return;
	act(x, CORE_ACTION_STREAM_END);
	bool was_solo = s->d.standing == CORE_SOLO;
	unsigned tail = was_solo ? 0 : tail_flag(s, CORE_TRANSITION_SOLO_AS_SOURCE);
	if (!was_solo && !source_alone(x, tail)) {
		act_log_reason(x, CORE_REASON_LOG_FULL);
		session_apart(x);
		return;
	}
	s->d.map_base = s->config.keeps_maps ? s->pairing : 0;
	act_persist(x);
	if (tail)
		act_log_reason(x, CORE_REASON_TAIL_LEFT);
	if (s->role == CORE_PRIMARY && !s->failed)
		take_unless_there(x, CORE_TRANSITION_POLICY_SOLO);
	act(x, CORE_ACTION_SOURCE_START)->u.scope = s->scope;
	s->forgot = false; /* of this stream */
	take(x, CORE_TRANSITION_TARGET_READY);
	act_log_reason(x, CORE_REASON_RESYNC_SOURCE);
}

/*
 * Completes a resync on the source. No write is acknowledged until the target has recorded the new
 * pair era too (TRAPS 3).
 */
static void finish_source(struct step *x)
{
	struct core_state *s = x->s;
	/* The target adopts this log, so it may be trimmed here. */
	if (s->d.log.count > CORE_ERAS - 8)
		core_eralog_trim(&s->d.log, CORE_ERAS / 2);
	if (!core_eralog_append(&s->d.log, draw_random(x), s->config.slot, both_members, 0))
		return;
	s->sync_done = false;
	mode_use_configured(s);
	record_paired(s, x->now);
	take(x, CORE_TRANSITION_PAIRED_AS_SOURCE);
	s->d.map_base = s->config.keeps_maps ? core_eralog_last(&s->d.log)->id : 0;
	gate_forget(s);
	take_unless_there(x, CORE_TRANSITION_CERTAIN_AS_SOURCE);
	/*
	 * A write acknowledged now would be lost if this host lost its cache before the target
	 * knows that its copy is complete.
	 */
	if (s->role == CORE_PRIMARY && !s->failed)
		take_unless_there(x, CORE_TRANSITION_POLICY_FROZEN);
	act(x, CORE_ACTION_FLUSH);
	act_persist(x);
	act_link_log(x, CORE_MSG_PAIR);
	mode_put_in_msg(x);
	take(x, CORE_TRANSITION_SYNCED);
}

static void on_pair(struct step *x, const struct core_msg *msg)
{
	struct core_state *s = x->s;
	const struct core_eralog *log = &msg->u.log;
	const struct core_era *last = core_eralog_last(log);
	if (s->phase != CORE_TARGET || !last || last->members != both_members)
		return;
	bool undo_kept = s->d.undo != 0;
	s->d.log = *log;
	s->d.log.era[log->count - 1].flags |= CORE_ERA_CONFIRMED; /* the source recorded it first */
	mode_receive(x, msg->request);
	record_paired(s, x->now);
	take(x, CORE_TRANSITION_PAIRED_AS_TARGET);
	s->d.map_base = s->config.keeps_maps ? last->id : 0;
	s->d.undo = 0;
	gate_forget(s);
	if (lease_valid(s, x->now))
		take_unless_there(x, CORE_TRANSITION_CERTAIN_AS_TARGET);
	act(x, CORE_ACTION_FLUSH);
	act_persist(x);
	if (undo_kept)
		act(x, CORE_ACTION_UNDO_DROP);
	mode_received(x, CORE_MSG_PAIRED);
	enter_insync(x, CORE_TRANSITION_TARGET_RECORDED);
	act_log_reason(x, CORE_REASON_PAIRED);
}

/*
 * Handles ERA. Either the peer wants to become the writer of a new pair era (a hand-over), or it
 * stays in the current era and asks for another mode.
 */
static void on_era(struct step *x, const struct core_msg *msg)
{
	struct core_state *s = x->s;
	const struct core_eralog *log = &msg->u.log;
	const struct core_era *last = core_eralog_last(log);
	/* If two requests crossed and both were granted, each host would drop the era that it began
	 * and the other one has: both disks would look rolled back. */
	if (s->phase != CORE_INSYNC || s->role != CORE_SECONDARY || s->era_asked || !last ||
	    last->members != both_members || last->writer != peer_slot(s) ||
	    core_eralog_compare(&s->d.log, log) != CORE_SAME) {
		act_link_msg(x, CORE_MSG_ERA_NO);
		return;
	}
	s->d.log = *log;
	s->d.log.era[log->count - 1].flags |= CORE_ERA_CONFIRMED;
	mode_receive(x, msg->request);
	record_paired(s, x->now);
	act_persist(x);
	if (s->sender)
		act(x, CORE_ACTION_STREAM_TURN);
	s->sender = false;
	s->promise_end_ns = 0; /* the peer has the VM now, so its promise ends */
	mode_received(x, CORE_MSG_ERA_OK);
}

static void on_era_ok(struct step *x, uint64_t mode)
{
	struct core_state *s = x->s;
	if (s->phase != CORE_INSYNC)
		return;
	if (s->role != CORE_PROMOTING) {
		/*
		 * This host has given up waiting, but the peer has not, so they disagree on the
		 * stream's direction.
		 */
		s->forgot = true;
		session_apart(x);
		return;
	}
	/* The VM must not read what lies below a write that is still in memory. Async: from here on
	 * this host is the last writer, whose copy counts after a power cut. */
	if (s->in_memory || mode_ahead(s))
		act(x, CORE_ACTION_FLUSH);
	mode_written(x);
	if (!s->sender)
		act(x, CORE_ACTION_STREAM_TURN);
	s->sender = true;
	mode_agreed(x, mode);
	s->promised_until_ns = 0; /* the peer no longer has a VM that needs the promise */
	confirm_era(x);
	take(x, CORE_TRANSITION_POLICY_PAIR);
	request_promoted(x, CORE_TRANSITION_PROMOTION_GRANTED, CORE_REASON_PROMOTED_PAIR);
}

static void on_resume(struct step *x, const struct core_msg *msg)
{
	struct core_state *s = x->s;
	bool expected = s->phase == CORE_LOST || (s->phase == CORE_LINKING && s->resuming);
	if (!expected)
		return;
	/* If a hand-over's answer was lost, both take the other for the sender, and their sequence
	 * numbers have nothing to do with each other. */
	bool ends_agree = msg->request == (s->sender ? RESUME_RECEIVER : RESUME_SENDER);
	if (!ends_agree || msg->pairing != s->pairing || s->d.standing != CORE_PAIRED ||
	    s->failed || s->forgot) {
		s->forgot = true;
		session_apart(x);
		return;
	}
	/*
	 * A link that loses only large packets reconnects each time, but carries no write. So being
	 * up proves nothing.
	 */
	s->unproven = s->sender && s->role == CORE_PRIMARY;
	mode_resumed(x);
	enter_insync(x, CORE_TRANSITION_RESUMED);
	act(x, CORE_ACTION_RESUME);
	act_log_reason(x, CORE_REASON_LINK_BACK);
}

void session_on_link_msg(struct step *x, const struct core_msg *msg)
{
	struct core_state *s = x->s;
	if (!s->link_up || msg->pairing != s->pairing)
		return; /* messages of another pairing are ignored (TRAPS 10) */
	if (msg->type == CORE_MSG_ERA_OK || msg->type == CORE_MSG_ERA_NO)
		s->era_asked = false;
	switch (msg->type) {
	case CORE_MSG_GO:
		if (s->phase == CORE_LINKING && !s->resuming && !s->sender)
			begin_target(x);
		break;
	case CORE_MSG_READY:
		on_ready(x);
		break;
	case CORE_MSG_PAIR:
		on_pair(x, msg);
		break;
	case CORE_MSG_PAIRED:
		if (s->phase == CORE_SRC_END) {
			mode_agreed(x, msg->request);
			confirm_era(x);
			enter_insync(x, CORE_TRANSITION_BOTH_RECORDED);
			act_log_reason(x, CORE_REASON_PAIRED);
		}
		break;
	case CORE_MSG_ERA:
		on_era(x, msg);
		break;
	case CORE_MSG_ERA_OK:
		on_era_ok(x, msg->request);
		break;
	case CORE_MSG_ERA_NO:
		if (s->role == CORE_PROMOTING) {
			take(x, CORE_TRANSITION_PROMOTION_GIVEN_UP);
			request_refuse_promote(x, -EAGAIN, CORE_REASON_PEER_PRIMARY);
		}
		break;
	case CORE_MSG_RESUME:
		on_resume(x, msg);
		break;
	case CORE_MSG_ASK:
	case CORE_MSG_PROMISE:
		promise_on_msg(x, msg);
		break;
	case CORE_MSG_MOVE:
	case CORE_MSG_WANT:
	case CORE_MSG_GIVE:
	case CORE_MSG_REFUSE:
		move_on_msg(x, msg);
		break;
	default:
		break; /* CPG messages are ignored on the link */
	}
}

void session_on_stream_broken(struct step *x)
{
	if (x->s->phase == CORE_APART)
		return;
	act_log_reason(x, CORE_REASON_STREAM_BROKEN);
	x->s->forgot = true;
	session_apart(x);
}

void session_advance(struct step *x)
{
	struct core_state *s = x->s;
	/*
	 * Writes may still be acknowledged during a drain, whose time is limited. That must not
	 * happen in a new pair era.
	 */
	if (s->phase == CORE_SOURCE && s->sync_done && s->role != CORE_DEMOTING &&
	    lease_valid(s, x->now) && s->peer_master == s->pair_master)
		finish_source(x);
}
