// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/unit/unit.h"

#include <stdlib.h>

#include "mirror/path/stream/flush_predictor.h"

#define TRIP 200000u
#define SSD (TRIP + 100000u)
#define HARD_DISK (TRIP + 10000000u)

struct score {
	struct flush_predictor guess;
	uint64_t right, wrong, plain_ns; /* the last: the time that it takes without guessing */
};

static void commit(struct score *s, unsigned writes, uint64_t flush_ns)
{
	s->plain_ns += writes * TRIP + flush_ns;
	while (writes-- > 0) {
		*(writes ? &s->wrong : &s->right) += predictor_on_write(&s->guess, true);
		predictor_record_write_time(&s->guess, TRIP);
	}
	predictor_on_flush(&s->guess, s->plain_ns);
	predictor_record_flush_time(&s->guess, flush_ns);
}

static struct score after_turns(unsigned first, unsigned second, uint64_t flush_ns)
{
	struct score s = {};
	for (int i = 0; i < 1000; i++)
		commit(&s, i % 2 ? second : first, flush_ns);
	return s;
}

static void a_rhythm_is_learnt(void **)
{
	for (unsigned writes = 1; writes <= MAX_TRACKED_WRITES; writes++) {
		struct score s = after_turns(writes, 1, SSD);
		assert_in_range(s.right, 980, 999);
		assert_int_equal(s.wrong, 0);
	}
	assert_in_range(after_turns(1, 1, HARD_DISK).right, 750, 850);
}

static void a_guest_that_stops_flushing_gets_one_more(void **)
{
	struct score s = after_turns(1, 1, SSD);
	commit(&s, 10000, SSD);
	assert_int_equal(s.wrong, 1);
}

static void a_slower_link_is_soon_learnt(void **)
{
	struct score s = {.guess = {.round_trip_ns = TRIP / 100, .flush_ns = SSD}};
	for (int i = 0; i < 20; i++)
		commit(&s, 1, SSD);
	assert_in_range(s.right, 5, 19);
}

static void only_lone_writes_count(void **)
{
	struct score s = after_turns(1, 1, SSD);
	assert_false(predictor_on_write(&s.guess, false));
}

static void groups_are_followed_while_the_guest_keeps_flushing(void **)
{
	struct score s = after_turns(1, 1, SSD);
	assert_true(predictor_expects_group(&s.guess, s.plain_ns + TRIP));
	assert_in_range(predictor_spacing_ns(&s.guess), SSD - TRIP, SSD - TRIP + 10);
	assert_false(predictor_expects_group(&s.guess, s.plain_ns + 10 * SSD));
	commit(&s, 100, SSD);
	assert_false(predictor_expects_group(&s.guess, s.plain_ns));
}

static void groups_are_not_followed_to_a_slow_disk(void **)
{
	struct score s = after_turns(1, 1, HARD_DISK);
	assert_false(predictor_expects_group(&s.guess, s.plain_ns));
	/* Writes that have waited behind a flush are no sign of a long link. */
	for (int i = 0; i < 10; i++)
		predictor_record_write_time(&s.guess, HARD_DISK);
	assert_false(predictor_expects_group(&s.guess, s.plain_ns));
}

static void a_rhythm_is_forgotten(void **)
{
	struct score s = after_turns(2, 2, SSD);
	for (int i = 0; i < 100; i++)
		commit(&s, i % 2 ? 2 : 9, SSD);
	assert_in_range(s.wrong, 1, 5);
}

/* Whatever share of the commits has a second write, and however slow the disk is. */
static void wrong_guesses_cost_little(void **)
{
	unsigned seed = 1;
	for (uint64_t flush_ns = SSD; flush_ns < 2 * HARD_DISK; flush_ns *= 2)
		for (int percent = 0; percent <= 100; percent += 2) {
			struct score s = {};
			for (int i = 0; i < 5000; i++) {
				int roll = rand_r(&seed) % 100;
				commit(&s, roll < percent ? 2 : 1, flush_ns);
			}
			assert_true(s.wrong * flush_ns < s.right * TRIP + s.plain_ns / 50);
		}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_rhythm_is_learnt),
	    cmocka_unit_test(a_guest_that_stops_flushing_gets_one_more),
	    cmocka_unit_test(a_slower_link_is_soon_learnt),
	    cmocka_unit_test(only_lone_writes_count),
	    cmocka_unit_test(groups_are_followed_while_the_guest_keeps_flushing),
	    cmocka_unit_test(groups_are_not_followed_to_a_slow_disk),
	    cmocka_unit_test(a_rhythm_is_forgotten),
	    cmocka_unit_test(wrong_guesses_cost_little),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
