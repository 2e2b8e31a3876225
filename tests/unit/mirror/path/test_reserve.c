// SPDX-License-Identifier: GPL-2.0-or-later
/* The hole behind a growing qcow2 image: who gets one, and which requests it spares. */
#include "tests/unit/mirror/path/path_pair.h"

#include <fcntl.h>
#include <unistd.h>

#include "mirror/path/fuse/internal.h"

#define LONGEST_RESERVE (64u << 20)
#define END 32u /* grains that the image has at first */

static struct fuse_lowlevel_ops ops;
static struct front front;
static struct fuse_file_info direct = {.fh = FH_QEMU, .flags = O_DIRECT};
static struct store_inode *image;
static const char *asker;
static unsigned succeeded, handed_back;
static uint64_t kernels_size;

/* ---- instead of libfuse and the kernel ---- */

const struct fuse_ctx *fuse_req_ctx([[maybe_unused]] fuse_req_t req)
{
	static const struct fuse_ctx of_asker = {.pid = 0};
	return &of_asker;
}

ssize_t readlink(const char *restrict path, char *restrict buf, size_t len)
{
	if (strcmp(path, "/proc/0/exe") == 0)
		return snprintf(buf, len, "/usr/bin/%s", asker);
	return readlinkat(AT_FDCWD, path, buf, len);
}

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

int fuse_reply_write(fuse_req_t req, [[maybe_unused]] size_t count)
{
	return fuse_reply_err(req, 0);
}

int fuse_reply_attr(fuse_req_t req, const struct stat *attr, double attr_timeout)
{
	(void)attr, (void)attr_timeout;
	return fuse_reply_err(req, 0);
}

int fuse_lowlevel_notify_store(struct fuse_session *se, fuse_ino_t ino, off_t offset,
			       struct fuse_bufvec *bufv, enum fuse_buf_copy_flags flags)
{
	(void)se, (void)ino, (void)flags;
	if (bufv->buf[0].size > 0) /* the kernel ignores the place of an empty store */
		kernels_size = (uint64_t)offset + bufv->buf[0].size;
	return 0;
}

/* ---- the guest ---- */

static fuse_ino_t image_ino(void)
{
	return (fuse_ino_t)(uintptr_t)image;
}

static void writes(uint64_t grain, const char *beginning)
{
	char *bytes = (char *)front.current->mem;
	snprintf(bytes, GRAIN, "%s", beginning);
	ops.write(NULL, image_ino(), bytes, GRAIN, (off_t)(grain * GRAIN), &direct);
}

/* Returns true if the answer has come at once. */
static bool zeroes(uint64_t grain, uint64_t count)
{
	unsigned before = succeeded;
	ops.fallocate(NULL, image_ino(), FALLOC_FL_ZERO_RANGE, (off_t)(grain * GRAIN),
		      (off_t)(count * GRAIN), &direct);
	return succeeded > before;
}

static void rests(void)
{
	STEPS_UNTIL(a.path.guest_count == 0);
}

static struct stat stat_of(const struct side *s)
{
	struct stat st;
	assert_int_equal(stat(name_of(s, "image"), &st), 0);
	return st;
}

static void both_are_as_long_as(uint64_t grains)
{
	rests();
	assert_int_equal(stat_of(&a).st_size, grains * GRAIN);
	assert_int_equal(stat_of(&b).st_size, grains * GRAIN);
}

static void reaches_the_end(void)
{
	writes(END, "x");
	both_are_as_long_as(2 * END);
}

static int begin(void **)
{
	struct stat st;
	a.path.front = &front;
	front.path = &a.path;
	front.current = pool_get(a.path.pool, false);
	assert_non_null(front.current);
	front_change_ops(&ops);
	front_name_ops(&ops);
	fill(&a, "image", 0, END, 'd');
	start(false);
	STEPS_UNTIL(a.synced);
	path_set_policy(&a.path, PATH_PAIR);
	assert_true(store_lookup(a.path.store, store_root(a.path.store), "image", &image, &st) >=
		    0);
	image->reaches = 0;
	asker = "qemu-system-x86_64";
	writes(0, "QFI\xfb");
	rests();
	succeeded = handed_back = 0;
	kernels_size = 0;
	return 0;
}

static int end(void **)
{
	front_reserve_forget(&front, NULL);
	pool_put(front.current);
	store_unref(image);
	end_streams();
	unlink(name_of(&a, "image"));
	unlink(name_of(&b, "image"));
	return 0;
}

/* ---- tests ---- */

