/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Memory of its own for what the guest was told ahead of the peer (mode async): such a write gives
 * its large buffer back at once. A ring: pieces are taken at one end and, given back in any order,
 * become free at the other. Bounded, locked, and allocated when the mode begins.
 */
#ifndef VMTWIN_MIRROR_PATH_LAG_RING_H
#define VMTWIN_MIRROR_PATH_LAG_RING_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct lag_ring {
	uint8_t *mem;
	size_t size; /* 0: there is none */
	size_t head; /* the next piece begins here */
	size_t tail; /* the oldest piece */
	size_t used;
};

/* Of at least one piece of VF_PAYLOAD_MAX. 0, or -ENOMEM if so much can't be had or locked. */
int lag_ring_open(struct lag_ring *ring, size_t size);
/* Everything was given back. */
void lag_ring_close(struct lag_ring *ring);
/* length bytes in one piece, or NULL if there is no room now. */
void *lag_ring_take(struct lag_ring *ring, size_t length);
void lag_ring_give(struct lag_ring *ring, void *piece);

#endif
