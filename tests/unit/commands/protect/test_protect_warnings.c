// SPDX-License-Identifier: GPL-2.0-or-later
/* protect spells a warning out once. */
#include "tests/unit/unit.h"

#include "commands/protect/warnings.h"

static void a_repetition_is_short(void **)
{
	static struct protect_warnings all;
	char printed[512] = "";
	FILE *out = fmemopen(printed, sizeof printed - 1, "w");
	protect_warn(&all, out, "h2", "a", "a has NAT, and that is bad; edit a");
	protect_warn(&all, out, "h1", "a", "a has NAT, and that is bad; edit a");
	protect_warn(&all, out, "h2", "b", "b has NAT, and that is bad; edit b");
	protect_warn(&all, out, "h2", "b", "b has STP, and that is bad; edit b");
	fclose(out);
	assert_string_equal(printed, "  warning on h2: a has NAT, and that is bad; edit a\n"
				     "  warning on h1: a has NAT (as above)\n"
				     "  warning on h2: b has NAT (as above)\n"
				     "  warning on h2: b has STP, and that is bad; edit b\n");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_repetition_is_short),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
