// SPDX-License-Identifier: GPL-2.0-or-later
/* Local reads and writes, and what changes under them. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "base/log.h"
#include "mirror/path/assembly/parts.h"
#include "mirror/path/internal.h"
#include "mirror/path/resync/internal.h"
#include "mirror/path/space.h"
#include "mirror/store/internal.h"

#define FILE_SIZE 16384

static struct ring *ring;
static struct data_path path;
static struct store store;
static struct store_inode inode;
static int answer;
static bool answered;

static void done(struct path_op *, int res)
{
	answer = res;
	answered = true;
}

static void run(void)
{
	answered = false;
	for (uint64_t until = vt_boottime_ns() + 10000000000ull;
	     !answered && vt_boottime_ns() < until;)
		assert_int_equal(ring_step(ring, until), 0);
	assert_true(answered);
}

/* A file whose "direct" descriptor is an ordinary one: it takes whatever the test says. */
static int setup(void **)
{
	static uint8_t bytes[FILE_SIZE];
	char name[] = "/tmp/vmtwin-test-rw-XXXXXX";
	for (size_t i = 0; i < sizeof bytes; i++)
		bytes[i] = (uint8_t)(i * 7 + i / 256);
	int fd = mkstemp(name);
	assert_true(fd >= 0);
	unlink(name);
	assert_int_equal(pwrite(fd, bytes, sizeof bytes, 0), sizeof bytes);
	inode = (struct store_inode){.store = &store,
				     .mode = S_IFREG,
				     .direct_fd = fd,
				     .buffered_fd = fd,
				     .align = 512,
				     .mem_align = 1};
	int rc = 0;
	if (!ring)
		rc = ring_open(&ring, 8);
	path = (struct data_path){.ring = ring};
	if (rc < 0)
		return rc;
	return data_path_open_parts(&path);
}

static int teardown(void **)
{
	data_path_stop_parts(&path);
	data_path_free_parts(&path);
	close(inode.buffered_fd);
	return 0;
}

/* A direct write that the file system refuses takes the alignment away from all, reads in flight
 * too. */
static void alignment_goes_during_a_read(void **)
{
	static uint8_t mem[FILE_SIZE];
	struct pool_buf buf = {.mem = mem};
	struct path_op op = {.path = &path,
			     .inode = &inode,
			     .buf = &buf,
			     .offset = 700,
			     .length = 1000};
	local_read(&op, done);
	inode.align = 0;
	run();
	assert_int_equal(answer, 1000);
	for (size_t i = 0; i < 1000; i++)
		assert_int_equal(op.payload[i], (uint8_t)((700 + i) * 7 + (700 + i) / 256));
}

/* Any user who may read a file can ask for this. */
static void read_at_the_last_place(void **)
{
	static uint8_t mem[FILE_SIZE];
	struct pool_buf buf = {.mem = mem};
	struct path_op op = {.path = &path, .inode = &inode, .buf = &buf};
	inode.fd = inode.buffered_fd;
	for (uint64_t length = 1; length <= 4096; length += 4095)
		for (uint64_t back = length; back < 9000; back += 511) {
			op.offset = (uint64_t)INT64_MAX - back;
			op.length = length;
			answered = false;
			local_read(&op, done);
			if (!answered)
				run();
			assert_int_equal(answer, 0);
			assert_non_null(op.payload);
		}
	path.policy = PATH_PAIR;
	assert_false(path_unreadable(-EINVAL)); /* the request's own fault */
}

static void ignore_timer(struct ring_timer *)
{
}

static void batch_done(struct path_op *)
{
	answered = true;
}

/* A bad sector: read for the peer, as a resync reads all of them. */
static void read_for_the_peer(enum path_policy policy)
{
	struct pool_buf *buf = pool_get(path.pool, false);
	struct path_op batch = {.path = &path, .inode = &inode, .length = 4096, .buf = buf};
	batch_of(&batch)->batch_done = batch_done;
	path.policy = policy;
	answered = false;
	batch_hash(&batch);
	run();
}

