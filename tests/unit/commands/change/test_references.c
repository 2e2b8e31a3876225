// SPDX-License-Identifier: GPL-2.0-or-later
/* Which words of a list get a renamed unit's new name. */
#include "tests/unit/unit.h"

#include <glib.h>

#include "commands/change/references.h"

static void expect(const char *unit, const char *vm, const char *list, const char *renamed)
{
	struct vt_unitconf conf = {};
	g_strlcpy(conf.name, unit, sizeof conf.name);
	g_strlcpy(conf.domain, vm, sizeof conf.domain);
	g_autofree char *result = references_rename(list, &conf, "erp");
	assert_string_equal(result, renamed);
}

static void either_name_counts_in_any_case(void **)
{
	expect("dc01", "DC 01", "web,dc01 db", "web,erp db");
	expect("dc01", "DC 01", "dc 01, web", "erp, web");
	expect("dc01", "DC 01", "1h, \"DC 01\"/5min", "1h, erp/5min");
	expect("c--", "C++ (old)", "C++ (old) c--/vdb", "erp erp/vdb");
}

static void other_words_stay(void **)
{
	expect("vm1", "vm1", "vm10 xvm1 vm1-old vm1.2", "vm10 xvm1 vm1-old vm1.2");
	expect("web", "web", "\"my web test\" web", "\"my web test\" erp");
	expect("vda", "vda", "vm1/vda vda/vda vm2/ vda", "vm1/vda erp/vda vm2/ vda");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(either_name_counts_in_any_case),
	    cmocka_unit_test(other_words_stay),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
