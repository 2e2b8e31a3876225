// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The handshake that pairs two hosts. Each host sends a hello with a nonce that identifies exactly
 * its content. When a host receives a hello that echoes its own nonce, each has the other's state
 * as of one moment, in one quorate membership and with no fence pending. The pairing's id is
 * derived from the two nonces, so both know it without another message. From the two hellos, both
 * derive the same verdict on whose copy is kept.
 */
#include <string.h>

#include "protocol/core/eralog.h"
#include "protocol/core/internal.h"

enum verdict { V_RESUME, V_SELF, V_PEER, V_NONE };

/*
 * The writes have survived if the memory that the metadata names still exists, or if a clean stop
 * has flushed them. In mode async, the last writer's copy counts (docs/internals/PROTOCOL.md).
 */
bool cache_survived(const struct core_state *s)
{
	uint8_t flushed[sizeof s->d.boot_id];
	memset(flushed, CORE_BOOT_FLUSHED, sizeof flushed);
	if (memcmp(s->d.boot_id, flushed, sizeof flushed) == 0)
		return true;
	return mode_memory_survived(s);
}

static bool resumable(const struct core_state *s)
{
	/*
	 * The stream also counts as resumable while it is being resumed, because the content of a
	 * hello must not change until the peer has received it.
	 */
	bool apart = s->phase == CORE_APART || (s->phase == CORE_LINKING && s->resuming);
	return s->certain && s->d.standing == CORE_PAIRED && s->pairing && !s->consent &&
	       !s->procdown && apart && !s->failed && !s->forgot;
}

static uint64_t mix(uint64_t a, uint64_t b)
{
	uint64_t z = a * 0x9e3779b97f4a7c15ull ^ (b + 0x7f4a7c15ull) * 0xbf58476d1ce4e5b9ull;
	z ^= z >> 32;
	return z ? z : 1;
}

static void fill_hello(const struct core_state *s, struct core_hello *h)
{
	memcpy(h->unit_id, s->d.unit_id, sizeof h->unit_id);
	h->incarnation = s->config.incarnation;
	h->pairing = resumable(s) ? s->pairing : 0;
	h->standing = s->d.standing;
	h->role = s->role;
	h->certain = s->certain;
	h->survived = cache_survived(s);
	h->map_base = s->d.map_base;
	h->lease_ms = s->config.lease_ms;
	h->port = s->config.port;
	h->log = s->d.log;
}

/*
 * Hosts pair only within one quorate membership, with no fence of either host pending, and once
 * quorum is proven: without a lease, the pairing would end uncertain. handshake_advance() sends no
 * hello until the fencer has been queried since the peer's arrival, and nothing is agreed without a
 * hello from this host.
 */
static bool may_pair(const struct core_state *s, uint64_t now)
{
	return s->attached && s->quorate && s->peer_member && s->peer_master && s->fence.known &&
	       !s->fence.pending && !s->disk_failed && !s->leave_sent && now < s->lease_end_ns;
}

static bool wants_pair(const struct core_state *s)
{
	return s->phase == CORE_APART || s->phase == CORE_LINKING ||
	       (s->phase == CORE_INSYNC && !s->certain);
}

static void send_hello(struct step *x)
{
	struct core_state *s = x->s;
	struct core_hello now = {};
	fill_hello(s, &now);
	now.nonce = s->mine.nonce;
	if (!now.nonce)
		now.nonce = draw_random(x);
	now.echo = s->theirs.nonce;
	s->mine = now;
	struct core_msg *m = &act(x, CORE_ACTION_CPG_SEND)->u.msg;
	m->type = CORE_MSG_HELLO;
	m->u.hello = now;
}

void handshake_changed(struct step *x)
{
	struct core_state *s = x->s;
	memset(&s->mine, 0, sizeof s->mine);
	s->mine_delivered = false;
	s->verdict = CORE_REASON_NONE;
	if (s->phase == CORE_LINKING)
		session_apart(x);
}

/*
 * Chooses the source if the era logs do not decide it, and neither host is solo or syncing
 * (docs/internals/PROTOCOL.md, TRAPS 13).
 */
