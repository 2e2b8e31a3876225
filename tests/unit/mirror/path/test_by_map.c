// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A resync by maps, between two data paths over a real link: what either host's map names becomes
 * equal, and nothing else is read. So a difference that no map names stays: this is how the tests
 * see what was looked at. If it is not known what has changed, everything is compared.
 */
#include "tests/unit/mirror/path/path_pair.h"

#include "protocol/wire/dirty_range.h"

#define DISK_GRAINS 64u

static void name(struct side *s, const char *file, uint64_t grain, uint64_t count)
{
	struct stat st;
	assert_int_equal(stat(name_of(s, file), &st), 0);
	uint64_t end = count ? (grain + count) * GRAIN : STORE_MAP_TO_END;
	store_map_add_unsure(s->path.changes->map, st.st_ino, grain * GRAIN, end);
}

static void new_maps(void)
{
	for (unsigned i = 0; i < 2; i++) {
		struct side *s = i ? &b : &a;
		store_map_free(s->path.changes->map);
		s->path.changes->map = store_map_new(1, 1, 200);
		assert_non_null(s->path.changes->map);
		s->on_frame = NULL;
	}
}

/* Both are equal, and no map names anything. Grain 60 of the disk differs then all the same: it
 * says whether more was compared than the maps name. */
static int begin(void **)
{
	fill(&a, "disk", 0, DISK_GRAINS, 'd');
	fill(&a, "other", 0, 2, 'o');
	resync(false);
	new_maps();
	fill(&a, "disk", 60, 1, '!');
	return 0;
}

static void only_named(void)
{
	assert_int_equal(at(&b, "disk", 60), 'd');
}

static void all_compared(void)
{
	assert_int_equal(at(&b, "disk", 60), '!');
}

/* ---- tests ---- */

static void only_what_is_named(void **)
{
	fill(&a, "disk", 3, 1, 'x');
	fill(&a, "disk", 40, 2, 'y');
	name(&a, "disk", 3, 1);
	name(&a, "disk", 40, 2);
	name(&a, "disk", 50, 1); /* is the same */
	resync(true);
	assert_int_equal(at(&b, "disk", 3), 'x');
	assert_int_equal(at(&b, "disk", 41), 'y');
	only_named();
	assert_int_equal(b.hashed, 4);
	assert_true(a.path.resync->total_bytes == 4 * GRAIN);
	assert_true(a.path.resync->sent_bytes == 3 * GRAIN);
	store_map_free(a.path.changes->map);
	a.path.changes->map = store_map_new(1, 1, 200);
	resync(true);
	assert_int_equal(b.hashed, 0);
	assert_true(a.path.resync->total_bytes == 0);
	only_named();
}

/* The source has changed it since the hosts had the same: it is copied unasked. */
static void what_is_certain(void **)
{
	struct stat st;
	fill(&a, "disk", 3, 1, 'x');
	assert_int_equal(stat(name_of(&a, "disk"), &st), 0);
	store_map_add(a.path.changes->map, st.st_ino, 3 * GRAIN, 5 * GRAIN);
	name(&a, "other", 1, 1);
	resync(true);
	assert_int_equal(at(&b, "disk", 3), 'x');
	assert_int_equal(b.hashed, 1);
	assert_true(a.path.resync->sent_bytes == 2 * GRAIN);
	only_named();
}

static void what_the_target_names(void **)
{
	fill(&b, "disk", 7, 1, 'b');
	fill(&b, "other", 1, 3, 'b'); /* longer than the source's */
	name(&b, "disk", 7, 1);
	name(&b, "other", 1, 3);
	resync(true);
	assert_int_equal(at(&b, "disk", 7), 'd');
	assert_int_equal(at(&b, "other", 1), 'o');
	assert_int_equal(at(&b, "other", 2), -1);
	only_named();
	assert_int_equal(b.hashed, 2);
}

/* The target's file becomes the new x, and it has to make y, which no map named. */
static void link_replaced(void **)
{
	fill(&a, "x", 0, 1, 'h');
	assert_int_equal(link(name_of(&a, "x"), name_of(&a, "y")), 0);
	name(&a, "x", 0, 0);
	resync(true);
	assert_int_equal(at(&b, "y", 0), 'h');
	new_maps();
	assert_int_equal(unlink(name_of(&a, "x")), 0);
	fill(&a, "x", 0, 1, 'n');
	name(&a, "x", 0, 0);
	resync(true);
	assert_int_equal(at(&b, "x", 0), 'n');
	assert_int_equal(at(&b, "y", 0), 'h');
	only_named();
	unlink(name_of(&a, "x"));
	unlink(name_of(&a, "y"));
}

