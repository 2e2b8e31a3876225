// SPDX-License-Identifier: GPL-2.0-or-later
/* Spare parts that fail while all is green. */
#include "tests/unit/monitoring/alarm/mail.h"

static struct vt_kv facts;

/* own NULL: the other host is not reached. */
static void networks_have(const char *own, const char *other)
{
	vt_kv_init(&facts);
	vt_kv_add(&facts, "node", "host2");
	if (own)
		vt_kv_add(&facts, "network", "%s", own);
	list.facts = &facts;
	for (struct status_unit *u = list.unit; u < list.unit + list.count; u++)
		u->host[THERE].network = other;
}

static void a_lost_ring_is_one_alarm_for_the_site(void **)
{
	begin(3);
	networks_have("ring 1 to host1 is down", "ring 1 to host2 is down");
	pass(MINUTE / 2);
	nothing_told();
	pass(MINUTE);
	told_only("ring 1 to host1 is down");
	networks_have(NULL, "");
	pass(10 * MINUTE);
	nothing_told();
	networks_have("", "");
	pass(MINUTE);
	told_only("All networks work again");
}

static void so_is_a_bond_of_the_other_host(void **)
{
	begin(1);
	networks_have("", "eth1, a member of a bond, is down");
	pass(2 * MINUTE);
	told_only("network of host1: eth1");
	set_mirror(&list.unit[0].host[THERE], "unknown", 1);
	pass(2 * MINUTE);
	assert_int_equal(alarm_last(&history, ALARM_NETWORK, "", NULL)->ended, 0);
}

static void so_is_a_fence_device_that_has_a_stand_in(void **)
{
	begin(2);
	strcpy(list.unit[1].host[THERE].ready.failed_device, "bmc-host2");
	pass(2 * MINUTE);
	told_only("the fence device bmc-host2 does not work");
	list.unit[1].host[THERE].ready.failed_device[0] = '\0';
	pass(MINUTE);
	told_only("All fence devices work again");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_lost_ring_is_one_alarm_for_the_site),
	    cmocka_unit_test(so_is_a_bond_of_the_other_host),
	    cmocka_unit_test(so_is_a_fence_device_that_has_a_stand_in),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
