// SPDX-License-Identifier: GPL-2.0-or-later
/* Stories of the decision core. Going alone: evidence, token, lease. */
#include "protocol/core/advice.h"
#include "tests/unit/protocol/core/story.h"

static void primary_dies_and_is_fenced(void **)
{
	world_power_off(&w, 0);
	settle(500);
	/* gone is not dead: without a fence record the promotion is not granted */
	assert_int_equal(promote(1, 9000), -EAGAIN);
	assert_int_equal(w.host[1].core.d.standing, CORE_PAIRED);
	world_fence(&w, 1);
	assert_int_equal(promote(1, 300), 0);
	assert_int_equal(look(1).show, VT_MIRROR_ALONE);
	world_power_on(&w, 0);
	settle(3000);
	assert_int_equal(look(0).show, VT_MIRROR_SECOND);
	assert_int_equal(look(0).colour, VT_GREEN);
}

/* The host is a member again, without a worker, when the fencer tells of its reboot. */
static void boots_before_its_fencing_is_told(unsigned h)
{
	world_power_off(&w, h);
	settle(500);
	world_power_on(&w, h);
	world_kill_worker(&w, h);
	settle(500);
	assert_true(w.host[1 - h].core.peer_member);
	assert_false(core_gate_is_open(&w.host[1 - h].core));
	w.host[1 - h].fence_record_of_peer = ++w.serial;
	world_tell_fence(&w, 1 - h);
}

static void fenced_primary_is_back_early(void **)
{
	boots_before_its_fencing_is_told(0);
	assert_int_equal(promote(1, CORE_HEAR_MS + 300), 0);
	world_start_worker(&w, 0);
	settle(3000);
	assert_int_equal(look(0).colour, VT_GREEN);
}

static void fenced_secondary_is_back_early(void **)
{
	boots_before_its_fencing_is_told(1);
	settle(300);
	assert_int_equal(w.host[0].core.policy, CORE_POLICY_SOLO);
}

/* Only its vmtwind was restarted, so the fencer is wrong. */
static void fenced_worker_that_is_heard_lives(void **)
{
	const struct core_state *s = &w.host[1].core;
	world_cut_ring(&w);
	settle(500);
	world_kill_master(&w, 0);
	w.fence_wanted[0] = true; /* so they do not pair yet */
	w.host[1].fence_record_of_peer = ++w.serial;
	world_mend_ring(&w);
	settle(500);
	assert_false(core_gate_is_open(s)); /* a member without vmtwind may have its worker */
	world_start_master(&w, 0);
	settle(500);
	assert_true(s->peer_member && core_gate_is_open(s));
	struct core_event hello = {.type = CORE_EVENT_MSG, .u.msg.sender = s->peer_master};
	hello.u.msg.msg.type = CORE_MSG_HELLO;
	hello.u.msg.msg.u.hello.incarnation = s->pair_incarnation;
	world_event(&w, 1, &hello);
	assert_false(core_gate_is_open(s));
}

/* The fencing record that was there before the pairing proves nothing (TRAPS 7). */
static void old_fence_record_is_no_evidence(void **)
{
	world_power_off(&w, 0);
	world_fence(&w, 1);
	world_power_on(&w, 0);
	settle(3000);
	assert_int_equal(w.host[1].core.phase, CORE_INSYNC);
	world_power_off(&w, 0);
	assert_int_equal(promote(1, 9000), -EAGAIN);
}

static void secondary_dies_primary_freezes_until_fenced(void **)
{
	world_power_off(&w, 1);
	settle(3000);
	assert_int_equal(w.host[0].core.policy, CORE_POLICY_FROZEN);
	world_fence(&w, 0);
	settle(300);
	assert_int_equal(w.host[0].core.policy, CORE_POLICY_SOLO);
}

