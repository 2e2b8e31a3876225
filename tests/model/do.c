// SPDX-License-Identifier: GPL-2.0-or-later
/* What a move costs, and what it does to the world. */
#include "tests/model/moves.h"

#include <string.h>

static void spend(uint8_t *budget)
{
	if (*budget)
		(*budget)--;
}

/* What a move costs, before it is done. */
static void pay(struct m_world *w, m_move move, const struct m_scope *scope)
{
	struct m_budget *b = &w->env.left;
	unsigned h = m_host(move);
	switch (m_type(move)) {
	case M_WRITE_IT:
		spend(&b->writes);
		break;
	case M_FLUSH_IT:
	case M_COMMIT:
		spend(&b->flushes);
		break;
	case M_PROMOTE:
		spend(&b->promotes);
		break;
	case M_DEMOTE:
		if (!w->host[h].core.failed)
			spend(&b->demotes);
		break;
	case M_STOP:
		spend(&b->stops);
		break;
	case M_PROOF:
		if (m_lease_full(&w->host[h]))
			spend(&b->proofs);
		break;
	case M_LEASE:
		if (m_renews(w, h))
			spend(&b->faults);
		break;
	case M_FENCE:
		spend(&b->fences);
		break;
	case M_HOLD:
		spend(&b->holds);
		break;
	case M_TIMER:
		if (m_arg(move) == M_T_GATE)
			spend(&b->waits);
		break;
	case M_PUT_BY:
		spend(&b->copies);
		break;
	case M_VM_MOVE:
		spend(&b->moves);
		break;
	case M_FENCE_WAIT:
		break;
	default:
		if (scope->faults >> m_type(move) & 1)
			spend(&b->faults);
		break;
	}
	if (w->cut_how == M_CUT_SLOW)
		spend(&b->slow);
	else if (w->cut_how)
		spend(&b->faults);
}

/* The fencers of both hosts share what they know while the ring is whole. */
static void tell_fencers(struct m_world *w, unsigned by)
{
	m_tell_fence(w, by);
	if (w->env.ring_up)
		m_tell_fence(w, 1 - by);
}

static void fenced(struct m_world *w, unsigned by, bool told)
{
	w->env.wanted[1 - by] = false;
	w->env.due[1 - by] = !told;
	if (!told)
		return;
	m_fenced(w, by);
	tell_fencers(w, by);
}

static void cut_ring(struct m_world *w, unsigned quorate, const struct m_scope *scope)
{
	m_cut_ring(w, quorate);
	for (unsigned h = 0; scope->late_fence && h < 2; h++)
		w->env.wanted[1 - h] |= quorate >> h & 1;
}

static void vote_moves(struct m_world *w, unsigned h)
{
	w->host[h].s.quorate = true;
	m_tell_quorum(w, h);
	if (!w->host[1 - h].s.quorate)
		return;
	w->host[1 - h].s.quorate = false;
	m_tell_quorum(w, 1 - h);
}

static void do_fencer(struct m_world *w, m_move move)
{
	unsigned h = m_host(move);
	switch (m_type(move)) {
	case M_FENCE:
		if (w->host[1 - h].s.powered)
			m_power_off(w, 1 - h, false);
		fenced(w, h, false);
		break;
	case M_FENCE_TOLD:
		fenced(w, h, true);
		break;
	case M_FENCE_FAILS:
		w->env.wanted[1 - h] = false;
		m_fence_failed(w, h);
		tell_fencers(w, h);
		break;
	case M_UNFENCE:
		m_unfenced(w, h);
		tell_fencers(w, h);
		break;
	case M_FENCE_WAIT:
		w->env.by_wait[1 - h] = true;
		fenced(w, h, true);
		break;
	default: /* M_FENCE_LIE */
		w->env.lied = true;
		fenced(w, h, true);
		break;
	}
}

static void do_fault(struct m_world *w, m_move move, const struct m_scope *scope)
{
	unsigned h = m_host(move);
	switch (m_type(move)) {
	case M_KILL:
		m_kill_worker(w, h);
		break;
	case M_KILL_MASTER:
		m_kill_master(w, h);
		break;
	case M_POWER_OFF:
		m_power_off(w, h, m_arg(move) == 1);
		break;
	case M_CUT_LINK:
		w->env.net_up = false;
		m_drop_connection(w);
		break;
	case M_CUT_RING:
		cut_ring(w, m_arg(move), scope);
		break;
	case M_VOTE:
		vote_moves(w, h);
		break;
	case M_START:
		m_start_worker(w, h);
		break;
	case M_MASTER:
		m_start_master(w, h);
		break;
	case M_POWER_ON:
		m_power_on(w, h);
		break;
	case M_MEND_LINK:
		w->env.net_up = true;
		break;
	case M_HOLD:
		w->env.held |= (uint16_t)(1u << m_arg(move));
		break;
	case M_RELEASE:
		w->env.held &= (uint16_t) ~(1u << m_arg(move));
		break;
	case M_MEND_RING:
		m_mend_ring(w);
		break;
	default:
		do_fencer(w, move);
		break;
	}
}

