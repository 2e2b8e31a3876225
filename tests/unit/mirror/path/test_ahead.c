// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Mode async: the source answers its guest when it has done a write or flush itself, within a
 * bound, and keeps what the stream still needs. The target does all that it has received in order,
 * whatever becomes of the stream; or, after a write that failed, nothing more.
 */
#include "tests/unit/mirror/path/source.h"

/* ---- the source ----------------------------------------------------------------------------- */

static void told_when_done_here(void **)
{
	unsigned before = pool_free_count(path.pool);
	struct path_ahead ahead;
	guest_write(0, 'a');
	guest_write(1, 'b');
	settle();
	assert_int_equal(answers, 2);
	assert_int_equal(pool_free_count(path.pool), before); /* no large buffer is held */
	path_get_lag(&path, &ahead);
	assert_int_equal(ahead.writes, 2);
	assert_int_equal(ahead.bytes, 2 * (SIZE + 16));
	for (uint64_t seq = 1; seq <= 2; seq++) { /* as it is sent again after a broken link */
		const struct path_op *op = path.stream->window[seq];
		assert_int_equal(op->payload[0], seq == 1 ? 'a' : 'b');
		assert_int_equal(op->payload[SIZE - 1], seq == 1 ? 'a' : 'b');
	}
	confirm(1);
	confirm(2);
	path_get_lag(&path, &ahead);
	assert_int_equal(ahead.writes + ahead.bytes, 0);
}

static void in_mode_flush_only_writes_of_disks_are_told(void **)
{
	path_set_ahead(&path, VT_FLUSH);
	write_to(true, 0, 'a');
	path_guest_submit(guest(FRAME_FLUSH));
	write_to(false, 1, 'n');
	settle();
	assert_int_equal(answers, 1);
	confirm(1);
	assert_int_equal(answers, 1);
	confirm(2);
	assert_int_equal(answers, 2);
	confirm(3);
	assert_int_equal(answers, 3);
}

static void a_flush_does_not_cover_what_the_peer_refused(void **)
{
	struct path_op *hole = guest(FRAME_ZERO);
	uint8_t acks[24];
	struct vt_wbuf w;
	path_set_ahead(&path, VT_FLUSH);
	hole->of_disk = true;
	hole->length = SIZE;
	hole->zero_mode = FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE;
	path_guest_submit(hole);
	path_guest_submit(guest(FRAME_FLUSH));
	settle();
	vt_wbuf_init(&w, acks, sizeof acks);
	vt_put_u64(&w, 1);
	vt_put_u32(&w, (uint32_t)-EOPNOTSUPP);
	vt_put_u64(&w, 2);
	vt_put_u32(&w, 0);
	stream_on_acks(&path, acks, sizeof acks);
	assert_int_equal(answers, 1);
}

/* Who waits is answered as soon as there is room, not only when it is confirmed itself. */
static void bytes_are_bounded(void **)
{
	for (unsigned i = 0; i < 5; i++) {
		guest_write(i, 'c');
		settle(); /* in this order */
	}
	assert_int_equal(answers, 3);
	confirm(1);
	assert_int_equal(answers, 4);
	confirm(5); /* done there, though it was not answered yet */
	assert_int_equal(answers, 5);
}

static void time_is_bounded(void **)
{
	path_limit_ahead(&path, ROOM, 0);
	guest_write(0, 'd');
	settle();
	guest_write(1, 'e');
	settle();
	assert_int_equal(answers, 1);
	confirm(1);
	assert_int_equal(answers, 2);
}

/* The lease has ended while nobody looked: the other host may go on alone. */
static void trust_is_bounded(void **)
{
	path_trust_ahead(&path, vt_boottime_ns());
	guest_write(0, 's');
	settle();
	assert_int_equal(answers, 0);
	path_trust_ahead(&path, vt_boottime_ns() + HOUR_NS);
	assert_int_equal(answers, 1);
}

