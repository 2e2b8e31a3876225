// SPDX-License-Identifier: GPL-2.0-or-later
/* A guest's flush joins an early one only if that is as good as a frame of its own. */
#include "tests/unit/mirror/path/source.h"

enum { WRITE_SEQ = 1, EARLY_SEQ, NEXT_SEQ };

static void write_with_a_sure_guess(void)
{
	path.stream->early.predictor = (struct flush_predictor){.balances_ns = {{HOUR_NS}}};
	write_to(true, 0, 'a');
	settle();
}

static void guest_flush(void)
{
	path_guest_submit(guest(FRAME_FLUSH));
	settle();
}

/* The write is answered, and its early flush is under way. */
static int guessed(void **state)
{
	source(state);
	path_set_ahead(&path, VT_SYNC);
	write_with_a_sure_guess();
	assert_int_equal(stream_sent_op(&path, EARLY_SEQ)->frame, FRAME_FLUSH);
	assert_int_equal(answers, 0);
	confirm(WRITE_SEQ);
	assert_int_equal(answers, 1);
	return 0;
}

static int all_freed(void **state)
{
	return alone(state) || path_ops_in_use(&path);
}

static void flush_waits_for(uint64_t seq)
{
	unsigned before = answers;
	guest_flush();
	assert_int_equal(path.next_seq, seq + 1);
	assert_int_equal(answers, before);
	confirm(seq);
	assert_int_equal(answers, before + 1);
}

static void joins_one_under_way(void **)
{
	flush_waits_for(EARLY_SEQ);
}

static void joins_one_that_is_done_and_flushes_here(void **)
{
	confirm(EARLY_SEQ);
	path_guest_submit(guest(FRAME_FLUSH));
	assert_int_equal(file->syncing, 1);
	assert_int_equal(answers, 1);
	settle();
	assert_int_equal(answers, 2);
	assert_int_equal(path.next_seq, NEXT_SEQ);
}

static void not_one_that_began_before_a_write(void **)
{
	write_to(true, 1, 'b');
	settle();
	confirm(EARLY_SEQ);
	confirm(NEXT_SEQ);
	flush_waits_for(NEXT_SEQ + 1);
}

static void a_write_without_an_answer_need_not_be_covered(void **)
{
	write_to(true, 1, 'b');
	guest_flush();
	assert_int_equal(path.next_seq, NEXT_SEQ + 1);
	confirm(EARLY_SEQ);
	assert_int_equal(answers, 2);
	guest_flush();
	assert_int_equal(answers, 3);
	confirm(NEXT_SEQ);
	flush_waits_for(NEXT_SEQ + 1);
}

static void a_write_that_was_answered_ahead_must_be_covered(void **)
{
	confirm(EARLY_SEQ);
	path_set_ahead(&path, VT_FLUSH);
	write_to(true, 1, 'b');
	settle();
	assert_int_equal(answers, 2);
	guest_flush();
	assert_int_equal(answers, 2);
	assert_int_equal(path.next_seq, NEXT_SEQ + 2);
}

static void ends(struct path_op *op)
{
	path_op_free(op);
}

/* Such a frame may bring what a write has lacked. */
static void a_frame_of_this_host_must_be_covered(void **)
{
	assert_int_equal(stream_emit_plain(&path, FRAME_TREE_END, 0, NULL, 0, ends), 0);
	flush_waits_for(NEXT_SEQ + 1);
}

static void a_flush_after_nothing_new_needs_no_frame(void **)
{
	write_to(true, 1, 'b');
	settle();
	confirm(EARLY_SEQ);
	confirm(NEXT_SEQ);
	flush_waits_for(NEXT_SEQ + 1);
	guest_flush();
	assert_int_equal(answers, 4);
	assert_int_equal(path.next_seq, NEXT_SEQ + 2);
}

static void expect_groups(uint64_t disk_ns)
{
	path.stream->early.predictor = (struct flush_predictor){.shortest_ns = HOUR_NS,
								.flush_ns = HOUR_NS + disk_ns,
								.flushed_ns = vt_boottime_ns(),
								.streak = 100};
}

static void group_of_three(void)
{
	for (unsigned block = 1; block <= 3; block++)
		write_to(true, block, 'b');
	settle();
}

static void one_flush_follows_a_group(void **)
{
	expect_groups(0);
	group_of_three();
	assert_int_equal(path.next_seq, NEXT_SEQ + 4);
	assert_int_equal(stream_sent_op(&path, NEXT_SEQ + 3)->frame, FRAME_FLUSH);
	confirm(NEXT_SEQ);
	flush_waits_for(NEXT_SEQ + 3);
}

static void the_peers_disk_gets_time_for_the_last_one(void **)
{
	expect_groups(HOUR_NS);
	group_of_three();
	assert_int_equal(path.next_seq, NEXT_SEQ + 3);
}

static void not_one_that_another_has_joined(void **)
{
	guest_flush();
	flush_waits_for(NEXT_SEQ);
}

static void not_one_of_an_earlier_stream(void **state)
{
	confirm(EARLY_SEQ);
	source(state);
	path_set_ahead(&path, VT_SYNC);
	for (unsigned seq = 1; seq < NEXT_SEQ; seq++) {
		write_to(true, seq, 'b');
		settle();
		confirm(seq);
	}
	flush_waits_for(NEXT_SEQ);
}

static void a_lost_link_confirms_nothing(void **)
{
	stream_disconnect(&path);
	flush_waits_for(EARLY_SEQ);
}

static void an_error_holds_the_next_flush(void **)
{
	acknowledge(EARLY_SEQ, -EIO);
	path_guest_submit(guest(FRAME_FLUSH));
	assert_int_equal(path.oldest_op->life.local, LOCAL_WAITING);
	assert_true(path.broken);
}

static void an_error_holds_the_flush_that_has_joined(void **)
{
	guest_flush();
	acknowledge(EARLY_SEQ, -EIO);
	assert_int_equal(answers, 1);
	assert_true(path.broken);
}

static void none_where_writes_go_ahead(void **)
{
	path_set_ahead(&path, VT_FLUSH);
	write_with_a_sure_guess();
	assert_int_equal(path.next_seq, NEXT_SEQ + 1);
}

#define GUESSED(test) cmocka_unit_test_setup_teardown(test, guessed, all_freed)

int main(void)
{
	const struct CMUnitTest tests[] = {
	    GUESSED(joins_one_under_way),
	    GUESSED(joins_one_that_is_done_and_flushes_here),
	    GUESSED(not_one_that_began_before_a_write),
	    GUESSED(a_write_without_an_answer_need_not_be_covered),
	    GUESSED(a_write_that_was_answered_ahead_must_be_covered),
	    GUESSED(a_frame_of_this_host_must_be_covered),
	    GUESSED(a_flush_after_nothing_new_needs_no_frame),
	    GUESSED(one_flush_follows_a_group),
	    GUESSED(the_peers_disk_gets_time_for_the_last_one),
	    GUESSED(not_one_that_another_has_joined),
	    GUESSED(not_one_of_an_earlier_stream),
	    GUESSED(a_lost_link_confirms_nothing),
	    GUESSED(an_error_holds_the_next_flush),
	    GUESSED(an_error_holds_the_flush_that_has_joined),
	    GUESSED(none_where_writes_go_ahead),
	};
	return cmocka_run_group_tests(tests, setup, teardown);
}
