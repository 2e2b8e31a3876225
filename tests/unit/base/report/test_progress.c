// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/report/progress.h"

#include <limits.h>

#include "tests/unit/unit.h"

#define GIB (1ull << 30)
#define MINUTE 60000000000u

static const struct vt_progress running = {.percent = 43,
					   .eta_s = 750,
					   .total_bytes = 10 * GIB,
					   .done_bytes = 43 * GIB / 10,
					   .bytes_per_s = 15 << 19};

static void says_what_is_told(void **)
{
	struct vt_progress p = running;
	char text[VT_PROGRESS_TEXT];
	assert_string_equal(vt_progress_text(&p, text),
			    "43%, ETA 12 min, 4.3 of 10.0 GiB, 7.5 MiB/s");
	p.eta_s = -1;
	p.bytes_per_s = 0;
	assert_string_equal(vt_progress_text(&p, text), "43%, 4.3 of 10.0 GiB");
	p.total_bytes = 0;
	assert_string_equal(vt_progress_text(&p, text), "43%");
}

/* They come from the other host. */
static void largest_numbers_are_not_cut(void **)
{
	const struct vt_progress p = {99, LONG_MAX, UINT64_MAX, UINT64_MAX, UINT64_MAX};
	char text[VT_PROGRESS_TEXT];
	assert_string_equal(vt_progress_text(&p, text),
			    "99%, ETA 2562047788015215 h 30 min, 16777216.0 of 16777216.0 TiB, "
			    "17592186044416.0 MiB/s");
}

static void small_changes_are_no_news(void **)
{
	const struct vt_progress p = {49, 100, running.total_bytes, 49 * GIB / 10, GIB};
	struct vt_progress stands = running;
	stands.eta_s = -1;
	assert_false(vt_progress_is_worth_publishing(&p, &running, 4 * MINUTE));
	assert_false(vt_progress_is_worth_publishing(&stands, &running, 4 * MINUTE));
}

static void these_are(void **)
{
	struct vt_progress next_step = running, no_estimate = running;
	next_step.percent = 50;
	no_estimate.eta_s = -1;
	assert_true(vt_progress_is_worth_publishing(&next_step, &running, 0));
	assert_true(vt_progress_is_worth_publishing(&running, &no_estimate, 0));
	assert_true(vt_progress_is_worth_publishing(&running, &running, 5 * MINUTE));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(says_what_is_told),
	    cmocka_unit_test(largest_numbers_are_not_cut),
	    cmocka_unit_test(small_changes_are_no_news),
	    cmocka_unit_test(these_are),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
