// SPDX-License-Identifier: GPL-2.0-or-later
/* What two hosts know of backups, taken together. */
#include "tests/unit/unit.h"

#include "monitoring/alarm/host_report.h"
#include "base/text/json_read.h"

static void the_later_outcome_counts_whatever_its_clock_said(void **)
{
	struct status_backups a = {.last[VT_GOOD_BACKUP] = {.time = 9000, .order = 1},
				   .last[VT_FAILED_BACKUP] = {.time = 9001, .order = 2}},
			      b = {.last[VT_GOOD_BACKUP] = {.time = 100, .order = 3}}, was = a;
	assert_non_null(status_outcome(&a, VT_FAILED_BACKUP));
	status_backups_add(&a, &b);
	status_backups_add(&b, &was);
	assert_int_equal(a.last[VT_GOOD_BACKUP].time, 100);
	assert_int_equal(b.last[VT_GOOD_BACKUP].time, 100);
	assert_null(status_outcome(&a, VT_FAILED_BACKUP));
}

static void a_damaged_backup_is_not_the_last_good_one(void **)
{
	struct status_backups b = {.since = 1000,
				   .max_age_s = 100,
				   .last[VT_GOOD_BACKUP] = {.time = 2000, .order = 1},
				   .last[VT_DAMAGED_BACKUP] = {.time = 2000, .order = 2}};
	assert_null(status_outcome(&b, VT_GOOD_BACKUP));
	assert_true(status_backup_is_overdue(&b, 2001));
	b.last[VT_GOOD_BACKUP].order = 3;
	assert_null(status_outcome(&b, VT_DAMAGED_BACKUP));
	assert_int_equal(status_good_backup_time(&b), 2000);
}

static void one_host_that_wants_backups_is_enough(void **)
{
	struct status_backups b = {.since = 0};
	assert_false(status_backups_exist(&b) || status_backup_is_overdue(&b, 5000));
	status_backups_add(&b, &(struct status_backups){.since = 1000, .max_age_s = 100});
	status_backups_add(&b, &(struct status_backups){.since = 1090, .max_age_s = 100});
	assert_false(status_backup_is_overdue(&b, 1100));
	assert_true(status_backup_is_overdue(&b, 1101));
	b.last[VT_GOOD_BACKUP].time = 1050;
	assert_false(status_backup_is_overdue(&b, 1101));
	b.last[VT_GOOD_BACKUP].time = 9000;
	assert_true(status_backup_is_overdue(&b, 1101));
}

static void news_carries_them_and_tells_an_older_release(void **)
{
	static struct alarm_host_report sent, got;
	struct json_object *json = vt_json_begin();
	sent.backup[sent.backups++] =
	    (struct status_backups){.unit = "vm1",
				    .since = 5,
				    .max_age_s = 6,
				    .drills = true,
				    .last[VT_LAST_DRILL] = {7, 8, "why", VT_DRILL_FAILED, "a copy",
							    .picture = true, "h", 9},
				    .task = {{"h", {43, -1, 3, 2, 1}},
					     {"", VT_PROGRESS_NONE},
					     {"h", VT_PROGRESS_NONE}}};
	alarm_host_report_put(&sent, json);
	alarm_host_report_take(&got, json);
	const struct status_backups *b = alarm_backups_of(&got, "vm1");
	const struct vt_outcome *drill = &got.backup[0].last[VT_LAST_DRILL];
	assert_true(b && b->since == 5 && b->max_age_s == 6 && b->drills &&
		    got.edition == ALARM_EDITION);
	assert_true(drill->order == 9 && drill->result == VT_DRILL_FAILED && drill->picture);
	assert_string_equal(drill->text, "why");
	for (enum vt_task t = 0; t < VT_TASKS; t++)
		assert_memory_equal(&got.backup[0].task[t].progress,
				    &sent.backup[0].task[t].progress, sizeof(struct vt_progress));
	json_object_put(json);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_later_outcome_counts_whatever_its_clock_said),
	    cmocka_unit_test(a_damaged_backup_is_not_the_last_good_one),
	    cmocka_unit_test(one_host_that_wants_backups_is_enough),
	    cmocka_unit_test(news_carries_them_and_tells_an_older_release),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
