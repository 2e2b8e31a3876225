// SPDX-License-Identifier: GPL-2.0-or-later
/* An alarm is true when it is read, however late that is. */
#include "tests/unit/monitoring/alarm/mail.h"

#include "monitoring/alarm/present.h"

static void last_lacks(const char *words)
{
	if (strstr(mail[mails_read - 1], words))
		fail_msg("'%s' in: %s", words, mail[mails_read - 1]);
}

static void waits_for_host1(const char *text, const char *command)
{
	runs_on(list.unit, HERE);
	host1_is_gone(list.unit);
	set_vm(list.unit, "paused", HERE, VT_ORANGE);
	list.unit->vm.text = text;
	list.unit->vm.command = command;
}

static void host1_is_missed(void)
{
	waits_for_host1("make sure that host1 is off", "vmtwin lost host1");
}

static void host1_answers(void)
{
	list.unit->host[THERE].gone = false;
	runs_on(list.unit, HERE);
}

static void begin_here(void)
{
	begin(1);
	runs_on(list.unit, HERE);
	pass(10);
}

/* The alarm is raised, and cannot leave. */
static void switch_is_away(void)
{
	begin_here();
	server_down = true;
	host1_is_missed();
	pass(2 * MINUTE);
}

static void mail_leaves(void)
{
	server_down = false;
	pass(1);
}

static void a_dead_host_is_named(void **)
{
	switch_is_away();
	mail_leaves();
	told_only("make sure that host1 is off.\nRun on host2:\n    vmtwin lost host1\n");
	last_has("only if `vmtwin status` still advises it");
}

static void a_return_during_the_delivery_is_told(void **)
{
	switch_is_away();
	host1_answers();
	pass(2);
	assert_true(alarm_message_select_next(&outbox, &history, TARGET,
					      (struct alarm_moment){.now = site.now}));
	host1_is_missed();
	pass(2);
	alarm_message_delivered(&outbox, &history);
	server_down = false;
	pass(2 * MINUTE);
	told_only("vmtwin lost host1");
}

static void an_ended_cause_has_no_command(void **)
{
	for (int judges = 0; judges < 2; judges++) {
		switch_is_away();
		site.judges = judges;
		host1_answers();
		pass(2);
		mail_leaves();
		told_only("VM stands still (vm1); already over\n");
		last_has("the trouble ended at 08:02:20 UTC. vm1 runs again, on host2.");
		last_lacks("vmtwin lost");
		last_lacks("is off");
	}
}

/* The network may have returned a moment ago, so that this host does not know it yet. */
static void a_repeated_message_names_no_host_at_first(void **)
{
	switch_is_away();
	const struct alarm_moment at = {.now = site.now, .repeats = true};
	assert_true(alarm_message_select_next(&outbox, &history, TARGET, at));
	assert_true(outbox.message.perishable);
	alarm_message_failed(&outbox, &history, false, 0);
	assert_true(alarm_message_select_next(&outbox, &history, TARGET, at));
	struct json_object *json =
	    alarm_message_json(&outbox.message, &history, site.host, "", at.now);
	assert_null(strstr(vt_json_line(json), "vmtwin lost"));
	assert_null(strstr(vt_json_get_text(json, "text"), "is off"));
	json_object_put(json);
	alarm_message_delivered(&outbox, &history);
	mail_leaves();
	assert_false(outbox.message.perishable); /* a slow target gets it in the end */
	told_only("vmtwin lost host1");
}

static void programs_get_no_old_command(void **)
{
	switch_is_away();
	host1_answers();
	pass(2);
	struct json_object *json = vt_json_begin();
	alarm_event_put_present(alarm_last(&history, ALARM_PAUSED, "vm1", NULL), json);
	assert_string_equal(vt_json_get_text(json, "command"), "");
	assert_int_equal(vt_json_get_number(json, "over"), site.now - 2);
	assert_int_equal(vt_json_get_number(json, "ended"), 0);
	json_object_put(json);
}

static void a_lasting_cause_gets_the_present_advice(void **)
{
	switch_is_away();
	host1_answers();
	set_vm(list.unit, "paused", HERE, VT_ORANGE);
	list.unit->vm.text = "it is paused by a user";
	list.unit->vm.command = "virsh resume vm1";
	mail_leaves();
	told_only("by a user.\nRun on host2:\n    virsh resume vm1\n");
	last_lacks("vmtwin lost");
}

static void a_command_in_the_text_is_renewed_too(void **)
{
	begin_here();
	server_down = true;
	waits_for_host1("only if that fails is `vmtwin lost host1` needed", "");
	pass(2 * MINUTE);
	list.unit->vm.text = "it will go on";
	mail_leaves();
	told_only("it will go on");
}

static void no_host_is_given_up_in_doubt(void **)
{
	switch_is_away();
	host1_answers();
	set_vm(list.unit, "?", HERE, VT_ORANGE);
	mail_leaves();
	told_only("it may be over");
	last_lacks("vmtwin lost");
	last_lacks("is off");
}

