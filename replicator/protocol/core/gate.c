// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The gate that every new solo era passes: consent, or a token with proof that the peer's
 * incarnation of this pairing is dead or fenced. Absence, silence and time are never evidence.
 */
#include <errno.h>
#include <string.h>

#include "protocol/core/eralog.h"
#include "protocol/core/internal.h"

uint64_t lease_own_ns(uint32_t lease_ms)
{
	return vt_timing_own_ms(lease_ms) * VT_NS_PER_MS;
}

uint32_t lease_ms_in_use(const struct core_state *s)
{
	return s->d.lease_ms ? s->d.lease_ms : s->config.lease_ms;
}

bool has_token(const struct core_state *s, uint64_t now)
{
	return s->certain && s->attached && now < s->lease_end_ns;
}

/* The test is "changed since the pairing", never "newer than the loss" (TRAPS 7). */
bool fenced_since_pairing(const struct core_state *s)
{
	return s->fence.known && s->fence.record != 0 && s->fence.record != s->pair_fence;
}

/*
 * If the peer is still a member with the vmtwind of the pairing, the fencer is wrong. A member with
 * another vmtwind does not show that, because a host may boot before its BMC has confirmed the
 * reboot. If a worker there has sent a hello, this host pairs with it instead. It cannot wait for
 * such a worker, because Pacemaker starts that only after the promotion.
 */
bool peer_was_fenced(const struct core_state *s)
{
	bool restarted =
	    s->peer_master && s->peer_master != s->pair_master && !s->theirs.incarnation;
	return s->quorate && (!s->peer_member || restarted) && fenced_since_pairing(s);
}

static bool link_hopeless(const struct core_state *s)
{
	return s->phase == CORE_APART || s->phase == CORE_LINKING || s->phase == CORE_LOST;
}

bool gate_needed(const struct core_state *s)
{
	if (s->d.standing != CORE_PAIRED || s->failed)
		return false;
	if (s->role == CORE_PRIMARY)
		return link_hopeless(s) || s->phase == CORE_SRC_WAIT;
	return s->want_promote && link_hopeless(s);
}

void gate_forget(struct core_state *s)
{
	s->consent = s->procdown = s->outdate_live = false;
	s->stage = CORE_S_EVIDENCE;
	s->outdate_sent_ns = s->outdate_request = 0;
}

/* The evidence, if there is any, that allows this host to continue alone now. */
struct evidence {
	bool there;
	enum core_transition by;
	enum core_reason why;
};

static struct evidence evidence(const struct core_state *s, uint64_t now)
{
	struct evidence none = {};
	if (!s->pairing)
		return none;
	if (s->consent)
		return (struct evidence){true, CORE_TRANSITION_SOLO_BY_CONSENT,
					 CORE_REASON_ALONE_CONSENT};
	if (!has_token(s, now) || promise_binds(s, now))
		return none;
	if (s->procdown)
		return (struct evidence){true, CORE_TRANSITION_SOLO_BY_PROCDOWN,
					 CORE_REASON_ALONE_PROCDOWN};
	if (peer_was_fenced(s))
		return (struct evidence){true, CORE_TRANSITION_SOLO_BY_FENCE,
					 CORE_REASON_ALONE_FENCED};
	return none;
}

void fail_writes(struct step *x, enum core_reason why)
{
	struct core_state *s = x->s;
	if (!s->failed)
		act_log_reason(x, why);
	s->failed = true;
	s->forgot = true; /* what was answered with an error is not sent again */
	take_unless_there(x, CORE_TRANSITION_POLICY_FAILED);
}

void vm_down(struct step *x)
{
	x->s->vm_down_due = true; /* until demotion; a new master gets the order again */
	x->s->paused = false;
	act(x, CORE_ACTION_VM_DOWN);
}

void become_outdated(struct step *x, enum core_transition by, enum core_reason why)
{
	struct core_state *s = x->s;
	take_unless_there(x, CORE_TRANSITION_UNCERTAIN_GIVEN);
	session_apart(x);
	if (s->d.standing == CORE_PAIRED) {
		take(x, by);
		act_persist(x);
		act_log_reason(x, why);
	}
	if (s->want_promote)
		request_refuse_promote(x, -EPERM, CORE_REASON_OUTDATED);
	if (s->role != CORE_SECONDARY) {
		fail_writes(x, why);
		vm_down(x);
	}
}

/*
 * In mode async, this host lacks the writes that the peer has acknowledged but not sent, unless the
 * peer has left cleanly after sending them all. Consent travels by another path than the data, so
 * it does not show that the link has delivered everything.
 */
