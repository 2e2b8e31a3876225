// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Data path and link, as the worker's: one write is one cell, so "nothing acknowledged is lost" is
 * inclusion of sets. And the rules that hold in every state.
 */
#include <stddef.h>
#include <string.h>

#include "protocol/core/eralog.h"
#include "tests/model/world.h"

enum { NO_WRITE = 0xff };

static bool stream_runs(const struct m_world *w, unsigned h)
{
	return w->host[h].s.stream == M_SOURCE && w->host[h].s.flowing;
}

/* ---- acknowledgements ------------------------------------------------------------------------ */

static bool has_era(const struct core_eralog *log, const struct core_era *era)
{
	for (uint32_t i = 0; i < log->count; i++)
		if (log->era[i].id == era->id)
			return true;
	return false;
}

/* S5: the era of an acknowledged write is durable on each of its members. */
static const char *era_not_durable(const struct m_world *w, unsigned h, bool pair)
{
	const struct core_durable *me = &w->host[h].disk, *peer = &w->host[1 - h].disk;
	/* the one it writes in */
	const struct core_era *mine = core_eralog_last(&w->host[h].core.d.log);
	if (!pair)
		return me->standing == CORE_SOLO && mine && mine->members == 1u << h &&
			       has_era(&me->log, mine)
			   ? NULL
			   : "S5: acknowledged alone, but no solo era is durable";
	if (me->standing != CORE_PAIRED || !mine || mine->members != 3 || !has_era(&me->log, mine))
		return "S5: acknowledged as a pair, but no pair era is durable here";
	/* Async: the peer may have stepped back, which is not known here yet. */
	bool usable = peer->standing == CORE_PAIRED ||
		      (w->host[h].s.early && peer->standing == CORE_OUTDATED);
	if (!usable || !has_era(&peer->log, mine))
		return "S5: acknowledged as a pair, but the era is not durable on the peer";
	return NULL;
}

static void acknowledge(struct m_world *w, unsigned h, unsigned write)
{
	struct m_host *me = &w->host[h];
	const char *rule = era_not_durable(w, h, me->s.policy == CORE_POLICY_PAIR);
	if (rule)
		m_violate(w, rule);
	if ((m_promised(w, h) & ~me->s.cache) && !w->env.excepted)
		m_violate(w, "S1: acknowledges on a copy that lacks an acknowledged write");
	uint8_t cell = (uint8_t)(1u << write);
	w->env.hold[h] |= cell;
	if (me->s.policy == CORE_POLICY_PAIR && !(me->s.lead & cell))
		w->env.hold[1 - h] |= cell;
	if (m_disk_ahead(me))
		me->s.loose |= cell;
}

void m_settle_pending(struct m_world *w, unsigned h, bool peer_has_it)
{
	struct m_shell *me = &w->host[h].s;
	if (me->pending == NO_WRITE)
		return;
	bool alone = me->policy == CORE_POLICY_SOLO && !stream_runs(w, h);
	me->acked |= peer_has_it;
	bool together =
	    me->acked && (me->policy == CORE_POLICY_PAIR || me->policy == CORE_POLICY_SOLO);
	bool ahead =
	    !alone && !together && !me->early && me->pending_seq && m_may_tell_ahead(&w->host[h]);
	if (!alone && !together && !ahead)
		return;
	unsigned write = me->pending;
	if (ahead)
		m_told_ahead(w, h, write);
	me->pending = NO_WRITE;
	me->acked = false;
	acknowledge(w, h, write);
}

static void push(struct m_world *w, unsigned to, uint8_t what, const struct core_msg *msg)
{
	struct m_host *peer = &w->host[to];
	if (peer->s.in_n == M_LINK) {
		w->beyond = "more than 6 things under way on the link";
		return;
	}
	struct m_item *item = &peer->in[peer->s.in_n++];
	memset(item, 0, offsetof(struct m_item, msg));
	item->what = what;
	item->live = true;
	if (msg)
		m_copy_msg(&item->msg, msg);
}

static void send_write(struct m_world *w, unsigned h, unsigned write, uint8_t seq)
{
	struct m_host *peer = &w->host[1 - h];
	if (!stream_runs(w, h) || !w->env.connected)
		return;
	push(w, 1 - h, M_WRITE, NULL);
	if (w->beyond)
		return;
	peer->in[peer->s.in_n - 1].write = (uint8_t)write;
	peer->in[peer->s.in_n - 1].seq = seq;
}

