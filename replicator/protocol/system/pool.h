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

#define VP_SIZE ((1u << 20) + 8192) /* a FUSE request of 1 MiB with its header, aligned */

#define VP_LITTLE 65536u /* a payload of up to this many bytes counts as small */

struct vp_pool;

struct vp_buf {
	uint8_t *mem;  /* VP_SIZE bytes, page-aligned */
	uint8_t *data; /* where the payload begins, in mem */
	uint32_t refs;
	bool large; /* it was handed out for a large payload, so all of it may occupy memory */
	struct vp_pool *pool;
	struct vp_buf *next;
};

/* If more large buffers than this were used, the memory is released once all buffers are free. */
#define VP_WARM 64u

/*
 * Creates a pool of `count` buffers, whose memory is touched only when they are used. Returns the
 * pool, which the caller frees with vp_destroy(), or NULL if memory is short.
 */
struct vp_pool *vp_create(unsigned count);
/* Frees the pool and all its buffers. NULL is ignored. */
void vp_destroy(struct vp_pool *pool);
/*
 * Takes a buffer from the pool and returns it with one reference, or returns NULL if none is
 * available. Only `urgent` callers get the reserve, the last eighth of the pool, which keeps
 * acknowledgements flowing when requests fill the rest.
 */
struct vp_buf *vp_get(struct vp_pool *pool, bool urgent);
/*
 * Takes a buffer for a caller that will use about `length` bytes of it; the length only decides
 * which buffer is preferred. Returns it with one reference, or NULL if none is available. Only
 * `urgent` callers get the last eighth of the pool.
 */
struct vp_buf *vp_get_for(struct vp_pool *pool, size_t length, bool urgent);
/* Adds a reference to `buf`, and returns `buf`. */
struct vp_buf *vp_ref(struct vp_buf *buf);
/* Drops a reference. After the last one, the buffer returns to its pool. NULL is ignored. */
void vp_put(struct vp_buf *buf);
/* Returns the number of free buffers, including the reserve for urgent callers. */
unsigned vp_free_count(const struct vp_pool *pool);
/*
 * Registers wake(ctx) to be called once when a buffer becomes free. That buffer may be for urgent
 * callers only, or be taken by then; a caller that gets none must register again. `wake` runs
 * inside vp_put(), so it should only set a flag and call vr_again(). Registering the same wake and
 * ctx twice has no further effect.
 */
void vp_wait(struct vp_pool *pool, void (*wake)(void *ctx), void *ctx);
/* Cancels the registration that vp_wait() has made for this wake and ctx, if there is one. */
void vp_unwait(struct vp_pool *pool, void (*wake)(void *ctx), void *ctx);

#endif
