// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/unit/unit.h"

#include <errno.h>
#include <poll.h>
#include <sched.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "base/log.h"
#include "protocol/system/ring.h"

#define MS 1000000ull

struct probe {
	struct ring_op op;
	int calls, res;
	struct ring *ring;
	int stop_after;
};

struct clock {
	struct ring_timer timer;
	struct ring *ring;
	int order, *next_order;
	uint64_t fired_ns;
};

static void on_done(struct ring_op *op, int res, bool more)
{
	struct probe *p = (struct probe *)op;
	assert_false(more);
	p->calls++;
	p->res = res;
	if (p->stop_after && p->calls >= p->stop_after)
		ring_stop(p->ring);
}

static void on_fire(struct ring_timer *t)
{
	struct clock *c = (struct clock *)t;
	c->fired_ns = vt_boottime_ns();
	c->order = ++*c->next_order;
	if (c->ring)
		ring_stop(c->ring);
}

static void count_idle(void *ctx)
{
	++*(int *)ctx;
}

static struct ring *open_ring(void)
{
	struct ring *ring;
	assert_int_equal(ring_open(&ring, 8), 0);
	return ring;
}

/* More operations than the queue has entries: ring_sqe submits by itself, callbacks wait for
 * ring_run. */
static void queue_overflow(void **)
{
	struct ring *ring = open_ring();
	struct probe p = {.op.done = on_done, .ring = ring, .stop_after = 100};
	for (int i = 0; i < 100; i++) {
		struct io_uring_sqe *sqe = ring_sqe(ring);
		io_uring_prep_nop(sqe);
		ring_attach(sqe, &p.op);
	}
	assert_int_equal(ring_in_flight(ring), 100);
	assert_int_equal(p.calls, 0);
	assert_int_equal(ring_run(ring), 0);
	assert_int_equal(p.calls, 100);
	assert_int_equal(ring_in_flight(ring), 0);
	ring_close(ring);
}

static void cancel(void **)
{
	int fds[2];
	struct ring *ring = open_ring();
	struct probe p = {.op.done = on_done, .ring = ring, .stop_after = 1};
	assert_int_equal(pipe(fds), 0);
	struct io_uring_sqe *sqe = ring_sqe(ring);
	io_uring_prep_poll_add(sqe, fds[0], POLLIN);
	ring_attach(sqe, &p.op);
	ring_cancel(ring, &p.op);
	assert_int_equal(ring_run(ring), 0);
	assert_int_equal(p.res, -ECANCELED);
	assert_int_equal(ring_in_flight(ring), 0);
	close(fds[0]);
	close(fds[1]);
	ring_close(ring);
}

static void timers_in_order(void **)
{
	int next = 0;
	struct ring *ring = open_ring();
	uint64_t now = vt_boottime_ns();
	struct clock c[4];
	for (int i = 0; i < 4; i++)
		c[i] = (struct clock){.timer.fire = on_fire, .next_order = &next};
	c[0].ring = ring;
	ring_timer_arm(ring, &c[0].timer, now + 40 * MS);
	ring_timer_arm(ring, &c[1].timer, now + 20 * MS);
	ring_timer_arm(ring, &c[2].timer, now + 10 * MS);
	ring_timer_arm(ring, &c[3].timer, now + 5 * MS);
	ring_timer_arm(ring, &c[2].timer, now + 30 * MS); /* moved */
	ring_timer_cancel(ring, &c[3].timer);
	ring_timer_cancel(ring, &c[3].timer);
	assert_int_equal(ring_run(ring), 0);
	assert_int_equal(c[1].order, 1);
	assert_int_equal(c[2].order, 2);
	assert_int_equal(c[0].order, 3);
	assert_int_equal(c[3].order, 0);
	for (int i = 0; i < 3; i++)
		assert_int_equal(c[i].timer.at_ns, 0);
	assert_true(c[0].fired_ns >= now + 40 * MS);
	assert_true(c[0].fired_ns < now + 5000 * MS);
	ring_close(ring);
}

static void step_has_a_limit(void **)
{
	struct ring *ring = open_ring();
	uint64_t start = vt_boottime_ns();
	assert_int_equal(ring_step(ring, 0), 0);
	assert_int_equal(ring_step(ring, start + 20 * MS), 0);
	assert_true(vt_boottime_ns() >= start + 20 * MS);
	ring_close(ring);
}

/* What is done at one moment comes in one round, so that the hooks answer it together. The timer's
 * interrupt comes on the processor that is to wake up, and so before it. */
static void one_round(void **)
{
	struct ring *ring = open_ring();
	struct probe p = {.op.done = on_done};
	cpu_set_t here;
	const struct itimerspec soon = {.it_value.tv_nsec = 20 * MS};
	int fd = timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC);
	assert_true(fd >= 0);
	CPU_ZERO(&here);
	CPU_SET(sched_getcpu(), &here);
	assert_int_equal(sched_setaffinity(0, sizeof here, &here), 0);
	for (int i = 0; i < 5; i++) {
		struct io_uring_sqe *sqe = ring_sqe(ring);
		io_uring_prep_poll_add(sqe, fd, POLLIN);
		ring_attach(sqe, &p.op);
	}
	assert_int_equal(timerfd_settime(fd, 0, &soon, NULL), 0);
	while (p.calls == 0)
		assert_int_equal(ring_step(ring, vt_boottime_ns() + 1000 * MS), 0);
	assert_int_equal(p.calls, 5);
	close(fd);
	ring_close(ring);
}

static void idle_hooks(void **)
{
	int a = 0, b = 0;
	struct ring *ring = open_ring();
	ring_on_idle(ring, count_idle, &a);
	ring_on_idle(ring, count_idle, &b);
	ring_step(ring, 0);
	assert_int_equal(a, 1);
	assert_int_equal(b, 1);
	ring_on_idle(ring, NULL, &a);
	ring_step(ring, 0);
	assert_int_equal(a, 1);
	assert_int_equal(b, 2);
	ring_close(ring);
}

/* Some kernels leave the flag set although there is nothing to take. */
static void announced_in_vain(void **)
{
	struct probe p = {.op.done = on_done};
	struct ring *ring = open_ring();
	unsigned *flags = ((struct io_uring *)ring)->sq.kflags, rounds = 0;
	for (int i = 0; i < 100; i++) { /* completions come soon: it looks out for the next one */
		struct io_uring_sqe *sqe = ring_sqe(ring);
		io_uring_prep_nop(sqe);
		ring_attach(sqe, &p.op);
		ring_step(ring, UINT64_MAX);
	}
	for (uint64_t until = vt_boottime_ns() + 50 * MS; vt_boottime_ns() < until; rounds++) {
		*flags |= IORING_SQ_TASKRUN;
		ring_step(ring, until);
	}
	assert_in_range(rounds, 0, 4);
	ring_close(ring);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(queue_overflow),	 cmocka_unit_test(cancel),
	    cmocka_unit_test(timers_in_order),	 cmocka_unit_test(step_has_a_limit),
	    cmocka_unit_test(idle_hooks),	 cmocka_unit_test(one_round),
	    cmocka_unit_test(announced_in_vain),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
