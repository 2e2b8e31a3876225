// SPDX-License-Identifier: GPL-2.0-or-later
/* Stories of the decision core. Async: whose tail may have been left behind. */
#include "tests/unit/protocol/core/story.h"

#include "protocol/core/advice.h"
#include "protocol/core/internal.h"

static int async_pair(void **)
{
	world_init(&w, 42, NULL);
	for (unsigned h = 0; h < 2; h++) {
		w.host[h].mode = VT_ASYNC;
		world_kill_worker(&w, h);
		world_start_worker(&w, h);
	}
	settle(4000);
	assert_int_equal(promote(0, 500), 0);
	assert_int_equal(look(0).show, VT_MIRROR_PRIM);
	assert_int_equal(look(1).show, VT_MIRROR_SECOND);
	return 0;
}

static bool tail_marked(unsigned h)
{
	return core_eralog_last(&w.host[h].disk.log)->flags & CORE_ERA_TAIL;
}

/* Within the lag bound writes go on while the link is away. */
static void lost_link_holds_nothing(void **)
{
	world_cut_link(&w);
	world_settle(&w);
	assert_int_equal(w.host[0].core.phase, CORE_LOST);
	assert_int_equal(w.host[0].policy, CORE_POLICY_PAIR);
	assert_int_equal(look(0).colour, VT_ORANGE);
	assert_int_equal(look(0).reason, CORE_REASON_NOT_CONNECTED);
}

/* Beyond the bound writes wait under the policy PAIR. The VM that is to be ended by force must not
 * hang in them (TRAPS 19). */
static void lost_link_fails_writes_on_request(void **)
{
	world_cut_link(&w);
	world_settle(&w);
	for (unsigned i = 0; i < SIM_AHEAD + 1; i++)
		world_guest_write(&w, 0);
	assert_int_equal(w.host[0].req_count, 1);
	world_event_type(&w, 0, CORE_EVENT_FAIL_HELD);
	assert_int_equal(w.host[0].policy, CORE_POLICY_FAILED);
	assert_int_equal(w.host[0].req_count, 0);
}

/* Without a token: the other host may go on alone at once, by the end of this one's vmtwind. */
static void lost_link_holds_writes_of_the_uncertain(void **)
{
	world_kill_master(&w, 0);
	world_settle(&w);
	world_cut_link(&w);
	world_settle(&w);
	assert_int_equal(w.host[0].policy, CORE_POLICY_FROZEN);
}

/* The writer dies: what it had acknowledged and not sent is not here, and the log says so. Back
 * again, it is resynchronised: its tail is not what the unit goes on with. */
static void tail_of_a_dead_writer_is_marked(void **)
{
	world_power_off(&w, 0);
	world_fence(&w, 1);
	settle(300);
	assert_int_equal(promote(1, 300), 0);
	assert_true(tail_marked(1));
	world_power_on(&w, 0);
	settle(3000);
	assert_int_equal(look(0).show, VT_MIRROR_SECOND);
	assert_int_equal(look(0).colour, VT_GREEN);
}

/* The other way round nothing can be missing: the writer has it all. */
static void writer_that_goes_on_leaves_no_tail(void **)
{
	world_power_off(&w, 1);
	world_fence(&w, 0);
	settle(3000);
	assert_int_equal(w.host[0].disk.standing, CORE_SOLO);
	assert_false(tail_marked(0));
}

/* What the receiver had not flushed outlasts its worker, but not its host. */
static void receivers_cache_ends_with_its_boot(void **)
{
	world_kill_worker(&w, 1);
	world_start_worker(&w, 1);
	assert_true(mode_ahead(&w.host[1].core));
	assert_true(cache_survived(&w.host[1].core));
	world_power_off(&w, 1);
	world_power_on(&w, 1);
	assert_true(mode_ahead(&w.host[1].core));
	assert_false(cache_survived(&w.host[1].core));
}

