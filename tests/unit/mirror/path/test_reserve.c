// SPDX-License-Identifier: GPL-2.0-or-later
/* New clusters of a qcow2 image: who gets a reserve, and which padding is left out. */
#include "tests/unit/mirror/path/path_pair.h"

#include <fcntl.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "base/paths.h"
#include "mirror/path/fuse/internal.h"

#define LONGEST_RESERVE (64u << 20)
#define BLOCK 4096
#define END 32u /* grains that the image has at first */

static struct fuse_lowlevel_ops ops;
static struct front front;
static struct fuse_file_info direct = {.fh = FH_QEMU, .flags = O_DIRECT};
static struct store_inode *image;
static const char *asker;
static unsigned succeeded, handed_back, refused;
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
	assert_true(err == 0 || err == ENOSPC || err == EOPNOTSUPP);
	succeeded += err == 0;
	handed_back += err == ENOSPC;
	refused += err == EOPNOTSUPP;
	return 0;
}

int fuse_reply_write(fuse_req_t req, size_t count)
{
	assert_int_equal(count, GRAIN);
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

static void writes_within(uint64_t grain, size_t offset, const char *text)
{
	char *bytes = memset(front.current->mem, 0, GRAIN);
	snprintf(bytes + offset, GRAIN - offset, "%s", text);
	ops.write(NULL, image_ino(), bytes, GRAIN, (off_t)(grain * GRAIN), &direct);
}

static void writes(uint64_t grain, const char *beginning)
{
	writes_within(grain, 0, beginning);
}

static void rests(void)
{
	STEPS_UNTIL(a.path.guest_count == 0);
}

/* Returns how many bytes of a cluster with this text in its middle go to the disks. */
static uint64_t written_of(uint64_t grain, const char *text)
{
	writes_within(grain, GRAIN / 2, text);
	uint64_t length = a.path.oldest_op->length;
	rests();
	return length;
}

static bool is_refused(int mode)
{
	unsigned before = refused;
	ops.fallocate(NULL, image_ino(), mode, GRAIN, GRAIN, &direct);
	rests();
	return refused > before;
}

static char byte_at(const struct side *s, uint64_t offset)
{
	char byte = 0;
	int fd = open(name_of(s, "image"), O_RDONLY);
	assert_int_equal(pread(fd, &byte, 1, (off_t)offset), 1);
	close(fd);
	return byte;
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

static void padding_is_left_out_of_a_hole(void **)
{
	reaches_the_end();
	assert_int_equal(written_of(END + 5, "y"), BLOCK);
	assert_int_equal(byte_at(&a, (END + 5) * GRAIN + GRAIN / 2), 'y');
	assert_int_equal(byte_at(&b, (END + 5) * GRAIN + GRAIN / 2), 'y');
	direct.flags |= O_DSYNC;
	assert_int_equal(written_of(END + 6, "y"), BLOCK);
	direct.flags = O_DIRECT;
	assert_int_equal(succeeded, 3);
}

static void zeroes_replace_data(void **)
{
	reaches_the_end();
	assert_int_equal(written_of(END - 1, "y"), GRAIN);
	assert_int_equal(at(&b, "image", END - 1), 0);
	writes_within(END + 1, GRAIN - 2, "z");
	rests();
	assert_int_equal(written_of(END + 1, "y"), GRAIN);
	assert_int_equal(byte_at(&b, (END + 2) * GRAIN - 2), 0);
}

static void zeroes_alone_take_their_space(void **)
{
	reaches_the_end();
	assert_int_equal(written_of(END + 1, ""), GRAIN);
}

static void a_copy_keeps_its_holes(void **)
{
	reaches_the_end();
	assert_int_equal(setxattr(name_of(&a, "image"), VT_COPY_ATTRIBUTE, "", 0, 0), 0);
	writes(END + 1, "");
	direct.flags = 0; /* as with libvirt's default cache */
	writes(END + 2, "");
	direct.flags = O_DIRECT;
	assert_int_equal(succeeded, 3);
	assert_int_equal(written_of(END - 1, ""), GRAIN);
	assert_int_equal(written_of(END + 1, "y"), BLOCK);
}

static void nothing_is_left_out_while_the_hosts_may_differ(void **)
{
	reaches_the_end();
	a.path.repairs_due++;
	writes(END + 1, "y");
	a.path.repairs_due--;
	assert_int_equal(a.path.oldest_op->length, GRAIN);
	rests();
}

/* The kernel sends the pieces of a large write together. */
static void one_reserve_is_made_at_a_time(void **)
{
	path_set_policy(&a.path, PATH_FROZEN);
	writes(END + 4, "x");
	writes(END + 6, "x");
	path_set_policy(&a.path, PATH_PAIR);
	both_are_as_long_as(2 * (END + 4));
}

static void only_qemus_fallocate_for_new_clusters_is_refused(void **)
{
	assert_true(is_refused(FALLOC_FL_ZERO_RANGE));
	assert_false(is_refused(FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE));
	assert_true(is_refused(0));
	assert_false(is_refused(0)); /* as for preallocation=falloc */
	asker = "fallocate";
	assert_false(is_refused(FALLOC_FL_ZERO_RANGE));
	asker = "qemu-img";
	writes(0, "conectix");
	assert_false(is_refused(FALLOC_FL_ZERO_RANGE));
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
	reaches_the_end();
}

int main(void)
{
#define TEST(f) cmocka_unit_test_setup_teardown(f, begin, end)
	const struct CMUnitTest tests[] = {
	    TEST(both_hosts_get_it_and_it_takes_no_space),
	    TEST(padding_is_left_out_of_a_hole),
	    TEST(zeroes_replace_data),
	    TEST(zeroes_alone_take_their_space),
	    TEST(a_copy_keeps_its_holes),
	    TEST(nothing_is_left_out_while_the_hosts_may_differ),
	    TEST(one_reserve_is_made_at_a_time),
	    TEST(only_qemus_fallocate_for_new_clusters_is_refused),
	    TEST(other_files_keep_their_length),
	    TEST(a_write_that_waits_for_it_is_handed_back),
	};
	return cmocka_run_group_tests(tests, setup, teardown);
}
