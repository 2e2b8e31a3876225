// SPDX-License-Identifier: GPL-2.0-or-later
/* Names: which host is meant by one, and its address from a name service that answers late or
 * never. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <netdb.h>
#include <poll.h>
#include <stdatomic.h>
#include <stdio.h>
#include <unistd.h>

#include "base/log.h"
#include "protocol/system/names.h"
#include "protocol/wire/nodelist.h"

/* ---- who is who ------------------------------------------------------------------------------ */

static void as_pacemaker_names_a_node(void **)
{
	assert_string_equal(vt_node_name_of("alpha", "10.0.0.1"), "alpha");
	assert_string_equal(vt_node_name_of("", "host1"), "host1");
	assert_string_equal(vt_node_name_of("", "host1.example.org"), "host1.example.org");
	/* of an address it makes no name: the host's own one counts */
	assert_string_equal(vt_node_name_of("", "10.0.0.1"), "");
	assert_string_equal(vt_node_name_of("", "fd00::1"), "");
}

static void fill(struct vt_nodes *nodes, unsigned count)
{
	memset(nodes, 0, sizeof *nodes);
	nodes->count = count;
	for (unsigned i = 0; i < count; i++) {
		nodes->node[i].id = i + 1;
		nodes->node[i].rings = 1;
		snprintf(nodes->node[i].addr[0], sizeof nodes->node[i].addr[0], "10.0.0.%u", i + 1);
	}
}

static void nodes_without_names(void **)
{
	static struct vt_nodes nodes;
	fill(&nodes, 2);
	assert_null(vt_nodes_by_name(&nodes, ""));
	const struct vt_node *peer = vt_nodes_assign_names(&nodes, 2, "host2", "host1");
	assert_non_null(peer);
	assert_int_equal(peer->id, 1);
	assert_int_equal(vt_nodes_by_name(&nodes, "host2")->id, 2);
	assert_null(vt_nodes_assign_names(&nodes, 2, "host2", "host3")); /* all have names now */
	fill(&nodes, 3); /* two others without: nobody can tell which is meant */
	assert_null(vt_nodes_assign_names(&nodes, 2, "host2", "host1"));
	assert_string_equal(nodes.node[0].name, "");
}

static void told_by_packet(void **)
{
	static struct vt_nodes nodes, back;
	static uint8_t packet[VT_NODES_PACKET_MAX];
	fill(&nodes, 3);
	strcpy(nodes.node[1].name, "host2");
	strcpy(nodes.node[1].ip[0], "10.0.0.2");
	strcpy(nodes.error, "none");
	int len = vt_nodes_encode(&nodes, packet);
	assert_true(len > 0);
	assert_int_equal(vt_nodes_decode(&back, packet, (size_t)len), 0);
	assert_memory_equal(&nodes, &back, sizeof nodes);
	for (int cut = 0; cut < len; cut++)
		assert_int_equal(vt_nodes_decode(&back, packet, (size_t)cut), -EBADMSG);
	packet[0]++; /* another version */
	assert_int_equal(vt_nodes_decode(&back, packet, (size_t)len), -EBADMSG);
}

/* ---- addresses ------------------------------------------------------------------------------- */

static atomic_int answer; /* the last number of host2's address; 0: there is none */
static atomic_int release;

static int stub(const char *name, [[maybe_unused]] enum vt_family family, char *ip, size_t cap)
{
	while (strcmp(name, "hangs") == 0 && !atomic_load(&release))
		usleep(1000);
	int last = atomic_load(&answer);
	if (last == 0)
		return EAI_AGAIN;
	snprintf(ip, cap, "10.0.0.%d", last);
	return 0;
}

/* Until name has this address and this error, 10 s at most. */
static void becomes(struct vt_names *names, const char *name, const char *ip, int error)
{
	char got[64];
	int got_error = 0;
	uint64_t until = vt_boottime_ns() + 10000000000ull;
	do {
		struct pollfd p = {.fd = vt_names_fd(names), .events = POLLIN};
		vt_names_get(names, name, got, sizeof got, &got_error);
		if (strcmp(got, ip) == 0 && got_error == error)
			return;
		if (poll(&p, 1, 100) == 1)
			vt_names_hear(names);
	} while (vt_boottime_ns() < until);
	fail_msg("%s has '%s', error %d", name, got, got_error);
}

static void one_that_hangs_holds_up_nobody(void **)
{
	static struct vt_names *names; /* lives as long as the process */
	assert_int_equal(vt_names_open(&names, stub), 0);
	atomic_store(&answer, 7);
	vt_names_ask(names, "hangs", VT_SIX_FOUR);
	vt_names_ask(names, "host2", VT_SIX_FOUR);
	becomes(names, "host2", "10.0.0.7", 0);
	becomes(names, "hangs", "", 0);
	atomic_store(&release, 1);
	becomes(names, "hangs", "10.0.0.7", 0);
}

static void changes_are_followed_and_failures_take_nothing_back(void **)
{
	static struct vt_names *names; /* lives as long as the process */
	assert_int_equal(vt_names_open(&names, stub), 0);
	atomic_store(&answer, 0);
	vt_names_ask(names, "host2", VT_SIX_FOUR);
	becomes(names, "host2", "", EAI_AGAIN);
	atomic_store(&answer, 2);
	vt_names_ask(names, "host2", VT_SIX_FOUR);
	becomes(names, "host2", "10.0.0.2", 0);
	atomic_store(&answer, 0);
	vt_names_ask(names, "host2", VT_SIX_FOUR);
	becomes(names, "host2", "10.0.0.2", EAI_AGAIN);
	atomic_store(&answer, 3);
	vt_names_ask(names, "host2", VT_SIX_FOUR);
	becomes(names, "host2", "10.0.0.3", 0);
}

static void the_family_that_corosync_takes(void **)
{
	char ip[64] = "";
	assert_int_equal(vt_names_getaddrinfo("127.0.0.1", VT_SIX_FOUR, ip, sizeof ip), 0);
	assert_string_equal(ip, "127.0.0.1");
	assert_int_equal(vt_names_getaddrinfo("::1", VT_FOUR_SIX, ip, sizeof ip), 0);
	assert_string_equal(ip, "::1");
	assert_int_not_equal(vt_names_getaddrinfo("::1", VT_FOUR, ip, sizeof ip), 0);
	assert_int_not_equal(vt_names_getaddrinfo("127.0.0.1", VT_SIX, ip, sizeof ip), 0);
}

int main(void)
{
	alarm(120);
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(as_pacemaker_names_a_node),
	    cmocka_unit_test(nodes_without_names),
	    cmocka_unit_test(told_by_packet),
	    cmocka_unit_test(one_that_hangs_holds_up_nobody),
	    cmocka_unit_test(changes_are_followed_and_failures_take_nothing_back),
	    cmocka_unit_test(the_family_that_corosync_takes),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
