// SPDX-License-Identifier: GPL-2.0-or-later
/* Until when a guest may run: the guard's rules alone, and in stories with a worker that does not
 * act. */
#include "tests/unit/protocol/core/story.h"

#define S (1000 * VT_NS_PER_MS)

/* A lease of 10 s, whose last proof was sent at 100 s. */
static struct core_permit permit_at_100(enum core_permit_kind kind)
{
	return (struct core_permit){.kind = kind, .lease_ms = 10000, .lease_end_ns = 109 * S};
}

static void ends_with_the_whole_lease(void **)
{
	struct core_permit p = permit_at_100(CORE_PERMIT_LEASED);
	assert_int_equal(core_permit_order(&p, false, 110 * S - 1), CORE_GUEST_RUNS);
	assert_int_equal(core_permit_order(&p, false, 110 * S), CORE_GUEST_PAUSES);
	p.promise_end_ns = 119 * S;
	assert_int_equal(core_permit_deadline_ns(&p), 120 * S);
}

static void only_a_guest_that_cannot_go_on_is_ended(void **)
{
	static const enum core_guest_order expected[CORE_PERMIT_KINDS] = {
	    [CORE_PERMIT_NO_GUEST] = CORE_GUEST_RUNS, [CORE_PERMIT_ALONE] = CORE_GUEST_RUNS,
	    [CORE_PERMIT_LEASED] = CORE_GUEST_PAUSES, [CORE_PERMIT_PAUSED] = CORE_GUEST_PAUSES,
	    [CORE_PERMIT_FAILED] = CORE_GUEST_ENDS,   [CORE_PERMIT_REVOKED] = CORE_GUEST_ENDS,
	};
	for (unsigned kind = 0; kind < CORE_PERMIT_KINDS; kind++) {
		struct core_permit p = permit_at_100(kind);
		assert_int_equal(core_permit_order(&p, false, 105 * S), CORE_GUEST_RUNS);
		assert_int_equal(core_permit_order(&p, false, 200 * S), expected[kind]);
	}
	struct core_permit demoted = permit_at_100(CORE_PERMIT_NO_GUEST);
	assert_int_equal(core_permit_order(&demoted, true, 200 * S), CORE_GUEST_ENDS);
}

static void only_an_unbroken_chain_of_proofs_counts(void **)
{
	struct core_permit p = permit_at_100(CORE_PERMIT_LEASED);
	core_permit_prove(&p, 108 * S);
	core_permit_prove(&p, 0); /* there is no witness */
	assert_int_equal(core_permit_deadline_ns(&p), 118 * S);
	core_permit_prove(&p, 117 * S);
	assert_int_equal(core_permit_deadline_ns(&p), 118 * S);
	p = permit_at_100(CORE_PERMIT_PAUSED);
	core_permit_prove(&p, 108 * S);
	assert_int_equal(core_permit_deadline_ns(&p), 110 * S);
}

static void a_worker_that_catches_up_takes_no_proof_back(void **)
{
	struct core_permit p = permit_at_100(CORE_PERMIT_LEASED), old = p;
	core_permit_prove(&p, 108 * S);
	core_permit_replace(&p, &old);
	assert_int_equal(core_permit_deadline_ns(&p), 118 * S);
	old.lease_ms = 5000;
	old.lease_end_ns = 110 * S;
	core_permit_replace(&p, &old);
	assert_int_equal(core_permit_deadline_ns(&p), 110 * S + S / 2);
}

static void the_guest_of_a_dead_worker_needs_a_lease(void **)
{
	struct core_permit p = {.kind = CORE_PERMIT_ALONE, .lease_ms = 10000};
	core_permit_orphan(&p, 100 * S);
	core_permit_prove(&p, 105 * S);
	assert_int_equal(core_permit_order(&p, false, 114 * S), CORE_GUEST_RUNS);
	assert_int_equal(core_permit_order(&p, false, 115 * S), CORE_GUEST_ENDS);
	p = permit_at_100(CORE_PERMIT_PAUSED);
	core_permit_orphan(&p, 200 * S);
	assert_int_equal(core_permit_order(&p, true, 200 * S), CORE_GUEST_ENDS);
}

static void cut_host1_off(void)
{
	w.host[0].may_pause = true;
	world_cut_ring(&w);
	world_cut_link(&w);
	w.link_net_up = w.host[0].quorate = false;
}

static void a_stall_alone_halts_no_guest(void **)
{
	world_stop_worker(&w, 0, 3 * SIM_LEASE_LONG_MS);
	settle(2 * SIM_LEASE_LONG_MS);
	assert_true(w.host[0].guard.has_guest && !w.host[0].guard.holds);
}

static void a_stall_in_an_outage_pauses_the_guest(void **)
{
	world_stop_worker(&w, 0, 2 * SIM_LEASE_LONG_MS);
	cut_host1_off();
	settle(SIM_LEASE_LONG_MS);
	assert_true(w.host[0].guard.holds && !w.host[0].halted);
	w.link_net_up = true;
	world_mend_ring(&w);
	settle(1000);
	assert_true(w.host[0].guard.holds); /* quorum alone does not resume it */
	settle(SIM_LEASE_LONG_MS + 5000);
	assert_int_equal(w.n.resumed, 1);
	assert_true(w.host[0].guard.has_guest && !w.host[0].guard.holds);
}

static void a_guest_with_a_failed_disk_ends_with_the_lease(void **)
{
	world_event_type(&w, 0, CORE_EVENT_DISK_FAILED);
	settle(2 * SIM_LEASE_LONG_MS);
	assert_true(w.host[0].guard.has_guest);
	cut_host1_off();
	settle(SIM_LEASE_LONG_MS);
	assert_false(w.host[0].guard.has_guest);
}

static void the_destination_of_a_move_needs_a_lease(void **)
{
	assert_int_equal(core_permit_of(&w.host[1].core).kind, CORE_PERMIT_NO_GUEST);
	world_event_type(&w, 0, CORE_EVENT_MOVE);
	settle(100);
	assert_int_equal(core_permit_of(&w.host[1].core).kind, CORE_PERMIT_LEASED);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(ends_with_the_whole_lease),
	    cmocka_unit_test(only_a_guest_that_cannot_go_on_is_ended),
	    cmocka_unit_test(only_an_unbroken_chain_of_proofs_counts),
	    cmocka_unit_test(a_worker_that_catches_up_takes_no_proof_back),
	    cmocka_unit_test(the_guest_of_a_dead_worker_needs_a_lease),
	    STORY(a_stall_alone_halts_no_guest),
	    STORY(a_stall_in_an_outage_pauses_the_guest),
	    STORY(a_guest_with_a_failed_disk_ends_with_the_lease),
	    STORY(the_destination_of_a_move_needs_a_lease),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
