// SPDX-License-Identifier: GPL-2.0-or-later
/* Frames sent again after a broken link are applied once and acknowledged again. */
#include "tests/unit/unit.h"

#include <errno.h>

#include "mirror/path/stream/applied.h"

static struct applied_window w;

static enum applied_verdict receive(uint64_t seq)
{
	int32_t result = 99;
	return applied_receive(&w, seq, &result);
}

static void in_order(void **)
{
	applied_reset(&w);
	for (uint64_t seq = 1; seq <= 3 * APPLIED_SIZE; seq++) {
		assert_int_equal(receive(seq), APPLIED_NEW);
		applied_record(&w, seq, 0);
	}
}

static void again(void **)
{
	int32_t result = 0;
	applied_reset(&w);
	for (uint64_t seq = 1; seq <= 5; seq++)
		assert_int_equal(receive(seq), APPLIED_NEW);
	applied_record(&w, 4, -ENOSPC);
	applied_record(&w, 1, 0);
	assert_int_equal(receive(2), APPLIED_PENDING);
	assert_int_equal(applied_receive(&w, 4, &result), APPLIED_DONE);
	assert_int_equal(result, -ENOSPC);
	assert_int_equal(applied_receive(&w, 1, &result), APPLIED_DONE);
	assert_int_equal(result, 0);
	assert_int_equal(receive(6), APPLIED_NEW);
}

static void gaps_break(void **)
{
	applied_reset(&w);
	assert_int_equal(receive(0), APPLIED_BROKEN);
	assert_int_equal(receive(2), APPLIED_BROKEN);
	assert_int_equal(receive(1), APPLIED_NEW);
	assert_int_equal(receive(3), APPLIED_BROKEN);
	assert_int_equal(receive(UINT64_MAX), APPLIED_BROKEN);
}

static void sender_ahead_of_its_window(void **)
{
	applied_reset(&w);
	for (uint64_t seq = 1; seq <= APPLIED_SIZE; seq++)
		assert_int_equal(receive(seq), APPLIED_NEW);
	assert_int_equal(receive(APPLIED_SIZE + 1), APPLIED_BROKEN);
	applied_record(&w, 1, 0);
	assert_int_equal(receive(APPLIED_SIZE + 1), APPLIED_NEW);
	assert_int_equal(receive(1), APPLIED_BROKEN); /* left the window: its result is not known */
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(in_order),
	    cmocka_unit_test(again),
	    cmocka_unit_test(gaps_break),
	    cmocka_unit_test(sender_ahead_of_its_window),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
