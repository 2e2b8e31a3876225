// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/core/verdict.h"

#include "base/conf/timing.h"

static struct vc_fence_verdict make_verdict(enum vc_fence_state state, enum vc_fence_why why)
{
	return (struct vc_fence_verdict){.state = state, .why = why};
}

enum vc_fence_why vc_fence_setup(const struct vc_fence_facts *f)
{
	if (!f->third_vote && !f->witness && !f->allow_unfenced)
		return VC_WHY_NO_WITNESS; /* both sides of a split would succeed */
	if (!f->lease_known)
		return VC_WHY_LEASE_UNKNOWN;
	return VC_WHYS;
}

/* Only the other host of a unit can take its VM over. That one has the same lease, and is this host
 * or has told it. */
uint32_t vc_fence_lease_ms(uint32_t longest_ms, bool reported)
{
	if (longest_ms == 0)
		return reported ? VC_LEASE_DEFAULT_MS : VC_LEASE_MAX_MS;
	return longest_ms;
}

void vc_lease_on_report(struct vc_reported_lease *l, uint32_t lease_ms, uint64_t now)
{
	if (lease_ms >= l->ms || now - l->reported_ns > 2ull * l->ms * VT_NS_PER_MS)
		*l = (struct vc_reported_lease){lease_ms < VC_LEASE_MAX_MS ? lease_ms
									   : VC_LEASE_MAX_MS,
						now};
}

/* Pacemaker gives up after ten failures in a row, so these must outlast the grace. */
#define REFUSAL_MS (VC_RETURN_GRACE_MS / 10)

/* It hears us, and can end itself. */
static struct vc_fence_verdict by_order(const struct vc_fence_facts *f, uint64_t now)
{
	switch (f->order) {
	case VC_ORDER_NONE:
		break;
	case VC_ORDER_SENT:
		return make_verdict(VC_FENCE_WAITING, VC_WHY_ORDERED);
	case VC_ORDER_OBEYED:
		return now - f->order_ns > VC_ORDER_LIMIT_MS * VT_NS_PER_MS
			   ? make_verdict(VC_FENCE_REFUSED, VC_WHY_ORDER_FAILED)
			   : make_verdict(VC_FENCE_WAITING, VC_WHY_LEAVING);
	case VC_ORDER_FAILED:
		return make_verdict(VC_FENCE_REFUSED, VC_WHY_ORDER_FAILED);
	}
	/* What was asked for while it was away is not done to it now that it is back. */
	if (f->away)
		return make_verdict(VC_FENCE_REFUSED, VC_WHY_CAME_BACK);
	if (!f->member_ns || now - f->member_ns < VC_RETURN_GRACE_MS * VT_NS_PER_MS)
		return make_verdict(now - f->begun_ns < REFUSAL_MS * VT_NS_PER_MS
					? VC_FENCE_WAITING
					: VC_FENCE_REFUSED,
				    VC_WHY_JUST_BACK);
	return make_verdict(VC_FENCE_ORDER, VC_WHY_ORDERED);
}

static uint64_t later(uint64_t a, uint64_t b)
{
	return a > b ? a : b;
}

static struct vc_fence_verdict wait_for(enum vc_fence_why why, uint64_t left_ns)
{
	return (struct vc_fence_verdict){VC_FENCE_WAITING, why, left_ns};
}

/* Since when it is silent while this side has the vote. */
static uint64_t missed_since(const struct vc_fence_facts *f)
{
	uint64_t since = later(f->silent_ns, f->quorate_ns);
	if (f->witness && !f->member) /* a member is of our side of any split */
		since = later(since, f->witness_ns);
	return since;
}

static uint64_t outage_grace_until(const struct vc_fence_facts *f)
{
	return f->outage_ns ? f->outage_ns + VC_OUTAGE_GRACE_MS * VT_NS_PER_MS : 0;
}

/* It hears nothing, so its leases run out; and nobody else can have the vote while we have it. */
static struct vc_fence_verdict by_silence(const struct vc_fence_facts *f, uint64_t now)
{
	uint64_t due = missed_since(f) + f->wait_ms * VT_NS_PER_MS;
	if (outage_grace_until(f) > later(due, now))
		return wait_for(VC_WHY_GRACE_PERIOD, outage_grace_until(f) - now);
	if (now >= due)
		return make_verdict(VC_FENCE_DONE, VC_WHY_SILENT);
	return wait_for(f->member ? VC_WHY_HANGS : VC_WHY_SILENCE, due - now);
}

struct vc_fence_verdict vc_fence_verdict(const struct vc_fence_facts *f, uint64_t now)
{
	enum vc_fence_why setup = vc_fence_setup(f);
	if (!f->is_node)
		return make_verdict(VC_FENCE_REFUSED, VC_WHY_UNKNOWN_NODE);
	if (f->is_self)
		return make_verdict(VC_FENCE_REFUSED, VC_WHY_SELF);
	if (setup != VC_WHYS)
		return make_verdict(VC_FENCE_REFUSED, setup);
	if (f->order == VC_ORDER_OBEYED && f->ended_ns &&
	    f->begun_ns <= f->ended_ns) /* perhaps it is back already */
		return make_verdict(VC_FENCE_DONE, VC_WHY_OBEYED);
	if (!f->quorate_ns)
		return make_verdict(VC_FENCE_WAITING, VC_WHY_NO_QUORUM);
	if (f->member && f->daemon && !(f->silent_ns && f->order == VC_ORDER_SENT))
		return by_order(f, now); /* one that hangs gets it too, for when it wakes */
	if (f->witness && !f->member && !f->witness_ns)
		return make_verdict(VC_FENCE_WAITING, VC_WHY_NOT_REACHED);
	if (!f->silent_ns)
		return make_verdict(VC_FENCE_WAITING, VC_WHY_SILENCE);
	return by_silence(f, now);
}

