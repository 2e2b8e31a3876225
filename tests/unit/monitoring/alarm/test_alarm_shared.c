// SPDX-License-Identifier: GPL-2.0-or-later
/* What the two hosts share: the history, and whose turn it is. */
#include "tests/unit/unit.h"

#include <stdio.h>

#include "monitoring/alarm/history.h"
#include "monitoring/alarm/host_report.h"
#include "base/text/json_read.h"

static struct alarm_history one, two;
static struct alarm_host_report a, b;

/* As it goes over the network. */
static void tell(const struct alarm_history *from, struct alarm_history *to)
{
	struct json_object *message = vt_json_begin(), *events = vt_json_array(message, "events");
	for (unsigned i = from->count; i > 0; i--)
		alarm_event_put(&from->event[i - 1], vt_json_element(events));
	const char *line = vt_json_line(message);
	struct json_object *heard = vt_json_parse(line, strlen(line));
	alarm_events_take(to, vt_json_get(heard, "events"));
	json_object_put(heard);
	json_object_put(message);
}

static void add(struct alarm_history *h, uint64_t id, enum alarm_cause cause, bool ended)
{
	alarm_merge(h, &(struct alarm_event){.id = id,
					     .cause = cause,
					     .unit = "vm1",
					     .raised = (int64_t)id,
					     .ended = ended ? (int64_t)id : 0,
					     .text = "<b>\"x\"</b>"});
}

static void histories_converge(void **)
{
	one.count = two.count = 0;
	add(&one, 1, ALARM_DOWN, false);
	tell(&one, &two);
	alarm_mark(&one, one.event, 9, ALARM_NOTICE_ALARM);
	alarm_end(&one, one.event, 20, "later");
	alarm_mark(&two, two.event, 9, ALARM_NOTICE_NONE);
	alarm_mark(&two, two.event, 5, ALARM_NOTICE_ALL_CLEAR);
	alarm_end(&two, two.event, 10, "earlier");
	add(&two, 2, ALARM_FORK, false);
	assert_int_not_equal(alarm_digest(&one, false), alarm_digest(&two, false));
	tell(&two, &one);
	tell(&one, &two);
	assert_int_equal(alarm_digest(&one, false), alarm_digest(&two, false));
	assert_int_equal(one.count, 2);
	assert_int_equal(alarm_mark_of(one.event, 9)->told, ALARM_NOTICE_ALARM);
	assert_string_equal(one.event[0].end_text, "earlier");
	assert_string_equal(two.event[0].text, "<b>\"x\"</b>");
	one.changed = false;
	tell(&two, &one);
	assert_false(one.changed); /* else they would echo for ever */
}

static void what_is_needed_stays(void **)
{
	one.count = 0;
	add(&one, 1, ALARM_FAILOVER, true);
	add(&one, 2, ALARM_FAILOVER, true);
	add(&one, 3, ALARM_FORK, false);
	add(&one, 4, ALARM_DOWN, true);
	alarm_mark(&one, alarm_find(&one, 4), 9, ALARM_NOTICE_ALARM);
	for (uint64_t id = 5; id < 1000; id++)
		add(&one, id, ALARM_MOVE, true);
	alarm_trim(&one);
	assert_int_equal(one.count, ALARM_RECENT + 3);
	assert_int_equal(one.event[0].id, 2);
	for (uint64_t id = 1000; id < 1000 + 2 * ALARM_EVENTS_MAX; id++)
		add(&one, id, ALARM_MOVE, true);
	assert_int_equal(one.count, ALARM_EVENTS_MAX);
	assert_non_null(alarm_find(&one, 3));
}

static void meet(void)
{
	a = (struct alarm_host_report){.host = "a",
				       .started = 5,
				       .vmtwind = true,
				       .pacemaker = true};
	a.target[a.targets++].target = 9;
	b = a;
	b.host[0] = 'b';
}

static void one_judges(void **)
{
	meet();
	for (unsigned i = 0; i < 3 * 16; i++) {
		a.vmtwind = i & 1;
		b.vmtwind = i & 2;
		a.pacemaker = i & 4;
		b.pacemaker = i & 8;
		b.started = 4 + i / 16;
		assert_int_not_equal(alarm_should_judge(&a, &b), alarm_should_judge(&b, &a));
		assert_true(a.vmtwind == b.vmtwind || alarm_should_judge(&a, &b) == a.vmtwind);
	}
	assert_true(alarm_should_judge(&b, NULL));
}

static void a_failure_passes_the_turn(void **)
{
	meet();
	for (int i = 0; i < 50; i++)
		alarm_record_delivery(a.target, NULL, false);
	for (int i = 0; i < 6; i++) {
		struct alarm_host_report *sender = i % 2 ? &a : &b, *other = i % 2 ? &b : &a;
		assert_true(alarm_should_send(sender, other, 9) &&
			    !alarm_should_send(other, sender, 9));
		alarm_record_delivery(sender->target, other, false);
	}
	a.busy = true;
	assert_false(alarm_should_send(&b, &a, 9));
	a.busy = false;
	b.targets = 0;
	assert_true(alarm_should_send(&a, &b, 9) && !alarm_should_send(&b, &a, 9));
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(histories_converge),
					   cmocka_unit_test(what_is_needed_stays),
					   cmocka_unit_test(one_judges),
					   cmocka_unit_test(a_failure_passes_the_turn)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