void m_guest_write(struct m_world *w, unsigned h)
{
	struct m_shell *me = &w->host[h].s;
	me->pending = w->env.next_write++;
	m_vm_writes(w, h);
	m_maps_write(w, h, me->pending);
	me->cache |= (uint8_t)(1u << me->pending);
	me->pending_seq = 0;
	if (me->stream == M_SOURCE) {
		me->pending_seq = me->next_seq++;
		send_write(w, h, me->pending, me->pending_seq);
	}
	m_settle_pending(w, h, false);
}

void m_set_policy(struct m_world *w, unsigned h, enum core_policy policy)
{
	struct m_host *me = &w->host[h];
	me->s.policy = (uint8_t)policy;
	if (policy == CORE_POLICY_READONLY && me->s.vm_opened && !w->env.disturbed)
		m_violate(w, "the role is given away under a running guest");
	me->s.vm_opened &= policy != CORE_POLICY_READONLY;
	if (policy == CORE_POLICY_FAILED || policy == CORE_POLICY_READONLY) {
		m_maps_under_way(w, h);
		me->s.resumable &= me->s.pending == NO_WRITE || !me->s.pending_seq;
		me->s.resumable &= !me->s.early;
		m_forget_early(&me->s);
		me->s.acked = false;
		me->s.pending = NO_WRITE; /* answered with an error, though it may be on the disk */
	}
	m_settle_pending(w, h, false);
	if (policy != CORE_POLICY_SOLO && policy != CORE_POLICY_PAIR)
		return;
	if (me->disk.standing != CORE_SOLO && me->disk.standing != CORE_PAIRED)
		m_violate(w, "S8: writes are let through on an outdated or incomplete copy");
	if (policy == CORE_POLICY_SOLO && me->disk.standing != CORE_SOLO)
		m_violate(w, "S5: goes alone before its solo era is durable");
	if (policy == CORE_POLICY_SOLO && (m_promised(w, h) & ~me->s.cache) && !w->env.excepted)
		m_violate(w, "S1: goes alone on a copy that lacks an acknowledged write");
}

/*
 * A power cut takes what was not flushed (or, by luck, nothing). An acknowledged write that was not
 * flushed is not promised any more once every host that had to hold it has lost power since. Giving
 * up one's copy in a resync is no power cut: then the source must keep the promise.
 */
void m_lose_cache(struct m_world *w, unsigned h, bool keep)
{
	struct m_host *me = &w->host[h];
	if (keep)
		me->s.durable = me->s.cache;
	w->env.hold[h] &= me->s.durable;
	m_both_lost(w, h);
	me->s.cache = me->s.durable;
}

void m_memory_write(struct m_world *w, unsigned h)
{
	struct m_shell *me = &w->host[h].s;
	me->cache |= me->memory;
	me->memory = 0;
}

/* What the disk says was in this worker's memory counts as lost with it: as after a power cut. */
void m_memory_lose(struct m_world *w, unsigned h)
{
	struct m_host *me = &w->host[h];
	bool named = memcmp(me->disk.boot_id, &me->core.config.incarnation, 8) == 0;
	me->s.memory = 0;
	me->s.semi = false;
	if (!named || me->disk.standing == CORE_SOLO)
		return;
	w->env.hold[h] &= me->s.cache;
	m_both_lost(w, h);
}

/* ---- stream ---------------------------------------------------------------------------------- */

void m_begin_stream(struct m_world *w, unsigned h, enum m_stream stream)
{
	struct m_shell *me = &w->host[h].s;
	me->stream = (uint8_t)stream;
	me->next_seq = me->applied_seq = 1;
	me->resumable = true;
	me->semi = me->ahead = false;
	m_forget_early(me);
	me->acked = false;
	me->named = 0;
	me->part = M_NOT_COPIED;
	me->pending_seq = 0; /* what waits lost its place: the resync brings it over */
	m_settle_pending(w, h, false);
}

void m_begin_target(struct m_world *w, unsigned h)
{
	struct m_host *me = &w->host[h];
	m_memory_write(w, h);
	m_overwritten(w, h);
	m_ahead_overwritten(w, h);
	if (m_acked(w) & ~w->host[1 - h].s.cache)
		m_violate(w, "S1: a copy is overwritten by one that lacks an acknowledged write");
	/* half overwritten is neither the old nor the new content: the worst is that all of it is
	 * gone */
	uint8_t keeps = (uint8_t)~m_maps_target(w, h);
	me->s.cache &= keeps;
	me->s.durable &= keeps;
	m_begin_stream(w, h, M_TARGET);
	me->s.flowing = w->env.connected;
}

