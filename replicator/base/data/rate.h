/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How fast something goes, as far as it says what is to come: over the last half minute. */
#ifndef VMTWIN_BASE_DATA_RATE_H
#define VMTWIN_BASE_DATA_RATE_H

#include <stdint.h>

#define VT_RATE_SAMPLES 31
#define VT_RATE_EACH_NS 1000000000u

struct vt_rate {
	uint64_t at_ns[VT_RATE_SAMPLES], done[VT_RATE_SAMPLES];
	unsigned count, newest;
};

/* So much is done altogether, at that moment. May be called as often as one likes. A value below
 * the last one begins anew. */
void vt_rate_note(struct vt_rate *rate, uint64_t now_ns, uint64_t done);
/* Per second; it falls while nothing is done. 0: nothing is, or it began less than a second ago. */
uint64_t vt_rate_per_s(const struct vt_rate *rate, uint64_t now_ns);
/* Seconds until so much more is done, at least 1 if it is not 0. -1: can't be told. */
long vt_rate_left_s(const struct vt_rate *rate, uint64_t now_ns, uint64_t left);

#endif
