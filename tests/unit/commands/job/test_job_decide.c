// SPDX-License-Identifier: GPL-2.0-or-later
/* Whether a VM may move, when a job has reached its goal, and which jobs exclude each other. */
#include "tests/unit/unit.h"

#include "cluster/errand/claim.h"
#include "commands/job/decide.h"
#include "commands/backups/view/viewing.h"

static struct pacemaker_state crm;
static struct status_unit unit;
static struct status_host *const from = &unit.host[0], *const to = &unit.host[1];
static struct pacemaker_resource *const vm = &crm.resource[0], *const copy = &crm.resource[2];
static struct job_route trip;
static struct job_aim aim;
static char why[VT_ADVICE_MAX];

/* vm1 runs on h1, and is to go to h2. */
static int all_is_well(void **)
{
	static const struct pacemaker_resource resources[] = {
	    {.id = "vm1", .node = "h1", .kind = PACEMAKER_VM, .managed = true},
	    {.id = "vm1-mirror",
	     .node = "h1",
	     .kind = PACEMAKER_MIRROR,
	     .managed = true,
	     .promoted = true},
	    {.id = "vm1-mirror", .node = "h2", .kind = PACEMAKER_MIRROR, .managed = true},
	    {.id = "vm10-mirror", .node = "h2", .kind = PACEMAKER_MIRROR, .promoted = true},
	};
	static struct vt_kv reply;
	memset(&crm, 0, sizeof crm);
	memcpy(crm.resource, resources, sizeof resources);
	crm.resources = 4;
	crm.node[crm.nodes++] = (struct pacemaker_node){.name = "h1", .online = true};
	crm.node[crm.nodes++] = (struct pacemaker_node){.name = "h2", .online = true};
	crm.coordinator = crm.quorate = true;
	vt_kv_init(&reply);
	vt_kv_add(&reply, "unit0.name", "vm1");
	vt_kv_add(&reply, "unit0.host", "h1");
	vt_kv_add(&reply, "unit0.peer.host", "h2");
	status_read_unit(&unit, &reply, 0);
	from->state = VT_MIRROR_PRIM;
	to->state = VT_MIRROR_SECOND;
	from->uptodate = to->uptodate = 1;
	from->colour = to->colour = VT_GREEN;
	unit.vm = (struct status_vm){.state = VT_VM_RUNNING,
				     .host = "h1",
				     .text = "",
				     .command = "",
				     .colour = VT_GREEN};
	trip = (struct job_route){.to = "h2"};
	aim = (struct job_aim){.goal = JOB_VM_ON_HOST, .host = "h2"};
	return 0;
}

#define assert_goes() assert_true(job_may_move(&unit, &crm, &trip, why))
#define assert_stays(text) assert_true(!job_may_move(&unit, &crm, &trip, why) && strstr(why, text))
#define assert_outcome(outcome) assert_int_equal(job_evaluate_goal(&aim, &unit, &crm), outcome)

static void give_role(int host)
{
	unit.host[host].state = VT_MIRROR_PRIM;
	unit.host[!host].state = VT_MIRROR_SECOND;
}

static void test_needs_a_copy_in_service(void **)
{
	assert_goes();
	to->uptodate = 0;
	assert_stays("the copy on h2 is not up to date");
	to->uptodate = 1;
	crm.node[1].standby = true; /* its mirror has not been stopped yet */
	assert_stays("vmtwin unstandby h2");
	copy->managed = false;
	assert_stays("pcs resource manage vm1-mirror");
}

static void test_readiness(void **)
{
	to->ready =
	    (struct vt_ready){.state = VT_READY_DOUBT, .cause = VT_READY_HOST, .text = "lack"};
	assert_goes();
	to->ready.state = VT_READY_NO;
	assert_stays("lack");
	to->ready.cause = VT_READY_CLUSTER;
	assert_goes();
	trip.alone = true;
	assert_stays("lack");
}

static void test_what_the_source_knows(void **)
{
	from->users = "sleep has a file open";
	assert_stays("on h1, sleep");
	from->ready =
	    (struct vt_ready){.state = VT_READY_NO, .cause = VT_READY_DATA, .text = "vdb"};
	assert_stays("vdb");
}

