// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Mode semi: the target acknowledges a write when it has it in memory. From then on it is done
 * whatever becomes of the stream, or this copy does not count as whole; the source answers its
 * guest, and keeps the write until the target has written it.
 */
#include "tests/unit/mirror/path/data_path.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "protocol/link/internal.h"

#define SIZE 4096

static char home[] = "/tmp/vmtwin-test-memory-XXXXXX";
static struct data_path path;
static struct link_conn conn;
static struct link link_up = {.up = &conn};
static struct store_inode *file, *none;
static unsigned lacking;

static void ignore(struct ring_timer *)
{
}

static void lacks(void *)
{
	lacking++;
}

static int setup(void **)
{
	struct metaop_op op = {.kind = METAOP_CREATE, .mode = S_IFREG | 0600, .name = "disk"};
	path.link = &link_up;
	if (path_begin(&path, home, 8) < 0 ||
	    store_exec(path.store, &op, store_root(path.store), NULL, NULL, &file) < 0)
		return -1;
	path.pipeline->defer_timer.fire = ignore;
	op = (struct metaop_op){.kind = METAOP_SETATTR, .flags = METAOP_SET_SIZE, .size = SIZE};
	return store_exec(path.store, &op, NULL, NULL, file, &none);
}

static int teardown(void **)
{
	struct metaop_op op = {.kind = METAOP_UNLINK, .name = "disk"};
	struct store_inode *gone;
	path.closing = true;
	data_path_end_stream(&path);
	store_clean(file);
	store_unref(file);
	if (store_exec(path.store, &op, store_root(path.store), NULL, NULL, &gone) < 0)
		return -1;
	return path_end_all(&path, home);
}

/* A target in sync. Nobody listens: acknowledgements stay where they are gathered. */
static int target(void **)
{
	data_path_start_target(&path);
	path.connected = false;
	store_set_id(file, 7);
	path.stream->ack_count = 0;
	path.stream->lacks = false;
	path.pipeline->deferred = 0;
	path.disk_error = 0;
	path.pipeline->room_ns = UINT64_MAX; /* there is room, as the test says */
	path.pipeline->room = true;
	lacking = 0;
	stream_set_memory(&path, lacks, NULL);
	return 0;
}

static void receive(uint64_t seq, uint8_t fill)
{
	struct frame_header h = {.type = FRAME_WRITE, .seq = seq, .file = 7, .length = SIZE};
	struct pool_buf *buf = pool_get(path.pool, false);
	buf->data = buf->mem;
	memset(buf->data, fill, SIZE);
	stream_apply_frame(&path, &h, buf);
}

static void expect_ack(unsigned at, uint64_t seq, int32_t result)
{
	struct vt_rbuf r;
	assert_true(at < path.stream->ack_count);
	vt_rbuf_init(&r, path.stream->acks + at * 12, 12);
	assert_int_equal(vt_get_u64(&r), seq);
	assert_int_equal((int32_t)vt_get_u32(&r), result);
}

static void run_while(const uint32_t *count)
{
	for (uint64_t until = vt_boottime_ns() + 60000000000ull;
	     *count > 0 && vt_boottime_ns() < until;)
		assert_int_equal(ring_step(path.ring, until), 0);
	assert_int_equal(*count, 0);
}

static uint8_t first_byte(void)
{
	uint8_t byte = 0;
	char name[sizeof home + 8];
	snprintf(name, sizeof name, "%s/disk", home);
	int fd = open(name, O_RDONLY);
	assert_int_equal(pread(fd, &byte, 1, 0), 1);
	close(fd);
	return byte;
}

static void acknowledged_twice(void **)
{
	receive(1, 'a');
	assert_int_equal(path.stream->ack_count, 1);
	expect_ack(0, 1, STREAM_IN_MEMORY);
	run_while(&path.apply_count);
	expect_ack(1, 1, 0);
	assert_int_equal(first_byte(), 'a');
	stream_set_memory(&path, NULL, NULL);
	receive(2, 'b');
	assert_int_equal(path.stream->ack_count, 2);
	run_while(&path.apply_count);
	expect_ack(2, 2, 0);
}

