// SPDX-License-Identifier: GPL-2.0-or-later
/* Which ports of a bridge are its uplinks, in a directory that stands for /sys/class/net. */
#include "tests/unit/scratch.h"

#include "crm-config/site/host/parts.h"

/* A card that is switched off has no readable carrier. */
static int make_interfaces(void **)
{
	scratch_make("i() { mkdir $1; echo 1 >$1/ifindex; echo $4 >$1/iflink; touch $1/$2; [ $3 = "
		     "off ] || echo $3 >$1/carrier; };"
		     "b() { n=$1; shift; mkdir -p $n/brif; echo 0x1003 >$n/flags; for p; do touch "
		     "$n/brif/$p; done; };"
		     "i up device 1 1; i dead device 0 1; i off device off 1; i vlan lower_dead 0 "
		     "2; i tap tun_flags 1 1; i idle tun_flags 0 1;"
		     "i veth uevent 1 2; i cut uevent 0 2; i ovs uevent off 1;"
		     "b empty; b isolated idle; b well dead up; b inner veth cut;"
		     "b masked dead tap veth; b dark off tap; b tagged vlan; b wire cut tap; b "
		     "down up; echo 0x1002 >down/flags");
	return 0;
}

static void only_uplinks_count(void **)
{
	static const struct {
		const char *name;
		enum host_uplink uplink;
	} cases[] = {{"empty", HOST_UPLINK_NONE},  {"isolated", HOST_UPLINK_NONE},
		     {"well", HOST_UPLINK_WIRED},  {"inner", HOST_UPLINK_OTHER},
		     {"up", HOST_UPLINK_OTHER},	   {"off", HOST_UPLINK_OTHER},
		     {"ovs", HOST_UPLINK_OTHER},   {"idle", HOST_UPLINK_OTHER},
		     {"masked", HOST_UPLINK_DEAD}, {"dark", HOST_UPLINK_DEAD},
		     {"tagged", HOST_UPLINK_DEAD}, {"wire", HOST_UPLINK_DEAD},
		     {"down", HOST_UPLINK_DEAD},   {"dead", HOST_UPLINK_DEAD},
		     {"vlan", HOST_UPLINK_DEAD},   {"cut", HOST_UPLINK_DEAD}};
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
		if (host_uplink_of(top, cases[i].name) != cases[i].uplink)
			fail_msg("%s is judged %d", cases[i].name,
				 host_uplink_of(top, cases[i].name));
}

static void a_bridge_is_isolated_on_both_hosts_or_on_none(void **)
{
	const struct vt_surroundings here = {.isolated = "dmz br0"};
	char bridge[sizeof here.isolated];
	assert_false(
	    vt_find_unwired(&here,
			    &(struct vt_surroundings){.wired = "br01", .isolated = "dmz br0"},
			    bridge));
	assert_true(vt_find_unwired(&here, &(struct vt_surroundings){.wired = "br0"}, bridge));
	assert_string_equal(bridge, "br0");
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(only_uplinks_count),
					   cmocka_unit_test(
					       a_bridge_is_isolated_on_both_hosts_or_on_none)};
	return cmocka_run_group_tests(tests, make_interfaces, scratch_remove);
}