static void stop(unsigned h)
{
	world_event_type(&w, h, CORE_EVENT_STOP);
	settle(4000);
	assert_false(w.host[h].worker);
}

static void clean_leave_leaves_no_tail(void **)
{
	stop(0);
	assert_int_equal(w.host[0].disk.standing, CORE_OUTDATED);
	assert_int_equal(w.host[1].disk.standing, CORE_SOLO);
	assert_false(tail_marked(1));
}

/* A write is acknowledged and not sent, the drain is given up: the frames go nowhere, which nobody
 * has noticed yet. */
static void leave_a_tail(enum core_event_type request)
{
	w.blocked[1] = true;
	world_guest_write(&w, 0);
	assert_int_equal(w.host[0].early_count, 1); /* its guest was told */
	world_event_type(&w, 0, request);
	for (unsigned t = 0; t < 450 && w.host[0].worker && w.host[0].core.role != CORE_SECONDARY;
	     t++) {
		w.host[0].link_silent_ms = w.host[1].link_silent_ms = 0;
		world_pass(&w, 100);
		world_settle(&w);
	}
}

/* This host does not call itself complete by leaving. Its end is evidence all the same. */
static void unsent_tail_makes_no_clean_leave(void **)
{
	leave_a_tail(CORE_EVENT_STOP);
	assert_false(w.host[0].worker);
	assert_int_equal(w.host[0].disk.standing, CORE_PAIRED);
	w.blocked[1] = false;
	struct core_event e = {.type = CORE_EVENT_UNIT_DOWN};
	e.u.incarnation = w.host[0].core.config.incarnation;
	world_event(&w, 1, &e);
	settle(300);
	assert_int_equal(promote(1, 300), 0);
	assert_true(tail_marked(1));
}

/* Nor does it hand over: it pairs anew, and as the last writer brings over what it still owes. */
static void unsent_tail_is_brought_over(void **)
{
	leave_a_tail(CORE_EVENT_DEMOTE);
	assert_int_equal(w.host[0].core.role, CORE_SECONDARY);
	assert_memory_not_equal(&w.host[0].cache, &w.host[1].cache, sizeof w.host[0].cache);
	w.blocked[1] = false;
	settle(9000); /* the other one notices by silence */
	assert_int_equal(w.host[0].core.phase, CORE_INSYNC);
	assert_memory_equal(&w.host[0].cache, &w.host[1].cache, sizeof w.host[0].cache);
}

/* The link is away for a moment while the VM is moved: what it owes is brought over after that. */
static void demotion_waits_for_the_link(void **)
{
	world_cut_link(&w);
	world_settle(&w);
	world_guest_write(&w, 0);
	assert_int_equal(w.host[0].early_count, 1);
	world_event_type(&w, 0, CORE_EVENT_DEMOTE);
	settle(2000);
	assert_int_equal(w.host[0].core.role, CORE_DEMOTING);
	assert_int_equal(w.host[0].early_count, 1);
	w.link_net_up = true;
	settle(2000);
	assert_int_equal(w.host[0].core.role, CORE_SECONDARY);
	assert_memory_equal(&w.host[0].cache, &w.host[1].cache, sizeof w.host[0].cache);
	assert_int_equal(promote(1, 500), 0);
	assert_false(tail_marked(1));
}

/* Nobody is there who could confirm anything. */
static void demotion_waits_for_no_dead_host(void **)
{
	w.blocked[1] = true;
	world_guest_write(&w, 0);
	world_event_type(&w, 0, CORE_EVENT_DEMOTE);
	settle(300);
	assert_int_equal(w.host[0].core.role, CORE_DEMOTING);
	world_power_off(&w, 1);
	settle(300);
	assert_int_equal(w.host[0].core.role, CORE_SECONDARY);
	assert_int_equal(w.host[0].disk.standing, CORE_PAIRED);
}

/* Its tail is overwritten: a host that stepped back with one is the target, and the new era says
 * so. */
