// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Mode async: the guest is told of a write ahead of the other host. Where the unit goes on without
 * the writer, such a write may be missing: only the last one, and the solo era says so. One write
 * may be ahead here: that is the bound on the lag. In mode flush no disk and no era says anything
 * of it, but no write may be missing that an answered flush has covered.
 */
#include <string.h>

#include "protocol/core/eralog.h"
#include "tests/model/world.h"

enum vt_mode m_mode;

void m_set_mode(struct m_world *w, unsigned h, enum vt_mode mode)
{
	struct m_shell *me = &w->host[h].s;
	me->semi = mode == VT_SEMI;
	me->ahead = core_lags(mode) && me->stream == M_SOURCE;
	m_settle_pending(w, h, false);
}

static bool says_ahead(const struct core_durable *d)
{
	for (unsigned i = 8; i < sizeof d->boot_id; i++)
		if (d->boot_id[i] != CORE_BOOT_AHEAD)
			return false;
	return true;
}

bool m_disk_ahead(const struct m_host *me)
{
	return says_ahead(&me->disk);
}

/* ---- the writer ------------------------------------------------------------------------------ */

bool m_may_tell_ahead(const struct m_host *me)
{
	return me->s.worker && me->s.ahead && me->s.policy == CORE_POLICY_PAIR &&
	       M_NOW < core_ahead_until(&me->core);
}

/* The other may have it already, and only its word was lost with the link. */
void m_told_ahead(struct m_world *w, unsigned h, unsigned write)
{
	struct m_host *me = &w->host[h], *peer = &w->host[1 - h];
	me->s.early = (uint8_t)(1u << write);
	me->s.early_seq = me->s.pending_seq;
	me->s.lead |= me->s.early & (uint8_t)~peer->s.cache;
	if (m_mode == VT_ASYNC && (!m_disk_ahead(me) || !m_disk_ahead(peer)))
		m_violate(w, "async: acknowledged ahead of the other host, and not both disks say "
			     "that this may be");
}

void m_forget_early(struct m_shell *me)
{
	me->early = me->early_seq = 0;
}

bool m_confirm_early(struct m_shell *me, const struct m_item *item)
{
	if (me->early != 1u << item->write || me->early_seq != item->seq)
		return false;
	m_forget_early(me);
	return true;
}

static bool peer_flushes(const struct m_world *w, unsigned h)
{
	const struct m_shell *me = &w->host[h].s, *peer = &w->host[1 - h].s;
	return me->stream == M_SOURCE && me->flowing && w->env.connected && peer->worker &&
	       peer->flowing && m_drained(me);
}

bool m_may_commit(const struct m_world *w, unsigned h)
{
	const struct m_host *me = &w->host[h];
	if (m_mode != VT_FLUSH || !me->s.worker || !(w->env.hold[h] & ~w->env.committed))
		return false;
	if (me->s.policy == CORE_POLICY_SOLO && me->s.stream == M_NONE)
		return true;
	return (me->s.policy == CORE_POLICY_PAIR && peer_flushes(w, h)) ||
	       (m_may_tell_ahead(me) && core_goes_ahead(m_mode, CORE_FLUSH));
}

void m_commit(struct m_world *w, unsigned h)
{
	w->host[h].s.durable = w->host[h].s.cache;
	if (peer_flushes(w, h))
		w->host[1 - h].s.durable = w->host[1 - h].s.cache;
	w->env.committed |= w->env.hold[h];
}

/* Host h has written it: from here on it answers for it too. */
void m_caught_up(struct m_world *w, unsigned h, unsigned write)
{
	struct m_shell *writer = &w->host[1 - h].s;
	uint8_t cell = writer->lead & (uint8_t)(1u << write);
	writer->lead &= (uint8_t)~cell;
	w->env.hold[h] |= cell & m_acked(w);
}

/* ---- who goes on without the writer ---------------------------------------------------------- */

/* What the other host's guest was told of, and host h lacks. */
static uint8_t missing_at(const struct m_world *w, unsigned h)
{
	return m_acked(w) & w->host[1 - h].s.lead & (uint8_t)~w->host[h].s.cache;
}

static void give_up(struct m_world *w, uint8_t cells)
{
	w->env.hold[0] &= (uint8_t)~cells;
	w->env.hold[1] &= (uint8_t)~cells;
}

/*
 * The copy of host h is the one to go on with. If it is the last writer's, it counts although its
 * power failed: of what it has acknowledged itself, only what was flushed is sure to be there.
 */
static void goes_on(struct m_world *w, unsigned h)
{
	struct m_host *me = &w->host[h];
	uint8_t missing = missing_at(w, h);
	if (missing & (missing - 1))
		m_violate(w, "async: more is missing than the bound");
	if (missing && me->s.cache > missing) /* cells are written in the order of their numbers */
		m_violate(w, "async: a write is missing, and a later one is not");
	if (w->env.committed & ~me->s.cache)
		m_violate(w, "S1F: the unit goes on without a write that its guest has flushed");
	me->s.tail_due |= missing && m_mode == VT_ASYNC;
	give_up(w, missing);
	w->host[1 - h].s.lead = 0;
	if (m_disk_ahead(me))
		give_up(w, me->s.loose & (uint8_t)~me->s.cache);
}

void m_ahead_overwritten(struct m_world *w, unsigned target)
{
	goes_on(w, 1 - target);
	w->host[target].s.loose = 0;
}

void m_ahead_record(struct m_world *w, unsigned h, const struct core_durable *d)
{
	struct m_host *me = &w->host[h];
	if (me->disk.standing == CORE_SYNCING && d->standing == CORE_PAIRED)
		w->host[1 - h].s.lead = 0; /* the resync has brought it */
	bool marked = m_mode == VT_ASYNC && me->disk.standing == CORE_PAIRED;
	if (marked && d->standing == CORE_PAIRED && !says_ahead(d) &&
	    (missing_at(w, 0) || missing_at(w, 1)))
		m_violate(w, "async: writes are missing, and the disk does not say any more that "
			     "this may be");
	if (marked && d->standing == CORE_SYNCING && w->host[1 - h].disk.standing != CORE_SOLO &&
	    missing_at(w, 1 - h))
		m_violate(w, "async: the last writer gives up its copy, and nobody went on alone");
	if (me->disk.standing == CORE_SOLO || d->standing != CORE_SOLO)
		return;
	goes_on(w, h);
	if (me->s.tail_due && !(core_eralog_last(&d->log)->flags & CORE_ERA_TAIL))
		m_violate(w, "async: writes are missing, and the era does not say so");
	me->s.tail_due = false;
	me->s.lead = 0; /* the other can't go on without it any more */
}
