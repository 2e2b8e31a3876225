// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Mode async: the guest is told ahead of the other host. What it was told so may be missing where
 * the unit goes on without this host: only the end, no more than the bound, and the log of eras
 * says so. In mode flush nothing says so, and only what the guest has not flushed may be missing.
 */
#include <string.h>

#include "protocol/core/eralog.h"
#include "tests/sim/world.h"

#define WORDS (SIM_WRITES / 64)

static bool empty(const struct cells *c)
{
	static const struct cells none;
	return memcmp(c, &none, sizeof none) == 0;
}

bool sim_disk_ahead(const struct host *me)
{
	for (unsigned i = 8; i < sizeof me->disk.boot_id; i++)
		if (me->disk.boot_id[i] != CORE_BOOT_AHEAD)
			return false;
	return true;
}

/* Every fifth write stands for NVRAM. */
static bool is_of_disk(unsigned write)
{
	return write % 5 != 0;
}

bool sim_tells_ahead(const struct world *w, unsigned h, const struct request *r)
{
	const struct host *me = &w->host[h];
	enum core_operation kind = CORE_OTHER_WRITE;
	if (r->flush)
		kind = CORE_FLUSH;
	else if (is_of_disk(r->write))
		kind = CORE_DISK_WRITE;
	return core_goes_ahead(me->ahead, kind) && me->policy == CORE_POLICY_PAIR && r->seq &&
	       !r->peer_has_it && me->early_count < SIM_AHEAD &&
	       sim_clock(w, h) < core_ahead_until(&me->core);
}

void sim_told(struct world *w, unsigned h, const struct request *r)
{
	struct host *me = &w->host[h];
	me->early[me->early_count++] = *r;
	w->n.ahead++;
	if (!r->flush)
		sim_add(&me->lead, r->write);
	if (me->ahead == VT_FLUSH && !r->flush) {
		if (!is_of_disk(r->write))
			sim_violation(w, h, "S1F: a write that nobody flushes goes ahead");
		sim_add(&me->cached, r->write);
		sim_add(&w->host[1 - h].at_risk, r->write); /* until a flush (S1F) */
	}
	if (me->ahead == VT_ASYNC && (!sim_disk_ahead(me) || !sim_disk_ahead(&w->host[1 - h])))
		sim_violation(w, h,
			      "async: acknowledged ahead of the other host, and not both disks say "
			      "that this may be");
}

void sim_told_confirmed(struct world *w, unsigned h, uint64_t seq)
{
	struct host *me = &w->host[h], *peer = &w->host[1 - h];
	for (unsigned k = 0; k < me->early_count; k++) {
		struct request r = me->early[k];
		if (r.seq != seq)
			continue;
		me->early_count--;
		memmove(&me->early[k], &me->early[k + 1],
			(me->early_count - k) * sizeof me->early[0]);
		for (unsigned i = 0; r.flush && i < WORDS; i++)
			peer->at_risk.bit[i] &= ~r.covers.bit[i];
		if (!r.flush) {
			me->lead.bit[r.write / 64] &= ~(1ull << (r.write % 64));
			sim_add(&peer->must, r.write);
		}
		return;
	}
}

static unsigned lowest(const struct cells *c)
{
	unsigned n = 0;
	while (n < SIM_WRITES && !sim_has(c, n))
		n++;
	return n;
}

static unsigned count(const struct cells *c)
{
	unsigned n = 0;
	for (unsigned i = 0; i < WORDS; i++)
		n += (unsigned)__builtin_popcountll(c->bit[i]);
	return n;
}

/* Neither branch answers for it any more. */
static void give_up(struct world *w, const struct cells *gone)
{
	for (unsigned k = 0; k < 2; k++)
		for (unsigned i = 0; i < WORDS; i++) {
			w->acked_by[k].bit[i] &= ~gone->bit[i];
			w->flushed_by[k].bit[i] &= ~gone->bit[i];
		}
}

