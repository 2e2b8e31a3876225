// SPDX-License-Identifier: GPL-2.0-or-later
/* The worker's shell: it hands events to the core, and carries out the actions in order. */
#include "tests/model/world.h"

#include <string.h>

#include "protocol/core/eralog.h"

static bool unread(const struct m_host *me, enum core_event_type type, enum core_msg_type own)
{
	for (unsigned i = 0; i < me->s.heard_n; i++) {
		const struct core_event *e = &me->heard[i];
		if (e->type == type &&
		    (type != CORE_EVENT_MSG || (e->u.msg.own && e->u.msg.msg.type == own)))
			return true;
	}
	return false;
}

/*
 * The other could use its token now: it is alive, certain, its lease runs, and nothing that ends
 * its token is on its way to it in CPG's order (the end of its master, its own LEAVE).
 */
static bool holds_token(const struct m_world *w, unsigned h)
{
	const struct m_host *me = &w->host[h];
	return me->s.worker && me->core.certain && me->core.attached && m_in_group(w, h) &&
	       me->core.d.standing == CORE_PAIRED && me->core.lease_end_ns > M_NOW &&
	       !unread(me, CORE_EVENT_MASTER_LOST, 0) &&
	       !unread(me, CORE_EVENT_MSG, CORE_MSG_LEAVE);
}

/* Its VM runs by the other's word not to go alone. */
static bool counts_on_word(const struct m_host *me)
{
	return me->s.worker && me->core.role != CORE_SECONDARY && !me->core.failed &&
	       me->core.d.standing == CORE_PAIRED && me->core.promise_end_ns > M_NOW;
}

/* S9: who holds acknowledged writes that the other lacks is never made the one to be
 * overwritten. */
static void persist(struct m_world *w, unsigned h, const struct core_durable *d)
{
	struct m_host *me = &w->host[h];
	bool ruled = m_check_record(w, h, d);
	if (me->disk.standing == CORE_SOLO &&
	    (d->standing == CORE_SYNCING || d->standing == CORE_OUTDATED))
		m_violate(w, "S9: a solo copy is given up");
	if (me->disk.standing != CORE_SOLO && d->standing == CORE_SOLO && holds_token(w, 1 - h) &&
	    ruled && !w->env.excepted)
		m_violate(w, "S6: goes alone while the other holds a token");
	if (me->disk.standing != CORE_SOLO && d->standing == CORE_SOLO &&
	    counts_on_word(&w->host[1 - h]) && ruled && !w->env.excepted)
		m_violate(w, "S6: goes alone though the other goes on by its word not to");
	if (me->disk.standing != CORE_SOLO && d->standing == CORE_SOLO)
		m_check_fold(w, h);
	/* A complete copy again, but for what the source has written since it was forced. */
	if (me->disk.standing == CORE_SYNCING && d->standing == CORE_PAIRED)
		w->env.hold[h] =
		    m_acked(w) & (w->env.split.forced >> (1 - h) & 1 ? me->s.cache : 0xff);
	m_ahead_record(w, h, d);
	m_maps_record(w, h, d);
	m_copy_durable(&me->disk, d);
}

