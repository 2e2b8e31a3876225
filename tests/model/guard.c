// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A host's guest as others see it, and the guard that halts it (S16). The guard acts as soon as a
 * part of the lease has passed. The worker need not: each of its steps is a move that may be left
 * out for any length of time, and so may its restart.
 */
#include "tests/model/world.h"

bool m_vm_guarded;

static struct core_permit permit_of(const struct m_guard *g)
{
	return (struct core_permit){
	    .kind = g->kind,
	    .lease_ms = M_LEASE_MS,
	    .lease_end_ns = m_part_end(g->lease),
	    .promise_end_ns = m_part_end(g->promise),
	};
}

/* Keeps the permit in parts of the lease, and carries out its order. */
static void enforce(struct m_guard *g, const struct core_permit *permit)
{
	g->kind = (uint8_t)permit->kind;
	g->lease = (uint8_t)m_parts_left(permit->lease_end_ns);
	g->promise = (uint8_t)m_parts_left(permit->promise_end_ns);
	if (!g->has_guest)
		return;
	enum core_guest_order order = core_permit_order(permit, g->holds, M_NOW);
	g->holds = order == CORE_GUEST_PAUSES;
	g->has_guest = order != CORE_GUEST_ENDS;
}

void m_guard_tell(struct m_host *me)
{
	struct m_guard *g = &me->s.guard;
	if (!m_vm_guarded || (g->orphaned && me->core.role != CORE_PRIMARY))
		return;
	if (g->orphaned) /* the agent has ended the old guest before the promotion */
		*g = (struct m_guard){};
	struct core_permit permit = permit_of(g), next = core_permit_of(&me->core);
	core_permit_replace(&permit, &next);
	if (me->core.role == CORE_SECONDARY)
		g->has_guest = g->holds = false;
	else if (me->core.role == CORE_PRIMARY && !me->core.failed)
		g->has_guest = true;
	enforce(g, &permit);
}

void m_guard_orphan(struct m_host *me)
{
	struct m_guard *g = &me->s.guard;
	struct core_permit permit = permit_of(g);
	if (!g->orphaned)
		core_permit_orphan(&permit, M_NOW);
	enforce(g, &permit);
	g->orphaned = true;
	if (!g->has_guest)
		*g = (struct m_guard){};
}

void m_guard_prove(struct m_host *me)
{
	struct core_permit permit = permit_of(&me->s.guard);
	core_permit_prove(&permit, M_NOW);
	enforce(&me->s.guard, &permit);
}

void m_guard_lease_passes(struct m_host *me)
{
	struct m_guard *g = &me->s.guard;
	g->lease -= g->lease > 0;
	g->promise -= g->promise > 0;
	struct core_permit permit = permit_of(g);
	enforce(g, &permit);
}

/* What the core would decide now, if it had read all proofs. */
static bool core_lets_guest_run(const struct m_host *me)
{
	const struct core_state *s = &me->core;
	bool leased = s->lease_end_ns > M_NOW || s->promise_end_ns > M_NOW;
	return me->s.worker && s->role == CORE_PRIMARY && !s->failed && !s->paused &&
	       (s->d.standing == CORE_SOLO || leased);
}

void m_guard_check(struct m_world *w, unsigned h)
{
	const struct m_host *me = &w->host[h];
	bool runs = me->s.guard.has_guest && !me->s.guard.holds;
	bool taken_over = w->env.by_wait[h] && w->host[1 - h].s.policy == CORE_POLICY_SOLO;
	if (!m_vm_guarded)
		return;
	if (runs && !me->s.halted && taken_over && !w->env.split.apart)
		m_violate(w, "S16: a guest runs although the other host has taken over");
	if (!runs && core_lets_guest_run(me))
		m_violate(w, "the guard halts a guest that may run");
}
