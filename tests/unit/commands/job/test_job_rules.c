// SPDX-License-Identifier: GPL-2.0-or-later
/* What protect, unprotect, set and the disk commands decide. */
#include "tests/unit/unit.h"

#include "base/ready/ready.h"
#include "commands/job/rules.h"
#include "protocol/core/eralog.h"

#define PROTECT(step, ...) \
	assert_int_equal(protect_decide(&(struct protect_facts){__VA_ARGS__}), PROTECT_##step)

static void protect_goes_on_where_it_was_interrupted(void **)
{
	PROTECT(MAKE, .here = true);
	PROTECT(COMPLETE, .here = true, .is_unit = true);
	PROTECT(COMPLETE, .here = true, .is_unit = true, .cluster_has_vm = true);
	PROTECT(COMPLETE, .here = true, .is_unit = true, .cluster_has_mirror = true);
	PROTECT(NOTHING, .is_unit = true, .cluster_has_vm = true, .cluster_has_mirror = true);
	PROTECT(APPLY, .is_unit = true, .drbd = true);
	PROTECT(NOTHING, .is_unit = true, .drbd = true, .cluster_has_vm = true);
}

#define COPY(step, ...)                                                                  \
	assert_int_equal(protect_copy_decide(&(struct protect_copy_facts){__VA_ARGS__}), \
			 COPY_##step)

static void protect_keeps_a_copy_that_may_be_the_newest(void **)
{
	COPY(REMOVE, .exists = true);
	COPY(ASK, .exists = true, .switching = true);
	COPY(DEFINE, .exists = true, .in_use = true);
	COPY(DEFINE, .exists = true, .switching = true, .in_use = true);
	COPY(FORGET, .exists = true, .defined = true);
	COPY(FORGET, .switching = true);
	COPY(GO_ON, .exists = true, .switching = true, .being_made = true);
}

static void protect_runs_where_the_data_is(void **)
{
	PROTECT(RELAY, .is_unit = false);
	PROTECT(RELAY, .is_unit = true);
	PROTECT(MAKE, .asked = true, .here = true);
	PROTECT(NOWHERE, .asked = true);
}

/* Each letter is an era: p of the pair, with host 0 as its writer; 0 or 1 of that host alone. */
static struct unit_history copy_of(enum unit_files files, enum core_standing standing,
				   const char *eras)
{
	struct unit_history history = {files, {.standing = standing}};
	for (const char *era = eras; *era; era++) {
		unsigned writer = *era == '1';
		core_eralog_append(&history.durable.log, (uint64_t)(*era * 100 + (era - eras)),
				   writer, *era == 'p' ? 3 : 1u << writer, CORE_ERA_CONFIRMED);
	}
	return history;
}

/* `a` is the copy of host 0. The command may be typed on either host. */
static void expect_keeper(struct unit_history a, struct unit_history b,
			  enum unprotect_keeper keeper)
{
	enum unprotect_keeper mirrored = keeper;
	if (keeper == KEEPER_HERE || keeper == KEEPER_THERE)
		mirrored = keeper == KEEPER_HERE ? KEEPER_THERE : KEEPER_HERE;
	assert_int_equal(unprotect_choose(&a, &b, 0), keeper);
	assert_int_equal(unprotect_choose(&b, &a, 1), mirrored);
}

#define STORED(standing, eras) copy_of(UNIT_FILES_IN_STORE, standing, eras)
#define OUTSIDE(standing, eras) copy_of(UNIT_FILES_OUTSIDE, standing, eras)
#define NOTHING copy_of(UNIT_HAS_NO_FILES, 0, "")

static void unprotect_never_drops_the_newest_or_the_only_copy(void **)
{
	expect_keeper(STORED(CORE_SOLO, "0"), NOTHING, KEEPER_HERE);
	expect_keeper(OUTSIDE(0, ""), NOTHING, KEEPER_NOBODY);
	expect_keeper(OUTSIDE(0, ""), STORED(CORE_OUTDATED, "0p"), KEEPER_HERE);
	expect_keeper(OUTSIDE(0, ""), STORED(CORE_PAIRED, "0p"), KEEPER_THERE);
	expect_keeper(STORED(CORE_OUTDATED, "0p"), NOTHING, KEEPER_UNUSABLE);
	expect_keeper(STORED(CORE_PAIRED, "0p"), STORED(0, ""), KEEPER_UNUSABLE);
	expect_keeper(STORED(CORE_SOLO, "0p0"), STORED(CORE_SOLO, "0p1"), KEEPER_FORK);
}

static void unprotect_keeps_no_copy_that_is_behind(void **)
{
	expect_keeper(STORED(CORE_PAIRED, "0p"), STORED(CORE_SOLO, "0p1"), KEEPER_THERE);
	expect_keeper(STORED(CORE_PAIRED, "0p"), OUTSIDE(CORE_SOLO, "0p1"), KEEPER_THERE);
	expect_keeper(STORED(CORE_PAIRED, "0p"), STORED(CORE_PAIRED, "0p1p"), KEEPER_THERE);
	expect_keeper(STORED(CORE_OUTDATED, "0p"), STORED(CORE_SOLO, "0p"), KEEPER_THERE);
	expect_keeper(STORED(CORE_SYNCING, "0p0"), STORED(CORE_SOLO, "0p1"), KEEPER_THERE);
	expect_keeper(STORED(CORE_PAIRED, "0p"), STORED(CORE_PAIRED, "0p"), KEEPER_HERE);
	expect_keeper(STORED(CORE_PAIRED, "0p"), OUTSIDE(CORE_PAIRED, "0p"), KEEPER_THERE);
}

static bool only_vm1(const char *unit)
{
	return strcmp(unit, "vm1") == 0;
}

static void set_finds_what_takes_a_vm_down(void **)
{
	static struct forecast plan;
	const enum forecast_verb down[] = {FORECAST_STOP, FORECAST_RESTART, FORECAST_MOVE,
					   FORECAST_MIGRATE};
	assert_null(set_find_interruption(NULL, only_vm1));
	plan.action[0] = (struct forecast_action){.verb = FORECAST_START, .subject = "vm1-ping:0"};
	plan.action[1] = (struct forecast_action){.verb = FORECAST_MIGRATE, .subject = "vm1"};
	plan.actions = 2;
	assert_null(set_find_interruption(&plan, only_vm1));
	plan.actions = 3;
	for (size_t i = 0; i < sizeof down / sizeof down[0]; i++) {
		plan.action[2] = (struct forecast_action){.verb = down[i], .subject = "vm2"};
		assert_ptr_equal(set_find_interruption(&plan, only_vm1), &plan.action[2]);
	}
	plan.then.resource[0] = (struct pacemaker_resource){.id = "bmc", .kind = PACEMAKER_DEVICE};
	plan.then.resources = 1;
	plan.action[2] = (struct forecast_action){.verb = FORECAST_MOVE, .subject = "bmc"};
	assert_null(set_find_interruption(&plan, only_vm1));
	plan.action[2].verb = FORECAST_STOP;
	assert_ptr_equal(set_find_interruption(&plan, only_vm1), &plan.action[2]);
}

static void add_disk_knows_its_image(void **)
{
	const struct vt_unitconf conf = {.name = "vm1", .directory = "/srv/vm1"};
	assert_true(add_disk_has_made(&conf, "/srv/vm1/vm1-vdb.qcow2"));
	assert_false(add_disk_has_made(&conf, "/srv/vm1/vm1.qcow2"));
	assert_false(add_disk_has_made(&conf, "/srv/vm1-vm1-vdb.qcow2"));
	assert_false(add_disk_has_made(&conf, ""));
}

#define DISK(...)                                           \
	{                                                   \
		.found = true, .lasting = true, __VA_ARGS__ \
	}
static const struct import_disk none = {.found = false}, cd = {.found = true, .outside = true};
static const struct import_disk inside = DISK(.source = "/unit/a");
static const struct import_disk outside = DISK(.source = "/a", .outside = true);
static const struct import_disk overlay =
    DISK(.source = "/b", .outside = true, .has_backing = true);
static const struct import_disk linked =
    DISK(.source = "/unit/a", .outside_below = true, .has_backing = true);

static void import_refuses_what_is_unclear(void **)
{
	assert_int_equal(import_decide(&none, &none).verdict, IMPORT_NO_DISK);
	assert_int_equal(import_decide(&cd, &cd).verdict, IMPORT_NOT_LASTING);
	assert_int_equal(import_decide(&overlay, &outside).verdict, IMPORT_AMBIGUOUS);
	assert_int_equal(import_decide(&overlay, &inside).verdict, IMPORT_POSSIBLE);
	assert_int_equal(import_decide(&none, &outside).verdict, IMPORT_POSSIBLE);
}

static void import_leaves_nothing_outside(void **)
{
	assert_false(import_decide(&inside, &inside).copies);
	assert_true(import_decide(&linked, &linked).copies);
	assert_false(import_decide(&linked, &linked).shallow);
	assert_true(import_decide(&overlay, &overlay).shallow);
	assert_true(import_decide(&outside, &none).defines_copy);
	assert_true(import_decide(&none, &outside).defines_copy);
	assert_false(import_decide(&outside, &inside).defines_copy);
	assert_false(import_decide(&inside, &inside).defines_source);
	assert_true(import_decide(&inside, &outside).defines_source);
	assert_int_equal(import_decide(&inside, &outside).verdict, IMPORT_POSSIBLE);
}

static void only_a_restart_needs_an_answer(void **)
{
	assert_false(stop_is_refused(0, true));
	assert_true(stop_is_refused(VT_READY_EXIT_NO, false));
	assert_true(stop_is_refused(VT_READY_EXIT_UNKNOWN, true));
	assert_false(stop_is_refused(VT_READY_EXIT_UNKNOWN, false));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(protect_goes_on_where_it_was_interrupted),
	    cmocka_unit_test(only_a_restart_needs_an_answer),
	    cmocka_unit_test(protect_keeps_a_copy_that_may_be_the_newest),
	    cmocka_unit_test(protect_runs_where_the_data_is),
	    cmocka_unit_test(unprotect_never_drops_the_newest_or_the_only_copy),
	    cmocka_unit_test(unprotect_keeps_no_copy_that_is_behind),
	    cmocka_unit_test(set_finds_what_takes_a_vm_down),
	    cmocka_unit_test(add_disk_knows_its_image),
	    cmocka_unit_test(import_refuses_what_is_unclear),
	    cmocka_unit_test(import_leaves_nothing_outside),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
