// SPDX-License-Identifier: GPL-2.0-or-later
/* Which segments a hashing reads, and what it makes of one that has changed without a write. */
#include "tests/unit/backup/segments/plain_view.h"

static void only_written_segments_are_read(void **)
{
	assert_int_equal(hashing.done, SEGMENTS);
	guest_writes(5 * STORE_SEGMENT - 2, "four");
	guest_writes(2UL << 30, "in a hole");
	back_up((struct hashing){});
	assert_true(hashing.done == 3 && hashing.strays.count == 0);
	back_up((struct hashing){});
	assert_int_equal(hashing.done, 0);
}

static void a_table_counts_only_with_its_bits(void **)
{
	guest_writes(0, "new");
	hash((struct hashing){}); /* the worker does not hear of it */
	back_up((struct hashing){});
	assert_int_equal(hashing.done, 1);
	table_id = 77;
	back_up((struct hashing){});
	assert_int_equal(hashing.done, SEGMENTS);
	view.shared->birth[0].ns++; /* a new file has got the number */
	back_up((struct hashing){});
	assert_int_equal(hashing.done, SEGMENTS);
	assert_int_equal(shell(
			     "printf x | dd of=meta/hashes bs=1 seek=150 conv=notrunc status=none"),
			 0);
	back_up((struct hashing){});
	assert_true(hashing.done == SEGMENTS && hashing.strays.count == 0);
}

static void a_longer_file_has_another_last_segment(void **)
{
	guest_writes(3UL << 30, "end");
	back_up((struct hashing){});
	assert_int_equal(ftruncate(disk, 4L << 30), 0);
	back_up((struct hashing){.reads_all = true});
	assert_int_equal(hashing.strays.count, 0);
}

static void next_night(void)
{
	view.moment = (view.moment / DAY + 1) * DAY;
	back_up((struct hashing){.night_began = view.moment});
}

static void a_week_of_nights_reads_all_once(void **)
{
	for (int night = 0; night < 2 * HASHING_NIGHTS; night++) {
		next_night();
		assert_int_equal(hashing.done, SEGMENTS / HASHING_NIGHTS);
		back_up((struct hashing){.night_began = view.moment / DAY * DAY});
		assert_int_equal(hashing.done, 0);
	}
	view.moment += 2 * DAY;
	next_night();
	assert_int_equal(hashing.done, 3 * SEGMENTS / HASHING_NIGHTS);
	view.moment -= 100 * DAY;
	next_night();
	assert_int_equal(hashing.done, SEGMENTS);
}

static void a_stray_is_found_within_a_week_and_has_all_read(void **)
{
	const time_t right = view.moment;
	put(3 * STORE_SEGMENT, "stray");
	put(4 * STORE_SEGMENT, "another");
	for (int night = 0; night < HASHING_NIGHTS && hashing.strays.count == 0; night++)
		next_night();
	assert_true(hashing.strays.count == 2 && hashing.done == SEGMENTS);
	assert_int_equal(hashing.strays.since, right);
	assert_string_equal(hashing.strays.path, "my disk");
	back_up((struct hashing){.reads_all = true});
	assert_int_equal(hashing.strays.count, 0);
}

static void strays_in_holes_are_found_at_once(void **)
{
	put(1UL << 30, "stray");
	back_up((struct hashing){});
	assert_int_equal(hashing.strays.count, 1);
	assert_int_equal(fallocate(disk, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, 0,
				   STORE_SEGMENT),
			 0);
	back_up((struct hashing){});
	assert_int_equal(hashing.strays.count, 1);
}

static void a_doubt_has_all_read_once(void **)
{
	back_up((struct hashing){.doubt = 5});
	assert_int_equal(hashing.done, SEGMENTS);
	back_up((struct hashing){.doubt = 5});
	assert_int_equal(hashing.done, 0);
}

static struct segment found;

static enum hashing_verdict verdict_on(uint64_t segment)
{
	return hashing_judge(&hashing, "my disk", segment * STORE_SEGMENT + 9, &found);
}

/* The nightly hashing, and a write beside the decayed bytes, may come before the verification. */
static void a_verification_learns_of_decay(void **)
{
	put(STORE_SEGMENT, "decayed");
	back_up((struct hashing){.reads_all = true});
	guest_writes(STORE_SEGMENT + 99, "written");
	back_up((struct hashing){.is_in_doubt = true});
	put(2 * STORE_SEGMENT, "decayed");
	guest_writes(3 * STORE_SEGMENT, "written");
	hash((struct hashing){.is_in_doubt = true});
	assert_int_equal(verdict_on(0), HASHING_INTACT);
	assert_int_equal(verdict_on(1), HASHING_STRAYED);
	assert_int_equal(verdict_on(2), HASHING_STRAYED);
	assert_int_equal(verdict_on(3), HASHING_UNKNOWN);
	assert_int_equal(hashing_judge(&hashing, "vm.xml", 0, &found), HASHING_UNKNOWN);
	back_up((struct hashing){});
	back_up((struct hashing){});
	assert_int_equal(verdict_on(1), HASHING_INTACT);
}

/* A hash from after the verification's begin may be that of the repair. */
static void the_other_host_recalls_only_earlier_hashes(void **)
{
	struct segment then;
	assert_int_equal(shell("ln -s source/files data"), 0);
	view.shared->birth[0] = view_birth_at(VT_WORD("%s/my disk", view.directory));
	back_up((struct hashing){});
	const time_t hashed = view.moment;
	for (uint64_t segment = 0; segment <= SEGMENTS; segment += SEGMENTS) {
		uint64_t offset = segment * STORE_SEGMENT;
		assert_int_equal(hashing_recall(home, "my disk", offset, hashed, &then),
				 HASHING_UNKNOWN);
		back_up((struct hashing){});
		assert_int_equal(hashing_recall(home, "my disk", offset, view.moment + 1, &then),
				 HASHING_INTACT);
		assert_true(verdict_on(segment) == HASHING_INTACT && segment_equals(&then, &found));
	}
	assert_int_equal(hashing_recall(home, "vm.xml", 0, view.moment + 1, &then),
			 HASHING_UNKNOWN);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_setup_teardown(only_written_segments_are_read, setup, teardown),
	    cmocka_unit_test_setup_teardown(a_table_counts_only_with_its_bits, setup, teardown),
	    cmocka_unit_test_setup_teardown(a_longer_file_has_another_last_segment, setup,
					    teardown),
	    cmocka_unit_test_setup_teardown(a_week_of_nights_reads_all_once, setup, teardown),
	    cmocka_unit_test_setup_teardown(a_stray_is_found_within_a_week_and_has_all_read, setup,
					    teardown),
	    cmocka_unit_test_setup_teardown(strays_in_holes_are_found_at_once, setup, teardown),
	    cmocka_unit_test_setup_teardown(a_doubt_has_all_read_once, setup, teardown),
	    cmocka_unit_test_setup_teardown(the_other_host_recalls_only_earlier_hashes, setup,
					    teardown),
	    cmocka_unit_test_setup_teardown(a_verification_learns_of_decay, setup, teardown),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