static void no_quorum_ends_with_the_lease(void **)
{
	world_cut_ring(&w);
	world_cut_link(&w);
	w.host[0].quorate = false;
	struct core_event e = {.type = CORE_EVENT_QUORUM};
	world_event(&w, 0, &e);
	settle(15000);
	assert_int_equal(w.host[0].core.policy, CORE_POLICY_FROZEN); /* held, not failed */
	assert_true(w.host[0].core.certain);
	/* the longer lease of the two; by its end the VM is down */
	settle(SIM_LEASE_LONG_MS - 15000 - 2500);
	assert_int_equal(w.host[0].core.policy, CORE_POLICY_FAILED);
	assert_false(w.host[0].core.certain);
	assert_int_equal(look(0).show, VT_MIRROR_PRIM); /* not ALONE: it does not go on */
	assert_int_equal(look(0).reason, CORE_REASON_LEASE_END);
	assert_int_equal(look(0).score, -1);
}

/* A proof counts from its sending (TRAPS 20). */
static void old_proof_does_not_renew(void **)
{
	uint64_t end = w.host[0].core.lease_end_ns;
	struct core_event e = {.type = CORE_EVENT_PROOF};
	e.u.sent_ns = w.now - 5000 * VT_NS_PER_MS;
	w.now += 1000 * VT_NS_PER_MS;
	world_event(&w, 0, &e);
	assert_true(w.host[0].core.lease_end_ns == end);
}

/* Both hosts' files name a shorter lease than before: it binds from the pairing on. */
static void shorter_lease_binds_at_once(void **)
{
	for (unsigned h = 0; h < 2; h++)
		world_kill_worker(&w, h);
	for (unsigned h = 0; h < 2; h++) {
		w.host[h].disk.lease_ms = 600000;
		world_start_worker(&w, h);
	}
	settle(4000);
	assert_int_equal(promote(0, 500), 0);
	assert_true(w.host[0].core.lease_end_ns <=
		    w.now + SIM_LEASE_LONG_MS * 9 / 10 * VT_NS_PER_MS);
	world_cut_ring(&w);
	world_cut_link(&w);
	w.host[0].quorate = false;
	struct core_event e = {.type = CORE_EVENT_QUORUM};
	world_event(&w, 0, &e);
	settle(SIM_LEASE_LONG_MS + 2000);
	assert_int_equal(w.host[0].core.policy, CORE_POLICY_FAILED);
	assert_false(w.host[0].core.certain);
}

static void restarted_daemon_is_uncertain(void **)
{
	world_power_off(&w, 0);
	world_kill_worker(&w, 1);
	world_start_worker(&w, 1);
	world_fence(&w, 1);
	settle(300);
	assert_int_equal(look(1).score, -1);
	assert_int_equal(promote(1, 9000), -EAGAIN);
	assert_int_equal(w.host[1].disk.standing, CORE_PAIRED);
}

/* A fencing that "succeeded" while its victim is still a member proves nothing. */
static void fenced_member_is_not_dead(void **)
{
	world_cut_link(&w);
	w.host[1].fence_record_of_peer = 999;
	world_tell_fence(&w, 1);
	assert_int_equal(promote(1, 1000), 1); /* not answered yet: waiting */
	assert_int_equal(w.host[1].core.role, CORE_SECONDARY);
	assert_true(w.host[1].core.d.standing != CORE_SOLO);
}

/* The group tells that the peer's node is gone; with a quorum device the loss of quorum is told
 * seconds later. A host that is isolated itself must not have the side shot that goes on. */
static void isolated_host_has_nobody_shot(void **)
{
	struct core_event gone = {.type = CORE_EVENT_GROUP}, quorum = {.type = CORE_EVENT_QUORUM};
	gone.u.group.member = w.host[1].master_id;
	gone.u.group.how = CORE_LEFT_NODEDOWN;
	world_cut_link(&w);
	world_event(&w, 0, &gone);
	settle(12000);
	assert_false(w.fence_wanted[1]);
	assert_int_equal(w.host[0].core.policy, CORE_POLICY_FROZEN);
	/* The quorum service says that it is still a member: its daemon hangs. */
	quorum.u.quorum.quorate = quorum.u.quorum.peer_member = true;
	world_event(&w, 0, &quorum);
	settle(300);
	assert_true(w.fence_wanted[1]);
}

