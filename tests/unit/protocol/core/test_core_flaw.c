// SPDX-License-Identifier: GPL-2.0-or-later
/* A verification has found a flaw in the secondary's copy (core/flaw.c). */
#include "tests/unit/protocol/core/story.h"

#include "protocol/core/advice.h"

static void find_flaw(void)
{
	assert_true(sim_flaw_found(&w, 1));
	settle(500);
	sim_check(&w);
	assert_null(w.violation);
	assert_int_equal(w.host[1].flaw, SIM_FLAW_TOLD);
}

static void stream_goes_on_until_repaired(void **)
{
	find_flaw();
	assert_int_equal(look(1).reason, CORE_REASON_FLAWED);
	assert_int_equal(core_advise(&w.host[1].core, w.now).answer, CORE_NO);
	assert_int_equal(w.host[1].disk.standing, CORE_SYNCING);
	world_guest_write(&w, 0);
	settle(30000);
	assert_true(w.acked_count == 2 && w.solos == 0);
	assert_true(sim_flaw_repaired(&w, 1));
	settle(100);
	assert_int_equal(look(1).colour, VT_GREEN);
	assert_int_equal(w.host[1].disk.standing, CORE_PAIRED);
}

static void no_takeover(void **)
{
	find_flaw();
	world_power_off(&w, 0);
	world_fence(&w, 1);
	assert_int_equal(promote(1, 3000), -EPERM);
}

/* A host that leaves cleanly hands its data to the other one. */
static void no_heir(void **)
{
	find_flaw();
	world_event_type(&w, 0, CORE_EVENT_STOP);
	settle(5000);
	assert_int_equal(promote(1, 3000), -EPERM);
}

static void no_hand_over(void **)
{
	find_flaw();
	world_event_type(&w, 0, CORE_EVENT_DEMOTE);
	settle(500);
	assert_int_equal(promote(1, 100), -EPERM);
}

/* Its page cache has survived and the primary's has not, which would make it the source. */
static void restarts_forget_nothing(void **)
{
	find_flaw();
	world_kill_worker(&w, 1);
	world_power_off(&w, 0);
	world_power_on(&w, 0);
	world_start_master(&w, 0);
	world_start_worker(&w, 0);
	world_start_worker(&w, 1);
	settle(10000);
	assert_int_equal(look(1).colour, VT_GREEN);
	assert_int_equal(w.host[1].flaw, SIM_NO_FLAW);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    STORY(stream_goes_on_until_repaired),
	    STORY(no_takeover),
	    STORY(no_heir),
	    STORY(no_hand_over),
	    STORY(restarts_forget_nothing),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
