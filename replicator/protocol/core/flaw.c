// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A copy in a pair that turns out not to be whole: a write was lost in mode semi, or a verification
 * has found a flaw. With a flaw the stream goes on, so that the verification can go on, and repair
 * it. But the disk says `syncing` meanwhile, and the copy is given up before anything is decided.
 */
#include "protocol/core/internal.h"

void flaw_give_up(struct step *x, enum vc_reason why)
{
	struct vc_state *s = x->s;
	uint64_t pairing = s->attached ? s->pairing : 0;
	bool whole = s->d.standing == VC_PAIRED || s->d.standing == VC_SOLO;
	bool by_maps = s->d.map_base && !whole;
	s->flawed = false;
	if (s->d.standing != VC_SOLO)
		s->d.map_base = 0; /* no map names the write */
	if (by_maps) {		   /* a resync was agreed on, or has begun, in the meantime */
		act_persist(x);
		session_apart(x);
	}
	if (s->d.standing == VC_OUTDATED) { /* it has consented, or left, in the meantime */
		take(x, VC_T_INCOMPLETE);
		act_persist(x);
		act_log_reason(x, why);
	}
	if (s->d.standing != VC_PAIRED)
		return;
	become_outdated(x, VC_T_INCOMPLETE, why);
	if (pairing)
		act_cpg(x, VC_M_OUTDATED, pairing, 0); /* an unasked consent */
}

static bool only_receives(const struct vc_state *s)
{
	return s->phase == VC_INSYNC && s->certain && s->role == VC_SECONDARY && !s->sender &&
	       !s->want_promote && !s->want_stop;
}

void flaw_found(struct step *x)
{
	if (!only_receives(x->s)) {
		flaw_give_up(x, VC_R_FLAW_STAYS);
	} else if (!x->s->flawed) {
		x->s->flawed = true;
		act_persist(x);
		act_log_reason(x, VC_R_FLAWED);
	}
}

void flaw_repaired(struct step *x)
{
	if (!x->s->flawed)
		return;
	x->s->flawed = false;
	act_persist(x);
	act_log_reason(x, VC_R_FLAW_REPAIRED);
}

/* A list of what is harmless, so that no other rule needs to know of flaws. */
static bool decides_nothing(enum vc_event_type type)
{
	return type == VC_E_TICK || type == VC_E_PROOF || type == VC_E_FENCE ||
	       type == VC_E_FLAWED || type == VC_E_REPAIRED ||
	       type == VC_E_FORCE; /* refused while the two are connected */
}

void flaw_guard(struct step *x)
{
	if (x->s->flawed && !(only_receives(x->s) && decides_nothing(x->e->type)))
		flaw_give_up(x, VC_R_FLAW_STAYS);
}
