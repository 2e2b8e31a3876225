/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A rate limit for the bytes that a resync reads on this host, and so for those that it sends. */
#ifndef VMTWIN_MIRROR_PATH_RESYNC_PACE_H
#define VMTWIN_MIRROR_PATH_RESYNC_PACE_H

#include <stdbool.h>
#include <stdint.h>

struct data_path;

struct pace {
	uint32_t mbps;	   /* megabits per second; 0: no limit */
	uint64_t until_ns; /* the time at which the bytes charged so far are paid for */
};

/* Charges bytes to the limit at now_ns. It never refuses; an excess delays pace_next_ns. */
void pace_take(struct pace *pace, uint64_t now_ns, uint64_t bytes);
/* Returns the earliest time for the next read, which may be in the past; 0 if there is no limit. */
uint64_t pace_next_ns(const struct pace *pace);

/*
 * Returns true if the resync has to wait for the limit. A timer then calls resync_step when it may
 * continue.
 */
bool pace_holds(struct data_path *path);
/* Cancels the timer that pace_holds has armed. */
void pace_stop(struct data_path *path);

#endif
