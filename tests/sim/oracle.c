// SPDX-License-Identifier: GPL-2.0-or-later
/* What must never be seen, checked where it would be seen: the rules of
 * docs/internals/ARCHITECTURE.md by their numbers. */
#include <string.h>

#include "protocol/core/eralog.h"
#include "tests/sim/world.h"

void sim_violation(struct world *w, unsigned h, const char *what)
{
	if (w->violation)
		return;
	w->violation = what;
	sim_say(w, h, "VIOLATION:", what);
}

/* S6: eras in which writes were acknowledged form one line. */
static void check_line(struct world *w, unsigned h, const struct core_era *era, bool late)
{
	if (w->branched || late)
		return;
	if (era->number < w->ack_number)
		sim_violation(w, h, "S6: a write is acknowledged in an era that is over");
	if (era->number == w->ack_number && w->ack_id[era->number % CORE_ERAS] != era->id)
		sim_violation(w, h, "S6: writes are acknowledged in two eras of one number");
	w->ack_number = era->number;
	w->ack_id[era->number % CORE_ERAS] = era->id;
}

static bool holds_era(const struct core_eralog *log, const struct core_era *era)
{
	for (unsigned i = 0; i < log->count; i++)
		if (log->era[i].id == era->id && log->era[i].number == era->number)
			return true;
	return false;
}

/* S5: the era is on disk on each host that started it before a write in it is acknowledged. */
static void check_era(struct world *w, unsigned h, const struct request *r, bool late)
{
	const struct host *me = &w->host[h], *peer = &w->host[1 - h];
	const struct core_era *last = core_eralog_last(&me->disk.log);
	if (!last || (me->disk.standing != CORE_SOLO && me->disk.standing != CORE_PAIRED)) {
		sim_violation(w, h,
			      "S8: a write is acknowledged by a host whose disk calls it unusable");
		return;
	}
	if (me->disk.standing == CORE_SOLO && (last->members != 1u << h || last->writer != h))
		sim_violation(w, h, "S5: no solo era of this host is on its disk");
	/* At the end of a resync the source is the only one that started the era; the target's word
	 * is under way, and its copy is not usable before (docs/internals/PROTOCOL.md). */
	bool one_sided = peer->disk.standing == CORE_SYNCING && me->core.phase == CORE_SRC_END;
	if (me->disk.standing == CORE_PAIRED && !one_sided && !w->branched &&
	    !holds_era(&peer->disk.log, last))
		sim_violation(w, h, "S5: a pair era is not on the other host's disk");
	if (me->disk.standing == CORE_PAIRED && !r->peer_has_it && !r->ahead)
		sim_violation(w, h, "S1: acknowledged alone in a pair era");
	check_line(w, h, last, late);
}

static void acknowledge_flush(struct world *w, unsigned h, const struct request *r)
{
	for (unsigned k = 0; k < 2; k++) {
		if (k != h && w->branched && w->host[h].policy == CORE_POLICY_SOLO)
			continue;
		for (unsigned i = 0; i < SIM_WRITES / 64; i++)
			w->flushed_by[k].bit[i] |= r->covers.bit[i];
	}
	for (unsigned k = 0; k < 2; k++)
		for (unsigned i = 0; i < SIM_WRITES / 64 && (k == h || r->peer_has_it); i++)
			w->host[k].at_risk.bit[i] &= ~r->covers.bit[i];
	/* Also for what the former writer had acknowledged ahead of it. */
	for (unsigned i = 0; i < SIM_WRITES / 64; i++)
		w->host[h].must.bit[i] |= r->covers.bit[i] & w->host[1 - h].lead.bit[i];
	w->n.flushed++;
}

