// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/unit/unit.h"

#include <stdlib.h>
#include <unistd.h>

#include "link/neighbours.h"
#include "link/window.h"

#define SECOND 1000000000ull
#define DEBIAN_MOST 425984 /* twice net.core.wmem_max */
#define GIGABIT 125000000

static void only_recent_flushes_of_others_count(void **state)
{
	char file[] = "/tmp/vmtwin-test-commits-XXXXXX";
	struct neighbours busy = {.file = file, .self = 1}, quiet = {.file = file, .self = 2};
	(void)state;
	close(mkstemp(file));
	assert_false(neighbours_commit(&busy, SECOND));
	neighbours_tell(&busy, SECOND);
	assert_false(neighbours_commit(&busy, SECOND));
	neighbours_tell(&quiet, 2 * SECOND);
	neighbours_tell(&busy, 2 * SECOND);
	assert_true(neighbours_commit(&busy, 2 * SECOND));
	assert_false(neighbours_commit(&busy, 3 * SECOND));
	assert_int_equal(unlink(file), 0);
}

static void a_window_that_is_too_small_is_not_used(void **state)
{
	(void)state;
	assert_int_equal(window_within(DEBIAN_MOST, GIGABIT, 200), window_bytes(GIGABIT, 200));
	assert_int_equal(window_within(DEBIAN_MOST, GIGABIT, 1000), DEBIAN_MOST);
	assert_int_equal(window_within(DEBIAN_MOST, GIGABIT, 10000), 0);
	assert_int_equal(window_within(0, GIGABIT, 200), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(only_recent_flushes_of_others_count),
	    cmocka_unit_test(a_window_that_is_too_small_is_not_used),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
