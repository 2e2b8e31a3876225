// SPDX-License-Identifier: GPL-2.0-or-later
/* Handles the agent's requests: promote, demote, stop and fail-held. Each is answered once. */
#include <errno.h>
#include <string.h>

#include "protocol/core/eralog.h"
#include "protocol/core/internal.h"

void request_refuse_promote(struct step *x, int rc, enum core_reason why)
{
	if (!x->s->want_promote)
		return;
	x->s->want_promote = false;
	act_reply(x, CORE_EVENT_PROMOTE, rc, why);
}

void request_promoted(struct step *x, enum core_transition by, enum core_reason why)
{
	take(x, by);
	act_log_reason(x, why);
	if (x->s->want_promote)
		act_reply(x, CORE_EVENT_PROMOTE, 0, CORE_REASON_NONE);
	x->s->want_promote = false;
}

void request_ask_era(struct step *x)
{
	struct core_state *s = x->s;
	if (s->role == CORE_PROMOTING || s->era_asked)
		return;
	/* In sync, the two logs differ by at most the last era, and the peer adopts this log. */
	if (s->d.log.count > CORE_ERAS - 8)
		core_eralog_trim(&s->d.log, CORE_ERAS / 2);
	const struct core_era *last = core_eralog_last(&s->d.log);
	bool ours = last && last->writer == s->config.slot && last->members == 3;
	if (!ours && !core_eralog_append(&s->d.log, draw_random(x), s->config.slot, 3, 0)) {
		request_refuse_promote(x, -EPERM, CORE_REASON_LOG_FULL);
		return;
	}
	mode_note_memory(s);
	act_persist(x);
	act_link_log(x, CORE_MSG_ERA);
	mode_put_in_msg(x);
	s->era_asked = true;
	take(x, CORE_TRANSITION_PROMOTION_ASKED);
}

static enum core_reason waiting_for(const struct core_state *s)
{
	if (!s->quorate)
		return CORE_REASON_NO_QUORUM;
	if (s->phase == CORE_SRC_END || s->phase == CORE_SRC_WAIT || s->phase == CORE_INSYNC)
		return CORE_REASON_NOT_CONNECTED;
	return s->certain ? CORE_REASON_NO_EVIDENCE : CORE_REASON_UNCERTAIN;
}

/*
 * Returns true while a solo host should wait for the peer's hello. A disk that was rolled back may
 * have its old standing solo, and only the peer can detect that. The wait is short, so an absent
 * peer, or one whose unit does not run, does not block the promotion.
 */
static bool may_hear_more(const struct core_state *s, uint64_t now)
{
	uint64_t since = s->attached_ns > s->peer_since_ns ? s->attached_ns : s->peer_since_ns;
	return s->peer_master && s->phase == CORE_APART && s->verdict == CORE_REASON_NONE &&
	       now < since + CORE_HEAR_MS * VT_NS_PER_MS;
}

static void advance_promote(struct step *x)
{
	struct core_state *s = x->s;
	if (s->disk_failed) {
		request_refuse_promote(x, -EPERM, CORE_REASON_DISK_FAILED);
	} else if (s->d.standing == CORE_OUTDATED || s->d.standing == CORE_SYNCING) {
		request_refuse_promote(x, -EPERM,
				       s->d.standing == CORE_SYNCING ? CORE_REASON_SYNCING
								     : CORE_REASON_OUTDATED);
	} else if (s->d.standing == CORE_SOLO && fork_seen(s) != CORE_REASON_NONE) {
		request_refuse_promote(x, -EPERM, fork_seen(s));
	} else if (s->d.standing == CORE_SOLO && may_hear_more(s, x->now)) {
		return;
	} else if (s->d.standing == CORE_SOLO) {
		give_up_maps(x);
		take(x, CORE_TRANSITION_POLICY_SOLO);
		request_promoted(x, CORE_TRANSITION_PROMOTED_ALONE, CORE_REASON_PROMOTED_SOLO);
	} else if (x->now >= s->promote_until_ns) {
		if (s->role == CORE_PROMOTING)
			take(x, CORE_TRANSITION_PROMOTION_GIVEN_UP);
		request_refuse_promote(x, -EAGAIN, waiting_for(s));
	} else if (s->phase == CORE_INSYNC && s->link_up && x->now < s->lease_end_ns) {
		/* Without a lease, the link would be closed, which disturbs a healthy primary. */
		request_ask_era(x);
	}
}