void sim_acknowledge(struct world *w, unsigned h, const struct request *r)
{
	struct host *me = &w->host[h];
	bool alone = me->disk.standing == CORE_SOLO;
	/* What the other confirmed before it went alone is in its copy, though the confirmation
	 * came late. */
	bool late = r->peer_has_it && !alone && w->host[1 - h].disk.standing == CORE_SOLO;
	if (!late && !sim_includes(&me->cache, &w->acked_by[h]))
		sim_violation(w, h,
			      "S1: a host acknowledges on a copy that lacks an acknowledged write");
	if (!late && w->host[1 - h].policy == CORE_POLICY_SOLO && !w->branched)
		sim_violation(w, h, "S6: acknowledged while the other host goes alone");
	check_era(w, h, r, late);
	if (r->flush) {
		acknowledge_flush(w, h, r);
		sim_say(w, h, "answers a flush", "");
		return;
	}
	for (unsigned k = 0; k < 2; k++) {
		/* after a false fencing each branch is for itself */
		if (k == h || !w->branched || !alone)
			sim_add(&w->acked_by[k], r->write);
		if (k == h || !(alone || r->ahead))
			sim_add(&w->host[k].must, r->write);
		if (w->host[k].flaw != SIM_NO_FLAW)
			sim_add(&w->host[k].at_risk, r->write);
		if (k == h && alone)
			sim_add(&w->host[k].alone, r->write);
	}
	if (sim_disk_ahead(me))
		sim_add(&me->loose, r->write);
	w->acked_count++;
	w->n.acked++;
	sim_say(w, h, "acknowledges a write", alone ? "alone" : "");
}

/* A fork that was seen is the operator's to decide: no branch starts by itself, only a forced one
 * (S9). */
static bool starts_a_fork(const struct host *me)
{
	const struct core_era *last = core_eralog_last(&me->disk.log);
	return me->policy == CORE_POLICY_READONLY && me->disk.fork &&
	       !(last && (last->flags & CORE_ERA_FORCED));
}

void sim_check_policy(struct world *w, unsigned h, enum core_policy policy)
{
	const struct host *me = &w->host[h], *peer = &w->host[1 - h];
	if (policy != CORE_POLICY_SOLO && policy != CORE_POLICY_PAIR)
		return;
	if (policy == CORE_POLICY_SOLO) {
		sim_tail_left(w, h);
		sim_unflushed_left(w, h);
	}
	/* Under the policy PAIR nothing is acknowledged without the other: it may have gone on
	 * unheard. */
	bool late = policy == CORE_POLICY_PAIR && peer->disk.standing == CORE_SOLO;
	if (!late && !sim_includes(&me->cache, &w->acked_by[h]))
		sim_violation(w, h,
			      "S1: a host opens for writes on a copy that lacks an acknowledged "
			      "one");
	if (me->disk.standing == CORE_OUTDATED || me->disk.standing == CORE_SYNCING)
		sim_violation(w, h, "S8: a host opens for writes on a stale or incomplete copy");
	if (policy == CORE_POLICY_SOLO)
		sim_maps_check_fold(w, h);
	if (starts_a_fork(me))
		sim_violation(w, h, "S9: a branch of a fork that was seen starts by itself");
	if (policy == CORE_POLICY_SOLO && peer->policy == CORE_POLICY_SOLO && !w->branched)
		sim_violation(w, h, "S6: both hosts go alone");
}

/* Its VM runs by the other's word not to go alone, by its own clock. */
static bool counts_on_word(const struct world *w, unsigned h)
{
	const struct core_state *s = &w->host[h].core;
	return w->host[h].worker && s->role != CORE_SECONDARY && !s->failed &&
	       s->d.standing == CORE_PAIRED && sim_clock(w, h) < s->promise_end_ns;
}

void sim_check_alone(struct world *w, unsigned h)
{
	const struct core_out *out = &w->host[h].acts;
	for (unsigned i = 0; i < out->taken_count; i++) {
		enum core_transition t = (enum core_transition)out->taken[i].row;
		if ((t == CORE_TRANSITION_SOLO_BY_PROCDOWN || t == CORE_TRANSITION_SOLO_BY_FENCE ||
		     t == CORE_TRANSITION_SOLO_BY_LEAVE) &&
		    counts_on_word(w, 1 - h) && !w->branched)
			sim_violation(w, h,
				      "S6: goes alone though the other goes on by its word not to");
	}
}

void sim_lie_found(struct world *w, unsigned victim)
{
	const struct host *v = &w->host[victim];
	bool was = w->lied_on[victim];
	w->lied_on[victim] = false;
	/* a target may be about to become certain: the word is on its way */
	bool token = v->core.certain || v->core.phase == CORE_TARGET;
	if (!was || !v->worker || !token || w->branched)
		return;
	w->branched = true;
	for (unsigned i = 0; i < SIM_WRITES / 64; i++) {
		uint64_t others = ~w->host[1 - victim].alone.bit[i];
		w->acked_by[victim].bit[i] &= others;
		w->flushed_by[victim].bit[i] &= others;
	}
}

