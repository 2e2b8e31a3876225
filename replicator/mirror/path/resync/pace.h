/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A limit for the bytes that a resync reads here, and so for those that it sends. */
#ifndef VMTWIN_MIRROR_PATH_RESYNC_PACE_H
#define VMTWIN_MIRROR_PATH_RESYNC_PACE_H

#include <stdbool.h>
#include <stdint.h>

struct data_path;

struct pace {
	uint32_t mbps;	   /* megabits per second; 0: no limit */
	uint64_t until_ns; /* what was taken so far is paid for at that moment */
};

/* Takes bytes, whenever it is: who takes more than there is makes the next one wait longer. */
void pace_take(struct pace *pace, uint64_t now_ns, uint64_t bytes);
/* When the next bytes may be taken: a moment not after now, or a later one. */
uint64_t pace_next_ns(const struct pace *pace);

/* True if the resync has to wait; it is called again when it may go on. */
bool pace_holds(struct data_path *path);
/* Nobody waits any more. */
void pace_stop(struct data_path *path);

#endif
