// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/unit/unit.h"

#include "base/os/clock.h"
#include "base/data/delays.h"

static void the_worst_counts_for_a_day_at_least(void **)
{
	const uint64_t day = VT_DELAYS_DAY_NS;
	struct vt_delays d = {};
	vt_delays_note(&d, 5, 3 * VT_NS_PER_MS);
	vt_delays_note(&d, day, 700 * VT_NS_PER_MS);
	vt_delays_note(&d, day + 5, 2 * VT_NS_PER_MS);
	vt_delays_note(&d, 2 * day, VT_NS_PER_MS);
	assert_int_equal(vt_delays_worst_ms(&d), 700);
	assert_int_equal(d.since_ns, 5);
	vt_delays_note(&d, 2 * day + 5, VT_NS_PER_MS);
	assert_int_equal(vt_delays_worst_ms(&d), 2);
	assert_int_equal(d.since_ns, day + 5);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(the_worst_counts_for_a_day_at_least)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