unsigned tail_flag(const struct core_state *s, enum core_transition by)
{
	bool may_lack = core_eralog_last_writer(&s->d.log) == peer_slot(s);
	return mode_ahead(s) && by != CORE_TRANSITION_SOLO_BY_LEAVE && may_lack ? CORE_ERA_TAIL : 0;
}

void go_solo(struct step *x, enum core_transition by, enum core_reason why)
{
	struct core_state *s = x->s;
	unsigned self = s->config.slot;
	unsigned tail = tail_flag(s, by);
	if (!core_eralog_append(&s->d.log, draw_random(x), self, 1u << self, tail)) {
		act_log_reason(x, CORE_REASON_LOG_FULL);
		return;
	}
	session_apart(x);
	act(x, CORE_ACTION_STREAM_END);
	s->forgot = true;
	take(x, by);
	take_unless_there(x, CORE_TRANSITION_UNCERTAIN_SOLO);
	gate_forget(s);
	s->lost_since_ns = 0;
	bool unproven = s->unproven;
	s->unproven = false;
	act(x, CORE_ACTION_FLUSH);
	act(x, CORE_ACTION_FOLD);
	act_persist(x);
	act_log_reason(x, why);
	if (unproven && by == CORE_TRANSITION_SOLO_BY_CONSENT)
		act_log_reason(x, CORE_REASON_LINK_USELESS);
	if (tail)
		act_log_reason(x, CORE_REASON_TAIL_LEFT);
	if (s->role == CORE_PRIMARY && !s->failed)
		take_unless_there(x, CORE_TRANSITION_POLICY_SOLO);
}

static bool may_consent(const struct core_state *s, uint64_t pairing)
{
	bool data_ok = s->d.standing != CORE_SOLO;
	return data_ok && pairing == s->pairing && s->role != CORE_PRIMARY &&
	       s->role != CORE_DEMOTING && !s->outdate_live;
}

static void on_outdate(struct step *x, uint64_t pairing, uint64_t request)
{
	if (!may_consent(x->s, pairing)) {
		act_cpg(x, CORE_MSG_REFUSED, pairing, request);
		return;
	}
	/* The new standing is durable before the answer is sent. */
	if (x->s->d.standing == CORE_PAIRED)
		become_outdated(x, CORE_TRANSITION_OUTDATED_BY_CONSENT, CORE_REASON_CONSENTED);
	else
		/* A resync that is about to finish must not finish now (TRAPS 3). */
		session_apart(x);
	act_cpg(x, CORE_MSG_OUTDATED, pairing, request);
}

void gate_on_msg(struct step *x, bool own, const struct core_msg *msg)
{
	struct core_state *s = x->s;
	bool current = s->pairing && msg->pairing == s->pairing;
	if (msg->type == CORE_MSG_PING) {
		struct evidence e = evidence(s, x->now);
		if (own && s->stage == CORE_S_ROUNDTRIP && msg->pairing == s->ping_nonce &&
		    gate_needed(s) && e.there)
			go_solo(x, e.by, e.why);
	} else if (msg->type == CORE_MSG_OUTDATE) {
		if (!own)
			on_outdate(x, msg->pairing, msg->request);
		else if (current && s->outdate_sent_ns)
			s->outdate_live = true; /* from here a crossed request is refused */
	} else if (msg->type == CORE_MSG_OUTDATED && !own && current &&
		   s->d.standing == CORE_PAIRED &&
		   (msg->request == 0 ? s->certain : msg->request == s->outdate_request)) {
		/*
		 * The condition excludes an answer to a request from before the end of a resync
		 * (TRAPS 10). It also excludes the peer's report of a disk error, unless this
		 * pairing has made this host's copy complete (S8).
		 */
		s->consent = true;
		if (s->phase == CORE_INSYNC || s->phase == CORE_LOST)
			session_apart(x); /* the peer's link is closed, whether noticed or not */
	} else if (msg->type == CORE_MSG_REFUSED && !own && current) {
		s->outdate_live = false;
	}
}

void gate_on_peer_gone(struct step *x, enum core_departure how)
{
	struct core_state *s = x->s;
	bool node = how == CORE_LEFT_NODEDOWN;
	act_log_reason(x, node ? CORE_REASON_PEER_GONE_NODE : CORE_REASON_PEER_GONE_DAEMON);
	if (node)
		s->split = true;
	else
		/* The peer's worker has lost its token together with its place in the group. */
		s->procdown = !s->split;
	/*
	 * A worker without a master still mirrors over the link, because its host's corosync or
	 * vmtwind may be stopped for a long time.
	 */
	bool mirrors = s->link_up && (s->phase == CORE_INSYNC || s->phase == CORE_SOURCE ||
				      s->phase == CORE_TARGET);
	if (node || !mirrors)
		session_apart(x);
}

