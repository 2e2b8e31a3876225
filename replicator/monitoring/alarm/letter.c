// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Writes the subject and body of a message. Their size is bounded, and what is true of many VMs is
 * stated only once.
 */
#include <stdarg.h>
#include <stdio.h>

#include "monitoring/alarm/internal.h"
#include "monitoring/alarm/message.h"
#include "monitoring/alarm/present.h"
#include "base/text/advice.h"
#include "base/text/text.h"

#define NAMES_SHOWN 3 /* of each cause in a summary */
#define ALIKE_MIN 3   /* two events are listed one by one */
#define NAMES_MAX 600 /* bytes of the names of VMs that are alike */
#define HOST_SHOWN 64
#define SUMMARY_MIN 24 /* bytes of a subject that the names leave for its causes */
#define BODY_MAX (ALARM_TEXT_MAX - ALARM_SUBJECT_MAX - 2)
#define OPEN_MAX 64	 /* bytes of the summary of open alarms, in the subject of an all-clear */
#define LEFT_OUT_MAX 160 /* bytes of the summary of what has no room */
#define LEFT_OUT "Without room for the details: %s.\n\n"

/*
 * A text buffer that is larger than any message, so that its length shows whether something fits.
 */
struct words {
	size_t len;
	char text[2 * ALARM_TEXT_MAX];
};

/* A list of events, sorted by cause with the worst first. */
struct events {
	unsigned count;
	const struct alarm_event *event[ALARM_EVENTS_MAX];
};

struct letter {
	const struct alarm_message *message;
	enum alarm_notice notice;
	struct events all;
	struct events open; /* for an all-clear: the alarms that are still open */
	const char *const *host;
	const char *cluster;
	int64_t now;
};

static __attribute__((format(printf, 2, 3))) void add(struct words *w, const char *fmt, ...)
{
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(w->text + w->len, sizeof w->text - w->len, fmt, ap);
	va_end(ap);
	w->len += strlen(w->text + w->len);
}

static const char *name_of(const struct alarm_event *e)
{
	return e->unit[0] ? e->unit : e->host;
}

/* A trouble that comes and goes, or that both hosts have seen apart, has several events. */
static bool repeats_name(const struct alarm_event *const *event, unsigned at)
{
	for (unsigned i = 0; i < at; i++)
		if (alarm_text_equals(name_of(event[i]), name_of(event[at])))
			return true;
	return false;
}

static unsigned count_names(const struct alarm_event *const *event, unsigned count)
{
	unsigned names = 0;
	for (unsigned i = 0; i < count; i++)
		names += !repeats_name(event, i);
	return names;
}

/* Appends names such as "vm1, vm2, vm3 and 7 more", or only "10" if shown is 0. */
static void add_names(struct words *w, const struct alarm_event *const *event, unsigned count,
		      unsigned shown)
{
	unsigned names = count_names(event, count), added = 0;
	for (unsigned i = 0; i < count && added < shown; i++) {
		if (repeats_name(event, i))
			continue;
		add(w, "%s%s", added ? ", " : "", name_of(event[i]));
		added++;
	}
	if (shown == 0)
		add(w, "%u", names);
	else if (names > shown)
		add(w, " and %u more", names - shown);
}

/* Lists the worst causes, each with up to names_shown names. Further causes are only counted. */
static void list_causes(struct words *w, const struct events *s, unsigned causes_shown,
			unsigned names_shown)
{
	unsigned causes = 0;
	*w = (struct words){.len = 0};
	for (unsigned first = 0, end = 0; first < s->count; first = end) {
		while (end < s->count && s->event[end]->cause == s->event[first]->cause)
			end++;
		causes++;
		if (causes > causes_shown)
			continue;
		add(w, "%s%s (", first ? ", " : "", alarm_cause[s->event[first]->cause].headline);
		add_names(w, s->event + first, end - first, names_shown);
		add(w, ")");
	}
	if (causes <= causes_shown)
		return;
	unsigned rest = causes - causes_shown;
	if (causes_shown == 0)
		add(w, "%u cause%s", rest, rest == 1 ? "" : "s");
	else
		add(w, " and %u more cause%s", rest, rest == 1 ? "" : "s");
}

/*
 * Writes a summary such as "failover (vm1, vm2, vm3 and 7 more), one copy only (vm11)". If that
 * does not fit, names are left out, and then whole causes.
 */
static void summarise(char *out, size_t cap, const struct events *s)
{
	struct words w = {.len = cap};
	for (int names = NAMES_SHOWN; names >= 0 && w.len >= cap; names--)
		list_causes(&w, s, ALARM_CAUSES, (unsigned)names);
	for (int causes = ALARM_CAUSES - 1; causes >= 0 && w.len >= cap; causes--)
		list_causes(&w, s, (unsigned)causes, 0);
	vt_text_line(out, cap, w.text);
}

static bool are_all_over(const struct events *s)
{
	for (unsigned i = 0; i < s->count; i++)
		if (!alarm_words_of(s->event[i]).over)
			return false;
	return s->count > 0;
}

