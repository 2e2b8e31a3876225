// SPDX-License-Identifier: GPL-2.0-or-later
/* The file systems of a host's own system run full. */
#include "tests/unit/monitoring/alarm/mail.h"

#define MIB (UINT64_C(1) << 20)
#define GIB (UINT64_C(1) << 30)

static struct alarm_mount *const root = &news[THERE].mount[ALARM_ROOT];
static struct alarm_mount *const boot = &news[THERE].mount[ALARM_BOOT];

static void the_root_has_two_limits(void **)
{
	begin(1);
	*root = (struct alarm_mount){.free_bytes = 900 * MIB, .size_bytes = 10000 * MIB};
	pass(2 * MINUTE);
	told_only("900 of 10000 MiB are free in /.");
	last_has("Run on host1:\n    df -h /\n");
	root->free_bytes = 1100 * MIB;
	pass(HOUR);
	nothing_told();
	root->free_bytes = 1200 * MIB;
	pass(MINUTE);
	told_only("host1 has enough space in / again");
}

static void a_large_root_needs_no_tenth(void **)
{
	begin(1);
	*root = (struct alarm_mount){.free_bytes = 3 * GIB, .size_bytes = 500 * GIB};
	pass(HOUR);
	nothing_told();
}

static void boot_needs_room_for_a_kernel(void **)
{
	begin(1);
	*boot = (struct alarm_mount){100 * MIB, 236 * MIB, .kernel_bytes = 68 * MIB};
	pass(HOUR);
	boot->free_bytes = 32 * MIB;
	site.standby[THERE] = true;
	pass(HOUR);
	nothing_told();
	site.standby[THERE] = false;
	pass(2 * MINUTE);
	told_only("free in /boot. The next kernel needs about 68 MiB");
}

static void one_file_system_hides_no_other(void **)
{
	begin(1);
	*boot = (struct alarm_mount){1 * MIB, 236 * MIB, .kernel_bytes = 68 * MIB};
	pass(HOUR);
	told_only("/boot");
	news[THERE].unit[0].value[VT_FREE_BYTES] = 1;
	pass(HOUR);
	told_only("file system that has vm1");
}

static void a_host_may_tell_of_none(void **)
{
	begin(1);
	*boot = (struct alarm_mount){1, 2, 3};
	struct json_object *json = vt_json_begin();
	alarm_host_report_put(&news[THERE], json);
	*boot = (struct alarm_mount){.size_bytes = 0};
	alarm_host_report_take(&news[THERE], json);
	assert_memory_equal(boot, (&(struct alarm_mount){1, 2, 3}), sizeof *boot);
	json_object_object_del(json, "mounts");
	alarm_host_report_take(&news[THERE], json);
	json_object_put(json);
	pass(HOUR);
	nothing_told();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_root_has_two_limits),
	    cmocka_unit_test(a_large_root_needs_no_tenth),
	    cmocka_unit_test(boot_needs_room_for_a_kernel),
	    cmocka_unit_test(one_file_system_hides_no_other),
	    cmocka_unit_test(a_host_may_tell_of_none),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
