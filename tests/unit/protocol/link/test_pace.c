// SPDX-License-Identifier: GPL-2.0-or-later
/* A bulk transfer before a bottleneck with a plain queue. */
#include "tests/unit/unit.h"

#include <sys/param.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/os/clock.h"
#include "protocol/link/pace.h"

#define GIGABIT UINT64_C(125000000)
#define SAMPLE_US 40000
#define SAMPLES 1000
#define QUEUE_MAX_US 50000

struct way {
	uint64_t bytes_per_s;
	uint32_t shortest_us, empty_us; /* round trips: what TCP remembers, and without our queue */
	int64_t queue_us;
	uint64_t now_ns;
	struct link_pace pace;
};

struct averages {
	uint64_t percent, queue_us;
};

static uint64_t one_sample(struct way *w)
{
	uint64_t sent = w->pace.bytes_per_s ? w->pace.bytes_per_s : 2 * w->bytes_per_s;
	int64_t work_us = w->queue_us + (int64_t)(sent * SAMPLE_US / w->bytes_per_s);
	uint64_t rate = w->bytes_per_s * (uint64_t)MIN(work_us, SAMPLE_US) / SAMPLE_US;
	w->queue_us = MIN(MAX(work_us - SAMPLE_US, 0), QUEUE_MAX_US);
	w->now_ns += SAMPLE_US * 1000;
	const struct link_network net = {rate, w->shortest_us, w->empty_us + (uint32_t)w->queue_us};
	link_pace_fit(&w->pace, &net, w->now_ns);
	return rate;
}

static struct averages after_a_while(struct way *w)
{
	uint64_t rates = 0, queues_us = 0;
	for (int i = 0; i < SAMPLES; i++) {
		rates += one_sample(w);
		queues_us += (uint64_t)w->queue_us;
	}
	return (struct averages){rates * 100 / w->bytes_per_s / SAMPLES, queues_us / SAMPLES};
}

static void the_link_is_used_and_its_queue_stays_short(void **)
{
	struct way rack = {GIGABIT, 200, .empty_us = 200},
		   town = {GIGABIT / 10, 10000, .empty_us = 10000};
	struct averages near = after_a_while(&rack), far = after_a_while(&town);
	assert_true(near.percent >= 90 && near.queue_us < 1000);
	assert_true(far.percent >= 90 && far.queue_us < 4000);
}

static void it_follows_a_link_that_changes(void **)
{
	struct way w = {GIGABIT, 200, .empty_us = 200};
	after_a_while(&w);
	w.bytes_per_s /= 10;
	assert_in_range(after_a_while(&w).queue_us, 0, 2000);
	w.bytes_per_s *= 10;
	assert_in_range(after_a_while(&w).percent, 80, 100);
}

static void a_queue_of_others_does_not_starve_it(void **)
{
	struct way w = {GIGABIT, 200, .empty_us = 50000};
	assert_in_range(after_a_while(&w).percent, 80, 100);
	w.empty_us = 200;
	after_a_while(&w);
	assert_in_range(after_a_while(&w).queue_us, 0, 1000);
}

static void stalls_of_a_host_do_not_add_up(void **)
{
	struct way w = {GIGABIT, 200, .empty_us = 200};
	after_a_while(&w);
	for (int stall = 0; stall < 8; stall++) {
		uint64_t rate = one_sample(&w);
		link_pace_fit(&w.pace, &(struct link_network){rate / 4, 200, 9000}, w.now_ns);
		for (int i = 0; i < 4; i++)
			one_sample(&w);
	}
	assert_true(one_sample(&w) > GIGABIT / 4 * 3);
}

static void a_low_first_rate_is_left_within_a_second(void **)
{
	struct way w = {GIGABIT, 200, .empty_us = 200};
	link_pace_fit(&w.pace, &(struct link_network){GIGABIT / 4, 200, 9000}, 0);
	for (int i = 0; i < 1000000 / SAMPLE_US; i++)
		one_sample(&w);
	assert_true(one_sample(&w) > GIGABIT / 4 * 3);
}

static void a_pace_that_is_not_reached_ends(void **)
{
	struct link_pace pace = {.bytes_per_s = GIGABIT};
	for (int i = 0; i < SAMPLES; i++)
		link_pace_fit(&pace, &(struct link_network){GIGABIT, 200, 200}, 0);
	assert_int_equal(pace.bytes_per_s, 0);
}

static unsigned long pace_after(int fd, uint64_t bytes_per_s)
{
	unsigned long rate = 0;
	link_pace_set(fd, &(struct link_pace){.bytes_per_s = bytes_per_s});
	getsockopt(fd, SOL_SOCKET, SO_MAX_PACING_RATE, &rate, &(socklen_t){sizeof rate});
	return rate;
}

/* Under vmtwind a move has no CAP_NET_ADMIN, and neither has a user other than root. */
static void it_needs_no_privilege(void **)
{
	int fd = socket(AF_INET, SOCK_STREAM, 0);
	uid_t user = geteuid();
	assert_true(user != 0 || seteuid(65534) == 0);
	assert_int_equal(pace_after(fd, GIGABIT), GIGABIT);
	assert_int_equal(pace_after(fd, 0), ~0ul);
	assert_int_equal(seteuid(user), 0);
	close(fd);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_link_is_used_and_its_queue_stays_short),
	    cmocka_unit_test(it_follows_a_link_that_changes),
	    cmocka_unit_test(a_queue_of_others_does_not_starve_it),
	    cmocka_unit_test(stalls_of_a_host_do_not_add_up),
	    cmocka_unit_test(a_low_first_rate_is_left_within_a_second),
	    cmocka_unit_test(a_pace_that_is_not_reached_ends),
	    cmocka_unit_test(it_needs_no_privilege),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
