// SPDX-License-Identifier: GPL-2.0-or-later
/* A warning that is true of many VMs is shown once. */
#include "tests/unit/unit.h"

#include "crm-config/plan/cluster/parts.h"

static void only_the_same_warning_is_folded(void **state)
{
	static const struct vt_unitconf units[] = {{.name = "vm1", .domain = "vm1"},
						   {.name = "vm10", .domain = "Web"},
						   {.name = "vm2", .domain = "vm2"}};
	static struct cf_findings found;
	const struct cf_facts facts = {.unit = units, .units = 3};
	bool folded[CF_FINDINGS_MAX] = {false};
	char names[CF_TEXT_MAX];
	(void)state;
	cf_report(&found, CF_WARNING, "vm1: network a of vm1 is NAT");
	cf_report(&found, CF_WARNING, "vm2: network b of vm2 is NAT");
	cf_report(&found, CF_ERROR, "vm2: network a of vm2 is NAT");
	cf_report(&found, CF_WARNING, "vm10: network a of Web is NAT");
	cf_report(&found, CF_WARNING, "vm2: network a of vm2 is NAT");
	cf_fold_warnings(&facts, &found, 0, folded, names);
	assert_string_equal(names, "vm10, vm2");
	assert_memory_equal(folded, ((bool[]){false, false, false, true, true}), 5 * sizeof(bool));
	cf_fold_warnings(&facts, &found, 1, folded, names);
	assert_string_equal(names, "");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(only_the_same_warning_is_folded),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
