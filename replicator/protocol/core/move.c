// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A live move of the VM: the role follows QEMU's open for writing. The source's QEMU closes its
 * files when its memory has gone to the other host. From then on there are two paused QEMUs, and
 * either may get the role, until one of them writes (S12). The role itself changes as always: by a
 * demotion there, then a pair era here. docs/internals/PROTOCOL.md has the rules.
 */
#include <errno.h>

#include "protocol/core/eralog.h"
#include "protocol/core/internal.h"

static bool connected(const struct core_state *s)
{
	return s->phase == CORE_INSYNC && s->link_up;
}

static bool is_healthy(const struct core_state *s)
{
	return connected(s) && !s->failed && !s->disk_failed && !s->flawed && !s->want_stop;
}

static void send_move_msg(struct step *x, enum core_msg_type type, uint64_t id)
{
	act_link_msg(x, type);
	x->out->action[x->out->count - 1].u.msg.request = id;
}

static void answer_opens(struct step *x, bool granted)
{
	x->s->move.open_until_ns = 0;
	x->s->move.asked = false;
	act(x, CORE_ACTION_OPEN)->u.granted = granted;
}

/* ---- beginning and end ----------------------------------------------------------------------- */

static void begin(struct step *x, enum core_transition by, uint64_t id)
{
	x->s->move = (struct core_move){
	    .id = id,
	    .changes = x->e->use.changes,
	    .from_here = by == CORE_TRANSITION_MOVE_BEGUN,
	    .unannounced = true,
	};
	take(x, by);
}

static void forget(struct step *x)
{
	struct core_move *m = &x->s->move;
	if (m->open_until_ns)
		answer_opens(x, false);
	m->id = m->until_ns = m->wanted_until_ns = 0;
	m->changes = 0;
	take(x, CORE_TRANSITION_MOVE_ENDED);
	mode_go_on(x);
}

void move_end(struct step *x)
{
	if (x->s->move.stage == CORE_MOVE_NONE)
		return;
	if (connected(x->s))
		send_move_msg(x, CORE_MSG_REFUSE, x->s->move.id);
	forget(x);
}

static enum core_reason obstacle(const struct step *x)
{
	const struct core_state *s = x->s;
	if (s->role != CORE_PRIMARY || !x->e->use.writers)
		return CORE_REASON_MOVE_NO_WRITER;
	if (!is_healthy(s))
		return CORE_REASON_MOVE_APART;
	return CORE_REASON_NONE;
}

void move_on_request(struct step *x)
{
	struct core_state *s = x->s;
	uint64_t id = x->e->u.move;
	enum core_reason why = CORE_REASON_NONE;
	if (id == 0)
		why = obstacle(x);
	else if (id != s->move.id)
		why = CORE_REASON_MOVE_OVER;
	if (why == CORE_REASON_NONE && id == 0) {
		move_end(x); /* an earlier move, whose agent was killed */
		begin(x, CORE_TRANSITION_MOVE_BEGUN, draw_random(x));
		send_move_msg(x, CORE_MSG_MOVE, s->move.id);
		/* The peer catches up during the copy, not during the guest's pause. */
		if (core_lags(s->pair_mode))
			act(x, CORE_ACTION_MODE)->u.mode = VT_SYNC;
	}
	if (why == CORE_REASON_NONE)
		s->move.until_ns = x->now + CORE_MOVE_MS * VT_NS_PER_MS;
	act_reply(x, CORE_EVENT_MOVE, why == CORE_REASON_NONE ? 0 : -EAGAIN, why);
}

static void on_move(struct step *x, uint64_t id)
{
	struct core_state *s = x->s;
	if (s->role != CORE_SECONDARY || s->want_promote || !is_healthy(s) || id == 0) {
		send_move_msg(x, CORE_MSG_REFUSE, id);
		return;
	}
	move_end(x);
	begin(x, CORE_TRANSITION_MOVE_ANNOUNCED, id);
	act(x, CORE_ACTION_RECEIVE);
}

/* ---- the host that has the role -------------------------------------------------------------- */

void move_on_closed(struct step *x)
{
	if (x->s->move.stage != CORE_MOVE_COPYING)
		return;
	x->s->move.changes = x->e->u.changes;
	take(x, CORE_TRANSITION_MOVE_CLOSED);
}

static void step_down(struct step *x)
{
	x->s->move.giving = true;
	request_begin_demote(x);
}

