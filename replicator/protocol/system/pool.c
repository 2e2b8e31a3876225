// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/system/pool.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#include "base/os/kernel.h"

/* The users of one pool are few and fixed: FUSE front, link, resync reader, and room for tests. */
#define WAITERS_MAX 16

struct waiter {
	void (*wake)(void *ctx);
	void *ctx;
};

struct pool {
	uint8_t *area; /* count * POOL_SIZE, pages appear when first written */
	size_t area_size;
	struct pool_buf *bufs;
	/* Indexed by `large`. Last in, first out, so that a warm buffer is used again. */
	struct pool_buf *free[2];
	unsigned count, free_count, reserve, large;
	unsigned waiters_len;
	struct waiter waiters[WAITERS_MAX];
};

static_assert(POOL_SIZE % 4096 == 0, "buffers follow each other page-aligned");

static void add_free(struct pool *pool, struct pool_buf *buf)
{
	buf->next = pool->free[buf->large];
	pool->free[buf->large] = buf;
}

/* Resets the pool to the state in which all buffers are free and occupy no memory. */
static void reset_buffers(struct pool *pool)
{
	pool->free[false] = pool->free[true] = NULL;
	pool->free_count = pool->count;
	pool->large = 0;
	for (unsigned i = pool->count; i-- > 0;) {
		pool->bufs[i] =
		    (struct pool_buf){.mem = pool->area + (size_t)i * POOL_SIZE, .pool = pool};
		add_free(pool, &pool->bufs[i]);
	}
}

struct pool *pool_create(unsigned count)
{
	struct pool *pool = calloc(1, sizeof *pool);
	if (!pool)
		return NULL;
	pool->count = count;
	pool->reserve = count / 8;
	pool->area_size = (size_t)count * POOL_SIZE;
	pool->bufs = calloc(count, sizeof *pool->bufs);
	pool->area = mmap(NULL, pool->area_size, PROT_READ | PROT_WRITE,
			  MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
	if (!pool->bufs || pool->area == MAP_FAILED) {
		if (pool->area != MAP_FAILED)
			munmap(pool->area, pool->area_size);
		free(pool->bufs);
		free(pool);
		return NULL;
	}
	reset_buffers(pool);
	return pool;
}

void pool_destroy(struct pool *pool)
{
	if (!pool)
		return;
	munmap(pool->area, pool->area_size);
	free(pool->bufs);
	free(pool);
}

struct pool_buf *pool_get_for(struct pool *pool, size_t length, bool urgent)
{
	bool large = length > POOL_LITTLE;
	if (pool->free_count <= (urgent ? 0 : pool->reserve))
		return NULL;
	struct pool_buf **list = &pool->free[pool->free[large] ? large : !large], *buf = *list;
	*list = buf->next;
	pool->free_count--;
	buf->next = NULL;
	buf->data = buf->mem;
	buf->refs = 1;
	pool->large += large && !buf->large;
	buf->large |= large;
	return buf;
}

struct pool_buf *pool_get(struct pool *pool, bool urgent)
{
	return pool_get_for(pool, POOL_SIZE, urgent);
}

struct pool_buf *pool_ref(struct pool_buf *buf)
{
	assert(buf->refs > 0);
	buf->refs++;
	return buf;
}

/* Calls all waiters. One that finds the pool empty again waits again, behind the others. */
static void wake_all(struct pool *pool)
{
	struct waiter waiters[WAITERS_MAX];
	unsigned n = pool->waiters_len;
	memcpy(waiters, pool->waiters, n * sizeof *waiters);
	pool->waiters_len = 0;
	for (unsigned i = 0; i < n; i++)
		waiters[i].wake(waiters[i].ctx);
}

/*
 * Releases the memory of all buffers, while none is in use. Held writes or a slow disk may have
 * filled them all.
 */
static void give_memory_back(struct pool *pool)
{
	if (madvise(pool->area, pool->area_size, MADV_DONTNEED_LOCKED) == 0)
		reset_buffers(pool);
}

void pool_put(struct pool_buf *buf)
{
	if (!buf)
		return;
	assert(buf->refs > 0);
	if (--buf->refs > 0)
		return;
	struct pool *pool = buf->pool;
	add_free(pool, buf);
	pool->free_count++;
	if (pool->free_count == pool->count && pool->large > POOL_WARM)
		give_memory_back(pool);
	/* An urgent user may be waiting for the first buffer of an empty pool. */
	if (pool->waiters_len > 0 && (pool->free_count > pool->reserve || pool->free_count == 1))
		wake_all(pool);
}

unsigned pool_free_count(const struct pool *pool)
{
	return pool->free_count;
}

void pool_wait(struct pool *pool, void (*wake)(void *ctx), void *ctx)
{
	for (unsigned i = 0; i < pool->waiters_len; i++)
		if (pool->waiters[i].wake == wake && pool->waiters[i].ctx == ctx)
			return;
	assert(pool->waiters_len < WAITERS_MAX);
	pool->waiters[pool->waiters_len++] = (struct waiter){.wake = wake, .ctx = ctx};
}

void pool_unwait(struct pool *pool, void (*wake)(void *ctx), void *ctx)
{
	unsigned kept = 0;
	for (unsigned i = 0; i < pool->waiters_len; i++)
		if (pool->waiters[i].wake != wake || pool->waiters[i].ctx != ctx)
			pool->waiters[kept++] = pool->waiters[i];
	pool->waiters_len = kept;
}
