// SPDX-License-Identifier: GPL-2.0-or-later
/* Two rings, of which the second has trouble. A sample is taken every 4 s, after five pings. */
#include "tests/unit/unit.h"

#include <string.h>

#include "base/report/rings.h"

#define STEP_S 4

static struct vt_ring rings[2];
static struct vt_ring_sample samples[2];
static int64_t now_s;
static unsigned changes; /* of the second ring's state */

static void pass(int64_t seconds)
{
	for (; seconds > 0; seconds -= STEP_S) {
		enum vt_ring_state before = rings[1].state;
		now_s += STEP_S;
		for (int i = 0; i < 2; i++) {
			samples[i].pings += 5;
			samples[i].pongs += samples[i].connected ? 5 : 0;
		}
		vt_rings_follow(rings, samples, 2, now_s);
		changes += rings[1].state != before;
		assert_int_equal(rings[0].state, VT_RING_HEALTHY);
	}
}

static void plug(int ring, bool in)
{
	samples[ring].connected = in;
	samples[ring].outages += !in;
}

static int begin(void **)
{
	memset(rings, 0, sizeof rings);
	samples[0] = samples[1] =
	    (struct vt_ring_sample){.exists = true, .connected = true, .outages = 7, .pings = 90};
	now_s = 1000;
	changes = 0;
	pass(60);
	return 0;
}

static void one_outage_ends_with_its_cause(void **)
{
	plug(1, false);
	pass(2 * STEP_S);
	assert_int_equal(rings[1].state, VT_RING_DOWN);
	plug(1, true);
	pass(STEP_S);
	assert_int_equal(rings[1].state, VT_RING_HEALTHY);
	pass(VT_RING_FLAP_S);
	assert_int_equal(changes, 2);
}

static void a_loose_cable_is_one_fault(void **)
{
	for (int i = 0; i < 100; i++) {
		plug(1, false);
		pass(20);
		plug(1, true);
		pass(i % 2 ? 10 : 400);
	}
	assert_int_equal(rings[1].state, VT_RING_FLAPS);
	assert_int_equal(changes, 3);
	plug(1, false);
	pass(VT_RING_LONG_S + STEP_S);
	assert_int_equal(rings[1].state, VT_RING_DOWN);
	plug(1, true);
	pass(VT_RING_FLAP_S);
	assert_int_equal(rings[1].state, VT_RING_HEALTHY);
}

static void lost_pings_make_it_lossy_until_it_is_calm(void **)
{
	for (int i = 0; i < VT_RING_LOSSES; i++) {
		assert_int_equal(rings[1].state, VT_RING_HEALTHY);
		samples[1].pongs--;
		pass(60);
	}
	for (int i = 0; i < 10; i++) {
		assert_int_equal(rings[1].state, VT_RING_LOSSY);
		samples[1].pongs--;
		pass(VT_RING_LOSS_S - 20);
	}
	pass(40);
	assert_int_equal(rings[1].state, VT_RING_HEALTHY);
	assert_int_equal(changes, 2);
}

static void late_answers_and_rare_losses_are_no_fault(void **)
{
	for (int i = 0; i < 20; i++) {
		samples[1].pongs -= (uint64_t)i + 1;
		pass(STEP_S);
		samples[1].pongs += (uint64_t)i + 1;
		pass(STEP_S);
	}
	for (int i = 0; i < 20; i++) {
		samples[1].pongs -= 3;
		pass(VT_RING_LOSS_S * 2 / 3);
	}
	assert_int_equal(changes, 0);
}

static void reboots_of_the_other_host_are_no_fault(void **)
{
	for (int i = 0; i < 5; i++) {
		plug(0, false);
		plug(1, false);
		pass(60);
		assert_false(vt_rings_follow(rings, samples, 2, now_s));
		plug(0, true);
		pass(STEP_S);
		plug(1, true);
		pass(60);
	}
	assert_int_equal(changes, 0);
}

static void nor_are_its_stalls_between_two_samples(void **)
{
	for (int i = 0; i < 5; i++) {
		samples[0].outages++;
		samples[1].outages++;
		samples[1].pongs -= 2;
		pass(20);
	}
	assert_int_equal(changes, 0);
}

static void its_absence_ends_no_fault(void **)
{
	plug(1, false);
	pass(20);
	plug(0, false);
	pass(20);
	plug(0, true);
	pass(20);
	assert_int_equal(rings[1].state, VT_RING_DOWN);
	assert_int_equal(changes, 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_setup(one_outage_ends_with_its_cause, begin),
	    cmocka_unit_test_setup(a_loose_cable_is_one_fault, begin),
	    cmocka_unit_test_setup(lost_pings_make_it_lossy_until_it_is_calm, begin),
	    cmocka_unit_test_setup(late_answers_and_rare_losses_are_no_fault, begin),
	    cmocka_unit_test_setup(reboots_of_the_other_host_are_no_fault, begin),
	    cmocka_unit_test_setup(nor_are_its_stalls_between_two_samples, begin),
	    cmocka_unit_test_setup(its_absence_ends_no_fault, begin),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
