// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The promise of maps and activity logs: wherever a resync would go by them, they name all that
 * differs. Each host may live on, its worker or its power may end now, or its disk may be replaced
 * by an older copy of itself.
 */
#include "protocol/core/eralog.h"
#include "tests/sim/world.h"

#define WORDS (SIM_WRITES / 64)

enum state { LIVES, ENDS, OLDER, STATES };

/* What a resync would find. */
struct view {
	const struct core_durable *disk;
	struct cells has, or_has, named, log;
	struct core_log_note note;
	struct core_stage_note stage;
};

static bool file_is_of(const struct sim_map_file *file, uint64_t base)
{
	return base && (file->of[0] == base || file->of[1] == base);
}

/* False: the core says that everything is compared. */
static bool look_alive(const struct host *me, struct view *v)
{
	struct cells open = sim_under_way(me);
	v->disk = &me->disk;
	v->note = sim_log_note(me);
	v->log = me->log_file.named;
	v->stage = sim_stage_note(me);
	v->named = sim_stage_named(me);
	sim_add_all(&v->named, &open);
	for (unsigned i = 0; i < WORDS; i++) {
		v->has.bit[i] = v->or_has.bit[i] = me->cache.bit[i] | me->unwritten.bit[i];
		v->log.bit[i] |= me->unwritten.bit[i]; /* named before it is written */
	}
	return me->worker && me->has_map && !me->lacks && me->core.d.map_base == me->disk.map_base;
}

/* The same for a worker that would start on this disk. */
static bool look_at_disk(const struct world *w, const struct sim_old_disk *d, struct view *v)
{
	bool counts = w->keeps_logs && core_log_counts(d->log.base, d->disk.map_base);
	bool file = file_is_of(&d->map, d->disk.map_base);
	bool log = !file && counts && core_log_becomes_map(d->log.base, &d->disk);
	v->disk = &d->disk;
	v->note.id = counts ? d->log.id : 0;
	v->note.from_log = log || d->map.from_log;
	v->stage = file ? d->map.stage : (struct core_stage_note){};
	v->log = d->log.named;
	v->named = log ? d->log.named : d->map.map;
	v->has = v->or_has = d->store;
	return file || log;
}

static bool look(const struct world *w, unsigned h, enum state s, struct view *v)
{
	const struct host *me = &w->host[h];
	if (s == LIVES)
		return look_alive(me, v);
	if (s == OLDER)
		return me->older.disk.map_base && look_at_disk(w, &me->older, v);
	struct sim_old_disk now = {.disk = me->disk,
				   .store = me->cache,
				   .map = me->map_file,
				   .log = me->log_file};
	bool counts = look_at_disk(w, &now, v);
	v->disk = &me->disk;
	v->or_has = me->durable;
	return counts;
}

static bool by_maps(const struct view v[2])
{
	const struct core_eralog *a = &v[0].disk->log, *b = &v[1].disk->log;
	for (unsigned h = 0; h < 2; h++)
		if (v[h].disk->standing == CORE_SYNCING &&
		    !core_stages_fit(&v[1 - h].stage, &v[h].stage))
			return false;
	return v[0].disk->map_base && v[0].disk->map_base == v[1].disk->map_base &&
	       !core_eralog_rolled_back(a, b, 0) && !core_eralog_rolled_back(b, a, 1);
}

static bool differ_unnamed(const struct view *a, const struct view *b)
{
	enum core_logs logs = core_logs_of(&a->note, &b->note);
	uint64_t all = 0;
	for (unsigned i = 0; i < WORDS && logs != CORE_LOGS_DIFFER; i++) {
		uint64_t differ = (a->has.bit[i] ^ b->has.bit[i]) |
				  (a->has.bit[i] ^ b->or_has.bit[i]) |
				  (a->or_has.bit[i] ^ b->has.bit[i]);
		uint64_t logged = logs == CORE_LOGS_BOTH ? a->log.bit[i] | b->log.bit[i] : 0;
		all |= differ & ~(a->named.bit[i] | b->named.bit[i] | logged);
	}
	return all != 0;
}

void sim_maps_check(struct world *w)
{
	static const char *const wrong[STATES] = {
	    "maps: the stores differ where neither host's map or log says so",
	    "maps: after an end, the stores differ where neither host's map or log says so",
	    "maps: an older copy of a disk differs where neither host's map or log says so",
	};
	struct view v[2];
	for (enum state a = LIVES; a < STATES; a++) {
		if (!look(w, 0, a, &v[0]))
			continue;
		for (enum state b = LIVES; b < STATES; b++)
			if (look(w, 1, b, &v[1]) && by_maps(v) && differ_unnamed(&v[0], &v[1]))
				sim_violation(w, 0, wrong[a > b ? a : b]);
	}
}

void sim_maps_remember(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	struct meta_record rec[2];
	int res[2], damaged;
	for (int i = 0; i < 2; i++)
		res[i] = meta_decode(&rec[i], me->slot_durable[i]);
	int slot = meta_choose(rec, res, &damaged);
	if (slot < 0 || damaged) {
		me->older.disk.map_base = 0;
		return;
	}
	me->older = (struct sim_old_disk){.disk = rec[slot].durable,
					  .store = me->durable,
					  .map = me->map_file,
					  .log = me->log_file};
	for (unsigned i = 0; i < WORDS; i++) /* or any part of its cache */
		me->older.store.bit[i] |= me->cache.bit[i] & world_random(w, 0);
}

void sim_maps_check_fold(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	struct cells open = sim_under_way(me);
	if (!me->has_map)
		return;
	if (!file_is_of(&me->map_file, me->disk.map_base))
		sim_violation(w, h, "maps: a solo era begins without the map's file");
	for (unsigned i = 0; i < WORDS; i++)
		/* What a resync has added reaches the file at its first stage. */
		if (((me->map.bit[i] & ~me->named.bit[i]) | open.bit[i]) & ~me->map_file.map.bit[i])
			sim_violation(w, h,
				      "maps: a solo era begins, but what was under way is not "
				      "dirty");
}
