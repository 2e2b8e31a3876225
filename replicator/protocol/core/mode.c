// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Negotiates the mode of a pair, which is the stricter of the modes in the two unit files. It is
 * agreed with each pair era, and again when a file changes.
 *
 * In mode semi, only the receiving host may acknowledge a write that is still in its memory, and
 * only after it has recorded on disk that this memory counts.
 *
 * In mode async, a write is acknowledged before the other host has it, once both disks record the
 * mode.
 *
 * Mode flush does that too, but only for writes that the guest will flush. No disk needs to record
 * that mode, because a guest relies on no unflushed write after a crash.
 */
#include <string.h>

#include "protocol/core/eralog.h"
#include "protocol/core/internal.h"

/*
 * Converts the mode in a message. PAIR and ERA carry the mode of the sender's unit file, PAIRED and
 * ERA_OK the agreed one. An unknown mode counts as sync.
 */
static enum vt_mode known(uint64_t mode)
{
	return mode < VT_MODES ? (enum vt_mode)mode : VT_SYNC;
}

static enum vt_mode stricter(const struct core_state *s, uint64_t theirs)
{
	/* Mode flush is neither stricter nor weaker than semi or async, so it needs both files. */
	if ((known(theirs) == VT_FLUSH) != (s->config.mode == VT_FLUSH))
		return VT_SYNC;
	return known(theirs) < s->config.mode ? known(theirs) : s->config.mode;
}

/* Writes the id of the page cache, which lasts as long as the boot, or of this process. */
static void memory_id(const struct core_state *s, bool process, uint8_t id[16])
{
	memcpy(id, s->config.boot_id, 16);
	if (!process)
		return;
	memcpy(id, &s->config.incarnation, 8);
	memset(id + 8, 0x5e, 8);
}

bool core_may_lack(const struct core_state *s)
{
	return s->d.standing == CORE_PAIRED && tail_flag(s, CORE_TRANSITION_SOLO_BY_FENCE) != 0;
}

/* The peer continues alone only after this host's lease, or its own promise, has ended. */
uint64_t core_ahead_until(const struct core_state *s)
{
	uint64_t lease_ns = s->certain ? s->lease_end_ns : 0;
	if (!core_lags(s->pair_mode))
		return 0;
	return lease_ns > s->promise_end_ns ? lease_ns : s->promise_end_ns;
}

enum core_reason core_stricter_reason(enum vt_mode wanted)
{
	if (wanted == VT_FLUSH)
		return CORE_REASON_MODE_NOT_FLUSH;
	return wanted == VT_ASYNC ? CORE_REASON_MODE_NOT_ASYNC : CORE_REASON_MODE_STRICTER;
}

void mode_note_memory(struct core_state *s)
{
	memory_id(s, s->in_memory, s->d.boot_id);
	if (s->pair_mode == VT_ASYNC)
		memset(s->d.boot_id + 8, CORE_BOOT_AHEAD, 8);
}

bool core_ran_ahead(const struct core_durable *d)
{
	uint8_t ahead[8];
	memset(ahead, CORE_BOOT_AHEAD, sizeof ahead);
	return memcmp(d->boot_id + 8, ahead, sizeof ahead) == 0;
}

bool mode_ahead(const struct core_state *s)
{
	return core_ran_ahead(&s->d);
}

bool mode_has_tail(const struct core_state *s)
{
	return mode_ahead(s) || s->pair_mode == VT_FLUSH;
}

bool mode_memory_survived(const struct core_state *s)
{
	uint8_t boot[16], process[16];
	/*
	 * In mode async, the last writer's flushed data is the newest, even if its cache is lost.
	 */
	if (mode_ahead(s))
		return core_eralog_last_writer(&s->d.log) == s->config.slot ||
		       memcmp(s->d.boot_id, s->config.boot_id, 8) == 0;
	memory_id(s, false, boot);
	memory_id(s, true, process);
	return memcmp(s->d.boot_id, boot, 16) == 0 || memcmp(s->d.boot_id, process, 16) == 0;
}

void mode_written(struct step *x)
{
	if (!x->s->in_memory)
		return;
	x->s->in_memory = false;
	mode_note_memory(x->s);
	act_persist(x);
}

void mode_put_in_msg(struct step *x)
{
	x->out->action[x->out->count - 1].u.msg.request = x->s->config.mode;
	x->s->mode_asked = true;
}

static void log_if_stricter(struct step *x)
{
	if (x->s->pair_mode < x->s->config.mode)
		act_log_reason(x, core_stricter_reason(x->s->config.mode));
}

/* Lets the sender acknowledge writes before the peer has them, if the mode allows it. */
static void go_ahead(struct step *x)
{
	if (core_lags(x->s->pair_mode) && x->s->sender && x->s->move.stage == CORE_MOVE_NONE)
		act(x, CORE_ACTION_MODE)->u.mode = x->s->pair_mode;
}

void mode_use_configured(struct core_state *s)
{
	s->pair_mode = s->config.mode;
	s->in_memory = false;
	s->mode_open = s->mode_closing = false;
}

