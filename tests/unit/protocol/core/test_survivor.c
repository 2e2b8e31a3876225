// SPDX-License-Identifier: GPL-2.0-or-later
/* When a host that boots alone stops waiting for the other one. */
#include "tests/unit/unit.h"

#include <errno.h>

#include "base/conf/hostconf.h"
#include "protocol/core/survivor.h"

#define NEWEST(...) core_is_newest(&(struct core_durable){__VA_ARGS__})
#define LEFT_S(...) core_survivor_left_s(&(struct core_survivor){.waited_s = 200, __VA_ARGS__})

static void only_a_copy_that_went_on_alone_is_the_newest(void **)
{
	assert_true(NEWEST(.standing = CORE_SOLO));
	assert_false(NEWEST(.standing = CORE_SOLO, .fork = true));
	assert_false(NEWEST(.standing = CORE_PAIRED));
	assert_false(NEWEST(.standing = CORE_OUTDATED));
	assert_false(NEWEST(.standing = CORE_SYNCING));
}

static void each_doubt_needs_a_person(void **)
{
	assert_int_equal(LEFT_S(.after_s = 201, .newest = true), 1);
	assert_int_equal(LEFT_S(.after_s = 180, .newest = true), 0);
	assert_int_equal(LEFT_S(.after_s = 0, .newest = true), -1);
	assert_int_equal(LEFT_S(.after_s = 180), -1);
	assert_int_equal(LEFT_S(.after_s = 180, .newest = true, .cut_off = true), -1);
	assert_int_equal(LEFT_S(.after_s = 180, .newest = true, .struck = true), -1);
}

static long after_s(const char *text)
{
	struct vt_hostconf conf;
	int rc = vt_hostconf_parse(&conf, text, "f", NULL);
	return rc < 0 ? rc : (long)conf.start_alone_s;
}

static void the_time_can_be_set(void **)
{
	assert_int_equal(after_s(""), 180);
	assert_int_equal(after_s("start_alone_after_s = 1800"), 1800);
	assert_int_equal(after_s("start_alone_after_s = never"), 0);
	assert_int_equal(after_s("start_alone_after_s = 0"), -EINVAL);
	assert_int_equal(after_s("start_alone_after_s = 1801"), -EINVAL);
	assert_int_equal(after_s("start_alone_after_s = 5min"), 300);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(only_a_copy_that_went_on_alone_is_the_newest),
	    cmocka_unit_test(each_doubt_needs_a_person),
	    cmocka_unit_test(the_time_can_be_set),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