/* The primary's vmtwind is restarted, which costs the token, and the link is gone as well: the
 * peer, asked, steps back. */
static void no_token_and_no_link_but_a_peer(void **)
{
	world_kill_master(&w, 0);
	world_cut_link(&w);
	settle(1000);
	world_start_master(&w, 0);
	settle(5000);
	assert_int_equal(w.host[0].core.policy, CORE_POLICY_SOLO);
	assert_int_equal(w.host[1].disk.standing, CORE_OUTDATED);
	w.link_net_up = true;
	settle(3000);
	assert_int_equal(w.host[0].core.policy, CORE_POLICY_PAIR);
}

/* Falsely fenced without quorum, and the ring mended before the lease is over: the other may have
 * gone alone. That its worker ends before it is heard of is no evidence then. */
static void end_after_a_split_proves_nothing(void **)
{
	struct core_event gone = {.type = CORE_EVENT_GROUP}, back = {.type = CORE_EVENT_GROUP},
			  down = {.type = CORE_EVENT_UNIT_DOWN};
	gone.u.group.member = back.u.group.member = w.host[1].master_id;
	gone.u.group.how = CORE_LEFT_NODEDOWN;
	back.u.group.how = CORE_JOINED;
	down.u.incarnation = w.host[1].core.config.incarnation;
	world_cut_link(&w);
	world_event(&w, 0, &gone);
	world_event(&w, 0, &back);
	world_event(&w, 0, &down);
	for (int i = 0; i < 20; i++) {
		world_pass(&w, 100);
		hear_all(0);
	}
	assert_int_equal(w.host[0].disk.standing, CORE_PAIRED);
	assert_int_equal(w.host[0].policy, CORE_POLICY_FROZEN);
}

/* A proof that was under way when quorum went proves nothing: silence, and late words, are not
 * quorum (TRAPS 15). */
static void proof_without_quorum_is_none(void **)
{
	struct core_event proof = {.type = CORE_EVENT_PROOF}, lost = {.type = CORE_EVENT_QUORUM};
	uint64_t end = w.host[0].core.lease_end_ns;
	w.now += 1000 * VT_NS_PER_MS;
	proof.u.sent_ns = w.now;
	world_event(&w, 0, &lost);
	world_event(&w, 0, &proof);
	assert_true(w.host[0].core.lease_end_ns == end);
	lost.u.quorum.quorate = lost.u.quorum.peer_member = true;
	world_event(&w, 0, &lost);
	world_event(&w, 0, &proof);
	assert_true(w.host[0].core.lease_end_ns > end);
}

/* Only large packets are lost: the link comes back each time, and no held write ever gets
 * through. */
static void link_that_carries_no_writes(void **)
{
	w.loses_large = true;
	world_guest_write(&w, 0);
	settle(SIM_LINK_TIMEOUT_MS + 1000); /* broken once, and back */
	assert_int_equal(w.host[0].core.phase, CORE_INSYNC);
	assert_int_equal(w.acked_count, 1);
	assert_int_equal(look(0).colour, VT_ORANGE);
	assert_int_equal(look(0).reason, CORE_REASON_LINK_USELESS);
	settle(SIM_LINK_TIMEOUT_MS + 1000);
	assert_int_equal(w.acked_count, 2);
	assert_int_equal(w.host[0].core.d.standing, CORE_SOLO);
	assert_int_equal(w.host[1].core.d.standing == CORE_PAIRED, false);
	assert_false(w.fence_wanted[1]);
	w.loses_large = false;
	settle(3000);
	assert_int_equal(look(1).colour, VT_GREEN);
}

