// SPDX-License-Identifier: GPL-2.0-or-later
/* Stories of the lease from the peer: corosync or vmtwind is away, and the primary goes on by its
 * secondary's promise. */
#include "tests/unit/protocol/core/story.h"

/* pcs cluster stop in maintenance mode. */
static void stop_cluster(void)
{
	world_kill_master(&w, 0);
	world_kill_master(&w, 1);
	settle(100);
}

static bool goes_on(void)
{
	unsigned acked = w.acked_count;
	world_guest_write(&w, 0);
	settle(100);
	return w.acked_count == acked + 1;
}

static void no_cluster_for_ten_leases(void **)
{
	unsigned syncs = w.insyncs;
	stop_cluster();
	for (unsigned i = 0; i < 10; i++) {
		settle(SIM_LEASE_LONG_MS);
		assert_true(goes_on());
	}
	assert_int_equal(w.host[0].policy, CORE_POLICY_PAIR);
	assert_int_equal(w.solos, 0);
	assert_int_equal(w.insyncs, syncs);
	world_start_master(&w, 0); /* alone for a while */
	settle(2 * SIM_LEASE_LONG_MS);
	assert_true(goes_on());
	world_start_master(&w, 1);
	settle(3000);
	assert_int_equal(look(0).colour, VT_GREEN);
	assert_int_equal(look(1).show, VT_MIRROR_SECOND);
	assert_int_equal(look(1).colour, VT_GREEN);
	assert_int_equal(w.host[0].core.role, CORE_PRIMARY);
}

static void one_host_without_cluster(void **)
{
	for (unsigned h = 0; h < 2; h++) {
		world_kill_master(&w, h);
		settle(3 * SIM_LEASE_LONG_MS);
		assert_true(goes_on());
		assert_int_equal(w.host[0].policy, CORE_POLICY_PAIR);
		assert_int_equal(w.solos, 0);
		/* it can't take over */
		assert_int_equal(look(1).colour, h == 1 ? VT_ORANGE : VT_GREEN);
		assert_int_equal(look(0).colour, VT_GREEN);
		world_start_master(&w, h);
		settle(100);
		/* not green before the data was compared again */
		assert_int_not_equal(look(h).colour, VT_GREEN);
		settle(3000);
		assert_int_equal(look(0).colour, VT_GREEN);
		assert_int_equal(look(1).colour, VT_GREEN);
		assert_int_equal(w.host[0].core.phase, CORE_INSYNC);
		assert_true(w.host[0].core.certain && w.host[1].core.certain);
		assert_int_equal(w.host[0].core.role, CORE_PRIMARY);
	}
}

/* vmtwind is back, the data was not compared again yet: if the other host died now, writes were
 * held. */
static void not_green_before_it_compares(void **)
{
	world_kill_master(&w, 0);
	settle(100);
	struct core_state back = w.host[0].core;
	assert_true(back.phase == CORE_INSYNC && !back.certain);
	assert_int_equal(core_summarize(&back, w.now).colour, VT_GREEN); /* maintenance */
	back.attached = true;
	back.peer_master = 1;
	assert_int_equal(core_summarize(&back, w.now).colour, VT_ORANGE);
	assert_int_equal(core_summarize(&back, w.now).reason, CORE_REASON_NEEDS_PEER);
}

static void short_break_of_the_link(void **)
{
	unsigned syncs = w.insyncs;
	stop_cluster();
	settle(3 * SIM_LEASE_LONG_MS);
	world_cut_link(&w);
	world_guest_write(&w, 0);
	settle(SIM_LEASE_LONG_MS / 3);
	assert_int_equal(w.host[0].policy, CORE_POLICY_FROZEN);
	w.link_net_up = true;
	settle(500);
	assert_int_equal(w.host[0].policy, CORE_POLICY_PAIR);
	assert_int_equal(w.acked_count, 2);
	assert_int_equal(w.insyncs, syncs);
	settle(3 * SIM_LEASE_LONG_MS);
	assert_true(goes_on());
}

/* Without the primary's corosync the secondary has no quorum either, or doesn't reach its witness:
 * the link stays. */
static void neither_has_quorum(void **)
{
	struct core_event lost = {.type = CORE_EVENT_QUORUM};
	world_kill_master(&w, 0);
	settle(100);
	w.host[1].quorate = false;
	world_event(&w, 1, &lost);
	settle(3 * SIM_LEASE_LONG_MS);
	assert_false(w.host[1].core.certain);
	assert_true(goes_on());
}

/* The primary ends its VM first, the other one goes on alone only then. */
static void link_lost_for_good(void **)
{
	world_kill_master(&w, 0);
	settle(3 * SIM_LEASE_LONG_MS);
	world_cut_link(&w);
	settle(200);
	assert_int_equal(promote(1, 1000), 1);
	while (w.host[0].policy != CORE_POLICY_FAILED) {
		assert_true(w.host[1].core.d.standing == CORE_PAIRED);
		settle(100);
	}
	assert_true(w.host[0].core.vm_down_due);
	assert_true(w.host[1].core.d.standing == CORE_PAIRED);
	settle(SIM_LEASE_LONG_MS / 5);
	assert_int_equal(promote(1, 1000), 0);
	assert_int_equal(w.host[1].policy, CORE_POLICY_SOLO);
}

