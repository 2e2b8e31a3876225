/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The source of a stream, with one file. The test plays its guest and its peer. */
#ifndef VMTWIN_TESTS_UNIT_MIRROR_PATH_SOURCE_H
#define VMTWIN_TESTS_UNIT_MIRROR_PATH_SOURCE_H

#include "tests/unit/mirror/path/data_path.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "protocol/link/internal.h"

#define SIZE 4096
#define BLOCKS 8
#define ROOM ((size_t)3 * (SIZE + 16)) /* three writes with what the ring says of them */
#define HOUR_NS 3600000000000u

static char home[] = "/tmp/vmtwin-test-source-XXXXXX";
static struct data_path path;
static struct link_conn conn;
static struct link link_up = {.up = &conn};
static struct store_inode *file, *none;
static unsigned answers;

/* What the guest hears: instead of libfuse's. */
int fuse_reply_write([[maybe_unused]] fuse_req_t req, size_t count)
{
	assert_int_equal(count, SIZE);
	answers++;
	return 0;
}

int fuse_reply_err([[maybe_unused]] fuse_req_t req, int err)
{
	assert_int_equal(err, 0);
	answers++;
	return 0;
}

static inline void ignore(struct ring_timer *)
{
}

static inline int setup(void **)
{
	struct metaop_op op = {.kind = METAOP_CREATE, .mode = S_IFREG | 0600, .name = "disk"};
	path.link = &link_up;
	if (path_begin(&path, home, BLOCKS) < 0 ||
	    store_exec(path.store, &op, store_root(path.store), NULL, NULL, &file) < 0)
		return -1;
	path.pipeline->defer_timer.fire = ignore;
	op = (struct metaop_op){.kind = METAOP_SETATTR,
				.flags = METAOP_SET_SIZE,
				.size = BLOCKS * SIZE};
	return store_exec(path.store, &op, NULL, NULL, file, &none);
}

static inline int teardown(void **)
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

static inline void run_until(const uint32_t *count, uint32_t value)
{
	for (uint64_t until = vt_boottime_ns() + 60000000000ull;
	     *count != value && vt_boottime_ns() < until;)
		assert_int_equal(ring_step(path.ring, until), 0);
	assert_int_equal(*count, value);
}

/* A pair in sync whose link is away for a moment: nothing is confirmed, frames are kept. */
static inline int source(void **)
{
	data_path_end_stream(&path);
	data_path_turn_stream(&path);
	path.role = STREAM_SOURCE;
	path.resumable = true;
	path.policy = PATH_PAIR;
	path.pipeline->room_ns = UINT64_MAX; /* there is room, as the test says */
	path.pipeline->room = true;
	store_set_id(file, 7);
	answers = 0;
	path_limit_ahead(&path, ROOM, HOUR_NS);
	path_trust_ahead(&path, UINT64_MAX);
	path_set_ahead(&path, VT_ASYNC);
	return 0;
}

/* The other host is given up: what it lacks is for a resync. Nothing is left of it here. */
static inline int alone(void **)
{
	struct path_ahead ahead;
	data_path_end_stream(&path);
	path_set_policy(&path, PATH_SOLO);
	run_until(&path.guest_count, 0);
	path_get_lag(&path, &ahead);
	return ahead.writes + (unsigned)path.pipeline->lag.ring.size + path.pipeline->early;
}

static inline void nothing_more(struct path_op *op, int res)
{
	path_local_done(op, res);
}

static inline void start(struct path_op *op)
{
	stream_emit(op);
	if (op->frame == FRAME_FLUSH)
		path_flush_inodes(op, nothing_more);
	else if (op->frame == FRAME_ZERO)
		local_zero(op, nothing_more);
	else
		local_write(op, nothing_more);
}

static inline struct path_op *guest(uint8_t frame)
{
	struct path_op *op = path_op_get(&path);
	op->inode = store_ref(file);
	op->frame = frame;
	op->start = start;
	front_request_of(op)->reply = frame == FRAME_FLUSH ? REPLY_ERR : REPLY_WRITE;
	front_request_of(op)->size = SIZE;
	return op;
}

static inline void write_to(bool disk, unsigned block, uint8_t fill)
{
	struct path_op *op = guest(FRAME_WRITE);
	op->buf = pool_get(path.pool, false);
	assert_non_null(op->buf);
	memset(op->buf->mem, fill, SIZE);
	op->payload = op->buf->mem;
	op->offset = (uint64_t)block * SIZE;
	op->length = SIZE;
	op->of_disk = disk;
	path_guest_submit(op);
}

static inline void guest_write(unsigned block, uint8_t fill)
{
	write_to(false, block, fill);
}

static inline void settle(void)
{
	bool busy = true;
	for (uint64_t until = vt_boottime_ns() + 60000000000ull;
	     busy && vt_boottime_ns() < until;) {
		busy = false;
		for (const struct path_op *op = path.oldest_op; op; op = op->list_next)
			busy |= op->life.local != LOCAL_DONE;
		if (busy)
			assert_int_equal(ring_step(path.ring, until), 0);
	}
	assert_false(busy);
}

static inline void acknowledge(uint64_t seq, int32_t result)
{
	uint8_t ack[12];
	struct vt_wbuf w;
	vt_wbuf_init(&w, ack, sizeof ack);
	vt_put_u64(&w, seq);
	vt_put_u32(&w, (uint32_t)result);
	stream_on_acks(&path, ack, sizeof ack);
}

static inline void confirm(uint64_t seq)
{
	acknowledge(seq, 0);
}

#endif
