// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Clocks. A host's now is M_NOW always. After a step its timestamps keep only what the core can
 * tell apart later: a wait that runs, one that has ended, none. Each wait ends by a move of its
 * own, in any order: no safety of the core may rest on which of two short waits is the shorter one.
 * The lease is not short: it is counted in parts, and so is the age of each proof under way (TRAPS
 * 20).
 */
#include "tests/model/world.h"

#define MS VT_NS_PER_MS
#define RUNNING (M_NOW + 1000 * MS)

unsigned m_lease_parts = 1;

static uint64_t part_ns(void)
{
	return M_LEASE_MS * MS / m_lease_parts;
}

unsigned m_parts_left(uint64_t end_ns)
{
	if (end_ns <= M_NOW)
		return 0;
	uint64_t parts = (end_ns - M_NOW + part_ns() - 1) / part_ns();
	return parts < 8 ? (unsigned)parts : 8;
}

uint64_t m_part_end(unsigned left)
{
	return left ? M_NOW + left * part_ns() : 0;
}

static uint64_t one_less(uint64_t end_ns)
{
	unsigned left = m_parts_left(end_ns);
	return left ? m_part_end(left - 1) : 0;
}

static uint64_t outdate_wait_ns(const struct core_state *s)
{
	return (CORE_RECONNECT_MS + s->config.outdate_timeout_ms) * MS;
}

/* Of a wait for which 0 means that there is none. */
static uint64_t deadline(uint64_t until_ns)
{
	return until_ns > M_NOW ? RUNNING : until_ns != 0;
}

void m_normalise(struct core_state *s)
{
	s->lease_end_ns = m_part_end(m_parts_left(s->lease_end_ns));
	s->promise_end_ns = m_part_end(m_parts_left(s->promise_end_ns));
	/* What the secondary adds for clocks is not counted on. */
	if (s->promised_until_ns > M_NOW)
		s->promised_until_ns =
		    M_NOW + (s->promised_until_ns - M_NOW) / part_ns() * part_ns();
	s->asked_ns = s->asked_ns ? M_NOW : 0; /* it asks once in each part */
	if (s->lost_since_ns) {
		uint64_t age = M_NOW - s->lost_since_ns;
		if (age >= outdate_wait_ns(s))
			s->lost_since_ns = M_NOW - outdate_wait_ns(s);
		else
			s->lost_since_ns =
			    age >= CORE_RECONNECT_MS * MS ? M_NOW - CORE_RECONNECT_MS * MS : M_NOW;
	}
	s->outdate_sent_ns = s->outdate_sent_ns ? 1 : 0; /* only whether it was sent is asked */
	s->fence_asked_ns = s->fence_asked_ns ? M_NOW : 0;
	bool fence_new = s->fence.read_ns >= s->peer_since_ns;
	/* That a solo host hears its peer first is not waited for here: no safety may rest on
	 * it. */
	const uint64_t heard = M_NOW - CORE_HEAR_MS * MS;
	s->attached_ns = s->attached_ns ? heard : 0;
	s->peer_since_ns = s->peer_since_ns ? heard - 10 * MS : 0;
	s->fence.read_ns = fence_new ? heard - 5 * MS : heard - 20 * MS;
	s->promote_until_ns = s->want_promote && s->promote_until_ns > M_NOW ? RUNNING : 0;
	s->drain_until_ns = s->role == CORE_DEMOTING && s->drain_until_ns > M_NOW ? RUNNING : 0;
	s->leave_until_ns = s->leave_sent && s->leave_until_ns > M_NOW ? RUNNING : 0;
	s->fail_until_ns = s->fail_until_ns > M_NOW ? RUNNING : 0;
	s->move.until_ns = deadline(s->move.until_ns);
	s->move.open_until_ns = deadline(s->move.open_until_ns);
	s->move.wanted_until_ns = deadline(s->move.wanted_until_ns);
}

bool m_timer_runs(const struct core_state *s, enum m_timer t)
{
	switch (t) {
	case M_T_GATE: /* the core looks at its age under these conditions only */
		return s->lost_since_ns && s->quorate && s->peer_member && s->attached &&
		       s->certain && M_NOW - s->lost_since_ns < outdate_wait_ns(s);
	case M_T_PROMOTE:
		return s->promote_until_ns > M_NOW;
	case M_T_DRAIN:
		return s->drain_until_ns > M_NOW;
	case M_T_LEAVE:
		return s->leave_until_ns > M_NOW;
	case M_T_FAIL:
		return s->fail_until_ns > M_NOW;
	case M_T_MOVE:
		return s->move.until_ns > M_NOW;
	case M_T_OPEN:
		return s->move.open_until_ns > M_NOW;
	case M_T_WANTED:
		return s->move.wanted_until_ns > M_NOW;
	case M_T_FENCE:
		return s->fence_asked_ns != 0;
	case M_TIMERS:
		break;
	}
	return false;
}

