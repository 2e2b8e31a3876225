// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/alarm/history.h"

#include <string.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "base/text/text.h"

const struct al_cause_names al_cause[AL_CAUSES] = {
    [AL_FAILOVER] = {"failover", "failover", 1},
    [AL_DOWN] = {"down", "VM down", 1},
    [AL_PAUSED] = {"paused", "VM stands still", 1},
    [AL_INTERRUPTED] = {"interrupted", "VM was interrupted", 4},
    [AL_FORK] = {"fork", "fork", 1},
    [AL_DIFFERENCES] = {"differences", "copies differ", 1},
    [AL_STALL] = {"stall", "resync does not advance", 1},
    [AL_ONE_COPY] = {"one-copy", "one copy only", 1},
    [AL_NOT_READY] = {"not-ready", "not ready", 1},
    [AL_BACKUP] = {"backup", "no recent backup", 2},
    [AL_DRILL] = {"drill", "drill failed", 2},
    [AL_FENCING] = {"fencing", "fencing or witness", 1},
    [AL_REPOSITORY] = {"repository", "backup repository", 3},
    [AL_UPDATE] = {"update", "update is stuck", 6},
    [AL_NETWORK] = {"network", "a network has failed", 7},
    [AL_FENCE_DEVICE] = {"fence-device", "a fence device has failed", 7},
    [AL_SPACE] = {"space", "space runs out", 1},
    [AL_DISK] = {"disk", "sick disk", 5},
    [AL_AWAY] = {"away", "service away", 1},
    [AL_MOVE] = {"move", "moved", 1},
    [AL_RESTART] = {"restart", "restarted", 1},
    [AL_VERIFIED] = {"verified", "verified", 1},
    [AL_RESTORED] = {"restored", "restored", 3},
};

static void touch(struct al_history *h, struct al_event *e)
{
	e->shared = false;
	h->changed = true;
}

struct al_event *al_find(struct al_history *h, uint64_t id)
{
	for (struct al_event *e = h->event; e < h->event + h->count; e++)
		if (e->id == id)
			return e;
	return NULL;
}

const struct al_event *al_last(const struct al_history *h, enum al_cause cause, const char *unit,
			       const char *host)
{
	for (unsigned i = h->count; i > 0; i--) {
		const struct al_event *e = &h->event[i - 1];
		if (e->cause == cause && strcmp(e->unit, unit) == 0 &&
		    (!host || strcmp(e->host, host) == 0))
			return e;
	}
	return NULL;
}

/* If both hosts have ended it, the earlier one counts. */
void al_end(struct al_history *h, struct al_event *e, int64_t now, const char *text)
{
	if (e->ended && e->ended <= now)
		return;
	e->ended = now;
	vt_text_line(e->end_text, sizeof e->end_text, text);
	touch(h, e);
}

const struct al_mark *al_mark_of(const struct al_event *e, uint32_t target)
{
	for (const struct al_mark *m = e->mark; m < e->mark + e->marks; m++)
		if (m->target == target)
			return m;
	return NULL;
}

/* Of too many targets the lowest stay, so that both hosts keep the same. */
void al_mark(struct al_history *h, struct al_event *e, uint32_t target, enum al_notice notice)
{
	unsigned at = 0;
	while (at < e->marks && e->mark[at].target < target)
		at++;
	bool known = at < e->marks && e->mark[at].target == target;
	if (at == AL_MARKS_MAX || (known && e->mark[at].told >= notice))
		return;
	if (!known) {
		e->marks += e->marks < AL_MARKS_MAX;
		memmove(e->mark + at + 1, e->mark + at, (e->marks - at - 1) * sizeof *e->mark);
	}
	e->mark[at] = (struct al_mark){target, notice};
	touch(h, e);
}

static void drop(struct al_history *h, unsigned at)
{
	memmove(h->event + at, h->event + at + 1, (--h->count - at) * sizeof *h->event);
	h->changed = true;
}

static void make_room(struct al_history *h)
{
	unsigned at = 0;
	while (at < h->count && !h->event[at].ended)
		at++;
	drop(h, at < h->count ? at : 0);
}

static bool is_later(const struct al_event *a, const struct al_event *b)
{
	return a->raised != b->raised ? a->raised > b->raised : a->id > b->id;
}

static struct al_event *insert(struct al_history *h, const struct al_event *e)
{
	if (h->count == AL_EVENTS_MAX)
		make_room(h);
	unsigned at = h->count;
	while (at > 0 && is_later(&h->event[at - 1], e))
		at--;
	memmove(h->event + at + 1, h->event + at, (h->count++ - at) * sizeof *e);
	h->event[at] = *e;
	h->event[at].marks = 0;
	touch(h, &h->event[at]);
	return &h->event[at];
}

void al_merge(struct al_history *h, const struct al_event *e)
{
	struct al_event *own = al_find(h, e->id);
	if (!own)
		own = insert(h, e);
	if (e->ended)
		al_end(h, own, e->ended, e->end_text);
	for (const struct al_mark *m = e->mark; m < e->mark + e->marks; m++)
		al_mark(h, own, m->target, m->told);
}

static bool is_needed(const struct al_history *h, const struct al_event *e)
{
	for (const struct al_mark *m = e->mark; m < e->mark + e->marks; m++)
		if (m->told != AL_NOTICE_ALL_CLEAR)
			return true;
	bool lasting = e->cause == AL_FAILOVER || e->cause == AL_INTERRUPTED ||
		       e->cause == AL_VERIFIED || e->cause == AL_DIFFERENCES;
	return !e->ended || (lasting && al_last(h, e->cause, e->unit, NULL) == e);
}

void al_trim(struct al_history *h)
{
	for (unsigned at = h->count > AL_RECENT ? h->count - AL_RECENT : 0; at > 0; at--)
		if (!is_needed(h, &h->event[at - 1]))
			drop(h, at - 1);
}

bool al_is_of_site(enum al_cause cause)
{
	return cause == AL_FENCING || cause == AL_REPOSITORY || cause == AL_UPDATE ||
	       cause == AL_NETWORK || cause == AL_FENCE_DEVICE;
}

uint64_t al_digest(const struct al_history *h, unsigned edition)
{
	uint64_t sum = 0;
	for (const struct al_event *e = h->event; e < h->event + h->count; e++)
		if (al_cause[e->cause].edition <= edition)
			sum += XXH3_64bits_withSeed(e->mark, e->marks * sizeof *e->mark,
						    e->id ^ (uint64_t)e->ended);
	return sum;
}