static void both_hosts_get_it_and_it_takes_no_space(void **)
{
	reaches_the_end();
	assert_int_equal(succeeded, 1);
	assert_int_equal(kernels_size, 2 * END * GRAIN);
	assert_true(at(&b, "image", END) == 'x' && at(&b, "image", END + 1) == 0);
	assert_true((uint64_t)stat_of(&b).st_blocks * 512 < (END + 2) * GRAIN);
	writes(2 * END - 1, "y");
	both_are_as_long_as(2 * END);
	writes(1u << 14, "far");
	both_are_as_long_as((1u << 14) + LONGEST_RESERVE / GRAIN);
}

static void only_a_hole_is_zeroed_at_once(void **)
{
	reaches_the_end();
	assert_true(zeroes(END + 1, END - 1));
	writes(END + 5, "y");
	assert_false(zeroes(END + 4, 2)); /* that write is still under way */
	assert_true(zeroes(END + 4, 1) && zeroes(END + 6, 1));
	assert_false(zeroes(END, 1));
	assert_false(zeroes(END - 1, 1));
	assert_false(zeroes(2 * END - 1, 2));
	both_are_as_long_as(2 * END + 1);
	assert_true(at(&b, "image", END - 1) == 0 && at(&b, "image", END) == 0);
	assert_int_equal(at(&b, "image", END + 5), 0);
}

/* The kernel sends the pieces of a large write together. */
static void what_is_under_way_meanwhile_is_no_hole(void **)
{
	asker = "dd";
	writes(END + 3, "x");
	asker = "qemu-img";
	image->reaches = 0;
	path_set_policy(&a.path, PATH_FROZEN);
	writes(END + 4, "x");
	writes(END + 6, "x");
	assert_false(zeroes(END + 7, 1)); /* the file is not that long yet */
	path_set_policy(&a.path, PATH_PAIR);
	both_are_as_long_as(2 * (END + 4));
	assert_false(zeroes(END + 6, 1));
	rests();
}

static void an_earlier_write_that_is_held_is_no_hole(void **)
{
	path_set_policy(&a.path, PATH_FROZEN);
	asker = "dd";
	writes(END + 3, "x");
	asker = "qemu-img";
	writes(END, "x");
	path_set_policy(&a.path, PATH_PAIR);
	both_are_as_long_as(2 * END);
	assert_false(zeroes(END + 3, 1));
	rests();
}

static void it_is_forgotten_when_the_file_may_have_changed(void **)
{
	reaches_the_end();
	front_opened(&a.path, image, &(struct fuse_open_out){.fh = FH_UNCOUNTED});
	assert_true(zeroes(END + 1, 1));
	front_opened(&a.path, image, &(struct fuse_open_out){.fh = FH_QEMU});
	image->opens = 0;
	assert_false(zeroes(END + 1, 1));
	writes(2 * END, "x");
	both_are_as_long_as(4 * END);
	ops.setattr(NULL, image_ino(), &(struct stat){.st_size = 3 * END * GRAIN},
		    FUSE_SET_ATTR_SIZE, &direct);
	both_are_as_long_as(3 * END);
	assert_false(zeroes(3 * END - 1, 2));
	both_are_as_long_as(3 * END + 1);
}

static void other_files_keep_their_length(void **)
{
	asker = "cp";
	writes(END, "x");
	both_are_as_long_as(END + 1);
	asker = "qemu-img";
	direct.flags = 0;
	writes(END + 1, "x");
	direct.flags = O_DIRECT;
	both_are_as_long_as(END + 2);
	writes(0, "conectix");
	rests();
	writes(END + 2, "x");
	both_are_as_long_as(END + 3);
	assert_int_equal(kernels_size, 0);
}

static void a_write_that_waits_for_it_is_handed_back(void **)
{
	path_set_policy(&a.path, PATH_FROZEN);
	writes(END, "x");
	path_hand_back(&a.path);
	assert_true(handed_back == 1 && succeeded == 0);
	path_set_policy(&a.path, PATH_PAIR);
	both_are_as_long_as(END);
	assert_false(zeroes(END + 1, 1));
	both_are_as_long_as(2 * (END + 1));
}

int main(void)
{
#define TEST(f) cmocka_unit_test_setup_teardown(f, begin, end)
	const struct CMUnitTest tests[] = {
	    TEST(both_hosts_get_it_and_it_takes_no_space),
	    TEST(only_a_hole_is_zeroed_at_once),
	    TEST(what_is_under_way_meanwhile_is_no_hole),
	    TEST(an_earlier_write_that_is_held_is_no_hole),
	    TEST(it_is_forgotten_when_the_file_may_have_changed),
	    TEST(other_files_keep_their_length),
	    TEST(a_write_that_waits_for_it_is_handed_back),
	};
	return cmocka_run_group_tests(tests, setup, teardown);
}
