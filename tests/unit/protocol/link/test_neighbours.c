// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/unit/unit.h"

#include <stdlib.h>
#include <unistd.h>

#include "protocol/link/neighbours.h"
#include "protocol/link/window.h"

#define SECOND 1000000000ull
#define DEBIAN_MOST 425984 /* twice net.core.wmem_max */
#define GIGABIT 125000000

static void only_recent_flushes_of_others_count(void **)
{
	char file[] = "/tmp/vmtwin-test-commits-XXXXXX";
	struct neighbours busy = {.file = file, .self = 1}, quiet = {.file = file, .self = 2};
	close(mkstemp(file));
	assert_false(neighbours_are_committing(&busy, SECOND));
	neighbours_announce_flush(&busy, SECOND);
	assert_false(neighbours_are_committing(&busy, SECOND));
	neighbours_announce_flush(&quiet, 2 * SECOND);
	neighbours_announce_flush(&busy, 2 * SECOND);
	assert_true(neighbours_are_committing(&busy, 2 * SECOND));
	assert_false(neighbours_are_committing(&busy, 3 * SECOND));
	neighbours_announce_flush(&quiet, 99 * SECOND);
	assert_false(neighbours_are_committing(&busy, 3 * SECOND));
	assert_int_equal(unlink(file), 0);
}

static uint64_t first_limit(uint64_t most, uint32_t trip_us)
{
	struct window_limit limit = {};
	window_fit(&limit, &(struct window_network){GIGABIT, trip_us, 30000}, most, SECOND);
	return limit.bytes;
}

static void a_window_that_is_too_small_is_not_used(void **)
{
	assert_int_equal(first_limit(DEBIAN_MOST, 200), window_bytes(GIGABIT, 200));
	assert_int_equal(first_limit(DEBIAN_MOST, 1000), DEBIAN_MOST);
	assert_int_equal(first_limit(DEBIAN_MOST, 10000), 0);
	assert_int_equal(first_limit(0, 200), 0);
}

/* It keeps 50 ms in the queue, so a window is sent 20 times a second. */
static void other_traffic_does_not_starve_it(void **)
{
	struct window_limit limit = {};
	struct window_network net = {60000000, 200, 50000};
	for (uint64_t now_ns = SECOND; now_ns < 5 * SECOND; now_ns += SECOND / 20) {
		window_fit(&limit, &net, 8u << 20, now_ns);
		net.bytes_per_s = limit.bytes * 20;
	}
	assert_int_equal(net.bytes_per_s, 20000000);
	window_fit(&limit, &net, 8u << 20, 12 * SECOND);
	assert_int_equal(limit.bytes, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(only_recent_flushes_of_others_count),
	    cmocka_unit_test(a_window_that_is_too_small_is_not_used),
	    cmocka_unit_test(other_traffic_does_not_starve_it),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