void m_resume(struct m_world *w, unsigned h)
{
	struct m_shell *me = &w->host[h].s;
	if (me->stream == M_SOURCE && !me->resumable) {
		me->broken = true;
		return;
	}
	me->flowing = w->env.connected;
	if (me->early)
		send_write(w, h, (unsigned)__builtin_ctz(me->early), me->early_seq);
	if (me->stream == M_SOURCE && me->pending != NO_WRITE && me->pending_seq)
		send_write(w, h, me->pending, me->pending_seq);
}

bool m_carried(const struct m_host *me)
{
	return me->core.unproven && me->core.phase == CORE_INSYNC && me->s.flowing &&
	       m_drained(&me->s);
}

bool m_may_resync(const struct m_world *w, unsigned source)
{
	const struct m_host *from = &w->host[source], *to = &w->host[1 - source];
	return from->s.worker && to->s.worker && from->s.stream == M_SOURCE &&
	       to->s.stream == M_TARGET && from->s.flowing && to->s.flowing && w->env.connected &&
	       from->core.phase == CORE_SOURCE && !from->core.sync_done && to->s.in_n == 0 &&
	       to->s.ev_n == 0 && !from->s.waiting;
}

void m_resync_done(struct m_world *w, unsigned source)
{
	m_copy_all(w, source);
	m_step_type(w, source, CORE_EVENT_SYNC_DONE);
}

/* ---- link ------------------------------------------------------------------------------------ */

void m_link_send(struct m_world *w, unsigned h, const struct core_msg *msg)
{
	if (w->env.connected)
		push(w, 1 - h, M_MESSAGE, msg);
}

static void connection_ends(struct m_world *w)
{
	w->env.connected = false;
	for (unsigned h = 0; h < 2; h++)
		for (unsigned i = 0; i < w->host[h].s.in_n; i++)
			w->host[h].in[i].live = false;
}

void m_drop_connection(struct m_world *w)
{
	if (!w->env.connected)
		return;
	connection_ends(w);
	push(w, 0, M_DOWN, NULL);
	push(w, 1, M_DOWN, NULL);
}

void m_link_disable(struct m_world *w, unsigned h)
{
	struct m_shell *me = &w->host[h].s;
	me->link_enabled = false;
	/* what it said before is not taken for what it says when enabled anew */
	me->in_n = me->ev_n = 0;
	me->flowing = false;
	m_settle_pending(w, h, false);
	if (w->env.connected) {
		connection_ends(w);
		push(w, 1 - h, M_DOWN, NULL);
	}
}

bool m_may_connect(const struct m_world *w)
{
	const struct m_host *a = &w->host[0], *b = &w->host[1];
	return !w->env.connected && w->env.net_up && a->s.worker && b->s.worker &&
	       a->s.link_enabled && b->s.link_enabled && a->s.link_pairing == b->s.link_pairing &&
	       a->s.link_peer == b->core.config.incarnation &&
	       b->s.link_peer == a->core.config.incarnation;
}

void m_connect(struct m_world *w)
{
	w->env.connected = true;
	push(w, 0, M_UP, NULL);
	push(w, 1, M_UP, NULL);
}

static int down_at(const struct m_host *me)
{
	for (unsigned i = 0; i < me->s.in_n; i++)
		if (me->in[i].what == M_DOWN)
			return (int)i;
	return -1;
}

bool m_may_lose(const struct m_world *w, unsigned h)
{
	int at = down_at(&w->host[h]);
	return at > 0 && w->host[h].in[at - 1].what != M_UP;
}

static void take_out(struct m_item *item, uint8_t *n, unsigned at)
{
	for (unsigned i = at; i + 1 < *n; i++) {
		memcpy(&item[i], &item[i + 1], offsetof(struct m_item, msg));
		if (item[i].what == M_MESSAGE)
			m_copy_msg(&item[i].msg, &item[i + 1].msg);
	}
	(*n)--;
}

void m_lose(struct m_world *w, unsigned h)
{
	take_out(w->host[h].in, &w->host[h].s.in_n, (unsigned)down_at(&w->host[h]) - 1);
}

bool m_may_overtake(const struct m_host *me)
{
	return me->s.in_n >= 2 && me->in[0].what == M_WRITE && me->in[1].what == M_MESSAGE &&
	       me->in[1].msg.type == CORE_MSG_MOVE;
}

void m_overtake(struct m_host *me)
{
	struct m_item write = me->in[0];
	me->in[0] = me->in[1];
	me->in[1] = write;
}

