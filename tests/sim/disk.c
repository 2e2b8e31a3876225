// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Disks of the simulated world: the store as a set of cells, and the metadata as the bytes of its
 * two slots. A power cut takes any subset of what was not made durable, of a slot any of its
 * sectors.
 */
#include <string.h>

#include "protocol/core/eralog.h"
#include "tests/sim/world.h"

#define SECTOR 512

void sim_add(struct cells *c, unsigned n)
{
	c->bit[n / 64] |= 1ull << (n % 64);
}

void sim_add_all(struct cells *to, const struct cells *more)
{
	for (unsigned i = 0; i < SIM_WRITES / 64; i++)
		to->bit[i] |= more->bit[i];
}

bool sim_has(const struct cells *c, unsigned n)
{
	return c->bit[n / 64] >> (n % 64) & 1;
}

bool sim_includes(const struct cells *all, const struct cells *some)
{
	for (unsigned i = 0; i < SIM_WRITES / 64; i++)
		if (some->bit[i] & ~all->bit[i])
			return false;
	return true;
}

/* ---- metadata ------------------------------------------------------------------------------- */

static void encode_next(struct host *me, const struct core_durable *durable)
{
	struct meta_record rec = {.generation = me->generation + 1, .durable = *durable};
	meta_encode(&rec, me->slot[1 - me->slot_current]);
}

static void took_turn(struct host *me, const struct core_durable *durable)
{
	me->slot_current = 1 - me->slot_current;
	me->generation++;
	me->disk = me->disk_read = *durable;
}

/* An era that the operator's force began is on disk for the first time. */
static void note_forced(struct world *w, unsigned h, const struct core_durable *durable)
{
	const struct core_era *last = core_eralog_last(&durable->log);
	const struct core_era *before = core_eralog_last(&w->host[h].disk.log);
	if (last && (last->flags & CORE_ERA_FORCED) && (!before || before->id != last->id) &&
	    last->writer == h)
		sim_forced(w, h);
}

void sim_persist(struct world *w, unsigned h, const struct core_durable *durable)
{
	struct host *me = &w->host[h];
	struct meta_record back;
	int next = 1 - me->slot_current;
	encode_next(me, durable);
	if (meta_decode(&back, me->slot[next]) < 0 ||
	    !sim_same(&back.durable, durable, sizeof *durable))
		sim_violation(w, h, "a metadata record decodes to something else");
	memcpy(me->slot_durable[next], me->slot[next], META_SLOT_SIZE);
	if (me->disk.standing == CORE_SYNCING && durable->standing == CORE_PAIRED)
		for (unsigned i = 0; i < SIM_WRITES / 64; i++) /* it answers for all from here on */
			me->must.bit[i] |= w->acked_by[h].bit[i] & me->cache.bit[i];
	note_forced(w, h, durable);
	sim_tail_marked(w, h, durable);
	took_turn(me, durable);
}

void sim_persist_cut(struct world *w, unsigned h, const struct core_durable *durable)
{
	sim_maps_record(w, h, durable);
	if (world_random(w, 4) == 0)
		return; /* it was not written at all */
	/* Written, and seen by the next start on this boot, but not made durable. */
	encode_next(&w->host[h], durable);
}

void sim_disk_format(struct world *w, unsigned h, const struct core_durable *first)
{
	struct host *me = &w->host[h];
	sim_persist(w, h, first);
	sim_persist(w, h, first);
	me->generation = 2;
}

bool sim_disk_open(struct world *w, unsigned h, struct core_durable *out)
{
	struct host *me = &w->host[h];
	struct meta_record rec[2];
	int res[2], damaged;
	if (!sim_same(&me->disk, &me->disk_read, sizeof me->disk))
		sim_persist(w, h, &me->disk);
	for (int i = 0; i < 2; i++)
		res[i] = meta_decode(&rec[i], me->slot[i]);
	memcpy(me->slot_durable, me->slot, sizeof me->slot); /* as metafile_open does */
	int slot = meta_choose(rec, res, &damaged);
	if (slot < 0) {
		sim_violation(w, h, "no valid metadata slot is left");
		return false;
	}
	me->slot_current = slot;
	me->generation = rec[slot].generation;
	note_forced(w, h, &rec[slot].durable);
	me->disk = me->disk_read = *out = rec[slot].durable;
	if (damaged) {
		sim_say(w, h, "one metadata slot is damaged", "");
		w->n.torn++;
		meta_distrust(out);
	}
	return true;
}

static void lose_slots(struct world *w, struct host *me)
{
	for (unsigned i = 0; i < 2; i++)
		for (unsigned at = 0; at < META_SLOT_SIZE; at += SECTOR)
			if (memcmp(me->slot[i] + at, me->slot_durable[i] + at, SECTOR) != 0 &&
			    world_random(w, 2))
				memcpy(me->slot_durable[i] + at, me->slot[i] + at, SECTOR);
	memcpy(me->slot, me->slot_durable, sizeof me->slot);
}

/* ---- the store ------------------------------------------------------------------------------ */

/*
 * An acknowledged write that the guest did not flush is not promised any more once every host that
 * had to hold it has lost power since (docs/internals/PROTOCOL.md).
 */
