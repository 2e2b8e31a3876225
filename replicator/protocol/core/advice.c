// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/core/advice.h"

#include <string.h>

#include "protocol/core/eralog.h"
#include "protocol/core/internal.h"

static const char *const losses[CORE_LOSS_COUNT] = {
/* NOLINTNEXTLINE(bugprone-macro-parentheses): an initialiser */
#define CORE_X(loss, text) [CORE_##loss] = text,
    CORE_LOSSES(CORE_X)
#undef CORE_X
};

static const struct core_advice table[CORE_RULE_COUNT] = {
#define CORE_X(rule_, answer_, name_, because_, changes_, loss_) \
	[CORE_RULE_##rule_] = {.rule = CORE_RULE_##rule_,        \
			       .answer = CORE_##answer_,         \
			       .loss = CORE_##loss_,             \
			       .name = (name_),                  \
			       .because = (because_),            \
			       .changes = (changes_)},
    CORE_RULES(CORE_X)
#undef CORE_X
};

/* Returns the way through the gate that is open to a host with the token, or CORE_RULE_GATE. */
static enum core_rule gate_rule(const struct core_state *s)
{
	if (!s->pairing)
		return CORE_RULE_GATE;
	if (s->consent)
		return CORE_RULE_GATE_1;
	if (s->procdown)
		return CORE_RULE_GATE_2;
	return peer_was_fenced(s) ? CORE_RULE_GATE_3 : CORE_RULE_GATE;
}

bool core_gate_is_open(const struct core_state *s)
{
	return gate_rule(s) != CORE_RULE_GATE;
}

bool core_waits_for_operator(const struct core_state *s)
{
	const struct core_era *last = core_eralog_last(&s->d.log);
	return s->config.manual_failover && !(last && last->writer == s->config.slot);
}

/* Returns the rule for a verdict of the handshake that prevents a link, or else `otherwise`. */
static enum core_rule verdict_rule(enum core_reason verdict, enum core_rule otherwise)
{
	switch (verdict) {
	case CORE_REASON_DIVERGED:
		return CORE_RULE_FORK;
	case CORE_REASON_UNRELATED:
		return CORE_RULE_UNRELATED;
	case CORE_REASON_NO_COMPLETE_COPY:
		return CORE_RULE_NO_COPY;
	case CORE_REASON_BOTH_BLANK:
		return CORE_RULE_EMPTY;
	case CORE_REASON_ROLLED_BACK:
		return CORE_RULE_ROLLED_BACK;
	default:
		return otherwise;
	}
}

static enum core_rule rule_of(const struct core_state *s, uint64_t now)
{
	bool blank = s->d.log.count == 0;
	if (s->exited)
		return CORE_RULE_STOPPED;
	if (s->disk_failed)
		return CORE_RULE_DISK;
	if (s->paused)
		return CORE_RULE_PAUSED;
	if (s->role == CORE_PRIMARY && s->policy == CORE_POLICY_FROZEN && gate_needed(s))
		return CORE_RULE_HELD;
	if (s->role == CORE_PRIMARY || s->role == CORE_DEMOTING) {
		if (s->failed)
			return CORE_RULE_FAILED;
		if (s->d.fork)
			return CORE_RULE_USED_FORK;
		return CORE_RULE_USED;
	}
	if (s->flawed)
		return CORE_RULE_FLAWED;
	switch (s->d.standing) {
	case CORE_SOLO:
		if (fork_seen(s) != CORE_REASON_NONE)
			return verdict_rule(fork_seen(s), CORE_RULE_FORK);
		return s->d.fork ? CORE_RULE_FORCED : CORE_RULE_SOLO;
	case CORE_OUTDATED:
		return verdict_rule(s->verdict, CORE_RULE_OUTDATED);
	case CORE_SYNCING:
		return verdict_rule(s->verdict, blank ? CORE_RULE_EMPTY : CORE_RULE_SYNCING);
	case CORE_PAIRED:
		break;
	}
	if (s->phase == CORE_INSYNC || s->phase == CORE_SRC_END)
		return CORE_RULE_PAIR;
	return has_token(s, now) ? gate_rule(s) : verdict_rule(s->verdict, CORE_RULE_UNCERTAIN);
}

struct core_advice core_advise(const struct core_state *s, uint64_t now_ns)
{
	struct core_advice a = table[rule_of(s, now_ns)];
	/* A copy stays outdated or half overwritten, whatever the verdict of the handshake was. */
	if (s->d.standing == CORE_SYNCING && a.answer == CORE_NO && a.rule != CORE_RULE_DISK)
		a.loss = s->d.log.count ? CORE_LOSS_SYNCING : CORE_LOSS_EMPTY;
	if (s->d.standing == CORE_OUTDATED && a.loss == CORE_LOSS_FORK)
		a.loss = CORE_LOSS_OUTDATED;
	if (core_may_lack(s) && a.loss == CORE_LOSS_CUT_OFF)
		a.loss = CORE_LOSS_TAIL;
	if (core_may_lack(s) && a.loss == CORE_LOSS_UNCERTAIN)
		a.loss = CORE_LOSS_TAIL_OR_MORE;
	a.loses = losses[a.loss];
	if (a.rule >= CORE_RULE_GATE_1 && a.rule <= CORE_RULE_GATE_3 && core_waits_for_operator(s))
		a.changes = core_reason_text(CORE_REASON_MANUAL);
	return a;
}

static const char *replacement(const char *at, const char *peer, const char *time)
{
	if (at[0] != '%')
		return NULL;
	if (at[1] == 'P')
		return peer;
	if (at[1] == 'T')
		return time;
	return NULL;
}

void core_expand(char *out, size_t cap, const char *text, const char *peer, const char *time)
{
	size_t n = 0;
	for (const char *p = text; *p && n + 1 < cap; p++) {
		const char *word = replacement(p, peer, time);
		if (!word) {
			out[n++] = *p;
			continue;
		}
		while (*word && n + 1 < cap)
			out[n++] = *word++;
		p++;
	}
	out[n] = '\0';
}