static enum verdict by_cache(unsigned self, const struct core_hello *me,
			     const struct core_hello *peer)
{
	if (me->survived != peer->survived)
		return me->survived ? V_SELF : V_PEER;
	if (me->standing != peer->standing) /* paired knows more than outdated */
		return me->standing > peer->standing ? V_SELF : V_PEER;
	/* Nothing was written in later eras that only one host has. */
	const struct core_era *last = core_eralog_common(&me->log, &peer->log);
	return last && last->writer == self ? V_SELF : V_PEER;
}

static enum verdict only_if_complete(bool self, const struct core_hello *source,
				     const struct core_hello *target, enum core_reason *why)
{
	if (source->standing == CORE_SYNCING)
		*why = CORE_REASON_NO_COMPLETE_COPY;
	else if (target->standing == CORE_SOLO)
		*why = CORE_REASON_DIVERGED;
	else
		return self ? V_SELF : V_PEER;
	return V_NONE;
}

static enum verdict equal_logs(unsigned self, const struct core_hello *me,
			       const struct core_hello *peer, enum core_reason *why)
{
	if (me->standing == CORE_SOLO || peer->standing == CORE_SOLO)
		return me->standing == CORE_SOLO ? V_SELF : V_PEER;
	if (me->standing == CORE_SYNCING && peer->standing == CORE_SYNCING) {
		*why = CORE_REASON_NO_COMPLETE_COPY;
		return V_NONE;
	}
	if (me->standing == CORE_SYNCING || peer->standing == CORE_SYNCING)
		return me->standing == CORE_SYNCING ? V_PEER : V_SELF;
	return by_cache(self, me, peer);
}

/*
 * A disk that was rolled back is never a source. If it may have been written to since, the operator
 * decides.
 */
static enum verdict rolled_back(bool mine, const struct core_hello *me,
				const struct core_hello *peer, enum core_reason *why)
{
	const struct core_hello *old = mine ? me : peer;
	if (old->standing == CORE_SOLO) {
		*why = CORE_REASON_ROLLED_BACK;
		return V_NONE;
	}
	if (mine)
		return only_if_complete(false, peer, me, why);
	return only_if_complete(true, me, peer, why);
}

static bool same_unit(const struct core_hello *a, const struct core_hello *b)
{
	static const uint8_t none[16];
	return memcmp(a->unit_id, b->unit_id, 16) == 0 || memcmp(a->unit_id, none, 16) == 0 ||
	       memcmp(b->unit_id, none, 16) == 0;
}

/* Decides whose data both hosts keep. It is symmetric: the peer derives the matching verdict. */
static enum verdict judge(unsigned self, const struct core_hello *me, const struct core_hello *peer,
			  enum core_reason *why)
{
	*why = CORE_REASON_NONE;
	if (!same_unit(me, peer)) {
		*why = CORE_REASON_UNRELATED;
		return V_NONE;
	}
	if (me->pairing && me->pairing == peer->pairing)
		return V_RESUME;
	bool old_here = core_eralog_rolled_back(&me->log, &peer->log, self);
	bool old_there = core_eralog_rolled_back(&peer->log, &me->log, 1 - self);
	if (old_here != old_there)
		return rolled_back(old_here, me, peer, why);
	if (me->standing == CORE_SOLO && peer->standing == CORE_SOLO) {
		*why = CORE_REASON_DIVERGED;
		return V_NONE;
	}
	switch (core_eralog_compare(&me->log, &peer->log)) {
	case CORE_A_AHEAD:
	case CORE_B_BLANK:
		return only_if_complete(true, me, peer, why);
	case CORE_B_AHEAD:
	case CORE_A_BLANK:
		return only_if_complete(false, peer, me, why);
	case CORE_SAME:
		return equal_logs(self, me, peer, why);
	case CORE_BOTH_BLANK:
		*why = CORE_REASON_BOTH_BLANK;
		return V_NONE;
	case CORE_UNRELATED:
		*why = CORE_REASON_UNRELATED;
		return V_NONE;
	case CORE_FORK:
		break;
	}
	*why = CORE_REASON_DIVERGED;
	return V_NONE;
}

/* A new, empty second host learns which unit it belongs to from the first peer it meets. */
static void adopt_unit(struct core_state *s)
{
	static const uint8_t none[16];
	if (!s->sender && memcmp(s->d.unit_id, none, sizeof none) == 0)
		memcpy(s->d.unit_id, s->theirs.unit_id, sizeof s->d.unit_id);
}

