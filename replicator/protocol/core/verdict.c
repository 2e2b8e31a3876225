// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/core/verdict.h"

#include "base/conf/timing.h"

static struct core_fence_verdict make_verdict(enum core_fence_state state, enum core_fence_why why)
{
	return (struct core_fence_verdict){.state = state, .why = why};
}

enum core_fence_why core_fence_setup(const struct core_fence_facts *f)
{
	if (!f->third_vote && !f->witness && !f->allow_unfenced)
		return CORE_WHY_NO_WITNESS; /* both sides of a split would succeed */
	if (!f->lease_known)
		return CORE_WHY_LEASE_UNKNOWN;
	return CORE_WHYS;
}

/*
 * Only the other host of a unit can take its VM over. That host has the same lease, and either is
 * this host or has reported the lease to it.
 */
uint32_t core_fence_lease_ms(uint32_t longest_ms, bool reported)
{
	if (longest_ms == 0)
		return reported ? CORE_LEASE_DEFAULT_MS : CORE_LEASE_MAX_MS;
	return longest_ms;
}

void core_lease_on_report(struct core_reported_lease *l, uint32_t lease_ms, uint64_t now)
{
	if (lease_ms >= l->ms || now - l->reported_ns > 2ull * l->ms * VT_NS_PER_MS)
		*l = (struct core_reported_lease){lease_ms < CORE_LEASE_MAX_MS ? lease_ms
									       : CORE_LEASE_MAX_MS,
						  now};
}

/* Pacemaker gives up after ten failures in a row, so these must outlast the grace. */
#define REFUSAL_MS (CORE_RETURN_GRACE_MS / 10)

/* Judges a host that receives our messages, and so can be ordered to end itself. */
static struct core_fence_verdict by_order(const struct core_fence_facts *f, uint64_t now)
{
	switch (f->order) {
	case CORE_ORDER_NONE:
		break;
	case CORE_ORDER_SENT:
		return make_verdict(CORE_FENCE_WAITING, CORE_WHY_ORDERED);
	case CORE_ORDER_OBEYED:
		return now - f->order_ns > CORE_ORDER_LIMIT_MS * VT_NS_PER_MS
			   ? make_verdict(CORE_FENCE_REFUSED, CORE_WHY_ORDER_FAILED)
			   : make_verdict(CORE_FENCE_WAITING, CORE_WHY_LEAVING);
	case CORE_ORDER_FAILED:
		return make_verdict(CORE_FENCE_REFUSED, CORE_WHY_ORDER_FAILED);
	}
	/* A request from the time when the host was away does not apply once it has rejoined. */
	if (f->away)
		return make_verdict(CORE_FENCE_REFUSED, CORE_WHY_CAME_BACK);
	if (!f->member_ns || now - f->member_ns < CORE_RETURN_GRACE_MS * VT_NS_PER_MS)
		return make_verdict(now - f->begun_ns < REFUSAL_MS * VT_NS_PER_MS
					? CORE_FENCE_WAITING
					: CORE_FENCE_REFUSED,
				    CORE_WHY_JUST_BACK);
	return make_verdict(CORE_FENCE_ORDER, CORE_WHY_ORDERED);
}

static uint64_t later(uint64_t a, uint64_t b)
{
	return a > b ? a : b;
}

static struct core_fence_verdict wait_for(enum core_fence_why why, uint64_t left_ns)
{
	return (struct core_fence_verdict){CORE_FENCE_WAITING, why, left_ns};
}

/* Returns since when the other host has been silent while this side has had the vote. */
static uint64_t missed_since(const struct core_fence_facts *f)
{
	uint64_t since = later(f->silent_ns, f->quorate_ns);
	if (f->witness && !f->member) /* a member is of our side of any split */
		since = later(since, f->witness_ns);
	return since;
}

static uint64_t outage_grace_until(const struct core_fence_facts *f)
{
	return f->outage_ns ? f->outage_ns + CORE_OUTAGE_GRACE_MS * VT_NS_PER_MS : 0;
}

/*
 * Judges a silent host. It receives nothing, so its leases run out, and nobody else can have the
 * vote while this side has it.
 */
static struct core_fence_verdict by_silence(const struct core_fence_facts *f, uint64_t now)
{
	uint64_t due = missed_since(f) + f->wait_ms * VT_NS_PER_MS;
	if (outage_grace_until(f) > later(due, now))
		return wait_for(CORE_WHY_GRACE_PERIOD, outage_grace_until(f) - now);
	if (now >= due)
		return make_verdict(CORE_FENCE_DONE, CORE_WHY_SILENT);
	return wait_for(f->member ? CORE_WHY_HANGS : CORE_WHY_SILENCE, due - now);
}

struct core_fence_verdict core_fence_verdict(const struct core_fence_facts *f, uint64_t now)
{
	enum core_fence_why setup = core_fence_setup(f);
	if (!f->is_node)
		return make_verdict(CORE_FENCE_REFUSED, CORE_WHY_UNKNOWN_NODE);
	if (f->is_self)
		return make_verdict(CORE_FENCE_REFUSED, CORE_WHY_SELF);
	if (setup != CORE_WHYS)
		return make_verdict(CORE_FENCE_REFUSED, setup);
	if (f->order == CORE_ORDER_OBEYED && f->ended_ns &&
	    f->begun_ns <= f->ended_ns) /* the host may be back already */
		return make_verdict(CORE_FENCE_DONE, CORE_WHY_OBEYED);
	if (!f->quorate_ns)
		return make_verdict(CORE_FENCE_WAITING, CORE_WHY_NO_QUORUM);
	if (f->member && f->daemon && !(f->silent_ns && f->order == CORE_ORDER_SENT))
		return by_order(f, now); /* a hung host gets the order too, for when it wakes */
	if (f->witness && !f->member && !f->witness_ns)
		return make_verdict(CORE_FENCE_WAITING, CORE_WHY_NOT_REACHED);
	if (!f->silent_ns)
		return make_verdict(CORE_FENCE_WAITING, CORE_WHY_SILENCE);
	return by_silence(f, now);
}

