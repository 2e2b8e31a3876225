// SPDX-License-Identifier: GPL-2.0-or-later
/* The guest's requests and the stream that mirrors them: frames, acknowledgements, resync,
 * resume. */
#include <string.h>

#include "tests/sim/world.h"

bool sim_stream_runs(const struct world *w, unsigned h)
{
	const struct host *me = &w->host[h];
	return me->stream == SIM_SOURCE && me->flowing;
}

/* ---- requests ------------------------------------------------------------------------------- */

static void begin_request(struct world *w, unsigned h, struct request r);

static void answer(struct world *w, unsigned h, unsigned at)
{
	struct host *me = &w->host[h];
	struct request r = me->req[at];
	me->req_count--;
	memmove(&me->req[at], &me->req[at + 1], (me->req_count - at) * sizeof me->req[0]);
	uint64_t log = 0;
	if (r.log)
		log = sim_log_answered(w, h, &r);
	if (log)
		begin_request(w, h, (struct request){.flush = true, .log = log});
	if (r.log > SIM_LOG_BEGINS)
		return; /* no guest waits for it */
	if (r.ahead)
		sim_told(w, h, &r);
	sim_acknowledge(w, h, &r);
}

void sim_settle_requests(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	for (unsigned i = 0; i < me->req_count;) {
		bool alone = me->policy == CORE_POLICY_SOLO && !sim_stream_runs(w, h);
		bool together = me->req[i].peer_has_it &&
				(me->policy == CORE_POLICY_PAIR || me->policy == CORE_POLICY_SOLO);
		me->req[i].ahead = sim_tells_ahead(w, h, &me->req[i]);
		if (alone || together || me->req[i].ahead)
			answer(w, h, i);
		else
			i++;
	}
}

void sim_fail_requests(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	sim_maps_under_way(w, h);
	me->resumable &= me->early_count == 0;
	me->failed_by_core |= me->early_count && me->policy == CORE_POLICY_FAILED;
	me->early_count = 0;
	for (unsigned i = 0; i < me->req_count; i++) {
		me->resumable &= me->req[i].seq == 0;
		me->failed_by_core |= me->req[i].seq && me->policy == CORE_POLICY_FAILED;
	}
	me->req_count = 0; /* answered with an error, though it may be on the disk */
}

static void send_request(struct world *w, unsigned h, const struct request *r)
{
	struct link_item item = {.what = r->flush ? SIM_FLUSH : SIM_WRITE,
				 .write = r->write,
				 .seq = r->seq,
				 .log = r->log};
	if (sim_stream_runs(w, h))
		sim_link_push(w, h, &item);
}

static bool open_for_requests(const struct world *w, unsigned h)
{
	const struct host *me = &w->host[h];
	bool open = me->policy == CORE_POLICY_SOLO ||
		    (me->policy == CORE_POLICY_PAIR && me->stream == SIM_SOURCE);
	return me->worker && open && me->req_count < SIM_INFLIGHT && !sim_stopped(w, h);
}

static void begin_request(struct world *w, unsigned h, struct request r)
{
	struct host *me = &w->host[h];
	if (me->stream == SIM_SOURCE)
		r.seq = me->next_seq++;
	me->req[me->req_count++] = r;
	if (r.seq)
		send_request(w, h, &r);
	sim_settle_requests(w, h);
}

void world_guest_write(struct world *w, unsigned h)
{
	if (!open_for_requests(w, h) || w->next_write == SIM_WRITES || w->host[h].vm != SIM_VM_RUNS)
		return;
	sim_vm_writes(w, h);
	struct request r = {.write = w->next_write++};
	sim_maps_write(w, h, r.write);
	sim_add(&w->host[h].cache, r.write);
	begin_request(w, h, r);
}

/* Where no guest may flush, the kernel writes back some of its cache. */
void world_guest_flush(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	if (!open_for_requests(w, h)) {
		for (unsigned i = 0; i < SIM_WRITES / 64; i++)
			me->durable.bit[i] |= me->cache.bit[i] & world_random(w, 0);
		return;
	}
	struct request r = {.flush = true, .covers = w->acked_by[h]};
	if (sim_log_due(w, h))
		r.log = SIM_LOG_BEGINS;
	sim_disk_flush(w, h);
	begin_request(w, h, r);
}

/* ---- the stream ----------------------------------------------------------------------------- */