/*
 * A fork is recorded on disk, because neither the peer's absence nor a restart of this host
 * resolves it. The peer's branch may hold the last acknowledged writes (S8, S9).
 */
static void note_fork(struct step *x, enum core_reason why)
{
	struct core_state *s = x->s;
	bool fork = why == CORE_REASON_DIVERGED || why == CORE_REASON_UNRELATED ||
		    why == CORE_REASON_ROLLED_BACK;
	s->fork = fork ? why : CORE_REASON_NONE;
	if (s->d.fork == fork)
		return;
	s->d.fork = fork;
	act_persist(x);
}

/*
 * A resync may skip data only if both hosts' maps cover it since the same moment. Equal eras alone
 * do not prove that (TRAPS 12, 21).
 */
static enum core_scope scope_of(const struct core_state *s)
{
	bool old = core_eralog_rolled_back(&s->mine.log, &s->theirs.log, s->config.slot) ||
		   core_eralog_rolled_back(&s->theirs.log, &s->mine.log, peer_slot(s));
	bool covered =
	    s->config.keeps_maps && s->mine.map_base && s->mine.map_base == s->theirs.map_base;
	return covered && !old ? CORE_SCOPE_MAPS : CORE_SCOPE_ALL;
}

/*
 * Returns true if the VM runs on the copy being discarded, and stops the VM if that is here. Its
 * host sends a new hello once it is demoted. Before that, each link would be closed again at once.
 */
static bool target_runs(struct step *x, enum verdict v)
{
	struct core_state *s = x->s;
	if (v == V_SELF)
		return s->theirs.role != CORE_SECONDARY;
	if (v != V_PEER || s->mine.role == CORE_SECONDARY)
		return false;
	if (s->role == CORE_PROMOTING) {
		take(x, CORE_TRANSITION_PROMOTION_GIVEN_UP); /* nothing was written yet */
	} else if (s->role != CORE_SECONDARY && !s->failed) {
		fail_writes(x, CORE_REASON_OUTDATED);
		vm_down(x);
	}
	return true;
}

/* Makes the pairing, if the verdict allows it, once each host has received the other's hello. */
static void agree(struct step *x)
{
	struct core_state *s = x->s;
	enum core_reason why;
	enum verdict v = judge(s->config.slot, &s->mine, &s->theirs, &why);
	note_fork(x, why);
	if (target_runs(x, v)) {
		v = V_NONE;
		why = CORE_REASON_TARGET_RUNS;
	}
	if (v == V_NONE) {
		if (s->verdict != why)
			act_log_reason(x, why);
		s->verdict = why;
		return;
	}
	if (s->phase == CORE_INSYNC) {
		/*
		 * This host is no longer certain, so this pairing replaces the old one. The new id
		 * is derived from our hello, which session_apart() would discard.
		 */
		struct core_hello mine = s->mine;
		session_apart(x);
		s->mine = mine;
		s->mine_delivered = true;
	}
	const struct core_hello *low = s->config.slot == 0 ? &s->mine : &s->theirs;
	const struct core_hello *high = s->config.slot == 0 ? &s->theirs : &s->mine;
	s->resuming = v == V_RESUME;
	if (!s->resuming) {
		s->pairing = mix(low->nonce, high->nonce);
		s->pair_incarnation = s->theirs.incarnation;
		s->pair_fence = s->fence.record;
		/* The promising worker may have ended, and this host has a lease now. */
		s->promise_end_ns = 0;
		s->sender = v == V_SELF;
		s->scope = scope_of(s);
		adopt_unit(s);
		gate_forget(s);
		s->forgot = true;	   /* until the new stream begins */
		s->lost_since_ns = x->now; /* the link gets its time before OUTDATE is sent */
		s->unproven = false;
	}
	s->split = false; /* both hosts have reported their state in this membership */
	s->pair_master = s->peer_master;
	s->pair_nonce = s->theirs.nonce;
	s->pair_port = s->theirs.port;
	s->pair_lease_ms =
	    s->theirs.lease_ms > s->config.lease_ms ? s->theirs.lease_ms : s->config.lease_ms;
	act_log_reason(x, CORE_REASON_PEER_SEEN);
	take(x, CORE_TRANSITION_AGREED);
	struct core_action *a = act(x, CORE_ACTION_LINK_ENABLE);
	a->u.link.pairing = s->pairing;
	a->u.link.peer_incarnation = s->pair_incarnation;
	a->u.link.peer_port = s->pair_port;
}

