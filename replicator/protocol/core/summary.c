// SPDX-License-Identifier: GPL-2.0-or-later
/* Derives the state that operators see, and the promotion score, from the core's state. */
#include "protocol/core/advice.h"
#include "protocol/core/eralog.h"
#include "protocol/core/internal.h"

enum {
	SCORE_NONE = -1,
	SCORE_TOKEN = 100,
	SCORE_SOLO = 500,
	SCORE_INSYNC = 600,
	SCORE_PRIMARY = 1000,
	WRITER_BONUS = 10,
};

/*
 * Returns true if writes have failed and the lease has ended, so that this host may not know
 * whether the peer continues alone.
 */
static bool lease_is_over(const struct core_state *s, uint64_t now)
{
	return s->failed && s->d.standing == CORE_PAIRED && !s->certain && now >= s->lease_end_ns;
}

static struct core_summary summarize_primary(const struct core_state *s, uint64_t now)
{
	bool alone = s->d.standing != CORE_PAIRED && s->phase != CORE_INSYNC &&
		     s->phase != CORE_SOURCE && s->phase != CORE_SRC_END && s->phase != CORE_LOST;
	struct core_summary v = {
	    .show = alone ? VT_MIRROR_ALONE : VT_MIRROR_PRIM,
	    .colour = VT_GREEN,
	    .uptodate = true,
	    .score = SCORE_PRIMARY,
	};
	if (s->failed || s->disk_failed) {
		v.colour = VT_RED;
		v.score = SCORE_NONE;
		if (s->disk_failed)
			v.reason = CORE_REASON_DISK_FAILED;
		else if (lease_is_over(s, now))
			v.reason = CORE_REASON_LEASE_END;
		else
			v.reason = CORE_REASON_FAILED_HELD;
	} else if (s->paused) {
		v.colour = VT_RED;
		v.score = CORE_SCORE_PAUSED;
		v.reason = CORE_REASON_PAUSED;
	} else if (s->policy == CORE_POLICY_FROZEN && s->phase != CORE_SRC_END) {
		v.show = VT_MIRROR_PRIM;
		v.colour = VT_ORANGE;
		v.reason = s->quorate ? CORE_REASON_NO_EVIDENCE : CORE_REASON_NO_QUORUM;
	} else if (s->phase == CORE_LOST) { /* async: the other host falls behind */
		v.colour = VT_ORANGE;
		v.reason = CORE_REASON_NOT_CONNECTED;
	} else if (s->unproven && s->phase == CORE_INSYNC) {
		v.colour = VT_ORANGE;
		v.reason = CORE_REASON_LINK_USELESS;
	} else if (s->d.fork) {
		/* The VM runs, but its copy lacks some acknowledged writes (S9). */
		v.colour = VT_ORANGE;
		v.uptodate = false;
		v.reason = s->fork != CORE_REASON_NONE ? s->fork : CORE_REASON_DIVERGED;
	} else if (s->phase == CORE_INSYNC && !s->certain && s->attached && s->peer_master) {
		/* A restarted vmtwind has no token: if the peer died, writes would be held. */
		v.colour = VT_ORANGE;
		v.reason = CORE_REASON_NEEDS_PEER;
	}
	return v;
}

