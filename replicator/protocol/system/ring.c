// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/system/ring.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>

#include "base/log.h"
#include "protocol/system/old_liburing.h"

/* Completions handled before idle callbacks get their turn. */
#define BATCH_MAX 512
/* The most system calls that fetch one batch of completions. */
#define TAKES_MAX 25
/* Times idle hooks are called before one wait, if one asks for it. */
#define HOOK_ROUNDS 2
/* Timers fired in one round; one that arms itself again in the past can't starve the rest. */
#define FIRE_MAX 64
/* The kernel counts a wait in CLOCK_MONOTONIC, which stands still in suspend; timers are BOOTTIME.
 * No wait is longer than this, so a timer that came due in suspend fires soon after. */
#define WAIT_MAX_NS 1000000000u
/*
 * Waking a thread takes longer than a fast disk needs for a read. So the thread polls for this long
 * before it sleeps, if the last completion came within this time.
 */
#define BUSY_POLL_NS 20000u
#define POLLS_PER_CLOCK_READ 64 /* polls between two readings of the clock */
/* If more time than this passes between two readings, another task needs the processor. */
#define PREEMPTED_NS 10000u
/* For how long the thread does not poll after it was preempted. */
#define GIVE_WAY_NS 20000000u
/* Tries to hand over a full submission queue before the kernel is taken for broken. */
#define SUBMIT_TRIES 1000

struct idle_hook {
	void (*idle)(void *ctx);
	void *ctx;
};

struct ring {
	struct io_uring uring;
	struct ring_timer *timers; /* sorted by at_ns */
	struct idle_hook idle[RING_IDLE_MAX];
	unsigned idle_len;
	unsigned in_flight;
	bool stopped;
	bool again;	      /* don't block in the coming wait */
	bool soon;	      /* the last wait was shorter than BUSY_POLL_NS */
	uint64_t give_way_ns; /* there is no busy polling until then */
};

static int init_uring(struct io_uring *uring, unsigned entries)
{
	/* Best first; an older kernel answers EINVAL to a flag it doesn't know. TASKRUN_FLAG: see
	 * take_all(). */
	static const unsigned flags[] = {
	    IORING_SETUP_SINGLE_ISSUER | IORING_SETUP_DEFER_TASKRUN | IORING_SETUP_TASKRUN_FLAG,
	    IORING_SETUP_COOP_TASKRUN | IORING_SETUP_TASKRUN_FLAG,
	    0,
	};
	int rc = -EINVAL;
	for (size_t i = 0; rc == -EINVAL && i < sizeof flags / sizeof flags[0]; i++) {
		struct io_uring_params params = {
		    .flags = flags[i] | IORING_SETUP_CQSIZE,
		    .cq_entries = entries * 8,
		};
		rc = io_uring_queue_init_params(entries, uring, &params);
	}
	return rc;
}

int ring_open(struct ring **out, unsigned entries)
{
	struct ring *ring = calloc(1, sizeof *ring);
	if (!ring)
		return -ENOMEM;
	int rc = init_uring(&ring->uring, entries);
	if (rc < 0) {
		free(ring);
		return rc;
	}
	*out = ring;
	return 0;
}

void ring_close(struct ring *ring)
{
	if (!ring)
		return;
	io_uring_queue_exit(&ring->uring);
	free(ring);
}

int ring_keep_open(struct ring *ring, int fd)
{
	return io_uring_register_files(&ring->uring, &fd, 1);
}

static struct io_uring_sqe *get_sqe(struct ring *ring)
{
	struct io_uring_sqe *sqe = io_uring_get_sqe(&ring->uring);
	for (int tries = 0; !sqe; tries++) {
		/* Completions are only dispatched by ring_run: this never calls back. */
		int rc = io_uring_submit(&ring->uring);
		bool again = rc >= 0 || rc == -EINTR || rc == -EAGAIN || rc == -EBUSY;
		if (!again || tries > SUBMIT_TRIES)
			abort();
		sqe = io_uring_get_sqe(&ring->uring);
	}
	return sqe;
}

