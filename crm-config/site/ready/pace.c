// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/site/ready/pace.h"

#include <sys/param.h>

/* docs/reference/READINESS.md states these. */
enum {
	REST_FACTOR = 4, /* the rest is this many times as long as the last check */
	REST_MAX_MS = 5000,
	POSTPONE_MAX_MS = 15000, /* while one change follows another */
	RECENT_MS = 60000,	 /* for this long after a change, Pacemaker may still act on it */
	OFTEN_MS = 3000,
	SOMETIMES_MS = 15000,
	SELDOM_MS = 60000,
	KEEP_FAILED_MS = 5000, /* libvirtd may be restarting */
	KEEP_LATE_MS = 50000,  /* a busy host is no less ready */
};

/* A change during the rest restarts it, so that a series of moves is checked once, at its end. */
void ready_pace_changed(struct ready_pace *p, uint64_t now_ms)
{
	p->changed_ms = now_ms;
	if (!p->unjudged_ms)
		p->unjudged_ms = now_ms;
	if (now_ms < p->rest_end_ms)
		p->rest_end_ms = MIN(now_ms + p->rest_ms, p->unjudged_ms + POSTPONE_MAX_MS);
}

void ready_pace_expedite(struct ready_pace *p)
{
	p->due_ms = p->rest_end_ms = 0;
}

bool ready_pace_is_due(const struct ready_pace *p, uint64_t now_ms)
{
	return now_ms >= p->rest_end_ms && (p->unjudged_ms || now_ms >= p->due_ms);
}

static uint64_t pause_ms(enum ready_outcome outcome, bool recent)
{
	if (outcome == READY_ALL_READY)
		return recent ? SOMETIMES_MS : SELDOM_MS;
	return outcome == READY_NOT_READY && !recent ? SOMETIMES_MS : OFTEN_MS;
}

bool ready_pace_record_check(struct ready_pace *p, enum ready_outcome outcome, uint64_t begun_ms,
			     uint64_t now_ms)
{
	p->unjudged_ms = 0;
	p->rest_ms = MIN((now_ms - begun_ms) * REST_FACTOR, REST_MAX_MS);
	p->rest_end_ms = now_ms + p->rest_ms;
	p->due_ms = now_ms + pause_ms(outcome, now_ms - p->changed_ms < RECENT_MS);
	if (outcome == READY_ALL_READY || outcome == READY_NOT_READY) {
		p->failing_ms = 0;
		return false;
	}
	if (!p->failing_ms)
		p->failing_ms = begun_ms;
	return now_ms - p->failing_ms < (outcome == READY_LATE ? KEEP_LATE_MS : KEEP_FAILED_MS);
}
