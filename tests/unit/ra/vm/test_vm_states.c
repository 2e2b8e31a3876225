// SPDX-License-Identifier: GPL-2.0-or-later
/* The table of states has a row for each reason in libvirt's installed header. */
#define VIR_ENUM_SENTINELS
#include "tests/unit/unit.h"

#include "ra/vm/domain_states.h"

static void each_state_and_reason_has_its_row(void **)
{
	for (int known = 0; known < VIR_DOMAIN_LAST; known++)
		assert_int_equal(vm_domain_state(known, 0)->state, known);
	for (int reason = 0; reason < VIR_DOMAIN_PAUSED_LAST; reason++)
		assert_int_equal(vm_domain_state(VIR_DOMAIN_PAUSED, reason)->reason, reason);
	for (int reason = 0; reason < VIR_DOMAIN_SHUTOFF_LAST; reason++)
		assert_int_equal(vm_domain_state(VIR_DOMAIN_SHUTOFF, reason)->reason, reason);
}

static void only_a_persons_act_is_excused(void **)
{
	assert_true(
	    vm_domain_state(VIR_DOMAIN_SHUTOFF, VIR_DOMAIN_SHUTOFF_FROM_SNAPSHOT)->by_person);
	assert_false(vm_domain_state(VIR_DOMAIN_SHUTOFF, VIR_DOMAIN_SHUTOFF_CRASHED)->by_person);
	assert_false(vm_domain_state(VIR_DOMAIN_SHUTOFF, 99)->by_person);
	assert_int_equal(vm_domain_state(VIR_DOMAIN_SHUTOFF, 99)->seen, VM_OFF);
	assert_int_equal(vm_domain_state(99, 0)->seen, VM_RUNNING);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(each_state_and_reason_has_its_row),
	    cmocka_unit_test(only_a_persons_act_is_excused),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
