// SPDX-License-Identifier: GPL-2.0-or-later
/* Which alerts are sent, and when: a site is played second by second, as host2 sees it. */
#include "tests/unit/monitoring/alarm/mail.h"

/* The other copy, of a VM that runs on host1. */
static void loses_copy(struct status_unit *u)
{
	set_mirror(&u->host[THERE], "ALONE", 1);
	set_mirror(&u->host[HERE], "STOP", -1);
}

static void resyncs(struct status_unit *u, long seconds, uint64_t bytes_per_s)
{
	set_mirror(&u->host[THERE], "PRIM", 1);
	set_mirror(&u->host[HERE], "SECOND", 0);
	u->host[HERE].resync.percent = 10;
	for (; seconds > 0; seconds--) {
		u->host[HERE].resync.done_bytes += bytes_per_s;
		pass(1);
	}
}

static void a_failed_fencing_is_told_early(void **)
{
	for (int host = HERE; host <= THERE; host++) {
		struct status_unit *u = list.unit;
		begin(1);
		runs_on(u, host);
		pass(10);
		site.report[THERE] = NULL;
		host1_is_gone(u);
		if (host == THERE)
			set_vm(u, "?", THERE, VT_RED);
		else
			u->host[HERE].held = 1;
		u->vm.wait = STATUS_WAIT_FENCING;
		pass(90);
		nothing_told();
		u->vm.wait = STATUS_WAIT_FAILED;
		u->vm.text = "the fencing has failed";
		u->vm.command = "vmtwin lost host1";
		pass(15);
		told_only(": the fencing has failed.\nRun on host2:\n    vmtwin lost host1\n");
	}
}

static void a_failover_in_words(void **)
{
	begin(1);
	host1_dies();
	set_vm(list.unit, "running", HERE, VT_GREEN);
	pass(10);
	told_only(
	    "vmtwin ALARM on host1/host2: failover (vm1)\n\nvm1 has been running on host2 since "
	    "08:00:16 UTC, because host1 stopped "
	    "answering and was fenced. Nothing is lost. Until host1 is back there is one copy.\n");
	const int64_t *step = history.event[0].step;
	assert_int_equal(step[ALARM_LEFT] - step[ALARM_SILENT], 6);
	assert_int_equal(step[ALARM_FENCED] - step[ALARM_SILENT], 10);
	assert_int_equal(step[ALARM_RUNNING] - step[ALARM_SILENT], 11);
}

/* Eight VMs start one after the other, two were here before, and all catch up one after the other.
 */
static void a_dead_host_is_one_message(void **)
{
	begin(10);
	runs_on(&list.unit[8], HERE);
	runs_on(&list.unit[9], HERE);
	pass(MINUTE);
	host1_dies();
	for (unsigned i = 0; i < 8; i++) {
		pass(15);
		set_vm(&list.unit[i], "running", HERE, VT_GREEN);
	}
	pass(HOUR);
	told_only(" and 5 more), one copy only (vm");
	assert_int_equal(history.count, 2 + 10); /* the two moves, and one event for each VM */
	site.report[THERE] = &news[THERE];
	for (unsigned i = 0; i < 10; i++) {
		nothing_told();
		runs_on(&list.unit[i], HERE);
		pass(2 * MINUTE);
	}
	told_only("vmtwin all clear");
	last_has("vm10 has two");
	last_has("the same is true of 7 more VMs: ");
}

/* The fencing takes 98 s, as forecast. vm2 runs here, and cannot write until then. */
static void little_patience_lets_a_takeover_end(void **)
{
	begin(2);
	site.patience_s = MINUTE;
	runs_on(&list.unit[1], HERE);
	list.unit[0].host[HERE].ready.takeover_s = list.unit[1].host[THERE].ready.takeover_s = 98;
	pass(10);
	set_vm(&list.unit[0], "?", THERE, VT_RED);
	host1_is_gone(&list.unit[0]);
	host1_is_gone(&list.unit[1]);
	list.unit[1].host[HERE].held = 1;
	pass(93);
	host1_dies();
	set_vm(&list.unit[0], "running", HERE, VT_GREEN);
	pass(HOUR);
	told_only("ALARM on host1/host2: failover (vm1), one copy only (vm2)\n");
}

static void an_all_clear_says_what_is_still_open(void **)
{
	begin(1);
	host1_dies();
	pass(5 * MINUTE);
	told_only("VM down (vm1)");
	set_vm(list.unit, "running", HERE, VT_GREEN);
	pass(HOUR);
	told("failover (vm1)");
	told_only("all clear on host1/host2: VM down (vm1); still open: failover (vm1)\n");
}

