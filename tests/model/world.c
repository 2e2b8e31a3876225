// SPDX-License-Identifier: GPL-2.0-or-later
/* Hosts, their group, and what their masters tell. */
#include "tests/model/world.h"

#include <string.h>

#include "protocol/core/eralog.h"

static const uint8_t unit_id[16] = {1, 2, 3, 4};

void m_violate(struct m_world *w, const char *rule)
{
	if (!w->broken && !w->beyond) /* what left the bounds lost something that was under way */
		w->broken = rule;
}

/* Distinct and random-looking: see canon.c. */
uint64_t m_id(struct m_world *w)
{
	uint64_t z = ++w->serial * 0x9e3779b97f4a7c15ull;
	z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9ull;
	z = (z ^ (z >> 27)) * 0x94d049bb133111ebull;
	return (z ^ (z >> 31)) | 0x1000000000000001ull;
}

/* ---- what masters tell ----------------------------------------------------------------------- */

bool m_in_group(const struct m_world *w, unsigned h)
{
	return w->host[h].s.powered && w->host[h].s.in_group;
}

void m_tell(struct m_world *w, unsigned h, const struct core_event *e)
{
	struct m_host *me = &w->host[h];
	if (!me->s.worker)
		return;
	if (me->s.heard_n >= M_HEARD) {
		w->beyond = "too many events of the master unread";
		return;
	}
	m_copy_event(&me->heard[me->s.heard_n++], e);
}

static void tell_group(struct m_world *w, unsigned h, uint64_t member, enum core_departure how)
{
	struct core_event e;
	memset(&e, 0, sizeof e);
	e.type = CORE_EVENT_GROUP;
	e.u.group.member = member;
	e.u.group.how = how;
	if (m_in_group(w, h))
		m_tell(w, h, &e);
}

void m_tell_quorum(struct m_world *w, unsigned h)
{
	struct core_event e;
	memset(&e, 0, sizeof e);
	e.type = CORE_EVENT_QUORUM;
	e.u.quorum.quorate = w->host[h].s.quorate;
	e.u.quorum.peer_member = w->env.ring_up && w->host[1 - h].s.powered;
	if (m_in_group(w, h))
		m_tell(w, h, &e);
}

/* What the fencer says of the peer, and whether a fencing is under way that this side knows of. */
void m_tell_fence(struct m_world *w, unsigned h)
{
	struct m_host *me = &w->host[h];
	struct core_event e;
	memset(&e, 0, sizeof e);
	e.type = CORE_EVENT_FENCE;
	e.u.fence.read_ns = M_NOW;
	if (!m_in_group(w, h))
		return;
	m_read_fencer(w, h, w->env.wanted[1 - h] || w->env.due[1 - h],
		      w->env.ring_up && (w->env.wanted[h] || w->env.due[h]), &e);
	/* Of two words without anything between them the later one is enough. */
	if (me->s.heard_n && me->heard[me->s.heard_n - 1].type == CORE_EVENT_FENCE)
		me->s.heard_n--;
	m_tell(w, h, &e);
}

bool m_fence_unread(const struct m_host *me)
{
	for (unsigned i = 0; i < me->s.heard_n; i++)
		if (me->heard[i].type == CORE_EVENT_FENCE)
			return true;
	return false;
}

static void attach(struct m_world *w, unsigned h)
{
	struct core_event e;
	memset(&e, 0, sizeof e);
	e.type = CORE_EVENT_ATTACHED;
	if (!m_in_group(w, h) || !w->host[h].s.worker)
		return;
	m_tell(w, h, &e);
	m_tell_quorum(w, h);
	if (w->env.ring_up && m_in_group(w, 1 - h))
		tell_group(w, h, w->host[1 - h].s.master, CORE_JOINED);
	m_tell_fence(w, h);
}

void m_multicast(struct m_world *w, unsigned h, const struct core_msg *msg)
{
	static struct core_event e;
	if (!m_in_group(w, h))
		return;
	e.type = CORE_EVENT_MSG;
	e.u.msg.sender = w->host[h].s.master;
	m_copy_msg(&e.u.msg.msg, msg);
	e.u.msg.own = false;
	if (w->env.ring_up && m_in_group(w, 1 - h))
		m_tell(w, 1 - h, &e);
	e.u.msg.own = true;
	m_tell(w, h, &e);
}

/* ---- hosts ----------------------------------------------------------------------------------- */

void m_start_worker(struct m_world *w, unsigned h)
{
	struct m_host *me = &w->host[h];
	struct core_config config = {
	    .slot = h,
	    .incarnation = m_id(w),
	    .lease_ms = M_LEASE_MS,
	    .outdate_timeout_ms = 5000,
	    .promote_wait_ms = 8000,
	    .keeps_maps = m_maps_kept,
	    .has_map = m_maps_open(w, h),
	    .mode = m_mode,
	};
	static struct core_durable disk;
	m_copy_durable(&disk, &me->disk);
	memcpy(config.boot_id, &me->s.boot, sizeof me->s.boot);
	struct m_shell fresh = {
	    .master = me->s.master,
	    .boot = me->s.boot,
	    .record = me->s.record,
	    .powered = true,
	    .worker = true,
	    .in_group = me->s.in_group,
	    .quorate = me->s.quorate,
	    .resumable = true,
	    .cache = me->s.cache,
	    .durable = me->s.durable,
	    .log = me->s.log,
	    .dirty = me->s.dirty,
	    .logged = me->s.logged,
	    .from_log = me->s.from_log,
	    .filed = me->s.filed,
	    .fenced_at = me->s.fenced_at,
	    .unfenced_at = me->s.unfenced_at,
	    .failed_at = me->s.failed_at,
	    .policy = CORE_POLICY_READONLY,
	    .lease = me->s.lease,
	    .pending = 0xff,
	    .lost = me->s.lost,
	    .rested = me->s.rested,
	    .copied = me->s.copied,
	    .copied_cells = me->s.copied_cells,
	    .tail_due = me->s.tail_due,
	    .lead = me->s.lead,
	    .loose = me->s.loose,
	    .guard = me->s.guard,
	};
	me->s = fresh;
	core_init(&me->core, &config, &disk);
	m_normalise(&me->core);
	attach(w, h);
}