static void write_subject(char out[ALARM_SUBJECT_MAX + 1], const struct letter *l)
{
	int first = l->host[1][0] && strcmp(l->host[1], l->host[0]) < 0;
	int len = snprintf(out, ALARM_SUBJECT_MAX + 1, "vmtwin %s on %.*s%s%.*s: ",
			   l->notice == ALARM_NOTICE_ALARM ? "ALARM" : "all clear", HOST_SHOWN,
			   l->host[first], l->host[1][0] ? "/" : "", HOST_SHOWN, l->host[!first]);
	char open[OPEN_MAX], cluster[HOST_SHOWN + 1];
	struct words end = {.len = 0};
	summarise(open, sizeof open, &l->open);
	if (l->notice == ALARM_NOTICE_ALARM && are_all_over(&l->all))
		add(&end, "; already over");
	if (open[0])
		add(&end, "; still open: %s", open);
	vt_text_line(cluster, sizeof cluster, l->cluster);
	if (cluster[0] &&
	    (size_t)len + end.len + strlen(cluster) + SUMMARY_MIN <= ALARM_SUBJECT_MAX)
		add(&end, " [%s]", cluster);
	summarise(out + len, ALARM_SUBJECT_MAX + 1 - (size_t)len - end.len, &l->all);
	memcpy(out + strlen(out), end.text, end.len + 1);
}

/* Advice to switch a host off must not be read when that host may be well again. */
static void add_former_words(struct words *w, const struct letter *l, const struct alarm_event *e)
{
	char time[ALARM_TIME_TEXT];
	if (alarm_may_give_up_host(e))
		add(w, "The alarm was \"%s\", for %s from %s on. The history has its cause.\n",
		    alarm_cause[e->cause].headline, name_of(e),
		    alarm_time_text(e->began, l->now, time));
	else
		add(w, "At %s the alarm was: %s\n", alarm_time_text(e->raised, l->now, time),
		    e->text);
}

static void add_late_alarm(struct words *w, const struct letter *l, const struct alarm_event *e)
{
	const struct alarm_words words = alarm_words_of(e);
	char time[ALARM_TIME_TEXT];
	add(w, "This message is late: the trouble ended at %s. %s Its all-clear follows.\n",
	    alarm_time_text(words.over, l->now, time), words.end_text);
	add_former_words(w, l, e);
}

static void add_alarm(struct words *w, const struct letter *l, const struct alarm_event *e,
		      bool with_command)
{
	const struct alarm_words words = alarm_words_of(e);
	if (words.over) {
		add_late_alarm(w, l, e);
		return;
	}
	if (alarm_message_withholds(l->message, e->id)) {
		add(w,
		    "This message could not leave at first, so the network may just have returned. "
		    "Another one follows shortly, and says what to do.\n");
		add_former_words(w, l, e);
		return;
	}
	if (e->present.validity == ALARM_UNCONFIRMED) {
		add(w, "Things have changed since this alarm was raised, and it may be over.\n");
		add_former_words(w, l, e);
		return;
	}
	add(w, "%s\n", words.text);
	if (!words.command[0] || !with_command)
		return;
	bool anywhere = !words.host[0] || vt_advice_is_for_either_host(words.command);
	add(w, "Run on %s:\n    %s\n", anywhere ? "either host" : words.host, words.command);
	/* A mail server's queue may keep the message until the outage is over. */
	if (alarm_gives_up_host_now(e))
		add(w, "This message may be late. Run that only if `vmtwin status` still advises "
		       "it.\n");
}

static void add_event(struct words *w, const struct letter *l, const struct alarm_event *e,
		      bool with_command)
{
	char began[ALARM_TIME_TEXT], ended[ALARM_TIME_TEXT];
	if (l->notice == ALARM_NOTICE_ALARM) {
		add_alarm(w, l, e, with_command);
		return;
	}
	add(w, "%s This ends the alarm \"%s\", which lasted from %s to %s.\n", e->end_text,
	    alarm_cause[e->cause].headline, alarm_time_text(e->began, l->now, began),
	    alarm_time_text(e->ended, l->now, ended));
}

/* Appends the first event in full, and only the names of the others. */
static void add_paragraph(struct words *w, const struct letter *l, const struct events *alike,
			  bool in_full)
{
	const struct alarm_event *first = alike->event[0];
	enum alarm_likeness min_likeness = ALARM_SAME;
	unsigned shown = 0;
	size_t bytes = 0;
	add_event(w, l, first, in_full);
	for (unsigned i = 1; i < alike->count; i++) {
		if (alarm_alike(first, alike->event[i], l->notice) != ALARM_SAME)
			min_likeness = ALARM_OTHER_FIGURES;
		bytes += strlen(alike->event[i]->unit) + strlen(", ");
		shown += i == 1 || (in_full && bytes <= NAMES_MAX);
	}
	if (alike->count > 1) {
		add(w, "Apart from the times%s, the same is true of %u more VMs: ",
		    min_likeness == ALARM_SAME ? "" : " and figures",
		    count_names(alike->event + 1, alike->count - 1));
		add_names(w, alike->event + 1, alike->count - 1, shown);
		add(w, ".\n");
	}
	add(w, "\n");
}