static bool heard_each_other(const struct core_state *s)
{
	return s->mine.nonce && s->mine_delivered && s->theirs.echo == s->mine.nonce;
}

bool peer_sent_new_hello(const struct core_state *s)
{
	return s->theirs.nonce && s->theirs.nonce != s->pair_nonce;
}

static bool in_use(const struct core_state *s)
{
	/*
	 * A late hello from the same peer does not disturb a working pairing. But a peer that sends
	 * a new hello no longer waits for the lost link.
	 */
	return s->phase != CORE_APART && s->theirs.incarnation == s->pair_incarnation &&
	       s->phase != CORE_LINKING && !(s->phase == CORE_LOST && peer_sent_new_hello(s)) &&
	       !(s->phase == CORE_INSYNC && !s->certain) && s->theirs.certain;
}

/*
 * Marks this copy as outdated if the peer's log shows that the peer has continued alone, or that
 * our disk was rolled back. That happens at once, whether or not a pairing follows.
 */
static void see_log(struct step *x, const struct core_eralog *log)
{
	struct core_state *s = x->s;
	bool tail_here = mode_ahead(s) && core_eralog_tail_of(&s->d.log, log) == s->config.slot;
	if (core_eralog_rolled_back(&s->d.log, log, s->config.slot))
		become_outdated(x, CORE_TRANSITION_OUTDATED_BY_ROLLBACK, CORE_REASON_ROLLED_BACK);
	else if (core_eralog_compare(&s->d.log, log) == CORE_B_AHEAD)
		become_outdated(x, CORE_TRANSITION_OUTDATED_BY_SIGHT, CORE_REASON_SAW_SOLO);
	if (tail_here)
		act_log_reason(x, CORE_REASON_TAIL_HERE);
}

void handshake_on_hello(struct step *x, bool own, [[maybe_unused]] uint64_t sender,
			const struct core_hello *hello)
{
	struct core_state *s = x->s;
	if (own) {
		if (hello->nonce == s->mine.nonce)
			s->mine_delivered = true;
		return;
	}
	bool is_new_hello = hello->nonce != s->theirs.nonce;
	s->theirs = *hello;
	if (s->d.standing == CORE_PAIRED &&
	    memcmp(hello->unit_id, s->d.unit_id, sizeof hello->unit_id) == 0)
		see_log(x, &hello->log);
	if (in_use(s) && hello->incarnation == s->pair_incarnation)
		return;
	if (s->phase == CORE_LINKING && !is_new_hello)
		return;
	if (s->phase == CORE_LINKING || (s->phase != CORE_APART && s->phase != CORE_INSYNC) ||
	    (s->phase == CORE_INSYNC && !hello->certain && s->certain))
		session_apart(x); /* the peer starts over, so the agreement is void */
	if (heard_each_other(s) && may_pair(s, x->now) && wants_pair(s))
		agree(x);
}

void handshake_advance(struct step *x)
{
	struct core_state *s = x->s;
	if (!s->attached || !s->peer_master)
		return;
	if (s->phase == CORE_LOST && !s->certain)
		session_apart(x); /* the link alone cannot make this host certain again */
	if (!wants_pair(s))
		return;
	if (!s->fence.known || s->fence.read_ns < s->peer_since_ns) {
		if (x->e->type == CORE_EVENT_TICK || x->e->type == CORE_EVENT_GROUP)
			act(x, CORE_ACTION_ASK_FENCE);
		return;
	}
	if (!may_pair(s, x->now))
		return;
	/* If our hello is out of date, a new one is sent with another nonce. */
	struct core_hello now = {};
	fill_hello(s, &now);
	now.nonce = s->mine.nonce;
	now.echo = s->mine.echo;
	/* NOLINTNEXTLINE(bugprone-suspicious-memory-comparison): both are zeroed */
	if (s->mine.nonce && s->phase != CORE_LINKING && memcmp(&now, &s->mine, sizeof now) != 0)
		handshake_changed(x);
	if (!s->mine.nonce || (s->theirs.nonce && s->mine.echo != s->theirs.nonce))
		send_hello(x);
	/* The peer's answer may have come while we were not allowed to pair. */
	else if (s->phase != CORE_LINKING && heard_each_other(s))
		agree(x);
}
