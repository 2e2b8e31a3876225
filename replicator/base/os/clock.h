/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The clock that all waiting goes by, and how long it is until a moment. */
#ifndef VMTWIN_BASE_OS_CLOCK_H
#define VMTWIN_BASE_OS_CLOCK_H

#include <stdint.h>

#define VT_NS_PER_MS 1000000ull

/* Nanoseconds of CLOCK_BOOTTIME: goes on in suspend and is not set by anybody (lease, S6). */
uint64_t vt_boottime_ns(void);
/* The moment that comes in so many milliseconds. */
uint64_t vt_boottime_in_ms(long ms);
/* Milliseconds until that moment, rounded up, as poll() takes them; 0: it is over. */
int vt_ms_until(uint64_t end_ns);

#endif
