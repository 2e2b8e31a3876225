// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/alarm/message.h"

#include <stdlib.h>

#include "monitoring/alarm/internal.h"
#include "monitoring/alarm/present.h"

#define GATHER_S 5	/* for more of the same */
#define GATHER_MAX_S 60 /* if more keeps coming */
#define SIBLING_S 180	/* events that began so close together are one */
#define SIBLING_WAIT_S 3600
#define ROUND_WAIT_S (3 * 3600) /* for the next backup or drill of a round */
/* The rest is for the words, which are there twice, and may double in JSON. */
#define EVENTS_BYTES (AL_JSON_MAX - 5 * AL_TEXT_MAX)

static bool is_due(const struct al_event *e, uint32_t target, enum al_notice notice)
{
	const struct al_mark *m = al_mark_of(e, target);
	return m && m->told + 1 == notice && (notice == AL_NOTICE_ALARM || e->ended);
}

unsigned al_waiting(const struct al_history *h, uint32_t target)
{
	unsigned count = 0;
	for (const struct al_event *e = h->event; e < h->event + h->count; e++)
		count +=
		    is_due(e, target, AL_NOTICE_ALARM) || is_due(e, target, AL_NOTICE_ALL_CLEAR);
	return count;
}

static enum al_cause family_of(const struct al_event *e)
{
	return e->cause == AL_ONE_COPY ? AL_FAILOVER : e->cause;
}

static bool is_sibling(const struct al_event *a, const struct al_event *b)
{
	return family_of(a) == family_of(b) && al_text_equals(a->host, b->host) &&
	       llabs(a->raised - b->raised) <= SIBLING_S;
}

/* A round of backups or drills may take all night, so the wait lasts while siblings end. */
static bool waits_for_siblings(const struct al_history *h, const struct al_event *e, int64_t now)
{
	if (e->cause != AL_BACKUP && e->cause != AL_DRILL)
		return llabs(now - e->ended) < SIBLING_WAIT_S;
	for (const struct al_event *o = h->event; o < h->event + h->count; o++)
		if (o->ended && is_sibling(o, e) && llabs(now - o->ended) < ROUND_WAIT_S)
			return true;
	return false;
}

/* Ten VMs of a returning host catch up one after the other, and get one all-clear. And the last
 * word must not be an all-clear while the same trouble is back. */
static bool must_wait(const struct al_history *h, const struct al_event *e, int64_t now)
{
	for (const struct al_event *o = h->event; o < h->event + h->count; o++) {
		if (o->ended || family_of(o) != family_of(e))
			continue;
		bool same_host = al_text_equals(o->host, e->host);
		if (al_text_equals(o->unit, e->unit) &&
		    (e->unit[0] || same_host || al_is_of_site(e->cause)))
			return true;
		if (is_sibling(o, e) && waits_for_siblings(h, e, now))
			return true;
	}
	return false;
}

static struct al_failure *failure_of(struct al_outbox *o, uint64_t id, enum al_notice notice)
{
	for (struct al_failure *f = o->failure; f < o->failure + o->failures; f++)
		if (f->id == id && f->notice == notice)
			return f;
	return NULL;
}

static size_t json_bytes(const struct al_event *e)
{
	struct json_object *json = vt_json_begin();
	al_event_put_present(e, json);
	size_t bytes = strlen(vt_json_line(json)) + strlen(", ");
	json_object_put(json);
	return bytes;
}

/* What does not fit is left for the next message. */
static void keep_within_bounds(struct al_message *m, const struct al_history *h)
{
	size_t bytes = 0;
	unsigned kept = 0;
	for (const struct al_event *e = h->event; kept < m->count; e++) {
		if (e->id != m->id[kept])
			continue;
		bytes += json_bytes(e);
		if (bytes > EVENTS_BYTES)
			break;
		kept++;
	}
	m->count = kept;
}

static bool may_go(const struct al_history *h, const struct al_event *e, const struct al_outbox *o,
		   enum al_notice notice, int64_t now)
{
	return is_due(e, o->message.target, notice) && al_cause[e->cause].edition > o->only_after &&
	       !(notice == AL_NOTICE_ALL_CLEAR && must_wait(h, e, now));
}

/*
 * The events of that attempt; 0: those that have had none. False: there are none, or more may come.
 * A time in the future is of a clock that has been set back since: nothing waits for it.
 */
