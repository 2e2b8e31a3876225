// SPDX-License-Identifier: GPL-2.0-or-later
/* The view of a site whose VM runs on host2, as host1 makes it from vmtwind and Pacemaker. */
#include "tests/unit/unit.h"

#include <stdlib.h>

#include "base/text/json_read.h"
#include "monitoring/status/sample.h"
#include "monitoring/status/outlook.h"

static struct status_sample look;
static struct pacemaker_state crm;
static const struct status_unit *const unit = look.list.unit;
static struct pacemaker_node *const host2 = &crm.node[1];

static int well(void **)
{
	memset(&crm, 0, sizeof crm);
	look.is_shown = true;
	look.start_grace_ms = look.grace_end_ns[0] = 0;
	crm.coordinator = crm.quorate = true;
	crm.node[crm.nodes++] = (struct pacemaker_node){.name = "host1", .online = true};
	crm.node[crm.nodes++] = (struct pacemaker_node){.name = "host2", .online = true};
	crm.resource[crm.resources++] = (struct pacemaker_resource){.id = "vm1",
								    .node = "host2",
								    .kind = PACEMAKER_VM,
								    .managed = true};
	return 0;
}

static void degrade(const char *reason)
{
	crm.failures = 1;
	crm.failure[0] =
	    (struct pacemaker_failure){.rsc = "vm1", .node = "host2", .degraded = true};
	snprintf(crm.failure[0].reason, sizeof crm.failure[0].reason, "%s", reason);
}

/* "KEY=VALUE;..." */
static void add(const char *prefix, const char *pairs)
{
	char name[20], key[64], value[80];
	for (int n = 0; sscanf(pairs, "%19[^=]=%79[^;];%n", name, value, &n) == 2; pairs += n) {
		snprintf(key, sizeof key, "%s%s", prefix, name);
		vt_kv_add(look.page, key, "%s", value);
	}
}

static void see_both(const char *of_host1, const char *of_host2)
{
	vt_kv_init(look.page);
	add("", "cluster=joined;");
	add("unit0.", of_host1);
	add("unit0.",
	    "name=vm1;domain=my "
	    "vm;host=host1;state=SECOND;colour=green;uptodate=1;ready=yes;ready-takeover_s=12;");
	add("unit0.peer.", of_host2);
	add("unit0.peer.", "host=host2;state=PRIM;colour=green;uptodate=1;");
	look.list.count = 0;
	assert_int_equal(status_add_page(&look.list, look.page, 0, ""), 1);
	status_inspect_vms(&look, &crm);
}

static void see(const char *of_host2)
{
	see_both("", of_host2);
}

static bool is_shown(const char *words)
{
	char text[8192] = "";
	FILE *out = fmemopen(text, sizeof text - 1, "w");
	status_print_table(out, &look.list, false);
	status_print_unprotected(out, &look.list);
	status_print_json(out, &look.list);
	status_print_failure_outlook(out, unit, 1);
	fclose(out);
	return strstr(text, words) != NULL;
}

static void the_worst_condition_is_first(void **)
{
	degrade("disk vdc is not mirrored");
	see("vm-unmirrored=vdc;vm-paused=paused by a user;");
	assert_int_equal(unit->vm.state, VT_VM_PAUSED);
	assert_true(
	    is_shown("paused by a user; run `virsh resume 'my vm'` on host2; also: disk vdc"));
	see("vm-paused=paused by a user;vm-uuid=0c0f63f0-7f0e-4d4e-8a52-6a3d3d0f1a11;");
	assert_true(is_shown("domain my vm is paused by a user; run `virsh resume "
			     "0c0f63f0-7f0e-4d4e-8a52-6a3d3d0f1a11` on host2"));
	see("vm-no-space=/srv/vm1;ready=no;ready-cause=data;ready-text=astray;");
	assert_int_equal(unit->vm.state, VT_VM_PAUSED);
	assert_true(is_shown("free some space for /srv/vm1  not ready: astray"));
	assert_string_equal(status_health_of(unit).text, unit->vm.text);
	assert_false(is_shown("vdc"));
}

static void a_job_that_has_stopped_the_vm_is_the_cause(void **)
{
	crm.resource[0].disabled = true;
	crm.resource[0].node[0] = '\0';
	see("job=revert;job-phase=stopping;job-command=vmtwin revert vm1;");
	assert_string_equal(unit->vm.command, "vmtwin revert vm1");
	assert_true(is_shown("\"undo\": \"vmtwin start vm1\""));
	see("job=snapshot;job-phase=taking;job-command=vmtwin snapshot vm1;");
	assert_string_equal(unit->vm.command, "vmtwin start vm1");
}