static void wait_long(uint64_t seq)
{
	for (; path.stream->window[seq]; seq++)
		path.stream->window[seq]->sent_ns = 1; /* since this machine's start */
}

static bool late(void)
{
	uint64_t now = vt_boottime_ns();
	stream_check_peer(&path, now, now / 2);
	return path.broken;
}

/* What lies behind a burst on a slow link, also what the guest waits for. */
static void late_from_its_turn_on(void **)
{
	const struct metaop_op mode = {.kind = METAOP_SETATTR,
				       .flags = METAOP_SET_MODE,
				       .mode = 0600};
	guest_write(0, 't');
	guest_write(1, 'u');
	settle();
	stream_note(&path, file, &mode);
	assert_int_equal(path.stream->window[3]->frame, FRAME_META);
	path.connected = true;
	wait_long(1);
	confirm(1);
	assert_false(late());
	confirm(2);
	assert_false(late());
	wait_long(3);
	assert_true(late());
}

static void flush_is_durable_here(void **)
{
	struct path_ahead ahead;
	guest_write(0, 'f');
	settle();
	path_guest_submit(guest(FRAME_FLUSH));
	settle();
	assert_int_equal(answers, 2);
	assert_int_equal(path.stream->window[2]->frame,
			 FRAME_FLUSH); /* in its place among the writes */
	confirm(1);
	path_get_lag(&path, &ahead);
	assert_int_equal(ahead.writes, 1); /* it is not durable there */
	confirm(2);
}

/* Both disks may be full: what they refuse alike costs no resync. */
static void full_disks_wait(void **)
{
	path.pipeline->room = false;
	guest_write(0, 'g');
	settle();
	assert_int_equal(answers, 0);
	path.pipeline->room = true;
	guest_write(BLOCKS, 'h'); /* makes the file longer, as an image that grows */
	settle();
	assert_int_equal(answers, 1);
	confirm(1);
	assert_int_equal(answers, 2);
	confirm(2);
}

/* An image that grows has its new clusters zeroed first. */
static void zeroes_too(void **)
{
	struct path_op *op = guest(FRAME_ZERO);
	op->length = SIZE;
	front_request_of(op)->reply = REPLY_ERR;
	path_guest_submit(op);
	settle();
	assert_int_equal(answers, 1);
	assert_int_equal(path.pipeline->lag.ring.used, 0);
	confirm(1);
}

static void ends_in_order(void **)
{
	struct path_ahead ahead;
	guest_write(0, 'i');
	settle();
	path_set_ahead(&path, VT_SYNC);
	guest_write(1, 'j');
	settle();
	assert_int_equal(answers, 1);
	path_get_lag(&path, &ahead);
	assert_int_equal(ahead.writes, 1);
	confirm(1);
	path_get_lag(&path, &ahead);
	assert_int_equal(ahead.writes, 0);
	assert_int_equal(path.pipeline->lag.ring.size, 0);
	confirm(2);
	assert_int_equal(answers, 2);
}

static void ends_with_its_stream(void **)
{
	data_path_turn_stream(&path);
	path.role = STREAM_SOURCE;
	path.resumable = true;
	store_set_id(file, 7);
	guest_write(0, 'k');
	settle();
	assert_int_equal(answers, 0);
}

static void without_memory(void **)
{
	path_set_ahead(&path, VT_SYNC);
	path_limit_ahead(&path, 0, HOUR_NS);
	path_set_ahead(&path, VT_ASYNC);
	guest_write(0, 'l');
	settle();
	assert_int_equal(answers, 0);
}

/* Mode semi keeps what the peer has only in memory, and so has a bound too. */
static void bytes_in_memory_are_bounded(void **)
{
	const uint64_t others = PATH_EARLY_BYTES - SIZE;
	path_set_ahead(&path, VT_SYNC);
	path.pipeline->early_bytes += others;
	guest_write(0, 'm');
	guest_write(1, 'm');
	settle();
	acknowledge(1, STREAM_IN_MEMORY);
	acknowledge(2, STREAM_IN_MEMORY);
	assert_int_equal(answers, 1);
	confirm(1);
	confirm(2);
	assert_int_equal(answers, 2);
	path.pipeline->early_bytes -= others;
}

