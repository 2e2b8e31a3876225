// SPDX-License-Identifier: GPL-2.0-or-later
/* A unit's log: lines are not repeated, and are found by their words. */
#include "tests/unit/unit.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/logs/unit_log.h"

static char path[] = "/tmp/vmtwin-test-story-XXXXXX";

static int setup(void **)
{
	int fd = mkstemp(path);
	if (fd < 0)
		return -1;
	return close(fd);
}

static int teardown(void **)
{
	return unlink(path);
}

static void begin_with(const char *lines)
{
	FILE *file = fopen(path, "w");
	assert_non_null(file);
	fputs(lines, file);
	assert_int_equal(fclose(file), 0);
}

static bool is_added(const char *text)
{
	struct stat before, after;
	assert_int_equal(stat(path, &before), 0);
	vt_unit_log_add_unless_repeated(path, text);
	assert_int_equal(stat(path, &after), 0);
	return after.st_size > before.st_size;
}

static void the_last_line_is_not_repeated(void **)
{
	begin_with("1970-01-01T00:01:00.000Z one\n1970-01-01T00:02:00.000Z two\n");
	assert_false(is_added("two"));
	assert_true(is_added("one"));
}

static void lines_after_a_power_cut_count(void **)
{
	begin_with("1970-01-01T00:01:00.000Z one\n1970-01-01T00:02:00.000Z tw");
	assert_int_equal(truncate(path, 300), 0);
	assert_true(is_added("three"));
	assert_false(is_added("three"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_last_line_is_not_repeated),
	    cmocka_unit_test(lines_after_a_power_cut_count),
	};
	return cmocka_run_group_tests(tests, setup, teardown);
}
