// SPDX-License-Identifier: GPL-2.0-or-later
/* What the two hosts share: the history, and whose turn it is. */
#include "tests/unit/unit.h"

#include <stdio.h>

#include "monitoring/alarm/history.h"
#include "monitoring/alarm/host_report.h"
#include "base/text/json_read.h"

static struct al_history one, two;
static struct al_host_report a, b;

/* As it goes over the network. */
static void tell(const struct al_history *from, struct al_history *to)
{
	struct json_object *message = vt_json_begin(), *events = vt_json_array(message, "events");
	for (unsigned i = from->count; i > 0; i--)
		al_event_put(&from->event[i - 1], vt_json_element(events));
	const char *line = vt_json_line(message);
	struct json_object *heard = vt_json_parse(line, strlen(line));
	al_events_take(to, vt_json_get(heard, "events"));
	json_object_put(heard);
	json_object_put(message);
}

static void add(struct al_history *h, uint64_t id, enum al_cause cause, bool ended)
{
	al_merge(h, &(struct al_event){.id = id,
				       .cause = cause,
				       .unit = "vm1",
				       .raised = (int64_t)id,
				       .ended = ended ? (int64_t)id : 0,
				       .text = "<b>\"x\"</b>"});
}

static void histories_converge(void **state)
{
	(void)state;
	one.count = two.count = 0;
	add(&one, 1, AL_DOWN, false);
	tell(&one, &two);
	al_mark(&one, one.event, 9, AL_NOTICE_ALARM);
	al_end(&one, one.event, 20, "later");
	al_mark(&two, two.event, 9, AL_NOTICE_NONE);
	al_mark(&two, two.event, 5, AL_NOTICE_ALL_CLEAR);
	al_end(&two, two.event, 10, "earlier");
	add(&two, 2, AL_FORK, false);
	assert_int_not_equal(al_digest(&one, AL_EDITION), al_digest(&two, AL_EDITION));
	tell(&two, &one);
	tell(&one, &two);
	assert_int_equal(al_digest(&one, AL_EDITION), al_digest(&two, AL_EDITION));
	assert_int_equal(one.count, 2);
	assert_int_equal(al_mark_of(one.event, 9)->told, AL_NOTICE_ALARM);
	assert_string_equal(one.event[0].end_text, "earlier");
	assert_string_equal(two.event[0].text, "<b>\"x\"</b>");
	one.changed = false;
	tell(&two, &one);
	assert_false(one.changed); /* else they would echo for ever */
}

static void what_is_needed_stays(void **state)
{
	(void)state;
	one.count = 0;
	add(&one, 1, AL_FAILOVER, true);
	add(&one, 2, AL_FAILOVER, true);
	add(&one, 3, AL_FORK, false);
	add(&one, 4, AL_DOWN, true);
	al_mark(&one, al_find(&one, 4), 9, AL_NOTICE_ALARM);
	for (uint64_t id = 5; id < 1000; id++)
		add(&one, id, AL_MOVE, true);
	al_trim(&one);
	assert_int_equal(one.count, AL_RECENT + 3);
	assert_int_equal(one.event[0].id, 2);
	for (uint64_t id = 1000; id < 1000 + 2 * AL_EVENTS_MAX; id++)
		add(&one, id, AL_MOVE, true);
	assert_int_equal(one.count, AL_EVENTS_MAX);
	assert_non_null(al_find(&one, 3));
}

static void meet(void)
{
	a = (struct al_host_report){.host = "a", .started = 5, .vmtwind = true, .pacemaker = true};
	a.target[a.targets++].target = 9;
	b = a;
	b.host[0] = 'b';
}

static void one_judges(void **state)
{
	(void)state;
	meet();
	for (unsigned i = 0; i < 3 * 16; i++) {
		a.vmtwind = i & 1;
		b.vmtwind = i & 2;
		a.pacemaker = i & 4;
		b.pacemaker = i & 8;
		b.started = 4 + i / 16;
		assert_int_not_equal(al_should_judge(&a, &b), al_should_judge(&b, &a));
		assert_true(a.vmtwind == b.vmtwind || al_should_judge(&a, &b) == a.vmtwind);
	}
	assert_true(al_should_judge(&b, NULL));
}

static void a_failure_passes_the_turn(void **state)
{
	(void)state;
	meet();
	for (int i = 0; i < 50; i++)
		al_record_delivery(a.target, NULL, false);
	for (int i = 0; i < 6; i++) {
		struct al_host_report *sender = i % 2 ? &a : &b, *other = i % 2 ? &b : &a;
		assert_true(al_should_send(sender, other, 9) && !al_should_send(other, sender, 9));
		al_record_delivery(sender->target, other, false);
	}
	a.busy = true;
	assert_false(al_should_send(&b, &a, 9));
	a.busy = false;
	b.targets = 0;
	assert_true(al_should_send(&a, &b, 9) && !al_should_send(&b, &a, 9));
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(histories_converge),
					   cmocka_unit_test(what_is_needed_stays),
					   cmocka_unit_test(one_judges),
					   cmocka_unit_test(a_failure_passes_the_turn)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
