// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/path/stream/flush_predictor.h"

#include <sys/param.h>

/*
 * Each position in the guest's rhythm of writes has a balance of saved time. A flush that follows
 * as predicted adds the round trip that it saves; a wrong prediction costs one flush. Both limits
 * are counted in flushes.
 */
#define MIN_BALANCE_TO_PREDICT 4
#define MAX_BALANCE 8
#define MIN_STREAK_TO_PREDICT 4
/* With a slower disk, writes lose more behind the early flushes than commits gain by them. */
#define MAX_DISK_ROUND_TRIPS 3

static uint64_t *balance_ns(struct flush_predictor *p)
{
	return &p->balances_ns[MIN(p->writes_before_flush, MAX_TRACKED_WRITES)]
			      [p->writes_since_flush - 1];
}

static void charge_wrong_prediction(struct flush_predictor *p)
{
	*balance_ns(p) -= MIN(*balance_ns(p), p->flush_ns);
}

bool predictor_on_write(struct flush_predictor *p, bool only_write_in_flight)
{
	if (p->flush_expected) /* but another write has come instead */
		charge_wrong_prediction(p);

	p->writes_since_flush++;
	p->flush_expected = only_write_in_flight && p->writes_since_flush <= MAX_TRACKED_WRITES;
	return p->flush_expected && *balance_ns(p) > MIN_BALANCE_TO_PREDICT * p->flush_ns;
}

/* The longest time between two flushes of a guest that commits without a pause. */
static uint64_t streak_gap_ns(const struct flush_predictor *p)
{
	return 2 * (p->shortest_ns + p->flush_ns);
}

uint64_t predictor_spacing_ns(const struct flush_predictor *p)
{
	return p->flush_ns - MIN(p->flush_ns, p->shortest_ns);
}

bool predictor_expects_group(const struct flush_predictor *p, uint64_t now_ns)
{
	return p->streak >= MIN_STREAK_TO_PREDICT && now_ns - p->flushed_ns <= streak_gap_ns(p) &&
	       predictor_spacing_ns(p) < MAX_DISK_ROUND_TRIPS * p->shortest_ns;
}

void predictor_on_flush(struct flush_predictor *p, uint64_t now_ns)
{
	p->streak = now_ns - p->flushed_ns <= streak_gap_ns(p) ? p->streak + 1 : 0;
	p->flushed_ns = now_ns;
	if (p->flush_expected)
		*balance_ns(p) = MIN(*balance_ns(p) + MIN(p->round_trip_ns, p->flush_ns),
				     MAX_BALANCE * p->flush_ns);
	p->flush_expected = false;
	p->writes_before_flush = p->writes_since_flush;
	p->writes_since_flush = 0;
}

void predictor_record_write_time(struct flush_predictor *p, uint64_t ns)
{
	p->round_trip_ns = p->round_trip_ns ? MIN(ns, 2 * p->round_trip_ns) : ns;
	p->shortest_ns = p->shortest_ns ? MIN(ns, p->shortest_ns + p->shortest_ns / 64) : ns;
}

void predictor_record_flush_time(struct flush_predictor *p, uint64_t ns)
{
	p->flush_ns = p->flush_ns ? (7 * p->flush_ns + ns) / 8 : ns;
}