/* A host with a damaged slot does not call itself solo any more, but its log has the era. */
static bool went_alone(const struct host *me, const struct host *peer)
{
	enum core_compare logs = core_eralog_compare(&me->disk.log, &peer->disk.log);
	return peer->disk.standing == CORE_SOLO || logs == CORE_B_AHEAD || logs == CORE_FORK;
}

void sim_forced(struct world *w, unsigned h)
{
	sim_say(w, h, "has recorded an era by force", "");
	w->branched = true;
	w->n.forced++;
	for (unsigned i = 0; i < SIM_WRITES / 64; i++) {
		w->acked_by[h].bit[i] &= w->host[h].cache.bit[i];
		w->flushed_by[h].bit[i] &= w->host[h].cache.bit[i];
		w->host[h].must.bit[i] |= w->acked_by[h].bit[i];
	}
	if (!went_alone(&w->host[h], &w->host[1 - h])) {
		w->acked_by[1 - h] = w->acked_by[h];
		w->flushed_by[1 - h] = w->flushed_by[h];
	}
}

/* S9: what is overwritten is held by the source. */
void sim_check_target(struct world *w, unsigned h)
{
	const struct cells *had = &w->host[h].cache, *has = &w->host[1 - h].cache;
	for (unsigned i = 0; i < SIM_WRITES / 64; i++)
		if (w->acked_by[h].bit[i] & had->bit[i] & ~has->bit[i])
			sim_violation(w, h, "S9: an acknowledged write is about to be overwritten");
	if (w->host[h].disk.standing != CORE_SYNCING)
		sim_violation(w, h, "S8: a copy is overwritten that is not recorded as incomplete");
	/* its branch ends here, having held nothing of its own */
	memset(&w->host[0].alone, 0, sizeof w->host[0].alone);
	memset(&w->host[1].alone, 0, sizeof w->host[1].alone);
	w->acked_by[h] = w->acked_by[1 - h];
	w->flushed_by[h] = w->flushed_by[1 - h];
}

static bool decided(const struct host *me)
{
	return !me->waiting && me->event_count == 0 && me->act_at >= me->acts.count;
}

void world_check_equal(struct world *w)
{
	const struct host *a = &w->host[0], *b = &w->host[1];
	struct cells has[2];
	for (unsigned i = 0; i < 2 * SIM_WRITES / 64; i++)
		has[i % 2].bit[i / 2] =
		    (w->host[i % 2].cache.bit[i / 2] | w->host[i % 2].unwritten.bit[i / 2]) &
		    ~w->half.bit[i / 2];
	bool idle = a->req_count == 0 && b->req_count == 0 && a->early_count == 0 &&
		    b->early_count == 0 && a->in_count == 0 && b->in_count == 0 && decided(a) &&
		    decided(b);
	bool connected = w->conn_alive && a->conn == w->conn && b->conn == w->conn &&
			 w->stuck[0] != w->conn && w->stuck[1] != w->conn;
	if (a->worker && b->worker && a->core.phase == CORE_INSYNC &&
	    b->core.phase == CORE_INSYNC && connected && idle && !a->lacks && !b->lacks &&
	    memcmp(&has[0], &has[1], sizeof has[0]) != 0)
		sim_violation(w, 0, "two hosts in sync hold different data");
}

/* S1: somebody still holds each acknowledged write. */
void sim_check(struct world *w)
{
	world_check_equal(w);
	sim_maps_check(w);
	sim_flaw_check(w, 0);
	sim_flaw_check(w, 1);
	sim_guard_check(w, 0);
	sim_guard_check(w, 1);
	for (unsigned i = 0; i < SIM_WRITES / 64; i++) {
		uint64_t held = w->host[0].cache.bit[i] | w->host[1].cache.bit[i] |
				w->host[0].unwritten.bit[i] | w->host[1].unwritten.bit[i];
		if ((w->acked_by[0].bit[i] | w->acked_by[1].bit[i]) & ~held)
			sim_violation(w, 0, "S1: nobody holds an acknowledged write any more");
	}
}
