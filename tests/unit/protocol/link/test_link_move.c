// SPDX-License-Identifier: GPL-2.0-or-later
/* The link goes back to the lowest ring that works, while frames flow: none is lost, doubled or
 * late, and it never breaks for that. */
#include "tests/unit/protocol/link/link_pair.h"

#define GOOD_MS 300

static int moves;

static void on_moved(void *)
{
	moves++;
}

/* Two rings at 127.0.0.2 and 127.0.0.3. Nobody listens at the first one yet, so the link is on the
 * second. */
static void on_second_ring(struct pair *p)
{
	pair_init(p, false);
	p->cc.rings = p->lc.rings = 2;
	strcpy(p->cc.peer_addr[0], "127.0.0.2");
	strcpy(p->cc.peer_addr[1], "127.0.0.3");
	strcpy(p->lc.self_addr[0], "");
	strcpy(p->lc.self_addr[1], "127.0.0.3");
	pair_open(p);
	moves = 0;
	p->c.link->events.moved = p->l.link->events.moved = on_moved;
	p->c.link->ring_probe_ns = 50 * 1000000ull;
	p->c.link->good_ns = p->c.link->good_first_ns = GOOD_MS * 1000000ull;
	pair_enable(p);
	UNTIL(p, p->c.ups == 1 && p->l.ups == 1, 5000);
	assert_int_equal(link_ring(p->c.link), 1);
}

static void first_ring_works(struct pair *p, bool works)
{
	struct wmsg_addresses at = {.rings = 2};
	strcpy(at.self[0], works ? "127.0.0.2" : "");
	strcpy(at.self[1], "127.0.0.3");
	link_set_addresses(p->l.link, &at);
}

static void returns_without_a_break(void **)
{
	struct pair p;
	unsigned sent = 0;
	uint64_t sum = 0;
	on_second_ring(&p);
	first_ring_works(&p, true);
	uint64_t until = vt_boottime_ns() + 20000000000ull;
	unsigned after = 0;
	while (after < 200 && vt_boottime_ns() < until) {
		sent++;
		sum = sum * 31 + sent;
		send_pattern(&p.c, FRAME_WRITE, sent, sent * 37 % 60000);
		send_pattern(&p.l, FRAME_ACK, sent, sent * 11 % 9000);
		pair_step(&p);
		after += link_ring(p.c.link) == 0;
	}
	UNTIL(&p, p.l.frames == sent && p.c.frames == sent, 10000);
	assert_true(p.l.sum == sum && p.c.sum == sum);
	assert_false(p.c.payload_bad || p.l.payload_bad);
	assert_int_equal(link_ring(p.c.link), 0);
	assert_int_equal(link_ring(p.l.link), 0);
	assert_int_equal(p.c.downs + p.l.downs, 0);
	assert_int_equal(p.c.ups + p.l.ups, 2);
	assert_int_equal(moves, 2); /* each end once */
	UNTIL(&p, !p.c.link->leaving && !p.l.link->leaving, 5000);
	pair_close(&p);
}

/* Buffers are short while the old connection is read to its end. */
static void moves_with_an_empty_pool(void **)
{
	struct pair p;
	on_second_ring(&p);
	p.l.hold = p.c.hold = true;
	for (unsigned i = 1; i <= 30; i++) {
		send_pattern(&p.c, FRAME_WRITE, i, 100000);
		send_pattern(&p.l, FRAME_WRITE, i, 100000);
	}
	UNTIL(&p, p.l.link->up->starved && p.c.link->up->starved, 5000);
	first_ring_works(&p, true);
	UNTIL(&p, link_ring(p.c.link) == 0, 10000);
	for (unsigned i = 31; i <= 40; i++)
		send_pattern(&p.c, FRAME_WRITE, i, 100000);
	p.l.hold = p.c.hold = false;
	while (p.l.held_len > 0)
		pool_put(p.l.held[--p.l.held_len]);
	while (p.c.held_len > 0)
		pool_put(p.c.held[--p.c.held_len]);
	UNTIL(&p, p.l.frames == 40 && p.c.frames == 30, 10000);
	assert_int_equal(p.c.downs + p.l.downs, 0);
	assert_false(p.c.payload_bad || p.l.payload_bad);
	pair_close(&p);
}

