// SPDX-License-Identifier: GPL-2.0-or-later
/* Messages: their size, their words for many VMs, and what follows when a target fails. */
#include "tests/unit/unit.h"

#include <stdio.h>

#include "monitoring/alarm/message.h"
#include "monitoring/alert/alert.h"
#include "base/text/json_read.h"

#define TARGET 7
#define DAY 86400

static struct alarm_history history;
static struct alarm_outbox outbox;
static int64_t now;
static char text[2 * ALARM_TEXT_MAX];

static int begin(void **)
{
	history.count = outbox.failures = 0;
	now = 1800000000;
	return 0;
}

/* In words, each @ is the unit's name. */
static struct alarm_event *add(enum alarm_cause cause, const char *unit, const char *words)
{
	struct alarm_event e = {.id = history.count + 1,
				.cause = cause,
				.host = "host1",
				.raised = now,
				.marks = 1,
				.mark[0].target = TARGET};
	snprintf(e.unit, sizeof e.unit, "%s", unit);
	for (char *out = e.text; *words; words++) {
		if (*words == '@')
			out = stpcpy(out, unit);
		else
			out = mempcpy(out, words, 1);
	}
	alarm_merge(&history, &e);
	return alarm_find(&history, e.id);
}

static bool is_due(int64_t seconds_later)
{
	now += seconds_later;
	return alarm_message_select_next(&outbox, &history, TARGET,
					 (struct alarm_moment){now, now, true});
}

/* The number of its events. */
static size_t write_next(const char *host)
{
	assert_true(is_due(10));
	struct json_object *json = alarm_message_json(&outbox.message, &history,
						      (const char *const[]){host, host}, host, now);
	size_t events = vt_json_count(vt_json_get(json, "events"));
	assert_true(strlen(vt_json_get_text(json, "subject")) <= ALARM_SUBJECT_MAX);
	assert_true(strlen(vt_json_get_text(json, "text")) <= ALARM_TEXT_MAX);
	assert_true(strlen(vt_json_line(json)) <= ALARM_JSON_MAX);
	snprintf(text, sizeof text, "%s", vt_json_get_text(json, "text"));
	json_object_put(json);
	return events;
}

static unsigned times_said(const char *words)
{
	unsigned count = 0;
	for (const char *at = text; (at = strstr(at, words)); at++)
		count++;
	return count;
}

static void what_is_alike_is_said_once(void **)
{
	char unit[16], words[128];
	for (int i = 1; i <= 22; i++) {
		snprintf(unit, sizeof unit, "vm%d", i);
		snprintf(words, sizeof words, "@ runs since 03:12:%02d. Nothing is lost.", i);
		add(ALARM_FAILOVER, unit, words);
	}
	add(ALARM_FAILOVER, "db", "@ runs since 03:12:30. At most 7 MiB are lost.");
	assert_int_equal(write_next("a"), 23);
	assert_int_equal(times_said("Nothing is lost"), 1);
	assert_int_equal(times_said("times, the same is true of 21 more VMs: vm2, vm3, "), 1);
	assert_int_equal(times_said("vm21, vm22.\n"), 1);
	assert_int_equal(times_said("db runs since 03:12:30. At most 7 MiB"), 1);
	add(ALARM_FAILOVER, "mail", "@ runs since 03:12:31. At most 70 MiB are lost.");
	add(ALARM_FAILOVER, "web", "@ runs since 03:12:32. At most 7 MiB are lost.");
	write_next("a");
	assert_int_equal(times_said(
			     "times and figures, the same is true of 2 more VMs: mail, web."),
			 1);
}

static void another_host_is_not_alike(void **)
{
	add(ALARM_PAUSED, "a", "@ is paused on host1.");
	add(ALARM_PAUSED, "b", "@ is paused on host1.");
	add(ALARM_PAUSED, "c", "@ is paused on host2.");
	write_next("a");
	assert_int_equal(times_said("is paused"), 3);
}