static void an_outdated_copy_does_not_tell_of_a_job(void **)
{
	see("uptodate=0;job=revert;job-phase=replacing;job-command=vmtwin revert vm1;");
	assert_false(is_shown("vmtwin revert vm1"));
	see("uptodate=0;job=delete;job-phase=leaving;job-command=vmtwin delete vm1;");
	assert_true(is_shown("vmtwin delete vm1"));
	/* This host was given that record too, and has ended the job since. */
	see("job=delete;job-phase=leaving;job-shared=1;job-command=vmtwin delete vm1;");
	assert_false(is_shown("vmtwin delete vm1"));
}

static void the_hardware_is_that_of_the_host_with_the_vm(void **)
{
	see_both("hw=0 0 0 4096 4096 4096 1 1 1;", "vm-runs=1;hw=1 0 0 2048 2048 4096 1 1 1;");
	assert_true(is_shown("\"memory_bytes\": 2147483648"));
	assert_true(is_shown("restart of vm1: memory goes from 2.0 GiB to 4.0 GiB;"));
	see_both("hw=0 0 0 4096 4096 4096 1 1 1;", "vm-runs=0;hw=1 0 0 2048 2048 4096 1 1 1;");
	assert_false(is_shown("memory goes"));
	see_both("hw=0 0 0 4096 4096 4096 1 1 1;", "member=no;hw=1 0 0 2048 2048 4096 1 1 1;");
	assert_true(is_shown("\"memory_bytes\": 4294967296"));
	see("");
	assert_false(is_shown("hardware"));
}

static void a_full_host_offers_the_other_one(void **)
{
	degrade("domain vm1 is paused until there is space");
	see("vm-no-space=/srv/vm1;");
	assert_string_equal(unit->vm.command, "vmtwin move vm1 --restart");
	assert_int_equal(status_colour_shown(unit, 1), VT_ORANGE);
	assert_int_equal(status_colour_shown(unit, 0), VT_GREEN);
}

static void a_dirty_image_has_a_way_out(void **)
{
	degrade("a crash has left an image dirty");
	see("vm-dirty=/srv/vm1/base;");
	assert_int_equal(unit->vm.state, VT_VM_RUNNING);
	assert_string_equal(unit->vm.command, "vmtwin repair-disks vm1");
	see("vm-dirty-manual=/srv/my base;");
	assert_true(is_shown("run `qemu-img check -r all -f qcow2 '/srv/my base'` on host2"));
}

static void a_vm_may_run_past_the_cluster(void **)
{
	see("vm-runs=1;");
	assert_false(unit->vm.stray);
	crm.resource[0].node[0] = '\0';
	see("vm-runs=1;"); /* as while Pacemaker follows a live move */
	assert_false(unit->vm.stray);
	crm.resource[0].disabled = true;
	see("");
	assert_int_equal(unit->vm.state, VT_VM_OFF);
	see("vm-runs=1;member=no;");
	assert_false(unit->vm.stray);
	see("vm-runs=1;");
	assert_true(is_shown("VM: domain my vm was started on host2 past the cluster"));
	assert_true(is_shown("vm1 does not start on host1"));
	assert_string_equal(status_health_of(unit).command, "vmtwin start vm1");
	assert_int_equal(status_colour_shown(unit, 0), VT_ORANGE);
	assert_int_equal(status_colour_shown(unit, 1), VT_ORANGE);
}

static void unprotected_vms_are_named(void **)
{
	see("unprotected=3;unprotected-names=DC01/a b/;");
	assert_true(is_shown("running only on host2: DC01, a b and 1 more;"));
	assert_true(is_shown("\"running_unprotected\""));
	assert_int_equal(status_exit_code(&look.list), 0);
	see("");
	assert_false(is_shown("protected"));
}

static void the_table_is_the_same_on_both_hosts(void **)
{
	see("host=host0;");
	assert_true(is_shown("vm1   host0"));
	see("");
	assert_true(is_shown("vm1   host1"));
}

static void a_pause_ends(void **)
{
	see("vm-paused=paused by a user;");
	assert_int_equal(unit->vm.state, VT_VM_RUNNING);
	degrade("domain vm1 is paused by a user");
	see("vm-unmirrored=vdc;");
	assert_int_equal(unit->vm.state, VT_VM_RUNNING);
	assert_int_equal(unit->vm.colour, VT_ORANGE);
}

static void a_host_without_vmtwind_has_only_the_reason(void **)
{
	degrade("domain vm1 is paused by a user");
	see("");
	assert_true(unit->vm.cause_unreported);
	assert_int_equal(unit->vm.colour, VT_ORANGE);
	assert_true(is_shown("VM: domain vm1 is paused by a user"));
	see("vm-unmirrored=vdc;");
	assert_false(unit->vm.cause_unreported);
}

