// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/data/rate.h"

#define LONGEST_S 99999999u /* three years */

void vt_rate_note(struct vt_rate *rate, uint64_t now_ns, uint64_t done)
{
	if (rate->count > 0 && done < rate->done[rate->newest])
		rate->count = 0;
	if (rate->count > 0 && now_ns - rate->at_ns[rate->newest] < VT_RATE_EACH_NS)
		return;
	rate->newest = rate->count > 0 ? (rate->newest + 1) % VT_RATE_SAMPLES : 0;
	rate->at_ns[rate->newest] = now_ns;
	rate->done[rate->newest] = done;
	if (rate->count < VT_RATE_SAMPLES)
		rate->count++;
}

uint64_t vt_rate_per_s(const struct vt_rate *rate, uint64_t now_ns)
{
	if (rate->count < 2)
		return 0;
	unsigned oldest = (rate->newest + VT_RATE_SAMPLES + 1 - rate->count) % VT_RATE_SAMPLES;
	uint64_t last_ns = rate->at_ns[rate->newest];
	/* The next sample is due after a second: what is late beyond that is a standstill. */
	if (now_ns > last_ns + VT_RATE_EACH_NS)
		last_ns = now_ns - VT_RATE_EACH_NS;
	uint64_t took_ns = last_ns - rate->at_ns[oldest];
	return (uint64_t)((double)(rate->done[rate->newest] - rate->done[oldest]) * 1e9 /
			  (double)took_ns);
}

long vt_rate_left_s(const struct vt_rate *rate, uint64_t now_ns, uint64_t left)
{
	uint64_t per_s = vt_rate_per_s(rate, now_ns);
	if (left == 0)
		return 0;
	if (per_s == 0)
		return -1;
	uint64_t s = left / per_s + 1;
	return (long)(s < LONGEST_S ? s : LONGEST_S);
}