/* What was held has arrived: the next loss begins a count of its own. */
static void link_that_comes_back_is_waited_for(void **)
{
	for (unsigned i = 0; i < 5; i++) {
		world_cut_link(&w);
		settle(1000);
		w.link_net_up = true;
		world_guest_write(&w, 0);
		settle(300);
		assert_int_equal(look(0).colour, VT_GREEN);
	}
	assert_int_equal(w.host[0].core.d.standing, CORE_PAIRED);
}

/* The core of host1 waits for its disk. */
static void flush_begins(void)
{
	struct host *me = &w.host[0];
	memset(&me->acts, 0, sizeof me->acts);
	me->acts.count = 1;
	me->acts.action[0].type = CORE_ACTION_FLUSH;
	me->act_at = 0;
	me->waiting = true;
}

static void flush_goes_on(unsigned ms)
{
	for (unsigned t = 0; t < ms; t += 500) {
		world_pass(&w, 500);
		hear_all(0);
		hear_all(1);
	}
}

/* A slow disk is no loss of quorum: proofs do not wait for it. */
static void flush_longer_than_the_lease(void **)
{
	flush_begins();
	flush_goes_on(SIM_LEASE_LONG_MS * 12 / 10);
	assert_true(w.host[0].waiting);
	assert_true(world_disk_done(&w, 0));
	settle(1000);
	assert_int_equal(w.host[0].core.policy, CORE_POLICY_PAIR);
	assert_true(w.host[0].core.certain);
	assert_false(w.host[0].core.vm_down_due);
}

/* In a gap the other host may have gone alone: proofs after it do not bring the lease back (S6). */
static void flush_with_a_gap_in_the_proofs(void **)
{
	flush_begins();
	flush_goes_on(2000);
	w.host[0].quorate = false; /* nobody says so: only the proofs stay away */
	flush_goes_on(SIM_LEASE_LONG_MS);
	w.host[0].quorate = true;
	flush_goes_on(2000);
	assert_true(world_disk_done(&w, 0));
	assert_int_equal(w.host[0].core.policy, CORE_POLICY_FAILED);
	assert_true(w.host[0].core.vm_down_due);
}

/* The loss of quorum waits for the disk: what comes after it, late, must not be counted before. */
static void proof_behind_a_loss_of_quorum(void **)
{
	struct core_event lost = {.type = CORE_EVENT_QUORUM}, proof = {.type = CORE_EVENT_PROOF};
	uint64_t end = w.host[0].core.lease_end_ns;
	flush_begins();
	world_event(&w, 0, &lost);
	w.now += 1000 * VT_NS_PER_MS;
	proof.u.sent_ns = w.now;
	world_event(&w, 0, &proof);
	assert_true(w.host[0].core.lease_end_ns == end);
	assert_true(world_disk_done(&w, 0));
	assert_true(w.host[0].core.lease_end_ns == end);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    STORY(primary_dies_and_is_fenced),
	    STORY(fenced_primary_is_back_early),
	    STORY(fenced_secondary_is_back_early),
	    STORY(fenced_worker_that_is_heard_lives),
	    STORY(old_fence_record_is_no_evidence),
	    STORY(secondary_dies_primary_freezes_until_fenced),
	    STORY(no_quorum_ends_with_the_lease),
	    STORY(old_proof_does_not_renew),
	    STORY(shorter_lease_binds_at_once),
	    STORY(restarted_daemon_is_uncertain),
	    STORY(fenced_member_is_not_dead),
	    STORY(isolated_host_has_nobody_shot),
	    STORY(no_token_and_no_link_but_a_peer),
	    STORY(end_after_a_split_proves_nothing),
	    STORY(proof_without_quorum_is_none),
	    STORY(flush_longer_than_the_lease),
	    STORY(flush_with_a_gap_in_the_proofs),
	    STORY(proof_behind_a_loss_of_quorum),
	    STORY(link_that_carries_no_writes),
	    STORY(link_that_comes_back_is_waited_for),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