static void host2_is(const char *facts, const char *word)
{
	see(facts);
	struct json_object *json = status_json(&look.list);
	assert_string_equal(vt_json_get_text(vt_json_at(vt_json_get(json, "hosts"), 1), "state"),
			    word);
	json_object_put(json);
}

static void a_host_has_a_state(void **)
{
	host2_is("", "in-service");
	host2->standby = true;
	host2_is("", "standby");
	crm.maintenance = true;
	host2_is("", "maintenance");
	host2_is("member=no;", "lost");
	host2->online = false;
	host2->unclean = true;
	host2_is("member=no;fencing=pending;", "fencing");
	host2_is("member=no;fencing=pending;fence-failed=1;", "fencing-failed");
	host2->unclean = false;
	host2_is("member=no;fence-failed=1;", "offline");
	host2_is("", "stopped");
}

static void nothing_is_typed_on_a_dead_host(void **)
{
	see("member=no;ready=no;ready-text=no network;ready-command=start it;");
	assert_true(is_shown("when host2 is back, run `start it` there"));
	assert_string_equal(status_health_of(unit).command, "");
	host2->unclean = true;
	see("");
	assert_string_equal(status_health_of(unit).command, "pcs stonith history");
	assert_string_equal(status_health_of(unit).host, "host1");
}

static void a_takeover_starts_the_other_vms_too(void **)
{
	crm.resource[crm.resources++] =
	    (struct pacemaker_resource){.node = "host1", .kind = PACEMAKER_VM};
	see("");
	assert_true(is_shown("after about 12 s, and no"));
	for (int i = 0; i < 20; i++)
		crm.resource[crm.resources++] =
		    (struct pacemaker_resource){.node = "host2", .kind = PACEMAKER_VM};
	see("");
	assert_true(is_shown("after about 12 s, or 52 s if it is the last of 21 VMs"));
}

static void a_half_restored_vm_is_not_to_be_started(void **)
{
	crm.resource[0].disabled = true;
	crm.resource[0].node[0] = '\0';
	see("ready=no;job=restore;job-phase=replacing;job-command=vmtwin restore vm1;");
	assert_string_equal(unit->vm.command, "vmtwin restore vm1");
	assert_false(is_shown("vmtwin start"));
}

/* Pacemaker has lost host2, which has the VM. */
static void lose_quorum(void)
{
	crm.quorate = host2->online = false;
	host2->unclean = true;
}

static void an_answering_host_is_not_given_up(void **)
{
	lose_quorum();
	see("member=no;");
	assert_string_equal(unit->vm.command, "vmtwin lost host2");
	see("");
	assert_false(is_shown("vmtwin lost"));
	assert_true(is_shown("host2 answers, but Pacemaker has not taken it back yet"));
}

static void this_host_is_never_given_up(void **)
{
	crm.node[0].online = false;
	crm.node[0].unclean = true;
	crm.resource[0].node[0] = '\0';
	see("ready=no;ready-text=host1 does not answer;ready-command=vmtwin lost host1;");
	assert_false(is_shown("vmtwin lost"));
	assert_true(is_shown("host1 answers, but Pacemaker has not taken it back yet"));
}

static void add_mirror(void)
{
	crm.resource[crm.resources++] = (struct pacemaker_resource){.id = "vm1-mirror",
								    .node = "host2",
								    .kind = PACEMAKER_MIRROR,
								    .promoted = true,
								    .managed = true};
}

static void a_start_is_no_advice_against_a_lost_host(void **)
{
	add_mirror();
	crm.resource[0].disabled = true;
	crm.resource[0].node[0] = '\0';
	see("");
	assert_true(is_shown("\"stays_off\": true"));
	assert_string_equal(status_health_of(unit).command, "vmtwin start vm1");
	host2->online = false;
	see("member=no;state=unknown;colour=unknown;");
	assert_int_equal(status_health_of(unit).colour, VT_ORANGE);
	assert_string_equal(status_health_of(unit).host, "host2");
	assert_string_equal(status_health_of(unit).command, "");
}

static void a_stopped_mirror_has_a_reason(void **)
{
	add_mirror();
	see_both("state=STOP;colour=red;", "");
	assert_non_null(strstr(status_health_of(unit).text, "has not started the unit's mirror"));
	crm.node[0].standby = host2->standby = true;
	crm.resource[0].node[0] = '\0';
	see_both("state=STOP;colour=red;", "state=STOP;colour=red;");
	assert_string_equal(status_health_of(unit).command, "vmtwin unstandby host1 host2");
	host2->standby = false;
	crm.resource[0].disabled = true;
	see_both("state=STOP;colour=red;", "");
	assert_string_equal(status_health_of(unit).command, "vmtwin unstandby host1");
}