static void tail_that_is_overwritten_is_marked(void **)
{
	leave_a_tail(CORE_EVENT_DEMOTE);
	ask_to_outdate(0, w.host[0].core.pairing);
	assert_int_equal(w.host[0].disk.standing, CORE_OUTDATED);
	w.blocked[1] = false;
	world_kill_worker(&w, 1); /* before it heard of that */
	world_start_worker(&w, 1);
	settle(4000);
	assert_int_equal(w.host[1].core.phase, CORE_INSYNC);
	const struct core_eralog *log = &w.host[1].disk.log;
	assert_int_equal(log->era[log->count - 2].writer, 1);
	assert_true(log->era[log->count - 2].flags & CORE_ERA_TAIL);
}

static void forced_era_marks_the_tail(void **)
{
	world_power_off(&w, 0);
	settle(300);
	assert_int_equal(core_advise(&w.host[1].core, w.now).loss, CORE_LOSS_TAIL);
	world_power_off(&w, 1);
	world_power_on(&w, 1);
	settle(300);
	assert_int_equal(core_advise(&w.host[1].core, w.now).loss, CORE_LOSS_TAIL_OR_MORE);
	world_event_type(&w, 1, CORE_EVENT_FORCE);
	assert_int_equal(core_eralog_last(&w.host[1].disk.log)->flags,
			 CORE_ERA_FORCED | CORE_ERA_TAIL);
}

/* It steps back when asked through the group; what the broken link still owes has not come by
 * that. */
static void consent_says_nothing_of_the_tail(void **)
{
	world_event_type(&w, 0, CORE_EVENT_DEMOTE);
	settle(500);
	assert_int_equal(w.host[0].core.role, CORE_SECONDARY);
	world_cut_link(&w);
	world_event_type(&w, 1, CORE_EVENT_PROMOTE);
	settle(4000);
	assert_int_equal(w.host[0].disk.standing, CORE_OUTDATED);
	assert_int_equal(w.host[1].disk.standing, CORE_SOLO);
	assert_true(tail_marked(1));
}

static void edit(unsigned h, enum vt_mode mode)
{
	struct core_event e = {.type = CORE_EVENT_MODE, .u.mode = mode};
	w.host[h].mode = mode;
	world_event(&w, h, &e);
	settle(1000);
}

static void expect_mode(enum vt_mode mode)
{
	for (unsigned h = 0; h < 2; h++) {
		assert_int_equal(w.host[h].core.pair_mode, mode);
		assert_int_equal(sim_disk_ahead(&w.host[h]), mode == VT_ASYNC);
	}
	assert_int_equal(core_may_lack(&w.host[1].core), mode == VT_ASYNC);
	assert_false(core_may_lack(&w.host[0].core)); /* it wrote last */
	assert_int_equal(w.host[0].ahead, core_lags(mode) ? mode : VT_SYNC);
	assert_int_equal(w.host[1].semi, mode == VT_SEMI);
}

/* While the VM runs. A release that does not know the mode is like a file with sync. */
static void stricter_file_counts(void **)
{
	uint64_t pairing = w.host[0].core.pairing;
	expect_mode(VT_ASYNC);
	for (unsigned h = 0; h < 2; h++) {
		edit(h, VT_SEMI);
		expect_mode(VT_SEMI);
		edit(h, VT_SYNC);
		expect_mode(VT_SYNC);
		edit(h, VT_ASYNC);
		expect_mode(VT_ASYNC);
	}
	assert_int_equal(w.host[0].core.pairing, pairing);
	assert_int_equal(w.host[0].core.phase, CORE_INSYNC);
}