static bool gather(struct al_outbox *o, const struct al_history *h, enum al_notice notice,
		   uint64_t attempt, int64_t now)
{
	struct al_message *m = &o->message;
	bool fresh = false, overdue = false;
	m->notice = notice;
	m->count = 0;
	m->withholds = m->perishable = false;
	for (const struct al_event *e = h->event; e < h->event + h->count; e++) {
		if (!may_go(h, e, o, notice, now))
			continue;
		const struct al_failure *f = failure_of(o, e->id, notice);
		if ((f ? f->attempt : 0) != attempt)
			continue;
		int64_t age_s = llabs(now - (notice == AL_NOTICE_ALL_CLEAR ? e->ended : e->raised));
		fresh = fresh || age_s < GATHER_S;
		overdue = overdue || (age_s >= GATHER_MAX_S && m->count == 0);
		m->withheld[m->count] = attempt != 0 && al_gives_up_host_now(e);
		m->seemed_over[m->count] = al_seems_over(e);
		m->withholds = m->withholds || m->withheld[m->count];
		if (attempt == 0 && !o->way_is_open && al_gives_up_host_now(e))
			m->perishable = true;
		m->id[m->count++] = e->id;
	}
	if (m->count == 0 || (fresh && !overdue))
		return false;
	keep_within_bounds(m, h);
	return true;
}

static const struct al_failure *longest_waiting(struct al_outbox *o, const struct al_history *h,
						struct al_moment at)
{
	const struct al_failure *first = NULL;
	for (const struct al_event *e = h->event; e < h->event + h->count; e++)
		for (enum al_notice notice = AL_NOTICE_ALARM; notice <= AL_NOTICE_ALL_CLEAR;
		     notice++) {
			const struct al_failure *f =
			    may_go(h, e, o, notice, at.now) ? failure_of(o, e->id, notice) : NULL;
			if (f && f->next_s <= at.clock_s && (!first || f->attempt < first->attempt))
				first = f;
		}
	return first;
}

bool al_message_select_next(struct al_outbox *o, const struct al_history *h, uint32_t target,
			    struct al_moment at)
{
	o->message.target = target;
	for (enum al_notice notice = AL_NOTICE_ALARM; notice <= AL_NOTICE_ALL_CLEAR; notice++) {
		if (gather(o, h, notice, 0, at.now))
			return true;
		if (o->message.count > 0)
			return false;
	}
	const struct al_failure *f = at.repeats ? longest_waiting(o, h, at) : NULL;
	return f && gather(o, h, f->notice, f->attempt, at.now);
}

bool al_message_withholds(const struct al_message *m, uint64_t id)
{
	for (unsigned i = 0; i < m->count; i++)
		if (m->id[i] == id)
			return m->withheld[i];
	return false;
}

static void mark_sent(const struct al_message *m, struct al_history *h)
{
	for (unsigned i = 0; i < m->count; i++) {
		struct al_event *e = al_find(h, m->id[i]);
		if (!e || m->withheld[i])
			continue;
		al_mark(h, e, m->target, m->notice);
		if (m->seemed_over[i])
			e->present.sent_as_over = true;
	}
}

/* The other host may have delivered them. Afterwards an event has at most one failure. */
static void forget_sent(struct al_outbox *o, struct al_history *h)
{
	for (unsigned i = o->failures; i > 0; i--) {
		struct al_failure *f = &o->failure[i - 1];
		const struct al_event *e = al_find(h, f->id);
		if (!e || !is_due(e, o->message.target, f->notice))
			*f = o->failure[--o->failures];
	}
}

void al_message_delivered(struct al_outbox *o, struct al_history *h)
{
	o->way_is_open = o->message.withholds;
	mark_sent(&o->message, h);
	forget_sent(o, h);
	/* The way is open, so what was withheld goes next as if it had never failed. */
	for (unsigned i = o->failures; i > 0; i--)
		if (al_message_withholds(&o->message, o->failure[i - 1].id))
			o->failure[i - 1] = o->failure[--o->failures];
	for (struct al_failure *f = o->failure; f < o->failure + o->failures; f++) {
		f->next_s = 0;
		f->overtaken = f->refusals > 0;
	}
}

static enum al_disposition note_refusal(struct al_failure *f, int64_t clock_s)
{
	if (f->overtaken)
		return AL_DROPPED;
	if (++f->refusals >= AL_REFUSALS_MAX) {
		f->next_s = INT64_MAX;
		return AL_SHELVED;
	}
	f->next_s = clock_s + ((int64_t)AL_RETRY_S << (f->refusals - 1));
	return AL_REPEATED;
}

enum al_disposition al_message_failed(struct al_outbox *o, struct al_history *h, bool refused,
				      int64_t clock_s)
{
	const struct al_message *m = &o->message;
	enum al_disposition disposition = AL_REPEATED;
	forget_sent(o, h);
	o->way_is_open = false;
	o->attempts++;
	for (unsigned i = 0; i < m->count && o->failures < AL_EVENTS_MAX; i++) {
		struct al_failure *f = failure_of(o, m->id[i], m->notice);
		if (!f) {
			f = &o->failure[o->failures++];
			*f = (struct al_failure){.id = m->id[i], .notice = m->notice};
		}
		f->attempt = o->attempts;
		if (refused)
			disposition = note_refusal(f, clock_s);
	}
	if (disposition == AL_DROPPED) {
		memset(o->message.withheld, 0, sizeof o->message.withheld);
		mark_sent(m, h);
	}
	return disposition;
}