/* In the other modes, the link would hold a second copy of all that the guest has under way. */
static void nothing_starts_while_the_link_is_full(void **)
{
	path_set_ahead(&path, VT_SYNC);
	path.connected = true;
	conn.tls.queued = 17u << 20;
	guest_write(0, 'l');
	conn.tls.queued = 0;
	path.connected = false; /* this link can't send */
	assert_int_equal(path.next_seq, 1);
	path_pump(&path);
	assert_int_equal(path.next_seq, 2);
	settle();
	confirm(1);
	assert_int_equal(answers, 1);
}

/* The link is lost, and the core has frozen the writes. */
static void held_while_frozen(void **)
{
	path_set_ahead(&path, VT_SYNC);
	guest_write(0, 'w');
	path_set_policy(&path, PATH_FROZEN);
	settle();
	confirm(1);
	guest_write(1, 'w');
	assert_int_equal(answers, 0);
	assert_int_equal(path.next_seq, 2);
	path_set_policy(&path, PATH_PAIR);
	assert_int_equal(answers, 1);
	assert_int_equal(path.next_seq, 3);
}

/* Nobody knows whether the peer has it. */
static void held_in_a_pair_if_its_stream_has_ended(void **)
{
	path_set_ahead(&path, VT_SYNC);
	guest_write(0, 'x');
	settle();
	data_path_end_stream(&path);
	assert_int_equal(answers, 0);
	path_set_policy(&path, PATH_SOLO);
	assert_int_equal(answers, 1);
}

/* It is still held when the next stream runs, as it is while its mark in the map is not durable. */
static void failed_on_the_peer_ends_with_its_stream(void **)
{
	path_set_ahead(&path, VT_SYNC);
	guest_write(0, 'x');
	settle();
	acknowledge(1, -EIO);
	path_set_policy(&path, PATH_FROZEN);
	data_path_end_stream(&path);
	path.role = STREAM_SOURCE;
	path.connected = true;
	assert_int_equal(answers, 0);
	path_set_policy(&path, PATH_SOLO);
	path.connected = false;
	assert_int_equal(answers, 1);
	assert_int_equal(path.guest_count, 0);
}

/* ---- the target ----------------------------------------------------------------------------- */

static int target(void **)
{
	data_path_start_target(&path);
	path.connected = false;
	path.policy = PATH_READONLY;
	path.stream->ack_count = 0;
	store_set_id(file, 7);
	return 0;
}

static void receive(uint64_t seq, unsigned block, uint8_t fill)
{
	struct frame_header h = {.type = FRAME_WRITE,
				 .flags = FRAME_ACKED_EARLY,
				 .seq = seq,
				 .file = 7,
				 .offset = (uint64_t)block * SIZE,
				 .length = SIZE};
	struct pool_buf *buf = pool_get(path.pool, false);
	buf->data = buf->mem;
	memset(buf->data, fill, SIZE);
	stream_apply_frame(&path, &h, buf);
}

static int32_t result_of(unsigned at)
{
	struct vt_rbuf r;
	assert_true(at < path.stream->ack_count);
	vt_rbuf_init(&r, path.stream->acks + at * 12, 12);
	vt_get_u64(&r);
	return (int32_t)vt_get_u32(&r);
}

static uint8_t byte_at(unsigned block)
{
	uint8_t byte = 0;
	char name[sizeof home + 8];
	snprintf(name, sizeof name, "%s/disk", home);
	int fd = open(name, O_RDONLY);
	assert_int_equal(pread(fd, &byte, 1, (off_t)block * SIZE), 1);
	close(fd);
	return byte;
}

static void flushed(void *ctx, int res)
{
	*(uint32_t *)ctx = 0;
	assert_int_equal(res, 0);
}

