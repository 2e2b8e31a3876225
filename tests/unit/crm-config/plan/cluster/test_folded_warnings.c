// SPDX-License-Identifier: GPL-2.0-or-later
/* A warning that is true of many VMs is shown once. */
#include "tests/unit/unit.h"

#include "crm-config/plan/cluster/parts.h"

static void only_the_same_warning_is_folded(void **)
{
	static const struct vt_unitconf units[] = {{.name = "vm1", .domain = "vm1"},
						   {.name = "vm10", .domain = "Web"},
						   {.name = "vm2", .domain = "vm2"}};
	static struct findings found;
	const struct config_facts facts = {.unit = units, .units = 3};
	bool folded[CONFIG_FINDINGS_MAX] = {false};
	char names[CONFIG_TEXT_MAX];
	report_finding(&found, FINDING_WARNING, "vm1: network a of vm1 is NAT");
	report_finding(&found, FINDING_WARNING, "vm2: network b of vm2 is NAT");
	report_finding(&found, FINDING_ERROR, "vm2: network a of vm2 is NAT");
	report_finding(&found, FINDING_WARNING, "vm10: network a of Web is NAT");
	report_finding(&found, FINDING_WARNING, "vm2: network a of vm2 is NAT");
	config_fold_warnings(&facts, &found, 0, folded, names);
	assert_string_equal(names, "vm10, vm2");
	assert_memory_equal(folded, ((bool[]){false, false, false, true, true}), 5 * sizeof(bool));
	config_fold_warnings(&facts, &found, 1, folded, names);
	assert_string_equal(names, "");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(only_the_same_warning_is_folded),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