/* Async: the peer may lack acknowledged writes, and gets them only from this stream. */
static bool owes_tail(const struct core_state *s)
{
	return mode_has_tail(s) && s->d.standing == CORE_PAIRED;
}

/*
 * Returns true if the peer will confirm no more of the writes being drained. A lost link may still
 * return within the drain's limit, if the peer's worker is the one of this pairing.
 */
static bool drains_in_vain(const struct core_state *s)
{
	if (!owes_tail(s))
		return s->phase == CORE_LOST;
	bool may_resume = s->certain && !s->forgot && !s->consent && !s->procdown &&
			  s->peer_master == s->pair_master;
	return s->phase != CORE_INSYNC && !may_resume;
}

static uint64_t drain_limit_ms(const struct core_state *s)
{
	if (owes_tail(s))
		return CORE_DRAIN_AHEAD_MS;
	return s->pair_mode == VT_SYNC ? CORE_DRAIN_MS : CORE_DRAIN_SEMI_MS;
}

void request_begin_demote(struct step *x)
{
	struct core_state *s = x->s;
	if (s->role == CORE_DEMOTING)
		return;
	/*
	 * The VM is stopped by now, so no guest waits for the writes that are still held. Failing
	 * them lets everything else proceed (TRAPS 19).
	 */
	if (s->policy == CORE_POLICY_FROZEN || s->failed)
		fail_writes(x, CORE_REASON_FAILED_HELD);
	take(x, CORE_TRANSITION_DEMOTION_BEGUN);
	uint64_t drain_ms = drain_limit_ms(s);
	s->drain_until_ns = x->now + drain_ms * VT_NS_PER_MS;
	act(x, CORE_ACTION_DRAIN);
}

void request_on_drained(struct step *x)
{
	struct core_state *s = x->s;
	if (s->role != CORE_DEMOTING)
		return;
	/*
	 * In mode async, the dropped writes were already acknowledged. This host pairs again and
	 * copies them to the peer, before it leaves or hands over as if all had been sent.
	 */
	if (mode_has_tail(s) && s->forgot)
		session_apart(x);
	act(x, CORE_ACTION_FLUSH);
	take_unless_there(x, CORE_TRANSITION_POLICY_CLOSED);
	take(x, CORE_TRANSITION_DEMOTION_DONE);
	s->failed = s->vm_down_due = false;
	act_log_reason(x, CORE_REASON_DEMOTED);
	if (s->want_demote)
		act_reply(x, CORE_EVENT_DEMOTE, 0, CORE_REASON_NONE);
	s->want_demote = false;
}

/*
 * Records that all writes are durable here, including those that a power cut may have taken from
 * the peer. Without that record, both copies would look equally good after a reboot of this host
 * (TRAPS 13).
 */
static void record_flushed(struct step *x)
{
	struct core_state *s = x->s;
	bool whole = s->d.standing == CORE_PAIRED || s->d.standing == CORE_OUTDATED;
	if (!whole || mode_ahead(s) || s->disk_failed || !cache_survived(s))
		return;
	memset(s->d.boot_id, CORE_BOOT_FLUSHED, sizeof s->d.boot_id);
	act_persist(x);
}

static void finish_stop(struct step *x)
{
	struct core_state *s = x->s;
	session_apart(x);
	act(x, CORE_ACTION_FLUSH);
	record_flushed(x);
	act_log_reason(x, CORE_REASON_STOPPED);
	act_reply(x, CORE_EVENT_STOP, 0, CORE_REASON_NONE);
	act(x, CORE_ACTION_EXIT);
	s->want_stop = false;
	s->exited = true;
}

static bool leaves_a_pair(const struct core_state *s)
{
	return s->d.standing == CORE_PAIRED && s->phase == CORE_INSYNC && s->link_up &&
	       s->certain && s->attached && s->peer_master == s->pair_master;
}

