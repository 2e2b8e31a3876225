// SPDX-License-Identifier: GPL-2.0-or-later
/* A verification finds a flaw in the secondary's copy. No cell shows it, and no map names it. */
#include "tests/sim/world.h"

static bool is_idle(const struct world *w, unsigned h)
{
	const struct host *me = &w->host[h];
	return me->worker && !sim_stopped(w, h) && !me->waiting && me->event_count == 0;
}

bool sim_flaw_found(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	if (!is_idle(w, h) || me->stream != SIM_TARGET || !me->flowing ||
	    me->core.phase != CORE_INSYNC || w->host[1 - h].policy != CORE_POLICY_PAIR)
		return false;
	/* Such a copy is never the source, so it answers for nothing that the other host loses. */
	for (unsigned i = 0; i < SIM_WRITES / 64; i++)
		me->at_risk.bit[i] |=
		    (me->cache.bit[i] | me->unwritten.bit[i]) & ~w->flushed_by[h].bit[i];
	if (me->flaw == SIM_NO_FLAW)
		me->flaw = SIM_FLAW_FOUND;
	world_event_type(w, h, CORE_EVENT_FLAWED);
	return true;
}

bool sim_flaw_repaired(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	if (!is_idle(w, h) || me->flaw != SIM_FLAW_TOLD || me->core.phase != CORE_INSYNC)
		return false;
	me->flaw = SIM_NO_FLAW;
	world_event_type(w, h, CORE_EVENT_REPAIRED);
	return true;
}

void sim_flaw_check(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	if (me->flaw == SIM_FLAW_FOUND && !me->worker)
		me->flaw = SIM_NO_FLAW; /* nobody was told of it */
	if (me->flaw == SIM_FLAW_FOUND && is_idle(w, h))
		me->flaw = SIM_FLAW_TOLD;
	if (me->flaw != SIM_FLAW_TOLD || !is_idle(w, h))
		return;
	struct core_summary v = core_summarize(&me->core, sim_clock(w, h));
	if (v.score >= 0 || v.uptodate || v.colour == VT_GREEN)
		sim_violation(w, h, "S8: a copy with a flaw is shown as one that can take over");
}

void sim_flaw_action(struct world *w, unsigned h, const struct core_action *a)
{
	struct host *me = &w->host[h];
	bool opens = a->type == CORE_ACTION_POLICY &&
		     (a->u.policy == CORE_POLICY_PAIR || a->u.policy == CORE_POLICY_SOLO);
	if (a->type == CORE_ACTION_PERSIST)
		me->flawed_pair = me->core.flawed;
	if (me->flaw != SIM_FLAW_TOLD && a->type == CORE_ACTION_TARGET_START)
		me->flaw = SIM_NO_FLAW;
	if (me->flaw != SIM_FLAW_TOLD)
		return;
	if (opens || a->type == CORE_ACTION_SOURCE_START)
		sim_violation(w, h, "S8: a copy with a flaw is used");
	if (a->type != CORE_ACTION_TARGET_START)
		return;
	if (me->core.scope != CORE_SCOPE_ALL)
		sim_violation(w, h, "S4: a resync by maps is to repair a flaw");
	me->flaw = SIM_NO_FLAW;
}
