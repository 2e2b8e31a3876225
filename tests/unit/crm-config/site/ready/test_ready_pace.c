// SPDX-License-Identifier: GPL-2.0-or-later
/* When readiness is judged, on a clock of the test's own. */
#include "tests/unit/unit.h"

#include "crm-config/site/ready/pace.h"

#define AT(s) (1000 * (uint64_t)(1000 + (s)))

/* Judgements of one second in five minutes. change_s 0: nothing changes. */
static unsigned judgements(enum ready_outcome outcome, unsigned change_s)
{
	struct ready_pace p = {};
	unsigned count = 0;
	for (unsigned s = 0; s < 300; s++) {
		if (change_s && s % change_s == 0)
			ready_pace_changed(&p, AT(s));
		if (!ready_pace_is_due(&p, AT(s)))
			continue;
		ready_pace_record_check(&p, outcome, AT(s), AT(s + 1));
		count++;
	}
	return count;
}

static void an_idle_site_is_judged_seldom(void **)
{
	assert_int_equal(judgements(READY_ALL_READY, 0), 5);
	assert_int_equal(judgements(READY_NOT_READY, 0), 19);
}

static void a_row_of_changes_postpones_but_not_for_ever(void **)
{
	assert_int_equal(judgements(READY_ALL_READY, 3), 17);
}

static void a_single_change_is_judged_at_once_and_again(void **)
{
	struct ready_pace p = {};
	ready_pace_record_check(&p, READY_ALL_READY, AT(0), AT(1));
	assert_false(ready_pace_is_due(&p, AT(20)));
	ready_pace_changed(&p, AT(20));
	assert_true(ready_pace_is_due(&p, AT(20)));
	ready_pace_record_check(&p, READY_ALL_READY, AT(20), AT(21));
	assert_true(ready_pace_is_due(&p, AT(36)));
}

static void a_command_does_not_wait_for_the_rest(void **)
{
	struct ready_pace p = {};
	ready_pace_record_check(&p, READY_ALL_READY, AT(0), AT(1));
	ready_pace_expedite(&p);
	ready_pace_changed(&p, AT(2));
	assert_true(ready_pace_is_due(&p, AT(2)));
}

static void a_verdict_outlives_a_late_answer_longer_than_a_failure(void **)
{
	struct ready_pace p = {};
	assert_true(ready_pace_record_check(&p, READY_LATE, AT(0), AT(25)));
	assert_false(ready_pace_is_due(&p, AT(29)));
	assert_false(ready_pace_record_check(&p, READY_LATE, AT(30), AT(55)));
	assert_false(ready_pace_record_check(&p, READY_ALL_READY, AT(60), AT(61)));
	assert_true(ready_pace_record_check(&p, READY_FAILED, AT(70), AT(71)));
	assert_false(ready_pace_record_check(&p, READY_FAILED, AT(75), AT(76)));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(an_idle_site_is_judged_seldom),
	    cmocka_unit_test(a_row_of_changes_postpones_but_not_for_ever),
	    cmocka_unit_test(a_single_change_is_judged_at_once_and_again),
	    cmocka_unit_test(a_command_does_not_wait_for_the_rest),
	    cmocka_unit_test(a_verdict_outlives_a_late_answer_longer_than_a_failure),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