static struct core_summary summarize_paired(const struct core_state *s, uint64_t now)
{
	const struct core_era *last = core_eralog_last(&s->d.log);
	bool writer = last && last->writer == s->config.slot;
	int writer_bonus = writer ? WRITER_BONUS : 0;
	bool waits = core_waits_for_operator(s);
	if (s->flawed)
		return (struct core_summary){
		    .show = VT_MIRROR_SECOND,
		    .colour = VT_ORANGE,
		    .score = SCORE_NONE,
		    .reason = CORE_REASON_FLAWED,
		};
	/*
	 * A host that is not certain has all data and may be handed the VM, but it cannot take over
	 * from a host that is gone.
	 */
	if (s->phase == CORE_INSYNC || s->phase == CORE_SRC_END)
		return (struct core_summary){
		    .show = VT_MIRROR_SECOND,
		    .colour = s->certain ? VT_GREEN : VT_ORANGE,
		    .uptodate = true,
		    .score = waits ? SCORE_NONE : SCORE_INSYNC + writer_bonus,
		    .reason = s->certain ? CORE_REASON_NONE : CORE_REASON_TO_COMPARE,
		};
	if (!has_token(s, now))
		return (struct core_summary){
		    .show = VT_MIRROR_WAIT,
		    .colour = VT_RED,
		    .score = SCORE_NONE,
		    .reason = s->verdict != CORE_REASON_NONE ? s->verdict : CORE_REASON_UNCERTAIN,
		};
	enum core_reason reason =
	    s->peer_member ? CORE_REASON_NOT_CONNECTED : CORE_REASON_NO_EVIDENCE;
	if (waits && core_gate_is_open(s))
		reason = CORE_REASON_MANUAL;
	return (struct core_summary){
	    .show = s->phase == CORE_LOST ? VT_MIRROR_SECOND : VT_MIRROR_WAIT,
	    .colour = VT_ORANGE,
	    .uptodate = true,
	    .score = waits ? SCORE_NONE : SCORE_TOKEN + writer_bonus,
	    .reason = reason,
	};
}

/*
 * Returns why this copy may not be used yet. If the peer is present and only the link is missing,
 * the link is the reason.
 */
static enum core_reason why_not(const struct core_state *s, enum core_reason standing)
{
	if (s->verdict != CORE_REASON_NONE)
		return s->verdict;
	return s->phase == CORE_LINKING ? CORE_REASON_NOT_CONNECTED : standing;
}

static struct core_summary summarize(const struct core_state *s, uint64_t now_ns)
{
	if (s->exited)
		return (struct core_summary){.show = VT_MIRROR_STOP,
					     .colour = VT_RED,
					     .score = SCORE_NONE};
	if (s->role == CORE_PRIMARY || s->role == CORE_DEMOTING)
		return summarize_primary(s, now_ns);
	struct core_summary v = {.show = VT_MIRROR_WAIT, .colour = VT_RED, .score = SCORE_NONE};
	switch (s->d.standing) {
	case CORE_SYNCING:
		v.reason = why_not(s, CORE_REASON_SYNCING);
		break;
	case CORE_OUTDATED:
		v.reason = why_not(s, CORE_REASON_OUTDATED);
		break;
	case CORE_PAIRED:
		v = summarize_paired(s, now_ns);
		break;
	case CORE_SOLO:
		v.uptodate = !s->d.fork;
		v.reason = fork_seen(s);
		v.colour = v.reason == CORE_REASON_NONE ? VT_ORANGE : VT_RED;
		v.score = v.reason == CORE_REASON_NONE ? SCORE_SOLO : SCORE_NONE;
		if (v.reason == CORE_REASON_NONE)
			v.reason = s->verdict;
		break;
	}
	if (s->phase == CORE_TARGET) {
		v.show = VT_MIRROR_SECOND;
		v.colour = VT_ORANGE;
		v.reason = CORE_REASON_RESYNC_TARGET;
	}
	if (s->disk_failed) {
		v.colour = VT_RED;
		v.uptodate = false;
		v.score = SCORE_NONE;
		v.reason = CORE_REASON_DISK_FAILED;
	}
	return v;
}

/* The cluster manager follows a live move by the scores, and only when it is over. */
struct core_summary core_summarize(const struct core_state *s, uint64_t now_ns)
{
	struct core_summary v = summarize(s, now_ns);
	bool moves = s->move.stage != CORE_MOVE_NONE;
	if (moves && s->move.from_here)
		v.score = SCORE_PRIMARY;
	else if (v.score == SCORE_PRIMARY && s->move.unannounced && !s->move.from_here)
		v.score = moves ? SCORE_INSYNC : CORE_SCORE_ARRIVED;
	else if (moves && v.score == SCORE_INSYNC + WRITER_BONUS) /* it is about to be promoted */
		v.score = SCORE_INSYNC;
	return v;
}
