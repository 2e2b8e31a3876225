// SPDX-License-Identifier: GPL-2.0-or-later
/* How a resync holds back: it keeps to resync_max_mbps, and its reads are short beside a guest. */
#include "tests/unit/mirror/path/data_path.h"

#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#include "protocol/link/internal.h"

#define S 1000000000u

static void no_limit(void **)
{
	struct pace p = {};
	pace_take(&p, 5, UINT32_MAX);
	assert_int_equal(pace_next_ns(&p), 0);
}

/* Never more in any span of time than the limit, and one piece. */
static void keeps_the_limit(void **)
{
	struct pace p = {.mbps = 80}; /* 10 MB/s */
	uint64_t now = 3 * (uint64_t)S, piece = 1000000, taken = 0, began = now;
	while (now < began + 20 * (uint64_t)S) {
		if (pace_next_ns(&p) <= now) {
			pace_take(&p, now, piece);
			taken += piece;
		}
		assert_true(taken <= (now - began) / 100 + piece);
		now += 7000000;
	}
	assert_true(taken > 185 * piece); /* looked at each 7 ms, it loses some of them */
}

/* An idle minute is not made up for. */
static void no_burst(void **)
{
	struct pace p = {.mbps = 8};
	pace_take(&p, S, 1000000);
	assert_int_equal(pace_next_ns(&p), 2 * (uint64_t)S);
	pace_take(&p, 60 * (uint64_t)S, 1000000);
	assert_int_equal(pace_next_ns(&p), 61 * (uint64_t)S);
	pace_take(&p, 60 * (uint64_t)S, 1000000);
	assert_int_equal(pace_next_ns(&p), 62 * (uint64_t)S);
}

/* ---- the source of a resync, with a peer that answers nothing ---- */

static char home[] = "/tmp/vmtwin-test-pace-XXXXXX";
static struct data_path path;
static struct link_conn conn;
static struct link link_up = {.up = &conn};

static int setup(void **)
{
	static const char bytes[PATH_BATCH] = "x";
	path.policy = PATH_SOLO;
	path.link = &link_up;
	if (path_begin(&path, home, 16) < 0)
		return -1;
	link_up.ring = path.ring;
	conn.link = &link_up;
	int dir = open(home, O_PATH), fd = openat(dir, "disk", O_WRONLY | O_CREAT, 0600);
	for (int i = 0; i < 12; i++)
		if (pwrite(fd, bytes, sizeof bytes, i * (off_t)sizeof bytes) != sizeof bytes)
			return -1;
	fsync(fd);
	close(fd);
	close(dir);
	return 0;
}

static int teardown(void **)
{
	struct store_inode *gone;
	struct metaop_op op = {.kind = METAOP_UNLINK, .name = "disk"};
	path.closing = true;
	data_path_end_stream(&path);
	if (store_exec(path.store, &op, store_root(path.store), NULL, NULL, &gone) < 0)
		return -1;
	return path_end_all(&path, home);
}

/* Frames that go out in that time. */
static uint64_t frames_in_ms(long ms)
{
	uint64_t before = path.next_seq, until = vt_boottime_in_ms(ms);
	while (vt_boottime_ns() < until) {
		resync_step(&path); /* as the idle hook does */
		assert_int_equal(ring_step(path.ring, until), 0);
	}
	return path.next_seq - before;
}

/* The target acknowledges the frames up to now. */
static void tree_is_taken(void)
{
	uint8_t acks[24] = {};
	struct vt_wbuf w;
	vt_wbuf_init(&w, acks, sizeof acks);
	for (uint64_t seq = path.oldest_seq; seq < path.next_seq; seq++) {
		vt_put_u64(&w, seq);
		vt_put_u32(&w, 0);
	}
	assert_false(w.failed);
	stream_on_acks(&path, acks, (uint32_t)w.len);
}

static void resync_keeps_the_limit(void **)
{
	resync_limit(&path, 16); /* two pieces a second */
	data_path_start_source(&path, false);
	while (path.role == STREAM_STARTING)
		resync_step(&path);
	tree_is_taken();
	uint64_t sent = frames_in_ms(2000);
	assert_in_range(sent, 2, 5);
	resync_limit(&path, 0); /* counts at once */
	frames_in_ms(2000);
	assert_true(path.next_seq >= 12);
}

/* The flush of a stage holds up a read of a fast disk. */
static void slow_read_is_no_slow_disk(void **)
{
	const uint64_t slow_ns = 9000000;
	struct heads heads = {};
	unsigned long_ones = 0;
	for (int i = 0; i < 100; i++)
		heads_note_read(&heads, PATH_GRAIN, i % 2 ? slow_ns : 1);
	assert_int_equal(heads.long_left, 0);
	for (int i = 0; i < 720; i++) { /* a hard disk */
		long_ones += heads.long_left > 0;
		heads_note_read(&heads, heads.long_left ? PATH_BATCH : PATH_GRAIN, slow_ns);
	}
	assert_in_range(long_ones, 600, 700);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(no_limit),
	    cmocka_unit_test(keeps_the_limit),
	    cmocka_unit_test(no_burst),
	    cmocka_unit_test(resync_keeps_the_limit),
	    cmocka_unit_test(slow_read_is_no_slow_disk),
	};
	return cmocka_run_group_tests(tests, setup, teardown);
}
