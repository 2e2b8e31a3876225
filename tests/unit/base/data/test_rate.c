// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/data/rate.h"

#include "tests/unit/unit.h"

#define S 1000000000u

static void steady(void **)
{
	struct vt_rate r = {};
	assert_int_equal(vt_rate_per_s(&r, 5 * (uint64_t)S), 0);
	assert_int_equal(vt_rate_left_s(&r, 5 * (uint64_t)S, 100), -1);
	for (uint64_t ms = 0; ms <= 100000; ms += 100) {
		vt_rate_note(&r, 7 * (uint64_t)S + ms * 1000000, ms);
		if (ms >= 1000)
			assert_int_equal(vt_rate_per_s(&r, 7 * (uint64_t)S + ms * 1000000), 1000);
	}
	assert_int_equal(vt_rate_left_s(&r, 107 * (uint64_t)S, 9500), 10);
	assert_int_equal(vt_rate_left_s(&r, 107 * (uint64_t)S, 0), 0);
	assert_int_equal(vt_rate_left_s(&r, 107 * (uint64_t)S, UINT64_MAX), 99999999);
}

/* Equal data is compared quickly, other data must be sent: only what was last counts. */
static void becomes_slow(void **)
{
	struct vt_rate r = {};
	uint64_t done = 0, at = 0;
	for (; at < 100; at++)
		vt_rate_note(&r, at * S, done += 1000);
	for (; at < 131; at++)
		vt_rate_note(&r, at * S, done += 10);
	assert_int_equal(vt_rate_per_s(&r, (at - 1) * S), 10);
}

static void stands_still(void **)
{
	struct vt_rate r = {};
	for (uint64_t at = 0; at <= 10; at++)
		vt_rate_note(&r, at * S, at * 100);
	assert_int_equal(vt_rate_per_s(&r, 11 * (uint64_t)S), 100);
	assert_int_equal(vt_rate_per_s(&r, 21 * (uint64_t)S), 50);
	assert_int_equal(vt_rate_per_s(&r, 100000 * (uint64_t)S), 0);
	assert_int_equal(vt_rate_left_s(&r, 100000 * (uint64_t)S, 1), -1);
}

static void begins_anew(void **)
{
	struct vt_rate r = {};
	for (uint64_t at = 0; at <= 40; at++)
		vt_rate_note(&r, at * S, at * 1000);
	vt_rate_note(&r, 41 * (uint64_t)S, 5);
	assert_int_equal(vt_rate_per_s(&r, 41 * (uint64_t)S), 0);
	vt_rate_note(&r, 43 * (uint64_t)S, 25);
	assert_int_equal(vt_rate_per_s(&r, 43 * (uint64_t)S), 10);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(steady),
	    cmocka_unit_test(becomes_slow),
	    cmocka_unit_test(stands_still),
	    cmocka_unit_test(begins_anew),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