struct io_uring_sqe *ring_sqe(struct ring *ring)
{
	ring->in_flight++;
	return get_sqe(ring);
}

void ring_cancel(struct ring *ring, struct ring_op *op)
{
	struct io_uring_sqe *sqe = get_sqe(ring);
	io_uring_prep_cancel(sqe, op, 0);
	io_uring_sqe_set_data(sqe, NULL); /* the answer that counts is op's own */
}

void ring_timer_arm(struct ring *ring, struct ring_timer *t, uint64_t at_ns)
{
	ring_timer_cancel(ring, t);
	t->at_ns = at_ns ? at_ns : 1;
	struct ring_timer **at = &ring->timers;
	while (*at && (*at)->at_ns <= t->at_ns)
		at = &(*at)->next;
	t->next = *at;
	*at = t;
}

void ring_timer_cancel(struct ring *ring, struct ring_timer *t)
{
	if (!t->at_ns)
		return;
	struct ring_timer **at = &ring->timers;
	while (*at && *at != t)
		at = &(*at)->next;
	assert(*at == t);
	*at = t->next;
	t->next = NULL;
	t->at_ns = 0;
}

void ring_on_idle(struct ring *ring, void (*idle)(void *ctx), void *ctx)
{
	unsigned kept = 0;
	for (unsigned i = 0; i < ring->idle_len; i++)
		if (ring->idle[i].ctx != ctx)
			ring->idle[kept++] = ring->idle[i];
	ring->idle_len = kept;
	if (!idle)
		return;
	assert(ring->idle_len < RING_IDLE_MAX);
	ring->idle[ring->idle_len++] = (struct idle_hook){.idle = idle, .ctx = ctx};
}

static void fire_timers(struct ring *ring)
{
	if (!ring->timers)
		return;
	uint64_t now = vt_boottime_ns();
	for (int n = 0; n < FIRE_MAX; n++) {
		struct ring_timer *t = ring->timers;
		if (!t || t->at_ns > now)
			return;
		ring->timers = t->next;
		t->next = NULL;
		t->at_ns = 0;
		t->fire(t);
	}
}

/*
 * Returns true if the kernel has work for this thread. Linux 7.3 sometimes leaves the flag set when
 * that work is done.
 */
static bool is_announced(const struct ring *ring)
{
	return IO_URING_READ_ONCE(*ring->uring.sq.kflags) & IORING_SQ_TASKRUN;
}

/*
 * Fetches all pending completions, and returns their number. Since Linux 6.13, a woken process gets
 * one completion, however many there are, and 20 with each further call. Completions that are
 * answered together must be fetched together, because an acknowledgement for one write costs as
 * much as one for all.
 */
static unsigned take_all(struct ring *ring)
{
	unsigned ready = io_uring_cq_ready(&ring->uring);
	for (int n = 0; n < TAKES_MAX && is_announced(ring); n++) {
		unsigned had = ready;
		io_uring_get_events(&ring->uring); /* the next wait reports any error */
		ready = io_uring_cq_ready(&ring->uring);
		if (ready == had)
			break;
	}
	return ready;
}

static void dispatch(struct ring *ring)
{
	struct io_uring_cqe *cqe;
	unsigned ready = take_all(ring);
	ring->soon &= ready > 0; /* if nothing came, the next wait sleeps without polling */
	if (ready > BATCH_MAX)
		ready = BATCH_MAX;
	for (; ready > 0 && io_uring_peek_cqe(&ring->uring, &cqe) == 0; ready--) {
		struct ring_op *op = io_uring_cqe_get_data(cqe);
		int res = cqe->res;
		bool more = cqe->flags & IORING_CQE_F_MORE;
		io_uring_cqe_seen(&ring->uring, cqe);
		if (!op)
			continue;
		if (!more)
			ring->in_flight--;
		op->done(op, res, more);
	}
}

