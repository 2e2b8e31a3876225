/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Schedules the readiness checks, and decides how long a result outlives a failed check. Does no
 * I/O.
 *
 * A check is due after a change, and otherwise periodically: more often while something is wrong or
 * has changed recently. Each check is followed by a rest in proportion to its duration. A change
 * during the rest restarts it, up to a limit, so that a burst of changes is checked once.
 */
#ifndef VMTWIN_CRM_CONFIG_SITE_READY_PACE_H
#define VMTWIN_CRM_CONFIG_SITE_READY_PACE_H

#include <stdbool.h>
#include <stdint.h>

enum ready_outcome {
	READY_ALL_READY,
	READY_NOT_READY, /* a unit is not ready */
	/* The check could not find out. */
	READY_FAILED,
	/* The check could not find out, because an answer took too long. */
	READY_LATE,
};

/* A zeroed schedule is due at once. All times come from one clock, which is never 0. */
struct ready_pace {
	uint64_t due_ms;
	uint64_t rest_ms; /* the length of the rest after the last check */
	uint64_t rest_end_ms;
	uint64_t changed_ms;  /* the last change */
	uint64_t unjudged_ms; /* the first change since the last judgement; 0: none */
	uint64_t failing_ms;  /* the start of the first failure in a row; 0: none */
};

/* Records that an input of the check has changed, which makes it due after the current rest. */
void ready_pace_changed(struct ready_pace *p, uint64_t now_ms);
/* Makes the check due at once, because a command or an orange unit waits for its result. */
void ready_pace_expedite(struct ready_pace *p);
/* Returns true if the rest is over, and a change is pending or the periodic check is due. */
bool ready_pace_is_due(const struct ready_pace *p, uint64_t now_ms);
/*
 * Records a check that ran from begun_ms to now_ms, and schedules the next one. Returns true if the
 * previous result should be kept, because checks have been failing for only a short time.
 */
bool ready_pace_record_check(struct ready_pace *p, enum ready_outcome outcome, uint64_t begun_ms,
			     uint64_t now_ms);

#endif