void sim_stream_begin(struct world *w, unsigned h, enum stream stream)
{
	struct host *me = &w->host[h];
	if (me->early_count > 0)
		sim_maps_under_way(w, h);
	me->stream = stream;
	me->checkpoint = false;
	me->next_seq = me->applied_seq = 1;
	me->semi = false;
	me->ahead = VT_SYNC;
	me->early_count = 0;
	me->resumable = true;
	me->failed_by_core = false;
	for (unsigned i = 0; i < me->req_count; i++) {
		me->req[i].seq = 0; /* what waits lost its place: the resync brings it over */
		me->req[i].peer_has_it = false;
	}
	sim_settle_requests(w, h);
}

void sim_stream_target(struct world *w, unsigned h, bool keep_older)
{
	struct host *me = &w->host[h];
	sim_memory_write(w, h);
	me->lacks = false;
	sim_tail_left(w, 1 - h);
	sim_unflushed_left(w, 1 - h);
	memset(&me->lead, 0, sizeof me->lead);
	sim_check_target(w, h);
	if (keep_older && !(me->has_old && me->old_of == me->disk.undo)) {
		me->old = me->cache;
		me->old_of = me->disk.undo;
		me->has_old = true;
	}
	sim_maps_target(w, h);
	const struct cells before = me->cache;
	/* half overwritten is neither the old nor the new content */
	for (unsigned i = 0; i < SIM_WRITES / 64; i++) {
		me->cache.bit[i] &= world_random(w, 0) | ~me->named.bit[i];
		me->durable.bit[i] = (me->durable.bit[i] & ~me->named.bit[i]) |
				     (me->cache.bit[i] & me->named.bit[i]);
	}
	sim_stage_receives(me, &before);
	sim_stream_begin(w, h, SIM_TARGET);
	me->flowing = me->conn != 0;
}

void sim_stream_resume(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	if (me->stream == SIM_SOURCE && !me->resumable) {
		if (me->failed_by_core)
			sim_violation(w, h,
				      "TRAPS 11: a stream is resumed of which frames were given "
				      "up");
		world_event_type(w, h, CORE_EVENT_STREAM_BROKEN);
		return;
	}
	me->flowing = me->conn != 0;
	bool held = me->early_count > 0;
	for (unsigned i = 0; i < me->early_count; i++)
		send_request(w, h, &me->early[i]);
	for (unsigned i = 0; i < me->req_count && me->stream == SIM_SOURCE; i++)
		if (me->req[i].seq && !me->req[i].peer_has_it) {
			send_request(w, h, &me->req[i]);
			held = true;
		}
	if (!held)
		world_event_type(w, h, CORE_EVENT_CARRIED);
}

void sim_memory_write(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	for (unsigned n = 0; n < SIM_WRITES; n++)
		if (sim_has(&me->unwritten, n))
			sim_log_touch(w, h, n);
	for (unsigned i = 0; i < SIM_WRITES / 64; i++)
		me->cache.bit[i] |= me->unwritten.bit[i];
	memset(&me->unwritten, 0, sizeof me->unwritten);
}

/* Of what it has acknowledged and not flushed, this host answers for nothing any more. */
static void no_word(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	for (unsigned i = 0; i < SIM_WRITES / 64; i++) {
		uint64_t had = me->unwritten.bit[i] | me->cache.bit[i];
		me->at_risk.bit[i] |= had & ~w->flushed_by[h].bit[i];
		me->unwritten.bit[i] = 0;
	}
	sim_excuse(w, h);
}

bool sim_memory_fail(struct world *w, unsigned h)
{
	static const struct cells none;
	struct host *me = &w->host[h];
	if (!me->worker || memcmp(&me->unwritten, &none, sizeof none) == 0)
		return false;
	sim_say(w, h, "a write that was acknowledged in memory fails", "");
	no_word(w, h);
	me->lacks = true;
	world_event_type(w, h, CORE_EVENT_LACKS);
	return true;
}

/* A worker that acknowledges in memory answers for unflushed writes as a host does for its cache:
 * only while it lives. */
void sim_memory_lose(struct world *w, unsigned h)
{
	struct host *me = &w->host[h];
	/* as its disk says: the worker's memory, not the page cache */
	if (me->disk.boot_id[15] && !sim_disk_ahead(me) && me->disk.standing != CORE_SOLO &&
	    !me->stopped_clean)
		no_word(w, h);
	memset(&me->unwritten, 0, sizeof me->unwritten);
	me->semi = me->lacks = false;
}

