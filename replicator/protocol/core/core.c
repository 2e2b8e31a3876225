// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The entry points of the core, and the helpers that append actions. core_step() first checks the
 * lease, then passes the event to its handler, and then lets each part of the state machine
 * advance.
 */
#include "protocol/core/core.h"

#include <assert.h>
#include <string.h>

#include "protocol/core/eralog.h"
#include "protocol/core/internal.h"

struct core_action *act(struct step *x, enum core_action_type type)
{
	assert(x->out->count < CORE_ACTIONS_MAX);
	struct core_action *a = &x->out->action[x->out->count++];
	memset(a, 0, sizeof *a);
	a->type = type;
	return a;
}

void act_persist(struct step *x)
{
	struct core_durable *d = &act(x, CORE_ACTION_PERSIST)->u.durable;
	*d = x->s->d;
	if (x->s->flawed)
		d->standing = CORE_SYNCING; /* so that the flaw survives a restart */
}

void drop_map(struct step *x)
{
	x->s->maps_given_up = false;
	x->s->d.map_base = 0;
	act_persist(x);
}

void give_up_maps(struct step *x)
{
	if (x->s->maps_given_up)
		drop_map(x);
}

void act_cpg(struct step *x, enum core_msg_type type, uint64_t pairing, uint64_t request)
{
	struct core_msg *m = &act(x, CORE_ACTION_CPG_SEND)->u.msg;
	m->type = type;
	m->pairing = pairing;
	m->request = request;
}

void act_link_msg(struct step *x, enum core_msg_type type)
{
	struct core_msg *m = &act(x, CORE_ACTION_LINK_SEND)->u.msg;
	m->type = type;
	m->pairing = x->s->pairing;
}

void act_link_log(struct step *x, enum core_msg_type type)
{
	act_link_msg(x, type);
	x->out->action[x->out->count - 1].u.msg.u.log = x->s->d.log;
}

void act_reply(struct step *x, enum core_event_type request, int rc, enum core_reason reason)
{
	struct core_action *a = act(x, CORE_ACTION_REPLY);
	a->u.reply.request = request;
	a->u.reply.rc = rc;
	a->u.reply.reason = reason;
}

void act_log_reason(struct step *x, enum core_reason reason)
{
	act(x, CORE_ACTION_LOG)->u.log_reason = reason;
}

uint64_t draw_random(struct step *x)
{
	/* splitmix64: distinct numbers from the one that came with the event */
	uint64_t z = x->e->rnd + ++x->used_rnd * 0x9e3779b97f4a7c15ull;
	z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9ull;
	z = (z ^ (z >> 27)) * 0x94d049bb133111ebull;
	z ^= z >> 31;
	return z ? z : 1;
}

unsigned peer_slot(const struct core_state *s)
{
	return 1 - s->config.slot;
}

void core_init(struct core_state *s, const struct core_config *config,
	       const struct core_durable *durable)
{
	memset(s, 0, sizeof *s);
	s->config = *config;
	s->d = *durable;
	s->phase = CORE_APART;
	s->role = CORE_SECONDARY;
	s->policy = CORE_POLICY_READONLY;
	s->maps_given_up = !(config->keeps_maps && config->has_map) && s->d.map_base;
	if (s->maps_given_up)
		s->d.map_base = 0;
}

static void on_master_lost(struct step *x)
{
	struct core_state *s = x->s;
	/*
	 * This host has lost its place in CPG's total order, and with it the token (TRAPS 9). A
	 * running pair keeps mirroring over the data link for as long as the lease or the peer's
	 * promise lasts.
	 */
	s->attached = false;
	s->quorate = s->peer_member = false;
	s->peer_master = 0;
	take_unless_there(x, CORE_TRANSITION_UNCERTAIN_MASTER);
	s->fence.known = false;
	s->stage = CORE_S_EVIDENCE;
	memset(&s->theirs, 0, sizeof s->theirs);
	memset(&s->mine, 0, sizeof s->mine);
	s->mine_delivered = false;
	if (s->phase != CORE_INSYNC && s->phase != CORE_APART)
		session_apart(x);
	act_log_reason(x, CORE_REASON_MASTER_LOST);
}

