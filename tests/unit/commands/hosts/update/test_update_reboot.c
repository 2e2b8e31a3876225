// SPDX-License-Identifier: GPL-2.0-or-later
/* Which lines of /proc/PID/maps call for a reboot, and how the record tells of a wait for apt. */
#include "tests/unit/unit.h"

#include <string.h>

#include "commands/hosts/update/update.h"

#define MAPPING(permissions, path) "7f00-7f10 " permissions " 00026000 fe:00 1234     " path "\n"

static void only_replaced_code_of_a_package_counts(void **)
{
	assert_true(update_is_replaced_code(
	    MAPPING("r-xp", "/usr/lib/x86_64-linux-gnu/libc.so.6 (deleted)")));
	assert_true(
	    update_is_replaced_code(MAPPING("r-xp", "/lib/libssl.so.3.dpkg-new (deleted)")));
	assert_false(
	    update_is_replaced_code(MAPPING("r-xp", "/usr/lib/x86_64-linux-gnu/libc.so.6")));
	assert_false(
	    update_is_replaced_code(MAPPING("r--p", "/usr/lib/locale/locale-archive (deleted)")));
	assert_false(update_is_replaced_code(MAPPING("r-xs", "/memfd:libffi (deleted)")));
	assert_false(update_is_replaced_code(MAPPING("r-xp", "")));
}

static void a_wait_for_apt_ends_with_its_step(void **)
{
	char text[VT_UPDATE_TEXT];
	struct vt_update u = vt_update_read("1 host2 download 1w 900 2000 f1");
	assert_string_equal(vt_update_value(&u, text), "1 host2 download 1w 900 2000 f1");
	assert_non_null(
	    strstr(vt_update_text(&u, 1000, text), "is waiting until another apt has ended"));
	vt_update_enter(&u, VT_UPDATE_STANDBY, 1000, 0);
	assert_null(strstr(vt_update_text(&u, 1000, text), "waiting"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(only_replaced_code_of_a_package_counts),
	    cmocka_unit_test(a_wait_for_apt_ends_with_its_step),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
