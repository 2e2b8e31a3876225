// SPDX-License-Identifier: GPL-2.0-or-later
/* Stories of forks that the operator's force has begun: each branch is for itself, and both are
 * kept until the operator decides. */
#include "tests/unit/protocol/core/story.h"

#include "tests/sim/op.h"

static void force(unsigned h)
{
	world_event_type(&w, h, CORE_EVENT_FORCE);
	settle(100);
	assert_int_equal(w.host[h].disk.standing, CORE_SOLO);
	assert_true(core_eralog_last(&w.host[h].disk.log)->flags & CORE_ERA_FORCED);
}

/* host1 writes alone while host2 is copied anew, and gets these writes as well. Then the power cut
 * takes them from host1. It never flushed them, so its branch may go on without them. */
static void power_cut_in_one_branch(void **)
{
	world_power_off(&w, 1);
	world_power_on(&w, 1);
	for (unsigned t = 0; t < 80 && w.host[0].core.phase != CORE_SOURCE; t++) {
		world_pass(&w, 100);
		world_settle(&w);
	}
	assert_int_equal(w.host[0].core.phase, CORE_SOURCE);
	for (unsigned i = 0; i < 16; i++) {
		world_guest_write(&w, 0);
		world_settle(&w);
	}
	world_cut_ring(&w);
	world_cut_link(&w);
	world_settle(&w);
	force(1);
	world_power_off(&w, 0);
	world_power_on(&w, 0);
	settle(500);
	assert_false(sim_includes(&w.host[0].cache, &w.host[1].cache));
	assert_int_equal(promote(0, 500), 0);
	assert_int_equal(w.host[0].policy, CORE_POLICY_SOLO);
	assert_null(w.violation);
}

/* A power cut may have taken writes from host2. Those that are left are flushed when it is forced,
 * so the next one takes nothing. */
static void forced_copy_is_flushed(void **)
{
	for (unsigned i = 0; i < 16; i++) {
		world_guest_write(&w, 0);
		world_settle(&w);
	}
	world_power_off(&w, 1);
	world_fence(&w, 0);
	settle(500);
	world_guest_flush(&w, 0);
	world_cut_ring(&w);
	world_cut_link(&w);
	world_power_on(&w, 1);
	force(1);
	struct cells had = w.host[1].cache;
	world_power_off(&w, 1);
	assert_memory_equal(&w.host[1].cache, &had, sizeof had);
	assert_null(w.violation);
}

/* A host that lost a slot of its record does not say any more that it has written alone. */
static void damaged_slot_in_one_branch(void **)
{
	world_power_off(&w, 1);
	world_fence(&w, 0);
	settle(500);
	assert_int_equal(w.host[0].disk.standing, CORE_SOLO);
	world_cut_ring(&w);
	world_power_on(&w, 1);
	force(1);
	world_power_off(&w, 1);
	memset(w.host[1].slot[1 - w.host[1].slot_current], 1, 512);
	world_guest_write(&w, 0);
	world_event_type(&w, 0, CORE_EVENT_DEMOTE);
	world_power_on(&w, 1);
	world_mend_ring(&w);
	settle(5000);
	assert_int_equal(w.host[0].core.verdict, CORE_REASON_DIVERGED);
	assert_int_equal(w.host[1].disk.standing, CORE_OUTDATED);
	force(0);
	assert_int_equal(sim_heal(&w), SIM_FORK);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    STORY(power_cut_in_one_branch),
	    STORY(forced_copy_is_flushed),
	    STORY(damaged_slot_in_one_branch),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