static void on_group(struct step *x)
{
	struct core_state *s = x->s;
	if (x->e->u.group.how == CORE_JOINED) {
		s->peer_master = x->e->u.group.member;
		s->peer_since_ns = x->now;
		s->peer_dropped = false;
		handshake_changed(x);
		return;
	}
	if (x->e->u.group.member != s->peer_master)
		return; /* an old incarnation; its successor is here already (TRAPS 8) */
	s->peer_master = 0;
	s->peer_dropped = x->e->u.group.how == CORE_LEFT_NODEDOWN;
	memset(&s->theirs, 0, sizeof s->theirs);
	s->verdict = CORE_REASON_NONE;
	if (s->pair_master == x->e->u.group.member)
		gate_on_peer_gone(x, x->e->u.group.how);
	else if (s->phase == CORE_LINKING)
		session_apart(x);
}

static void on_unit_down(struct step *x)
{
	struct core_state *s = x->s;
	if (x->e->u.incarnation == s->theirs.incarnation) {
		memset(&s->theirs, 0, sizeof s->theirs);
		s->verdict = CORE_REASON_NONE;
	}
	if (s->pairing && x->e->u.incarnation == s->pair_incarnation) {
		s->procdown = !s->split;
		s->promised_until_ns = 0; /* the worker that relied on it has ended */
		act_log_reason(x, CORE_REASON_PEER_GONE_UNIT);
		if (s->phase != CORE_APART)
			session_apart(x);
	}
}

static void on_msg(struct step *x)
{
	const struct core_msg *msg = &x->e->u.msg.msg;
	bool own = x->e->u.msg.own;
	if (!own && x->e->u.msg.sender != x->s->peer_master)
		return; /* from a master that has left, or not joined, in this membership */
	if (msg->type == CORE_MSG_HELLO)
		handshake_on_hello(x, own, x->e->u.msg.sender, &msg->u.hello);
	else if (msg->type == CORE_MSG_LEAVE)
		request_on_leave(x, own, msg->pairing);
	else
		gate_on_msg(x, own, msg);
}

static void renew(struct core_state *s, uint64_t sent_ns)
{
	uint64_t end = sent_ns + lease_own_ns(lease_ms_in_use(s));
	if (s->attached && s->quorate && end > s->lease_end_ns)
		s->lease_end_ns = end;
}

bool core_prove(struct core_state *s, uint64_t sent_ns)
{
	if (!s->attached || !s->quorate || sent_ns >= s->lease_end_ns)
		return false;
	renew(s, sent_ns);
	return true;
}

bool core_holds_proofs(const struct core_event *e)
{
	return e->type == CORE_EVENT_MASTER_LOST ||
	       (e->type == CORE_EVENT_QUORUM && !e->u.quorum.quorate);
}

static void on_disk_failed(struct step *x)
{
	struct core_state *s = x->s;
	if (s->disk_failed)
		return;
	s->disk_failed = true;
	act_log_reason(x, CORE_REASON_DISK_FAILED);
	/* A promotion in progress has written nothing yet, so it is simply refused. */
	if (s->role == CORE_PROMOTING)
		take(x, CORE_TRANSITION_PROMOTION_GIVEN_UP);
	if (s->role == CORE_SECONDARY && s->d.standing == CORE_PAIRED && s->pairing &&
	    s->attached) {
		/* Consent without being asked, so that the primary need not wait for fencing. */
		uint64_t pairing = s->pairing;
		become_outdated(x, CORE_TRANSITION_OUTDATED_BY_DISK, CORE_REASON_DISK_FAILED);
		act_cpg(x, CORE_MSG_OUTDATED, pairing, 0);
	} else if (s->role != CORE_SECONDARY) {
		fail_writes(x, CORE_REASON_DISK_FAILED);
	}
}

