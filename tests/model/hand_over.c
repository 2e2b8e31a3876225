// SPDX-License-Identifier: GPL-2.0-or-later
/* What docs/internals/PROTOCOL.md says of each step of a live move's hand-over. vm.c has the
 * outcome. */
#include "tests/model/world.h"

static bool says(const struct core_out *out, enum core_msg_type type)
{
	for (unsigned i = 0; i < out->count; i++)
		if (out->action[i].type == CORE_ACTION_LINK_SEND &&
		    out->action[i].u.msg.type == type)
			return true;
	return false;
}

static bool is_over(uint64_t until_ns)
{
	return until_ns && until_ns <= M_NOW;
}

static void check_giver(struct m_world *w, unsigned h, const struct m_before *b,
			const struct core_event *e, const struct core_out *out)
{
	const struct m_host *me = &w->host[h];
	bool unbidden = b->role == CORE_PRIMARY && me->core.role != CORE_PRIMARY &&
			e->type != CORE_EVENT_DEMOTE && !me->core.want_stop;
	if (unbidden && e->use.writers)
		m_violate(w, "a primary steps down under its VM");
	if (unbidden && e->use.ahead)
		m_violate(w, "a primary steps down before the other host has every write");
	if (unbidden && me->s.managed)
		m_violate(w, "a primary gives up the role that it has from the cluster manager");
	if (says(out, CORE_MSG_GIVE) && b->move.from_here && b->move.open_until_ns)
		m_violate(w, "both QEMUs wait, and the source does not win");
}

static void check_taker(struct m_world *w, unsigned h, const struct m_before *b,
			const struct core_event *e, const struct core_out *out)
{
	const struct core_state *s = &w->host[h].core;
	if (b->role != CORE_SECONDARY)
		return;
	if (e->type == CORE_EVENT_LINK_MSG && e->u.msg.msg.type == CORE_MSG_GIVE &&
	    says(out, CORE_MSG_ERA) && !b->move.open_until_ns)
		m_violate(w, "the role is taken, and no open waits for it");
	if (!b->move.open_until_ns && s->move.open_until_ns && !says(out, CORE_MSG_WANT))
		m_violate(w, "an open waits for the role, and nobody asks for it");
	if (e->type == CORE_EVENT_PROMOTE && s->move.stage != CORE_MOVE_NONE)
		m_violate(w, "a move goes on beside a promotion");
}

static void check_deadlines(struct m_world *w, const struct core_move *was,
			    const struct core_move *m)
{
	if (is_over(m->open_until_ns))
		m_violate(w, "S7: an open waits beyond its deadline");
	/* The step that answers an open leaves the rest to the next one. */
	if (!was->open_until_ns && (is_over(m->until_ns) || is_over(m->wanted_until_ns)))
		m_violate(w, "S7: a move, or the other host's wish, outlives its deadline");
}

void m_check_hand_over(struct m_world *w, unsigned h, const struct m_before *b,
		       const struct core_event *e, const struct core_out *out)
{
	const struct core_state *s = &w->host[h].core, *peer = &w->host[1 - h].core;
	check_giver(w, h, b, e, out);
	check_taker(w, h, b, e, out);
	if (e->type == CORE_EVENT_TICK)
		check_deadlines(w, &b->move, &s->move);
	if (s->move.id && s->move.id == peer->move.id && s->move.from_here &&
	    core_summarize(s, M_NOW).score <= core_summarize(peer, M_NOW).score)
		m_violate(w, "the scores change sides before the move is over");
}
