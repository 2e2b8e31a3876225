// SPDX-License-Identifier: GPL-2.0-or-later
/* The check's verdict on names, rings, ports and corosync's messages. */
#include "tests/unit/crm-config/site/host/healthy_host.h"

#include <errno.h>
#include <netdb.h>

static void test_names(void **state)
{
	struct host_name *n = &host.names.name[0];
	n->loopback = true;
	text(n->addr, "127.0.1.1");
	only(FINDING_ERROR, "name host1 resolves to 127.0.1.1, a loopback address");
	well(state);
	n->error = EAI_NONAME;
	only(FINDING_ERROR, "name host1 does not resolve");
	well(state);
	n->listed = false;
	text(n->addr, "192.0.2.9");
	only(FINDING_WARNING,
	     "name host1 resolves to 192.0.2.9, which is not one of its addresses");
	well(state);
	host.names.progress = HOST_TIMED_OUT;
	only(FINDING_ERROR, "names can't be resolved in time");
	well(state);
	host.own.host[0] = '\0';
	only(FINDING_ERROR, "this host is not one of corosync.conf's nodes");
	well(state);
	text(host.own.host, "host3");
	only(FINDING_ERROR, "hosts of unit vm1 = host1 host2: this host, host3, is neither");
}

static void test_line(void **state)
{
	struct host_path_facts *p = &host.path[0];
	p->unresolved = true;
	only(FINDING_ERROR, "an address can't be resolved");
	good_path(p);
	p->own_here = false;
	only(FINDING_ERROR,
	     "ring0 to host2 (10.0.0.1 to 10.0.0.2, eth1): 10.0.0.1 is not configured on "
	     "any interface");
	good_path(p);
	p->carrier = TRISTATE_NO;
	only(FINDING_ERROR, "eth1 has no link");
	good_path(p);
	p->route_error = ENETUNREACH;
	only(FINDING_ERROR, "no route to that address: Network is unreachable");
	good_path(p);
	p->progress = HOST_TIMED_OUT;
	only(FINDING_ERROR, "could not be checked in time");
	good_path(p);
	p->ping_error = EPERM;
	only(FINDING_WARNING, "no ping could be sent: Operation not permitted");
	good_path(p);
	p->answered = 0;
	only(FINDING_ERROR, "none of 20 pings was answered");
	well(state);
	host.more_paths = true;
	only(FINDING_WARNING, "more than 16 paths");
}

static void test_quality(void **)
{
	struct host_path_facts *p = &host.path[0];
	p->answered = 15;
	only(FINDING_WARNING, "only 15 of 20 pings");
	p->answered = 19;
	judge();
	assert_int_equal(found.warnings, 0);
	p->median_us = 2001;
	only(FINDING_WARNING, "takes 2.0 ms (median)");
	good_path(p);
	p->mtu_passed = 1500;
	only(FINDING_WARNING, "eth1's MTU of 9000 bytes do not get through, only those of 1500");
	good_path(p);
	p->speed_mbit = 100;
	only(FINDING_WARNING, "eth1 runs at 100 Mbit/s");
	p->speed_mbit = 1000;
	judge();
	assert_int_equal(found.warnings, 0);
	text(p->via, "192.0.2.1");
	only(FINDING_WARNING, "leave with the address 192.0.2.1");
	good_path(p);
	p->link = TRISTATE_NO;
	only(FINDING_ERROR, "corosync does not get through, although pings do");
}

static void test_ports(void **state)
{
	host.cluster.link_up[0] = TRISTATE_NO;
	host.path[0].port[0] = HOST_PORT_SILENT;
	only(FINDING_ERROR,
	     "port 7790 of unit vm1: packets to this port of the other host are dropped");
	host.paths = 2;
	good_path(&host.path[1]);
	host.path[1].port[0] = HOST_PORT_OPEN;
	assert_true(has_ok("port 7790 of unit vm1: open on the other host"));
	assert_int_equal(found.errors, 0);
	well(state);
	host.cluster.link_up[0] = TRISTATE_NO;
	host.path[0].port[0] = HOST_PORT_REFUSED;
	assert_true(has_ok("no program uses it on the other host now"));
	host.system.firewalld = TRISTATE_YES;
	only(FINDING_WARNING, "--add-service=high-availability --add-port=7790/tcp");
	host.system.firewalld = TRISTATE_NO;
	host.system.nft_filters = true;
	only(FINDING_WARNING, "tcp dport { 2224, 3121, 5403, 7790 } accept");
	host.cluster.link_up[0] = TRISTATE_YES;
	judge();
	assert_int_equal(found.warnings, 0);
}

static void test_crypto(void **state)
{
	text(corosync.hash, "none");
	only(FINDING_WARNING, "corosync's messages are not signed");
	well(state);
	corosync.cipher[0] = '\0';
	only(FINDING_WARNING, "corosync's messages are not encrypted");
	text(corosync.secauth, "on");
	assert_true(has_ok("encrypted and signed"));
}

static void test_access(void **state)
{
	host.system.account_is_open = true;
	only(FINDING_WARNING, "hacluster has a password");
	well(state);
	corosync.device = true;
	text(corosync.device_tls, "on");
	only(FINDING_WARNING, "accepted without TLS");
	text(corosync.device_tls, "required");
	judge();
	for (unsigned i = 0; i < found.count; i++)
		assert_int_equal(found.list[i].severity, FINDING_OK);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
	    CASE(test_names), CASE(test_line),	 CASE(test_quality),
	    CASE(test_ports), CASE(test_crypto), CASE(test_access),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