static void dispatch(struct step *x)
{
	struct core_state *s = x->s;
	switch (x->e->type) {
	case CORE_EVENT_TICK:
		break;
	case CORE_EVENT_ATTACHED:
		s->attached = true;
		s->attached_ns = x->now;
		if (s->vm_down_due)
			vm_down(x);
		break;
	case CORE_EVENT_MASTER_LOST:
		on_master_lost(x);
		break;
	case CORE_EVENT_QUORUM:
		s->quorate = x->e->u.quorum.quorate;
		s->peer_member = x->e->u.quorum.peer_member;
		s->peer_dropped = false;
		break;
	case CORE_EVENT_GROUP:
		on_group(x);
		break;
	case CORE_EVENT_UNIT_DOWN:
		on_unit_down(x);
		break;
	case CORE_EVENT_MSG:
		on_msg(x);
		break;
	case CORE_EVENT_PROOF:
		renew(s, x->e->u.sent_ns);
		break;
	case CORE_EVENT_FENCE:
		s->fence.read_ns = x->e->u.fence.read_ns;
		s->fence.record = x->e->u.fence.record;
		s->fence.known = x->e->u.fence.known;
		s->fence.pending = x->e->u.fence.pending;
		break;
	case CORE_EVENT_LINK_UP:
		session_on_link_up(x);
		break;
	case CORE_EVENT_LINK_DOWN:
		session_on_link_down(x);
		break;
	case CORE_EVENT_LINK_MSG:
		if (!mode_on_msg(x, &x->e->u.msg.msg))
			session_on_link_msg(x, &x->e->u.msg.msg);
		break;
	case CORE_EVENT_SYNC_DONE:
		s->sync_done = s->phase == CORE_SOURCE;
		break;
	case CORE_EVENT_CARRIED:
		if (s->phase == CORE_INSYNC)
			s->unproven = false;
		break;
	case CORE_EVENT_STREAM_BROKEN:
		session_on_stream_broken(x);
		break;
	case CORE_EVENT_DISK_FAILED:
		on_disk_failed(x);
		break;
	case CORE_EVENT_LACKS:
		flaw_give_up(x, CORE_REASON_LACKS_WRITE);
		break;
	case CORE_EVENT_FLAWED:
		flaw_found(x);
		break;
	case CORE_EVENT_REPAIRED:
		flaw_repaired(x);
		break;
	case CORE_EVENT_MODE:
		mode_on_file(x);
		break;
	case CORE_EVENT_DRAINED:
		request_on_drained(x);
		break;
	case CORE_EVENT_MOVE:
		move_on_request(x);
		break;
	case CORE_EVENT_MOVE_END:
		move_end(x);
		break;
	case CORE_EVENT_CLOSED:
		move_on_closed(x);
		break;
	case CORE_EVENT_OPEN:
		move_on_open(x);
		break;
	case CORE_EVENT_PAUSE_FAILED:
		pause_on_failed(x);
		break;
	case CORE_EVENT_PROMOTE:
	case CORE_EVENT_DEMOTE:
	case CORE_EVENT_STOP:
	case CORE_EVENT_FAIL_HELD:
	case CORE_EVENT_FORCE:
	case CORE_EVENT_UNDO:
		request_on(x);
		break;
	}
}

void core_step(struct core_state *s, const struct core_event *e, struct core_out *out)
{
	struct step x = {.s = s, .e = e, .out = out, .now = e->now_ns};
	out->count = out->taken_count = 0;
	if (s->exited)
		return;
	/* The lease is checked before every decision (docs/internals/PROTOCOL.md). */
	gate_lease(&x);
	flaw_guard(&x);
	dispatch(&x);
	session_advance(&x);
	request_advance(&x);
	gate_advance(&x);
	promise_advance(&x);
	mode_advance(&x);
	handshake_advance(&x);
	move_advance(&x);
	pause_advance(&x);
}
