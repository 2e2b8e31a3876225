// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Stages of a resync (core/stage.h), step by step as path/resync/stage.c takes them, so that
 * anything may happen in between.
 */
#include "tests/sim/world.h"

static void write_map(struct host *me)
{
	sim_maps_write_file(me, me->map_file.of[0], me->disk.map_base);
}

struct core_stage_note sim_stage_note(const struct host *me)
{
	struct core_stage_note note = me->stages.head;
	note.crashed = me->stages.forgets;
	return note;
}

struct cells sim_stage_named(const struct host *me)
{
	struct cells named = me->map;
	sim_add_all(&named, &me->stages.received[0]);
	sim_add_all(&named, &me->stages.received[1]);
	return named;
}

void sim_stage_receives(struct host *me, const struct cells *before)
{
	for (unsigned i = 0; me->stages.receives && i < SIM_WRITES / 64; i++)
		me->stages.received[0].bit[i] |= before->bit[i] ^ me->cache.bit[i];
}

void sim_stage_rest(struct host *me)
{
	if (me->has_map && !me->stages.receives && !me->stages.forgets && me->stages.head.crashed)
		me->stages.head.crashed = me->map_file.stage.crashed = false;
}

static void record(struct world *w, unsigned h, uint64_t id)
{
	struct host *me = &w->host[h];
	me->durable = me->cache; /* a flush of the stream is a barrier */
	me->landed = (struct cells){};
	if (!me->has_map)
		return;
	me->stages = (struct sim_stages){.head = {.id = id, .crashed = true},
					 .receives = true,
					 .received[1] = me->stages.received[0]};
	me->map = (struct cells){};
	me->from_log = false;
	sim_maps_write_file(me, me->disk.map_base, me->disk.map_base);
}

void sim_stage_step(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	struct sim_stages *s = &me->stages;
	if (!me->has_map || !sim_resync_runs(w, h))
		return;
	switch (s->step) {
	case SIM_STAGE_NAMES:
		s->recent = s->left;
		sim_maps_under_way(w, h);
		sim_disk_flush(w, h);
		break;
	case SIM_STAGE_OFFERS:
		s->head = (struct core_stage_note){s->theirs, ++w->serial, true};
		break;
	case SIM_STAGE_ASKS:
		if (!sim_resync_drained(w, h))
			return;
		record(w, 1 - h, s->head.next);
		break;
	case SIM_STAGE_RECORDS:
		s->theirs = s->head.next;
		s->head = (struct core_stage_note){s->theirs, 0, true};
		break;
	case SIM_STAGE_FORGETS:
		me->map = s->recent;
		s->forgets = me->from_log = false;
		w->n.stages++;
		break;
	}
	write_map(me);
	s->step = s->step == SIM_STAGE_FORGETS ? SIM_STAGE_NAMES : s->step + 1;
}
