// SPDX-License-Identifier: GPL-2.0-or-later
/* Stories of the decision core. When a resync goes by the maps of changes, and when it must not. */
#include "tests/unit/protocol/core/story.h"

static void start(unsigned h, bool keeps_maps)
{
	w.keeps_maps = keeps_maps;
	world_start_worker(&w, h);
}

static void restart(unsigned h, bool keeps_maps)
{
	world_kill_worker(&w, h);
	start(h, keeps_maps);
}

/* Both keep maps and, as targets, what they overwrite; host1 as primary in sync with host2. */
static int pair_with_maps(void **)
{
	world_init(&w, 42, NULL);
	w.keeps_undo = true;
	for (unsigned h = 0; h < 2; h++)
		restart(h, true);
	settle(4000);
	assert_int_equal(promote(0, 500), 0);
	assert_int_equal(look(1).show, VT_MIRROR_SECOND);
	assert_true(w.host[0].disk.map_base && w.host[0].disk.map_base == w.host[1].disk.map_base);
	return 0;
}

static void until_target(unsigned h)
{
	for (unsigned t = 0; t < 80 && w.host[h].core.phase != CORE_TARGET; t++) {
		world_pass(&w, 100);
		world_settle(&w);
	}
	assert_int_equal(w.host[h].core.phase, CORE_TARGET);
}

/* As its agent does it: nothing is lost, and its map's file counts. */
static void stop(unsigned h)
{
	world_event_type(&w, h, CORE_EVENT_STOP);
	settle(500);
	assert_false(w.host[h].worker);
}

static int place_of(unsigned h, enum core_action_type type)
{
	for (unsigned i = 0; i < w.host[h].acts.count; i++)
		if (w.host[h].acts.action[i].type == type)
			return (int)i;
	return -1;
}

/* ---- a resync by maps ---- */

/* Both begin anew to name what differs, from the same moment, before anything is overwritten. The
 * step that begins the resync is the last one on each. */
static void check_new_base(uint64_t base)
{
	const struct core_durable *said[2];
	for (unsigned h = 0; h < 2; h++) {
		int record = place_of(h, CORE_ACTION_PERSIST);
		assert_true(record >= 0);
		assert_true(place_of(h, h ? CORE_ACTION_TARGET_START : CORE_ACTION_SOURCE_START) >
			    record);
		said[h] = &w.host[h].acts.action[record].u.durable;
	}
	assert_int_equal(w.host[1].core.scope, CORE_SCOPE_MAPS);
	assert_true(said[1]->map_base && said[1]->map_base != base);
	assert_true(said[0]->map_base == said[1]->map_base);
	assert_int_equal(said[1]->standing, CORE_SYNCING);
	assert_int_equal(said[0]->standing, CORE_SOLO);
}

static void check_in_sync(void)
{
	settle(2000);
	assert_int_equal(w.host[1].core.phase, CORE_INSYNC);
	assert_memory_equal(&w.host[0].cache, &w.host[1].cache, sizeof w.host[0].cache);
}

static void resync_goes_by_maps(void **)
{
	uint64_t base = w.host[1].disk.map_base;
	stop(1);
	assert_int_equal(w.host[0].disk.standing, CORE_SOLO);
	assert_true(w.host[0].disk.map_base == base);
	world_guest_write(&w, 0);
	start(1, true);
	until_target(1);
	check_new_base(base);
	check_in_sync();
}

/* The source was not alone before. */
static void resync_within_a_pair_goes_by_maps(void **)
{
	uint64_t base = w.host[1].disk.map_base;
	world_cut_link(&w);
	world_guest_write(&w, 0);
	world_event_type(&w, 0, CORE_EVENT_STREAM_BROKEN);
	assert_int_equal(w.host[0].disk.standing, CORE_PAIRED);
	w.link_net_up = true;
	until_target(1);
	check_new_base(base);
	check_in_sync();
}

/* ---- when there is no map ---- */

static void check_whole(void)
{
	until_target(1);
	assert_int_equal(w.host[1].core.scope, CORE_SCOPE_ALL);
	assert_int_equal(w.host[1].disk.standing, CORE_SYNCING);
}

/* One of them was told to keep none. */
static void resync_without_a_map(void **)
{
	stop(1);
	restart(0, false);
	start(1, true);
	check_whole();
	assert_true(w.host[0].disk.map_base == 0 && w.host[1].disk.map_base != 0);
}

/* In a pair the map is in memory only. */
static void crash_in_a_pair_loses_the_map(void **)
{
	restart(1, true);
	check_whole();
}

