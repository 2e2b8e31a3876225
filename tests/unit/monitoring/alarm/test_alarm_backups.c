// SPDX-License-Identifier: GPL-2.0-or-later
/* The alarms of backups and drills. */
#include "tests/unit/monitoring/alarm/mail.h"

static struct status_backups backups[25];

static void record_outcome(unsigned unit, enum vt_outcome_kind kind, enum vt_drill_result result)
{
	backups[unit].last[kind] = (struct vt_outcome){.time = site.now,
						       .order = site.now,
						       .result = result,
						       .host = "host2",
						       .source = "the copy on host2",
						       .text = "it is broken"};
}

static void begin_with_backups(unsigned units)
{
	begin(units);
	for (unsigned i = 0; i < units; i++) {
		backups[i] = (struct status_backups){.since = site.now, .max_age_s = 6 * HOUR};
		strcpy(backups[i].unit, names[i]);
		list.unit[i].backups = &backups[i];
	}
}

/* The judge looks every 10 s. */
static void pass_long(long seconds)
{
	for (; seconds > 0; seconds -= 10) {
		site.now += 9;
		site.clock_s += 9;
		pass(1);
	}
}

static void a_night_of_backups(void)
{
	for (unsigned i = 0; i < list.count; i++) {
		record_outcome(i, VT_GOOD_BACKUP, 0);
		pass_long(4 * MINUTE);
	}
}

static void a_silent_timer_is_one_message(void **)
{
	begin_with_backups(25);
	a_night_of_backups();
	pass_long(4 * HOUR);
	nothing_told();
	pass_long(HOUR);
	told_only("no recent backup (vm");
	last_has("Check vmtwin-backup.timer");
	last_has("the same is true of 24 more VMs");
	a_night_of_backups();
	told_only("has a good backup again");
	last_has("the same is true of 24 more VMs");
}

static void one_vm_never_gets_a_backup(void **)
{
	begin_with_backups(2);
	pass_long(3 * HOUR);
	record_outcome(0, VT_GOOD_BACKUP, 0);
	record_outcome(1, VT_FAILED_BACKUP, 0);
	pass_long(4 * HOUR);
	told_only("no recent backup (vm2)\n");
	last_has("on host2, has failed: it is broken.\nRun on either host:\n    vmtwin backup vm2");
	backups[1].since = site.now; /* its file was away for a moment */
	pass(HOUR);
	backups[1].since = 0;
	site.report[THERE] = NULL;
	pass(4 * MINUTE); /* then its silence would be an alarm of its own */
	nothing_told();
	site.report[THERE] = &news[THERE];
	pass(MINUTE);
	told_only("Backups of vm2 have been switched off.");
}

static void a_round_of_drills(enum vt_drill_result result)
{
	for (unsigned i = 0; i < list.count; i++) {
		strcpy(backups[i].task[VT_TASK_DRILL].host, "host2");
		pass_long(70);
		record_outcome(i, VT_LAST_DRILL, result);
		backups[i].task[VT_TASK_DRILL].host[0] = '\0';
		pass(5);
	}
	pass(2 * MINUTE);
}

static void failed_drills_are_one_message_where_they_are_scheduled(void **)
{
	begin_with_backups(25);
	a_round_of_drills(VT_DRILL_FAILED);
	a_round_of_drills(VT_DRILL_UNPROVEN);
	for (unsigned i = 0; i < 25; i++)
		backups[i].drills = true;
	pass(10 * MINUTE);
	nothing_told();
	a_round_of_drills(VT_DRILL_FAILED);
	told_only("from the copy on host2: it is broken.");
	last_has("the same is true of 24 more VMs");
	a_round_of_drills(VT_DRILL_BOOTED);
	told_only("has booted in a drill again");
	strcpy(backups[1].task[VT_TASK_DRILL].host, "host2"); /* a person keeps it */
	record_outcome(0, VT_LAST_DRILL, VT_DRILL_FAILED);
	pass_long(HOUR + 2 * MINUTE);
	told_only("drill failed (vm1)");
}

static void damage_is_one_alarm(void **)
{
	begin_with_backups(25);
	record_outcome(0, VT_READ_BACK, 0);
	backups[0].last[VT_READ_BACK].damage = VT_DAMAGE_INSIDE;
	pass(10 * MINUTE);
	told_only("backup repository");
	last_has("it is broken");
	last_has("vmtwin backup --repair");
	for (unsigned i = 0; i < 25; i++) {
		record_outcome(i, VT_READ_BACK, 0);
		backups[i].last[VT_READ_BACK].damage = VT_DAMAGE_LACKING;
	}
	a_night_of_backups();
	nothing_told();
	record_outcome(3, VT_READ_BACK, 0);
	pass(10 * MINUTE);
	told_only("no damage was found");
}

static void a_reading_may_fail_for_a_night(void **)
{
	begin_with_backups(1);
	record_outcome(0, VT_FAILED_READ_BACK, 0);
	pass(10 * MINUTE);
	nothing_told();
	backups[0].last[VT_FAILED_READ_BACK].time += 80 * HOUR;
	pass(10 * MINUTE);
	told_only("could not be read back for days");
}

static void frequent_backups_hide_no_missing_night(void **)
{
	begin_with_backups(1);
	backups[0].every_s = 5 * MINUTE;
	backups[0].max_age_s = HOUR;
	backups[0].nightly_max_age_s = 2 * HOUR;
	record_outcome(0, VT_NIGHTLY_BACKUP, 0);
	for (int i = 0; i < 35; i++)
		a_night_of_backups();
	told_only("no nightly one since");
	record_outcome(0, VT_NIGHTLY_BACKUP, 0);
	for (int i = 0; i < 10; i++)
		a_night_of_backups();
	told_only("has a good backup again");
	pass_long(HOUR + 10 * MINUTE);
	told_only("vmtwin-backup-frequent.timer");
}

static void a_doubt_lasts_until_a_verification(void **)
{
	begin_with_backups(2);
	record_outcome(1, VT_DOUBT, 0);
	pass_long(2 * MINUTE);
	told_only("changed without a write (vm2)");
	last_has("vmtwin verify vm2");
	a_night_of_backups();
	nothing_told();
	backups[1].last[VT_DOUBT].text[0] = '\0';
	pass_long(HOUR);
	told_only("Both copies of vm2 have been compared");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_silent_timer_is_one_message),
	    cmocka_unit_test(one_vm_never_gets_a_backup),
	    cmocka_unit_test(frequent_backups_hide_no_missing_night),
	    cmocka_unit_test(a_doubt_lasts_until_a_verification),
	    cmocka_unit_test(failed_drills_are_one_message_where_they_are_scheduled),
	    cmocka_unit_test(damage_is_one_alarm),
	    cmocka_unit_test(a_reading_may_fail_for_a_night),
	};
	setenv("TZ", "UTC", 1);
	tzset();
	return cmocka_run_group_tests(tests, NULL, NULL);
}
