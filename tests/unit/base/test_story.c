// SPDX-License-Identifier: GPL-2.0-or-later
/* A unit's log: lines are not repeated, and are found by their words. */
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/report/story.h"

static char path[] = "/tmp/vmtwin-test-story-XXXXXX";

static int setup(void **state)
{
	int fd = mkstemp(path);
	(void)state;
	return fd < 0 ? -1 : close(fd);
}

static int teardown(void **state)
{
	(void)state;
	return unlink(path);
}

static void begin_with(const char *lines)
{
	FILE *file = fopen(path, "w");
	assert_non_null(file);
	fputs(lines, file);
	assert_int_equal(fclose(file), 0);
}

static void other_lines_do_not_count(void **state)
{
	(void)state;
	begin_with("1970-01-01T00:01:00.000Z the VM is started\n"
		   "1970-01-01T00:02:00.000Z the VM is off\n");
	vt_story_add(path, "host1: not ready: the cluster would not start the VM on host1");
	assert_int_equal(vt_story_time(path, "the VM is "), 120);
	assert_int_equal(vt_story_time(path, "demoted"), 0);
	assert_true(vt_story_time(path, "not ready") > 120);
}

static void the_last_line_is_not_repeated(void **state)
{
	(void)state;
	begin_with("1970-01-01T00:01:00.000Z one\n1970-01-01T00:02:00.000Z two\n");
	vt_story_add_new(path, "two");
	assert_int_equal(vt_story_time(path, "two"), 120);
	vt_story_add_new(path, "one");
	assert_true(vt_story_time(path, "one") > 120);
}

static void lines_after_a_power_cut_count(void **state)
{
	(void)state;
	begin_with("1970-01-01T00:01:00.000Z one\n1970-01-01T00:02:00.000Z tw");
	assert_int_equal(truncate(path, 300), 0);
	assert_int_equal(vt_story_time(path, "one"), 60);
	vt_story_add(path, "three");
	assert_true(vt_story_time(path, "three") > 120);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(other_lines_do_not_count),
	    cmocka_unit_test(the_last_line_is_not_repeated),
	    cmocka_unit_test(lines_after_a_power_cut_count),
	};
	return cmocka_run_group_tests(tests, setup, teardown);
}