static void files_of_one_host(void **)
{
	fill(&b, "there", 0, 1, 't');
	name(&b, "there", 0, 0);
	fill(&a, "here", 0, 3, 'h'); /* the target names it */
	fill(&a, "deleted", 0, 1, 'x');
	name(&a, "deleted", 0, 0);
	assert_int_equal(unlink(name_of(&a, "deleted")), 0);
	resync(true);
	assert_int_equal(at(&b, "there", 0), -1);
	assert_int_equal(at(&b, "here", 2), 'h');
	assert_int_equal(b.hashed, 3);
	only_named();
	unlink(name_of(&a, "here"));
}

static bool same_time(const char *file)
{
	struct stat x, y;
	return stat(name_of(&a, file), &x) == 0 && stat(name_of(&b, file), &y) == 0 &&
	       x.st_mtim.tv_sec == y.st_mtim.tv_sec && x.st_mtim.tv_nsec == y.st_mtim.tv_nsec;
}

/* Its space comes last and changes its times. What is named behind the end is nothing. */
static void space_and_times(void **)
{
	const uint64_t size = 32 * GRAIN;
	struct stat st;
	int fd = open(name_of(&a, "space"), O_WRONLY | O_CREAT, 0600);
	assert_int_equal(fallocate(fd, 0, 0, (off_t)size), 0);
	close(fd);
	fill(&a, "disk", 3, 1, 'x');
	name(&a, "disk", 3, 1);
	name(&a, "disk", DISK_GRAINS, 5);
	name(&a, "other", 2, 0);
	resync(true);
	assert_int_equal(b.hashed, 1);
	assert_true(a.path.resync->total_bytes == GRAIN + size);
	assert_int_equal(stat(name_of(&b, "space"), &st), 0);
	assert_true((uint64_t)st.st_size == size && (uint64_t)st.st_blocks * 512 >= size);
	assert_true(same_time("disk") && same_time("other") && same_time("space"));
	only_named();
	unlink(name_of(&a, "space"));
}

/* A file that was cut alone and grew again has a hole where the target has data. */
static void cut_and_grown(void **)
{
	struct stat st;
	assert_int_equal(truncate(name_of(&a, "disk"), 10 * GRAIN), 0);
	name(&a, "disk", 10, 0);
	assert_int_equal(truncate(name_of(&a, "disk"), 100 * GRAIN + 5), 0);
	fill(&a, "disk", 30, 1, 'g');
	resync(true);
	assert_int_equal(at(&b, "disk", 9), 'd');
	assert_int_equal(at(&b, "disk", 10), 0);
	assert_int_equal(at(&b, "disk", 30), 'g');
	assert_int_equal(at(&b, "disk", 60), 0);
	assert_int_equal(stat(name_of(&b, "disk"), &st), 0);
	assert_int_equal(st.st_size, 100 * GRAIN + 5);
	assert_true((uint64_t)st.st_blocks * 512 <= 13 * GRAIN);
	assert_true(b.hashed < 20);
}

static void every_file(void **)
{
	store_map_all(a.path.changes->map);
	resync(true);
	all_compared();
	assert_int_equal(b.hashed, DISK_GRAINS + 2);
}

static void every_file_of_the_target(void **)
{
	store_map_all(b.path.changes->map);
	resync(true);
	all_compared();
}

static void target_without_a_map(void **)
{
	store_map_free(b.path.changes->map);
	b.path.changes->map = NULL;
	resync(true);
	all_compared();
}

static void source_without_a_map(void **)
{
	store_map_free(a.path.changes->map);
	a.path.changes->map = NULL;
	resync(true);
	all_compared();
}

static void is_older(struct frame_header *h)
{
	if (h->type == FRAME_TREE_END)
		h->offset = 0;
}

static void target_of_an_older_release(void **)
{
	b.on_frame = is_older;
	resync(true);
	all_compared();
	assert_true(a.path.resync->total_bytes == (DISK_GRAINS + 2) * GRAIN);
}

static void is_cut(struct frame_header *h)
{
	if (h->type == FRAME_DIRTY)
		h->length--;
}

