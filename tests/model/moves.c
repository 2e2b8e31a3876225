// SPDX-License-Identifier: GPL-2.0-or-later
/* Which moves a state has. */
#include "tests/model/moves.h"

#include <string.h>

struct list {
	const struct m_world *w;
	const struct m_scope *scope;
	bool any;
	m_move *out;
	unsigned n;
};

static void add(struct list *l, enum m_move_type type, unsigned h, unsigned arg)
{
	if (l->n < M_MOVES)
		l->out[l->n++] = (m_move)type | h << 8 | arg << 12;
}

static bool left(const struct list *l, uint8_t budget)
{
	return l->any || budget > 0;
}

static bool fault(const struct list *l, enum m_move_type type)
{
	return l->scope->faults >> type & 1 && left(l, l->w->env.left.faults);
}

static bool primary(const struct m_host *me)
{
	return me->s.worker && me->core.role != CORE_SECONDARY;
}

bool m_renews(const struct m_world *w, unsigned h)
{
	return m_in_group(w, h) && w->host[h].s.quorate;
}

static bool proof_unread(const struct m_host *me)
{
	for (unsigned i = 0; i < me->s.heard_n; i++)
		if (me->heard[i].type == CORE_EVENT_PROOF)
			return true;
	return false;
}

bool m_lease_full(const struct m_host *me)
{
	return me->core.lease_end_ns > M_NOW + (M_LEASE_MS - 1) * VT_NS_PER_MS;
}

/* ---- what goes on by itself ------------------------------------------------------------------ */

/* Can this channel go on? The move is added if so, or if `look` is set only looked for. */
static bool channel(struct list *l, unsigned ch, bool look)
{
	unsigned h = ch % 2;
	const struct m_host *me = &l->w->host[h];
	enum m_move_type type = M_HEAR;
	bool can = me->s.worker;
	switch (ch - h) {
	case M_CH_HEAR:
		can = can && m_heard_next(me) < me->s.heard_n;
		break;
	case M_CH_TAKE:
		type = M_TAKE;
		can = can && (me->s.waiting ? me->s.in_n : me->s.in_n || me->s.ev_n);
		break;
	case M_CH_SYNCED:
		type = M_SYNCED;
		can = m_may_resync(l->w, h);
		break;
	case M_CH_PROOF:
		type = M_PROOF;
		can = can && m_in_group(l->w, h) && !proof_unread(me) && !m_lease_full(me);
		break;
	default:
		type = M_CONNECT;
		h = 0;
		can = m_may_connect(l->w);
		break;
	}
	if (can && !look)
		add(l, type, h, 0);
	return can;
}

static void list_ready(struct list *l, unsigned h)
{
	const struct m_host *me = &l->w->host[h];
	if (!me->s.worker || me->s.waiting)
		return;
	if (me->s.draining && m_drained(&me->s))
		add(l, M_DRAINED, h, 0);
	if (me->s.broken)
		add(l, M_BROKEN, h, 0);
	if (m_carried(me))
		add(l, M_CARRIED, h, 0);
}

static void list_waits(struct list *l, unsigned h)
{
	const struct m_host *me = &l->w->host[h];
	if (m_lease_left(l->w, h) && (!m_renews(l->w, h) || fault(l, M_LEASE)))
		add(l, M_LEASE, h, 0);
	if (!me->s.worker || me->s.waiting)
		return;
	add(l, M_TICK, h, 0);
	for (unsigned t = 0; t < M_T_FENCE; t++)
		if (m_timer_runs(&me->core, (enum m_timer)t) &&
		    (t != M_T_GATE || left(l, l->w->env.left.waits)))
			add(l, M_TIMER, h, t);
}

static void list_loss(struct list *l, unsigned h)
{
	const struct m_host *me = &l->w->host[h];
	if (m_may_lose(l->w, h))
		add(l, M_LOSE, h, 0);
	if (m_may_copy_part(l->w, h))
		add(l, M_PART, h, 0);
	if (me->s.worker && me->s.waiting)
		add(l, M_DISK, h, 0);
	if (m_in_group(l->w, h) && me->s.worker && !proof_unread(me) && m_lease_full(me) &&
	    l->scope->lease_parts > 1 && left(l, l->w->env.left.proofs))
		add(l, M_PROOF, h, 0); /* one that may arrive late (TRAPS 20) */
}

/* In any order. */
static void list_freely(struct list *l)
{
	for (unsigned ch = 0; ch < M_CHANNELS; ch++)
		channel(l, ch, false);
	for (unsigned h = 0; h < 2; h++) {
		list_ready(l, h);
		list_waits(l, h);
	}
}