static void check_mark(struct world *w, unsigned h, const struct core_durable *durable)
{
	const struct core_era *last = core_eralog_last(&durable->log);
	if (!(last->flags & CORE_ERA_TAIL) && !w->branched)
		sim_violation(w, h, "async: writes are missing, and the era doesn't say so");
}

/* What the other host's guest was told of, and host h lacks. */
static struct cells missing_at(const struct world *w, unsigned h)
{
	const struct host *me = &w->host[h];
	struct cells missing = {};
	for (unsigned i = 0; i < WORDS; i++)
		missing.bit[i] = w->acked_by[h].bit[i] & w->host[1 - h].lead.bit[i] &
				 ~(me->cache.bit[i] | me->unwritten.bit[i]);
	return missing;
}

/* Of those, what is more than a write cache may lose. */
static bool is_loss(const struct world *w, unsigned h, struct cells missing)
{
	for (unsigned i = 0; i < WORDS; i++)
		missing.bit[i] &= ~w->host[1 - h].cached.bit[i] | w->flushed_by[h].bit[i];
	return !empty(&missing);
}

void sim_tail_left(struct world *w, unsigned h)
{
	struct host *me = &w->host[h], *writer = &w->host[1 - h];
	struct cells missing = missing_at(w, h);
	for (unsigned i = 0; i < WORDS; i++) /* for the rest it answers, confirmed or not */
		me->must.bit[i] |= writer->lead.bit[i] & w->acked_by[h].bit[i] & me->cache.bit[i];
	if (empty(&missing))
		return;
	for (unsigned n = lowest(&missing); n < SIM_WRITES && !w->branched; n++)
		if (sim_has(&writer->lead, n) &&
		    (sim_has(&me->cache, n) || sim_has(&me->unwritten, n)))
			sim_violation(w, h, "async: a write is missing, and a later one is not");
	if (count(&missing) > SIM_AHEAD && !w->branched)
		sim_violation(w, h, "async: more is missing than the bound");
	sim_say(w, h, "goes on without the other host's last writes", "");
	bool loss = is_loss(w, h, missing);
	if (loss && !sim_disk_ahead(me) && !w->branched)
		sim_violation(w, h, "S1F: the unit goes on without a write that was flushed");
	give_up(w, &missing);
	w->n.tails++;
	if (!loss)
		return;
	if (me->disk.standing == CORE_SOLO)
		check_mark(w, h, &me->disk);
	else
		me->tail_due =
		    true; /* source of a resync: its era begins when the target is ready */
}

void sim_tail_marked(struct world *w, unsigned h, const struct core_durable *durable)
{
	struct cells missing = missing_at(w, h);
	for (unsigned i = 0; i < WORDS; i++)
		missing.bit[i] &= ~w->host[1 - h].cached.bit[i];
	if (durable->standing == CORE_PAIRED && durable->boot_id[15] != CORE_BOOT_AHEAD &&
	    w->host[h].disk.standing == CORE_PAIRED && !empty(&missing) && !w->branched)
		sim_violation(w, h,
			      "async: writes are missing, and the disk does not say any more that "
			      "this may be");
	if (!w->host[h].tail_due || durable->standing != CORE_SOLO)
		return;
	w->host[h].tail_due = false;
	check_mark(w, h, durable);
}

/*
 * The last writer's copy counts although its power failed: it has all that was flushed. What was
 * not may be there on the other host only, whose copy is overwritten.
 */
void sim_unflushed_left(struct world *w, unsigned source)
{
	struct host *from = &w->host[source];
	struct cells gone = {};
	if (!sim_disk_ahead(from))
		return;
	for (unsigned i = 0; i < WORDS; i++)
		gone.bit[i] = w->acked_by[source].bit[i] & from->at_risk.bit[i] &
			      from->loose.bit[i] & ~from->cache.bit[i] &
			      ~w->flushed_by[source].bit[i];
	give_up(w, &gone);
}
