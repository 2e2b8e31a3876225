// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/alarm/message.h"

#include <stdlib.h>

#include "monitoring/alarm/internal.h"
#include "monitoring/alarm/present.h"

#define GATHER_S 5	/* the wait for further events to join a message */
#define GATHER_MAX_S 60 /* the longest such wait */
#define SIBLING_S 180	/* events that began so close together are one */
#define SIBLING_WAIT_S 3600
#define ROUND_WAIT_S (3 * 3600) /* for the next backup or drill of a round */
/* The rest is for the text, which appears twice, and may double in size in JSON. */
#define EVENTS_BYTES (ALARM_JSON_MAX - 5 * ALARM_TEXT_MAX)

static bool is_due(const struct alarm_event *e, uint32_t target, enum alarm_notice notice)
{
	const struct alarm_mark *m = alarm_mark_of(e, target);
	return m && m->told + 1 == notice && (notice == ALARM_NOTICE_ALARM || e->ended);
}

unsigned alarm_waiting(const struct alarm_history *h, uint32_t target)
{
	unsigned count = 0;
	for (const struct alarm_event *e = h->event; e < h->event + h->count; e++)
		count += is_due(e, target, ALARM_NOTICE_ALARM) ||
			 is_due(e, target, ALARM_NOTICE_ALL_CLEAR);
	return count;
}

static enum alarm_cause family_of(const struct alarm_event *e)
{
	return e->cause == ALARM_ONE_COPY ? ALARM_FAILOVER : e->cause;
}

static bool is_sibling(const struct alarm_event *a, const struct alarm_event *b)
{
	return family_of(a) == family_of(b) && alarm_text_equals(a->host, b->host) &&
	       llabs(a->raised - b->raised) <= SIBLING_S;
}

/* A round of backups or drills may take all night, so the wait lasts while siblings end. */
static bool waits_for_siblings(const struct alarm_history *h, const struct alarm_event *e,
			       int64_t now)
{
	if (e->cause != ALARM_BACKUP && e->cause != ALARM_DRILL)
		return llabs(now - e->ended) < SIBLING_WAIT_S;
	for (const struct alarm_event *o = h->event; o < h->event + h->count; o++)
		if (o->ended && is_sibling(o, e) && llabs(now - o->ended) < ROUND_WAIT_S)
			return true;
	return false;
}

/*
 * Returns true if an all-clear must wait. Ten VMs of a returning host catch up one after another,
 * and should get one all-clear. Also, the last message must not be an all-clear while the same
 * trouble is back.
 */
static bool must_wait(const struct alarm_history *h, const struct alarm_event *e, int64_t now)
{
	for (const struct alarm_event *o = h->event; o < h->event + h->count; o++) {
		if (o->ended || family_of(o) != family_of(e))
			continue;
		bool same_host = alarm_text_equals(o->host, e->host);
		if (alarm_text_equals(o->unit, e->unit) &&
		    (e->unit[0] || same_host || alarm_is_of_site(e->cause)))
			return true;
		if (is_sibling(o, e) && waits_for_siblings(h, e, now))
			return true;
	}
	return false;
}

static struct alarm_failure *failure_of(struct alarm_outbox *o, uint64_t id,
					enum alarm_notice notice)
{
	for (struct alarm_failure *f = o->failure; f < o->failure + o->failures; f++)
		if (f->id == id && f->notice == notice)
			return f;
	return NULL;
}

static size_t json_bytes(const struct alarm_event *e)
{
	struct json_object *json = vt_json_begin();
	alarm_event_put_present(e, json);
	size_t bytes = strlen(vt_json_line(json)) + strlen(", ");
	json_object_put(json);
	return bytes;
}

/* What does not fit is left for the next message. */
static void keep_within_bounds(struct alarm_message *m, const struct alarm_history *h)
{
	size_t bytes = 0;
	unsigned kept = 0;
	for (const struct alarm_event *e = h->event; kept < m->count; e++) {
		if (e->id != m->id[kept])
			continue;
		bytes += json_bytes(e);
		if (bytes > EVENTS_BYTES)
			break;
		kept++;
	}
	m->count = kept;
}

static bool may_go(const struct alarm_history *h, const struct alarm_event *e,
		   const struct alarm_outbox *o, enum alarm_notice notice, int64_t now)
{
	return is_due(e, o->message.target, notice) && (!o->only_new || alarm_is_new(e->cause)) &&
	       !(notice == ALARM_NOTICE_ALL_CLEAR && must_wait(h, e, now));
}

/*
 * Fills the message with the events of that failed attempt or, if attempt is 0, with those not yet
 * tried. Returns false if there are none, or if more may come. A time in the future means that the
 * clock was set back, and nothing waits for it.
 */
