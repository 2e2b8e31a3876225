// SPDX-License-Identifier: GPL-2.0-or-later
/* Frames keep their order while a thread compresses one, and none outlasts its link. */
#include "tests/unit/protocol/link/link_pair.h"

#include <sys/syscall.h>

#include "base/os/clock.h"

static bool no_pipes;

int pipe2(int ends[2], int flags)
{
	errno = EMFILE;
	return no_pipes ? -1 : (int)syscall(SYS_pipe2, ends, flags);
}

static void opened(struct pair *p)
{
	pair_init(p, false);
	p->cc.packs = true;
	pair_open(p);
	pair_enable(p);
	UNTIL(p, p->c.ups == 1 && p->l.ups == 1, 5000);
}

/* The loopback device never is slow by itself. */
static void send_on_slow_network(struct pair *p, uint8_t type, uint64_t seq, uint32_t length)
{
	p->c.link->up->compression = (struct compression){.codec = PACK_ZSTD,
							  .suited = PACK_ZSTD,
							  .waited_ns = vt_boottime_ns()};
	send_pattern(&p->c, type, seq, length);
}

static void only_a_large_payload_leaves_the_loop(void **)
{
	struct pair p;
	opened(&p);
	send_on_slow_network(&p, FRAME_WRITE, 1, 8192);
	assert_null(p.c.link->outbox.packing);
	UNTIL(&p, p.l.frames == 1, 5000);
	assert_int_equal(p.l.h.codec, PACK_ZSTD);
	send_on_slow_network(&p, FRAME_WRITE, 2, FRAME_PAYLOAD_MAX);
	assert_non_null(p.c.link->outbox.packing);
	assert_true(link_backlog(p.c.link) > FRAME_PAYLOAD_MAX);
	UNTIL(&p, p.l.frames == 2, 5000);
	assert_int_equal(p.l.h.codec, PACK_ZSTD);
	assert_false(p.l.payload_bad);
	pair_close(&p);
}

static void no_frame_overtakes(void **)
{
	static const uint32_t lengths[] = {FRAME_PAYLOAD_MAX, 0, 4096, 300000, 70000, 16, 65536};
	struct pair p;
	uint64_t sum = 0;
	opened(&p);
	for (unsigned seq = 1; seq <= 70; seq++) {
		send_on_slow_network(&p, seq % 3 ? FRAME_WRITE : FRAME_ACK, seq,
				     lengths[(seq - 1) % 7]);
		sum = sum * 31 + seq;
		if (seq == 7)
			assert_true(link_backlog(p.c.link) > FRAME_PAYLOAD_MAX + 300000);
		if (seq % 10 == 0)
			pair_step(&p);
	}
	UNTIL(&p, p.l.frames == 70 && link_backlog(p.c.link) == 0, 20000);
	assert_int_equal(p.l.sum, sum);
	assert_false(p.l.payload_bad);
	assert_int_equal(p.c.downs + p.l.downs, 0);
	pair_close(&p);
}

static void the_next_link_gets_nothing_of_the_last(void **)
{
	struct pair p;
	opened(&p);
	send_on_slow_network(&p, FRAME_WRITE, 1, FRAME_PAYLOAD_MAX);
	send_on_slow_network(&p, FRAME_ACK, 2, 16);
	struct link_conn *c = p.c.link->up;
	struct link_outbox *box = &p.c.link->outbox;
	link_conn_fail(c, "the test has cut it");
	assert_int_equal(link_outbox_bytes(box), 0);
	UNTIL(&p, p.c.ups == 2 && p.l.ups == 2, 5000);
	send_on_slow_network(&p, FRAME_WRITE, 3, FRAME_PAYLOAD_MAX);
	UNTIL(&p, p.l.frames > 0, 5000);
	assert_int_equal(p.l.sum, 3);
	assert_false(p.l.payload_bad);
	pair_close(&p);
}

static void closing_waits_for_the_thread(void **)
{
	struct pair p;
	opened(&p);
	for (unsigned seq = 1; seq <= 3; seq++)
		send_on_slow_network(&p, FRAME_WRITE, seq, FRAME_PAYLOAD_MAX);
	assert_non_null(p.c.link->outbox.packing);
	pair_close(&p);
}

static void without_a_thread_it_is_sent_as_it_is(void **)
{
	struct pair p;
	opened(&p);
	no_pipes = true;
	send_on_slow_network(&p, FRAME_WRITE, 1, FRAME_PAYLOAD_MAX);
	no_pipes = false;
	UNTIL(&p, p.l.frames == 1, 5000);
	assert_int_equal(p.l.h.codec, PACK_NONE);
	assert_false(p.l.payload_bad);
	pair_close(&p);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(only_a_large_payload_leaves_the_loop),
	    cmocka_unit_test(no_frame_overtakes),
	    cmocka_unit_test(the_next_link_gets_nothing_of_the_last),
	    cmocka_unit_test(closing_waits_for_the_thread),
	    cmocka_unit_test(without_a_thread_it_is_sent_as_it_is),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