static void a_move_is_only_recorded(void **)
{
	begin(1);
	crm.failure[crm.failures++] =
	    (struct pacemaker_failure){.rsc = "vm1", .node = "host1", .when = "last week"};
	list.unit[0].host[THERE].fenced = "last week";
	pass(HOUR);
	set_vm(list.unit, "off", THERE, VT_RED);
	set_mirror(&list.unit[0].host[THERE], "STOP", -1);
	pass(5);
	host1_is_gone(list.unit); /* it is rebooted, in order */
	set_mirror(&list.unit[0].host[HERE], "ALONE", 1);
	pass(5);
	set_vm(list.unit, "running", HERE, VT_GREEN);
	pass(3 * MINUTE);
	runs_on(list.unit, HERE);
	pass(HOUR);
	nothing_told();
	assert_int_equal(history.count, 1);
	assert_string_equal(history.event[0].text, "vm1 was moved from host1 to host2.");
}

static void a_failure_is_no_move(void **)
{
	begin(1);
	crm.failure[crm.failures++] = (struct pacemaker_failure){.rsc = "vm1",
								 .node = "host1",
								 .task = "start",
								 .reason = "no image",
								 .when = "now"};
	set_vm(list.unit, "off", THERE, VT_RED);
	pass(10);
	runs_on(list.unit, HERE);
	pass(2 * MINUTE);
	told("because the start of vm1 failed on host1: no image. Nothing is lost.\n");
	told_only("all clear");
}

static void one_copy_after_five_minutes(void **)
{
	begin(1);
	loses_copy(list.unit);
	pass(5 * MINUTE);
	nothing_told();
	pass(HOUR);
	told_only("vm1 has had only one up-to-date copy since 08:00:11 UTC, on host1");
	set_mirror(&list.unit[0].host[THERE], "unknown", -1);
	pass(HOUR);
	nothing_told(); /* not knowing is no all-clear */
	runs_on(list.unit, THERE);
	pass(MINUTE);
	told_only("vm1 has two up-to-date copies again");
	last_has("lasted from 08:00:11 UTC to 10:05:10 UTC");
}

static void standby_and_its_resync_are_planned(void **)
{
	begin(1);
	site.standby[HERE] = true;
	loses_copy(list.unit);
	pass(8 * HOUR);
	site.standby[HERE] = false;
	resyncs(list.unit, 2 * HOUR, 1000);
	runs_on(list.unit, THERE);
	pass(HOUR);
	nothing_told();
	resyncs(list.unit, 6 * MINUTE, 1000); /* nobody has planned this one */
	told_only("one copy only");
}

static void a_forgotten_standby(void **)
{
	begin(1);
	site.standby[HERE] = true;
	loses_copy(list.unit);
	pass(25 * HOUR);
	told_only("one up-to-date copy since 2027-01-15 08:00:11 UTC");
}

static void the_only_host_in_service_dies(void **)
{
	begin(1);
	site.standby[HERE] = true;
	loses_copy(list.unit);
	pass(HOUR);
	host1_is_gone(list.unit);
	set_vm(list.unit, "off", HERE, VT_ORANGE);
	pass(4 * MINUTE);
	told_only("VM down (vm1)");
	crm.resource[0].disabled = true;
	pass(MINUTE);
	told_only("vm1 has been stopped on purpose");
}

static void a_resync_stalls(void **)
{
	begin(1);
	resyncs(list.unit, HOUR, 0);
	told_only("resync does not advance (vm1)");
	list.count = 0;
	pass(MINUTE);
	told_only("vm1 is no longer protected");
}

static void writes_are_held(void **)
{
	begin(1);
	list.unit[0].host[THERE].held = 3;
	list.unit[0].host[THERE].text = "no quorum; run `vmtwin explain UNIT`";
	pass(4 * MINUTE);
	told_only("vm1 has not been able to write since 08:00:11 UTC. On host1: no quorum; run "
		  "`vmtwin explain vm1`.");
}

static void a_host_without_vmtwind_may_have_paused_it(void **)
{
	begin(1);
	set_vm(list.unit, "running", THERE, VT_ORANGE);
	list.unit->vm.cause_unreported = true;
	list.unit->vm.text = "its own words";
	pass(HOUR);
	told_only("vm1 has been degraded on host1 since");
}

static void an_image_gets_dirty(void)
{
	static struct status_condition dirty = {.host = "host1",
						.text = "it is dirty",
						.command = "vmtwin repair-disks vm1"};
	dirty.name = vt_condition_names[VT_DIRTY];
	set_vm(list.unit, "running", THERE, VT_ORANGE);
	list.unit->vm.condition = &dirty;
	list.unit->vm.conditions = 1;
}

