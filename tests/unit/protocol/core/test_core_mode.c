// SPDX-License-Identifier: GPL-2.0-or-later
/* Stories of the decision core. Sync or semi: the two hosts agree, and know whose memory counts. */
#include "tests/unit/protocol/core/story.h"

static void edit(unsigned h, enum vt_mode mode)
{
	struct core_event e = {.type = CORE_EVENT_MODE, .u.mode = mode};
	w.host[h].mode = mode;
	world_event(&w, h, &e);
	world_settle(&w);
}

static bool names_the_worker(unsigned h)
{
	return memcmp(w.host[h].disk.boot_id, w.host[h].core.config.boot_id, 16) != 0;
}

static int semi_pair(void **state)
{
	prim_second(state);
	edit(0, VT_SEMI);
	edit(1, VT_SEMI);
	assert_true(w.host[1].semi);
	return 0;
}

/* A release that knows only sync says the same as a file with mode sync. */
static void one_file_is_not_enough(void **)
{
	edit(0, VT_SEMI);
	assert_int_equal(w.host[0].core.pair_mode, VT_SYNC);
	assert_false(w.host[1].semi);
	edit(1, VT_SEMI);
	assert_int_equal(w.host[0].core.pair_mode, VT_SEMI);
	assert_int_equal(w.host[1].core.pair_mode, VT_SEMI);
	assert_true(w.host[1].semi);
}

/* Whichever host says so, and at once. What was in memory is written before the disk says that the
 * page cache has it. */
static void stricter_file_counts(void **)
{
	for (unsigned h = 0; h < 2; h++) {
		assert_true(names_the_worker(1));
		world_guest_write(&w, 0);
		while (world_deliver_link(&w, 1))
			;
		edit(h, VT_SYNC);
		assert_false(w.host[1].semi);
		assert_false(names_the_worker(1));
		assert_memory_equal(&w.host[0].cache, &w.host[1].cache, sizeof w.host[0].cache);
		edit(h, VT_SEMI);
	}
}

/* The file was edited while the hosts were apart: the next pairing takes it up. */
static void survives_restarts(void **)
{
	for (unsigned h = 0; h < 2; h++) {
		world_power_off(&w, h);
		world_fence(&w, 1 - h);
		settle(3000);
		world_power_on(&w, h);
		settle(4000);
		if (h == 0)
			assert_int_equal(promote(1, 500), 0);
	}
	assert_int_equal(w.host[0].core.phase, CORE_INSYNC);
	assert_int_equal(w.host[0].core.pair_mode, VT_SEMI);
	assert_int_equal(w.host[1].core.pair_mode, VT_SEMI);
}

static void answer_was_lost(void **)
{
	uint64_t pairing = w.host[0].core.pairing;
	edit(0, VT_SEMI);
	w.host[1].mode = VT_SEMI;
	w.host[1].core.config.mode = VT_SEMI; /* it says so, and the link breaks */
	world_cut_link(&w);
	world_settle(&w);
	w.link_net_up = true;
	settle(1000);
	assert_int_equal(w.host[0].core.phase, CORE_INSYNC);
	assert_true(w.host[1].semi);
	assert_int_equal(w.host[0].core.pairing, pairing);
}

static void edit_unheard(unsigned h, enum vt_mode mode)
{
	struct core_event e = {.type = CORE_EVENT_MODE, .u.mode = mode};
	w.host[h].mode = mode;
	world_event(&w, h, &e);
}

/* Question and news cross each other. */
static void both_files_at_once(void **)
{
	uint64_t pairing = w.host[0].core.pairing;
	edit_unheard(0, VT_SEMI);
	edit_unheard(1, VT_SEMI);
	settle(1000);
	assert_int_equal(w.host[0].core.pair_mode, VT_SEMI);
	assert_true(w.host[1].semi);
	edit_unheard(1, VT_SYNC);
	edit_unheard(0, VT_SYNC);
	settle(1000);
	assert_false(w.host[1].semi);
	assert_int_equal(w.host[0].core.pairing, pairing);
	assert_int_equal(w.host[0].core.phase, CORE_INSYNC);
}

/* The VM moves before the question is answered. */
static void question_before_a_move(void **)
{
	uint64_t pairing = w.host[0].core.pairing;
	edit_unheard(0, VT_SEMI);
	assert_true(w.host[0].core.mode_open);
	world_event_type(&w, 0, CORE_EVENT_DEMOTE);
	assert_int_equal(w.host[0].core.role, CORE_SECONDARY);
	settle(500);
	assert_int_equal(promote(1, 500), 0);
	assert_int_equal(w.host[0].core.pairing, pairing);
	assert_int_equal(w.host[1].core.phase, CORE_INSYNC);
}