void mode_receive(struct step *x, uint64_t theirs)
{
	struct core_state *s = x->s;
	bool was = s->in_memory;
	s->pair_mode = stricter(s, theirs);
	s->mode_asked = true; /* both files are known */
	s->mode_open = s->mode_closing = false;
	s->in_memory = s->pair_mode == VT_SEMI;
	if (!was || s->in_memory)
		return;
	/*
	 * Writes that were acknowledged in memory are flushed before the metadata states that the
	 * page cache has them.
	 */
	act(x, CORE_ACTION_MODE)->u.mode = VT_SYNC;
	act(x, CORE_ACTION_FLUSH);
}

void mode_received(struct step *x, enum core_msg_type answer)
{
	struct core_state *s = x->s;
	if (s->pair_mode == VT_SEMI)
		act(x, CORE_ACTION_MODE)->u.mode = VT_SEMI;
	act_link_msg(x, answer);
	x->out->action[x->out->count - 1].u.msg.request = s->pair_mode;
	log_if_stricter(x);
}

/*
 * Records on disk that mode async begins or ends. Before it begins, the writes that were
 * acknowledged when both hosts had them are flushed, because from then on the last writer's copy
 * counts, whatever a power cut takes from its cache. No write is acknowledged between the flush and
 * the record.
 */
static void record_mode(struct step *x)
{
	struct core_state *s = x->s;
	bool begins = s->pair_mode == VT_ASYNC, open = s->policy == CORE_POLICY_PAIR;
	if (begins && open)
		take(x, CORE_TRANSITION_POLICY_FROZEN);
	if (begins)
		act(x, CORE_ACTION_FLUSH);
	mode_note_memory(s);
	act_persist(x);
	if (begins && open)
		take(x, CORE_TRANSITION_POLICY_PAIR);
}

void mode_agreed(struct step *x, uint64_t agreed)
{
	struct core_state *s = x->s;
	s->pair_mode = known(agreed);
	s->mode_open = s->mode_closing = false;
	if (mode_ahead(s) != (s->pair_mode == VT_ASYNC))
		record_mode(x);
	go_ahead(x);
	log_if_stricter(x);
}

void mode_resumed(struct step *x)
{
	/* An answer may have been lost after the peer has recorded that it has all writes. */
	if (x->s->mode_open && core_lags(x->s->pair_mode))
		x->s->pair_mode = VT_SYNC;
	x->s->mode_asked = x->s->mode_open = x->s->mode_closing = false;
	go_ahead(x);
}

static bool in_use(const struct core_state *s)
{
	return s->phase == CORE_INSYNC && s->link_up;
}

void mode_go_on(struct step *x)
{
	const struct core_state *s = x->s;
	if (in_use(s) && s->role == CORE_PRIMARY && !s->failed && !s->mode_open && !s->mode_closing)
		go_ahead(x);
}

/*
 * Asks the secondary for a new agreement on the mode. The pair era continues, and the secondary
 * records with it which memory holds its writes. Its answer may end mode async, which it records
 * first, so it must have received all writes before it is asked.
 */
static void ask(struct step *x)
{
	struct core_state *s = x->s;
	s->mode_closing = core_lags(s->pair_mode) && !s->mode_closing;
	if (s->mode_closing) {
		act(x, CORE_ACTION_MODE)->u.mode = VT_SYNC;
		return;
	}
	s->mode_open = true;
	act_link_log(x, CORE_MSG_ERA);
	mode_put_in_msg(x);
}

/* An open request reaches the peer after its notice, so the answer reflects its new unit file. */
static void on_peer_mode_changed(struct step *x)
{
	if (in_use(x->s) && x->s->role == CORE_PRIMARY && !x->s->mode_open && !x->s->mode_closing)
		ask(x);
}

bool mode_on_msg(struct step *x, const struct core_msg *msg)
{
	struct core_state *s = x->s;
	bool answer = msg->type == CORE_MSG_ERA_OK || msg->type == CORE_MSG_ERA_NO;
	if (!answer || !s->link_up || msg->pairing != s->pairing)
		return false;
	if (msg->type == CORE_MSG_ERA_NO && msg->request == CORE_MODE_CHANGED) {
		on_peer_mode_changed(x);
		return true;
	}
	if (!s->mode_open || s->phase != CORE_INSYNC)
		return false;
	/* The link keeps the order, so this answers the mode request, and not a later hand-over. */
	if (msg->type == CORE_MSG_ERA_OK)
		mode_agreed(x, msg->request);
	else
		mode_resumed(x); /* the peer was busy, and is asked again */
	return true;
}

void mode_on_file(struct step *x)
{
	x->s->config.mode = x->e->u.mode;
	x->s->mode_asked = false;
}

void mode_advance(struct step *x)
{
	struct core_state *s = x->s;
	if (s->mode_closing) {
		if (in_use(s) && s->role == CORE_PRIMARY && x->e->type == CORE_EVENT_TICK &&
		    !x->e->use.ahead)
			ask(x);
		return;
	}
	bool settled =
	    s->config.mode == s->pair_mode && mode_ahead(s) == (s->pair_mode == VT_ASYNC);
	if (!in_use(s) || s->mode_asked || s->mode_open || settled)
		return;
	if (s->role == CORE_PRIMARY) {
		ask(x);
	} else if (s->role == CORE_SECONDARY) {
		s->mode_asked = true;
		act_link_msg(x, CORE_MSG_ERA_NO);
		x->out->action[x->out->count - 1].u.msg.request = CORE_MODE_CHANGED;
	}
}
