// SPDX-License-Identifier: GPL-2.0-or-later
/* The data link within a pairing: resync as source or target, its end, in sync, hand-over,
 * resume. */
#include <errno.h>
#include <string.h>

#include "protocol/core/eralog.h"
#include "protocol/core/internal.h"

static const unsigned both_members = 3;

/* RESUME's request: which end of the stream the speaker is. */
enum { RESUME_RECEIVER = 1, RESUME_SENDER = 2 };

void session_apart(struct step *x)
{
	struct core_state *s = x->s;
	if (s->phase == CORE_APART)
		return;
	act(x, CORE_ACTION_LINK_DISABLE);
	/* What is in flight since INSYNC is kept: the same pairing may come back
	 * (docs/internals/PROTOCOL.md). */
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
	/* A new hello, so that both agree anew. */
	memset(&s->mine, 0, sizeof s->mine);
	s->mine_delivered = false;
}

/* Standing and log as both record them when a pair era begins. */
static void record_paired(struct core_state *s, uint64_t now)
{
	s->d.fork = false;
	s->d.lease_ms = s->pair_lease_ms;
	/* A proof timed by a longer lease of before is worth no more than the one now agreed. */
	uint64_t latest = now + lease_own_ns(s->d.lease_ms);
	if (s->lease_end_ns > latest)
		s->lease_end_ns = latest;
	mode_note_memory(s);
}

static bool lease_valid(const struct core_state *s, uint64_t now)
{
	return s->attached && s->quorate && now < s->lease_end_ns;
}

/* Nothing has been written in the last pair era before both hosts are known to have it. */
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
		/* The VM runs on a copy that is not the one to go on with. */
		session_apart(x);
		fail_writes(x, CORE_REASON_OUTDATED);
		vm_down(x);
		return;
	}
	take_unless_there(x, CORE_TRANSITION_UNCERTAIN_TARGET);
	s->pair_mode = VT_SYNC;
	s->in_memory = false;
	/* The way back leads to the last consistent copy: an interrupted resync keeps the older
	 * one. */
	const struct core_era *last = core_eralog_last(&s->d.log);
	if (s->config.keeps_undo && s->d.standing != CORE_SYNCING && last)
		s->d.undo = last->number;
	take(x, CORE_TRANSITION_OVERWRITTEN);
	/* The two maps are not enough, and an interrupted resync must not take them for it. */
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
	s->peer_promises = x->e->u.peer_promises;
	s->peer_modes = x->e->u.peer_modes;
	s->peer_hands_over = x->e->u.peer_hands_over;
	if (s->phase == CORE_LOST || (s->phase == CORE_LINKING && s->resuming)) {
		act_link_msg(x, CORE_MSG_RESUME);
		x->out->action[x->out->count - 1].u.msg.request =
		    s->sender ? RESUME_SENDER : RESUME_RECEIVER;
	} else if (s->phase == CORE_LINKING && s->sender) {
		/* The target's cache may hold what a power cut would take from us: durable
		 * first. */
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
		/* Async, flush: the bound on the lag holds writes, not the policy, as long as all
		 * is kept and the peer can't go alone. */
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

/* False: the log is full. */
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
 * The target has given up its old content: now, and only now, the source may be ahead of it. Both
 * maps have a new base before anything is overwritten: a disk that is replaced by an older copy of
 * itself then has another one, or its map names what differs. If all is compared, the source's map
 * names all.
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

/* The end of a resync, first half: nothing is acknowledged until the target has recorded it too
 * (TRAPS 3). */
static void finish_source(struct step *x)
{
	struct core_state *s = x->s;
	if (s->d.log.count > CORE_ERAS - 8)
		core_eralog_trim(&s->d.log,
				 CORE_ERAS / 2); /* the target takes over this very log */
	if (!core_eralog_append(&s->d.log, draw_random(x), s->config.slot, both_members, 0))
		return;
	s->sync_done = false;
	mode_use_configured(s);
	record_paired(s, x->now);
	take(x, CORE_TRANSITION_PAIRED_AS_SOURCE);
	s->d.map_base = s->config.keeps_maps ? core_eralog_last(&s->d.log)->id : 0;
	gate_forget(s);
	take_unless_there(x, CORE_TRANSITION_CERTAIN_AS_SOURCE);
	/* What were acknowledged now would be lost if this host's cache went while the target does
	 * not know yet that its copy is whole. */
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

/* Hand-over: the peer wants to write in a new pair era. Or it goes on in this one, and asks for
 * another mode. */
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
	s->promise_end_ns = 0; /* the VM is the peer's now, which is bound no longer */
	mode_received(x, CORE_MSG_ERA_OK);
}

static void on_era_ok(struct step *x, uint64_t mode)
{
	struct core_state *s = x->s;
	if (s->phase != CORE_INSYNC)
		return;
	if (s->role != CORE_PROMOTING) {
		/* We gave up waiting, the peer did not: the stream's direction is not agreed. */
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
	s->promised_until_ns = 0; /* the peer has no VM any more that needs it */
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
	/* A link that loses large packets only comes back each time, and carries no write: that it
	 * is up proves nothing. */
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
		return; /* of another pairing: counts for nothing (TRAPS 10) */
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
		break; /* a CPG message has no business here */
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
	/* While writes are drained (for a bounded time) they may still be acknowledged: not into a
	 * pair era. */
	if (s->phase == CORE_SOURCE && s->sync_done && s->role != CORE_DEMOTING &&
	    lease_valid(s, x->now) && s->peer_master == s->pair_master)
		finish_source(x);
}