static void the_largest_history_is_told_within_bounds(void **)
{
	char host[VT_HOST_NAME_MAX + 1] = "";
	size_t told = 0;
	memset(host, 'h', sizeof host - 1);
	for (unsigned i = 0; i < 300; i++) {
		struct alarm_event *e = add(i % ALARM_ALARMS, "", "");
		snprintf(e->unit, sizeof e->unit, "u%062u", i);
		memset(e->text, i % 2 ? '"' : 'a' + (int)(i % 26), sizeof e->text - 1);
		memset(e->command, '/', sizeof e->command - 1);
		memcpy(e->host, host, sizeof host);
	}
	while (told < 300) {
		told += write_next(host);
		assert_int_equal(times_said("Without room for the details: "), 1);
		assert_int_equal(times_said("//"), 0); /* no part of a command */
		alarm_message_delivered(&outbox, &history);
	}
	assert_int_equal(alarm_waiting(&history, TARGET), 0);
}

static void a_failed_message_blocks_nothing(void **)
{
	add(ALARM_DOWN, "a", "It always fails.");
	write_next("a");
	alarm_message_failed(&outbox, &history, false, now);
	uint64_t later = add(ALARM_FORK, "b", "It fails once.")->id;
	assert_int_equal(write_next("a"), 1);
	assert_int_equal(outbox.message.id[0], later);
	alarm_message_failed(&outbox, &history, false, now);
	assert_false(alarm_message_select_next(&outbox, &history, TARGET,
					       (struct alarm_moment){now, now, false}));
	write_next("a");
	assert_int_equal(times_said("always"), 1);
	alarm_message_failed(&outbox, &history, false, now);
	assert_int_equal(write_next("a"), 1);
	assert_int_equal(outbox.message.id[0], later);
	alarm_message_delivered(&outbox, &history);
	alarm_end(&history, alarm_find(&history, later), now, "It is over.");
	write_next("a");
	assert_int_equal(times_said("It is over."), 1);
	alarm_message_delivered(&outbox, &history);
	for (int i = 0; i < 100; i++) {
		assert_true(is_due(60));
		assert_int_equal(alarm_message_failed(&outbox, &history, false, now),
				 ALARM_REPEATED);
	}
}

static void a_refusal_is_not_tried_for_ever(void **)
{
	unsigned tries = 0;
	enum alarm_disposition fate = ALARM_REPEATED;
	add(ALARM_DOWN, "a", "It is refused.");
	for (int minute = 0; minute < 2 * DAY / 60; minute++)
		if (is_due(60)) {
			tries++;
			fate = alarm_message_failed(&outbox, &history, true, now);
		}
	assert_int_equal(tries, ALARM_REFUSALS_MAX);
	assert_int_equal(fate, ALARM_SHELVED);
	assert_int_equal(alarm_waiting(&history, TARGET), 1);
	add(ALARM_FORK, "b", "It is accepted.");
	assert_int_equal(write_next("a"), 1);
	alarm_message_delivered(&outbox, &history);
	assert_true(is_due(1));
	assert_int_equal(alarm_message_failed(&outbox, &history, true, now), ALARM_DROPPED);
	assert_int_equal(alarm_waiting(&history, TARGET), 0);
}

static void an_answer_keeps_no_secret(void **)
{
	char answer[] = "user me, p@ss: no topic 'S3CRET' in the meantime; token=xyz";
	alert_redact_url(answer, "ntfy://me:p%40ss@example.org/s3cret?token=xyz");
	assert_string_equal(answer, "user **, ****: no topic '******' in the meantime; token=***");
}

int main(void)
{
	const struct CMUnitTest tests[] =
	    {cmocka_unit_test_setup(what_is_alike_is_said_once, begin),
	     cmocka_unit_test_setup(another_host_is_not_alike, begin),
	     cmocka_unit_test_setup(the_largest_history_is_told_within_bounds, begin),
	     cmocka_unit_test_setup(a_failed_message_blocks_nothing, begin),
	     cmocka_unit_test_setup(a_refusal_is_not_tried_for_ever, begin),
	     cmocka_unit_test(an_answer_keeps_no_secret)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