static void a_dirty_image_alarms_until_the_vm_runs_without_it(void **)
{
	begin(1);
	an_image_gets_dirty();
	pass(HOUR);
	told_only(": it is dirty.\nRun on host1:\n    vmtwin repair-disks vm1\n");
	set_vm(list.unit, "off", THERE, VT_ORANGE);
	pass(2 * MINUTE);
	nothing_told();
	runs_on(list.unit, THERE);
	pass(2 * MINUTE);
	told_only("vm1 has no dirty image any more");
}

static void a_half_done_job_alarms_until_it_is_finished(void **)
{
	begin(1);
	struct vt_job *job = &list.unit->host[0].ready.job;
	*job = (struct vt_job){VT_JOB_SNAPSHOT, VT_SNAPSHOT_TAKING,
			       .command = "vmtwin snapshot vm1", .runs = true};
	list.unit->host[1].ready.job = *job;
	pass(HOUR);
	nothing_told();
	job->runs = list.unit->host[1].ready.job.runs = false;
	pass(HOUR);
	told_only("The snapshot of vm1 has been half done since");
	job->runs = list.unit->host[1].ready.job.runs = true;
	pass(2 * MINUTE);
	nothing_told();
	*job = list.unit->host[1].ready.job = (struct vt_job){.kind = VT_JOB_NONE};
	pass(2 * MINUTE);
	told_only("vm1 has no half-done job any more");
}

/* The other host judges and sends all else, and drops this event. */
static void a_new_cause_is_sent_once_beside_the_previous_release(void **)
{
	begin(1);
	outbox.only_new = true;
	news[HERE].unit[0].value[VT_FORK] = 1;
	pass(MINUTE);
	uint64_t its_digest = alarm_digest(&history, false);
	site.judges = false;
	an_image_gets_dirty();
	pass(HOUR);
	nothing_told();
	site.judges_new = true;
	pass(HOUR);
	told_only(": an image needs a repair (vm1)\n");
	assert_int_equal(alarm_digest(&history, true), its_digest);
	assert_int_not_equal(alarm_digest(&history, false), its_digest);
}

static void flapping_is_damped(void **)
{
	begin(1);
	for (int i = 0; i < 100; i++) {
		set_vm(list.unit, "paused", THERE, VT_ORANGE);
		pass(2 * MINUTE);
		runs_on(list.unit, THERE);
		pass(MINUTE);
	}
	assert_int_equal(mails, 3);
	pass(HOUR);
	mails_read = mails - 1;
	told_only("all clear");
}

static void late_messages_keep_their_order(void **)
{
	begin(1);
	server_down = true;
	news[THERE].vmtwind = false;
	pass(2 * MINUTE);
	news[THERE].vmtwind = true;
	pass(HOUR);
	server_down = false;
	pass(MINUTE);
	told("ALARM on host1/host2: service away (host1)");
	last_has("This message is late");
	told_only("work again on host1");
}

static void space_has_two_limits(void **)
{
	begin(3);
	for (int i = 0; i < 10; i++) {
		news[THERE].unit[1].value[VT_FREE_BYTES] = i % 2 ? 11 : 9;
		pass(HOUR);
	}
	told_only("space runs out (host1)");
	news[THERE].units = 1;
	pass(HOUR);
	nothing_told(); /* the worker on the full file system has stopped */
	news[THERE].units = 3;
	news[THERE].unit[1].value[VT_FREE_BYTES] = 12;
	pass(MINUTE);
	told_only("host1 has enough space again");
}

static void fencing_is_one_trouble_of_the_site(void **)
{
	begin(3);
	for (int h = 0; h < 2; h++) {
		for (unsigned i = 0; i < 3; i++)
			list.unit[i].host[h].ready =
			    (struct vt_ready){VT_READY_NO, VT_READY_CLUSTER, .dependent = true,
					      .text = "no witness"};
		pass(HOUR);
	}
	told_only("fencing or witness (host2)");
}

static void a_comparison_is_told_once(void **)
{
	begin(1);
	news[HERE].unit[0].value[VT_VERIFY_TIME] = (uint64_t)site.now;
	pass(HOUR);
	nothing_told();
	news[HERE].unit[0].value[VT_VERIFY_TIME] = (uint64_t)site.now;
	news[HERE].unit[0].value[VT_VERIFY_FOUND] = 2;
	pass(HOUR);
	told("found 2 differences");
	told_only("all clear");
	assert_int_equal(history.count, 2);
}

