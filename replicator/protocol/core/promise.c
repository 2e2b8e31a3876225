// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A lease from the peer. A primary may get no proofs of quorum because corosync or vmtwind is
 * stopped on either host. It then asks its secondary over the data link, and keeps running for as
 * long as the secondary has promised not to take over. A promise gives no token, so the primary
 * cannot continue alone either.
 */
#include "base/conf/timing.h"
#include "protocol/core/internal.h"

/*
 * Returns how long a promise binds the secondary. That time starts later and lasts longer than the
 * primary's, so the primary ends its VM within it.
 */
static uint64_t bound_ns(uint32_t lease_ms)
{
	return vt_timing_fence_ms(&(struct vt_cluster_timing){}, lease_ms) * VT_NS_PER_MS;
}

/* Returns true if a fencing is pending or has happened. A promise must not keep that peer alive. */
static bool doomed(const struct core_state *s)
{
	return (s->fence.known && s->fence.pending) || fenced_since_pairing(s);
}

static void on_ask(struct step *x, uint64_t asked_ns)
{
	struct core_state *s = x->s;
	if (s->role != CORE_SECONDARY || doomed(s))
		return; /* the primary will ask again */
	if (!promise_binds(s, x->now))
		act_log_reason(x, CORE_REASON_GAVE_PROMISE);
	s->promised_until_ns = x->now + bound_ns(s->d.lease_ms);
	act_link_msg(x, CORE_MSG_PROMISE);
	x->out->action[x->out->count - 1].u.msg.request = asked_ns;
}

void promise_on_msg(struct step *x, const struct core_msg *msg)
{
	struct core_state *s = x->s;
	if (msg->type == CORE_MSG_ASK) {
		on_ask(x, msg->request);
		return;
	}
	/*
	 * A promise counts from the time of the ASK, as a proof does from its sending (TRAPS 20).
	 */
	uint64_t end = msg->request + lease_own_ns(s->d.lease_ms);
	if (msg->request > x->now || end <= s->promise_end_ns)
		return;
	if (!promise_counts(s, x->now))
		act_log_reason(x, CORE_REASON_HAS_PROMISE);
	s->promise_end_ns = end;
}

bool promise_counts(const struct core_state *s, uint64_t now)
{
	return now < s->promise_end_ns;
}

bool promise_binds(const struct core_state *s, uint64_t now)
{
	return now < s->promised_until_ns;
}

void promise_advance(struct step *x)
{
	struct core_state *s = x->s;
	bool writes = (s->role == CORE_PRIMARY || s->role == CORE_DEMOTING) && !s->failed;
	uint64_t half_ns = s->d.lease_ms / 2 * VT_NS_PER_MS;
	if (!writes || s->phase != CORE_INSYNC || !s->link_up || x->now + half_ns < s->lease_end_ns)
		return;
	if (s->asked_ns && x->now - s->asked_ns < CORE_ASK_MS * VT_NS_PER_MS)
		return;
	s->asked_ns = x->now;
	act_link_msg(x, CORE_MSG_ASK);
	x->out->action[x->out->count - 1].u.msg.request = x->now;
}
