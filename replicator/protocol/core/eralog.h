/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Comparing and extending era logs (docs/internals/PROTOCOL.md, "What each host knows"). Pure. */
#ifndef VMTWIN_PROTOCOL_CORE_ERALOG_H
#define VMTWIN_PROTOCOL_CORE_ERALOG_H

#include "protocol/core/types.h"

enum core_compare {
	CORE_SAME,	   /* nothing was acknowledged in one that the other lacks */
	CORE_A_AHEAD, /* b is a prefix of a, and a has eras in which b took no part */
	CORE_B_AHEAD,
	CORE_FORK,	   /* both have such eras after the last common one */
	CORE_UNRELATED,	   /* no era in common: other history */
	CORE_A_BLANK, /* a has no history at all: first contact */
	CORE_B_BLANK,
	CORE_BOTH_BLANK,
};

/*
 * Compares two era logs, and returns how their histories relate. Trailing pair eras that the other
 * log lacks are ignored, because a pair era in which something was acknowledged is durable on both
 * hosts (S5, TRAPS 14).
 */
enum core_compare core_eralog_compare(const struct core_eralog *a, const struct core_eralog *b);
/* Returns the newest era that both logs hold, as a pointer into `a`, or NULL if there is none. */
const struct core_era *core_eralog_common(const struct core_eralog *a, const struct core_eralog *b);
/*
 * Returns true if the disk of the host in slot `self`, whose log is `mine`, is older than the other
 * host remembers: it was restored from a copy, or has lost writes. That is so if `mine` lacks an
 * era of `other` that self must have recorded: one that self began, or a pair era that both are
 * known to have recorded. Returns false if `mine` is blank.
 */
bool core_eralog_rolled_back(const struct core_eralog *mine, const struct core_eralog *other,
			     unsigned self);
/*
 * Returns the slot of the host whose last acknowledged writes (mode async, within the lag bound)
 * may be in the history of `mine` but missing from that of `other`, or CORE_SLOTS if there is none.
 */
unsigned core_eralog_tail_of(const struct core_eralog *mine, const struct core_eralog *other);
/*
 * Returns the slot of the host that may have written last, or CORE_SLOTS if none has. Pair eras
 * that are not confirmed are ignored, because nothing is written before both hosts have recorded
 * them.
 */
unsigned core_eralog_last_writer(const struct core_eralog *log);
/* Returns the last era of the log, or NULL if the log is blank. */
const struct core_era *core_eralog_last(const struct core_eralog *log);
/*
 * Appends an era with the next number. Returns true, or false without a change if the log is full.
 * Dropping old eras is safe only when both hosts hold the whole log, so callers make room with
 * core_eralog_trim() when they pair.
 */
bool core_eralog_append(struct core_eralog *log, uint64_t id, unsigned writer, unsigned members,
			unsigned flags);
/*
 * Drops all but the newest `keep` eras. Call it only when both hosts hold the same log (TRAPS 18).
 */
void core_eralog_trim(struct core_eralog *log, uint32_t keep);

#endif