static void take_frame(struct world *w, unsigned h, const struct link_item *item)
{
	struct host *me = &w->host[h];
	struct link_item ack = {.what = SIM_ACK, .seq = item->seq};
	if (me->stream != SIM_TARGET || !me->flowing)
		return;
	if (item->seq > me->applied_seq) {
		world_event_type(w, h, CORE_EVENT_STREAM_BROKEN);
		return;
	}
	if (item->seq == me->applied_seq) { /* else it was applied before */
		me->applied_seq++;
		if (item->what == SIM_FLUSH) {
			sim_memory_write(w, h);
			if (me->lacks)
				return; /* never answered */
			me->durable = me->cache;
			memset(&me->landed, 0, sizeof me->landed);
			sim_log_frame(w, h, item->log);
		} else if (me->semi) {
			sim_add(&me->unwritten, item->write);
		} else {
			sim_log_touch(w, h, item->write);
			sim_add(&me->cache, item->write);
			if (me->disk.standing == CORE_SYNCING && !me->flawed_pair)
				sim_add(&me->landed, item->write);
			if (me->stages.receives)
				sim_add(&me->stages.received[0], item->write);
		}
	}
	sim_link_push(w, h, &ack);
}

void sim_stream_take(struct world *w, unsigned h, const struct link_item *item)
{
	struct host *me = &w->host[h];
	if (item->what != SIM_ACK) {
		take_frame(w, h, item);
		return;
	}
	if (!sim_stream_runs(w, h))
		return;
	sim_told_confirmed(w, h, item->seq);
	for (unsigned i = 0; i < me->req_count; i++)
		me->req[i].peer_has_it |= me->req[i].seq == item->seq;
	if (me->core.unproven)
		world_event_type(w, h, CORE_EVENT_CARRIED);
	sim_settle_requests(w, h);
}

/* ---- resync --------------------------------------------------------------------------------- */

bool sim_resync_runs(const struct world *w, unsigned source)
{
	const struct host *from = &w->host[source], *to = &w->host[1 - source];
	return from->stream == SIM_SOURCE && to->stream == SIM_TARGET && from->flowing &&
	       to->flowing && w->conn_alive && from->conn == w->conn && to->conn == w->conn &&
	       !w->blocked[0] && !w->blocked[1] && !w->loses_large &&
	       from->core.phase == CORE_SOURCE && !sim_stopped(w, source) &&
	       !sim_stopped(w, 1 - source);
}

bool sim_resync_drained(struct world *w, unsigned source)
{
	if (!sim_resync_runs(w, source))
		return false;
	while (world_deliver_link(w, 1 - source))
		;
	return sim_resync_runs(w, source);
}

void sim_resync_part(struct world *w, unsigned source)
{
	struct host *from = &w->host[source], *to = &w->host[1 - source];
	const struct cells before = to->cache;
	struct cells some;
	if (!sim_resync_runs(w, source))
		return;
	for (unsigned i = 0; i < SIM_WRITES / 64; i++) {
		some.bit[i] = world_random(w, 0) & from->stages.left.bit[i];
		from->stages.left.bit[i] &= ~some.bit[i];
		to->cache.bit[i] =
		    (to->cache.bit[i] & ~some.bit[i]) | (from->cache.bit[i] & some.bit[i]);
		to->durable.bit[i] &= to->cache.bit[i];
	}
	sim_stage_receives(to, &before);
}

/* What is compared of the target's content becomes the source's. */
void world_resync_done(struct world *w, unsigned source)
{
	struct host *from = &w->host[source], *to = &w->host[1 - source];
	if (!sim_resync_drained(w, source))
		return;
	const struct cells before = to->cache;
	for (unsigned i = 0; i < SIM_WRITES / 64; i++) {
		/* what was written since came over the stream */
		uint64_t named = from->named.bit[i];
		to->cache.bit[i] = (to->cache.bit[i] & ~named) | (from->cache.bit[i] & named);
		to->durable.bit[i] &= to->cache.bit[i];
		to->at_risk.bit[i] &= ~to->cache.bit[i];
		from->at_risk.bit[i] &= ~from->cache.bit[i];
		from->lead.bit[i] &= ~to->cache.bit[i];
	}
	sim_stage_receives(to, &before);
	world_event_type(w, source, CORE_EVENT_SYNC_DONE);
}
