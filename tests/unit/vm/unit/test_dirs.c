// SPDX-License-Identifier: GPL-2.0-or-later
/* A directory that becomes a unit's: QEMU can enter it, and no file is more open than it was. */
#include "tests/unit/scratch.h"

#include "base/text/shell.h"
#include "vm/unit/dirs.h"

static void expect_modes(const char *before, const char *after)
{
	assert_true(
	    scratch_holds(VT_WORD("rm -rf vm && mkdir -p vm/sub && touch vm/a vm/sub/b out && "
				  "ln -s ../out vm/link && chmod 664 vm/a vm/sub/b out && "
				  "chmod 755 vm/sub && chown 1 vm && chmod %s vm",
				  before)));
	assert_int_equal(dir_give_to_root(VT_WORD("%s/vm", top)), 0);
	assert_true(scratch_holds(
	    VT_WORD("test \"$(stat -c %%a vm vm/a vm/sub vm/sub/b out | xargs)\" = '%s 664'",
		    after)));
}

static void files_stay_as_private_as_they_were(void **)
{
	expect_modes("700", "711 600 711 600");
	expect_modes("750", "751 660 751 660");
	expect_modes("755", "755 664 755 664");
}

static int make_directory(void **)
{
	scratch_make("true");
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(files_stay_as_private_as_they_were)};
	return cmocka_run_group_tests(tests, make_directory, scratch_remove);
}
