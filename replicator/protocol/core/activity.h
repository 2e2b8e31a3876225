/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * When the activity logs of the two hosts count (docs/internals/RESYNC.md, "What a resync
 * compares"). A log names the regions in which its host's copy may differ from what both had at the
 * last checkpoint, whose id it carries. So two copies with the same id differ only where one of the
 * two logs says so, whatever a power cut has taken, and even if one disk was replaced by an older
 * copy. Pure.
 */
#ifndef VMTWIN_PROTOCOL_CORE_ACTIVITY_H
#define VMTWIN_PROTOCOL_CORE_ACTIVITY_H

#include <stdbool.h>
#include <stdint.h>

#include "protocol/core/types.h"

/* The log belongs to the pair era since which map_base counts. base: from the log's head. */
bool vc_log_counts(uint64_t base, uint64_t map_base);
/*
 * A worker that starts without the map's file may take the log for the map: this host has written
 * nothing alone. What it writes alone is in no log.
 */
bool vc_log_becomes_map(uint64_t base, const struct vc_durable *durable);

/* What a host says of its log when a resync by maps begins. */
struct vc_log_note {
	uint64_t id;   /* of the last checkpoint that it has recorded; 0: there is no log */
	bool from_log; /* its map was made from the log, and may name too little */
};

enum vc_logs {
	VC_LOGS_NOT_NEEDED, /* the two maps name every difference */
	VC_LOGS_BOTH,	    /* the two maps and the two logs do */
	VC_LOGS_DIFFER,	    /* everything has to be compared */
};

enum vc_logs vc_logs_of(const struct vc_log_note *mine, const struct vc_log_note *theirs);

#endif