/* Before the first stage, a target's map is on its disk only if it has stopped in order. */
static void crashed_target_has_no_map(void **)
{
	stop(1);
	start(1, true);
	until_target(1);
	stop(1);
	start(1, true);
	until_target(1);
	assert_int_equal(w.host[1].core.scope, CORE_SCOPE_MAPS);
	restart(1, true);
	check_whole();
}

/* A write that was acknowledged in memory is in nobody's map. */
static void lacking_copy_has_no_map(void **)
{
	world_event_type(&w, 1, CORE_EVENT_LACKS);
	assert_true(w.host[1].disk.map_base == 0);
	check_whole();
}

/* The same, but a resync by maps has begun before it is known. */
static void lacking_target_begins_anew(void **)
{
	stop(1);
	start(1, true);
	until_target(1);
	assert_int_equal(w.host[1].core.scope, CORE_SCOPE_MAPS);
	world_event_type(&w, 1, CORE_EVENT_LACKS);
	assert_int_equal(w.host[1].core.phase, CORE_APART);
	check_whole();
}

/* Or it was agreed on, and only the link is missing. */
static void lacking_copy_agrees_anew(void **)
{
	stop(1);
	world_cut_link(&w);
	start(1, true);
	settle(500);
	assert_int_equal(w.host[1].core.phase, CORE_LINKING);
	assert_int_equal(w.host[1].core.scope, CORE_SCOPE_MAPS);
	world_event_type(&w, 1, CORE_EVENT_LACKS);
	w.link_net_up = true;
	check_whole();
}

/* It is on the disk before the first write that no map names. */
static void given_up_before_writes(bool keeps_maps, bool map_lost)
{
	world_power_off(&w, 1);
	world_fence(&w, 0);
	settle(3000);
	assert_int_equal(w.host[0].disk.standing, CORE_SOLO);
	w.host[0].map_lost = map_lost;
	restart(0, keeps_maps);
	assert_true(w.host[0].disk.map_base != 0);
	assert_int_equal(promote(0, 500), 0);
	assert_true(w.host[0].disk.map_base == 0);
}

static void maps_given_up_before_writes(void **)
{
	given_up_before_writes(false, false);
}

/* Its file can't be read now. It must not count if it can be read later. */
static void lost_map_given_up_before_writes(void **)
{
	given_up_before_writes(true, true);
}

/* The same before an undo, which writes as well. */
static void maps_given_up_before_an_undo(void **)
{
	stop(1);
	start(1, true);
	until_target(1);
	assert_true(w.host[1].disk.map_base && w.host[1].disk.undo);
	restart(1, false);
	assert_int_equal(w.host[1].core.phase, CORE_APART);
	world_event_type(&w, 1, CORE_EVENT_UNDO);
	int record = place_of(1, CORE_ACTION_PERSIST), back = place_of(1, CORE_ACTION_UNDO_BACK);
	assert_true(record >= 0 && back > record);
	assert_true(w.host[1].acts.action[record].u.durable.map_base == 0);
	assert_int_equal(w.host[1].acts.action[record].u.durable.standing, CORE_SYNCING);
	assert_int_equal(w.host[1].disk.standing, CORE_OUTDATED);
}

/* ---- a disk that is replaced by an older copy of itself ---- */

static void put_back(unsigned h)
{
	static const struct cells none;
	world_power_off(&w, h);
	world_settle(&w);
	sim_disk_restore(&w, h);
	/* what only it held is gone */
	w.acked_by[0] = w.acked_by[1] = w.flushed_by[0] = w.flushed_by[1] = none;
	world_power_on(&w, h);
}

/* It lacks what was written in the pair after that, which no map names. */
static void copy_from_the_pair(void **)
{
	sim_disk_copy(&w, 1);
	world_guest_write(&w, 0);
	world_settle(&w);
	world_guest_flush(&w, 0);
	world_settle(&w);
	world_power_off(&w, 1);
	world_fence(&w, 0);
	settle(3000);
	assert_int_equal(w.host[0].disk.standing, CORE_SOLO);
	put_back(1);
	check_whole();
	check_in_sync();
}