void m_end_worker(struct m_world *w, unsigned h, bool clean)
{
	struct m_host *me = &w->host[h];
	if (!me->s.worker)
		return;
	m_memory_lose(w, h);
	m_maps_end(w, h, clean);
	m_guard_orphan(me);
	me->s.worker = false;
	me->s.pending = 0xff;
	me->s.policy = CORE_POLICY_READONLY;
	me->s.stream = M_NONE;
	m_link_disable(w, h);
	me->s.waiting = me->s.broken = me->s.draining = me->s.vm_down = me->s.acked = false;
	me->s.unheard = me->s.forcing = me->s.ahead = false;
	m_forget_early(&me->s);
	me->s.heard_n = me->s.acts_n = 0;
	me->s.link_pairing = me->s.link_peer = 0;
	me->s.vm = M_VM_RUNS; /* its files are dead: the next one is a new one */
	me->s.halted = M_NOT_HALTED;
	me->s.vm_stale = me->s.vm_opened = me->s.managed = false;
	me->s.named = me->s.changes = 0;
	me->s.part = false;
	me->s.next_seq = me->s.applied_seq = me->s.pending_seq = 0;
}

void m_kill_worker(struct m_world *w, unsigned h)
{
	struct core_event e;
	memset(&e, 0, sizeof e);
	e.type = CORE_EVENT_UNIT_DOWN;
	e.u.incarnation = w->host[h].core.config.incarnation;
	if (!w->host[h].s.worker)
		return;
	m_end_worker(w, h, false);
	/* The master has seen the process end and says so, if it is in the group. */
	if (m_in_group(w, h) && m_in_group(w, 1 - h) && w->env.ring_up)
		m_tell(w, 1 - h, &e);
}

void m_kill_master(struct m_world *w, unsigned h)
{
	struct m_host *me = &w->host[h];
	struct core_event e;
	memset(&e, 0, sizeof e);
	e.type = CORE_EVENT_MASTER_LOST;
	m_tell(w, h, &e); /* what it said before is read first */
	me->s.in_group = false;
	if (w->env.ring_up)
		tell_group(w, 1 - h, me->s.master, CORE_LEFT_PROCDOWN);
	me->s.master = 0;
}

void m_start_master(struct m_world *w, unsigned h)
{
	struct m_host *me = &w->host[h];
	me->s.in_group = true;
	me->s.master = m_id(w);
	attach(w, h);
	if (w->env.ring_up)
		tell_group(w, 1 - h, me->s.master, CORE_JOINED);
}

void m_power_off(struct m_world *w, unsigned h, bool keep)
{
	struct m_host *me = &w->host[h];
	uint64_t master = me->s.master;
	bool was_in_group = m_in_group(w, h);
	me->s.powered = me->s.in_group = false;
	me->s.master = 0;
	me->s.lease = 0;
	m_end_worker(w, h, false);
	me->s.guard = (struct m_guard){};
	m_lose_cache(w, h, keep);
	if (w->env.ring_up && was_in_group)
		tell_group(w, 1 - h, master, CORE_LEFT_NODEDOWN);
	if (w->env.ring_up)
		m_tell_quorum(w, 1 - h);
}

void m_power_on(struct m_world *w, unsigned h)
{
	struct m_host *me = &w->host[h];
	me->s.powered = true;
	me->s.boot = m_id(w);
	me->s.quorate = w->env.ring_up; /* wait_for_all: a host that boots alone has no quorum */
	if (w->env.ring_up)
		m_tell_quorum(w, 1 - h);
	m_start_master(w, h);
	m_start_worker(w, h);
}

void m_cut_ring(struct m_world *w, unsigned quorate)
{
	w->env.ring_up = false;
	for (unsigned h = 0; h < 2; h++) {
		w->host[h].s.quorate = quorate >> h & 1;
		m_tell_quorum(w, h);
		if (m_in_group(w, 1 - h))
			tell_group(w, h, w->host[1 - h].s.master, CORE_LEFT_NODEDOWN);
	}
}

void m_mend_ring(struct m_world *w)
{
	w->env.ring_up = true;
	w->env.by_wait[0] = w->env.by_wait[1] = false;
	for (unsigned h = 0; h < 2; h++)
		w->host[h].s.quorate = true;
	for (unsigned h = 0; h < 2; h++) {
		m_tell_quorum(w, h);
		if (m_in_group(w, 1 - h))
			tell_group(w, h, w->host[1 - h].s.master, CORE_JOINED);
		m_tell_fence(w, h);
	}
}

void m_world_init(struct m_world *w)
{
	memset(w, 0, sizeof *w);
	w->env.ring_up = w->env.net_up = true;
	for (unsigned h = 0; h < 2; h++) {
		struct m_shell *me = &w->host[h].s;
		me->quorate = true;
		me->pending = 0xff;
		me->lost = true;
		w->host[h].disk.standing = CORE_SYNCING;
	}
	memcpy(w->host[0].disk.unit_id, unit_id, sizeof unit_id);
	w->host[0].disk.standing = CORE_SOLO;
	core_eralog_append(&w->host[0].disk.log, m_id(w), 0, 1, 0);
}