/* A command is left out rather than cut. */
static bool add_if_it_fits(struct words *body, size_t max_len, const struct letter *l,
			   const struct events *alike)
{
	for (int in_full = 1; in_full >= 0; in_full--) {
		struct words paragraph = {.len = 0};
		add_paragraph(&paragraph, l, alike, in_full);
		if (body->len + paragraph.len <= max_len) {
			add(body, "%s", paragraph.text);
			return true;
		}
	}
	return false;
}

enum place { UNPLACED, PLACED, NO_ROOM };

/* Places the event at first, with the later ones that are like it. */
static void place_event(struct words *body, size_t max_len, const struct letter *l, unsigned first,
			enum place place[])
{
	struct events alike = {.count = 1, .event[0] = l->all.event[first]};
	unsigned at[ALARM_EVENTS_MAX] = {first};
	for (unsigned i = first + 1; i < l->all.count; i++)
		if (place[i] == UNPLACED &&
		    alarm_alike(alike.event[0], l->all.event[i], l->notice)) {
			at[alike.count] = i;
			alike.event[alike.count++] = l->all.event[i];
		}
	if (alike.count < ALIKE_MIN)
		alike.count = 1;
	bool fits = add_if_it_fits(body, max_len, l, &alike);
	for (unsigned i = 0; i < alike.count; i++)
		place[at[i]] = fits ? PLACED : NO_ROOM;
}

/* Writes the paragraphs within max_len bytes. Events that do not fit are returned in rest. */
static void write_paragraphs(struct words *body, size_t max_len, const struct letter *l,
			     struct events *rest)
{
	enum place place[ALARM_EVENTS_MAX] = {UNPLACED};
	*body = (struct words){.len = 0};
	rest->count = 0;
	for (unsigned i = 0; i < l->all.count; i++) {
		if (place[i] == UNPLACED)
			place_event(body, max_len, l, i, place);
		if (place[i] == NO_ROOM)
			rest->event[rest->count++] = l->all.event[i];
	}
}

static void write_body(struct words *body, const struct letter *l)
{
	char now[ALARM_TIME_TEXT], summary[LEFT_OUT_MAX];
	struct words sender = {.len = 0};
	struct events rest;
	add(&sender, "Sent by %.*s at %s. `vmtwin status` shows how things are now.\n", HOST_SHOWN,
	    l->host[0], alarm_time_text(l->now, 0, now));
	write_paragraphs(body, BODY_MAX - sender.len, l, &rest);
	if (rest.count > 0)
		write_paragraphs(body, BODY_MAX - sender.len - sizeof LEFT_OUT - sizeof summary, l,
				 &rest);
	if (rest.count > 0) {
		summarise(summary, sizeof summary, &rest);
		add(body, LEFT_OUT, summary);
	}
	add(body, "%s", sender.text);
}

static void find_open(struct events *open, const struct alarm_history *h)
{
	for (enum alarm_cause cause = 0; cause < ALARM_ALARMS; cause++)
		for (const struct alarm_event *e = h->event; e < h->event + h->count; e++)
			if (e->cause == cause && !alarm_words_of(e).over)
				open->event[open->count++] = e;
}

struct json_object *alarm_message_json(const struct alarm_message *m, struct alarm_history *h,
				       const char *const host[2], const char *cluster, int64_t now)
{
	struct letter l = {.message = m,
			   .notice = m->notice,
			   .host = host,
			   .cluster = cluster,
			   .now = now};
	char subject[ALARM_SUBJECT_MAX + 1];
	struct words body, text = {.len = 0};
	struct json_object *to = vt_json_begin();
	uint64_t id = (uint64_t)m->target << 2 | m->notice;
	for (enum alarm_cause cause = 0; cause < ALARM_CAUSES; cause++)
		for (unsigned i = 0; i < m->count; i++) {
			const struct alarm_event *e = alarm_find(h, m->id[i]);
			if (e && e->cause == cause)
				l.all.event[l.all.count++] = e;
		}
	for (unsigned i = 0; i < m->count; i++)
		id += m->id[i];
	if (m->withholds) /* or else the next one would be taken for a duplicate */
		id = ~id;
	if (m->notice == ALARM_NOTICE_ALL_CLEAR)
		find_open(&l.open, h);
	write_subject(subject, &l);
	write_body(&body, &l);
	add(&text, "%s\n\n%s", subject, body.text);
	vt_json_id(to, "id", id);
	vt_json_text(to, "kind", m->notice == ALARM_NOTICE_ALARM ? "alarm" : "all-clear");
	vt_json_text(to, "host", host[0]);
	vt_json_text(to, "subject", subject);
	vt_json_text(to, "body", body.text);
	vt_json_text(to, "text", text.text);
	struct json_object *events = vt_json_array(to, "events");
	for (unsigned i = 0; i < l.all.count; i++) {
		struct json_object *event = vt_json_element(events);
		alarm_event_put_present(l.all.event[i], event);
		if (alarm_message_withholds(m, l.all.event[i]->id))
			vt_json_null(event, "command");
	}
	return to;
}