/*
 * Consent needs no token. A host that has lost its token, because its vmtwind was restarted, may
 * ask for consent once the hellos of this pairing have shown that its copy is the one to keep, and
 * only the link is missing.
 */
static bool may_ask_consent(const struct core_state *s, uint64_t now)
{
	return has_token(s, now) || (s->phase == CORE_LINKING && !s->resuming && s->sender &&
				     s->attached && now < s->lease_end_ns);
}

/*
 * Asks the peer for its consent, and later the fencer to fence it, because a hung peer keeps quorum
 * for ever (docs/internals/PROTOCOL.md).
 */
static void press(struct step *x)
{
	struct core_state *s = x->s;
	uint64_t waited = x->now - s->lost_since_ns;
	if (!s->quorate || !s->peer_member || !may_ask_consent(s, x->now))
		return;
	/*
	 * With a quorum device, the loss of quorum is reported seconds later. This host may be the
	 * isolated one, and must not have the surviving side fenced.
	 */
	if (s->peer_dropped)
		return;
	if (waited < CORE_RECONNECT_MS * VT_NS_PER_MS)
		return;
	if (s->peer_master && s->outdate_sent_ns == 0) {
		s->outdate_sent_ns = x->now;
		s->outdate_request = draw_random(x);
		act_cpg(x, CORE_MSG_OUTDATE, s->pairing, s->outdate_request);
		return;
	}
	if (!has_token(s, x->now)) /* without a token, a fencing would be no evidence */
		return;
	/* There is evidence already, and only the end of the promise is awaited. */
	if (s->procdown && promise_binds(s, x->now))
		return;
	/*
	 * The wait may have begun long before the request. The peer always gets its full time to
	 * answer.
	 */
	uint64_t answer_ns = s->config.outdate_timeout_ms * VT_NS_PER_MS;
	if (waited < CORE_RECONNECT_MS * VT_NS_PER_MS + answer_ns ||
	    (s->outdate_sent_ns && x->now - s->outdate_sent_ns < answer_ns))
		return;
	if (s->fence_asked_ns && x->now - s->fence_asked_ns < CORE_FENCE_AGAIN_MS * VT_NS_PER_MS)
		return;
	s->fence_asked_ns = x->now;
	act_log_reason(x, CORE_REASON_FENCE_ASKED);
	act(x, CORE_ACTION_FENCE_PEER);
}

void gate_advance(struct step *x)
{
	struct core_state *s = x->s;
	if (!gate_needed(s)) {
		s->unproven &= s->phase == CORE_INSYNC && s->role == CORE_PRIMARY && !s->failed;
		if (!s->unproven)
			s->lost_since_ns = 0;
		s->stage = CORE_S_EVIDENCE;
		return;
	}
	if (s->lost_since_ns == 0) {
		s->lost_since_ns = x->now;
		s->outdate_sent_ns = s->outdate_request = 0;
		s->outdate_live = false;
	}
	if (s->role == CORE_PRIMARY && x->now < s->fail_until_ns) {
		fail_writes(x, CORE_REASON_FAILED_HELD);
		return;
	}
	if (!s->attached)
		return;
	if (!evidence(s, x->now).there) {
		s->stage = CORE_S_EVIDENCE;
		press(x);
	} else if (s->stage == CORE_S_EVIDENCE) {
		s->stage = CORE_S_ROUNDTRIP;
		s->ping_nonce = draw_random(x);
		act_cpg(x, CORE_MSG_PING, s->ping_nonce, 0);
	}
}

void gate_lease(struct step *x)
{
	struct core_state *s = x->s;
	bool writes = s->role != CORE_SECONDARY && !s->failed;
	if (s->d.standing != CORE_PAIRED || x->now < s->lease_end_ns || !(s->certain || writes))
		return;
	/*
	 * Dropping the token is not enough (TRAPS 4). The link is closed, the VM is halted, and the
	 * hosts must pair again, unless a promise lets this host continue.
	 */
	take_unless_there(x, CORE_TRANSITION_UNCERTAIN_LEASE);
	if (writes && promise_counts(s, x->now))
		return;
	if (!writes && s->phase == CORE_INSYNC && s->link_up && promise_binds(s, x->now))
		return; /* the peer's VM depends on promises over this link */
	session_apart(x);
	if (s->want_promote)
		request_refuse_promote(x, -EAGAIN, CORE_REASON_NO_QUORUM);
	if (writes && s->role != CORE_SECONDARY)
		pause_at_lease_end(x);
}
