// SPDX-License-Identifier: GPL-2.0-or-later
/* The state in the words that operators of mirror clusters know, and the promotion score. */
#include "protocol/core/advice.h"
#include "protocol/core/eralog.h"
#include "protocol/core/internal.h"

enum {
	SCORE_NONE = -1,
	SCORE_TOKEN = 100,
	SCORE_SOLO = 500,
	SCORE_INSYNC = 600,
	SCORE_PRIMARY = 1000,
};

/* Its lease is over: writes were failed, and it may not know whether the other host goes on. */
static bool lease_is_over(const struct vc_state *s, uint64_t now)
{
	return s->failed && s->d.standing == VC_PAIRED && !s->certain && now >= s->lease_end_ns;
}

static struct vc_summary summarize_primary(const struct vc_state *s, uint64_t now)
{
	bool alone = s->d.standing != VC_PAIRED && s->phase != VC_INSYNC && s->phase != VC_SOURCE &&
		     s->phase != VC_SRC_END && s->phase != VC_LOST;
	struct vc_summary v = {
	    .show = alone ? VT_MIRROR_ALONE : VT_MIRROR_PRIM,
	    .colour = VT_GREEN,
	    .uptodate = true,
	    .score = SCORE_PRIMARY,
	};
	if (s->failed || s->disk_failed) {
		v.colour = VT_RED;
		v.score = SCORE_NONE;
		v.reason = s->disk_failed	   ? VC_R_DISK_FAILED
			   : lease_is_over(s, now) ? VC_R_LEASE_END
						   : VC_R_FAILED_HELD;
	} else if (s->paused) {
		v.colour = VT_RED;
		v.score = VC_SCORE_PAUSED;
		v.reason = VC_R_PAUSED;
	} else if (s->policy == VC_POLICY_FROZEN && s->phase != VC_SRC_END) {
		v.show = VT_MIRROR_PRIM;
		v.colour = VT_ORANGE;
		v.reason = s->quorate ? VC_R_NO_EVIDENCE : VC_R_NO_QUORUM;
	} else if (s->phase == VC_LOST) { /* async: the other host falls behind */
		v.colour = VT_ORANGE;
		v.reason = VC_R_NOT_CONNECTED;
	} else if (s->unproven && s->phase == VC_INSYNC) {
		v.colour = VT_ORANGE;
		v.reason = VC_R_LINK_USELESS;
	} else if (s->d.fork) {
		/* it runs well, but not with all that was acknowledged (S9) */
		v.colour = VT_ORANGE;
		v.uptodate = false;
		v.reason = s->fork != VC_R_NONE ? s->fork : VC_R_DIVERGED;
	} else if (s->phase == VC_INSYNC && !s->certain && s->attached && s->peer_master) {
		/* A restarted vmtwind has no token: if the peer died, writes would be held. */
		v.colour = VT_ORANGE;
		v.reason = VC_R_NEEDS_PEER;
	}
	return v;
}

static struct vc_summary summarize_paired(const struct vc_state *s, uint64_t now)
{
	const struct vc_era *last = vc_eralog_last(&s->d.log);
	bool writer = last && last->writer == s->config.slot;
	bool waits = vc_waits_for_operator(s);
	if (s->flawed)
		return (struct vc_summary){
		    .show = VT_MIRROR_SECOND,
		    .colour = VT_ORANGE,
		    .score = SCORE_NONE,
		    .reason = VC_R_FLAWED,
		};
	/* Not certain: it holds all, and may be handed the VM, but can't take over from a host that
	 * is gone. */
	if (s->phase == VC_INSYNC || s->phase == VC_SRC_END)
		return (struct vc_summary){
		    .show = VT_MIRROR_SECOND,
		    .colour = s->certain ? VT_GREEN : VT_ORANGE,
		    .uptodate = true,
		    .score = waits ? SCORE_NONE : SCORE_INSYNC + (writer ? 10 : 0),
		    .reason = s->certain ? VC_R_NONE : VC_R_TO_COMPARE,
		};
	if (!has_token(s, now))
		return (struct vc_summary){
		    .show = VT_MIRROR_WAIT,
		    .colour = VT_RED,
		    .score = SCORE_NONE,
		    .reason = s->verdict != VC_R_NONE ? s->verdict : VC_R_UNCERTAIN,
		};
	return (struct vc_summary){
	    .show = s->phase == VC_LOST ? VT_MIRROR_SECOND : VT_MIRROR_WAIT,
	    .colour = VT_ORANGE,
	    .uptodate = true,
	    .score = waits ? SCORE_NONE : SCORE_TOKEN + (writer ? 10 : 0),
	    .reason = waits && vc_gate_is_open(s) ? VC_R_MANUAL
		      : s->peer_member		  ? VC_R_NOT_CONNECTED
						  : VC_R_NO_EVIDENCE,
	};
}

/* Why this copy may not be used yet: while the other host is there and only the link is missing,
 * the link. */
static enum vc_reason why_not(const struct vc_state *s, enum vc_reason standing)
{
	if (s->verdict != VC_R_NONE)
		return s->verdict;
	return s->phase == VC_LINKING ? VC_R_NOT_CONNECTED : standing;
}

static struct vc_summary summarize(const struct vc_state *s, uint64_t now_ns)
{
	if (s->exited)
		return (struct vc_summary){.show = VT_MIRROR_STOP,
					   .colour = VT_RED,
					   .score = SCORE_NONE};
	if (s->role == VC_PRIMARY || s->role == VC_DEMOTING)
		return summarize_primary(s, now_ns);
	struct vc_summary v = {.show = VT_MIRROR_WAIT, .colour = VT_RED, .score = SCORE_NONE};
	switch (s->d.standing) {
	case VC_SYNCING:
		v.reason = why_not(s, VC_R_SYNCING);
		break;
	case VC_OUTDATED:
		v.reason = why_not(s, VC_R_OUTDATED);
		break;
	case VC_PAIRED:
		v = summarize_paired(s, now_ns);
		break;
	case VC_SOLO:
		v.uptodate = !s->d.fork;
		v.reason = fork_seen(s);
		v.colour = v.reason == VC_R_NONE ? VT_ORANGE : VT_RED;
		v.score = v.reason == VC_R_NONE ? SCORE_SOLO : SCORE_NONE;
		if (v.reason == VC_R_NONE)
			v.reason = s->verdict;
		break;
	}
	if (s->phase == VC_TARGET) {
		v.show = VT_MIRROR_SECOND;
		v.colour = VT_ORANGE;
		v.reason = VC_R_RESYNC_TARGET;
	}
	if (s->disk_failed) {
		v.colour = VT_RED;
		v.uptodate = false;
		v.score = SCORE_NONE;
		v.reason = VC_R_DISK_FAILED;
	}
	return v;
}

/* The cluster manager follows a live move by the scores, and only when it is over. */
struct vc_summary vc_summarize(const struct vc_state *s, uint64_t now_ns)
{
	struct vc_summary v = summarize(s, now_ns);
	bool moves = s->move.stage != VC_MOVE_NONE;
	if (moves && s->move.from_here)
		v.score = SCORE_PRIMARY;
	else if (v.score == SCORE_PRIMARY && s->move.unannounced && !s->move.from_here)
		v.score = moves ? SCORE_INSYNC : VC_SCORE_ARRIVED;
	return v;
}