static void take_write(struct m_world *w, unsigned h, const struct m_item *item)
{
	struct m_shell *me = &w->host[h].s, *peer = &w->host[1 - h].s;
	if (me->stream != M_TARGET)
		return;
	if (item->seq > me->applied_seq) {
		me->broken = true;
		return;
	}
	if (item->seq == me->applied_seq) { /* else it was applied before */
		me->applied_seq++;
		m_maps_touch(w, h, item->write);
		*(me->semi ? &me->memory : &me->cache) |= (uint8_t)(1u << item->write);
		m_caught_up(w, h, item->write);
	}
	if (!w->env.connected || !item->live || !me->flowing || !peer->flowing)
		return;
	if (m_confirm_early(peer, item))
		m_settle_pending(w, 1 - h, false);
	else if (peer->pending == item->write && peer->pending_seq == item->seq)
		m_settle_pending(w, 1 - h, true);
}

static void decide(struct m_world *w, unsigned h, const struct m_item *item)
{
	struct core_event e;
	memset(&e, 0, sizeof e);
	if (item->what == M_MESSAGE) {
		e.type = CORE_EVENT_LINK_MSG;
		e.u.msg.msg = item->msg;
	} else {
		e.type = item->what == M_UP ? CORE_EVENT_LINK_UP : CORE_EVENT_LINK_DOWN;
	}
	m_step(w, h, &e);
}

/* The data path takes its part at once; what is the core's waits while the disk keeps it
 * waiting. */
void m_take_link(struct m_world *w, unsigned h)
{
	static struct m_item item;
	struct m_host *me = &w->host[h];
	bool old = !me->s.waiting && me->s.ev_n > 0;
	struct m_item *from = old ? me->ev : me->in;
	memcpy(&item, from, offsetof(struct m_item, msg));
	if (item.what == M_MESSAGE)
		m_copy_msg(&item.msg, &from->msg);
	take_out(from, old ? &me->s.ev_n : &me->s.in_n, 0);
	if (item.what == M_DOWN && !old) {
		me->s.flowing = false;
		m_settle_pending(w, h, false);
	}
	if (item.what == M_WRITE)
		take_write(w, h, &item);
	else if (!me->s.waiting)
		decide(w, h, &item);
	else if (me->s.ev_n < M_LINK)
		me->ev[me->s.ev_n++] = item;
	else
		w->beyond = "too many link events behind a slow disk";
}

/* ---- rules of every state -------------------------------------------------------------------- */

/* Can host h acknowledge a write of its guest now, with what is there now? */
static bool acknowledges(const struct m_world *w, unsigned h)
{
	const struct m_shell *me = &w->host[h].s, *peer = &w->host[1 - h].s;
	if (!me->worker)
		return false;
	if (me->policy == CORE_POLICY_SOLO || m_may_tell_ahead(&w->host[h]))
		return true;
	return me->policy == CORE_POLICY_PAIR && me->stream == M_SOURCE && me->flowing &&
	       peer->worker && peer->flowing && peer->stream == M_TARGET && w->env.connected;
}

static bool idle(const struct m_host *me)
{
	return me->s.worker && !me->s.waiting && me->s.ev_n == 0 && me->s.in_n == 0 &&
	       !me->s.broken;
}

static void check_ends(struct m_world *w)
{
	const struct m_host *a = &w->host[0], *b = &w->host[1];
	if (!w->env.connected || !idle(a) || !idle(b))
		return;
	enum core_phase p = a->core.phase, q = b->core.phase;
	bool insync = p == CORE_INSYNC && q == CORE_INSYNC;
	if (!insync && !(p == CORE_SOURCE && q == CORE_TARGET) &&
	    !(p == CORE_TARGET && q == CORE_SOURCE))
		m_violate(w, "the two ends of the link take it for different things");
	if (insync && m_drained(&a->s) && m_drained(&b->s) &&
	    (a->s.cache | a->s.memory) != (b->s.cache | b->s.memory))
		m_violate(w, "S1: two hosts in sync hold different data");
}

void m_check(struct m_world *w)
{
	if (acknowledges(w, 0) && acknowledges(w, 1) && !w->env.excepted && !w->env.split.apart)
		m_violate(w, "S6: both hosts acknowledge writes");
	check_ends(w);
	m_vm_check(w);
	for (unsigned h = 0; h < 2; h++) {
		const struct core_state *s = &w->host[h].core;
		m_guard_check(w, h);
		if (!w->host[h].s.worker)
			continue;
		if (s->d.log.count > M_ERAS)
			w->beyond = "more eras than are followed";
	}
}
