// SPDX-License-Identifier: GPL-2.0-or-later
/* Stories of the decision core. The agents' requests: promote, demote, stop, fail-held. */
#include "tests/unit/protocol/core/story.h"

/* After "A alone, A stops, B boots" B waits though it has quorum. */
static void last_to_leave_starts_alone(void **)
{
	world_event_type(&w, 1, CORE_EVENT_STOP);
	settle(300);
	assert_int_equal(w.host[1].disk.standing, CORE_OUTDATED);
	assert_int_equal(w.host[0].disk.standing, CORE_SOLO);
	world_event_type(&w, 0, CORE_EVENT_STOP);
	settle(300);
	assert_int_equal(w.host[0].disk.standing, CORE_SOLO);
	world_start_worker(&w, 1);
	assert_int_equal(promote(1, 300), -EPERM);
	world_start_worker(&w, 0);
	assert_int_equal(promote(0, 300), 0);
}

static void held_writes_are_failed_on_request(void **)
{
	world_power_off(&w, 1);
	settle(300);
	world_guest_write(&w, 0);
	world_event_type(&w, 0, CORE_EVENT_FAIL_HELD);
	assert_int_equal(w.host[0].core.policy, CORE_POLICY_FAILED);
	world_fence(&w, 0);
	settle(300);
	assert_int_equal(w.host[0].core.policy, CORE_POLICY_FAILED); /* until demoted */
	world_event_type(&w, 0, CORE_EVENT_DEMOTE);
	settle(300);
	assert_int_equal(w.host[0].core.policy, CORE_POLICY_READONLY);
}

static void disk_fails_while_promoting(void **)
{
	world_event_type(&w, 0, CORE_EVENT_DEMOTE);
	settle(200);
	world_event_type(&w, 1, CORE_EVENT_PROMOTE);
	world_event_type(&w, 1, CORE_EVENT_DISK_FAILED);
	settle(500);
	assert_int_equal(w.host[1].core.role, CORE_SECONDARY);
	assert_int_equal(w.host[1].policy, CORE_POLICY_READONLY);
	assert_int_equal(promote(0, 3000), 0);
}

/* Each host asks for the hand-over and gives up before the other one has heard of it. */
static void crossed_hand_overs(void **)
{
	world_event_type(&w, 0, CORE_EVENT_DEMOTE);
	settle(200);
	assert_int_equal(promote(1, 500), 0);
	world_event_type(&w, 1, CORE_EVENT_DEMOTE);
	settle(200);
	for (unsigned h = 0; h < 2; h++) {
		world_event_type(&w, h, CORE_EVENT_PROMOTE);
		assert_int_equal(w.host[h].core.role, CORE_PROMOTING);
		world_event_type(&w, h, CORE_EVENT_DEMOTE);
	}
	while (world_deliver_link(&w, 0) || world_deliver_link(&w, 1))
		;
	for (unsigned h = 0; h < 2; h++) {
		assert_false(
		    core_eralog_rolled_back(&w.host[h].disk.log, &w.host[1 - h].disk.log, h));
		assert_int_equal(w.host[h].core.phase, CORE_INSYNC);
	}
	assert_int_equal(promote(0, 500), 0);
}

/* The answer to the first request would be taken for that to the second. */
static void one_hand_over_at_a_time(void **)
{
	world_event_type(&w, 0, CORE_EVENT_DEMOTE);
	settle(200);
	world_event_type(&w, 1, CORE_EVENT_PROMOTE);
	assert_int_equal(w.host[1].core.role, CORE_PROMOTING);
	world_event_type(&w, 1, CORE_EVENT_DEMOTE);
	world_event_type(&w, 1, CORE_EVENT_PROMOTE);
	assert_int_equal(w.host[1].core.role, CORE_SECONDARY);
	settle(3000);
	assert_int_equal(w.host[1].core.role, CORE_PRIMARY);
}

/* Nobody is there to go on: then leaving does not make the only copy outdated
 * (docs/internals/PROTOCOL.md). */
static void leaving_nobody(void **)
{
	world_event_type(&w, 0, CORE_EVENT_DEMOTE);
	settle(200);
	world_kill_master(&w, 1); /* not heard of yet by the first host */
	world_event_type(&w, 0, CORE_EVENT_STOP);
	hear_all(0);
	assert_false(w.host[0].worker);
	assert_int_equal(w.host[0].disk.standing, CORE_PAIRED);
}

/* The lease ended while no master was there to take the VM down: the next one is told. */
static void vm_down_outlives_the_master(void **)
{
	world_kill_master(&w, 0);
	world_cut_link(&w);
	settle(SIM_LEASE_LONG_MS + 1000);
	assert_int_equal(w.host[0].core.policy, CORE_POLICY_FAILED);
	world_event_type(&w, 0, CORE_EVENT_ATTACHED);
	assert_int_equal(actions_of(0, CORE_ACTION_VM_DOWN), 1);
	world_event_type(&w, 0, CORE_EVENT_DEMOTE);
	settle(200);
	world_event_type(&w, 0, CORE_EVENT_ATTACHED);
	assert_int_equal(actions_of(0, CORE_ACTION_VM_DOWN), 0);
}

/* The other leaves, and this host's lease ends before it hears of that: only a certain host goes on
 * alone by it. */
static void leave_heard_too_late(void **)
{
	world_event_type(&w, 1, CORE_EVENT_STOP);
	hear_all(1);
	assert_int_equal(w.host[1].disk.standing, CORE_OUTDATED);
	w.now += (SIM_LEASE_LONG_MS + 1000) * VT_NS_PER_MS;
	hear_all(0);
	assert_int_equal(w.host[0].disk.standing, CORE_PAIRED);
	assert_int_equal(w.host[0].policy, CORE_POLICY_FAILED);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    STORY(last_to_leave_starts_alone),	STORY(held_writes_are_failed_on_request),
	    STORY(disk_fails_while_promoting),	STORY(leaving_nobody),
	    STORY(vm_down_outlives_the_master), STORY(leave_heard_too_late),
	    STORY(crossed_hand_overs),		STORY(one_hand_over_at_a_time),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