static void flushed(void *ctx, int res)
{
	*(uint32_t *)ctx = 0;
	assert_int_equal(res, 0);
}

/* The peer has died. The second write waits for the first; this host goes on with both. */
static void outlives_its_stream(void **)
{
	uint32_t flushing = 1;
	receive(1, 'c');
	receive(2, 'd');
	assert_int_equal(path.owed, 2);
	data_path_end_stream(&path);
	path_flush(&path, flushed, &flushing);
	assert_int_equal(flushing, 1);
	run_while(&flushing);
	assert_int_equal(path.owed, 0);
	assert_int_equal(first_byte(), 'd');
}

/* The same if nothing is owed: nobody counts on what had not begun. */
static void what_is_not_owed_ends_with_its_stream(void **)
{
	stream_set_memory(&path, NULL, NULL);
	receive(1, 'e');
	receive(2, 'f');
	data_path_end_stream(&path);
	run_while(&path.apply_count);
	assert_int_equal(first_byte(), 'e');
}

static struct path_op *owed(void)
{
	struct path_op *op = path_op_get(&path);
	op->frame = FRAME_WRITE;
	path_transition(op, WRITE_OWED_HERE);
	path.owed++;
	path.apply_count++;
	return op;
}

/* Of an older stream. */
static void fail_one(void)
{
	struct path_op *op = owed();
	op->gen--;
	stream_apply_done(op, -ENOSPC);
}

static void only_what_fits(void **)
{
	path.pipeline->room = false; /* both disks may be full */
	receive(1, 'h');
	assert_int_equal(path.owed, 0);
	path.pipeline->room = true;
	store_set_id(file, 7);
	struct metaop_op cut = {.kind = METAOP_SETATTR, .flags = METAOP_SET_SIZE, .size = SIZE - 1};
	run_while(&path.apply_count);
	assert_int_equal(store_exec(path.store, &cut, NULL, NULL, file, &none), 0);
	receive(2, 'i'); /* a longer file may be more than is allowed */
	assert_int_equal(path.owed, 0);
	run_while(&path.apply_count);
	receive(3, 'j');
	assert_int_equal(path.owed, 1);
	run_while(&path.apply_count);
}

/* Even if the error itself is harmless, and the next flush succeeds in the kernel. */
static void failed_although_owed(void **)
{
	struct path_op *op;
	struct frame_header flush = {.type = FRAME_FLUSH, .seq = 3};
	int32_t ignored;
	receive(1, 'g');
	assert_int_equal(applied_receive(&path.stream->applied, 2, &ignored), APPLIED_NEW);
	op = owed();
	op->seq = 2;
	stream_apply_done(op, -ENOSPC);
	assert_true(stream_lacks(&path));
	assert_true(path.pipeline->deferred & PATH_EVENT_LACKS);
	stream_apply_frame(&path, &flush, NULL);
	run_while(&path.apply_count);
	assert_int_equal(path.stream->applied.result[3], -ESTALE);
	assert_int_equal(path.disk_error, 0); /* a full disk is well */
	data_path_start_target(&path);	      /* all is compared */
	assert_false(stream_lacks(&path));
	fail_one(); /* of the copy that is given up */
	assert_false(stream_lacks(&path));
	data_path_end_stream(&path);
	fail_one();
	assert_true(stream_lacks(&path));
	data_path_start_source(&path, false); /* by the operator's force */
	assert_false(stream_lacks(&path));
	data_path_end_stream(&path);
}

int main(void)
{
#define TARGET(f) cmocka_unit_test_setup(f, target)
	const struct CMUnitTest tests[] = {
	    TARGET(acknowledged_twice),
	    TARGET(outlives_its_stream),
	    TARGET(what_is_not_owed_ends_with_its_stream),
	    TARGET(failed_although_owed),
	    TARGET(only_what_fits),
	};
	return cmocka_run_group_tests(tests, setup, teardown);
}