/* The only good copy is not given up for a place that nobody may ever need. */
static void unreadable_place(void **)
{
	char name[32];
	snprintf(name, sizeof name, "/proc/self/fd/%d", inode.buffered_fd);
	int fd = open(name, O_WRONLY); /* its reads fail */
	assert_true(fd >= 0);
	assert_int_equal(dup2(fd, inode.buffered_fd), inode.buffered_fd);
	close(fd);
	inode.fd = inode.buffered_fd;
	inode.id = inode.lookups = 1; /* it isn't the store's to free */
	path.pool = pool_create(2);
	path.role = STREAM_SOURCE;
	path.connected = true;
	path.pipeline->defer_timer.fire = ignore_timer;
	read_for_the_peer(PATH_SOLO);
	assert_int_equal(path.disk_error, 0);
	assert_true(resync_target_lacks(&path)); /* the copy must not count as complete */
	assert_true(inode.repair_after_ns > vt_boottime_ns() + 60000000000ull);
	assert_non_null(strstr(path.resync->repairs.unread_text,
			       "at offset 0, length 4096: Bad file descriptor"));
	repair_forget(&path);
	assert_string_equal(path.resync->repairs.unread_text, "");
	read_for_the_peer(PATH_PAIR);
	assert_true(path.broken && !path.disk_error); /* the pair must not count as equal */
	path.broken = false;
	repair_forget(&path);
	pool_destroy(path.pool);
}

/* A resync's target takes disk space early only from what is plenty, whoever else does so. */
static void space_is_left(void **)
{
	struct statvfs fs;
	assert_int_equal(fstatvfs(inode.buffered_fd, &fs), 0);
	uint64_t left = (uint64_t)fs.f_blocks * fs.f_frsize / 20;
	uint64_t free_bytes = (uint64_t)fs.f_bavail * fs.f_frsize;
	left = left < 2 * PATH_ROOM ? left : 2 * PATH_ROOM;
	if (left == 0 || free_bytes < 2 * left)
		skip(); /* this machine's disk is full, or has no limit */
	struct path_op op = {.path = &path,
			     .rw_fd = inode.buffered_fd,
			     .zero_mode = FALLOC_FL_KEEP_SIZE};
	op.length = free_bytes - left / 2;
	assert_false(space_lacks(&op)); /* a guest may have it */
	op.zero_mode |= FRAME_IF_ROOM;
	assert_true(space_lacks(&op));
	op.length = (free_bytes - left) / 3 * 2;
	struct path_op other = op;
	assert_false(space_lacks(&op));
	assert_true(space_lacks(&other)); /* they are allocated at the same time */
	path.pipeline->space_due = 0;

	struct path_op small = {.path = &path, .inode = &inode, .length = 2 * FILE_SIZE};
	small.zero_mode = op.zero_mode;
	inode.fd = inode.buffered_fd;
	local_zero(&small, done);
	assert_true(path.pipeline->space_due > 0);
	run();
	assert_int_equal(answer, 0);
	assert_int_equal(path.pipeline->space_due, 0);
}

/* The answer would come when the punching has ended, and the worker has only this thread. */
static void nobody_asks_while_a_hole_is_punched(void **)
{
	struct path_op op = {.path = &path, .inode = &inode, .length = 1};
	const uint64_t beyond = 1u << 30;
	op.zero_mode = FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE;
	inode.fd = inode.buffered_fd;
	local_zero(&op, done);
	assert_true(space_next_data(&inode, beyond) == beyond);
	assert_false(space_none(&inode, beyond, 1));
	run();
	assert_true(space_next_data(&inode, beyond) == UINT64_MAX);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_setup_teardown(alignment_goes_during_a_read, setup, teardown),
	    cmocka_unit_test_setup_teardown(read_at_the_last_place, setup, teardown),
	    cmocka_unit_test_setup_teardown(space_is_left, setup, teardown),
	    cmocka_unit_test_setup_teardown(nobody_asks_while_a_hole_is_punched, setup, teardown),
	    cmocka_unit_test_setup_teardown(unreadable_place, setup, teardown),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
