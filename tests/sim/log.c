// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The activity log of each host (core/activity.h) with the product's own table (store/activity.h),
 * as the data path uses it. Eight cells are a region. In a pair each region is on the disk before
 * it is touched. Regions leave the log at a checkpoint only: a flush on both hosts, then a new log
 * under a new id, first there, then here.
 */
#include "mirror/store/activity.h"
#include "tests/sim/world.h"
#include "protocol/wire/activity_block.h"

#define CELL (ACTIVITY_REGION / 8)
#define FILE_INO 1

static struct store_activity *table[2]; /* of the one world that there is */

/* In some lives regions lie side by side, so that the next ones are named ahead. */
static uint64_t place_of(const struct world *w, unsigned n)
{
	return (uint64_t)(n / 8) * (w->logs_far ? 16 : 1) * ACTIVITY_REGION + n % 8 * CELL;
}

static bool touch(const struct world *w, unsigned h, unsigned n)
{
	uint64_t at = place_of(w, n);
	return store_activity_touch(table[h], FILE_INO, at, at + CELL);
}

static void touch_all(const struct world *w, unsigned h, const struct cells *cells)
{
	for (unsigned n = 0; n < SIM_WRITES; n++)
		if (sim_has(cells, n))
			touch(w, h, n);
}

/* ---- the file ---- */

struct naming {
	const struct world *w;
	struct cells *cells;
};

static void name(void *ctx, uint64_t file, uint64_t start, uint64_t end)
{
	const struct naming *to = ctx;
	for (unsigned n = 0; n < SIM_WRITES; n++)
		if (file == 0 || (place_of(to->w, n) >= start && place_of(to->w, n) < end))
			sim_add(to->cells, n);
}

/* What is on its way to the disk from now on. */
static void write_table(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	struct naming to = {w, &me->log_next.named};
	uint64_t offset;
	size_t len;
	store_activity_gather(table[h], &len, &offset);
	me->log_next = (struct sim_log){.base = store_activity_base(table[h]),
					.id = store_activity_id(table[h])};
	store_activity_each(table[h], name, &to);
	me->log_writing = true;
}

void sim_log_land(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	if (!me->log_writing)
		return;
	store_activity_stored(table[h]);
	me->log_file = me->log_next;
	me->log_id = me->log_file.id;
	me->log_writing = false;
}

/* A new log: what was touched since the flush began, and what is known to differ. */
static void renew(struct world *w, unsigned h, uint64_t base, uint64_t id)
{
	sim_log_land(w, h);
	store_activity_renew(table[h], 0, base, id);
	touch_all(w, h, &w->host[h].map);
	write_table(w, h);
}

void sim_log_open(struct world *w, unsigned h, const struct core_durable *disk)
{
	struct host *me = &w->host[h];
	bool counts = core_log_counts(me->log_file.base, disk->map_base);
	me->keeps_log = w->keeps_logs && !(w->maps_come_and_go && world_random(w, 4) == 0);
	me->log_id = me->keeps_log && counts ? me->log_file.id : 0;
	me->log_writing = me->checkpoint = false;
	memset(&me->landed, 0, sizeof me->landed);
	store_activity_free(table[h]);
	table[h] = store_activity_new();
}

/* ---- what is touched ---- */

/* Who writes alone has it in the map. A receiver in mode semi may write what it has promised after
 * the pair has ended. */
static bool is_open(const struct host *me)
{
	return me->log_id && (sim_stands_paired(me) || me->disk.standing == CORE_OUTDATED);
}

void sim_log_touch(struct world *w, unsigned h, unsigned n)
{
	while (!touch(w, h, n) && is_open(&w->host[h])) {
		sim_log_land(w, h);
		if (store_activity_is_behind(table[h]))
			write_table(w, h);
	}
}

static void new_epoch(struct world *w, unsigned h)
{
	struct cells open = sim_under_way(&w->host[h]);
	store_activity_mark(table[h]);
	touch_all(w, h, &open);
	touch_all(w, h, &w->host[h].landed);
}

void sim_log_flushing(struct world *w, unsigned h)
{
	if (!w->host[h].checkpoint) /* else what was touched since an earlier flush is named too */
		new_epoch(w, h);
}

void sim_log_begin(struct world *w, unsigned h, uint64_t base)
{
	struct host *me = &w->host[h];
	bool keeps = me->keeps_log && w->host[1 - h].keeps_log;
	me->checkpoint = me->from_log = false;
	if (keeps)
		renew(w, h, base, activity_id_of(base));
	sim_log_land(w, h);
	me->log_id = keeps ? me->log_file.id : 0;
}

/* ---- checkpoints ---- */

bool sim_log_due(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	if (!me->log_id || !sim_stream_runs(w, h) || me->policy != CORE_POLICY_PAIR ||
	    me->checkpoint || me->log_writing || world_random(w, 2))
		return false;
	new_epoch(w, h);
	me->checkpoint = true;
	return true;
}

uint64_t sim_log_answered(struct world *w, unsigned h, const struct request *r)
{
	struct host *me = &w->host[h];
	bool goes_on = r->peer_has_it && !r->ahead && me->checkpoint && sim_stream_runs(w, h) &&
		       sim_stands_paired(me);
	if (goes_on && r->log == SIM_LOG_BEGINS)
		return activity_id_of(world_random(w, 0));
	me->checkpoint = false;
	if (!goes_on)
		return 0;
	renew(w, h, me->disk.map_base, r->log);
	w->n.checkpoints++;
	if (world_random(w, 2))
		sim_log_land(w, h);
	return 0;
}

void sim_log_frame(struct world *w, unsigned h, uint64_t log)
{
	struct host *me = &w->host[h];
	if (log == SIM_LOG_BEGINS) {
		new_epoch(w, h);
	} else if (log && me->log_id && sim_stands_paired(me)) {
		renew(w, h, me->disk.map_base, log);
		sim_log_land(w, h);
	}
}

struct core_log_note sim_log_note(const struct host *me)
{
	return (struct core_log_note){.id = me->log_id, .from_log = me->from_log};
}
