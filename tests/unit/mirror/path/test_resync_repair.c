// SPDX-License-Identifier: GPL-2.0-or-later
/* What a resync sends again, as after a lack of space on the target. */
#include "tests/unit/mirror/path/path_pair.h"

#define LAST (3 * PATH_BATCH_GRAINS - 1) /* grain of the disk */

static bool failed;

static void target_lacks(uint64_t grain)
{
	struct store_inode *disk;
	struct stat st;
	assert_int_equal(store_lookup(a.path.store, store_root(a.path.store), "disk", &disk, &st),
			 0);
	fill(&b, "disk", grain, 1, 'o');
	repair_range(&a.path, disk, grain * GRAIN, GRAIN);
	store_unref(disk);
}

static void both_ends_fail(struct frame_header *h)
{
	if (h->type != FRAME_FLUSH)
		return;
	target_lacks(0);
	target_lacks(LAST);
	failed = true;
}

/* A resync of equal disks has nothing left to do but the repair, which has not begun. */
static int begin(void **)
{
	fill(&a, "disk", 0, LAST + 1, 'd');
	fill(&b, "disk", 0, LAST + 1, 'd');
	failed = false;
	b.on_frame = both_ends_fail;
	start(false);
	STEPS_UNTIL(failed);
	b.on_frame = NULL;
	b.hashed = 0;
	return 0;
}

static int end(void **)
{
	resync_limit(&a.path, 0);
	end_streams();
	return 0;
}

static void is_completed(void)
{
	STEPS_UNTIL(a.synced);
	assert_int_equal(at(&b, "disk", 0), 'd');
	assert_int_equal(at(&b, "disk", LAST), 'd');
}

static void reads_nothing_between(void **)
{
	is_completed();
	assert_int_equal(b.hashed, 2);
}

static void sends_what_differs(void **)
{
	fill(&b, "disk", 0, 1, 'd');
	is_completed();
	assert_int_equal(a.path.resync->sent_bytes, GRAIN);
}

/* As if there had been no memory for it. A later failure must not begin one. */
static void all_between_without_a_map(void **)
{
	store_map_free(a.path.resync->repairs.failed);
	a.path.resync->repairs.failed = NULL;
	target_lacks(1);
	is_completed();
	assert_int_equal(b.hashed, LAST + 1);
}

static void add_up(void *sum, [[maybe_unused]] uint64_t file, uint64_t start, uint64_t end)
{
	*(uint64_t *)sum += end - start;
}

/* An interrupted resync compares that. */
static void stage_names_nothing_between(void **)
{
	uint64_t named = 0;
	a.path.changes->map = store_map_new(1, 1, 200);
	repair_mark_dirty(&a.path);
	store_map_each(a.path.changes->map, add_up, &named);
	store_map_free(a.path.changes->map);
	a.path.changes->map = NULL;
	assert_int_equal(named, 2 * GRAIN);
}

static void grows_on_both(struct frame_header *h)
{
	if (h->type != FRAME_HASH || h->offset != LAST * GRAIN)
		return;
	fill(&a, "disk", LAST, 1, 'd');
	fill(&b, "disk", LAST, 1, 'd');
}

/* Hashes are of whole grains: it can't go on where the file has ended. */
static void file_grows_meanwhile(void **)
{
	assert_int_equal(truncate(name_of(&a, "disk"), LAST * GRAIN + 5), 0);
	b.on_frame = grows_on_both;
	is_completed();
}

static void fails_again(struct frame_header *h)
{
	if (h->type == FRAME_COPY)
		target_lacks(0);
}

static void round_ends_at_a_failure(void **)
{
	b.on_frame = fails_again;
	STEPS_UNTIL(a.path.resync->sent_bytes > 0 && a.path.resync->repairs.running == 0);
	assert_int_equal(at(&b, "disk", LAST), 'o');
	b.on_frame = NULL;
	is_completed();
	assert_int_equal(b.hashed, 3); /* still nothing between */
}

static void limit_holds_it(void)
{
	a.path.resync->pace = (struct pace){.mbps = 1, .until_ns = vt_boottime_in_ms(2 * LIMIT_MS)};
	STEPS_UNTIL(a.path.resync->repairs.held || a.synced);
	assert_int_equal(b.hashed, 0);
}

static void waits_for_the_limit(void **)
{
	limit_holds_it();
	resync_limit(&a.path, 0);
	is_completed();
}

static void stream_ends_while_it_waits(void **)
{
	limit_holds_it();
	data_path_end_stream(&a.path);
	bool repairing = path_repairing(&a.path);
	repair_step(&a.path); /* so that a failure does not hold up the other tests */
	assert_false(repairing);
}

/* Else the next resync would have to wait for what a pair has repaired. */
static void limit_counts_only_in_a_resync(void **)
{
	is_completed();
	resync_limit(&a.path, 1);
	target_lacks(1);
	STEPS_UNTIL(!path_repairing(&a.path));
	assert_int_equal(at(&b, "disk", 1), 'd');
	assert_int_equal(pace_next_ns(&a.path.resync->pace), 0);
}

static void no_eta_without_space(void **)
{
	struct speed speed = {.began_ns = vt_boottime_ns() - 5000000000u};
	struct path_progress p = {.total_bytes = 2 * PATH_BATCH, .done_bytes = PATH_BATCH};
	vt_rate_note(&speed.rate, speed.began_ns, 0);
	vt_rate_note(&speed.rate, vt_boottime_ns(), p.done_bytes);
	speed_estimate(&speed, &p);
	assert_true(p.left_s > 0);
	p.no_space = true;
	speed_estimate(&speed, &p);
	assert_int_equal(p.left_s, -1);
}

int main(void)
{
#define TEST(f) cmocka_unit_test_setup_teardown(f, begin, end)
	const struct CMUnitTest tests[] = {
	    TEST(reads_nothing_between),	 TEST(sends_what_differs),
	    TEST(all_between_without_a_map),	 TEST(stage_names_nothing_between),
	    TEST(file_grows_meanwhile),		 TEST(round_ends_at_a_failure),
	    TEST(waits_for_the_limit),		 TEST(stream_ends_while_it_waits),
	    TEST(limit_counts_only_in_a_resync), cmocka_unit_test(no_eta_without_space),
	};
	return cmocka_run_group_tests(tests, setup, teardown);
}
