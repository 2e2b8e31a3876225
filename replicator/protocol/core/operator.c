// SPDX-License-Identifier: GPL-2.0-or-later
/* The operator's decisions: keep this copy (force), or go back to an older one (undo). */
#include <errno.h>

#include "protocol/core/eralog.h"
#include "protocol/core/internal.h"

enum core_reason fork_seen(const struct core_state *s)
{
	const struct core_era *last = core_eralog_last(&s->d.log);
	if (!s->d.fork || (last && (last->flags & CORE_ERA_FORCED)))
		return CORE_REASON_NONE;
	return s->fork != CORE_REASON_NONE ? s->fork : CORE_REASON_DIVERGED;
}

static bool connected(const struct core_state *s)
{
	return s->phase != CORE_APART && s->phase != CORE_LINKING && s->phase != CORE_LOST;
}

/*
 * Returns why force is refused, with its errno in *rc, or CORE_REASON_NONE. Force is meant for a
 * peer that is lost, or with which the handshake reaches no verdict.
 */
static enum core_reason no_force(const struct core_state *s, int *rc)
{
	*rc = -EBUSY;
	if ((s->role != CORE_SECONDARY && !s->paused) || s->want_stop)
		return CORE_REASON_FORCE_DEMOTE_FIRST;
	if (s->theirs.nonce && s->theirs.role != CORE_SECONDARY)
		return CORE_REASON_FORCE_PEER_PRIMARY;
	if (connected(s))
		return CORE_REASON_FORCE_CONNECTED;
	if (s->theirs.nonce && s->verdict == CORE_REASON_NONE)
		return CORE_REASON_FORCE_PEER_THERE;
	*rc = -EALREADY;
	if (s->d.standing == CORE_SOLO && fork_seen(s) == CORE_REASON_NONE)
		return CORE_REASON_FORCE_NOT_NEEDED;
	*rc = -EPERM;
	if (s->d.log.count == 0)
		return CORE_REASON_FORCE_BLANK;
	*rc = -EIO;
	return s->disk_failed ? CORE_REASON_DISK_FAILED : CORE_REASON_NONE;
}

void operator_force(struct step *x)
{
	struct core_state *s = x->s;
	unsigned self = s->config.slot;
	unsigned tail = tail_flag(s, CORE_TRANSITION_SOLO_BY_FORCE);
	int rc;
	enum core_reason why = no_force(s, &rc);
	if (why == CORE_REASON_NONE && !core_eralog_append(&s->d.log, draw_random(x), self,
							   1u << self, CORE_ERA_FORCED | tail)) {
		rc = -EPERM;
		why = CORE_REASON_LOG_FULL;
	}
	if (why != CORE_REASON_NONE) {
		act_reply(x, CORE_EVENT_FORCE, rc, why);
		return;
	}
	session_apart(x);
	act(x, CORE_ACTION_STREAM_END);
	s->forgot = true;
	s->d.map_base = 0; /* what an interrupted resync left is compared in full */
	take(x, CORE_TRANSITION_SOLO_BY_FORCE);
	take_unless_there(x, CORE_TRANSITION_UNCERTAIN_SOLO);
	gate_forget(s);
	act(x, CORE_ACTION_FLUSH);
	act_persist(x);
	if (s->paused)
		take(x, CORE_TRANSITION_POLICY_SOLO);
	act_log_reason(x, CORE_REASON_FORCED);
	if (tail)
		act_log_reason(x, CORE_REASON_TAIL_LEFT);
	act_reply(x, CORE_EVENT_FORCE, 0, CORE_REASON_NONE);
	handshake_changed(x);
}

void operator_undo(struct step *x)
{
	struct core_state *s = x->s;
	enum core_reason why = CORE_REASON_NONE;
	if (s->d.undo == 0)
		why = CORE_REASON_UNDO_NONE;
	else if (s->d.standing != CORE_SYNCING || s->phase != CORE_APART || s->disk_failed)
		why = CORE_REASON_UNDO_NOT_NOW;
	if (why != CORE_REASON_NONE) {
		act_reply(x, CORE_EVENT_UNDO, -EBUSY, why);
		return;
	}
	drop_map(x); /* no map tracks the restored files (TRAPS 17) */
	act(x, CORE_ACTION_UNDO_BACK);
	act(x, CORE_ACTION_FLUSH);
	take(x, CORE_TRANSITION_OUTDATED_BY_UNDO);
	s->d.undo = 0;
	act_persist(x);
	act(x, CORE_ACTION_UNDO_DROP);
	act_log_reason(x, CORE_REASON_UNDONE);
	act_reply(x, CORE_EVENT_UNDO, 0, CORE_REASON_NONE);
	handshake_changed(x);
}
