// SPDX-License-Identifier: GPL-2.0-or-later
/* Stories of the activity logs: after the end of a host or worker in a pair, a resync compares what
 * the two logs name, if they belong together. */
#include "tests/unit/protocol/core/story.h"

static void restart(unsigned h)
{
	world_kill_worker(&w, h);
	world_start_worker(&w, h);
}

/* host1 is primary, in sync with host2, and both keep logs. Each region has eight cells. */
static int pair_with_logs(void **)
{
	world_init(&w, 42, NULL);
	w.keeps_maps = w.keeps_logs = w.logs_far = true;
	for (unsigned h = 0; h < 2; h++)
		restart(h);
	settle(4000);
	assert_int_equal(promote(0, 500), 0);
	assert_true(w.host[0].log_id && w.host[0].log_id == w.host[1].log_id);
	return 0;
}

static void write_regions(unsigned n)
{
	for (unsigned i = 0; i < 8 * n; i++) {
		world_guest_write(&w, 0);
		world_settle(&w);
	}
}

/* A guest's flush may begin one. */
static void checkpoint(void)
{
	uint64_t was = w.n.checkpoints;
	for (unsigned i = 0; i < 64 && w.n.checkpoints == was; i++) {
		world_guest_flush(&w, 0);
		world_settle(&w);
	}
	settle(100);
	assert_true(w.n.checkpoints > was);
}

static unsigned named(unsigned source)
{
	unsigned n = 0;
	for (unsigned i = 0; i < SIM_WRITES / 64; i++)
		n += (unsigned)__builtin_popcountll(w.host[source].named.bit[i]);
	return n;
}

/* What the resync of host2 compares, in cells. */
static unsigned compared(void)
{
	for (unsigned t = 0; t < 80 && w.host[0].core.phase != CORE_SOURCE; t++) {
		world_pass(&w, 100);
		world_settle(&w);
	}
	assert_int_equal(w.host[0].core.phase, CORE_SOURCE);
	unsigned n = named(0);
	settle(2000);
	assert_int_equal(w.host[1].core.phase, CORE_INSYNC);
	assert_memory_equal(&w.host[0].cache, &w.host[1].cache, sizeof w.host[0].cache);
	return n;
}

static void crash_compares_what_was_written_lately(void **)
{
	write_regions(3);
	checkpoint();
	write_regions(2);
	restart(1);
	assert_int_equal(compared(), 2 * 8);
}

static void power_cut_compares_the_same(void **)
{
	write_regions(3);
	checkpoint();
	write_regions(1);
	world_power_off(&w, 1);
	world_power_on(&w, 1);
	assert_int_equal(compared(), 8);
}

static bool half_way(void)
{
	return w.host[1].log_id != w.host[0].log_id;
}

/* The link breaks when host2 has its new log, and host1 does not know. */
static void half_a_checkpoint_compares_everything(void **)
{
	write_regions(1);
	for (unsigned i = 0; i < 64 && !half_way(); i++) {
		world_guest_flush(&w, 0);
		while (world_deliver_link(&w, 1) && !half_way())
			world_deliver_link(&w, 0);
	}
	assert_true(half_way());
	w.blocked[0] = true; /* the answer is lost */
	restart(1);
	w.blocked[0] = false;
	assert_int_equal(compared(), SIM_WRITES);
}

static void put_back(unsigned h)
{
	static const struct cells none;
	world_power_off(&w, h);
	world_settle(&w);
	sim_disk_restore(&w, h);
	w.acked_by[0] = w.acked_by[1] = w.flushed_by[0] = w.flushed_by[1] = none;
	world_power_on(&w, h);
}

/* Only the log of the other host names what the copy lacks. */
static void older_copy_needs_both_logs(void **)
{
	write_regions(1);
	sim_disk_copy(&w, 1);
	write_regions(2);
	put_back(1);
	assert_int_equal(compared(), 3 * 8);
}

static void older_copy_from_before_a_checkpoint(void **)
{
	write_regions(1);
	sim_disk_copy(&w, 1);
	write_regions(1);
	checkpoint();
	put_back(1);
	assert_int_equal(compared(), SIM_WRITES);
}

/* A clean stop writes the map that was made from the log, and says so. */
static void older_copy_is_stopped_before_it_is_compared(void **)
{
	sim_disk_copy(&w, 1);
	write_regions(2);
	world_cut_link(&w);
	put_back(1);
	world_event_type(&w, 1, CORE_EVENT_STOP);
	settle(4000);
	assert_false(w.host[1].worker);
	w.link_net_up = true;
	world_start_worker(&w, 1);
	assert_int_equal(compared(), 2 * 8);
}

/* One host's release does not know logs: the one from before must not count. */
static void pair_without_logs_compares_everything(void **)
{
	w.keeps_logs = false;
	restart(1);
	w.keeps_logs = true;
	settle(4000);
	assert_int_equal(w.host[1].core.phase, CORE_INSYNC);
	assert_int_equal(w.host[0].log_id, 0);
	write_regions(1);
	restart(1);
	assert_int_equal(compared(), SIM_WRITES);
}

int main(void)
{
#define LOGS(f) cmocka_unit_test_setup(f, pair_with_logs)
	const struct CMUnitTest tests[] = {
	    LOGS(crash_compares_what_was_written_lately),
	    LOGS(power_cut_compares_the_same),
	    LOGS(half_a_checkpoint_compares_everything),
	    LOGS(older_copy_needs_both_logs),
	    LOGS(older_copy_from_before_a_checkpoint),
	    LOGS(older_copy_is_stopped_before_it_is_compared),
	    LOGS(pair_without_logs_compares_everything),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
