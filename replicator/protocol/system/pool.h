/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A bounded pool of reference-counted, page-aligned buffers of one size. They are the only memory
 * that grows with load. While the pool is empty, no more requests or frames are read, which
 * provides back-pressure.
 *
 * A buffer occupies memory only as far as it has ever been filled. So buffers that have held large
 * payloads have their own free list, and are preferred for large requests. Otherwise every buffer
 * would be filled eventually, however rare large requests are.
 */
#ifndef VMTWIN_PROTOCOL_SYSTEM_POOL_H
#define VMTWIN_PROTOCOL_SYSTEM_POOL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define POOL_SIZE ((1u << 20) + 8192) /* a FUSE request of 1 MiB with its header, aligned */

#define POOL_LITTLE 65536u /* a payload of up to this many bytes counts as small */

struct pool;

struct pool_buf {
	uint8_t *mem;  /* POOL_SIZE bytes, page-aligned */
	uint8_t *data; /* where the payload begins, in mem */
	uint32_t refs;
	bool large; /* it was handed out for a large payload, so all of it may occupy memory */
	struct pool *pool;
	struct pool_buf *next;
};

/* If more large buffers than this were used, the memory is released once all buffers are free. */
#define POOL_WARM 64u

/*
 * Creates a pool of `count` buffers, whose memory is touched only when they are used. Returns the
 * pool, which the caller frees with pool_destroy(), or NULL if memory is short.
 */
struct pool *pool_create(unsigned count);
/* Frees the pool and all its buffers. NULL is ignored. */
void pool_destroy(struct pool *pool);
/*
 * Takes a buffer from the pool and returns it with one reference, or returns NULL if none is
 * available. Only `urgent` callers get the reserve, the last eighth of the pool, which keeps
 * acknowledgements flowing when requests fill the rest.
 */
struct pool_buf *pool_get(struct pool *pool, bool urgent);
/*
 * Takes a buffer for a caller that will use about `length` bytes of it; the length only decides
 * which buffer is preferred. Returns it with one reference, or NULL if none is available. Only
 * `urgent` callers get the last eighth of the pool.
 */
struct pool_buf *pool_get_for(struct pool *pool, size_t length, bool urgent);
/* Adds a reference to `buf`, and returns `buf`. */
struct pool_buf *pool_ref(struct pool_buf *buf);
/* Drops a reference. After the last one, the buffer returns to its pool. NULL is ignored. */
void pool_put(struct pool_buf *buf);
/* Returns the number of free buffers, including the reserve for urgent callers. */
unsigned pool_free_count(const struct pool *pool);
/*
 * Registers wake(ctx) to be called once when a buffer becomes free. That buffer may be for urgent
 * callers only, or be taken by then; a caller that gets none must register again. `wake` runs
 * inside pool_put(), so it should only set a flag and call ring_again(). Registering the same wake
 * and ctx twice has no further effect.
 */
void pool_wait(struct pool *pool, void (*wake)(void *ctx), void *ctx);
/* Cancels the registration that pool_wait() has made for this wake and ctx, if there is one. */
void pool_unwait(struct pool *pool, void (*wake)(void *ctx), void *ctx);

#endif
