// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/alarm/history.h"

#include <string.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "base/text/text.h"

const struct alarm_cause_names alarm_cause[ALARM_CAUSES] = {
    [ALARM_FAILOVER] = {"failover", "failover"},
    [ALARM_DOWN] = {"down", "VM down"},
    [ALARM_PAUSED] = {"paused", "VM stands still"},
    [ALARM_INTERRUPTED] = {"interrupted", "VM was interrupted"},
    [ALARM_FORK] = {"fork", "fork"},
    [ALARM_DIFFERENCES] = {"differences", "copies differ"},
    [ALARM_STALL] = {"stall", "resync does not advance"},
    [ALARM_ONE_COPY] = {"one-copy", "one copy only"},
    [ALARM_NOT_READY] = {"not-ready", "not ready"},
    [ALARM_BACKUP] = {"backup", "no recent backup"},
    [ALARM_DRILL] = {"drill", "drill failed"},
    [ALARM_DOUBT] = {"doubt", "data has changed without a write"},
    [ALARM_DIRTY] = {"dirty", "an image needs a repair"},
    [ALARM_JOB] = {"job", "a job is half done"},
    [ALARM_FENCING] = {"fencing", "fencing or witness"},
    [ALARM_REPOSITORY] = {"repository", "backup repository"},
    [ALARM_UPDATE] = {"update", "update is stuck"},
    [ALARM_NETWORK] = {"network", "a network has failed"},
    [ALARM_FENCE_DEVICE] = {"fence-device", "a fence device has failed"},
    [ALARM_SETTINGS] = {"settings", "settings differ"},
    [ALARM_SPACE] = {"space", "space runs out"},
    [ALARM_DISK] = {"disk", "sick disk"},
    [ALARM_AWAY] = {"away", "service away"},
    [ALARM_MOVE] = {"move", "moved"},
    [ALARM_RESTART] = {"restart", "restarted"},
    [ALARM_VERIFIED] = {"verified", "verified"},
    [ALARM_RESTORED] = {"restored", "restored"},
    [ALARM_JOB_ENDED] = {"job-ended", "a job has ended"},
};

static void touch(struct alarm_history *h, struct alarm_event *e)
{
	e->shared = false;
	h->changed = true;
}

struct alarm_event *alarm_find(struct alarm_history *h, uint64_t id)
{
	for (struct alarm_event *e = h->event; e < h->event + h->count; e++)
		if (e->id == id)
			return e;
	return NULL;
}

const struct alarm_event *alarm_last(const struct alarm_history *h, enum alarm_cause cause,
				     const char *unit, const char *host)
{
	for (unsigned i = h->count; i > 0; i--) {
		const struct alarm_event *e = &h->event[i - 1];
		if (e->cause == cause && strcmp(e->unit, unit) == 0 &&
		    (!host || strcmp(e->host, host) == 0))
			return e;
	}
	return NULL;
}

/* If both hosts have ended the event, the earlier end counts. */
void alarm_end(struct alarm_history *h, struct alarm_event *e, int64_t now, const char *text)
{
	if (e->ended && e->ended <= now)
		return;
	e->ended = now;
	vt_text_line(e->end_text, sizeof e->end_text, text);
	touch(h, e);
}

const struct alarm_mark *alarm_mark_of(const struct alarm_event *e, uint32_t target)
{
	for (const struct alarm_mark *m = e->mark; m < e->mark + e->marks; m++)
		if (m->target == target)
			return m;
	return NULL;
}

/* If there are too many targets, the lowest ids are kept, so that both hosts keep the same ones. */
void alarm_mark(struct alarm_history *h, struct alarm_event *e, uint32_t target,
		enum alarm_notice notice)
{
	unsigned at = 0;
	while (at < e->marks && e->mark[at].target < target)
		at++;
	bool known = at < e->marks && e->mark[at].target == target;
	if (at == ALARM_MARKS_MAX || (known && e->mark[at].told >= notice))
		return;
	if (!known) {
		e->marks += e->marks < ALARM_MARKS_MAX;
		memmove(e->mark + at + 1, e->mark + at, (e->marks - at - 1) * sizeof *e->mark);
	}
	e->mark[at] = (struct alarm_mark){target, notice};
	touch(h, e);
}

static void drop(struct alarm_history *h, unsigned at)
{
	h->count--;
	memmove(h->event + at, h->event + at + 1, (h->count - at) * sizeof *h->event);
	h->changed = true;
}

static void make_room(struct alarm_history *h)
{
	unsigned at = 0;
	while (at < h->count && !h->event[at].ended)
		at++;
	drop(h, at < h->count ? at : 0);
}

static bool is_later(const struct alarm_event *a, const struct alarm_event *b)
{
	return a->raised != b->raised ? a->raised > b->raised : a->id > b->id;
}

static struct alarm_event *insert(struct alarm_history *h, const struct alarm_event *e)
{
	if (h->count == ALARM_EVENTS_MAX)
		make_room(h);
	unsigned at = h->count;
	while (at > 0 && is_later(&h->event[at - 1], e))
		at--;
	memmove(h->event + at + 1, h->event + at, (h->count - at) * sizeof *e);
	h->count++;
	h->event[at] = *e;
	h->event[at].marks = 0;
	touch(h, &h->event[at]);
	return &h->event[at];
}

void alarm_merge(struct alarm_history *h, const struct alarm_event *e)
{
	struct alarm_event *own = alarm_find(h, e->id);
	if (!own)
		own = insert(h, e);
	if (e->ended)
		alarm_end(h, own, e->ended, e->end_text);
	for (const struct alarm_mark *m = e->mark; m < e->mark + e->marks; m++)
		alarm_mark(h, own, m->target, m->told);
}

static bool is_needed(const struct alarm_history *h, const struct alarm_event *e)
{
	for (const struct alarm_mark *m = e->mark; m < e->mark + e->marks; m++)
		if (m->told != ALARM_NOTICE_ALL_CLEAR)
			return true;
	bool lasting = e->cause == ALARM_FAILOVER || e->cause == ALARM_INTERRUPTED ||
		       e->cause == ALARM_VERIFIED || e->cause == ALARM_DIFFERENCES;
	return !e->ended || (lasting && alarm_last(h, e->cause, e->unit, NULL) == e);
}

void alarm_trim(struct alarm_history *h)
{
	for (unsigned at = h->count > ALARM_RECENT ? h->count - ALARM_RECENT : 0; at > 0; at--)
		if (!is_needed(h, &h->event[at - 1]))
			drop(h, at - 1);
}

bool alarm_is_of_site(enum alarm_cause cause)
{
	return cause == ALARM_FENCING || cause == ALARM_REPOSITORY || cause == ALARM_UPDATE ||
	       cause == ALARM_NETWORK || cause == ALARM_FENCE_DEVICE || cause == ALARM_SETTINGS;
}

bool alarm_is_new(enum alarm_cause cause)
{
	return cause == ALARM_DOUBT || cause == ALARM_DIRTY || cause == ALARM_JOB ||
	       cause == ALARM_SETTINGS || cause == ALARM_JOB_ENDED;
}

uint64_t alarm_digest(const struct alarm_history *h, bool without_new)
{
	uint64_t sum = 0;
	for (const struct alarm_event *e = h->event; e < h->event + h->count; e++)
		if (!without_new || !alarm_is_new(e->cause))
			sum += XXH3_64bits_withSeed(e->mark, e->marks * sizeof *e->mark,
						    e->id ^ (uint64_t)e->ended);
	return sum;
}
