// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/unit/unit.h"

#include <stdlib.h>
#include <unistd.h>

#include "protocol/link/neighbours.h"

#define SECOND 1000000000ull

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

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(only_recent_flushes_of_others_count),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
