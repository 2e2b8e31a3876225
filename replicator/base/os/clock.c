// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/os/clock.h"

#include <limits.h>
#include <time.h>

uint64_t vt_boottime_ns(void)
{
	struct timespec now;
	clock_gettime(CLOCK_BOOTTIME, &now);
	return (uint64_t)now.tv_sec * 1000 * VT_NS_PER_MS + (uint64_t)now.tv_nsec;
}

uint64_t vt_boottime_in_ms(long ms)
{
	return vt_boottime_ns() + (ms > 0 ? (uint64_t)ms * VT_NS_PER_MS : 0);
}

int vt_ms_until(uint64_t end_ns)
{
	uint64_t now_ns = vt_boottime_ns(),
		 ms = now_ns < end_ns ? (end_ns - now_ns + VT_NS_PER_MS - 1) / VT_NS_PER_MS : 0;
	return ms < INT_MAX ? (int)ms : INT_MAX;
}