static bool gather(struct alarm_outbox *o, const struct alarm_history *h, enum alarm_notice notice,
		   uint64_t attempt, int64_t now)
{
	struct alarm_message *m = &o->message;
	bool fresh = false, overdue = false;
	m->notice = notice;
	m->count = 0;
	m->withholds = m->perishable = false;
	for (const struct alarm_event *e = h->event; e < h->event + h->count; e++) {
		if (!may_go(h, e, o, notice, now))
			continue;
		const struct alarm_failure *f = failure_of(o, e->id, notice);
		if ((f ? f->attempt : 0) != attempt)
			continue;
		int64_t age_s =
		    llabs(now - (notice == ALARM_NOTICE_ALL_CLEAR ? e->ended : e->raised));
		fresh = fresh || age_s < GATHER_S;
		overdue = overdue || (age_s >= GATHER_MAX_S && m->count == 0);
		m->withheld[m->count] = attempt != 0 && alarm_gives_up_host_now(e);
		m->seemed_over[m->count] = alarm_seems_over(e);
		m->withholds = m->withholds || m->withheld[m->count];
		if (attempt == 0 && !o->way_is_open && alarm_gives_up_host_now(e))
			m->perishable = true;
		m->id[m->count++] = e->id;
	}
	if (m->count == 0 || (fresh && !overdue))
		return false;
	keep_within_bounds(m, h);
	return true;
}

static const struct alarm_failure *
longest_waiting(struct alarm_outbox *o, const struct alarm_history *h, struct alarm_moment at)
{
	const struct alarm_failure *first = NULL;
	for (const struct alarm_event *e = h->event; e < h->event + h->count; e++)
		for (enum alarm_notice notice = ALARM_NOTICE_ALARM;
		     notice <= ALARM_NOTICE_ALL_CLEAR; notice++) {
			if (!may_go(h, e, o, notice, at.now))
				continue;
			const struct alarm_failure *f = failure_of(o, e->id, notice);
			if (f && f->next_s <= at.clock_s && (!first || f->attempt < first->attempt))
				first = f;
		}
	return first;
}

bool alarm_message_select_next(struct alarm_outbox *o, const struct alarm_history *h,
			       uint32_t target, struct alarm_moment at)
{
	o->message.target = target;
	for (enum alarm_notice notice = ALARM_NOTICE_ALARM; notice <= ALARM_NOTICE_ALL_CLEAR;
	     notice++) {
		if (gather(o, h, notice, 0, at.now))
			return true;
		if (o->message.count > 0)
			return false;
	}
	if (!at.repeats)
		return false;
	const struct alarm_failure *f = longest_waiting(o, h, at);
	return f && gather(o, h, f->notice, f->attempt, at.now);
}

bool alarm_message_withholds(const struct alarm_message *m, uint64_t id)
{
	for (unsigned i = 0; i < m->count; i++)
		if (m->id[i] == id)
			return m->withheld[i];
	return false;
}

static void mark_sent(const struct alarm_message *m, struct alarm_history *h)
{
	for (unsigned i = 0; i < m->count; i++) {
		struct alarm_event *e = alarm_find(h, m->id[i]);
		if (!e || m->withheld[i])
			continue;
		alarm_mark(h, e, m->target, m->notice);
		if (m->seemed_over[i])
			e->present.sent_as_over = true;
	}
}

/*
 * Forgets the failures of events that are no longer due, as the other host may have delivered them.
 * Afterwards an event has at most one failure.
 */
static void forget_sent(struct alarm_outbox *o, struct alarm_history *h)
{
	for (unsigned i = o->failures; i > 0; i--) {
		struct alarm_failure *f = &o->failure[i - 1];
		const struct alarm_event *e = alarm_find(h, f->id);
		if (!e || !is_due(e, o->message.target, f->notice))
			*f = o->failure[--o->failures];
	}
}

void alarm_message_delivered(struct alarm_outbox *o, struct alarm_history *h)
{
	o->way_is_open = o->message.withholds;
	mark_sent(&o->message, h);
	forget_sent(o, h);
	/*
	 * The target is reachable, so the withheld events are sent next as if they had never
	 * failed.
	 */
	for (unsigned i = o->failures; i > 0; i--)
		if (alarm_message_withholds(&o->message, o->failure[i - 1].id))
			o->failure[i - 1] = o->failure[--o->failures];
	for (struct alarm_failure *f = o->failure; f < o->failure + o->failures; f++) {
		f->next_s = 0;
		f->overtaken = f->refusals > 0;
	}
}

static enum alarm_disposition note_refusal(struct alarm_failure *f, int64_t clock_s)
{
	if (f->overtaken)
		return ALARM_DROPPED;
	if (++f->refusals >= ALARM_REFUSALS_MAX) {
		f->next_s = INT64_MAX;
		return ALARM_SHELVED;
	}
	f->next_s = clock_s + ((int64_t)ALARM_RETRY_S << (f->refusals - 1));
	return ALARM_REPEATED;
}

enum alarm_disposition alarm_message_failed(struct alarm_outbox *o, struct alarm_history *h,
					    bool refused, int64_t clock_s)
{
	const struct alarm_message *m = &o->message;
	enum alarm_disposition disposition = ALARM_REPEATED;
	forget_sent(o, h);
	o->way_is_open = false;
	o->attempts++;
	for (unsigned i = 0; i < m->count && o->failures < ALARM_EVENTS_MAX; i++) {
		struct alarm_failure *f = failure_of(o, m->id[i], m->notice);
		if (!f) {
			f = &o->failure[o->failures++];
			*f = (struct alarm_failure){.id = m->id[i], .notice = m->notice};
		}
		f->attempt = o->attempts;
		if (refused)
			disposition = note_refusal(f, clock_s);
	}
	if (disposition == ALARM_DROPPED) {
		memset(o->message.withheld, 0, sizeof o->message.withheld);
		mark_sent(m, h);
	}
	return disposition;
}
