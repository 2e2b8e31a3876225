/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The health of the networks to another host, which corosync calls rings or links. Corosync pings
 * on each of them all the time. Its counters are sampled every few seconds, and judged here. A ring
 * that has been unsteady stays faulty for minutes, so that a loose cable is one fault. Pure.
 */
#ifndef VMTWIN_BASE_REPORT_RINGS_H
#define VMTWIN_BASE_REPORT_RINGS_H

#include <stdbool.h>
#include <stdint.h>

/* docs/reference/ALARMS.md states these. */
/* So many samples with a lost ping within VT_RING_LOSS_S make a ring lossy. */
#define VT_RING_LOSSES 3
#define VT_RING_LOSS_S 300 /* a lossy ring is healthy again after this time without a loss */
/* Two outages within this time mean that a ring flaps, until this time passes without one. */
#define VT_RING_FLAP_S 600
#define VT_RING_LONG_S 60 /* a ring that flaps counts as down after so long */

enum vt_ring_state { VT_RING_HEALTHY, VT_RING_LOSSY, VT_RING_FLAPS, VT_RING_DOWN };

struct vt_ring_sample {
	bool exists, connected;
	uint32_t outages; /* these only grow, unless somebody clears corosync's statistics */
	uint64_t pings, pongs;
};

/*
 * The history of one ring; zero it at first. Times are seconds of a monotonic clock, or 0 for
 * never.
 */
struct vt_ring {
	enum vt_ring_state state;
	struct vt_ring_sample last;
	int64_t lost_pings;		/* those that are counted already */
	int64_t loss_s[VT_RING_LOSSES]; /* the latest first */
	int64_t outage_s[2];
	int64_t down_s;
	bool lossy, flaps;
};

/*
 * Updates the state of all count rings to one host from a new sample of each. Returns true if at
 * least one is connected. An outage of all rings at once means that the host is absent, and counts
 * against none of them.
 */
bool vt_rings_follow(struct vt_ring *rings, const struct vt_ring_sample *samples, unsigned count,
		     int64_t now_s);
/* Updates the state of one ring, or of a network card's cable (no pings), from a new sample. */
void vt_cable_follow(struct vt_ring *cable, const struct vt_ring_sample *sample, int64_t now_s);
/* Returns "is down", "keeps failing", "loses packets", or "" if it is well. */
const char *vt_ring_words(enum vt_ring_state state);

#endif
