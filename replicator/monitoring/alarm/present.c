// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/alarm/present.h"

#include "base/text/text.h"
#include "monitoring/alarm/internal.h"

bool al_is_occurrence(enum al_cause cause)
{
	return cause == AL_FAILOVER || cause == AL_INTERRUPTED || cause == AL_DIFFERENCES;
}

bool al_is_advised_by_status(enum al_cause cause)
{
	return cause == AL_DOWN || cause == AL_PAUSED || cause == AL_ONE_COPY ||
	       cause == AL_NOT_READY;
}

static bool has_command(const char *text)
{
	return strchr(text, '`') != NULL;
}

/* A text is not searched for words, so each command in that of a VM's outage counts. */
static bool may_give_up_host(enum al_cause cause, const char *text, const char *command)
{
	static const char lost[] = "vmtwin lost ";
	if (strncmp(command, lost, strlen(lost)) == 0)
		return true;
	return (cause == AL_DOWN || cause == AL_PAUSED) && has_command(text);
}

bool al_may_give_up_host(const struct al_event *e)
{
	return may_give_up_host(e->cause, e->text, e->command);
}

bool al_gives_up_host_now(const struct al_event *e)
{
	const struct al_words words = al_words_of(e);
	if (words.over || e->present.validity == AL_UNCONFIRMED)
		return false;
	return may_give_up_host(e->cause, words.text, words.command);
}

bool al_seems_over(const struct al_event *e)
{
	return e->present.validity == AL_OVER || e->present.validity == AL_UNCONFIRMED;
}

/* The standing is still that of the last look, from which a message was made. */
static void follow_targets(struct al_event *e)
{
	unsigned notified_targets = 0;
	for (const struct al_mark *m = e->mark; m < e->mark + e->marks; m++)
		notified_targets += m->told != AL_NOTICE_NONE;
	if (notified_targets > e->present.notified_targets && e->present.validity != AL_AS_RAISED)
		e->present.sent_reworded = true;
	if (notified_targets > e->present.notified_targets && al_seems_over(e))
		e->present.sent_as_over = true;
	e->present.notified_targets = notified_targets;
}

void al_present_reset(struct al_event *e)
{
	struct al_present *present = &e->present;
	follow_targets(e);
	if (present->validity == AL_OVER)
		return;
	present->validity = al_may_give_up_host(e) ? AL_UNCONFIRMED : AL_AS_RAISED;
}

void al_present_holds(struct al_event *e, const struct al_event *seen, int64_t began)
{
	struct al_present *present = &e->present;
	if (present->ended)
		present->returned = true;
	present->ended = 0;
	present->validity = AL_AS_RAISED;
	bool same_advice = al_text_equals(seen->command, e->command);
	if (al_may_give_up_host(e) && has_command(e->text))
		same_advice = same_advice && al_text_equals(seen->text, e->text);
	if (same_advice && !present->returned)
		return;
	present->validity = AL_REWORDED;
	present->began = began;
	vt_text_line(present->host, sizeof present->host, seen->host);
	vt_text_line(present->text, sizeof present->text, seen->text);
	vt_text_line(present->command, sizeof present->command, seen->command);
}

void al_present_ends(struct al_event *e, int64_t ended, const char *all_clear)
{
	struct al_present *present = &e->present;
	/* The copies look equal for a moment before the repair of their differences begins. */
	if (present->ended && e->cause != AL_DIFFERENCES)
		return;
	present->ended = ended;
	vt_text_line(present->text, sizeof present->text, all_clear);
	if (!al_is_occurrence(e->cause))
		present->validity = AL_OVER;
}

struct al_words al_words_of(const struct al_event *e)
{
	const struct al_present *present = &e->present;
	struct al_words words = {.host = e->host,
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
	case AL_AS_RAISED:
		words.command = e->command;
		break;
	case AL_UNCONFIRMED:
		break;
	case AL_REWORDED:
		words.host = present->host;
		words.text = present->text;
		words.command = present->command;
		words.began = present->began;
		break;
	case AL_OVER:
		words.over = present->ended;
		words.end_text = present->text;
		break;
	}
	return words;
}

void al_event_put_present(const struct al_event *e, struct json_object *to)
{
	const struct al_words words = al_words_of(e);
	al_event_put(e, to);
	vt_json_text_or_null(to, "host", words.host);
	vt_json_number(to, "began", (uint64_t)words.began);
	vt_json_text(to, "text", words.text);
	vt_json_text_or_null(to, "command", words.command);
	if (words.over)
		vt_json_number(to, "over", (uint64_t)words.over);
	else
		vt_json_null(to, "over");
}
