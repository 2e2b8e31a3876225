/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The monotonic clock for all timeouts, and deadlines on that clock. */
#ifndef VMTWIN_BASE_OS_CLOCK_H
#define VMTWIN_BASE_OS_CLOCK_H

#include <stdint.h>

#define VT_NS_PER_MS 1000000ull
#define VT_NS_PER_S (1000 * VT_NS_PER_MS)

/*
 * Returns CLOCK_BOOTTIME in nanoseconds. This clock keeps running during suspend and cannot be set,
 * which the lease relies on (S6).
 */
uint64_t vt_boottime_ns(void);
/* Returns the value that vt_boottime_ns() will have in ms milliseconds. Negative ms count as 0. */
uint64_t vt_boottime_in_ms(long ms);
/*
 * Returns the milliseconds until end_ns, a time of vt_boottime_ns(), rounded up for poll(). Returns
 * 0 if that time has passed.
 */
int vt_ms_until(uint64_t end_ns);

#endif