static uint64_t wait_ns(const struct ring *ring, uint64_t until_ns)
{
	uint64_t now = vt_boottime_ns();
	if (ring->timers && ring->timers->at_ns < until_ns)
		until_ns = ring->timers->at_ns;
	if (until_ns <= now)
		return 0;
	return until_ns - now < WAIT_MAX_NS ? until_ns - now : WAIT_MAX_NS;
}

/*
 * Runs the idle hooks. Their owners may have queued data since the last round, outside any
 * callback. Work that one hook leaves for another is done in a second turn, because a system call
 * in between would cost a write too much time.
 */
static void run_hooks(struct ring *ring)
{
	bool stopped = ring->stopped;
	for (int turn = 0; turn < HOOK_ROUNDS; turn++) {
		ring->again = false;
		for (unsigned i = 0; i < ring->idle_len; i++)
			ring->idle[i].idle(ring->idle[i].ctx);
		if (!ring->again)
			break;
	}
	if (ring->stopped && !stopped)
		ring->again = true;
}

static bool is_there(const struct ring *ring)
{
	return io_uring_cq_ready(&ring->uring) > 0 || is_announced(ring);
}

/* Polls briefly. Returns true if a completion has come, so that the thread need not sleep. */
static bool busy_poll(struct ring *ring)
{
	uint64_t began = vt_boottime_ns(), last = began, now = began;
	if (!ring->soon || began < ring->give_way_ns)
		return false;
	if (io_uring_sq_ready(&ring->uring) > 0 && io_uring_submit_and_get_events(&ring->uring) < 0)
		return false; /* the wait that follows reports the error */
	for (; now - began < BUSY_POLL_NS; last = now) {
		for (int i = 0; i < POLLS_PER_CLOCK_READ; i++)
			if (is_there(ring))
				return true;
		now = vt_boottime_ns();
		if (now - last > PREEMPTED_NS) {
			ring->give_way_ns = now + GIVE_WAY_NS;
			break;
		}
	}
	return is_there(ring);
}

static int wait_for_one(struct ring *ring, uint64_t ns)
{
	uint64_t began = vt_boottime_ns();
	struct __kernel_timespec ts = {
	    .tv_sec = (long long)(ns / 1000000000u),
	    .tv_nsec = (long long)(ns % 1000000000u),
	};
	struct io_uring_cqe *cqe;
	bool has_completion = ns > BUSY_POLL_NS && busy_poll(ring);
	int rc = 0;
	if (!has_completion)
		rc = io_uring_submit_and_wait_timeout(&ring->uring, &cqe, 1, &ts, NULL);
	ring->soon = vt_boottime_ns() - began < BUSY_POLL_NS;
	return rc;
}

int ring_step(struct ring *ring, uint64_t until_ns)
{
	run_hooks(ring);
	uint64_t ns = ring->again ? 0 : wait_ns(ring, until_ns);
	int rc;
	if (ns)
		rc = wait_for_one(ring, ns);
	else
		rc = io_uring_submit_and_get_events(&ring->uring);
	if (rc < 0 && rc != -ETIME && rc != -EINTR && rc != -EAGAIN && rc != -EBUSY)
		return rc;
	/*
	 * Completions come before timers. After a stall of this thread, the data that the peer has
	 * sent meanwhile must count before a timer declares it silent.
	 */
	dispatch(ring);
	fire_timers(ring);
	return 0;
}

int ring_run(struct ring *ring)
{
	ring->stopped = false;
	while (!ring->stopped) {
		int rc = ring_step(ring, UINT64_MAX);
		if (rc < 0)
			return rc;
	}
	return 0;
}

void ring_stop(struct ring *ring)
{
	ring->stopped = true;
	ring->again = true;
}

void ring_again(struct ring *ring)
{
	ring->again = true;
}

unsigned ring_in_flight(const struct ring *ring)
{
	return ring->in_flight;
}
