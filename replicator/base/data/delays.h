/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Tracks the longest delay of one kind within the last day or two. Does no I/O. */
#ifndef VMTWIN_BASE_DATA_DELAYS_H
#define VMTWIN_BASE_DATA_DELAYS_H

#include <stdint.h>

#define VT_DELAYS_DAY_NS (86400 * 1000000000ull)

struct vt_delays {
	uint64_t since_ns; /* when the first of the two days began; 0: never */
	/* When the current day began. */
	uint64_t day_ns;
	uint32_t today_ms, yesterday_ms;
};

/* Records a delay of delay_ns, seen at now_ns. Begins a new day if the current one is over. */
void vt_delays_note(struct vt_delays *d, uint64_t now_ns, uint64_t delay_ns);
/* Returns the longest delay recorded in the current and the previous day, or 0 if there is none. */
uint32_t vt_delays_worst_ms(const struct vt_delays *d);

#endif