/* Fencing by waiting waits for the end of leases: the peer's must not be made longer. */
static void no_word_to_who_is_fenced(void **)
{
	struct core_event fence = {.type = CORE_EVENT_FENCE};
	world_kill_master(&w, 0);
	settle(3 * SIM_LEASE_LONG_MS);
	fence.u.fence.known = fence.u.fence.pending = true;
	fence.u.fence.read_ns = w.now;
	fence.u.fence.record = w.host[1].core.fence.record;
	world_event(&w, 1, &fence);
	settle(SIM_LEASE_LONG_MS);
	assert_int_equal(w.host[0].policy, CORE_POLICY_FAILED);
}

static void say(unsigned h, enum core_msg_type type, uint64_t request)
{
	struct core_event e = {.type = CORE_EVENT_LINK_MSG};
	e.u.msg.msg.type = type;
	e.u.msg.msg.pairing = w.host[h].core.pairing;
	e.u.msg.msg.request = request;
	world_event(&w, h, &e);
}

/* As a proof counts from its sending (TRAPS 20). */
static void counts_from_the_asking(void **)
{
	settle(SIM_LEASE_LONG_MS);
	uint64_t asked = w.now - SIM_LEASE_LONG_MS / 2 * VT_NS_PER_MS,
		 lease_end = w.host[0].core.lease_end_ns;
	say(0, CORE_MSG_PROMISE, asked);
	uint64_t end = w.host[0].core.promise_end_ns;
	assert_true(end > asked && end < asked + SIM_LEASE_LONG_MS * VT_NS_PER_MS);
	say(0, CORE_MSG_PROMISE, w.now + VT_NS_PER_MS); /* nobody has asked that */
	assert_true(w.host[0].core.promise_end_ns == end);
	assert_true(w.host[0].core.lease_end_ns == lease_end); /* it is no proof of quorum */
}

/* Whoever holds it still counts on it in the next era. */
static void outlasts_the_era(void **)
{
	say(1, CORE_MSG_ASK, w.now);
	settle(100);
	world_event_type(&w, 0, CORE_EVENT_DEMOTE);
	settle(100);
	assert_int_equal(promote(0, 500), 0);
	assert_true(w.host[0].core.promise_end_ns > w.now);
	world_kill_master(&w, 0);
	world_cut_link(&w);
	settle(100);
	assert_int_equal(promote(1, 1000), 1);
	assert_int_equal(w.host[1].core.d.standing, CORE_PAIRED);
}

/* Whoever was handed the VM is bound no longer, and whoever gave it away counts on nothing. */
static void ends_with_a_hand_over(void **)
{
	say(1, CORE_MSG_ASK, w.now);
	settle(100);
	assert_true(w.host[1].core.promised_until_ns > w.now);
	world_event_type(&w, 0, CORE_EVENT_DEMOTE);
	settle(100);
	assert_int_equal(promote(1, 500), 0);
	assert_int_equal(w.host[0].core.promise_end_ns, 0);
	assert_int_equal(w.host[1].core.promised_until_ns, 0);
}

/* A host whose vmtwind is away may run other VMs: it is not shot for a promise that ends by
 * itself. */
static void nobody_is_fenced_for_a_promise(void **)
{
	say(1, CORE_MSG_ASK, w.now);
	world_kill_master(&w, 0);
	world_cut_link(&w);
	settle(100);
	promote(1, 9000);
	assert_false(w.fence_wanted[0]);
}

/* The end of the worker that was promised to ends the promise. */
static void worker_ends_with_a_promise(void **)
{
	say(0, CORE_MSG_ASK, w.now);
	assert_int_equal(w.host[0].core.promised_until_ns, 0); /* it has the VM itself */
	say(1, CORE_MSG_ASK, w.now);
	assert_true(w.host[1].core.promised_until_ns > w.now + SIM_LEASE_LONG_MS * VT_NS_PER_MS);
	world_kill_worker(&w, 0);
	settle(200);
	assert_int_equal(promote(1, 1000), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    STORY(no_cluster_for_ten_leases),
	    STORY(one_host_without_cluster),
	    STORY(not_green_before_it_compares),
	    STORY(short_break_of_the_link),
	    STORY(neither_has_quorum),
	    STORY(link_lost_for_good),
	    STORY(no_word_to_who_is_fenced),
	    STORY(counts_from_the_asking),
	    STORY(outlasts_the_era),
	    STORY(ends_with_a_hand_over),
	    STORY(nobody_is_fenced_for_a_promise),
	    STORY(worker_ends_with_a_promise),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
