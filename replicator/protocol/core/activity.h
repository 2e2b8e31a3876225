/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Pure rules for when the two hosts' activity logs can limit a resync (docs/internals/RESYNC.md,
 * "What a resync compares").
 *
 * A log lists the regions in which its host's copy may differ from what both had at the last
 * checkpoint, and it carries that checkpoint's id. So two copies with the same id differ only in
 * regions that one of the two logs lists. That holds whatever a power cut has lost, and even if one
 * disk was replaced by an older copy.
 */
#ifndef VMTWIN_PROTOCOL_CORE_ACTIVITY_H
#define VMTWIN_PROTOCOL_CORE_ACTIVITY_H

#include <stdbool.h>
#include <stdint.h>

#include "protocol/core/types.h"

/*
 * Returns true if an activity log is valid for the current map of changes: `base`, from the log's
 * header, is not 0 and equals map_base.
 */
bool core_log_counts(uint64_t base, uint64_t map_base);
/*
 * Returns true if a worker that starts without the map's file may build the map from the activity
 * log whose header has this `base`. The log must be valid, and this host must not have written
 * alone, because such writes are in no log.
 */
bool core_log_becomes_map(uint64_t base, const struct core_durable *durable);

/* What a host reports about its activity log when a resync by maps begins. */
struct core_log_note {
	uint64_t id;   /* of the last checkpoint that it has recorded; 0: there is no log */
	bool from_log; /* its map was made from the log, and may name too little */
};

enum core_logs {
	CORE_LOGS_NOT_NEEDED, /* the two maps name every difference */
	CORE_LOGS_BOTH,	      /* the two maps and the two logs together name every difference */
	CORE_LOGS_DIFFER,     /* everything has to be compared */
};

/*
 * Returns what a resync has to compare, given both hosts' reports: the maps alone, the maps and
 * both activity logs, or everything.
 */
enum core_logs core_logs_of(const struct core_log_note *mine, const struct core_log_note *theirs);

#endif