static void perform(struct m_world *w, unsigned h, const struct core_action *a)
{
	struct m_host *me = &w->host[h];
	switch (a->type) {
	case CORE_ACTION_PERSIST:
		persist(w, h, &a->u.durable);
		break;
	case CORE_ACTION_FLUSH:
		m_memory_write(w, h);
		me->s.durable = me->s.cache;
		break;
	case CORE_ACTION_CPG_SEND:
		if (a->u.msg.type == CORE_MSG_OUTDATED &&
		    (me->disk.standing == CORE_PAIRED || me->disk.standing == CORE_SOLO))
			m_violate(w, "S5: consents before it is outdated durably");
		if (a->u.msg.type == CORE_MSG_LEAVE)
			me->s.unheard = !m_in_group(w, 1 - h) || !w->env.ring_up ||
					w->host[1 - h].s.master != me->core.pair_master;
		m_check_told(w, h, &a->u.msg);
		m_multicast(w, h, &a->u.msg);
		break;
	case CORE_ACTION_LINK_ENABLE:
		me->s.link_enabled = true;
		me->s.link_pairing = a->u.link.pairing;
		me->s.link_peer = a->u.link.peer_incarnation;
		break;
	case CORE_ACTION_LINK_DISABLE:
		m_link_disable(w, h);
		break;
	case CORE_ACTION_LINK_SEND:
		m_check_told(w, h, &a->u.msg);
		m_link_send(w, h, &a->u.msg);
		break;
	case CORE_ACTION_POLICY:
		m_set_policy(w, h, a->u.policy);
		break;
	case CORE_ACTION_DRAIN:
		me->s.draining = true;
		break;
	case CORE_ACTION_SOURCE_START:
		m_begin_stream(w, h, M_SOURCE);
		m_maps_source(w, h, a->u.scope);
		me->s.flowing = w->env.connected;
		break;
	case CORE_ACTION_TARGET_START:
		m_begin_target(w, h);
		break;
	case CORE_ACTION_STREAM_END:
		me->s.flowing = false;
		m_begin_stream(w, h, M_NONE);
		break;
	case CORE_ACTION_STREAM_TURN:
		m_begin_stream(w, h, me->s.stream == M_SOURCE ? M_TARGET : M_SOURCE);
		break;
	case CORE_ACTION_RESUME:
		m_resume(w, h);
		break;
	case CORE_ACTION_MODE:
		m_set_mode(w, h, a->u.mode);
		break;
	case CORE_ACTION_FENCE_PEER:
		w->env.wanted[1 - h] = true;
		break;
	case CORE_ACTION_ASK_FENCE:
		if (!m_fence_unread(me))
			m_tell_fence(w, h);
		break;
	case CORE_ACTION_VM_DOWN:
		me->s.vm_down = true;
		me->s.guard.has_guest = me->s.guard.holds = false;
		me->s.halted = M_NOT_HALTED;
		break;
	case CORE_ACTION_VM_PAUSE:
		me->s.halted = M_HALTED;
		break;
	case CORE_ACTION_VM_RESUME:
		m_vm_resumed(w, h);
		break;
	case CORE_ACTION_EXIT:
		m_stopped(w, h); /* nothing is in memory any more */
		m_end_worker(w, h, !me->core.disk_failed);
		break;
	case CORE_ACTION_FOLD:
		m_maps_fold(w, h);
		break;
	case CORE_ACTION_OPEN:
		m_vm_opened(w, h, a->u.granted);
		break;
	case CORE_ACTION_RECEIVE:
		m_vm_receive(w, h);
		break;
	case CORE_ACTION_UNDO_BACK: /* kept grains are not modelled */
	case CORE_ACTION_UNDO_DROP:
	case CORE_ACTION_REPLY:
	case CORE_ACTION_LOG:
		break;
	}
}

static bool takes_time(const struct core_action *a)
{
	return a->type == CORE_ACTION_PERSIST || a->type == CORE_ACTION_FLUSH;
}

static bool seen_outside(const struct core_action *a)
{
	return takes_time(a) || a->type == CORE_ACTION_CPG_SEND ||
	       a->type == CORE_ACTION_LINK_SEND || a->type == CORE_ACTION_TARGET_START ||
	       a->type == CORE_ACTION_LINK_ENABLE || a->type == CORE_ACTION_POLICY ||
	       (a->type == CORE_ACTION_FOLD && m_maps_kept);
}

/* After which numbers of actions an end of worker or power differs from one before or after all. */
static void note_cuts(struct m_world *w, const struct core_out *out)
{
	unsigned last = 0;
	w->cuts = w->slow = 0;
	for (unsigned i = 0; i < out->count; i++)
		if (seen_outside(&out->action[i]))
			last = i;
	for (unsigned i = 0; i < out->count; i++) {
		if (i < last && seen_outside(&out->action[i]) &&
		    out->action[i].type != CORE_ACTION_POLICY)
			w->cuts |= 1u << (i + 1);
		if (takes_time(&out->action[i]) && i + 1 < out->count)
			w->slow |= 1u << i;
	}
}

static void keep_waiting(struct m_world *w, unsigned h, const struct core_action *a, unsigned n)
{
	struct m_host *me = &w->host[h];
	if (n > M_PENDING) {
		w->beyond = "more than 12 actions behind a slow disk";
		return;
	}
	me->s.waiting = true;
	me->s.acts_n = (uint8_t)n;
	for (unsigned i = 0; i < n; i++)
		m_copy_action(&me->acts[i], &a[i]);
}

static void perform_all(struct m_world *w, unsigned h, const struct core_action *a, unsigned n)
{
	struct m_host *me = &w->host[h];
	for (unsigned i = 0; i < n; i++) {
		if (w->cut_how != M_CUT_NONE && i == w->cut_after) {
			if (w->cut_how == M_CUT_SLOW)
				keep_waiting(w, h, a + i, n - i);
			else if (w->cut_how == M_CUT_KILL)
				m_kill_worker(w, h);
			else
				m_power_off(w, h, false);
			return;
		}
		perform(w, h, &a[i]);
		if (!me->s.worker)
			return;
	}
}