struct vc_fence_verdict vc_power_verdict(const struct vc_fence_facts *f, uint64_t now)
{
	const uint64_t brief_absence_ns = VC_BRIEF_ABSENCE_MS * VT_NS_PER_MS;
	if (f->is_self)
		return make_verdict(VC_FENCE_REFUSED, VC_WHY_SELF);
	/* Both sides may reach a witness. Only the race of the power devices then prevents a fork,
	 * and a wait would take the head start out of it. */
	if (!f->third_vote)
		return make_verdict(VC_FENCE_DONE, VC_WHY_NO_GRACE_NEEDED);
	if (!f->is_node || vc_fence_setup(f) != VC_WHYS) /* nothing else could fence it */
		return make_verdict(VC_FENCE_DONE, VC_WHY_NO_GRACE_NEEDED);
	if (f->member_ns && (f->away || now - f->member_ns < brief_absence_ns))
		return make_verdict(VC_FENCE_REFUSED,
				    f->away ? VC_WHY_CAME_BACK : VC_WHY_JUST_BACK);
	if (f->member)
		return make_verdict(VC_FENCE_DONE, VC_WHY_NO_GRACE_NEEDED);
	if (!f->quorate_ns || (f->witness && !f->witness_ns))
		return wait_for(f->quorate_ns ? VC_WHY_NOT_REACHED : VC_WHY_NO_QUORUM, 0);
	uint64_t until = later(missed_since(f) + brief_absence_ns, outage_grace_until(f));
	return now < until ? wait_for(VC_WHY_GRACE_PERIOD, until - now)
			   : make_verdict(VC_FENCE_DONE, VC_WHY_STAYS_AWAY);
}

void vc_outage_proof(struct vc_outage *o, uint64_t proof_ns, uint32_t gap_ms)
{
	if (o->proof_ns && proof_ns >= o->proof_ns + gap_ms * VT_NS_PER_MS)
		o->ended_ns = proof_ns;
	o->proof_ns = later(o->proof_ns, proof_ns);
}

uint64_t vc_outage_of(const struct vc_outage *o, const struct vc_seen *s)
{
	return !s->member_ns && s->left_ns < o->ended_ns ? o->ended_ns : 0;
}

void vc_seen_left(struct vc_seen *s, uint64_t now)
{
	s->member_ns = 0;
	/* A vmtwind that it starts by itself from now on is not seen: the silence begins anew. */
	s->left_ns = s->silent_ns = now;
}

void vc_seen_member(struct vc_seen *s, bool member, uint64_t now)
{
	if (member && s->member_ns == 0)
		s->member_ns = now;
	if (!member && s->member_ns != 0)
		vc_seen_left(s, now);
}

void vc_seen_daemon(struct vc_seen *s, bool there, uint64_t now)
{
	if (there && s->member_ns == 0)
		s->member_ns = now; /* before quorum tells it */
	s->silent_ns = there ? 0 : now;
}

void vc_seen_since(uint64_t *since, bool so, uint64_t now)
{
	if (!so)
		*since = 0;
	else if (*since == 0)
		*since = now;
}

void vc_vote_on_quorum(struct vc_vote *v, bool quorate, uint64_t now)
{
	vc_seen_since(&v->reported_ns, quorate, now);
}

void vc_vote_proof(struct vc_vote *v, uint64_t sent_ns)
{
	if (v->proof_ns == 0 || sent_ns - v->proof_ns >= VC_PROOF_GAP_MS * VT_NS_PER_MS)
		v->proof_since_ns = sent_ns;
	v->proof_ns = sent_ns;
}

void vc_vote_read(struct vc_vote *v, bool changed, uint64_t now)
{
	v->votes_ns = now;
	if (changed && v->reported_ns)
		v->reported_ns = now;
}

bool vc_vote_proved(const struct vc_vote *v, uint64_t now)
{
	return v->proof_ns && now - v->proof_ns < VC_PROOF_GAP_MS * VT_NS_PER_MS;
}

uint64_t vc_vote_since(const struct vc_vote *v, uint64_t now)
{
	if (!v->reported_ns || !vc_vote_proved(v, now))
		return 0;
	if (!v->votes_ns || now - v->votes_ns >= VC_VOTES_STALE_MS * VT_NS_PER_MS)
		return 0;
	return later(v->reported_ns, v->proof_since_ns);
}

uint64_t vc_silent_since(const struct vc_seen *s, uint64_t heard_ns, uint64_t now)
{
	if (s->silent_ns)
		return s->silent_ns;
	return heard_ns && now - heard_ns >= VC_HEARD_GAP_MS * VT_NS_PER_MS ? heard_ns : 0;
}

bool vc_order_is_late(const struct vc_seen *s, uint64_t now)
{
	if (s->left_ns == 0)
		return false; /* no break: one that hung gets it late, and obeys
			       * (docs/reference/FENCING-DETAILS.md) */
	return s->member_ns == 0 ||
	       now - s->member_ns < (VC_RETURN_GRACE_MS - VC_RETURN_APART_MS) * VT_NS_PER_MS;
}

bool vc_seen_stays_ended(const struct vc_seen *s, enum vc_order order, uint64_t ended_ns)
{
	return order == VC_ORDER_OBEYED && ended_ns && ended_ns == s->left_ns && s->member_ns == 0;
}