/*
 * In one order, but for channels that are held: the bound of these scopes is how often one is.
 * Waits end when nothing else is left to go on: what is not held is quicker than any wait.
 */
static void list_ordered(struct list *l)
{
	const struct m_world *w = l->w;
	unsigned before = l->n;
	list_ready(l, 0);
	list_ready(l, 1);
	for (unsigned ch = 0; ch < M_CHANNELS && l->n == before; ch++)
		if (!(w->env.held >> ch & 1))
			channel(l, ch, false);
	if (l->n == before) {
		list_waits(l, 0);
		list_waits(l, 1);
	}
	for (unsigned ch = 0; ch < M_CHANNELS; ch++)
		if (w->env.held >> ch & 1)
			add(l, M_RELEASE, 0, ch);
		else if (left(l, w->env.left.holds) && channel(l, ch, true))
			add(l, M_HOLD, 0, ch);
}

static void list_fencer(struct list *l, unsigned h)
{
	const struct m_world *w = l->w;
	const struct m_host *me = &w->host[h], *peer = &w->host[1 - h];
	if (!me->s.powered || !me->s.quorate)
		return;
	bool wanted = w->env.wanted[1 - h];
	if (!w->env.due[1 - h] && left(l, w->env.left.fences) &&
	    (!w->env.ring_up || !peer->s.powered || wanted))
		add(l, M_FENCE, h, 0);
	if (w->env.due[1 - h])
		add(l, M_FENCE_TOLD, h, 0);
	if (wanted)
		add(l, M_FENCE_FAILS, h, 0);
	if (l->scope->faults & M_BIT(FENCE_WAIT) && !w->env.ring_up && !peer->s.quorate &&
	    peer->s.lease == 0 && !w->env.by_wait[1 - h])
		add(l, M_FENCE_WAIT, h, 0);
	if (peer->s.powered && fault(l, M_UNFENCE))
		add(l, M_UNFENCE, h, 0);
	if (l->scope->lies && peer->s.powered && fault(l, M_FENCE_LIE))
		add(l, M_FENCE_LIE, h, 0);
}

static void list_repair(struct list *l)
{
	const struct m_world *w = l->w;
	for (unsigned h = 0; h < 2; h++) {
		const struct m_shell *me = &w->host[h].s;
		if (!me->powered)
			add(l, M_POWER_ON, h, 0);
		else if (!me->worker)
			add(l, M_START, h, 0);
		if (me->powered && !me->in_group)
			add(l, M_MASTER, h, 0);
		list_fencer(l, h);
	}
	if (!w->env.net_up)
		add(l, M_MEND_LINK, 0, 0);
	if (!w->env.ring_up)
		add(l, M_MEND_RING, 0, 0);
}

/* ---- guest, cluster manager ------------------------------------------------------------------ */

static void list_guest(struct list *l, unsigned h)
{
	const struct m_shell *me = &l->w->host[h].s;
	const struct m_budget *b = &l->w->env.left;
	bool open = me->policy == CORE_POLICY_SOLO ||
		    (me->policy == CORE_POLICY_PAIR && me->stream == M_SOURCE);
	if (me->worker && open && me->vm == M_VM_RUNS && me->pending == 0xff &&
	    left(l, b->writes) && l->w->env.next_write < M_WRITES)
		add(l, M_WRITE_IT, h, 0);
	if (me->powered && me->cache != me->durable && left(l, b->flushes))
		add(l, M_FLUSH_IT, h, 0);
	if (m_may_commit(l->w, h) && left(l, b->flushes))
		add(l, M_COMMIT, h, 0);
}

/* libvirt resumes either QEMU at any time, also both: it may have lost its connection. */
static void list_vm(struct list *l, unsigned h)
{
	const struct m_host *me = &l->w->host[h];
	if (!m_vm_moves || !me->s.worker || me->s.waiting)
		return;
	bool runs = m_vm_use(me).writers;
	if (runs && left(l, l->w->env.left.moves))
		add(l, M_VM_MOVE, h, 0);
	if (runs && l->w->host[1 - h].s.vm == M_VM_RECEIVES && me->s.pending == 0xff)
		add(l, M_VM_PAUSE, h, 0);
	if (me->s.vm == M_VM_PAUSED)
		add(l, M_VM_OPEN, h, 0);
	if (me->s.vm == M_VM_REFUSED && me->core.move.stage != CORE_MOVE_NONE &&
	    fault(l, M_VM_AGAIN))
		add(l, M_VM_AGAIN, h, 0);
	if ((runs || me->s.vm == M_VM_PAUSED) && fault(l, M_VM_KILL))
		add(l, M_VM_KILL, h, 0);
	if (m_may_overtake(me))
		add(l, M_OVERTAKE, h, 0);
	if (me->core.move.from_here && me->core.move.stage != CORE_MOVE_NONE)
		add(l, M_VM_DONE, h, 0);
}

