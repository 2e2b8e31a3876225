// SPDX-License-Identifier: GPL-2.0-or-later
/* A guest is being paused. Its QEMU gets its held writes back, and nobody else does. */
#include "tests/unit/mirror/path/path_pair.h"

static struct fuse_lowlevel_ops ops;
static struct front front;
static unsigned succeeded, handed_back;

/* Instead of libfuse's: the guest's answer. */

void *fuse_req_userdata([[maybe_unused]] fuse_req_t req)
{
	return &a.path;
}

int fuse_reply_err([[maybe_unused]] fuse_req_t req, int err)
{
	assert_true(err == 0 || err == ENOSPC);
	++*(err ? &handed_back : &succeeded);
	return 0;
}

int fuse_reply_write(fuse_req_t req, size_t count)
{
	assert_int_equal(count, GRAIN);
	return fuse_reply_err(req, 0);
}

/* ---- the guest ---- */

static struct fuse_file_info direct = {.fh = FH_QEMU, .flags = O_DIRECT};
static struct store_inode *disk, *other;

static fuse_ino_t ino(const struct store_inode *inode)
{
	return (fuse_ino_t)(uintptr_t)inode;
}

static void writes(struct store_inode *inode, uint64_t grain, struct fuse_file_info fi)
{
	ops.write(NULL, ino(inode), (char *)front.current->mem, GRAIN, (off_t)(grain * GRAIN), &fi);
}

static void goes_on_alone(void)
{
	path_set_policy(&a.path, PATH_SOLO);
	STEPS_UNTIL(a.path.guest_count == 0);
}

static int begin(void **)
{
	struct stat st;
	a.path.front = &front;
	front.path = &a.path;
	front.current = pool_get(a.path.pool, false);
	assert_non_null(front.current);
	memset(front.current->mem, 'x', GRAIN);
	front_change_ops(&ops);
	front_name_ops(&ops);
	fill(&a, "disk", 0, 8, 'd');
	fill(&a, "other", 0, 8, 'o');
	resync(false);
	succeeded = handed_back = 0;
	return store_lookup(a.path.store, store_root(a.path.store), "disk", &disk, &st) < 0 ||
	       store_lookup(a.path.store, store_root(a.path.store), "other", &other, &st) < 0;
}

static int end(void **)
{
	pool_put(front.current);
	store_unref(disk);
	store_unref(other);
	return 0;
}

/* ---- tests ---- */

/* QEMU may use the place for something else afterwards. */
static void what_has_not_started_is_never_done(void **)
{
	path_set_policy(&a.path, PATH_FROZEN);
	writes(disk, 1, direct);
	writes(disk, 1, direct);
	ops.fsync(NULL, ino(disk), 1, &direct);
	assert_int_equal(handed_back, 0);
	path_hand_back(&a.path);
	assert_int_equal(handed_back, 3);
	writes(disk, 9, direct);
	ops.setattr(NULL, ino(disk), &(struct stat){.st_size = GRAIN}, FUSE_SET_ATTR_SIZE, &direct);
	ops.fallocate(NULL, ino(disk), FALLOC_FL_ZERO_RANGE, 0, 2 * GRAIN, &direct);
	assert_int_equal(handed_back, 6);
	goes_on_alone();
	assert_int_equal(succeeded, 0);
	assert_true(at(&a, "disk", 1) == 'd' && at(&a, "disk", 7) == 'd' && at(&a, "disk", 9) < 0);
}

static void others_go_on_waiting(void **)
{
	path_set_policy(&a.path, PATH_FROZEN);
	path_hand_back(&a.path);
	writes(disk, 1, (struct fuse_file_info){.fh = FH_WRITER, .flags = O_DIRECT});
	writes(other, 1, (struct fuse_file_info){.fh = FH_QEMU});
	ops.fsync(NULL, ino(other), 1, &direct);
	writes(disk, 2, direct);
	assert_true(handed_back == 1 && succeeded == 0);
	goes_on_alone();
	assert_true(handed_back == 1 && succeeded == 3);
}

static void it_ends_with_the_pause(void **)
{
	path_set_policy(&a.path, PATH_FROZEN);
	path_hand_back(&a.path);
	goes_on_alone();
	path_hand_back(&a.path); /* the request has come late */
	writes(disk, 1, direct);
	path_set_policy(&a.path, PATH_FROZEN);
	writes(disk, 2, direct);
	goes_on_alone();
	assert_true(handed_back == 0 && succeeded == 2);
}

/* QEMU need not repeat it with the same bytes, or at the same place. */
static void what_is_written_here_reaches_the_peer(void **)
{
	writes(disk, 3, direct);
	path_set_policy(&a.path, PATH_FROZEN);
	path_hand_back(&a.path);
	assert_int_equal(handed_back, 0);
	STEPS_UNTIL(handed_back == 1);
	assert_int_equal(at(&a, "disk", 3), 'x');
	a.path.changes->map = store_map_new(1, 1, 200);
	b.path.changes->map = store_map_new(1, 1, 200);
	a.path.changes->turn++;
	goes_on_alone();
	resync(true);
	assert_true(a.path.resync->total_bytes == GRAIN);
	assert_int_equal(at(&b, "disk", 3), 'x');
}

int main(void)
{
#define TEST(f) cmocka_unit_test_setup_teardown(f, begin, end)
	const struct CMUnitTest tests[] = {
	    TEST(what_has_not_started_is_never_done),
	    TEST(others_go_on_waiting),
	    TEST(it_ends_with_the_pause),
	    TEST(what_is_written_here_reaches_the_peer),
	};
	return cmocka_run_group_tests(tests, setup, teardown);
}
