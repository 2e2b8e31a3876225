// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/data/delays.h"

#include "base/os/clock.h"

void vt_delays_note(struct vt_delays *d, uint64_t now_ns, uint64_t delay_ns)
{
	uint64_t ms = delay_ns / VT_NS_PER_MS;
	if (d->since_ns == 0)
		d->since_ns = d->day_ns = now_ns;
	if (now_ns - d->day_ns >= VT_DELAYS_DAY_NS)
		*d = (struct vt_delays){d->day_ns, now_ns, .yesterday_ms = d->today_ms};
	if (ms > d->today_ms)
		d->today_ms = ms < INT32_MAX ? (uint32_t)ms : INT32_MAX;
}

uint32_t vt_delays_worst_ms(const struct vt_delays *d)
{
	return d->today_ms > d->yesterday_ms ? d->today_ms : d->yesterday_ms;
}