static void a_host_dies_in_maintenance(void **)
{
	begin(1);
	site.maintenance = true;
	host1_is_gone(list.unit);
	set_vm(list.unit, "off", HERE, VT_RED);
	pass(HOUR);
	nothing_told(); /* only its cluster is stopped: the mirror goes on */
	set_mirror(&list.unit[0].host[HERE], "WAIT", 0);
	pass(4 * MINUTE);
	told_only("VM down (vm1)");
}

static void the_wrong_host_is_switched_off(void **)
{
	begin(1);
	site.standby[HERE] = true;
	set_mirror(&list.unit[0].host[HERE], "STOP", -1);
	set_mirror(&list.unit[0].host[THERE], "STOP", -1);
	set_vm(list.unit, "off", HERE, VT_ORANGE);
	pass(10);
	host1_is_gone(list.unit);
	pass(6 * MINUTE);
	told_only("VM down (vm1)");
}

static void services_are_away(void **)
{
	begin(1);
	site.crm = NULL;
	news[HERE].pacemaker = news[THERE].pacemaker = false;
	set_vm(list.unit, "?", THERE, VT_ORANGE);
	pass(HOUR);
	told_only("Pacemaker on host2 has not answered");
	site.report[THERE] = NULL;
	pass(HOUR);
	told_only("vmtwin-watch on host1 has not answered");
}

static void readiness_cannot_be_checked(void **)
{
	begin(1);
	list.unit[0].host[HERE].ready =
	    (struct vt_ready){VT_READY_DOUBT, VT_READY_CLUSTER, .text = "no answer"};
	pass(HOUR);
	told_only("vm1 may not survive");
}

static void no_all_clear_while_it_is_back(void **)
{
	begin(1);
	server_down = true;
	for (int i = 0; i < 3; i++) {
		set_vm(list.unit, i == 1 ? "running" : "paused", THERE, VT_ORANGE);
		pass(2 * HOUR);
	}
	server_down = false;
	pass(HOUR);
	told_only("ALARM");
	set_vm(list.unit, "running", THERE, VT_GREEN);
	set_mirror(&list.unit[0].host[THERE], "unknown", -1);
	pass(4 * MINUTE);
	nothing_told(); /* its writes may still be held */
}

static void a_corrected_target_gets_what_waits(void **)
{
	begin(1);
	news[HERE].target[0].target = TARGET + 1;
	set_vm(list.unit, "paused", THERE, VT_ORANGE);
	pass(HOUR);
	runs_on(list.unit, THERE);
	pass(HOUR);
	nothing_told();
	news[HERE].target[0].target = TARGET;
	pass(MINUTE);
	told("This message is late");
	told_only("all clear");
}

static void a_restart_is_an_alarm(void **)
{
	begin(1);
	runs_on(list.unit, HERE);
	pass(MINUTE);
	crm.failure[crm.failures++] = (struct pacemaker_failure){.rsc = "vm1",
								 .node = "host2",
								 .task = "monitor",
								 .reason = "gone",
								 .when = "now"};
	set_vm(list.unit, "off", HERE, VT_RED);
	pass(10);
	runs_on(list.unit, HERE);
	list.unit->host[HERE].vm_since++;
	pass(10);
	told_only("vm1 runs on host2 again, after the monitor of vm1 failed on host2: gone. It was "
		  "restarted after 11 s.");
	assert_non_null(alarm_last(&history, ALARM_RESTART, "vm1", "host2"));
	runs_on(list.unit, THERE); /* a move soon after is no failover, nor is one back */
	pass(1);
	runs_on(list.unit, HERE);
	pass(HOUR);
	told_only("all clear");
}

/* It is told by the other one, unless it happens here. */
static void only_one_host_judges(void **)
{
	begin(2);
	site.judges = false;
	news[HERE].unit[1].value[VT_FORK] = 1;
	pass(HOUR);
	nothing_told();
	site.judges = true;
	pass(10);
	told_only("fork (vm2)");
}

static void a_restart_is_told_unless_planned(void **)
{
	begin(1);
	runs_on(list.unit, HERE);
	pass(MINUTE);
	list.unit->host[HERE].vm_since++;
	pass(HOUR);
	nothing_told();
	site.quorate = false;
	pass(2);
	site.quorate = true;
	list.unit->host[HERE].vm_since++;
	pass(10);
	told_only("after host2 had no quorum");
}

/* The VM fails on host1, is restarted there, and comes here seconds later. */
static void arrives_after_a_restart(bool fails_again)
{
	begin(1);
	pass(MINUTE);
	crm.failure[crm.failures++] =
	    (struct pacemaker_failure){.rsc = "vm1", .node = "host1", .when = "now"};
	set_vm(list.unit, "off", THERE, VT_RED);
	pass(5);
	runs_on(list.unit, THERE);
	list.unit->host[THERE].vm_since++;
	pass(5);
	if (fails_again)
		strcpy(crm.failure->when, "again");
	runs_on(list.unit, HERE);
	pass(5);
}

