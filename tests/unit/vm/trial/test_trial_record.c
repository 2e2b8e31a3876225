// SPDX-License-Identifier: GPL-2.0-or-later
/* When a trial is due, and what its result makes of a host. */
#include "tests/unit/unit.h"

#include <stdio.h>

#include "base/text/text.h"
#include "vm/trial/unit.h"

#define HOUR_MS 3600000L

static const struct trial_basis basis = {.host = 1, .definition = 2};

/* Makes each trial that is due within a day; returns their number. */
static unsigned a_day_of(struct trial_record *r, enum trial_outcome outcome, long *now_ms)
{
	unsigned trials = 0;
	for (long end_ms = *now_ms + 24 * HOUR_MS; *now_ms < end_ms; *now_ms += 1000) {
		if (!trial_is_due(r, basis, *now_ms))
			continue;
		trial_conclude(r, &(struct trial_result){outcome, "why", 0}, basis, *now_ms);
		trials++;
	}
	return trials;
}

static void a_success_lasts_an_hour_or_until_a_change(void **)
{
	struct trial_record r = {.due_ms = 0};
	long now_ms = 1;
	assert_int_equal(a_day_of(&r, TRIAL_PASSED, &now_ms), 24);
	assert_int_equal(a_day_of(&r, TRIAL_PASSED, &now_ms), 24);
	assert_false(trial_is_due(&r, basis, r.due_ms - 1));
	assert_true(trial_is_due(&r, (struct trial_basis){3, 2}, r.due_ms - 1));
	assert_true(trial_is_due(&r, (struct trial_basis){1, 3}, r.due_ms - 1));
	r.basis.definition = 0;
	assert_false(trial_is_due(&r, (struct trial_basis){1, 3}, r.due_ms - 1));
}

static void a_failure_is_tried_again_until_one_succeeds(void **)
{
	struct trial_record r = {.due_ms = 0};
	long now_ms = 1;
	assert_in_range(a_day_of(&r, TRIAL_FAILED, &now_ms), 30, 40);
	assert_int_equal(a_day_of(&r, TRIAL_UNSURE, &now_ms), 24);
	assert_int_equal(r.failure, TRIAL_COPY_FAILED);
	assert_string_equal(r.reason, "why");
	assert_false(trial_is_due(&r, (struct trial_basis){5, 2}, r.due_ms - 1));
	trial_conclude(&r, &(struct trial_result){TRIAL_FAILED, "", 0}, (struct trial_basis){1, 5},
		       now_ms);
	assert_int_equal(r.due_ms, now_ms + 10000);
	assert_in_range(a_day_of(&r, TRIAL_PARTLY, &now_ms), 30, 40);
	assert_int_equal(r.failure, TRIAL_NO_FAILURE);
	r.failure = TRIAL_MOVE_FAILED;
	assert_int_not_equal(a_day_of(&r, TRIAL_PARTLY, &now_ms), 0);
	assert_int_equal(r.failure, TRIAL_MOVE_FAILED);
}

static enum vt_ready_state verdict_on(enum trial_failure failure, bool allowed)
{
	struct vt_ready verdict = {.state = VT_READY_YES};
	struct trial_record r = {.failure = failure};
	char host[64] = "";
	memset(r.reason, 'r', sizeof r.reason - 1);
	memset(host, 'h', sizeof host - 1);
	trial_judge(&r, "vm1", host, allowed, &verdict);
	if (verdict.state != VT_READY_YES) {
		assert_non_null(strstr(verdict.text, r.reason));
		assert_string_equal(verdict.command, allowed ? "vmtwin check vm1" : "");
	}
	return verdict.state;
}

static void only_a_failed_trial_refuses_a_move(void **)
{
	assert_int_equal(verdict_on(TRIAL_NO_FAILURE, true), VT_READY_YES);
	assert_int_equal(verdict_on(TRIAL_COPY_FAILED, true), VT_READY_NO);
	assert_int_equal(verdict_on(TRIAL_COPY_FAILED, false), VT_READY_YES);
	assert_int_equal(verdict_on(TRIAL_START_FAILED, true), VT_READY_DOUBT);
	assert_int_equal(verdict_on(TRIAL_MOVE_FAILED, false), VT_READY_DOUBT);
}

static void a_host_is_proven_until_it_changes(void **)
{
	const struct trial_result passed = {.outcome = TRIAL_PASSED};
	const struct trial_result failed = {.outcome = TRIAL_FAILED};
	const struct trial_result unsure = {.outcome = TRIAL_UNSURE};
	struct trial_record r = {.failure = TRIAL_NO_FAILURE};
	assert_false(trial_is_proven(&r, basis.host));
	trial_conclude(&r, &passed, basis, 1000);
	assert_true(trial_is_proven(&r, basis.host));
	assert_false(trial_is_proven(&r, basis.host + 2));
	trial_conclude(&r, &unsure, basis, 2000);
	assert_false(trial_is_proven(&r, basis.host));
	trial_conclude(&r, &failed, basis, 3000);
	assert_false(trial_is_proven(&r, basis.host));
}

static void a_long_reason_keeps_both_ends(void **)
{
	char said[4096], out[TRIAL_REASON];
	trial_reason(out, "one\ntwo\n");
	assert_string_equal(out, "one two");
	trial_reason(out, "ended: 2026-01-31T03:00:00.149261Z qemu-kvm: no ROM of 2026-01-31");
	assert_string_equal(out, "ended: no ROM of 2026-01-31");
	for (int shift = 0; shift < 3; shift++) {
		int len = sprintf(said, "%*sfirst", shift, "");
		while (len < 3000)
			len += sprintf(said + len, "\xe2\x82\xac");
		sprintf(said + len, "last%*s.\n", shift, "");
		trial_reason(out, said);
		assert_true(strstr(out, "first") && strstr(out, " ... ") && strstr(out, "last"));
		assert_int_equal(out[strlen(out) - 1], '.');
		assert_int_equal(vt_text_find_invalid(out, NULL), VT_TEXT_OK);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_success_lasts_an_hour_or_until_a_change),
	    cmocka_unit_test(a_failure_is_tried_again_until_one_succeeds),
	    cmocka_unit_test(only_a_failed_trial_refuses_a_move),
	    cmocka_unit_test(a_host_is_proven_until_it_changes),
	    cmocka_unit_test(a_long_reason_keeps_both_ends),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