static void a_host_that_sees_less_keeps_the_words(void **)
{
	begin(1);
	server_down = true;
	set_vm(list.unit, "paused", THERE, VT_ORANGE);
	list.unit->vm.command = "virsh resume vm1";
	pass(2 * MINUTE);
	site.judges = news[HERE].pacemaker = false;
	list.unit->vm.command = "pcs cluster start";
	mail_leaves();
	told_only("virsh resume vm1");
}

static void the_end_is_not_guessed_by_a_bystander(void **)
{
	begin(1);
	site.judges = false;
	alarm_merge(&history, &(struct alarm_event){.id = 1,
						    .cause = ALARM_DISK,
						    .host = "host1",
						    .began = site.now,
						    .raised = site.now,
						    .text = "It is slow."});
	pass(MINUTE);
	told_only("sick disk (host1)\n");
}

static void what_was_told_as_over_is_told_when_it_returns(void **)
{
	switch_is_away();
	host1_answers();
	mail_leaves();
	told_only("already over");
	pass(3);
	assert_true(
	    alarm_last(&history, ALARM_PAUSED, "vm1", NULL)->ended); /* without the usual calm */
	host1_is_missed();
	pass(MINUTE);
	mails_read = mails - 1;
	told_only("vmtwin lost host1");
}

static void the_time_is_the_last_beginning(void **)
{
	begin_here();
	host1_is_missed();
	pass(40);
	host1_answers();
	pass(10);
	host1_is_missed();
	pass(30); /* the first 40 s count for the delay */
	told_only("paused on host2 since 08:01:11 UTC");
	assert_int_equal(alarm_last(&history, ALARM_PAUSED, "vm1", NULL)->began, site.now - 29);
}

static void also_if_it_begins_anew_while_the_alarm_waits(void **)
{
	switch_is_away();
	host1_answers();
	pass(10);
	host1_is_missed();
	mail_leaves();
	told_only("paused on host2 since 08:02:31 UTC");
	last_has("vmtwin lost host1");
}

static void the_end_is_the_first_one(void **)
{
	begin(1);
	news[HERE].unit[0].value[VT_PAUSE_TIME] = (uint64_t)site.now - 1;
	pass(10);
	told_only("It was not restarted");
	last_lacks("late");
	set_vm(list.unit, "?", THERE, VT_ORANGE);
	pass(20);
	runs_on(list.unit, HERE);
	pass(MINUTE);
	told_only("vm1 runs again, on host1. Later, as of 08:01:10 UTC: vm1 runs again, on host2.");
	last_has("to 08:00:11 UTC");
}

static void add_event(enum alarm_cause cause, const char *unit, bool ended)
{
	struct alarm_event e = {.id = history.count + 1, .cause = cause, .raised = site.now};
	e.ended = ended ? site.now : 0;
	snprintf(e.unit, sizeof e.unit, "%s", unit);
	alarm_merge(&history, &e);
	if (ended)
		outbox.message.id[outbox.message.count++] = e.id;
}

static void a_subject_has_whole_words_and_each_name_once(void **)
{
	begin(1);
	outbox.message = (struct alarm_message){.notice = ALARM_NOTICE_ALL_CLEAR};
	for (int i = 0; i < 3; i++) {
		add_event(ALARM_INTERRUPTED, "vm1", true);
		add_event(ALARM_INTERRUPTED, "vm2", false);
	}
	add_event(ALARM_FAILOVER, "vm2", false);
	add_event(ALARM_PAUSED, "vm1", false);
	add_event(ALARM_PAUSED, "vm2", false);
	add_event(ALARM_PAUSED, "vm2", false);
	add_event(ALARM_ONE_COPY, "vm1", false);
	struct json_object *json =
	    alarm_message_json(&outbox.message, &history, site.host, "twin", site.now);
	assert_string_equal(vt_json_get_text(json, "subject"),
			    "vmtwin all clear on host1/host2: VM was interrupted (vm1); still "
			    "open: "
			    "failover (1), VM stands still (2) and 2 more causes [twin]");
	json_object_put(json);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_dead_host_is_named),
	    cmocka_unit_test(a_return_during_the_delivery_is_told),
	    cmocka_unit_test(an_ended_cause_has_no_command),
	    cmocka_unit_test(a_repeated_message_names_no_host_at_first),
	    cmocka_unit_test(programs_get_no_old_command),
	    cmocka_unit_test(a_lasting_cause_gets_the_present_advice),
	    cmocka_unit_test(a_command_in_the_text_is_renewed_too),
	    cmocka_unit_test(no_host_is_given_up_in_doubt),
	    cmocka_unit_test(a_host_that_sees_less_keeps_the_words),
	    cmocka_unit_test(the_end_is_not_guessed_by_a_bystander),
	    cmocka_unit_test(what_was_told_as_over_is_told_when_it_returns),
	    cmocka_unit_test(the_time_is_the_last_beginning),
	    cmocka_unit_test(also_if_it_begins_anew_while_the_alarm_waits),
	    cmocka_unit_test(the_end_is_the_first_one),
	    cmocka_unit_test(a_subject_has_whole_words_and_each_name_once),
	};
	setenv("TZ", "UTC", 1);
	tzset();
	return cmocka_run_group_tests(tests, NULL, NULL);
}
