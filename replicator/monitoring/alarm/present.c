// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/alarm/present.h"

#include "base/text/text.h"
#include "monitoring/alarm/internal.h"

bool alarm_is_occurrence(enum alarm_cause cause)
{
	return cause == ALARM_FAILOVER || cause == ALARM_INTERRUPTED || cause == ALARM_DIFFERENCES;
}

bool alarm_is_advised_by_status(enum alarm_cause cause)
{
	return cause == ALARM_DOWN || cause == ALARM_PAUSED || cause == ALARM_ONE_COPY ||
	       cause == ALARM_NOT_READY;
}

static bool has_command(const char *text)
{
	return strchr(text, '`') != NULL;
}

/* Texts are not searched for phrases, so any command in the text of a VM's outage counts. */
static bool may_give_up_host(enum alarm_cause cause, const char *text, const char *command)
{
	static const char lost[] = "vmtwin lost ";
	if (strncmp(command, lost, strlen(lost)) == 0)
		return true;
	return (cause == ALARM_DOWN || cause == ALARM_PAUSED) && has_command(text);
}

bool alarm_may_give_up_host(const struct alarm_event *e)
{
	return may_give_up_host(e->cause, e->text, e->command);
}

bool alarm_gives_up_host_now(const struct alarm_event *e)
{
	const struct alarm_words words = alarm_words_of(e);
	if (words.over || e->present.validity == ALARM_UNCONFIRMED)
		return false;
	return may_give_up_host(e->cause, words.text, words.command);
}

bool alarm_seems_over(const struct alarm_event *e)
{
	return e->present.validity == ALARM_OVER || e->present.validity == ALARM_UNCONFIRMED;
}

/*
 * Notes in which wording new targets got the alarm. The validity is still that of the last poll,
 * from which their message was made.
 */
static void follow_targets(struct alarm_event *e)
{
	unsigned notified_targets = 0;
	for (const struct alarm_mark *m = e->mark; m < e->mark + e->marks; m++)
		notified_targets += m->told != ALARM_NOTICE_NONE;
	if (notified_targets > e->present.notified_targets &&
	    e->present.validity != ALARM_AS_RAISED)
		e->present.sent_reworded = true;
	if (notified_targets > e->present.notified_targets && alarm_seems_over(e))
		e->present.sent_as_over = true;
	e->present.notified_targets = notified_targets;
}

void alarm_present_reset(struct alarm_event *e)
{
	struct alarm_present *present = &e->present;
	follow_targets(e);
	if (present->validity == ALARM_OVER)
		return;
	present->validity = alarm_may_give_up_host(e) ? ALARM_UNCONFIRMED : ALARM_AS_RAISED;
}

void alarm_present_holds(struct alarm_event *e, const struct alarm_event *seen, int64_t began)
{
	struct alarm_present *present = &e->present;
	if (present->ended)
		present->returned = true;
	present->ended = 0;
	present->validity = ALARM_AS_RAISED;
	bool same_advice = alarm_text_equals(seen->command, e->command);
	if (alarm_may_give_up_host(e) && has_command(e->text))
		same_advice = same_advice && alarm_text_equals(seen->text, e->text);
	if (same_advice && !present->returned)
		return;
	present->validity = ALARM_REWORDED;
	present->began = began;
	vt_text_line(present->host, sizeof present->host, seen->host);
	vt_text_line(present->text, sizeof present->text, seen->text);
	vt_text_line(present->command, sizeof present->command, seen->command);
}

void alarm_present_ends(struct alarm_event *e, int64_t ended, const char *all_clear)
{
	struct alarm_present *present = &e->present;
	/* The copies look equal for a moment before the repair of their differences begins. */
	if (present->ended && e->cause != ALARM_DIFFERENCES)
		return;
	present->ended = ended;
	vt_text_line(present->text, sizeof present->text, all_clear);
	if (!alarm_is_occurrence(e->cause))
		present->validity = ALARM_OVER;
}

struct alarm_words alarm_words_of(const struct alarm_event *e)
{
	const struct alarm_present *present = &e->present;
	struct alarm_words words = {.host = e->host,
				    .text = e->text,
				    .command = "",
				    .began = e->began,
				    .end_text = ""};
	if (e->ended) {
		words.over = e->ended;
		words.end_text = e->end_text;
		return words;
	}
	switch (present->validity) {
	case ALARM_AS_RAISED:
		words.command = e->command;
		break;
	case ALARM_UNCONFIRMED:
		break;
	case ALARM_REWORDED:
		words.host = present->host;
		words.text = present->text;
		words.command = present->command;
		words.began = present->began;
		break;
	case ALARM_OVER:
		words.over = present->ended;
		words.end_text = present->text;
		break;
	}
	return words;
}

void alarm_event_put_present(const struct alarm_event *e, struct json_object *to)
{
	const struct alarm_words words = alarm_words_of(e);
	alarm_event_put(e, to);
	vt_json_text_or_null(to, "host", words.host);
	vt_json_number(to, "began", (uint64_t)words.began);
	vt_json_text(to, "text", words.text);
	vt_json_text_or_null(to, "command", words.command);
	if (words.over)
		vt_json_number(to, "over", (uint64_t)words.over);
	else
		vt_json_null(to, "over");
}