/* The other host's disk would say that it has everything. */
static void ends_when_all_is_there(void **)
{
	for (unsigned h = 0; h < 2; h++) {
		w.blocked[1] = true;
		world_guest_write(&w, 0);
		assert_int_equal(w.host[0].early_count, 1);
		edit(h, VT_SYNC);
		assert_true(sim_disk_ahead(&w.host[1]));
		assert_false(w.host[0].ahead); /* no more of it */
		assert_false(w.host[0].core.mode_open);
		w.blocked[1] = false;
		settle(9000);
		expect_mode(VT_SYNC);
		assert_int_equal(w.host[0].early_count, 0);
		edit(h, VT_ASYNC);
	}
	expect_mode(VT_ASYNC);
}

/* The file was changed back before the other host was asked, and the link was away. */
static void goes_on_after_all(void **)
{
	w.blocked[1] = true;
	world_guest_write(&w, 0);
	edit(0, VT_SYNC);
	assert_false(w.host[0].ahead);
	world_cut_link(&w);
	world_settle(&w);
	edit(0, VT_ASYNC);
	w.blocked[1] = false;
	w.link_net_up = true;
	settle(1000);
	assert_int_equal(w.host[0].core.phase, CORE_INSYNC);
	expect_mode(VT_ASYNC);
}

/* Its disk says so first, and the writer loses power. Until then both had everything. */
static void begins_there(void **)
{
	edit(0, VT_SYNC);
	world_guest_write(&w, 0);
	world_settle(&w);
	unsigned write = w.next_write - 1;
	struct core_event e = {.type = CORE_EVENT_MODE, .u.mode = VT_ASYNC};
	w.host[0].mode = VT_ASYNC;
	world_event(&w, 0, &e);
	while (world_deliver_link(&w, 1))
		;
	assert_true(sim_disk_ahead(&w.host[1]));
	assert_false(sim_disk_ahead(&w.host[0]));
	world_power_off(&w, 0);
	lose_all(0);
	world_power_on(&w, 0);
	settle(9000);
	assert_int_equal(w.host[0].core.phase, CORE_INSYNC);
	assert_true(sim_has(&w.host[0].cache, write));
}

/* The other host's file has ended the mode, and its disk says so. The link breaks before this host
 * hears of that. */
static void end_was_not_heard(void **)
{
	struct core_event e = {.type = CORE_EVENT_MODE, .u.mode = VT_SYNC};
	w.host[1].mode = VT_SYNC;
	world_event(&w, 1, &e);
	for (unsigned i = 0; i < 20 && sim_disk_ahead(&w.host[1]); i++) {
		while (world_deliver_link(&w, 0))
			;
		world_pass(&w, 100);
		while (world_deliver_link(&w, 1))
			;
	}
	assert_false(sim_disk_ahead(&w.host[1]));
	assert_true(w.host[0].core.mode_open);
	world_cut_link(&w);
	world_settle(&w);
	w.link_net_up = true;
	settle(1000);
	assert_int_equal(w.host[0].core.phase, CORE_INSYNC);
	expect_mode(VT_SYNC);
}

/* A flush before it leaves would wait for the writes that go on coming. */
static void stops_under_load(void **)
{
	world_event_type(&w, 1, CORE_EVENT_STOP);
	assert_int_equal(actions_of(1, CORE_ACTION_CPG_SEND), 1);
	assert_int_equal(actions_of(1, CORE_ACTION_FLUSH), 0);
	settle(1000);
	assert_int_equal(w.host[1].disk.standing, CORE_OUTDATED);
}

/* What both hosts had is not lost because the mode has changed since. */
static void begins_flushed(void **)
{
	edit(0, VT_SYNC);
	world_guest_write(&w, 0);
	world_settle(&w);
	unsigned write = w.next_write - 1;
	edit(0, VT_ASYNC);
	expect_mode(VT_ASYNC);
	assert_true(sim_has(&w.host[0].durable, write));
}

/* The VM has moved here. What it wrote there was in this host's cache only. */
static void new_writer_has_flushed(void **)
{
	world_guest_write(&w, 0);
	world_settle(&w);
	unsigned write = w.next_write - 1;
	world_event_type(&w, 0, CORE_EVENT_DEMOTE);
	settle(500);
	assert_int_equal(promote(1, 500), 0);
	assert_true(sim_has(&w.host[1].durable, write));
}

