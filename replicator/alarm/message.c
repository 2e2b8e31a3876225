// SPDX-License-Identifier: GPL-2.0-or-later
#include "alarm/message.h"

#include <stdlib.h>

#include "alarm/internal.h"

#define GATHER_S 5	/* for more of the same */
#define GATHER_MAX_S 60 /* if more keeps coming */
#define SIBLING_S 180	/* events that began so close together are one */
#define SIBLING_WAIT_S 3600
#define NAMES_SHOWN 3

static bool is_due(const struct al_event *e, uint32_t target, enum al_told tells)
{
	const struct al_mark *m = al_mark_of(e, target);
	return m && m->told + 1 == tells && (tells == AL_TOLD_ALARM || e->ended);
}

unsigned al_waiting(const struct al_history *h, uint32_t target)
{
	unsigned count = 0;
	for (const struct al_event *e = h->event; e < h->event + h->count; e++)
		count += is_due(e, target, AL_TOLD_ALARM) || is_due(e, target, AL_TOLD_END);
	return count;
}

static enum al_cause family_of(const struct al_event *e)
{
	return e->cause == AL_ONE_COPY ? AL_FAILOVER : e->cause;
}

/* Ten VMs of a returning host catch up one after the other, and get one all-clear. And the last
 * word must not be an all-clear while the same trouble is back. */
static bool must_wait(const struct al_history *h, const struct al_event *e, int64_t now)
{
	for (const struct al_event *o = h->event; o < h->event + h->count; o++) {
		if (o->ended || family_of(o) != family_of(e))
			continue;
		bool same_host = al_is(o->host, e->host);
		if (al_is(o->unit, e->unit) && (e->unit[0] || same_host || e->cause == AL_FENCING))
			return true;
		if (same_host && llabs(o->raised - e->raised) <= SIBLING_S &&
		    llabs(now - e->ended) < SIBLING_WAIT_S)
			return true;
	}
	return false;
}

/* A time in the future is of a clock that has been set back since: nothing waits for it. */
static bool gather(struct al_message *m, const struct al_history *h, int64_t now)
{
	bool fresh = false, overdue = false;
	m->count = 0;
	for (const struct al_event *e = h->event; e < h->event + h->count; e++) {
		if (!is_due(e, m->target, m->tells) ||
		    (m->tells == AL_TOLD_END && must_wait(h, e, now)))
			continue;
		int64_t age_s = llabs(now - (m->tells == AL_TOLD_END ? e->ended : e->raised));
		fresh = fresh || age_s < GATHER_S;
		overdue = overdue || (age_s >= GATHER_MAX_S && m->count == 0);
		m->id[m->count++] = e->id;
	}
	return m->count > 0 && (!fresh || overdue);
}

bool al_message_due(struct al_message *m, const struct al_history *h, uint32_t target, int64_t now)
{
	m->target = target;
	m->tells = AL_TOLD_ALARM;
	if (gather(m, h, now))
		return true;
	m->tells = AL_TOLD_END;
	return m->count == 0 && gather(m, h, now);
}

void al_message_delivered(const struct al_message *m, struct al_history *h)
{
	for (unsigned i = 0; i < m->count; i++) {
		struct al_event *e = al_find(h, m->id[i]);
		if (e)
			al_mark(h, e, m->target, m->tells);
	}
}

/* ---- words ----------------------------------------------------------------------------------- */

struct letter {
	bool alarm;
	unsigned count;
	const struct al_event *event[AL_EVENTS_MAX]; /* by cause: the worst first */
	const char *const *host;
	int64_t now;
};

/* "vmtwin ALARM on host1/host2: failover (vm1, vm2, vm3 and 7 more), one copy only (vm11)" */
static void put_subject(FILE *out, const struct letter *l)
{
	int first = l->host[1][0] && strcmp(l->host[1], l->host[0]) < 0;
	fprintf(out, "vmtwin %s on %s%s%s: ", l->alarm ? "ALARM" : "all clear", l->host[first],
		l->host[1][0] ? "/" : "", l->host[!first]);
	for (unsigned i = 0, same = 0; i < l->count; i += same) {
		fprintf(out, "%s%s (", i ? ", " : "", al_cause[l->event[i]->cause].headline);
		for (same = 0;
		     i + same < l->count && l->event[i + same]->cause == l->event[i]->cause;
		     same++) {
			const struct al_event *e = l->event[i + same];
			if (same < NAMES_SHOWN)
				fprintf(out, "%s%s", same ? ", " : "",
					e->unit[0] ? e->unit : e->host);
		}
		if (same > NAMES_SHOWN)
			fprintf(out, " and %u more", same - NAMES_SHOWN);
		fputc(')', out);
	}
}

static void put_event(FILE *out, const struct letter *l, const struct al_event *e)
{
	char began[AL_TIME_TEXT], ended[AL_TIME_TEXT];
	al_time_text(e->began, l->now, began);
	al_time_text(e->ended, l->now, ended);
	if (!l->alarm)
		fprintf(out, "%s This ends the alarm \"%s\", which lasted from %s to %s.\n",
			e->end_text, al_cause[e->cause].headline, began, ended);
	else if (e->ended)
		fprintf(out,
			"%s\nThis message is late: the alarm ended at %s. Its all-clear follows.\n",
			e->text, ended);
	else if (e->command[0])
		fprintf(out, "%s\nRun on %s:\n    %s\n", e->text,
			e->host[0] ? e->host : "either host", e->command);
	else
		fprintf(out, "%s\n", e->text);
}

static void put_body(FILE *out, const struct letter *l)
{
	char now[AL_TIME_TEXT];
	for (unsigned i = 0; i < l->count; i++) {
		put_event(out, l, l->event[i]);
		fputc('\n', out);
	}
	fprintf(out, "Sent by %s at %s. `vmtwin status` shows how things are now.\n", l->host[0],
		al_time_text(l->now, 0, now));
}

static void put_both(FILE *out, const struct letter *l)
{
	put_subject(out, l);
	fputs("\n\n", out);
	put_body(out, l);
}

static void add_words(struct json_object *to, const char *key,
		      void (*put)(FILE *, const struct letter *), const struct letter *l)
{
	char *text = NULL;
	size_t len = 0;
	FILE *out = open_memstream(&text, &len);
	if (!out)
		abort();
	put(out, l);
	if (fclose(out) != 0)
		abort();
	vt_json_text(to, key, text);
	free(text);
}

struct json_object *al_message_json(const struct al_message *m, struct al_history *h,
				    const char *const host[2], int64_t now)
{
	struct letter l = {.alarm = m->tells == AL_TOLD_ALARM, .host = host, .now = now};
	struct json_object *to = vt_json_begin();
	uint64_t id = (uint64_t)m->target << 2 | m->tells;
	for (enum al_cause cause = 0; cause < AL_CAUSES; cause++)
		for (unsigned i = 0; i < m->count; i++) {
			const struct al_event *e = al_find(h, m->id[i]);
			if (e && e->cause == cause)
				l.event[l.count++] = e;
		}
	for (unsigned i = 0; i < m->count; i++)
		id += m->id[i];
	vt_json_id(to, "id", id);
	vt_json_text(to, "kind", l.alarm ? "alarm" : "all-clear");
	vt_json_text(to, "host", host[0]);
	add_words(to, "subject", put_subject, &l);
	add_words(to, "body", put_body, &l);
	add_words(to, "text", put_both, &l);
	struct json_object *events = vt_json_array(to, "events");
	for (unsigned i = 0; i < l.count; i++)
		al_event_put(l.event[i], vt_json_element(events));
	return to;
}