static void advance_stop(struct step *x)
{
	struct core_state *s = x->s;
	if (s->role != CORE_SECONDARY) {
		if (s->role == CORE_PROMOTING)
			take(x, CORE_TRANSITION_PROMOTION_GIVEN_UP);
		else
			request_begin_demote(x);
	} else if (s->leave_sent) {
		if (x->now >= s->leave_until_ns || !s->attached)
			finish_stop(x); /* unanswered: our standing stays as it is */
	} else if (leaves_a_pair(s)) {
		/* The flush waits for the writes in memory, while the guest keeps adding more. */
		if (s->in_memory)
			act(x, CORE_ACTION_MODE)->u.mode = VT_SYNC;
		/*
		 * In mode async, a flush would wait for all writes that arrive meanwhile. The flush
		 * after the link's end does not, and the peer has everything.
		 */
		if (!mode_has_tail(s))
			act(x, CORE_ACTION_FLUSH);
		act_cpg(x, CORE_MSG_LEAVE, s->pairing, 0);
		s->leave_sent = true;
		s->leave_until_ns = x->now + CORE_LEAVE_MS * VT_NS_PER_MS;
	} else {
		finish_stop(x);
	}
}

void request_on_leave(struct step *x, bool own, uint64_t pairing)
{
	struct core_state *s = x->s;
	bool current = s->pairing && pairing == s->pairing && s->d.standing == CORE_PAIRED;
	if (own) {
		/*
		 * If both hosts leave, CPG's order decides. If the peer's LEAVE came first, it has
		 * made this host solo, and it stays solo (TRAPS 2).
		 */
		if (!s->leave_sent)
			return;
		if (current && s->certain && s->peer_master == s->pair_master) {
			take(x, CORE_TRANSITION_OUTDATED_BY_LEAVING);
			take(x, CORE_TRANSITION_UNCERTAIN_GIVEN);
			act_persist(x);
			act_log_reason(x, CORE_REASON_LEFT_OUTDATED);
		}
		finish_stop(x);
	} else if (current && s->certain) {
		/* a waiting promotion finds us solo in request_advance */
		go_solo(x, CORE_TRANSITION_SOLO_BY_LEAVE, CORE_REASON_PEER_LEFT);
	}
}

void request_advance(struct step *x)
{
	struct core_state *s = x->s;
	if (s->role == CORE_DEMOTING && !s->failed &&
	    (s->policy == CORE_POLICY_FROZEN || drains_in_vain(s) || x->now >= s->drain_until_ns))
		fail_writes(x, CORE_REASON_FAILED_HELD);
	if (s->want_promote)
		advance_promote(x);
	if (s->want_stop)
		advance_stop(x);
}

static void on_promote(struct step *x)
{
	struct core_state *s = x->s;
	if (s->role == CORE_PRIMARY) {
		act_reply(x, CORE_EVENT_PROMOTE, s->failed ? -EIO : 0,
			  s->failed ? CORE_REASON_FAILED_HELD : CORE_REASON_NONE);
		return;
	}
	if (s->want_stop || s->role == CORE_DEMOTING) {
		act_reply(x, CORE_EVENT_PROMOTE, -EAGAIN, CORE_REASON_DEMOTED);
		return;
	}
	s->want_promote = true;
	s->promote_until_ns = x->now + s->config.promote_wait_ms * VT_NS_PER_MS;
}

static void on_demote(struct step *x)
{
	struct core_state *s = x->s;
	request_refuse_promote(x, -EAGAIN, CORE_REASON_DEMOTED);
	if (s->role == CORE_PROMOTING)
		take(x, CORE_TRANSITION_PROMOTION_GIVEN_UP);
	if (s->role == CORE_SECONDARY) {
		act_reply(x, CORE_EVENT_DEMOTE, 0, CORE_REASON_NONE);
		return;
	}
	s->want_demote = true;
	request_begin_demote(x);
}

void request_on(struct step *x)
{
	struct core_state *s = x->s;
	switch (x->e->type) {
	case CORE_EVENT_PROMOTE:
		move_on_role_request(x);
		on_promote(x);
		break;
	case CORE_EVENT_DEMOTE:
		move_on_role_request(x);
		on_demote(x);
		break;
	case CORE_EVENT_STOP:
		request_refuse_promote(x, -EAGAIN, CORE_REASON_STOPPED);
		s->want_stop = true;
		break;
	case CORE_EVENT_FORCE:
		operator_force(x);
		break;
	case CORE_EVENT_UNDO:
		operator_undo(x);
		break;
	default: /* FAIL_HELD */
		move_end(x);
		s->fail_until_ns = x->now + CORE_FAIL_HELD_MS * VT_NS_PER_MS;
		if (s->role == CORE_PRIMARY && s->policy == CORE_POLICY_FROZEN)
			fail_writes(x, CORE_REASON_FAILED_HELD);
		act_reply(x, CORE_EVENT_FAIL_HELD, 0, CORE_REASON_NONE);
		break;
	}
}