void m_timer_end(struct core_state *s, enum m_timer t)
{
	switch (t) {
	case M_T_GATE:
		s->lost_since_ns = M_NOW - s->lost_since_ns < CORE_RECONNECT_MS * MS
				       ? M_NOW - CORE_RECONNECT_MS * MS
				       : M_NOW - outdate_wait_ns(s);
		break;
	case M_T_PROMOTE:
		s->promote_until_ns = 0;
		break;
	case M_T_DRAIN:
		s->drain_until_ns = 0;
		break;
	case M_T_LEAVE:
		s->leave_until_ns = 0;
		break;
	case M_T_FAIL:
		s->fail_until_ns = 0;
		break;
	case M_T_MOVE:
		s->move.until_ns = 1;
		break;
	case M_T_OPEN:
		s->move.open_until_ns = 1;
		break;
	case M_T_WANTED:
		s->move.wanted_until_ns = 1;
		break;
	case M_T_FENCE:
		s->fence_asked_ns = 0;
		break;
	case M_TIMERS:
		break;
	}
}

bool m_lease_left(const struct m_world *w, unsigned h)
{
	const struct m_host *me = &w->host[h];
	return me->s.lease || me->s.guard.lease || me->s.guard.promise ||
	       (me->s.worker &&
		(me->core.lease_end_ns > M_NOW || me->core.promise_end_ns > M_NOW)) ||
	       (w->host[1 - h].s.worker && w->host[1 - h].core.promised_until_ns > M_NOW);
}

static void age(struct core_msg *msg)
{
	if (msg->request > M_NOW - m_lease_parts * part_ns())
		msg->request -= part_ns();
}

static void age_items(struct m_item *item, unsigned n, enum core_msg_type type)
{
	for (unsigned i = 0; i < n; i++)
		if (item[i].what == M_MESSAGE && item[i].msg.type == type)
			age(&item[i].msg);
}

static void age_actions(struct m_host *me, enum core_msg_type type)
{
	for (unsigned i = 0; i < me->s.acts_n; i++)
		if (me->acts[i].type == CORE_ACTION_LINK_SEND && me->acts[i].u.msg.type == type)
			age(&me->acts[i].u.msg);
}

/* What host h asked its peer, and the answers under way, are timed by its clock. The word that the
 * peer has given passes in the same time. */
static void asking_passes(struct m_world *w, unsigned h)
{
	struct m_host *me = &w->host[h], *peer = &w->host[1 - h];
	age_items(peer->in, peer->s.in_n, CORE_MSG_ASK);
	age_items(peer->ev, peer->s.ev_n, CORE_MSG_ASK);
	age_items(me->in, me->s.in_n, CORE_MSG_PROMISE);
	age_items(me->ev, me->s.ev_n, CORE_MSG_PROMISE);
	age_actions(me, CORE_MSG_ASK);
	age_actions(peer, CORE_MSG_PROMISE);
	if (peer->s.worker)
		peer->core.promised_until_ns = one_less(peer->core.promised_until_ns);
}

void m_lease_passes(struct m_world *w, unsigned h)
{
	struct m_host *me = &w->host[h];
	if (me->s.lease)
		me->s.lease--;
	asking_passes(w, h);
	m_guard_lease_passes(me);
	if (!me->s.worker)
		return;
	me->core.lease_end_ns = one_less(me->core.lease_end_ns);
	me->core.promise_end_ns = one_less(me->core.promise_end_ns);
	me->core.asked_ns = 0;
	for (unsigned i = 0; i < me->s.heard_n; i++) {
		struct core_event *e = &me->heard[i];
		if (e->type == CORE_EVENT_PROOF && e->u.sent_ns > M_NOW - m_lease_parts * part_ns())
			e->u.sent_ns -= part_ns();
	}
}

void m_prove(struct m_world *w, unsigned h)
{
	struct core_event e = {.type = CORE_EVENT_PROOF};
	e.u.sent_ns = M_NOW;
	if (w->host[h].s.quorate) { /* without quorum it counts for nothing, but CPG delivers it */
		w->host[h].s.lease = (uint8_t)m_lease_parts;
		m_guard_prove(&w->host[h]);
	}
	m_tell(w, h, &e);
}
