// SPDX-License-Identifier: GPL-2.0-or-later
/* Addresses that come late, or change while the link is in use. */
#include "tests/unit/protocol/link/link_pair.h"

static void set(struct end *e, const char *self, const char *peer)
{
	struct wmsg_addresses at = {.rings = 1};
	snprintf(at.self[0], WMSG_ADDR_MAX, "%s", self);
	snprintf(at.peer[0], WMSG_ADDR_MAX, "%s", peer);
	link_set_addresses(e->link, &at);
}

/* Corosync's configuration has names, and who knows their addresses has not answered yet. */
static void a_name_waits_for_its_address(void **)
{
	struct pair p;
	pair_init(&p, false);
	strcpy(p.cc.peer_addr[0], "host2");
	strcpy(p.lc.self_addr[0], "host2");
	pair_open(&p);
	pair_enable(&p);
	UNTIL(&p, p.c.notes > 0, 5000);
	assert_non_null(strstr(p.c.note, "the name host2 of the peer has no address yet"));
	set(&p.l, "127.0.0.3", "127.0.0.1");
	set(&p.c, "127.0.0.1", "127.0.0.3");
	UNTIL(&p, p.c.ups == 1 && p.l.ups == 1, 5000);
	pair_close(&p);
}

static void ipv6(void **)
{
	struct pair p;
	pair_init(&p, false);
	strcpy(p.cc.peer_addr[0], "::1");
	strcpy(p.lc.self_addr[0], "::1");
	pair_open(&p);
	pair_enable(&p);
	UNTIL(&p, p.c.ups == 1 && p.l.ups == 1, 5000);
	pair_close(&p);
}

/* The connection in use stays; the next one is made to the new address, and the old one is closed
 * to everybody. */
static void a_change_breaks_nothing(void **)
{
	struct pair p;
	struct sockaddr_in old = {.sin_family = AF_INET};
	pair_init(&p, false);
	pair_open(&p);
	pair_enable(&p);
	UNTIL(&p, p.c.ups == 1 && p.l.ups == 1, 5000);
	set(&p.l, "127.0.0.4", "127.0.0.1");
	set(&p.c, "127.0.0.1", "127.0.0.4");
	for (unsigned i = 1; i <= 50; i++) {
		send_pattern(&p.c, FRAME_WRITE, i, 1000);
		UNTIL(&p, p.l.frames == i, 5000);
	}
	assert_int_equal(p.c.downs + p.l.downs, 0);
	old.sin_port = htons(p.lc.port);
	old.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	assert_int_equal(connect(fd, (struct sockaddr *)&old, sizeof old), -1);
	assert_int_equal(errno, ECONNREFUSED);
	close(fd);
	link_disable(p.c.link);
	link_enable(p.c.link, 99, 1, 2);
	UNTIL(&p, p.c.ups == 2 && p.l.ups == 2, 5000);
	assert_string_equal(p.c.link->up->who, "127.0.0.4");
	pair_close(&p);
}

/* Somebody else has the port at the new address, for a while. */
static void an_address_is_tried_again(void **)
{
	struct pair p;
	struct sockaddr_in addr = {.sin_family = AF_INET};
	pair_init(&p, false);
	strcpy(p.lc.self_addr[0], "host2");
	strcpy(p.cc.peer_addr[0], "127.0.0.5");
	pair_open(&p);
	addr.sin_port = htons(p.lc.port);
	assert_int_equal(inet_pton(AF_INET, "127.0.0.5", &addr.sin_addr), 1);
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	assert_int_equal(bind(fd, (struct sockaddr *)&addr, sizeof addr), 0);
	assert_int_equal(listen(fd, 1), 0);
	set(&p.l, "127.0.0.5", "127.0.0.1");
	assert_non_null(strstr(p.l.note, "another program or unit has it"));
	close(fd);
	pair_enable(&p);
	UNTIL(&p, p.c.ups == 1 && p.l.ups == 1, 10000);
	pair_close(&p);
}

int main(void)
{
	alarm(120); /* nothing here may hang */
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_name_waits_for_its_address),
	    cmocka_unit_test(ipv6),
	    cmocka_unit_test(a_change_breaks_nothing),
	    cmocka_unit_test(an_address_is_tried_again),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