/* It leaves in order although the guest goes on writing: nothing more is taken into memory. */
static void stops_under_load(void **)
{
	world_event_type(&w, 1, CORE_EVENT_STOP);
	const struct core_out *out = &w.host[1].acts;
	unsigned mode = out->count, flush = out->count;
	for (unsigned i = out->count; i > 0; i--) {
		mode = out->action[i - 1].type == CORE_ACTION_MODE ? i - 1 : mode;
		flush = out->action[i - 1].type == CORE_ACTION_FLUSH ? i - 1 : flush;
	}
	assert_true(mode < flush && flush < out->count);
	assert_false(w.host[1].semi);
	settle(1000);
	assert_int_equal(w.host[1].disk.standing, CORE_OUTDATED);
}

/* The writer dies with writes that only the other's memory has. */
static void memory_takes_over(void **)
{
	world_guest_write(&w, 0);
	while (world_deliver_link(&w, 1))
		;
	while (world_deliver_link(&w, 0))
		;
	assert_int_equal(w.acked_count, 2);
	assert_memory_not_equal(&w.host[0].cache, &w.host[1].cache, sizeof w.host[0].cache);
	world_power_off(&w, 0);
	world_fence(&w, 1);
	settle(300);
	assert_int_equal(promote(1, 300), 0);
	assert_true(sim_includes(&w.host[1].cache, &w.acked));
}

/* It can't be written there. That copy is not even old, and the writer goes on alone. */
static void memory_that_fails(void **)
{
	world_guest_write(&w, 0);
	while (world_deliver_link(&w, 1))
		;
	assert_true(sim_memory_fail(&w, 1));
	assert_int_equal(w.host[1].disk.standing, CORE_SYNCING);
	world_kill_worker(&w, 0); /* at once: the other one can't take over */
	settle(300);
	assert_int_equal(promote(1, 9000), -EPERM);
	world_start_worker(&w, 0);
	settle(4000);
	assert_int_equal(w.host[0].core.phase, CORE_INSYNC);
	assert_true(sim_includes(&w.host[1].cache, &w.acked));
}

/* The receiver's worker was killed: what its page cache has is not all. The writer's is. */
static void killed_receiver_is_no_source(void **)
{
	world_guest_write(&w, 0);
	while (world_deliver_link(&w, 1))
		;
	world_kill_worker(&w, 1);
	world_kill_worker(&w, 0);
	world_start_worker(&w, 0);
	world_start_worker(&w, 1);
	settle(4000);
	assert_int_equal(w.host[1].core.phase, CORE_INSYNC);
	assert_true(sim_includes(&w.host[1].cache, &w.acked));
	assert_true(core_eralog_last(&w.host[1].disk.log)->writer == 0);
}

/* The VM moves: it must find what it wrote. */
static void hand_over_writes_first(void **)
{
	world_guest_write(&w, 0);
	while (world_deliver_link(&w, 1))
		;
	while (world_deliver_link(&w, 0))
		;
	world_event_type(&w, 0, CORE_EVENT_DEMOTE);
	world_settle(&w);
	assert_int_equal(w.host[0].core.role, CORE_SECONDARY);
	world_event_type(&w, 1, CORE_EVENT_PROMOTE); /* no time passes */
	world_settle(&w);
	assert_int_equal(w.host[1].core.role, CORE_PRIMARY);
	assert_null(w.violation);
	assert_true(w.host[0].semi);
	assert_false(w.host[1].semi);
	assert_true(names_the_worker(0));
	assert_false(names_the_worker(1));
}

int main(void)
{
#define SEMI(f) cmocka_unit_test_setup(f, semi_pair)
	const struct CMUnitTest tests[] = {
	    STORY(one_file_is_not_enough), SEMI(stricter_file_counts),
	    SEMI(survives_restarts),	   STORY(answer_was_lost),
	    STORY(both_files_at_once),	   STORY(question_before_a_move),
	    SEMI(stops_under_load),	   SEMI(memory_takes_over),
	    SEMI(memory_that_fails),	   SEMI(killed_receiver_is_no_source),
	    SEMI(hand_over_writes_first),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