/* The manager of a quorate side promotes where it knows of no other primary, and by scores. With
 * any_promote it looks at nothing but quorum, as if all it knew were old: the core must refuse by
 * itself. */
static bool may_promote(const struct list *l, unsigned h)
{
	const struct m_world *w = l->w;
	const struct m_host *me = &w->host[h], *peer = &w->host[1 - h];
	if (!m_in_group(w, h) || !me->s.quorate || primary(me) || me->core.want_promote ||
	    me->core.want_stop)
		return false;
	if (l->scope->any_promote)
		return true;
	if (w->env.ring_up && primary(peer))
		return false;
	bool fenced = w->env.by_wait[1 - h] || !peer->s.powered;
	return (w->env.ring_up || fenced) && core_summarize(&me->core, M_NOW).score >= 0;
}

static void list_manager(struct list *l, unsigned h)
{
	const struct m_host *me = &l->w->host[h];
	const struct m_budget *b = &l->w->env.left;
	if (!me->s.worker || me->s.waiting || !m_in_group(l->w, h))
		return;
	if (may_promote(l, h) && left(l, b->promotes))
		add(l, M_PROMOTE, h, 0);
	if (me->core.role == CORE_PRIMARY && (me->core.failed || left(l, b->demotes)))
		add(l, M_DEMOTE, h, 0);
	if (!me->core.want_stop && left(l, b->stops))
		add(l, M_STOP, h, 0);
	if (primary(me) && fault(l, M_FAIL_HELD))
		add(l, M_FAIL_HELD, h, 0);
}

/* Off the path of the manager: an operator, and what is done to a host's disk. */
static void list_operator(struct list *l, unsigned h)
{
	const struct m_host *me = &l->w->host[h];
	if (me->s.worker && !me->s.waiting && left(l, l->w->env.left.forces))
		add(l, M_FORCE, h, 0);
	if (!me->s.copied && left(l, l->w->env.left.copies))
		add(l, M_PUT_BY, h, 0);
	if (!me->s.powered && me->s.copied)
		add(l, M_PUT_BACK, h, 0);
}

/* ---- faults ---------------------------------------------------------------------------------- */

static void list_faults(struct list *l, unsigned h)
{
	const struct m_world *w = l->w;
	const struct m_host *me = &w->host[h];
	if (!me->s.powered)
		return;
	if (me->s.worker && fault(l, M_KILL))
		add(l, M_KILL, h, 0);
	if (me->s.in_group && fault(l, M_KILL_MASTER))
		add(l, M_KILL_MASTER, h, 0);
	if (fault(l, M_POWER_OFF)) {
		add(l, M_POWER_OFF, h, 0);
		if (me->s.cache != me->s.durable)
			add(l, M_POWER_OFF, h, 1);
	}
	if (me->s.worker && !me->s.waiting && !me->core.disk_failed && fault(l, M_DISK_FAILS))
		add(l, M_DISK_FAILS, h, 0);
	if (!w->env.ring_up && !me->s.quorate && fault(l, M_VOTE))
		add(l, M_VOTE, h, 0);
}

unsigned m_moves(const struct m_world *w, const struct m_scope *scope, bool any, m_move *out)
{
	struct list l = {.w = w, .scope = scope, .any = any, .out = out};
	for (unsigned h = 0; h < 2; h++) {
		list_loss(&l, h);
		list_guest(&l, h);
		list_vm(&l, h);
		list_manager(&l, h);
		list_faults(&l, h);
	}
	if (scope->ordered && !any)
		list_ordered(&l);
	else
		list_freely(&l);
	list_repair(&l);
	list_operator(&l, 0);
	list_operator(&l, 1);
	if (w->env.net_up && fault(&l, M_CUT_LINK))
		add(&l, M_CUT_LINK, 0, 0);
	for (unsigned q = 0; q < 4; q++)
		if (w->env.ring_up && scope->quorum >> q & 1 && fault(&l, M_CUT_RING))
			add(&l, M_CUT_RING, 0, q);
	return l.n;
}
