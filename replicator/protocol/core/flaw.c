// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Handles a paired copy that turns out to be incomplete: a write was lost in mode semi, or a
 * verification has found a difference (a flaw). With a flaw, mirroring continues, so that the
 * verification can finish and repair it. Meanwhile the standing on disk is `syncing`, and the copy
 * is given up before any decision is made.
 */
#include "protocol/core/internal.h"

void flaw_give_up(struct step *x, enum core_reason why)
{
	struct core_state *s = x->s;
	uint64_t pairing = s->attached ? s->pairing : 0;
	bool whole = s->d.standing == CORE_PAIRED || s->d.standing == CORE_SOLO;
	bool by_maps = s->d.map_base && !whole;
	s->flawed = false;
	if (s->d.standing != CORE_SOLO)
		s->d.map_base = 0; /* no map records the missing write */
	if (by_maps) {		   /* a resync was agreed on, or has begun, in the meantime */
		act_persist(x);
		session_apart(x);
	}
	if (s->d.standing == CORE_OUTDATED) { /* it has consented, or left, in the meantime */
		take(x, CORE_TRANSITION_INCOMPLETE);
		act_persist(x);
		act_log_reason(x, why);
	}
	if (s->d.standing != CORE_PAIRED)
		return;
	become_outdated(x, CORE_TRANSITION_INCOMPLETE, why);
	if (pairing)
		act_cpg(x, CORE_MSG_OUTDATED, pairing, 0); /* consent without being asked */
}

static bool only_receives(const struct core_state *s)
{
	return s->phase == CORE_INSYNC && s->certain && s->role == CORE_SECONDARY && !s->sender &&
	       !s->want_promote && !s->want_stop;
}

void flaw_found(struct step *x)
{
	if (!only_receives(x->s)) {
		flaw_give_up(x, CORE_REASON_FLAW_STAYS);
	} else if (!x->s->flawed) {
		x->s->flawed = true;
		act_persist(x);
		act_log_reason(x, CORE_REASON_FLAWED);
	}
}

void flaw_repaired(struct step *x)
{
	if (!x->s->flawed)
		return;
	x->s->flawed = false;
	act_persist(x);
	act_log_reason(x, CORE_REASON_FLAW_REPAIRED);
}

/* Only harmless events are listed, so that no other rule needs to know about flaws. */
static bool decides_nothing(enum core_event_type type)
{
	return type == CORE_EVENT_TICK || type == CORE_EVENT_PROOF || type == CORE_EVENT_FENCE ||
	       type == CORE_EVENT_FLAWED || type == CORE_EVENT_REPAIRED ||
	       type == CORE_EVENT_FORCE; /* refused while the two are connected */
}

void flaw_guard(struct step *x)
{
	if (x->s->flawed && !(only_receives(x->s) && decides_nothing(x->e->type)))
		flaw_give_up(x, CORE_REASON_FLAW_STAYS);
}