static void a_failure_explains_only_one_start(void **)
{
	arrives_after_a_restart(false);
	assert_int_equal(history.event[0].cause, ALARM_MOVE);
	arrives_after_a_restart(true);
	assert_int_equal(history.event[0].cause, ALARM_FAILOVER);
}

static void a_host_returns_with_its_vm(void **)
{
	begin(1);
	for (int boots = 0; boots < 2; boots++) {
		nothing_told();
		host1_is_gone(list.unit);
		pass(10);
		runs_on(list.unit, THERE);
		list.unit->host[THERE].vm_since += boots;
		pass(40);
	}
	told_only("vm1 runs on host1 again, after host1 stopped answering");
}

static void a_pause_is_told_once(void **)
{
	begin(1);
	news[HERE].unit[0].value[VT_PAUSE_TIME] = (uint64_t)site.now - 1;
	news[HERE].unit[0].value[VT_PAUSE_MS] = 400;
	pass(HOUR);
	told("for 1 s, because that host was cut off");
	told_only("all clear");
}

static void short_outages_are_not_one_long_one(void **)
{
	begin(1);
	for (int i = 0; i < 10; i++) {
		set_vm(list.unit, "off", THERE, VT_RED);
		pass(MINUTE);
		runs_on(list.unit, THERE);
		pass(10);
	}
	nothing_told();
}

static void a_cleanup_is_no_failure(void **)
{
	begin(1);
	crm.failure[crm.failures++] =
	    (struct pacemaker_failure){.rsc = "vm1-mirror", .node = "host1", .when = "Monday"};
	crm.failure[crm.failures++] =
	    (struct pacemaker_failure){.rsc = "vm1", .node = "host1", .when = "Tuesday"};
	pass(HOUR);
	crm.failures--;
	pass(10);
	runs_on(list.unit, HERE);
	pass(HOUR);
	nothing_told();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_restart_is_told_unless_planned),
	    cmocka_unit_test(a_failure_explains_only_one_start),
	    cmocka_unit_test(a_host_returns_with_its_vm),
	    cmocka_unit_test(a_pause_is_told_once),
	    cmocka_unit_test(short_outages_are_not_one_long_one),
	    cmocka_unit_test(a_cleanup_is_no_failure),
	    cmocka_unit_test(a_failover_in_words),
	    cmocka_unit_test(a_failed_fencing_is_told_early),
	    cmocka_unit_test(a_dead_host_is_one_message),
	    cmocka_unit_test(little_patience_lets_a_takeover_end),
	    cmocka_unit_test(an_all_clear_says_what_is_still_open),
	    cmocka_unit_test(a_move_is_only_recorded),
	    cmocka_unit_test(a_failure_is_no_move),
	    cmocka_unit_test(one_copy_after_five_minutes),
	    cmocka_unit_test(standby_and_its_resync_are_planned),
	    cmocka_unit_test(a_forgotten_standby),
	    cmocka_unit_test(the_only_host_in_service_dies),
	    cmocka_unit_test(a_resync_stalls),
	    cmocka_unit_test(writes_are_held),
	    cmocka_unit_test(a_host_without_vmtwind_may_have_paused_it),
	    cmocka_unit_test(a_dirty_image_alarms_until_the_vm_runs_without_it),
	    cmocka_unit_test(a_half_done_job_alarms_until_it_is_finished),
	    cmocka_unit_test(a_new_cause_is_sent_once_beside_the_previous_release),
	    cmocka_unit_test(flapping_is_damped),
	    cmocka_unit_test(late_messages_keep_their_order),
	    cmocka_unit_test(space_has_two_limits),
	    cmocka_unit_test(fencing_is_one_trouble_of_the_site),
	    cmocka_unit_test(a_comparison_is_told_once),
	    cmocka_unit_test(a_host_dies_in_maintenance),
	    cmocka_unit_test(the_wrong_host_is_switched_off),
	    cmocka_unit_test(services_are_away),
	    cmocka_unit_test(readiness_cannot_be_checked),
	    cmocka_unit_test(no_all_clear_while_it_is_back),
	    cmocka_unit_test(a_corrected_target_gets_what_waits),
	    cmocka_unit_test(a_restart_is_an_alarm),
	    cmocka_unit_test(only_one_host_judges),
	};
	setenv("TZ", "UTC", 1);
	tzset();
	return cmocka_run_group_tests(tests, NULL, NULL);
}
