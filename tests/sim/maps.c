// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The map of changes as a worker keeps it (core/core.h, above the actions; docs/internals/RESYNC.md
 * "What a resync compares"): a cell of the store is a grain. In a pair the map is in memory only,
 * and names what did not succeed on both hosts. Who writes alone has each write in the map's file
 * first.
 */
#include "tests/sim/world.h"

static bool file_is_of(const struct host *me, uint64_t base)
{
	return base && (me->map_file.of[0] == base || me->map_file.of[1] == base);
}

void sim_maps_write_file(struct host *me, uint64_t was, uint64_t base)
{
	me->map_file.map = me->map;
	me->map_file.of[0] = was;
	me->map_file.of[1] = base;
	me->map_file.from_log = me->from_log;
	me->map_file.stage = me->stages.head;
}

/* A file that counts is written before what it names is changed. */
static void name(struct host *me, const struct cells *cells)
{
	sim_add_all(&me->map, cells);
	sim_add_all(&me->stages.recent, cells);
	if (me->has_map && file_is_of(me, me->disk.map_base))
		sim_add_all(&me->map_file.map, cells);
}

/* ---- the worker's life ---------------------------------------------------------------------- */

bool sim_maps_open(struct world *w, unsigned h, const struct core_durable *disk)
{
	struct host *me = &w->host[h];
	sim_log_open(w, h, disk);
	if (w->maps_come_and_go && world_random(w, 8) == 0)
		memset(me->map_file.of, 0, sizeof me->map_file.of); /* damaged */
	bool file = !me->map_lost && file_is_of(me, disk->map_base);
	bool log = !file && me->log_id && core_log_becomes_map(me->log_file.base, disk);
	me->from_log = log || (file && me->map_file.from_log);
	me->map = log ? me->log_file.named : me->map_file.map;
	me->has_map = file || log;
	me->stages = (struct sim_stages){};
	if (file)
		me->stages.head = me->map_file.stage;
	me->stages.forgets = me->stages.head.crashed;
	return me->has_map;
}

void sim_maps_exit(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	me->map = sim_stage_named(me);
	me->stages.head = sim_stage_note(me);
	if (me->has_map)
		sim_maps_write_file(me, me->disk.map_base, me->disk.map_base);
}

void sim_maps_record(struct world *w, unsigned h, const struct core_durable *next)
{
	struct host *me = &w->host[h];
	if (next->map_base == me->disk.map_base)
		return;
	if (next->map_base == 0 || next->standing == CORE_PAIRED || !me->has_map)
		me->stages = (struct sim_stages){};
	if (next->map_base == 0) {
		me->has_map = false;
		me->log_id = 0;
		return;
	}
	if (next->standing == CORE_PAIRED) {
		me->has_map = true;
		me->map = me->named = (struct cells){};
		sim_log_begin(w, h, next->map_base);
		return;
	}
	if (!me->has_map)
		memset(&me->map, 0xff, sizeof me->map);
	me->has_map = true;
	me->stages.receives = next->standing == CORE_SYNCING;
	me->stages.head.crashed = true;
	if (next->standing == CORE_SOLO)
		sim_maps_write_file(me, me->disk.map_base, next->map_base);
}

/* ---- what changes --------------------------------------------------------------------------- */

void sim_maps_write(struct world *w, unsigned h, unsigned n)
{
	struct host *me = &w->host[h];
	struct cells one = {};
	sim_add(&one, n);
	if (me->policy != CORE_POLICY_PAIR || me->disk.standing == CORE_SOLO)
		name(me, &one);
	sim_log_touch(w, h, n);
}

static void add_writes(struct cells *to, const struct request *r, unsigned count)
{
	for (unsigned i = 0; i < count; i++)
		if (!r[i].flush)
			sim_add(to, r[i].write);
}

struct cells sim_unanswered(const struct host *me)
{
	struct cells cells = {};
	add_writes(&cells, me->req, me->req_count);
	return cells;
}

struct cells sim_under_way(const struct host *me)
{
	struct cells cells = sim_unanswered(me);
	add_writes(&cells, me->early, me->early_count);
	return cells;
}

void sim_maps_under_way(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	struct cells open = sim_under_way(me);
	name(me, &open);
}

bool sim_maps_half(struct world *w, unsigned h)
{
	unsigned from = w->host[0].stream == SIM_SOURCE ? 0 : 1;
	struct host *me = &w->host[h];
	if (w->host[0].core.phase != CORE_INSYNC || w->host[1].core.phase != CORE_INSYNC ||
	    !sim_stream_runs(w, from) || w->host[from].policy != CORE_POLICY_PAIR ||
	    w->next_write == SIM_WRITES)
		return false;
	unsigned n = w->next_write++;
	for (unsigned k = 0; k < 2; k++)
		sim_log_touch(w, k, n);
	sim_add(&w->half, n);
	sim_add(&me->cache, n);
	sim_add(&w->host[from].map, n);
	return true;
}

void sim_maps_fold(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	struct cells open = sim_under_way(me);
	if (!me->has_map)
		return;
	sim_add_all(&me->map, &open);
	sim_maps_write_file(me, me->disk.map_base, me->disk.map_base);
}

/* ---- resync --------------------------------------------------------------------------------- */

static struct cells compare(const struct world *w, unsigned source, enum core_scope scope)
{
	const struct host *from = &w->host[source], *to = &w->host[1 - source];
	const struct core_log_note from_log = sim_log_note(from), to_log = sim_log_note(to);
	const struct core_stage_note from_stage = sim_stage_note(from),
				     to_stage = sim_stage_note(to);
	enum core_logs logs = core_logs_of(&from_log, &to_log);
	struct cells named = sim_stage_named(to);
	sim_add_all(&named, &from->map);
	if (logs == CORE_LOGS_BOTH) {
		sim_add_all(&named, &from->log_file.named);
		sim_add_all(&named, &to->log_file.named);
	}
	if (scope == CORE_SCOPE_ALL || logs == CORE_LOGS_DIFFER ||
	    !core_stages_fit(&from_stage, &to_stage))
		memset(&named, 0xff, sizeof named);
	return named;
}

/* The source takes over what the target's map names, in memory. */
void sim_maps_source(struct world *w, unsigned h, enum core_scope scope)
{
	struct host *me = &w->host[h];
	const struct host *to = &w->host[1 - h];
	w->n.by_maps += scope == CORE_SCOPE_MAPS;
	w->n.by_logs += scope == CORE_SCOPE_MAPS && (me->from_log || to->from_log);
	if (scope == CORE_SCOPE_MAPS && !me->has_map)
		sim_violation(w, h, "maps: a resync goes by a map that is not there");
	me->named = compare(w, h, scope);
	sim_add_all(&me->named, &to->named); /* a log that was being written may count only now */
	sim_add_all(&me->map, &me->named);
	me->stages.left = me->named;
	me->stages.theirs = scope == CORE_SCOPE_MAPS ? to->stages.head.id : 0;
	me->stages.step = SIM_STAGE_NAMES;
}

void sim_maps_target(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	if (me->core.scope == CORE_SCOPE_MAPS && !me->has_map)
		sim_violation(w, h, "maps: a resync goes by a map that is not there");
	me->named = compare(w, 1 - h, me->core.scope);
	me->map = sim_stage_named(me);
	memset(me->stages.received, 0, sizeof me->stages.received);
}
