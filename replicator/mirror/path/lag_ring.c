// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/path/lag_ring.h"

#include <assert.h>
#include <errno.h>
#include <sys/mman.h>

/* The header that precedes each piece. */
struct head {
	uint64_t size; /* including this header */
	uint64_t taken;
};

#define ALIGN sizeof(struct head)

static struct head *at(const struct lag_ring *ring, size_t offset)
{
	return (struct head *)(void *)(ring->mem + offset);
}

int lag_ring_open(struct lag_ring *ring, size_t size)
{
	assert(ring->size == 0 && size % ALIGN == 0);
	void *mem = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	if (mem == MAP_FAILED)
		return -ENOMEM;
	if (mlock(mem, size) < 0) {
		munmap(mem, size);
		return -ENOMEM;
	}
	*ring = (struct lag_ring){.mem = mem, .size = size};
	return 0;
}

void lag_ring_close(struct lag_ring *ring)
{
	assert(ring->used == 0);
	if (ring->size > 0)
		munmap(ring->mem, ring->size);
	*ring = (struct lag_ring){};
}

static void *place(struct lag_ring *ring, size_t size, bool taken)
{
	struct head *piece = at(ring, ring->head);
	*piece = (struct head){.size = size, .taken = taken};
	ring->head = (ring->head + size) % ring->size;
	ring->used += size;
	return piece + 1;
}

void *lag_ring_take(struct lag_ring *ring, size_t length)
{
	size_t need = sizeof(struct head) + (length + ALIGN - 1) / ALIGN * ALIGN;
	if (ring->used == 0)
		ring->head = ring->tail = 0;
	if (need > ring->size - ring->used)
		return NULL;
	if (ring->head < ring->tail) /* the free room is in one piece */
		return place(ring, need, true);
	size_t rest = ring->size - ring->head;
	if (need > rest) {
		if (need > ring->tail)
			return NULL;
		place(ring, rest, false); /* the rest is too short, and is skipped */
	}
	return place(ring, need, true);
}

void lag_ring_give(struct lag_ring *ring, void *piece)
{
	struct head *given = (struct head *)piece - 1;
	assert(given->taken);
	given->taken = 0;
	while (ring->used > 0 && !at(ring, ring->tail)->taken) {
		size_t size = at(ring, ring->tail)->size;
		ring->tail = (ring->tail + size) % ring->size;
		ring->used -= size;
	}
}
