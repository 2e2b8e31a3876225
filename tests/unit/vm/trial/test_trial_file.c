// SPDX-License-Identifier: GPL-2.0-or-later
/* A copy of a small file is whole or absent, and costs no file that was there before. */
#include "tests/unit/scratch.h"

#include <errno.h>

#include "base/files/read_file.h"
#include "vm/trial/launch.h"

static int make_files(void **)
{
	scratch_make("printf new >source; printf old >taken; : >empty");
	return 0;
}

static bool copy(const char *from, const char *to)
{
	char source[256];
	snprintf(source, sizeof source, "%s/%s", top, from);
	return trial_copy_file(source, expand(to));
}

static void expect_text(const char *path, const char *expected)
{
	char text[16];
	assert_int_equal(vt_read_file(expand(path), text, sizeof text, NULL), 0);
	assert_string_equal(text, expected);
}

static void a_copy_is_whole_or_absent(void **)
{
	char text[16];
	assert_false(copy("empty", "@/copy"));
	assert_int_equal(vt_read_file(expand("@/copy"), text, sizeof text, NULL), -ENOENT);
	assert_true(copy("source", "@/copy"));
	expect_text("@/copy", "new");
}

static void a_file_that_exists_is_kept(void **)
{
	assert_false(copy("source", "@/taken"));
	expect_text("@/taken", "old");
	assert_false(copy("missing", "@/taken"));
	expect_text("@/taken", "old");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_copy_is_whole_or_absent),
	    cmocka_unit_test(a_file_that_exists_is_kept),
	};
	return cmocka_run_group_tests(tests, make_files, scratch_remove);
}