static void a_faulty_ring_is_left_until_it_is_well(void **)
{
	struct pair p;
	on_second_ring(&p);
	first_ring_works(&p, true);
	UNTIL(&p, moves == 2, 10000);
	link_avoid(p.c.link, 1 << 0);
	UNTIL(&p, moves == 4, 10000);
	assert_int_equal(link_ring(p.c.link), 1);
	assert_int_equal(link_best_ring(p.c.link), 1);
	link_avoid(p.c.link, 1 << 0 | 1 << 1);
	UNTIL(&p, link_ring(p.c.link) == 0, 10000);
	assert_int_equal(p.c.downs + p.l.downs, 0);
	pair_close(&p);
}

/* It answers for less than the time that a ring must have been good. */
static void a_ring_that_comes_and_goes_is_not_used(void **)
{
	struct pair p;
	on_second_ring(&p);
	p.c.link->good_ns = 3600 * 1000000000ull;
	first_ring_works(&p, true);
	UNTIL(&p, p.l.link->spare && p.c.link->spare, 5000);
	link_conn_fail(p.l.link->spare, "the ring is gone");
	UNTIL(&p, !p.c.link->spare, 5000);
	send_pattern(&p.c, FRAME_WRITE, 1, 100);
	UNTIL(&p, p.l.frames == 1, 5000);
	assert_int_equal(link_ring(p.c.link), 1);
	assert_int_equal(moves + p.c.downs + p.l.downs, 0);
	pair_close(&p);
}

static void one_that_breaks_soon_must_be_good_for_longer(void **)
{
	struct pair p;
	on_second_ring(&p);
	first_ring_works(&p, true);
	UNTIL(&p, moves == 2 && !p.c.link->leaving, 10000);
	link_blame_ring(p.c.link->up);
	link_conn_fail(p.c.link->up, "the ring is gone");
	UNTIL(&p, p.c.ups == 2 && p.l.ups == 2, 10000);
	/* not the one that has just failed, although it answers */
	assert_int_equal(link_ring(p.c.link), 1);
	assert_true(p.c.link->good_ns == 2 * GOOD_MS * 1000000ull);
	UNTIL(&p, link_ring(p.c.link) == 0, 10000);
	pair_close(&p);
}

/* Frames are on their way on both connections when the old one breaks: that is a break of the link,
 * told once. */
static void a_break_while_moving(void **)
{
	struct pair p;
	on_second_ring(&p);
	first_ring_works(&p, true);
	UNTIL(&p, p.c.link->spare && p.l.link->spare, 5000);
	p.stop_l = true; /* the listener does not hear the last word */
	UNTIL(&p, p.c.link->leaving, 5000);
	link_conn_fail(p.c.link->leaving, "the ring is gone");
	p.stop_l = false;
	UNTIL(&p, p.c.ups == 2 && p.l.ups == 2, 10000);
	assert_int_equal(p.c.downs, 1);
	assert_int_equal(p.l.downs, 1);
	send_pattern(&p.c, FRAME_WRITE, 1, 100);
	UNTIL(&p, p.l.frames == 1, 5000);
	pair_close(&p);
}

int main(void)
{
	alarm(240); /* nothing here may hang */
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(returns_without_a_break),
	    cmocka_unit_test(moves_with_an_empty_pool),
	    cmocka_unit_test(a_faulty_ring_is_left_until_it_is_well),
	    cmocka_unit_test(a_ring_that_comes_and_goes_is_not_used),
	    cmocka_unit_test(one_that_breaks_soon_must_be_good_for_longer),
	    cmocka_unit_test(a_break_while_moving),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