/* Nobody has gone on: what was flushed here is the newest, though the page cache is gone. */
static void flushed_tail_survives_a_power_cut(void **)
{
	w.blocked[1] = true;
	world_guest_write(&w, 0);
	world_guest_flush(&w, 0);
	assert_int_equal(w.host[0].early_count, 2);
	unsigned write = w.next_write - 1;
	world_power_off(&w, 0);
	w.blocked[1] = false;
	world_power_on(&w, 0);
	settle(9000);
	assert_int_equal(w.host[1].core.phase, CORE_INSYNC);
	assert_true(sim_has(&w.host[1].cache, write));
	assert_false(tail_marked(0));
}

/* The other host may have gone alone since; no event has told this one yet. */
static void slept_through_its_lease(void **)
{
	world_cut_link(&w);
	world_settle(&w);
	assert_int_equal(w.host[0].policy, CORE_POLICY_PAIR);
	world_guest_write(&w, 0);
	assert_int_equal(w.host[0].early_count, 1);
	w.now = w.now + SIM_LEASE_LONG_MS * VT_NS_PER_MS;
	world_guest_write(&w, 0);
	assert_int_equal(w.host[0].early_count, 1);
	assert_int_equal(w.host[0].req_count, 1);
}

static void flush_needs_both_files_and_marks_nothing(void **)
{
	edit(0, VT_FLUSH);
	expect_mode(VT_SYNC);
	edit(1, VT_FLUSH);
	expect_mode(VT_FLUSH);
	edit(0, VT_SEMI);
	expect_mode(VT_SYNC);
	edit(0, VT_FLUSH);
	world_power_off(&w, 0);
	world_fence(&w, 1);
	settle(300);
	assert_int_equal(promote(1, 300), 0);
	assert_false(tail_marked(1));
}

static void demotion_waits_in_mode_flush_too(void **state)
{
	edit(0, VT_FLUSH);
	edit(1, VT_FLUSH);
	world_guest_write(&w, 0); /* the first one stands for NVRAM, and would be held */
	world_settle(&w);
	demotion_waits_for_the_link(state);
}

int main(void)
{
#define ASYNC(f) cmocka_unit_test_setup(f, async_pair)
	const struct CMUnitTest tests[] = {
	    ASYNC(lost_link_holds_nothing),
	    ASYNC(lost_link_holds_writes_of_the_uncertain),
	    ASYNC(lost_link_fails_writes_on_request),
	    ASYNC(tail_of_a_dead_writer_is_marked),
	    ASYNC(writer_that_goes_on_leaves_no_tail),
	    ASYNC(receivers_cache_ends_with_its_boot),
	    ASYNC(clean_leave_leaves_no_tail),
	    ASYNC(unsent_tail_makes_no_clean_leave),
	    ASYNC(unsent_tail_is_brought_over),
	    ASYNC(demotion_waits_for_the_link),
	    ASYNC(demotion_waits_for_no_dead_host),
	    ASYNC(tail_that_is_overwritten_is_marked),
	    ASYNC(forced_era_marks_the_tail),
	    ASYNC(consent_says_nothing_of_the_tail),
	    ASYNC(stricter_file_counts),
	    ASYNC(ends_when_all_is_there),
	    ASYNC(flushed_tail_survives_a_power_cut),
	    ASYNC(slept_through_its_lease),
	    ASYNC(goes_on_after_all),
	    ASYNC(begins_there),
	    ASYNC(end_was_not_heard),
	    ASYNC(begins_flushed),
	    ASYNC(new_writer_has_flushed),
	    ASYNC(stops_under_load),
	    ASYNC(demotion_waits_in_mode_flush_too),
	    ASYNC(flush_needs_both_files_and_marks_nothing),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
