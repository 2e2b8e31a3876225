// SPDX-License-Identifier: GPL-2.0-or-later
/* Long texts on a terminal. */
#include "tests/unit/unit.h"

#include <stdlib.h>

#include "base/text/wrap.h"

static void wraps_as(const char *text, const char *expected)
{
	char printed[256] = "";
	FILE *out = fmemopen(printed, sizeof printed - 1, "w");
	vt_wrap_print(out, text, 1, 12);
	fclose(out);
	assert_string_equal(printed, expected);
}

static void lines_end_between_words(void **)
{
	wraps_as("one two six seven  and", " one two six\n   seven and\n");
	wraps_as("", "\n");
}

static void a_command_stays_whole(void **)
{
	wraps_as("run `vmtwin lost host1`; now", " run\n   `vmtwin lost host1`;\n   now\n");
	wraps_as("a stray ` is a word", " a stray `\n   is a word\n");
}

static void only_a_terminal_or_a_wish_has_a_width(void **)
{
	FILE *file = tmpfile();
	unsetenv("COLUMNS");
	assert_int_equal(vt_wrap_columns(file), 0);
	setenv("COLUMNS", "-1", 1);
	assert_int_equal(vt_wrap_columns(file), 0);
	setenv("COLUMNS", "80", 1);
	assert_int_equal(vt_wrap_columns(file), 80);
	fclose(file);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(lines_end_between_words),
	    cmocka_unit_test(a_command_stays_whole),
	    cmocka_unit_test(only_a_terminal_or_a_wish_has_a_width),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