static void test_a_paused_vm_moves_only_by_a_restart(void **)
{
	unit.vm.state = VT_VM_PAUSED;
	unit.vm.text = "paused";
	unit.vm.command = "virsh resume vm1";
	unit.vm.condition = &(struct status_condition){.host = "h1"};
	unit.vm.conditions = 1;
	assert_stays("paused; run `virsh resume vm1` on h1");
	unit.vm.state = VT_VM_RUNNING;
	unit.vm.cause_unreported = true;
	assert_stays("paused");
	trip.restart = true;
	assert_goes();
	unit.vm.state = VT_VM_OFF;
	assert_stays("paused");
	trip.any_state = true;
	assert_goes();
	unit.vm.stray = true;
	assert_stays("paused");
}

static void test_one_host_makes_the_views(void **)
{
	assert_string_equal(viewing_host(&unit), "h2");
	from->state = VT_MIRROR_SECOND;
	assert_string_equal(viewing_host(&unit), "h1");
	from->state = VT_MIRROR_ALONE;
	to->gone = true;
	assert_string_equal(viewing_host(&unit), "h1");
	to->gone = false;
	to->uptodate = 0;
	assert_string_equal(viewing_host(&unit), "h1");
	from->resync.percent = 40;
	assert_null(viewing_host(&unit));
}

static void test_a_warning_is_no_answer(void **)
{
	static char said[JOB_OUTPUT_MAX];
	struct job job = {.output = said};
	assert_int_equal(job_read(&job, JOB_CALL_MS,
				  ARGV("/bin/sh", "-c", "echo no polkit >&2; echo -")),
			 0);
	assert_string_equal(said, "-\n");
	assert_int_equal(job_read(&job, JOB_CALL_MS, ARGV("/bin/sh", "-c", "echo why >&2; exit 3")),
			 3);
	assert_string_equal(said, "why\n");
}

static void test_killed_job_is_finished(void **)
{
	give_role(1);
	assert_goes();
	from->state = VT_MIRROR_ALONE;
	assert_stays("not up to date");
}

static void test_pacemaker_follows(void **)
{
	assert_outcome(JOB_PENDING);
	give_role(1);
	unit.vm.state = VT_VM_OFF;
	assert_outcome(JOB_PENDING);
	unit.vm.state = VT_VM_RUNNING; /* on h1, it says, but that is no return */
	assert_outcome(JOB_PENDING);
	unit.vm.host = "h2";
	assert_outcome(JOB_PENDING);
	copy->promoted = true;
	unit.vm.stray = true;
	assert_outcome(JOB_PENDING);
	unit.vm.stray = false;
	assert_outcome(JOB_REACHED);
}

static void test_vm_returns(void **)
{
	give_role(1);
	assert_outcome(JOB_PENDING);
	give_role(0);
	assert_outcome(JOB_MISSED);
}

static void test_move_is_overruled(void **state)
{
	crm.node[1].standby = true;
	assert_outcome(JOB_MISSED);
	all_is_well(state);
	unit.vm.state = VT_VM_OFF;
	vm->disabled = true;
	assert_outcome(JOB_MISSED);
}

static void test_vm_that_is_off_moves_with_its_role(void **)
{
	unit.vm.state = VT_VM_OFF;
	assert_false(job_vm_stays_off(&unit, &crm));
	vm->disabled = aim.stays_off = true;
	assert_true(job_vm_stays_off(&unit, &crm));
	assert_outcome(JOB_PENDING);
	give_role(1);
	assert_outcome(JOB_PENDING);
	copy->promoted = true;
	assert_outcome(JOB_REACHED);
	vm->disabled = false; /* somebody has started it meanwhile */
	assert_outcome(JOB_PENDING);
}

static void test_other_goals(void **)
{
	aim.goal = JOB_GREEN;
	assert_outcome(JOB_REACHED);
	assert_int_equal(job_evaluate_goal(&aim, NULL, &crm), JOB_PENDING);
	to->ready = (struct vt_ready){.state = VT_READY_DOUBT, .cause = VT_READY_HOST};
	assert_outcome(JOB_PENDING);
	to->ready.cause = VT_READY_UNTESTED;
	assert_outcome(JOB_REACHED);
	to->colour = VT_ORANGE;
	assert_outcome(JOB_PENDING);
	aim.goal = JOB_OFF;
	assert_outcome(JOB_PENDING);
	unit.vm.wait = STATUS_WAIT_FAILED;
	assert_outcome(JOB_MISSED);
	aim.goal = JOB_HOST_EMPTY;
	assert_outcome(JOB_PENDING);
	crm.resources = 2;
	assert_outcome(JOB_REACHED);
}