static void is_not_the_end(struct frame_header *h)
{
	if (h->type == FRAME_DIRTY)
		h->flags = 0;
}

static void malformed_names(void **)
{
	name(&b, "disk", 1, 1);
	a.on_frame = is_cut;
	resync(true);
	all_compared();
	fill(&a, "disk", 60, 1, '?');
	new_maps();
	a.on_frame = is_not_the_end;
	resync(true);
	assert_int_equal(at(&b, "disk", 60), '?');
}

static void tree_is_cut(struct frame_header *h)
{
	if (h->type == FRAME_TREE)
		h->length -= 3;
}

/* The tree's end is on its way already. */
static void failed_tree_deletes_nothing(void **)
{
	b.on_frame = tree_is_cut;
	start(true);
	STEPS_UNTIL(a.broken && b.path.stream->applied.next > 2 && b.path.apply_count == 0);
	b.on_frame = NULL;
	end_streams();
	assert_int_equal(at(&b, "disk", 0), 'd');
	assert_int_equal(at(&b, "other", 0), 'o');
}

static void name_spots(uint64_t count)
{
	for (unsigned i = 0; i < 2; i++) {
		struct side *s = i ? &b : &a;
		store_map_free(s->path.changes->map);
		s->path.changes->map = store_map_new(1, 1, (uint32_t)(count / 32) + 20);
	}
	assert_int_equal(truncate(name_of(&a, "other"), (off_t)(2 * count * GRAIN)), 0);
	for (uint64_t i = 0; i < count; i++)
		name(&b, "other", 2 * i, 1);
}

/* More ranges than one frame holds; then more than are sent, so that neighbours become one. */
static void many_ranges(void **)
{
	name_spots(9000);
	resync(true);
	only_named();
	assert_int_equal(b.hashed, 1);
	name_spots(STORE_MAP_RECORDS + 100);
	resync(true);
	only_named();
	assert_int_equal(b.hashed, 16); /* both grains of data, in one question */
}

/* ---- the link breaks, and both workers live on ---- */

/* The source has added what the target named to what it names itself. */
static void names_of_the_target_stay(void **)
{
	fill(&a, "here", 0, 1, 'h');
	fill(&b, "disk", 7, 1, 'b');
	name(&b, "disk", 7, 1);
	resync_limit(&a.path, 1);
	start(true);
	STEPS_UNTIL(a.path.resync->total_bytes > 0);
	break_link();
	resync_limit(&a.path, 0);
	store_map_free(b.path.changes->map);
	b.path.changes->map = store_map_new(1, 1, 200);
	resync(true);
	assert_int_equal(at(&b, "here", 0), 'h');
	assert_int_equal(at(&b, "disk", 7), 'd');
	only_named();
	unlink(name_of(&a, "here"));
}

/* Everything was to be compared, and nothing has been. */
static void nothing_was_compared(void **)
{
	start(false);
	step();
	break_link();
	resync(true);
	all_compared();
}

/* Guests' writes have all buffers until the target answers them, which it does after its names. */
static void without_buffers(void **)
{
	struct pool_buf *taken[16];
	unsigned n = 0;
	while ((taken[n] = pool_get(a.end->pool, false)))
		n++;
	name(&b, "disk", 7, 1);
	start(true);
	STEPS_UNTIL(a.path.resync->total_bytes > 0);
	while (n > 0)
		pool_put(taken[--n]);
	STEPS_UNTIL(a.synced);
	only_named();
	end_streams();
}

int main(void)
{
#define TEST(f) cmocka_unit_test_setup(f, begin)
	const struct CMUnitTest tests[] = {
	    TEST(only_what_is_named),
	    TEST(what_is_certain),
	    TEST(what_the_target_names),
	    TEST(link_replaced),
	    TEST(files_of_one_host),
	    TEST(space_and_times),
	    TEST(cut_and_grown),
	    TEST(every_file),
	    TEST(every_file_of_the_target),
	    TEST(target_without_a_map),
	    TEST(source_without_a_map),
	    TEST(target_of_an_older_release),
	    TEST(malformed_names),
	    TEST(failed_tree_deletes_nothing),
	    TEST(many_ranges),
	    TEST(names_of_the_target_stay),
	    TEST(nothing_was_compared),
	    TEST(without_buffers),
	};
	return cmocka_run_group_tests(tests, setup, teardown);
}
