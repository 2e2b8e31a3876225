// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The two QEMUs of a live move, and the rule that they need: one that is paused goes on only with
 * the disk that belongs to its memory (S12). Outside of a move a guest runs on every primary.
 */
#include <string.h>

#include "tests/model/world.h"

bool m_vm_moves, m_vm_pauses;

static bool is_paused(const struct m_shell *me)
{
	return me->vm == M_VM_PAUSED || me->vm == M_VM_OPENING || me->vm == M_VM_REFUSED;
}

struct core_use m_vm_use(const struct m_host *me)
{
	return (struct core_use){
	    .changes = me->s.changes,
	    .writers = m_vm_moves && me->s.vm == M_VM_RUNS && me->s.policy != CORE_POLICY_READONLY,
	    .ahead = me->s.early != 0,
	    .may_pause = m_vm_pauses,
	};
}

void m_vm_writes(struct m_world *w, unsigned h)
{
	w->host[h].s.changes += m_vm_moves;
	w->host[1 - h].s.vm_stale |= is_paused(&w->host[1 - h].s);
	if (w->host[1 - h].s.halted)
		w->host[1 - h].s.halted = M_OVERTAKEN;
}

void m_vm_resumed(struct m_world *w, unsigned h)
{
	struct m_host *me = &w->host[h];
	bool overtaken = me->s.halted == M_OVERTAKEN || w->host[1 - h].disk.standing == CORE_SOLO;
	if (overtaken && !w->env.split.apart)
		m_violate(w, "S12: a paused guest goes on, although the other host has taken over");
	if (!me->s.halted || me->disk.standing != CORE_SOLO || me->s.policy != CORE_POLICY_SOLO)
		m_violate(w, "S12: a guest is resumed before it is decided, or after its end");
	me->s.halted = M_NOT_HALTED;
}

static void become(struct m_shell *me, enum m_vm vm)
{
	me->vm = (uint8_t)vm;
	me->vm_stale = me->vm_opened = false;
}

/* The connection of an earlier move ends, and with it the QEMU that waited there. */
void m_vm_begin_move(struct m_world *w, unsigned h)
{
	struct m_shell *peer = &w->host[1 - h].s;
	if (peer->vm != M_VM_OPENING)
		become(peer, M_VM_RUNS);
	w->host[h].s.managed = false;
	m_step_type(w, h, CORE_EVENT_MOVE);
}

void m_vm_receive(struct m_world *w, unsigned h)
{
	become(&w->host[h].s, M_VM_RECEIVES);
	w->host[h].s.managed = false;
}

static void closed(struct m_world *w, unsigned h)
{
	struct core_event e;
	memset(&e, 0, sizeof e);
	e.type = CORE_EVENT_CLOSED;
	e.u.changes = w->host[h].s.changes;
	if (w->host[h].s.worker && !w->host[h].s.waiting)
		m_step(w, h, &e);
}

void m_vm_pause(struct m_world *w, unsigned h)
{
	become(&w->host[h].s, M_VM_PAUSED);
	become(&w->host[1 - h].s, M_VM_PAUSED);
	closed(w, h);
}

void m_vm_end(struct m_world *w, unsigned h)
{
	bool wrote = m_vm_use(&w->host[h]).writers;
	become(&w->host[h].s, M_VM_GONE);
	if (wrote)
		closed(w, h);
}

void m_vm_start(struct m_world *w, unsigned h, bool take)
{
	struct core_event e;
	memset(&e, 0, sizeof e);
	e.type = CORE_EVENT_PROMOTE;
	e.u.take = take;
	become(&w->host[h].s, M_VM_RUNS);
	w->host[h].s.managed = m_vm_moves && !take;
	m_step(w, h, &e);
}

void m_vm_opened(struct m_world *w, unsigned h, bool granted)
{
	struct m_host *me = &w->host[h];
	const struct m_host *peer = &w->host[1 - h];
	if (me->s.vm != M_VM_OPENING)
		return;
	if (granted && me->s.vm_stale)
		m_violate(w, "S12: a QEMU goes on whose memory is older than the disk");
	if (granted && me->s.policy == CORE_POLICY_READONLY)
		m_violate(w, "an open for writing is granted without the role");
	if (granted && peer->s.worker && peer->s.vm == M_VM_RUNS && peer->s.vm_opened)
		m_violate(w, "S6: both QEMUs of a move go on");
	if (granted && (m_acked(w) & ~me->s.cache))
		m_violate(w, "S1: a QEMU goes on with a copy that lacks an acknowledged write");
	if (granted)
		become(&me->s, M_VM_RUNS);
	else
		me->s.vm = M_VM_REFUSED;
	me->s.vm_opened = granted;
}

/* As the worker's mount does it. The move may be over by the time that the core hears of it. */
void m_vm_open(struct m_world *w, unsigned h)
{
	struct m_host *me = &w->host[h];
	bool writable = me->s.policy != CORE_POLICY_READONLY && !core_shuts_out_writers(&me->core);
	me->s.vm = M_VM_OPENING;
	if (writable)
		m_vm_opened(w, h, true);
	else
		m_step_type(w, h, CORE_EVENT_OPEN);
}

/* Without a fault, and with time enough, one of the two goes on. */
void m_vm_check(struct m_world *w)
{
	if (m_vm_moves && !w->env.disturbed && w->host[0].s.vm >= M_VM_REFUSED &&
	    w->host[1].s.vm >= M_VM_REFUSED)
		m_violate(w, "a move without a fault has ended both QEMUs");
}
