// SPDX-License-Identifier: GPL-2.0-or-later
/* Stories of the decision core. A guest without a lease is paused, and what becomes of it. */
#include "tests/unit/protocol/core/story.h"

static int cut_off(void **state)
{
	prim_second(state);
	w.host[0].may_pause = true;
	world_cut_ring(&w);
	world_cut_link(&w);
	w.link_net_up = w.host[0].quorate = false;
	world_event_type(&w, 0, CORE_EVENT_QUORUM);
	world_guest_write(&w, 0);
	settle(SIM_LEASE_LONG_MS);
	assert_true(w.host[0].halted);
	assert_int_equal(w.host[0].core.policy, CORE_POLICY_FROZEN);
	assert_int_equal(look(0).reason, CORE_REASON_PAUSED);
	return 0;
}

static void network_returns(void)
{
	w.link_net_up = true;
	world_mend_ring(&w);
	settle(5000);
}

static void goes_on_with_its_held_write(void)
{
	assert_int_equal(w.n.resumed, 1);
	assert_false(w.host[0].core.vm_down_due);
	assert_int_equal(w.acked_count, 2);
}

static void is_ended(void)
{
	assert_int_equal(w.n.resumed, 0);
	assert_true(w.host[0].core.vm_down_due && !w.host[0].halted);
	assert_int_equal(w.host[0].core.policy, CORE_POLICY_FAILED);
}

static void goes_on_when_the_hosts_meet(void **)
{
	assert_true(look(0).score > look(1).score);
	network_returns();
	goes_on_with_its_held_write();
	assert_int_equal(look(1).colour, VT_GREEN);
}

static void is_ended_after_a_takeover(void **)
{
	w.host[1].fence_record_of_peer = 7; /* by waiting */
	world_tell_fence(&w, 1);
	assert_int_equal(promote(1, 500), 0);
	assert_true(look(0).score < look(1).score);
	network_returns();
	is_ended();
}

/* The other host may have written before it was fenced. */
static void only_a_person_replaces_the_peer(void **)
{
	world_power_off(&w, 1);
	w.host[0].quorate = true;
	world_event(&w, 0,
		    &(struct core_event){.type = CORE_EVENT_QUORUM, .u.quorum.quorate = true});
	world_fence(&w, 0);
	settle(5000);
	assert_true(w.host[0].halted);
	world_event_type(&w, 0, CORE_EVENT_FORCE);
	settle(100);
	goes_on_with_its_held_write();
}

static void is_ended_if_the_pause_fails(void **)
{
	world_event_type(&w, 0, CORE_EVENT_PAUSE_FAILED);
	network_returns();
	is_ended();
}

static void is_ended_with_its_writes(void **)
{
	world_event_type(&w, 0, CORE_EVENT_FAIL_HELD);
	is_ended();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_setup(goes_on_when_the_hosts_meet, cut_off),
	    cmocka_unit_test_setup(is_ended_after_a_takeover, cut_off),
	    cmocka_unit_test_setup(only_a_person_replaces_the_peer, cut_off),
	    cmocka_unit_test_setup(is_ended_if_the_pause_fails, cut_off),
	    cmocka_unit_test_setup(is_ended_with_its_writes, cut_off),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
