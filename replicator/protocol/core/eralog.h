/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Comparing and extending era logs (docs/internals/PROTOCOL.md, "What each host knows"). Pure. */
#ifndef VMTWIN_PROTOCOL_CORE_ERALOG_H
#define VMTWIN_PROTOCOL_CORE_ERALOG_H

#include "protocol/core/types.h"

enum vc_compare {
	VC_SAME,    /* nothing was acknowledged in one that the other lacks */
	VC_A_AHEAD, /* b is a prefix of a, and a has eras in which b took no part */
	VC_B_AHEAD,
	VC_FORK,      /* both have such eras after the last common one */
	VC_UNRELATED, /* no era in common: other history */
	VC_A_BLANK,   /* a has no history at all: first contact */
	VC_B_BLANK,
	VC_BOTH_BLANK,
};

/*
 * Compares two era logs, and returns how their histories relate. Trailing pair eras that the other
 * log lacks are ignored, because a pair era in which something was acknowledged is durable on both
 * hosts (S5, TRAPS 14).
 */
enum vc_compare vc_eralog_compare(const struct vc_eralog *a, const struct vc_eralog *b);
/* Returns the newest era that both logs hold, as a pointer into `a`, or NULL if there is none. */
const struct vc_era *vc_eralog_common(const struct vc_eralog *a, const struct vc_eralog *b);
/*
 * Returns true if the disk of the host in slot `self`, whose log is `mine`, is older than the other
 * host remembers: it was restored from a copy, or has lost writes. That is so if `mine` lacks an
 * era of `other` that self must have recorded: one that self began, or a pair era that both are
 * known to have recorded. Returns false if `mine` is blank.
 */
bool vc_eralog_rolled_back(const struct vc_eralog *mine, const struct vc_eralog *other,
			   unsigned self);
/*
 * Returns the slot of the host whose last acknowledged writes (mode async, within the lag bound)
 * may be in the history of `mine` but missing from that of `other`, or VC_SLOTS if there is none.
 */
unsigned vc_eralog_tail_of(const struct vc_eralog *mine, const struct vc_eralog *other);
/*
 * Returns the slot of the host that may have written last, or VC_SLOTS if none has. Pair eras that
 * are not confirmed are ignored, because nothing is written before both hosts have recorded them.
 */
unsigned vc_eralog_last_writer(const struct vc_eralog *log);
/* Returns the last era of the log, or NULL if the log is blank. */
const struct vc_era *vc_eralog_last(const struct vc_eralog *log);
/*
 * Appends an era with the next number. Returns true, or false without a change if the log is full.
 * Dropping old eras is safe only when both hosts hold the whole log, so callers make room with
 * vc_eralog_trim() when they pair.
 */
bool vc_eralog_append(struct vc_eralog *log, uint64_t id, unsigned writer, unsigned members,
		      unsigned flags);
/*
 * Drops all but the newest `keep` eras. Call it only when both hosts hold the same log (TRAPS 18).
 */
void vc_eralog_trim(struct vc_eralog *log, uint32_t keep);

#endif