static void end_timer(struct m_world *w, unsigned h, enum m_timer t)
{
	m_timer_end(&w->host[h].core, t);
	m_step_type(w, h, CORE_EVENT_TICK);
}

static void do_one(struct m_world *w, m_move move, const struct m_scope *scope)
{
	unsigned h = m_host(move);
	struct m_host *me = &w->host[h];
	static const enum core_event_type plain[M_MOVE_TYPES] = {
	    [M_TICK] = CORE_EVENT_TICK,
	    [M_DRAINED] = CORE_EVENT_DRAINED,
	    [M_BROKEN] = CORE_EVENT_STREAM_BROKEN,
	    [M_DEMOTE] = CORE_EVENT_DEMOTE,
	    [M_STOP] = CORE_EVENT_STOP,
	    [M_FAIL_HELD] = CORE_EVENT_FAIL_HELD,
	    [M_DISK_FAILS] = CORE_EVENT_DISK_FAILED,
	    [M_CARRIED] = CORE_EVENT_CARRIED,
	    [M_VM_DONE] = CORE_EVENT_MOVE_END,
	};
	switch (m_type(move)) {
	case M_HEAR:
		m_hear(w, h);
		break;
	case M_TAKE:
		m_take_link(w, h);
		break;
	case M_CONNECT:
		m_connect(w);
		break;
	case M_LOSE:
		m_lose(w, h);
		break;
	case M_DISK:
		m_disk_done(w, h);
		break;
	case M_TIMER:
		end_timer(w, h, (enum m_timer)m_arg(move));
		break;
	case M_SYNCED:
		m_resync_done(w, h);
		break;
	case M_PART:
		m_copy_part(w, h);
		break;
	case M_PROOF:
		m_prove(w, h);
		break;
	case M_LEASE:
		m_lease_passes(w, h);
		break;
	case M_WRITE_IT:
		m_guest_write(w, h);
		break;
	case M_FLUSH_IT:
		m_memory_write(w, h);
		me->s.durable = me->s.cache;
		break;
	case M_FORCE: /* a refused one costs nothing: nothing has changed */
		if (m_force(w, h))
			spend(&w->env.left.forces);
		break;
	case M_VM_MOVE:
		m_vm_begin_move(w, h);
		break;
	case M_VM_PAUSE:
		m_vm_pause(w, h);
		break;
	case M_PROMOTE:
		m_vm_start(w, h, m_vm_moves);
		break;
	case M_VM_OPEN:
	case M_VM_AGAIN:
		m_vm_open(w, h);
		break;
	case M_VM_KILL:
		m_vm_end(w, h);
		break;
	case M_COMMIT:
		m_commit(w, h);
		break;
	case M_OVERTAKE:
		m_overtake(me);
		break;
	case M_PUT_BY:
		m_put_by(w, h);
		break;
	case M_PUT_BACK:
		m_put_back(w, h);
		break;
	case M_TICK:
	case M_DRAINED:
	case M_BROKEN:
	case M_DEMOTE:
	case M_STOP:
	case M_FAIL_HELD:
	case M_DISK_FAILS:
	case M_CARRIED:
	case M_VM_DONE:
		if (m_type(move) == M_DISK_FAILS && me->s.memory) {
			m_memory_lose(w, h);
			m_step_type(w, h, CORE_EVENT_LACKS);
		}
		me->s.draining &= m_type(move) != M_DRAINED;
		me->s.broken &= m_type(move) != M_BROKEN;
		m_step_type(w, h, plain[m_type(move)]);
		break;
	default:
		do_fault(w, move, scope);
		break;
	}
}

/* After this a move may cost the guest its life. */
static bool disturbs(const struct m_world *w, m_move move, const struct m_scope *scope)
{
	enum m_move_type t = m_type(move);
	bool paused = w->host[0].s.vm >= M_VM_PAUSED || w->host[1].s.vm >= M_VM_PAUSED;
	bool way_back = m_arg(move) != M_T_OPEN || w->host[m_host(move)].core.move.from_here;
	return scope->faults >> t & 1 || (w->cut_how && w->cut_how != M_CUT_SLOW) ||
	       t == M_PROMOTE || t == M_DEMOTE || t == M_STOP || (t == M_TIMER && way_back) ||
	       (t == M_VM_DONE && paused);
}

void m_do(struct m_world *w, m_move move, const struct m_scope *scope)
{
	w->cut_how = move >> 20 & 0xf;
	w->cut_after = move >> 24;
	w->cuts = w->slow = 0;
	w->env.disturbed |= m_vm_moves && disturbs(w, move, scope);
	pay(w, move, scope);
	do_one(w, move, scope);
	w->cut_how = M_CUT_NONE;
	w->env.excepted |= w->env.lied && !w->env.ring_up;
	m_check(w);
	if (w->host[0].s.heard_n > M_UNREAD || w->host[1].s.heard_n > M_UNREAD)
		w->beyond = "more events unread than are followed";
}
