// SPDX-License-Identifier: GPL-2.0-or-later
/* The lines of the errand "lacks", as other releases write them. */
#include "tests/unit/unit.h"

#include "cluster/errand/lack.h"

static void each_kind_is_read(void **)
{
	static const struct {
		const char *line;
		struct lack lack;
	} cases[] = {
	    {"net-start VM Network", {LACK_NET_START, "VM Network"}},
	    {"net-autostart lan", {LACK_NET_AUTOSTART, "lan"}},
	    {"twin a VM runs", {LACK_TWIN, "a VM runs"}},
	    {"warning NAT", {LACK_WARNING, "NAT"}},
	    {"net-vm: no bridge", {LACK_REASON, "net-vm: no bridge"}},
	    {"twin", {LACK_REASON, "twin"}},
	};
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct lack lack = lack_decode(cases[i].line);
		assert_int_equal(lack.kind, cases[i].lack.kind);
		assert_string_equal(lack.text, cases[i].lack.text);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(each_kind_is_read)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