static void test_company(void **)
{
	crm.dependency[crm.dependencies++] = (struct pacemaker_dependency){"vm1", "clone", true};
	crm.dependency[crm.dependencies++] =
	    (struct pacemaker_dependency){"vm1", "database", false};
	assert_false(job_is_colocated(&crm, "vm1", "clone"));
	crm.dependency[crm.dependencies++] = (struct pacemaker_dependency){"address", "vm1", true};
	assert_true(job_is_colocated(&crm, "vm1", "clone"));
}

static void test_claims(void **)
{
	char one[CLAIM_NAME_MAX], all[CLAIM_NAME_MAX];
	claim_name(one, CLAIM_OF_COMMAND, "vm1", 1, "move vm1");
	claim_name(all, CLAIM_OF_COMMAND, "", 2, "standby h1");
	assert_string_equal(claim_conflicting_holder(one, CLAIM_OF_COMMAND, "vm1"), "move vm1");
	assert_non_null(claim_conflicting_holder(one, CLAIM_OF_COMMAND, ""));
	assert_non_null(claim_conflicting_holder(all, CLAIM_OF_COMMAND, "vm1"));
	assert_non_null(claim_conflicting_holder(all, CLAIM_OF_COMMAND, ""));
	assert_null(claim_conflicting_holder(one, CLAIM_OF_COMMAND, "vm10"));
	assert_null(claim_conflicting_holder(one, CLAIM_OF_COMMAND, "vm"));
	assert_null(claim_conflicting_holder("a group of another program", CLAIM_OF_COMMAND, ""));
	assert_null(claim_conflicting_holder("vmtwin-hold/", CLAIM_OF_COMMAND, ""));
	assert_null(claim_conflicting_holder(one, CLAIM_OF_COMMAND, CLAIM_NO_UNIT));
	assert_non_null(claim_conflicting_holder(all, CLAIM_OF_COMMAND, CLAIM_NO_UNIT));
	assert_null(claim_conflicting_holder(one, CLAIM_OF_STEP, "vm1"));
	claim_name(one, CLAIM_OF_STEP, "vm1", 4, "the move of vm1");
	assert_null(claim_conflicting_holder(one, CLAIM_OF_COMMAND, ""));
	assert_string_equal(claim_conflicting_holder(one, CLAIM_OF_STEP, ""), "the move of vm1");
	claim_name(one, CLAIM_OF_COMMAND, CLAIM_NO_UNIT, 3, "unstandby h1");
	assert_null(claim_conflicting_holder(one, CLAIM_OF_COMMAND, CLAIM_NO_UNIT));
	assert_non_null(claim_conflicting_holder(one, CLAIM_OF_COMMAND, ""));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_setup(test_needs_a_copy_in_service, all_is_well),
	    cmocka_unit_test_setup(test_readiness, all_is_well),
	    cmocka_unit_test_setup(test_what_the_source_knows, all_is_well),
	    cmocka_unit_test(test_a_warning_is_no_answer),
	    cmocka_unit_test_setup(test_one_host_makes_the_views, all_is_well),
	    cmocka_unit_test_setup(test_a_paused_vm_moves_only_by_a_restart, all_is_well),
	    cmocka_unit_test_setup(test_killed_job_is_finished, all_is_well),
	    cmocka_unit_test_setup(test_pacemaker_follows, all_is_well),
	    cmocka_unit_test_setup(test_vm_returns, all_is_well),
	    cmocka_unit_test_setup(test_move_is_overruled, all_is_well),
	    cmocka_unit_test_setup(test_vm_that_is_off_moves_with_its_role, all_is_well),
	    cmocka_unit_test_setup(test_other_goals, all_is_well),
	    cmocka_unit_test_setup(test_company, all_is_well),
	    cmocka_unit_test_setup(test_claims, all_is_well),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