/* TRAPS 4, S6: a lease that has ended leaves no token, and no VM that counts on it. */
static void check_lease(struct m_world *w, unsigned h, bool failed_before)
{
	const struct core_state *s = &w->host[h].core;
	if (s->exited || s->d.standing != CORE_PAIRED || s->lease_end_ns > M_NOW)
		return;
	if (s->certain)
		m_violate(w, "TRAPS 4: certain after the end of the lease");
	else if (s->promise_end_ns > M_NOW) /* it goes on by its peer's word */
		return;
	else if ((s->role == CORE_PRIMARY || s->role == CORE_DEMOTING) && !s->failed &&
		 !w->host[h].s.halted)
		m_violate(w, "S6: the lease has ended, and a primary still waits for its peer");
	else if (s->role == CORE_PRIMARY && !failed_before && s->failed && !w->host[h].s.vm_down)
		m_violate(w, "TRAPS 4: the lease has ended, and the VM is not taken down");
}

/* A guest is ended only for a reason, and none stays paused once its fate is decided. */
static void check_pause(struct m_world *w, unsigned h, const struct core_event *e, bool was_down)
{
	const struct m_host *me = &w->host[h];
	if (me->s.halted && me->s.policy != CORE_POLICY_FROZEN)
		m_violate(w, "S12: a guest is paused, but its writes are not held");
	if (m_vm_pauses && me->s.vm_down && !was_down && e->type == CORE_EVENT_TICK &&
	    me->core.role == CORE_PRIMARY && !me->core.theirs.nonce && !me->core.fail_until_ns)
		m_violate(w, "a guest is ended only because time has passed");
}

static void check_role(struct m_world *w, const struct core_state *s, enum core_role before)
{
	if (s->role == CORE_PRIMARY && before != CORE_PRIMARY &&
	    (s->d.standing == CORE_OUTDATED || s->d.standing == CORE_SYNCING))
		m_violate(w, "S8: promoted on an outdated or incomplete copy");
}

void m_step(struct m_world *w, unsigned h, struct core_event *e)
{
	static struct core_out out;
	struct m_host *me = &w->host[h];
	bool failed = me->core.failed, was_down = me->s.vm_down;
	enum core_role role = me->core.role;
	e->now_ns = M_NOW;
	e->rnd = m_id(w);
	e->use = m_vm_use(me);
	struct m_before before = m_before_step(w, h);
	core_step(&me->core, e, &out);
	m_check_step(w, h, before, &out);
	if (m_vm_moves)
		m_check_hand_over(w, h, &before, e, &out);
	if (e->type == CORE_EVENT_GROUP &&
	    e->u.group.how == CORE_JOINED) /* what was read before is older */
		for (unsigned i = 0; i < me->s.heard_n; i++)
			if (me->heard[i].type == CORE_EVENT_FENCE)
				me->heard[i].u.fence.read_ns = M_NOW - 20 * VT_NS_PER_MS;
	m_normalise(&me->core);
	m_guard_tell(me);
	note_cuts(w, &out);
	if (me->core.role == CORE_SECONDARY)
		me->s.vm_down = false;
	perform_all(w, h, out.action, out.count);
	if (!w->cut_how) {
		check_lease(w, h, failed);
		check_pause(w, h, e, was_down);
		check_role(w, &me->core, role);
		m_check_fork(w, h);
	}
}

void m_step_type(struct m_world *w, unsigned h, enum core_event_type type)
{
	struct core_event e;
	memset(&e, 0, sizeof e);
	e.type = type;
	m_step(w, h, &e);
}

void m_disk_done(struct m_world *w, unsigned h)
{
	static struct core_action acts[M_PENDING];
	struct m_host *me = &w->host[h];
	unsigned n = me->s.acts_n;
	for (unsigned i = 0; i < n; i++)
		m_copy_action(&acts[i], &me->acts[i]);
	me->s.waiting = false;
	me->s.acts_n = 0;
	w->cuts = w->slow = 0;
	perform_all(w, h, acts, n);
}

unsigned m_heard_next(const struct m_host *me)
{
	static struct core_state trial;
	unsigned i = 0;
	if (!me->s.waiting)
		return 0;
	while (i < me->s.heard_n && me->heard[i].type != CORE_EVENT_PROOF)
		if (core_holds_proofs(&me->heard[i++]))
			return me->s.heard_n;
	if (i == me->s.heard_n)
		return i;
	trial = me->core;
	if (core_prove(&trial, me->heard[i].u.sent_ns))
		return i;
	return me->s.heard_n;
}

void m_hear(struct m_world *w, unsigned h)
{
	static struct core_event e;
	struct m_host *me = &w->host[h];
	unsigned at = m_heard_next(me);
	m_copy_event(&e, &me->heard[at]);
	for (unsigned i = at; i + 1 < me->s.heard_n; i++)
		m_copy_event(&me->heard[i], &me->heard[i + 1]);
	me->s.heard_n--;
	if (!me->s.waiting) {
		m_step(w, h, &e);
		return;
	}
	core_prove(&me->core, e.u.sent_ns);
	m_guard_tell(me);
}
