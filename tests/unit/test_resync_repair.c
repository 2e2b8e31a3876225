// SPDX-License-Identifier: GPL-2.0-or-later
/* What a resync sends again, as after a lack of space on the target. */
#include "tests/unit/path_pair.h"

#define LAST (3 * VD_BATCH_GRAINS - 1) /* grain of the disk */

static bool failed;

static void target_lacks(uint64_t grain)
{
	struct vs_inode *disk;
	struct stat st;
	assert_int_equal(vs_lookup(a.path.store, vs_root(a.path.store), "disk", &disk, &st), 0);
	fill(&b, "disk", grain, 1, 'o');
	vd_repair(&a.path, disk, grain * GRAIN, GRAIN);
	vs_unref(disk);
}

static void both_ends_fail(struct vf_header *h)
{
	if (h->type != VF_FLUSH)
		return;
	target_lacks(0);
	target_lacks(LAST);
	failed = true;
}

/* A resync of equal disks has nothing left to do but the repair, which has not begun. */
static int begin(void **state)
{
	(void)state;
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

static int end(void **state)
{
	(void)state;
	vd_limit_resync(&a.path, 0);
	end_streams();
	return 0;
}

static void is_completed(void)
{
	STEPS_UNTIL(a.synced);
	assert_int_equal(at(&b, "disk", 0), 'd');
	assert_int_equal(at(&b, "disk", LAST), 'd');
}

static void sends_nothing_between(void **state)
{
	(void)state;
	is_completed();
	assert_int_equal(a.path.sync_sent, 2 * GRAIN);
}

static void fails_again(struct vf_header *h)
{
	if (h->type == VF_COPY)
		target_lacks(0);
}

static void round_ends_at_a_failure(void **state)
{
	(void)state;
	b.on_frame = fails_again;
	STEPS_UNTIL(a.path.sync_sent > 0 && a.path.repairs_running == 0);
	assert_int_equal(at(&b, "disk", LAST), 'o');
	b.on_frame = NULL;
	is_completed();
}

static void limit_holds_it(void)
{
	a.path.pace = (struct vd_pace){.mbps = 1, .until_ns = vt_boottime_in_ms(2 * LIMIT_MS)};
	STEPS_UNTIL(a.path.repair_held || a.synced);
	assert_int_equal(b.hashed, 0);
}

static void waits_for_the_limit(void **state)
{
	(void)state;
	limit_holds_it();
	vd_limit_resync(&a.path, 0);
	is_completed();
}

static void stream_ends_while_it_waits(void **state)
{
	(void)state;
	limit_holds_it();
	vd_stream_end(&a.path);
	bool repairing = vd_repairing(&a.path);
	vd_repair_step(&a.path); /* so that a failure does not hold up the other tests */
	assert_false(repairing);
}

/* Else the next resync would have to wait for what a pair has repaired. */
static void limit_counts_only_in_a_resync(void **state)
{
	(void)state;
	is_completed();
	vd_limit_resync(&a.path, 1);
	target_lacks(1);
	STEPS_UNTIL(!vd_repairing(&a.path));
	assert_int_equal(at(&b, "disk", 1), 'd');
	assert_int_equal(vd_pace_next_ns(&a.path.pace), 0);
}

int main(void)
{
#define TEST(f) cmocka_unit_test_setup_teardown(f, begin, end)
	const struct CMUnitTest tests[] = {
	    TEST(sends_nothing_between),	 TEST(round_ends_at_a_failure),
	    TEST(waits_for_the_limit),		 TEST(stream_ends_while_it_waits),
	    TEST(limit_counts_only_in_a_resync),
	};
	return cmocka_run_group_tests(tests, setup, teardown);
}
