// SPDX-License-Identifier: GPL-2.0-or-later
/* What a question of yes or no prints, and which answers mean yes. */
#include "base/text/question.h"
#include "tests/unit/unit.h"

static char printed[64];

static void type(const char *text)
{
	fclose(stdin);
	stdin = tmpfile();
	assert_non_null(stdin);
	fputs(text, stdin);
	rewind(stdin);
}

static bool ask(enum vt_default_answer by_default)
{
	FILE *out = fmemopen(printed, sizeof printed, "w");
	assert_non_null(out);
	bool yes = vt_ask_yes_no(out, by_default, "Stop %s?", "vm1");
	fclose(out);
	return yes;
}

static void the_prompt_shows_the_default(void **)
{
	type("\n\n");
	assert_false(ask(VT_DEFAULT_NO));
	assert_string_equal(printed, "Stop vm1? [y/N] ");
	assert_true(ask(VT_DEFAULT_YES));
	assert_string_equal(printed, "Stop vm1? [Y/n] ");
}

static void only_y_and_yes_mean_yes(void **)
{
	static const char *const yes[] = {"y\n", "Y\n", "yes\n", "YeS\r\n", " yes \n", "y"};
	static const char *const no[] = {"n\n", "no\n", "ye\n", "yes, but\n"};
	for (size_t i = 0; i < sizeof yes / sizeof yes[0]; i++) {
		type(yes[i]);
		assert_true(ask(VT_DEFAULT_NO));
	}
	for (size_t i = 0; i < sizeof no / sizeof no[0]; i++) {
		type(no[i]);
		assert_false(ask(VT_DEFAULT_YES));
	}
}

static void the_end_of_the_input_means_no(void **)
{
	type("");
	assert_false(ask(VT_DEFAULT_YES));
	assert_false(ask(VT_DEFAULT_NO));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_prompt_shows_the_default),
	    cmocka_unit_test(only_y_and_yes_mean_yes),
	    cmocka_unit_test(the_end_of_the_input_means_no),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