/* It lacks what a resync has brought since, and the source does not name that any more. */
static void copy_from_before_a_resync(void **)
{
	stop(1);
	sim_disk_copy(&w, 1);
	world_guest_write(&w, 0);
	start(1, true);
	until_target(1);
	assert_int_equal(w.host[1].core.scope, CORE_SCOPE_MAPS);
	for (unsigned i = 0; i < 64; i++) /* a random part each time */
		sim_resync_part(&w, 0);
	world_guest_flush(&w, 0);
	world_settle(&w);
	assert_memory_equal(&w.host[0].cache, &w.host[1].durable, sizeof w.host[0].cache);
	put_back(1);
	check_whole();
	check_in_sync();
}

/* ---- a resync that is interrupted ---- */

static void stage(void)
{
	for (int step = SIM_STAGE_NAMES; step <= SIM_STAGE_FORGETS; step++) {
		sim_stage_step(&w, 0);
		sim_check(&w);
	}
}

/* Write 0 was copied before the last stage but one, write 1 was sent after the last. */
static void half_done(void)
{
	world_guest_write(&w, 0);
	world_settle(&w);
	restart(1, true);
	check_whole();
	for (unsigned i = 0; i < 64; i++) /* a random part each time */
		sim_resync_part(&w, 0);
	stage();
	stage();
	sim_disk_copy(&w, 0);
	world_guest_write(&w, 0);
	world_settle(&w);
}

static void check_goes_on(bool goes_on)
{
	until_target(1);
	assert_int_equal(w.host[1].core.scope, CORE_SCOPE_MAPS);
	assert_true(sim_has(&w.host[0].named, 1));
	assert_int_equal(sim_has(&w.host[0].named, 0), !goes_on);
	check_in_sync();
}

static void goes_on_after_a_lost_link(void **)
{
	half_done();
	world_cut_link(&w);
	settle(500);
	w.link_net_up = true;
	check_goes_on(true);
}

static void goes_on_after_a_crash_of_either_host(void **state)
{
	for (unsigned h = 0; h < 2; h++) {
		pair_with_maps(state);
		half_done();
		world_kill_worker(&w, h);
		world_settle(&w);
		start(h, true);
		check_goes_on(true);
	}
}

/* The source had the time to record that it has sent no more. */
static void goes_on_after_one_crash_after_the_other(void **)
{
	half_done();
	world_kill_worker(&w, 1);
	settle(500);
	restart(0, true);
	start(1, true);
	check_goes_on(true);
}

/* The source's disk may as well be an older copy, and the target has forgotten what it got. */
static void begins_anew_after_a_crash_of_both(void **)
{
	half_done();
	world_kill_worker(&w, 0);
	restart(1, true);
	start(0, true);
	check_goes_on(false);
}

/* The target has what the source wrote and sent after that, and only the target names it. */
static void copy_from_within_a_resync(void **)
{
	half_done();
	put_back(0);
	check_goes_on(true);
}

/* Nobody names it any more. */
static void copy_from_an_earlier_stage(void **)
{
	half_done();
	stage();
	stage();
	put_back(0);
	check_goes_on(false);
}

/* Both have a map, but not since the same moment. What the source adds to its own is in memory. */
static void everything_stays_everything(void **)
{
	stop(1);
	w.host[1].disk.map_base = w.host[1].map_file.of[0] = 77;
	start(1, true);
	check_whole();
	world_kill_worker(&w, 0);
	world_settle(&w);
	start(0, true);
	until_target(1);
	assert_true(sim_has(&w.host[0].named, SIM_WRITES - 1));
}

int main(void)
{
#define MAPS(f) cmocka_unit_test_setup(f, pair_with_maps)
	const struct CMUnitTest tests[] = {
	    MAPS(resync_goes_by_maps),
	    MAPS(resync_within_a_pair_goes_by_maps),
	    MAPS(resync_without_a_map),
	    MAPS(crash_in_a_pair_loses_the_map),
	    MAPS(crashed_target_has_no_map),
	    MAPS(lacking_copy_has_no_map),
	    MAPS(lacking_target_begins_anew),
	    MAPS(lacking_copy_agrees_anew),
	    MAPS(maps_given_up_before_writes),
	    MAPS(lost_map_given_up_before_writes),
	    MAPS(maps_given_up_before_an_undo),
	    MAPS(copy_from_the_pair),
	    MAPS(copy_from_before_a_resync),
	    MAPS(goes_on_after_a_lost_link),
	    MAPS(goes_on_after_a_crash_of_either_host),
	    MAPS(goes_on_after_one_crash_after_the_other),
	    MAPS(begins_anew_after_a_crash_of_both),
	    MAPS(copy_from_within_a_resync),
	    MAPS(copy_from_an_earlier_stage),
	    MAPS(everything_stays_everything),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
