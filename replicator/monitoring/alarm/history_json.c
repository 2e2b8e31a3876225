// SPDX-License-Identifier: GPL-2.0-or-later
/* Converts events to and from JSON, in which they are stored and sent to the other host. */
#include <string.h>

#include "monitoring/alarm/history.h"
#include "base/text/json_read.h"
#include "base/text/text.h"

#define TAKE(e, from, member) \
	vt_text_line((e)->member, sizeof(e)->member, vt_json_get_text(from, #member))

static const char *const step_name[ALARM_STEPS] = {"silent", "left",	 "failed",
						   "fenced", "promoted", "running"};
static const char *const notice_name[] = {"nothing", "alarm", "all-clear"};

void alarm_event_put(const struct alarm_event *e, struct json_object *to)
{
	vt_json_id(to, "id", e->id);
	vt_json_text(to, "cause", alarm_cause[e->cause].key);
	vt_json_bool(to, "alarm", e->cause < ALARM_ALARMS);
	vt_json_text_or_null(to, "unit", e->unit);
	vt_json_text_or_null(to, "host", e->host);
	vt_json_number(to, "began", (uint64_t)e->began);
	vt_json_number(to, "raised", (uint64_t)e->raised);
	vt_json_text(to, "text", e->text);
	vt_json_text_or_null(to, "command", e->command);
	if (e->ended)
		vt_json_number(to, "ended", (uint64_t)e->ended);
	else
		vt_json_null(to, "ended");
	vt_json_text_or_null(to, "end_text", e->end_text);
	struct json_object *steps = vt_json_object(to, "steps"),
			   *marks = vt_json_array(to, "targets");
	for (unsigned i = 0; i < ALARM_STEPS; i++)
		if (e->step[i])
			vt_json_number(steps, step_name[i], (uint64_t)e->step[i]);
	for (const struct alarm_mark *m = e->mark; m < e->mark + e->marks; m++) {
		struct json_object *mark = vt_json_element(marks);
		vt_json_id(mark, "id", m->target);
		vt_json_text(mark, "told", notice_name[m->told]);
	}
}

static void take_marks(struct alarm_event *e, const struct json_object *marks)
{
	for (; e->marks < vt_json_count(marks) && e->marks < ALARM_MARKS_MAX; e->marks++) {
		const struct json_object *from = vt_json_at(marks, e->marks);
		struct alarm_mark *m = &e->mark[e->marks];
		m->target = (uint32_t)vt_json_get_id(from, "id");
		for (enum alarm_notice notice = ALARM_NOTICE_NONE; notice <= ALARM_NOTICE_ALL_CLEAR;
		     notice++)
			if (strcmp(vt_json_get_text(from, "told"), notice_name[notice]) == 0)
				m->told = notice;
	}
}

static bool take_event(struct alarm_event *e, const struct json_object *from)
{
	*e = (struct alarm_event){.id = vt_json_get_id(from, "id"),
				  .began = vt_json_get_number(from, "began"),
				  .raised = vt_json_get_number(from, "raised"),
				  .ended = vt_json_get_number(from, "ended")};
	while (e->cause < ALARM_CAUSES &&
	       strcmp(vt_json_get_text(from, "cause"), alarm_cause[e->cause].key) != 0)
		e->cause++;
	TAKE(e, from, unit);
	TAKE(e, from, host);
	TAKE(e, from, text);
	TAKE(e, from, command);
	TAKE(e, from, end_text);
	for (unsigned i = 0; i < ALARM_STEPS; i++)
		e->step[i] = vt_json_get_number(vt_json_get(from, "steps"), step_name[i]);
	take_marks(e, vt_json_get(from, "targets"));
	return e->id && e->raised && e->cause < ALARM_CAUSES;
}

void alarm_events_take(struct alarm_history *h, const struct json_object *array)
{
	struct alarm_event e;
	for (size_t i = 0; i < vt_json_count(array); i++)
		if (take_event(&e, vt_json_at(array, i)))
			alarm_merge(h, &e);
}
