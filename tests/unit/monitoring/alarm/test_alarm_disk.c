// SPDX-License-Identifier: GPL-2.0-or-later
/* Which disk is sick, and which is only different or busy. */
#include "tests/unit/monitoring/alarm/mail.h"

/* Two requests a second, which take so long. */
static void work(long seconds, uint64_t here_us, uint64_t there_us)
{
	for (; seconds > 0; seconds--, pass(1))
		for (int h = 0; h < 2; h++) {
			news[h].unit[0].value[VT_DISK_REQUESTS] += 2;
			news[h].unit[0].value[VT_DISK_BUSY_US] +=
			    2 * (h == HERE ? here_us : there_us);
		}
}

static void a_slow_disk_is_named(void **)
{
	for (int h = 0; h < 2; h++) {
		begin(3);
		work(MINUTE, h == HERE ? 400000 : 900, h == HERE ? 900 : 400000);
		assert_non_null(strstr(judge.host[h].disk.text, "400 ms"));
		assert_string_equal(judge.host[!h].disk.text, "");
		nothing_told();
		work(10 * MINUTE, h == HERE ? 400000 : 900, h == HERE ? 900 : 400000);
		told_only(h == HERE ? "vmtwin standby host2" : "vmtwin standby host1");
		work(5 * MINUTE, 900, 900);
		told_only("no further sign");
	}
}

static void healthy_disks_raise_nothing(void **)
{
	static struct status_backups backups = {.task = {{.host = "host2"}}};
	begin(2);
	work(HOUR, 30000, 50);	    /* a hard disk and an SSD */
	work(HOUR, 400000, 150000); /* both are overloaded */
	for (int i = 0; i < 100; i++) {
		work(1, 3000000, 50); /* a large flush now and then */
		work(MINUTE, 100, 50);
	}
	list.unit[1].backups = &backups;
	work(HOUR, 400000, 50);
	list.unit[1].backups = NULL;
	list.unit[1].host[HERE].resync.percent = 5;
	for (int i = 0; i < 60; i++, list.unit[1].host[HERE].resync.done_bytes++)
		work(MINUTE, 400000, 50);
	nothing_told();
}

static void one_alarm_for_a_host(void **)
{
	begin(25);
	for (unsigned i = 0; i < list.count; i++)
		list.unit[i].host[THERE].bad_sectors = 2;
	strcpy(news[THERE].drives, "a RAID is degraded: /dev/md0");
	pass(HOUR);
	told_only("2 bad sectors");
	last_has("/dev/md0");
	list.unit[3].host[THERE].disk_wait_s = 5;
	pass(1);
	assert_string_equal(judge.host[THERE].disk.command, ""); /* a standby would hang */
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_slow_disk_is_named),
	    cmocka_unit_test(healthy_disks_raise_nothing),
	    cmocka_unit_test(one_alarm_for_a_host),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