void sim_excuse(struct world *w, unsigned h)
{
	const struct host *a = &w->host[0], *b = &w->host[1];
	/* Then what the other branch holds is no help. */
	bool fork = a->disk.standing == CORE_SOLO && b->disk.standing == CORE_SOLO;
	for (unsigned i = 0; i < SIM_WRITES / 64; i++) {
		uint64_t both =
		    (~a->must.bit[i] | a->at_risk.bit[i]) & (~b->must.bit[i] | b->at_risk.bit[i]);
		for (unsigned k = 0; k < 2; k++) {
			uint64_t lost = w->host[k].at_risk.bit[i] & ~w->host[k].cache.bit[i];
			uint64_t gone = both | (fork ? lost : 0);
			if (gone & w->acked_by[k].bit[i] & w->flushed_by[k].bit[i])
				sim_violation(w, h, "S1: a write before an answered flush is lost");
			w->acked_by[k].bit[i] &= ~gone;
		}
	}
}

void sim_disk_flush(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	struct cells open = sim_unanswered(me);
	for (unsigned i = 0; i < SIM_WRITES / 64; i++) {
		uint64_t late = open.bit[i] | me->landed.bit[i];
		if (late)
			late &= world_random(w, 0);
		me->durable.bit[i] = (me->cache.bit[i] & ~late) | (me->durable.bit[i] & late);
	}
	memset(&me->landed, 0, sizeof me->landed);
}

/* Whoever stopped cleanly before has lost nothing. */
void sim_disk_lose(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	uint64_t cut = me->stopped_clean ? 0 : ~0ull;
	lose_slots(w, me);
	for (unsigned i = 0; i < SIM_WRITES / 64; i++) {
		uint64_t had = me->cache.bit[i];
		me->at_risk.bit[i] |= had & ~w->flushed_by[h].bit[i] & cut;
		me->durable.bit[i] |= had & world_random(w, 0);
	}
	me->cache = me->durable;
	sim_excuse(w, h);
}

void sim_disk_copy(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	(void)w;
	memcpy(me->copy_slot, me->slot_durable, sizeof me->copy_slot);
	me->copy_store = me->durable;
	me->copy_map = me->map_file;
	me->copy_log = me->log_file;
	me->has_copy = true;
}

void sim_disk_restore(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	sim_say(w, h, "its disk is replaced by an old copy", "");
	memcpy(me->slot, me->copy_slot, sizeof me->slot);
	memcpy(me->slot_durable, me->copy_slot, sizeof me->slot);
	me->cache = me->durable = me->copy_store;
	me->map_file = me->copy_map;
	me->log_file = me->copy_log;
	me->has_old = false;
	me->disk = me->disk_read; /* the slots count */
}

/*
 * Older than something that the other host can know of. A copy from within the last pair era cannot
 * be told from the disk as it was, nor can a host that is alone notice anything
 * (docs/internals/PROTOCOL.md).
 */
static bool shows_its_age(const struct core_durable *copied, const struct core_durable *theirs,
			  unsigned h)
{
	const struct core_era *last = core_eralog_last(&theirs->log);
	if (theirs->standing == CORE_SYNCING)
		return true;
	bool known = last->members != 3 || last->writer == h || (last->flags & CORE_ERA_CONFIRMED);
	for (unsigned i = 0; i < copied->log.count; i++)
		known &= copied->log.era[i].id != last->id;
	return known;
}

/* Either host's copy may be the one that counts: what one of them lacks is lost. */
static void give_up(struct world *w, unsigned h)
{
	const struct cells *copy = &w->host[h].copy_store, *theirs = &w->host[1 - h].cache;
	for (unsigned k = 0; k < 2; k++)
		for (unsigned i = 0; i < SIM_WRITES / 64; i++) {
			w->acked_by[k].bit[i] &= copy->bit[i] & theirs->bit[i];
			w->flushed_by[k].bit[i] &= copy->bit[i] & theirs->bit[i];
		}
}

bool sim_disk_put_back(struct world *w, unsigned h)
{
	struct host *me = &w->host[h], *peer = &w->host[1 - h];
	struct meta_record rec[2];
	int res[2], damaged;
	for (int i = 0; i < 2; i++)
		res[i] = meta_decode(&rec[i], me->copy_slot[i]);
	int slot = meta_choose(rec, res, &damaged);
	if (me->powered || !me->has_copy || w->n.rolled_back || slot < 0 ||
	    peer->disk.log.count == 0)
		return false;
	const struct core_durable *copied = &rec[slot].durable;
	bool within = copied->standing == CORE_PAIRED && copied->map_base &&
		      copied->map_base == peer->disk.map_base;
	bool known = shows_its_age(copied, &peer->disk, h);
	if (!known && !within)
		return false;
	w->branched = true;
	if (!known)
		give_up(w, h);
	if (peer->disk.standing == CORE_SYNCING) /* it had the only complete copy */
		for (unsigned i = 0; i < SIM_WRITES / 64; i++) {
			w->acked_by[1 - h].bit[i] &= me->copy_store.bit[i];
			w->flushed_by[1 - h].bit[i] &= me->copy_store.bit[i];
		}
	for (unsigned i = 0; i < SIM_WRITES / 64; i++) {
		w->acked_by[h].bit[i] &= me->copy_store.bit[i];
		w->flushed_by[h].bit[i] &= me->copy_store.bit[i];
		/* what only this host held is lost: nothing in the product can help that */
		w->acked_by[1 - h].bit[i] &= peer->cache.bit[i];
		w->flushed_by[1 - h].bit[i] &= peer->cache.bit[i];
		/* and what only the other holds is as safe as it is there */
		uint64_t safe = peer->durable.bit[i] & ~peer->at_risk.bit[i];
		w->flushed_by[1 - h].bit[i] &= me->copy_store.bit[i] | safe;
		me->must.bit[i] &= me->copy_store.bit[i];
		peer->must.bit[i] |= w->acked_by[1 - h].bit[i];
	}
	sim_disk_restore(w, h);
	w->n.rolled_back++;
	return true;
}
