// SPDX-License-Identifier: GPL-2.0-or-later
/* Data and holes in a resync: how many frames they take, and what passes for a hole. */
#include "tests/unit/mirror/path/path_pair.h"

#define GRAINS (2 * PATH_BATCH_GRAINS)

static unsigned copies, zeroes;
static uint64_t zeroed_file;

static void count(struct frame_header *h)
{
	copies += h->type == FRAME_COPY;
	zeroes += h->type == FRAME_ZERO;
	if (h->type == FRAME_ZERO)
		zeroed_file = h->file;
}

static int begin(void **)
{
	unlink(name_of(&a, "disk"));
	unlink(name_of(&b, "disk"));
	copies = zeroes = 0;
	b.on_frame = count;
	return 0;
}

static struct stat stat_of(const struct side *s)
{
	struct stat st;
	assert_int_equal(stat(name_of(s, "disk"), &st), 0);
	return st;
}

static void neighbours_are_one_frame(void **)
{
	fill(&a, "disk", 0, GRAINS, 'd');
	resync(false);
	assert_int_equal(copies, GRAINS / PATH_BATCH_GRAINS);
	assert_int_equal(at(&b, "disk", GRAINS - 1), 'd');
}

static void what_is_equal_or_zero_parts_them(void **)
{
	fill(&b, "disk", 0, 8, 'b');
	fill(&a, "disk", 0, 8, 'a');
	fill(&a, "disk", 2, 1, 'b');
	fill(&a, "disk", 5, 2, 0);
	resync(false);
	for (unsigned i = 0; i < 8; i++)
		assert_int_equal(at(&b, "disk", i), at(&a, "disk", i));
	assert_int_equal(copies, 3);
	assert_int_equal(zeroes, 1);
	assert_true(a.path.resync->sent_bytes == 5 * GRAIN);
}

/* The target has nothing but the last grain of a batch. */
static void data_behind_a_hole_is_compared(void **)
{
	const unsigned last = PATH_BATCH_GRAINS - 1;
	fill(&b, "disk", last, 1, 'b');
	fill(&a, "disk", 0, PATH_BATCH_GRAINS, 0);
	fill(&a, "disk", 0, 1, 'a');
	resync(false);
	assert_int_equal(at(&b, "disk", 0), 'a');
	assert_int_equal(at(&b, "disk", last), 0);
}

/* It reads as a hole does, and is none. */
static void space_that_was_never_written_is_freed(void **)
{
	int fd = open(name_of(&b, "disk"), O_WRONLY | O_CREAT, 0600);
	assert_int_equal(fallocate(fd, 0, 0, GRAINS * GRAIN), 0);
	close(fd);
	fill(&a, "disk", GRAINS - 1, 1, 'a');
	resync(false);
	assert_true((uint64_t)stat_of(&b).st_blocks * 512 < 2 * GRAIN);
}

static bool is_punching(void)
{
	return zeroes > 0 && store_by_id(b.path.store, zeroed_file)->zeroing > 0;
}

static bool resync_punches(void)
{
	zeroes = 0;
	start(false);
	STEPS_UNTIL(a.synced || is_punching());
	bool punches = is_punching();
	STEPS_UNTIL(a.synced);
	assert_true(zeroes > 0);
	end_streams();
	return punches;
}

/* That would hold up all reads and writes of the file. */
static void a_hole_is_not_punched_again(void **)
{
	fill(&b, "disk", 0, 1, 'b');
	fill(&a, "disk", GRAINS - 1, 1, 'a');
	assert_true(resync_punches());
	assert_false(resync_punches());
}

/* A takeover compares the times of images to find those that were written last. */
static void a_punched_file_gets_the_time_of_the_source(void **)
{
	const struct timespec long_ago[2] = {{.tv_sec = 7}, {.tv_sec = 7}};
	fill(&a, "disk", 0, 1, 'a');
	assert_int_equal(truncate(name_of(&a, "disk"), GRAINS * GRAIN), 0);
	resync(false);
	assert_int_equal(truncate(name_of(&a, "disk"), 0), 0);
	assert_int_equal(truncate(name_of(&a, "disk"), GRAINS * GRAIN), 0);
	assert_int_equal(utimensat(AT_FDCWD, name_of(&a, "disk"), long_ago, 0), 0);
	copies = 0;
	resync(false);
	assert_int_equal(copies, 0);
	assert_int_equal(at(&b, "disk", 0), 0);
	assert_int_equal(stat_of(&b).st_mtim.tv_sec, 7);
}

/* QEMU never closes a backing file. */
static void an_open_file_gets_the_time_of_the_source(void **)
{
	const struct timespec long_ago[2] = {{.tv_sec = 7}, {.tv_sec = 7}};
	struct store *store = a.path.store;
	struct store_inode *inode;
	struct stat st;
	fill(&a, "disk", 0, 1, 'a');
	assert_int_equal(utimensat(AT_FDCWD, name_of(&a, "disk"), long_ago, 0), 0);
	assert_int_equal(store_lookup(store, store_root(store), "disk", &inode, &st), 0);
	inode->opens++;
	resync(false);
	inode->opens--;
	store_unref(inode);
	assert_int_equal(stat_of(&b).st_mtim.tv_sec, 7);
}

int main(void)
{
#define TEST(f) cmocka_unit_test_setup(f, begin)
	const struct CMUnitTest tests[] = {
	    TEST(neighbours_are_one_frame),
	    TEST(what_is_equal_or_zero_parts_them),
	    TEST(data_behind_a_hole_is_compared),
	    TEST(space_that_was_never_written_is_freed),
	    TEST(a_hole_is_not_punched_again),
	    TEST(a_punched_file_gets_the_time_of_the_source),
	    TEST(an_open_file_gets_the_time_of_the_source),
	};
	return cmocka_run_group_tests(tests, setup, teardown);
}