static void a_vm_that_a_job_starts_is_not_down(void **)
{
	add_mirror();
	crm.resource[0].node[0] = '\0';
	see("job=revert;job-phase=starting;job-host=host2;job-runs=1;");
	assert_int_equal(status_health_of(unit).colour, VT_ORANGE);
	assert_string_equal(unit->vm.text, "the revert of vm1 is not finished");
	see("");
	assert_int_equal(status_health_of(unit).colour, VT_RED);
	crm.resource[0].disabled = true;
	see("job=revert;job-phase=stopping;job-host=host2;job-runs=1;");
	assert_false(is_shown("vmtwin start") || unit->vm.stays_off);
	look.is_shown = false;
	see("job=revert;job-phase=starting;job-host=host2;job-runs=1;");
	assert_string_equal(unit->vm.command, "vmtwin start vm1");
}

static void a_start_that_is_due_gets_some_time(void **)
{
	add_mirror();
	crm.resource[0].node[0] = '\0';
	look.start_grace_ms = 60000;
	see("");
	assert_int_equal(status_health_of(unit).colour, VT_ORANGE);
	look.grace_end_ns[0] = 1;
	see("");
	assert_int_equal(status_health_of(unit).colour, VT_RED);
}

static void a_vm_that_awaits_its_turn_is_not_down(void **)
{
	add_mirror();
	crm.resource[0].node[0] = '\0';
	crm.resource[crm.resources++] =
	    (struct pacemaker_resource){.id = "dc", .kind = PACEMAKER_VM, .pending = "Starting"};
	see("");
	assert_int_equal(status_health_of(unit).colour, VT_ORANGE);
	assert_string_equal(unit->vm.text, "it waits until the cluster has started dc");
	assert_false(unit->vm.stays_off);
}

static void unstandby_needs_no_host(void **)
{
	see("ready=no;ready-text=in standby;ready-command=vmtwin unstandby host2;");
	assert_true(is_shown("not ready: in standby; run `vmtwin unstandby host2`\n"));
}

static void the_table_fits_into_80_columns(void **)
{
	char text[8192] = "";
	lose_quorum();
	see("member=no;held=1;text=the worker has no quorum;");
	setenv("COLUMNS", "80", 1);
	FILE *out = fmemopen(text, sizeof text - 1, "w");
	status_print_table(out, &look.list, false);
	fclose(out);
	unsetenv("COLUMNS");
	assert_non_null(strstr(text, "\n    VM: "));
	assert_non_null(strstr(text, "`vmtwin lost host2`"));
	assert_null(strstr(text, "the worker has no quorum"));
	assert_true(is_shown("1 write held  the worker has no quorum  VM: "));
	for (char *rest = text, *line; (line = strsep(&rest, "\n"));)
		assert_in_range(strlen(line), 0, 80);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_setup(the_worst_condition_is_first, well),
	    cmocka_unit_test_setup(a_half_restored_vm_is_not_to_be_started, well),
	    cmocka_unit_test_setup(a_job_that_has_stopped_the_vm_is_the_cause, well),
	    cmocka_unit_test_setup(an_outdated_copy_does_not_tell_of_a_job, well),
	    cmocka_unit_test_setup(the_hardware_is_that_of_the_host_with_the_vm, well),
	    cmocka_unit_test_setup(a_full_host_offers_the_other_one, well),
	    cmocka_unit_test_setup(a_dirty_image_has_a_way_out, well),
	    cmocka_unit_test_setup(a_vm_may_run_past_the_cluster, well),
	    cmocka_unit_test_setup(unprotected_vms_are_named, well),
	    cmocka_unit_test_setup(the_table_is_the_same_on_both_hosts, well),
	    cmocka_unit_test_setup(a_pause_ends, well),
	    cmocka_unit_test_setup(a_host_without_vmtwind_has_only_the_reason, well),
	    cmocka_unit_test_setup(a_host_has_a_state, well),
	    cmocka_unit_test_setup(nothing_is_typed_on_a_dead_host, well),
	    cmocka_unit_test_setup(a_takeover_starts_the_other_vms_too, well),
	    cmocka_unit_test_setup(an_answering_host_is_not_given_up, well),
	    cmocka_unit_test_setup(this_host_is_never_given_up, well),
	    cmocka_unit_test_setup(a_start_is_no_advice_against_a_lost_host, well),
	    cmocka_unit_test_setup(a_stopped_mirror_has_a_reason, well),
	    cmocka_unit_test_setup(a_vm_that_a_job_starts_is_not_down, well),
	    cmocka_unit_test_setup(a_start_that_is_due_gets_some_time, well),
	    cmocka_unit_test_setup(a_vm_that_awaits_its_turn_is_not_down, well),
	    cmocka_unit_test_setup(unstandby_needs_no_host, well),
	    cmocka_unit_test_setup(the_table_fits_into_80_columns, well),
	};
	unsetenv("COLUMNS");
	return cmocka_run_group_tests(tests, NULL, NULL);
}
