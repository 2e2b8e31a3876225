// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What a resync compares (core/core.h, above the actions; docs/internals/RESYNC.md). The map names
 * what did not succeed on both hosts: in a pair it is in memory only, and who writes alone has each
 * write in its file first. The activity log names on the disk what is touched in a pair. No
 * checkpoint shortens it here, and a stage of a resync is one step, without an id: the simulation
 * has the rest.
 */
#include "protocol/core/activity.h"
#include "protocol/core/stage.h"
#include "tests/model/world.h"

bool m_maps_kept;

static bool has_map(const struct m_world *w, unsigned h)
{
	return m_maps_kept && w->host[h].core.d.map_base != 0;
}

/* The logs of a pair have one id, as long as both have theirs. */
static struct core_log_note note(const struct m_shell *s)
{
	return (struct core_log_note){.id = s->logged != M_LOG_NONE, .from_log = s->from_log};
}

static uint8_t compare(const struct m_world *w, enum core_scope scope)
{
	const struct m_shell *a = &w->host[0].s, *b = &w->host[1].s;
	const struct core_log_note mine = note(a), theirs = note(b);
	enum core_logs logs = core_logs_of(&mine, &theirs);
	const struct core_stage_note here = {.crashed = a->forgets},
				     there = {.crashed = b->forgets};
	if (!m_maps_kept || scope == CORE_SCOPE_ALL || logs == CORE_LOGS_DIFFER ||
	    !core_stages_fit(&here, &there))
		return M_ALL_CELLS;
	return a->dirty | b->dirty | (logs == CORE_LOGS_BOTH ? a->log | b->log : 0);
}

/* ---- the worker's life ---------------------------------------------------------------------- */

bool m_maps_open(struct m_world *w, unsigned h)
{
	struct m_host *me = &w->host[h];
	uint64_t base = me->s.logged == M_LOG_ON_DISK ? me->disk.map_base : 0;
	if (me->s.filed || !m_maps_kept)
		return me->s.filed;
	me->s.from_log = core_log_becomes_map(base, &me->disk);
	me->s.dirty = me->s.from_log ? me->s.log : 0;
	return me->s.from_log;
}

void m_maps_record(struct m_world *w, unsigned h, const struct core_durable *next)
{
	struct m_host *me = &w->host[h];
	if (next->map_base == me->disk.map_base)
		return;
	me->s.filed = next->map_base != 0 && next->standing == CORE_SOLO;
	if (next->map_base != 0 && next->standing != CORE_PAIRED) {
		if (me->s.logged) /* it counts for the old map_base */
			me->s.logged = M_LOG_IN_MEMORY;
		if (me->disk.map_base == 0)
			me->s.dirty = M_ALL_CELLS;
		return;
	}
	me->s.log = me->s.dirty = 0;
	me->s.from_log = me->s.forgets = false;
	me->s.logged = next->map_base ? M_LOG_ON_DISK : M_LOG_NONE;
	if (next->map_base && me->s.pending < M_WRITES)
		me->s.log = (uint8_t)(1u << me->s.pending);
}

void m_maps_end(struct m_world *w, unsigned h, bool clean)
{
	struct m_shell *me = &w->host[h].s;
	bool in_resync = me->stream == M_SOURCE ? w->host[h].disk.standing == CORE_SOLO
						: w->host[h].disk.standing == CORE_SYNCING;
	me->filed |= clean && has_map(w, h);
	me->forgets = me->filed && (me->forgets || (in_resync && !clean));
	if (!me->filed) {
		me->dirty = 0;
		me->from_log = false;
	}
	if (me->logged != M_LOG_ON_DISK)
		me->log = me->logged = M_LOG_NONE;
}

/* ---- what changes --------------------------------------------------------------------------- */

void m_maps_touch(struct m_world *w, unsigned h, unsigned cell)
{
	struct m_host *me = &w->host[h];
	if (me->s.logged &&
	    (me->disk.standing == CORE_PAIRED || me->disk.standing == CORE_OUTDATED))
		me->s.log |= (uint8_t)(1u << cell);
}

void m_maps_write(struct m_world *w, unsigned h, unsigned cell)
{
	struct m_host *me = &w->host[h];
	m_maps_touch(w, h, cell);
	if (has_map(w, h) && (me->s.policy != CORE_POLICY_PAIR || me->disk.standing == CORE_SOLO))
		me->s.dirty |= (uint8_t)(1u << cell);
}

static uint8_t under_way(const struct m_world *w, unsigned h)
{
	uint8_t pending = w->host[h].s.pending; /* or none, which is no cell */
	return pending < M_WRITES ? (uint8_t)(1u << pending) : 0;
}

void m_maps_under_way(struct m_world *w, unsigned h)
{
	if (has_map(w, h))
		w->host[h].s.dirty |= under_way(w, h);
}

void m_maps_fold(struct m_world *w, unsigned h)
{
	if (!has_map(w, h))
		return;
	m_maps_under_way(w, h);
	w->host[h].s.filed = true;
}

/* ---- resync --------------------------------------------------------------------------------- */

uint8_t m_maps_target(const struct m_world *w, unsigned h)
{
	return compare(w, w->host[h].core.scope);
}

/* The source takes over what else is named. */
void m_maps_source(struct m_world *w, unsigned h, enum core_scope scope)
{
	struct m_shell *me = &w->host[h].s;
	me->named = compare(w, scope);
	me->part = M_NOT_COPIED;
	if (has_map(w, h))
		me->dirty |= me->named;
}

static void copy(struct m_world *w, unsigned source)
{
	const struct m_shell *from = &w->host[source].s;
	struct m_shell *to = &w->host[1 - source].s;
	to->cache = (uint8_t)((to->cache & ~from->named) | (from->cache & from->named));
}

bool m_may_copy_part(const struct m_world *w, unsigned source)
{
	const struct m_shell *from = &w->host[source].s;
	return m_maps_kept && m_may_resync(w, source) && from->part != M_STAGE_REACHED &&
	       from->cache & from->named;
}

/* The target names nothing of what it gets from then on: this is the worst case. */
static void reach_stage(struct m_world *w, unsigned source)
{
	for (unsigned h = 0; h < 2; h++) {
		struct m_shell *s = &w->host[h].s;
		s->durable = s->cache;
		s->dirty = under_way(w, h);
		s->filed = has_map(w, h);
		s->from_log = s->forgets = false;
	}
	w->host[source].s.part = M_STAGE_REACHED;
}

void m_copy_part(struct m_world *w, unsigned source)
{
	if (w->host[source].s.part == M_COPIED) {
		reach_stage(w, source);
		return;
	}
	copy(w, source);
	w->host[source].s.part = M_COPIED;
}

/* What was written meanwhile came over the stream. */
void m_copy_all(struct m_world *w, unsigned source)
{
	copy(w, source);
}

void m_check_fold(struct m_world *w, unsigned h)
{
	const struct m_shell *me = &w->host[h].s;
	if (!has_map(w, h))
		return;
	if (!me->filed)
		m_violate(w, "maps: a solo era begins without the map's file");
	if (under_way(w, h) & ~me->dirty)
		m_violate(w, "maps: a solo era begins, but what was under way is not dirty");
}