struct core_fence_verdict core_power_verdict(const struct core_fence_facts *f, uint64_t now)
{
	const uint64_t brief_absence_ns = CORE_BRIEF_ABSENCE_MS * VT_NS_PER_MS;
	if (f->is_self)
		return make_verdict(CORE_FENCE_REFUSED, CORE_WHY_SELF);
	/* Both sides may reach a witness. Only the race of the power devices then prevents a fork,
	 * and a wait would take the head start out of it. */
	if (!f->third_vote)
		return make_verdict(CORE_FENCE_DONE, CORE_WHY_NO_GRACE_NEEDED);
	if (!f->is_node || core_fence_setup(f) != CORE_WHYS) /* nothing else could fence it */
		return make_verdict(CORE_FENCE_DONE, CORE_WHY_NO_GRACE_NEEDED);
	if (f->member_ns && (f->away || now - f->member_ns < brief_absence_ns))
		return make_verdict(CORE_FENCE_REFUSED,
				    f->away ? CORE_WHY_CAME_BACK : CORE_WHY_JUST_BACK);
	if (f->member)
		return make_verdict(CORE_FENCE_DONE, CORE_WHY_NO_GRACE_NEEDED);
	if (!f->quorate_ns || (f->witness && !f->witness_ns))
		return wait_for(f->quorate_ns ? CORE_WHY_NOT_REACHED : CORE_WHY_NO_QUORUM, 0);
	uint64_t until = later(missed_since(f) + brief_absence_ns, outage_grace_until(f));
	return now < until ? wait_for(CORE_WHY_GRACE_PERIOD, until - now)
			   : make_verdict(CORE_FENCE_DONE, CORE_WHY_STAYS_AWAY);
}

void core_outage_proof(struct core_outage *o, uint64_t proof_ns, uint32_t gap_ms)
{
	if (o->proof_ns && proof_ns >= o->proof_ns + gap_ms * VT_NS_PER_MS)
		o->ended_ns = proof_ns;
	o->proof_ns = later(o->proof_ns, proof_ns);
}

uint64_t core_outage_of(const struct core_outage *o, const struct core_seen *s)
{
	return !s->member_ns && s->left_ns < o->ended_ns ? o->ended_ns : 0;
}

void core_seen_left(struct core_seen *s, uint64_t now)
{
	s->member_ns = 0;
	/*
	 * A vmtwind that the host starts from now on would not be seen, so the silence is counted
	 * from now.
	 */
	s->left_ns = s->silent_ns = now;
}

void core_seen_member(struct core_seen *s, bool member, uint64_t now)
{
	if (member && s->member_ns == 0)
		s->member_ns = now;
	if (!member && s->member_ns != 0)
		core_seen_left(s, now);
}

void core_seen_daemon(struct core_seen *s, bool there, uint64_t now)
{
	if (there && s->member_ns == 0)
		s->member_ns = now; /* before the quorum service reports it */
	s->silent_ns = there ? 0 : now;
}

void core_seen_since(uint64_t *since, bool so, uint64_t now)
{
	if (!so)
		*since = 0;
	else if (*since == 0)
		*since = now;
}

void core_vote_on_quorum(struct core_vote *v, bool quorate, uint64_t now)
{
	core_seen_since(&v->reported_ns, quorate, now);
}

void core_vote_proof(struct core_vote *v, uint64_t sent_ns)
{
	if (v->proof_ns == 0 || sent_ns - v->proof_ns >= CORE_PROOF_GAP_MS * VT_NS_PER_MS)
		v->proof_since_ns = sent_ns;
	v->proof_ns = sent_ns;
}

void core_vote_read(struct core_vote *v, bool changed, uint64_t now)
{
	v->votes_ns = now;
	if (changed && v->reported_ns)
		v->reported_ns = now;
}

bool core_vote_proved(const struct core_vote *v, uint64_t now)
{
	return v->proof_ns && now - v->proof_ns < CORE_PROOF_GAP_MS * VT_NS_PER_MS;
}

uint64_t core_vote_since(const struct core_vote *v, uint64_t now)
{
	if (!v->reported_ns || !core_vote_proved(v, now))
		return 0;
	if (!v->votes_ns || now - v->votes_ns >= CORE_VOTES_STALE_MS * VT_NS_PER_MS)
		return 0;
	return later(v->reported_ns, v->proof_since_ns);
}

uint64_t core_silent_since(const struct core_seen *s, uint64_t heard_ns, uint64_t now)
{
	if (s->silent_ns)
		return s->silent_ns;
	return heard_ns && now - heard_ns >= CORE_HEARD_GAP_MS * VT_NS_PER_MS ? heard_ns : 0;
}

bool core_order_is_late(const struct core_seen *s, uint64_t now)
{
	/*
	 * Without a break, no order is stale. A host that hung gets it late, and obeys it
	 * (docs/reference/FENCING-DETAILS.md).
	 */
	if (s->left_ns == 0)
		return false;
	return s->member_ns == 0 ||
	       now - s->member_ns < (CORE_RETURN_GRACE_MS - CORE_RETURN_APART_MS) * VT_NS_PER_MS;
}

bool core_seen_stays_ended(const struct core_seen *s, enum core_order order, uint64_t ended_ns)
{
	return order == CORE_ORDER_OBEYED && ended_ns && ended_ns == s->left_ns &&
	       s->member_ns == 0;
}