/* The writer has died. The second write waits for the first, and the third for nobody: without the
 * second, something in the middle would be missing. */
static void does_what_it_has_received(void **)
{
	uint32_t flushing = 1;
	receive(1, 0, 'm');
	receive(2, 0, 'n');
	receive(3, 1, 'o');
	assert_int_equal(path.stream->ack_count, 0); /* not before it is written */
	data_path_end_stream(&path);
	path_flush(&path, flushed, &flushing); /* as before it goes on alone */
	run_until(&flushing, 0);
	assert_int_equal(byte_at(0), 'n');
	assert_int_equal(byte_at(1), 'o');
}

/* The flush between two writes of that kind: if this host loses power next, the later write may not
 * be all that is left of them. */
static void flushes_what_it_has_received(void **)
{
	const struct frame_header flush = {.type = FRAME_FLUSH, .seq = 2, .file = 7};
	receive(1, 0, 'v');
	stream_apply_frame(&path, &flush, NULL);
	assert_true(path.apply_count > 0);
	data_path_end_stream(&path);
	run_until(&path.apply_count, 0);
	assert_int_equal(byte_at(0), 'v');
	assert_null(store_dirty_first(path.store, false));
}

static struct path_op *failing(void)
{
	struct path_op *op = path_op_get(&path);
	int32_t ignored;
	op->frame = FRAME_WRITE;
	op->seq = 1;
	path_transition(op, WRITE_AHEAD_HEARD);
	path_transition(op, WRITE_OWED_HERE);
	path.owed++;
	path.apply_count++;
	assert_int_equal(applied_receive(&path.stream->applied, 1, &ignored), APPLIED_NEW);
	return op;
}

static void nothing_after_one_that_failed(void **state)
{
	(void)state;
	receive(1, 0, 'p');
	run_until(&path.apply_count, 0);
	target(state);
	stream_apply_done(failing(), -ENOSPC);
	receive(2, 0, 'q');
	run_until(&path.apply_count, 0);
	assert_int_equal(result_of(0), -ENOSPC);
	assert_int_equal(result_of(1), -ESTALE);
	assert_int_equal(byte_at(0), 'p');
	assert_false(stream_lacks(&path)); /* it is whole, up to there */
	assert_int_equal(path.disk_error, 0);
	target(state); /* all is compared */
	receive(1, 0, 'r');
	run_until(&path.apply_count, 0);
	assert_int_equal(result_of(0), 0);
	assert_int_equal(byte_at(0), 'r');
}

int main(void)
{
#define SOURCE(f) cmocka_unit_test_setup_teardown(f, source, alone)
#define TARGET(f) cmocka_unit_test_setup(f, target)
	const struct CMUnitTest tests[] = {
	    SOURCE(told_when_done_here),
	    SOURCE(a_flush_does_not_cover_what_the_peer_refused),
	    SOURCE(in_mode_flush_only_writes_of_disks_are_told),
	    SOURCE(bytes_are_bounded),
	    SOURCE(time_is_bounded),
	    SOURCE(trust_is_bounded),
	    SOURCE(late_from_its_turn_on),
	    SOURCE(flush_is_durable_here),
	    SOURCE(full_disks_wait),
	    SOURCE(zeroes_too),
	    SOURCE(ends_in_order),
	    SOURCE(ends_with_its_stream),
	    SOURCE(without_memory),
	    SOURCE(bytes_in_memory_are_bounded),
	    SOURCE(nothing_starts_while_the_link_is_full),
	    SOURCE(held_while_frozen),
	    SOURCE(held_in_a_pair_if_its_stream_has_ended),
	    SOURCE(failed_on_the_peer_ends_with_its_stream),
	    TARGET(does_what_it_has_received),
	    TARGET(flushes_what_it_has_received),
	    TARGET(nothing_after_one_that_failed),
	};
	return cmocka_run_group_tests(tests, setup, teardown);
}
