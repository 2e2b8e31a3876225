// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/model/starts.h"

#include <string.h>

#include "protocol/core/eralog.h"
#include "tests/model/moves.h"

static void pass(struct m_world *w)
{
	for (unsigned h = 0; h < 2; h++)
		if (w->host[h].s.worker) {
			m_prove(w, h);
			m_settle(w);
			m_step_type(w, h, CORE_EVENT_TICK);
			m_settle(w);
		}
}

static bool both_up(struct m_world *w)
{
	m_power_on(w, 0);
	m_power_on(w, 1);
	m_settle(w);
	pass(w);
	pass(w);
	return true;
}

bool m_at_pair(struct m_world *w)
{
	both_up(w);
	if (!m_promote(w, 0))
		return false;
	m_guest_write(w, 0);
	m_settle(w);
	return w->host[1].core.phase == CORE_INSYNC && m_acked(w) == 1;
}

bool m_at_fresh(struct m_world *w)
{
	m_power_on(w, 0);
	m_settle(w);
	pass(w);
	return m_promote(w, 0);
}

bool m_at_both_down(struct m_world *w)
{
	if (!m_at_pair(w))
		return false;
	m_power_off(w, 0, false);
	m_power_off(w, 1, false);
	return true;
}

bool m_at_torn(struct m_world *w)
{
	if (!m_at_pair(w))
		return false;
	m_kill_worker(w, 0);
	return true;
}

bool m_at_alone(struct m_world *w)
{
	if (!m_at_pair(w))
		return false;
	m_power_off(w, 1, false);
	m_settle(w);
	m_fenced(w, 0);
	m_tell_fence(w, 0);
	m_settle(w);
	if (w->host[0].core.policy != CORE_POLICY_SOLO)
		return false;
	m_guest_write(w, 0);
	m_settle(w);
	return m_acked(w) == 3;
}

bool m_at_left(struct m_world *w)
{
	if (!m_at_pair(w))
		return false;
	m_step_type(w, 1, CORE_EVENT_STOP);
	m_settle(w);
	if (w->host[1].s.worker || w->host[0].core.policy != CORE_POLICY_SOLO)
		return false;
	m_guest_write(w, 0);
	m_settle(w);
	return m_acked(w) == 3;
}

bool m_at_left_and_down(struct m_world *w)
{
	if (!m_at_left(w))
		return false;
	m_power_off(w, 0, false);
	return true;
}

bool m_at_both_cut(struct m_world *w)
{
	if (!m_at_pair(w))
		return false;
	m_power_off(w, 0, true);
	m_power_off(w, 1, false);
	return true;
}

bool m_at_upgraded(struct m_world *w)
{
	m_maps_kept = false;
	bool good = m_at_pair(w);
	m_maps_kept = true;
	m_power_off(w, 0, true);
	m_power_off(w, 1, false);
	return good;
}

bool m_at_maintenance(struct m_world *w)
{
	if (!m_at_pair(w))
		return false;
	m_kill_master(w, 0);
	m_kill_master(w, 1);
	m_settle(w);
	return w->host[0].core.policy == CORE_POLICY_PAIR && w->host[1].core.phase == CORE_INSYNC;
}

bool m_at_pair_of_secondaries(struct m_world *w)
{
	if (!m_at_pair(w))
		return false;
	m_step_type(w, 0, CORE_EVENT_DEMOTE);
	m_settle(w);
	w->host[0].s.draining = false;
	m_step_type(w, 0, CORE_EVENT_DRAINED);
	m_settle(w);
	return w->host[0].core.role == CORE_SECONDARY && w->host[1].core.phase == CORE_INSYNC;
}

bool m_at_strangers(struct m_world *w)
{
	struct core_durable *d = &w->host[1].disk;
	memcpy(d->unit_id, w->host[0].disk.unit_id, sizeof d->unit_id);
	d->standing = CORE_PAIRED;
	d->lease_ms = M_LEASE_MS;
	core_eralog_append(&d->log, m_id(w), 1, 3, 0);
	w->host[1].s.cache = w->host[1].s.durable = 0x80;
	w->env.hold[1] = 0x80;
	w->env.excepted = true;
	m_power_on(w, 0);
	m_power_on(w, 1);
	return true;
}

bool m_at_alone_and_off(struct m_world *w)
{
	if (!m_at_alone(w))
		return false;
	m_power_off(w, 0, true);
	return true;
}

bool m_at_about_to_sync(struct m_world *w)
{
	if (!m_at_alone(w))
		return false;
	w->env.net_up = false;
	m_power_on(w, 1);
	m_settle(w);
	pass(w);
	w->env.net_up = true;
	return w->host[0].core.phase == CORE_LINKING && w->host[1].core.phase == CORE_LINKING;
}
