// SPDX-License-Identifier: GPL-2.0-or-later
/* Pauses between resyncs that fail again and again. The core and the clock are played. */
#include "tests/unit/unit.h"

#include <string.h>

#include "mirror/worker/worker.h"

#define S 1000000000ull

static struct worker w;
static uint64_t now;

static int begin(void **)
{
	memset(&w, 0, sizeof w);
	strcpy(w.who.peer_name, "b");
	w.core.d.standing = CORE_SOLO;
	w.core.pair_incarnation = 7;
	now = 100 * S;
	return 0;
}

/* A new pairing, in which this host is the source. */
static bool go_is_held(void)
{
	const struct core_msg go = {.type = CORE_MSG_GO, .pairing = ++w.core.pairing};
	w.core.phase = CORE_SRC_WAIT;
	return worker_backoff_intercept_go(&w, &go, now);
}

static unsigned seconds_until_sent(void)
{
	const struct core_msg *go;
	unsigned s = 0;
	for (; !(go = worker_backoff_poll(&w, now)); s++, now += S)
		assert_true(s < 1000);
	assert_true(go->type == CORE_MSG_GO && go->pairing == w.core.pairing);
	assert_null(worker_backoff_poll(&w, now));
	return s;
}

/* Seconds that it had to wait. */
static unsigned attempt(void)
{
	return go_is_held() ? seconds_until_sent() : 0;
}

static void attempts(unsigned count)
{
	while (count-- > 0)
		attempt();
}

static void pauses_grow_to_a_minute(void **)
{
	static const unsigned expected[] = {0, 0, 1, 2, 4, 8, 16, 32, 60, 60};
	for (size_t i = 0; i < sizeof expected / sizeof *expected; i++)
		assert_int_equal(attempt(), expected[i]);
	attempts(100);
	assert_int_equal(attempt(), 60);
}

static void none_after_one_that_lasted(void **)
{
	attempts(9);
	now += 5 * S;
	assert_int_equal(attempt(), 0);
	assert_int_equal(attempt(), 0);
}

/* With very many files, it takes long to get to the same error. */
static void slow_ones_count_if_their_stream_broke(void **)
{
	attempts(9);
	now += 500 * S;
	worker_backoff_on_failure(&w, "no space");
	assert_int_equal(attempt(), 60);
}

static void none_after_one_that_succeeded(void **)
{
	attempts(9);
	assert_false(
	    worker_backoff_intercept_go(&w, &(struct core_msg){.type = CORE_MSG_PAIR}, now));
	assert_int_equal(attempt(), 0);
}

/* So the operator who has repaired the other host need not wait. */
static void none_for_a_new_worker(void **)
{
	attempts(9);
	assert_true(go_is_held());
	w.core.pair_incarnation++;
	assert_int_equal(attempt(), 0);
}

/* Its guest's writes are held until the resync has begun. */
static void none_for_a_host_of_a_pair(void **)
{
	attempts(9);
	w.core.d.standing = CORE_PAIRED;
	assert_int_equal(attempt(), 0);
}

static void a_pause_outlasts_its_pairing(void **)
{
	attempts(9);
	assert_true(go_is_held());
	now += 20 * S;
	w.core.phase = CORE_APART;
	w.shown_valid = true;
	assert_null(worker_backoff_poll(&w, now));
	assert_false(w.shown_valid); /* nothing is tried any more, if the other host has left */
	assert_true(go_is_held());
	w.core.phase = CORE_SRC_WAIT; /* of the next one, whose flush comes before its GO */
	w.core.pairing++;
	assert_null(worker_backoff_poll(&w, now + 100 * S));
	assert_int_equal(attempt(), 40);
}

static void says_why(void **)
{
	char words[400];
	attempts(3);
	worker_backoff_on_failure(&w, "no space");
	assert_true(go_is_held());
	worker_backoff_describe(&w, words, sizeof words);
	assert_string_equal(words,
			    "the resynchronisation of b has failed 3 times: no space. Correct the "
			    "cause; it is tried again by itself, after a pause of 2 s");
	seconds_until_sent();
	worker_backoff_describe(&w, words, sizeof words);
	assert_string_equal(words, "");
	assert_true(go_is_held());
	worker_backoff_describe(&w, words, sizeof words);
	assert_non_null(strstr(words, "4 times: its data link was closed"));
}

int main(void)
{
#define TEST(f) cmocka_unit_test_setup(f, begin)
	const struct CMUnitTest tests[] = {
	    TEST(pauses_grow_to_a_minute),
	    TEST(none_after_one_that_lasted),
	    TEST(slow_ones_count_if_their_stream_broke),
	    TEST(none_after_one_that_succeeded),
	    TEST(none_for_a_new_worker),
	    TEST(none_for_a_host_of_a_pair),
	    TEST(a_pause_outlasts_its_pairing),
	    TEST(says_why),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
