/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Estimates the speed of a task and its remaining time. It keeps at most one sample of progress a
 * second in a ring, which covers the last half minute, and averages over that ring.
 */
#ifndef VMTWIN_BASE_DATA_RATE_H
#define VMTWIN_BASE_DATA_RATE_H

#include <stdint.h>

#define VT_RATE_SAMPLES 31
#define VT_RATE_EACH_NS 1000000000u

struct vt_rate {
	uint64_t at_ns[VT_RATE_SAMPLES], done[VT_RATE_SAMPLES];
	unsigned count, newest;
};

/*
 * Records that the total progress is `done` at now_ns. May be called at any frequency. A total
 * below the last one discards the earlier samples.
 */
void vt_rate_note(struct vt_rate *rate, uint64_t now_ns, uint64_t done);
/*
 * Returns the recent progress per second, which falls while the task stalls. Returns 0 if there is
 * no progress, or if the task began less than a second ago.
 */
uint64_t vt_rate_per_s(const struct vt_rate *rate, uint64_t now_ns);
/*
 * Returns the estimated seconds until `left` more is done: 0 if left is 0, -1 if the rate is 0 or
 * unknown, and otherwise at least 1.
 */
long vt_rate_left_s(const struct vt_rate *rate, uint64_t now_ns, uint64_t left);

#endif
