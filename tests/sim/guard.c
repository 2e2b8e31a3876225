// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A host's guest as others see it, and the guard that halts it (S16). The guard acts whenever time
 * passes, also while the worker is stopped, waits for its disk, or has ended.
 */
#include "tests/sim/world.h"

/* With a proof after each such time, no lease ends. */
#define PROOF_GAP_MS (SIM_LEASE_MS / 3)

static void enforce(struct world *w, unsigned h)
{
	struct sim_guard *g = &w->host[h].guard;
	if (!g->has_guest)
		return;
	enum core_guest_order order = core_permit_order(&g->permit, g->holds, sim_clock(w, h));
	bool halts = order != CORE_GUEST_RUNS && !g->holds;
	if (halts && g->permit.kind == CORE_PERMIT_LEASED && g->always_proven)
		sim_violation(w, h, "a guest is halted although its host never lacked a proof");
	if (halts && g->permit.kind == CORE_PERMIT_ALONE)
		sim_violation(w, h, "a guest is halted although nobody could take it over");
	if (halts && !w->host[h].halted) {
		sim_say(w, h, "its guard halts the guest", "");
		w->n.guarded++;
	}
	g->holds = order == CORE_GUEST_PAUSES;
	g->has_guest = order != CORE_GUEST_ENDS;
}

void sim_guard_tell(struct world *w, unsigned h)
{
	const struct core_state *core = &w->host[h].core;
	struct sim_guard *g = &w->host[h].guard;
	if (g->orphaned && core->role != CORE_PRIMARY)
		return;
	if (g->orphaned) /* the agent has ended the old guest before the promotion */
		*g = (struct sim_guard){};
	struct core_permit next = core_permit_of(core);
	core_permit_replace(&g->permit, &next);
	if (core->lease_end_ns > sim_clock(w, h) + 2 * PROOF_GAP_MS * VT_NS_PER_MS)
		g->always_proven = true;
	if (core->role == CORE_SECONDARY)
		g->has_guest = g->holds = false;
	else if (core->role == CORE_PRIMARY && !core->failed)
		g->has_guest = true;
	enforce(w, h);
}

void sim_guard_orphan(struct world *w, unsigned h)
{
	struct sim_guard *g = &w->host[h].guard;
	if (g->orphaned)
		return;
	g->orphaned = true;
	core_permit_orphan(&g->permit, sim_clock(w, h));
	enforce(w, h);
}

void sim_guard_pass(struct world *w, unsigned h, bool proven)
{
	struct sim_guard *g = &w->host[h].guard;
	uint64_t now_ns = sim_clock(w, h);
	if (now_ns - g->proof_ns > PROOF_GAP_MS * VT_NS_PER_MS)
		g->always_proven = false;
	if (proven) {
		g->proof_ns = now_ns;
		core_permit_prove(&g->permit, now_ns);
	}
	enforce(w, h);
}

void sim_guard_check(struct world *w, unsigned h)
{
	const struct host *me = &w->host[h];
	bool runs = me->guard.has_guest && !me->guard.holds && !me->halted && me->guard.awake;
	bool taken_over = w->waited_out[h] && w->host[1 - h].policy == CORE_POLICY_SOLO;
	if (runs && taken_over && !w->branched)
		sim_violation(w, h, "S16: a guest runs although the other host has taken over");
	if (me->guard.holds && me->guard.permit.kind == CORE_PERMIT_ALONE)
		sim_violation(w, h, "a guest stays paused although its host goes on alone");
}
