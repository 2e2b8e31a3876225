// SPDX-License-Identifier: GPL-2.0-or-later
/* Which ports of a bridge are its uplinks, in a directory that stands for /sys/class/net. */
#include "tests/unit/scratch.h"

#include "crm-config/site/host/parts.h"

/* A card that is switched off has no readable carrier. */
static int make_interfaces(void **state)
{
	(void)state;
	scratch_make("i() { mkdir $1; echo 1 >$1/ifindex; echo $4 >$1/iflink; touch $1/$2; [ $3 = "
		     "off ] || echo $3 >$1/carrier; };"
		     "b() { n=$1; shift; mkdir -p $n/brif; for p; do touch $n/brif/$p; done; };"
		     "i up device 1 1; i dead device 0 1; i off device off 1; i vlan lower_dead 0 "
		     "2; i tap tun_flags 1 1; i idle tun_flags 0 1;"
		     "i veth uevent 1 2; i cut uevent 0 2; i ovs uevent off 1;"
		     "b empty; b isolated idle; b well dead up; b inner veth cut;"
		     "b masked dead tap veth; b dark off tap; b tagged vlan; b wire cut tap");
	return 0;
}

static void only_uplinks_count(void **state)
{
	static const char *const well[] = {"empty", "isolated", "well", "inner",
					   "up",    "ovs",	"idle"};
	static const char *const dead[] = {"masked", "dark", "tagged", "wire",
					   "dead",   "vlan", "cut"};
	(void)state;
	for (size_t i = 0; i < sizeof well / sizeof well[0]; i++)
		if (hc_lacks_carrier(top, well[i]))
			fail_msg("%s lacks a carrier", well[i]);
	for (size_t i = 0; i < sizeof dead / sizeof dead[0]; i++)
		if (!hc_lacks_carrier(top, dead[i]))
			fail_msg("%s has a carrier", dead[i]);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(only_uplinks_count)};
	return cmocka_run_group_tests(tests, make_interfaces, scratch_remove);
}
