/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A ring allocator for the payloads of writes that were acknowledged ahead of the peer (mode
 * async), so that such a write can release its large buffer at once. Pieces are allocated at the
 * head, may be released in any order, and become free at the tail. The memory is bounded, locked,
 * and allocated when the mode begins.
 */
#ifndef VMTWIN_MIRROR_PATH_LAG_RING_H
#define VMTWIN_MIRROR_PATH_LAG_RING_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct lag_ring {
	uint8_t *mem;
	size_t size; /* in bytes; 0 if the ring is not open */
	size_t head; /* the next piece begins here */
	size_t tail; /* the oldest piece begins here */
	size_t used;
};

/*
 * Allocates and locks size bytes, which must hold at least one piece of FRAME_PAYLOAD_MAX. Returns
 * 0, or -ENOMEM if the memory cannot be allocated or locked.
 */
int lag_ring_open(struct lag_ring *ring, size_t size);
/* Frees the ring's memory, if it has any. All pieces must have been released. */
void lag_ring_close(struct lag_ring *ring);
/* Allocates length contiguous bytes. Returns them, or NULL if there is no room now. */
void *lag_ring_take(struct lag_ring *ring, size_t length);
/* Releases a piece that lag_ring_take has returned. */
void lag_ring_give(struct lag_ring *ring, void *piece);

#endif
