/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The worker's event loop: one io_uring, one thread, no locks (docs/internals/ARCHITECTURE.md).
 * Each asynchronous operation is a ring_op that is embedded in its owner's struct. Its callback
 * runs from ring_run() or ring_step(), never during a submission.
 */
#ifndef VMTWIN_PROTOCOL_SYSTEM_RING_H
#define VMTWIN_PROTOCOL_SYSTEM_RING_H

#include <liburing.h>
#include <stdbool.h>
#include <stdint.h>

struct ring;

/* One operation in flight. The owner keeps it alive until done was called. */
struct ring_op {
	/* Called on completion, with the cqe's result. `more` is true if a multishot continues. */
	void (*done)(struct ring_op *op, int res, bool more);
};

/* A one-shot timer in CLOCK_BOOTTIME. Zero it, set fire, then arm and cancel at will. */
struct ring_timer {
	void (*fire)(struct ring_timer *t);
	uint64_t at_ns;		 /* 0: not armed */
	struct ring_timer *next; /* private */
};

/*
 * Creates a loop whose submission queue has `entries` places (a power of two). Returns 0 and sets
 * *ring, which the caller frees with ring_close(), or a negative errno. The thread that opens a
 * ring must also run it, with no fork in between.
 */
int ring_open(struct ring **ring, unsigned entries);
/* Frees the ring, without running the callbacks of pending operations. NULL is ignored. */
void ring_close(struct ring *ring);
/*
 * Registers `fd` with the ring, so that its file stays open until the ring is closed and its last
 * request has ended. A ring takes only one such file. Returns 0, or a negative errno.
 */
int ring_keep_open(struct ring *ring, int fd);
/*
 * Returns a free submission entry, never NULL: a full queue is submitted first. The caller fills it
 * with io_uring_prep_*() and must then call ring_attach(). The entry goes to the kernel at the
 * latest when the loop next waits.
 */
struct io_uring_sqe *ring_sqe(struct ring *ring);
/* Ties `op` to a prepared entry, so that op->done is called when that entry completes. */
static inline void ring_attach(struct io_uring_sqe *sqe, struct ring_op *op)
{
	io_uring_sqe_set_data(sqe, op);
}
/* Asks the kernel to cancel `op`. op->done is still called, with -ECANCELED or the result. */
void ring_cancel(struct ring *ring, struct ring_op *op);
/* Sets the timer to fire once at the CLOCK_BOOTTIME time at_ns, replacing any previous time. */
void ring_timer_arm(struct ring *ring, struct ring_timer *t, uint64_t at_ns);
/* Disarms the timer. Does nothing if it is not armed. */
void ring_timer_cancel(struct ring *ring, struct ring_timer *t);
/* The number of idle hooks that one ring can have. */
#define RING_IDLE_MAX 8
/*
 * Registers idle(ctx) to be called after each batch of completions, before the loop waits again;
 * that is the place to flush outgoing data. Each ctx has one hook, and hooks run in the order of
 * their registration. If `idle` is NULL, the hook of ctx is removed.
 */
void ring_on_idle(struct ring *ring, void (*idle)(void *ctx), void *ctx);
/*
 * Makes the loop run the idle hooks again before it blocks. Use it for work that turns up after its
 * owner's hook has run in this round, as when another hook sends a frame or frees a buffer.
 */
void ring_again(struct ring *ring);
/* Runs the loop until ring_stop() is called. Returns 0, or a negative errno if io_uring fails. */
int ring_run(struct ring *ring);
/*
 * Runs one round of the loop: calls the idle hooks, waits for a completion or a timer, and runs
 * their callbacks. It waits at most until the CLOCK_BOOTTIME time until_ns; 0 only polls. Returns
 * 0, or a negative errno if io_uring fails. It is meant for shutdown and for tests, and must not be
 * called from a callback.
 */
int ring_step(struct ring *ring, uint64_t until_ns);
/* Makes ring_run() return at the end of the current round. */
void ring_stop(struct ring *ring);
/* Returns the number of operations from ring_sqe() that have not completed. Timers do not count. */
unsigned ring_in_flight(const struct ring *ring);

#endif
