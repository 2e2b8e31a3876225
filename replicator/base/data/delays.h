/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The longest delay of one kind within the last day or two. Pure. */
#ifndef VMTWIN_BASE_DATA_DELAYS_H
#define VMTWIN_BASE_DATA_DELAYS_H

#include <stdint.h>

#define VT_DELAYS_DAY_NS (86400 * 1000000000ull)

struct vt_delays {
	uint64_t since_ns; /* when the first of the two days began; 0: never */
	uint64_t day_ns;   /* when this one did */
	uint32_t today_ms, yesterday_ms;
};

void vt_delays_note(struct vt_delays *d, uint64_t now_ns, uint64_t delay_ns);
uint32_t vt_delays_worst_ms(const struct vt_delays *d);

#endif