static void on_want(struct step *x, uint64_t id)
{
	struct core_state *s = x->s;
	if (id == 0) {
		/* The cluster manager knows nothing of our role, so it will not demote us. */
		if (s->role == CORE_PRIMARY && s->move.unannounced && !x->e->use.writers &&
		    s->move.stage == CORE_MOVE_NONE)
			step_down(x);
	} else if (id != s->move.id) {
		send_move_msg(x, CORE_MSG_REFUSE, id);
	} else if (!s->move.from_here || !s->move.open_until_ns) {
		/* If both hosts want the role, the VM stays: the source has given the move up. */
		if (s->move.open_until_ns && s->role == CORE_SECONDARY)
			answer_opens(x, false);
		s->move.wanted_until_ns = x->now + CORE_HAND_OVER_MS * VT_NS_PER_MS;
	}
}

static void advance_give(struct step *x)
{
	struct core_state *s = x->s;
	struct core_move *m = &s->move;
	bool unused = m->stage == CORE_MOVE_PAUSED && !x->e->use.writers && !x->e->use.ahead;
	if (m->stage == CORE_MOVE_DECIDED) {
		move_end(x);
	} else if (x->now >= m->wanted_until_ns) {
		m->wanted_until_ns = 0;
	} else if (unused && s->role == CORE_PRIMARY) {
		step_down(x);
	} else if (unused && s->role == CORE_SECONDARY) {
		m->wanted_until_ns = 0;
		send_move_msg(x, CORE_MSG_GIVE, m->id);
	}
}

/* ---- the host that wants it ------------------------------------------------------------------ */

void move_on_open(struct step *x)
{
	struct core_move *m = &x->s->move;
	if (m->stage == CORE_MOVE_NONE) {
		answer_opens(x, x->s->role == CORE_PRIMARY);
	} else if (!m->open_until_ns) {
		uint64_t limit_ms = m->from_here ? CORE_WAY_BACK_MS : CORE_HAND_OVER_MS;
		m->open_until_ns = x->now + limit_ms * VT_NS_PER_MS;
		if (m->from_here)
			m->wanted_until_ns = 0;
	}
}

static void on_give(struct step *x, uint64_t id)
{
	struct core_state *s = x->s;
	/* GIVE counts only now, because it states that nothing was written until now. */
	if (id == s->move.id && s->move.asked && s->role == CORE_SECONDARY &&
	    x->now < s->lease_end_ns)
		request_ask_era(x);
}

static void advance_open(struct step *x)
{
	struct core_state *s = x->s;
	struct core_move *m = &s->move;
	if (s->role == CORE_PRIMARY) {
		answer_opens(x, true);
	} else if (x->now >= m->open_until_ns) {
		answer_opens(x, false);
	} else if (s->role == CORE_SECONDARY && !m->asked) {
		m->asked = true;
		send_move_msg(x, CORE_MSG_WANT, m->id);
	}
}

void move_on_role_request(struct step *x)
{
	struct core_state *s = x->s;
	bool promote = x->e->type == CORE_EVENT_PROMOTE;
	bool own = promote && x->e->u.take;
	if (promote && s->role == CORE_PRIMARY) {
		s->move.unannounced &= own;
		return;
	}
	move_end(x);
	s->move.unannounced = own;
	s->move.from_here = false;
	if (promote && connected(s))
		send_move_msg(x, CORE_MSG_WANT, 0);
}

/* ---- for the rest of the core ---------------------------------------------------------------- */

void move_on_msg(struct step *x, const struct core_msg *msg)
{
	if (msg->type == CORE_MSG_MOVE)
		on_move(x, msg->request);
	else if (msg->type == CORE_MSG_WANT)
		on_want(x, msg->request);
	else if (msg->type == CORE_MSG_GIVE)
		on_give(x, msg->request);
	else if (x->s->move.stage != CORE_MOVE_NONE && msg->request == x->s->move.id)
		forget(x);
}

void move_advance(struct step *x)
{
	struct core_state *s = x->s;
	struct core_move *m = &s->move;
	m->giving &= s->role == CORE_DEMOTING;
	if (!is_healthy(s) || (m->from_here && !m->open_until_ns && x->now >= m->until_ns))
		move_end(x);
	if (m->stage == CORE_MOVE_PAUSED && x->e->use.changes != m->changes)
		take(x, CORE_TRANSITION_MOVE_WRITTEN);
	if (m->open_until_ns) {
		advance_open(x);
		if (s->role == CORE_PRIMARY)
			return; /* this host has a writer now, which the event does not show */
	}
	if (m->wanted_until_ns)
		advance_give(x);
}

bool core_shuts_out_writers(const struct core_state *s)
{
	return s->move.giving || (s->move.stage != CORE_MOVE_NONE && s->role != CORE_PRIMARY);
}

bool core_has_left(const struct core_state *s)
{
	return s->move.unannounced && s->move.from_here && s->role == CORE_SECONDARY &&
	       connected(s) && core_eralog_last_writer(&s->d.log) == peer_slot(s);
}
