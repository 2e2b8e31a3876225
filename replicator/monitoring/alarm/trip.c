// SPDX-License-Identifier: GPL-2.0-or-later
/* A VM's way from one host to the other: was it a move or a failover, and when did what happen? */
#include <ctype.h>
#include <stdio.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "monitoring/alarm/internal.h"
#include "cluster/pacemaker/verdict.h"

/* A fencing or a failure may be heard of so long before the VM is missed. */
#define AHEAD_S 15
/* After a restart, so long is waited for word of its cause, and for the other host to tell it. */
#define SETTLE_S 20

void al_follow_fencing(struct al_judge *j, const struct al_site *site)
{
	const char *record = site->list->count > 0 ? site->list->unit[0].host[1].fenced : "";
	if (!site->quorate)
		j->cut_off_s = site->clock_s;
	if (!record[0] || al_is(record, j->record))
		return;
	snprintf(j->record, sizeof j->record, "%s", record);
	j->fenced = j->looked ? site->now : 0;
	j->fenced_s = site->clock_s;
}

bool al_trip_lost(const struct al_trip *trip)
{
	return trip->known && trip->step[AL_LEFT];
}

/* Of its VM or its mirror, on the host that had the VM, with so many later ones left out. */
static const struct pacemaker_failure *last_failure(const struct al_case *c, unsigned later)
{
	const struct pacemaker_state *crm = c->site->crm;
	const struct pacemaker_resource *vm =
	    crm ? vm_find(crm, c->unit->name, c->unit->domain) : NULL;
	char mirror[VT_UNIT_NAME_MAX + 8];
	snprintf(mirror, sizeof mirror, "%s-mirror", c->unit->name);
	for (unsigned i = vm ? crm->failures : 0; i > 0; i--) {
		const struct pacemaker_failure *f = &crm->failure[i - 1];
		if (!f->degraded && al_is(f->node, c->unit->host[c->memory->trip.from].name) &&
		    (al_is(f->rsc, vm->id) || al_is(f->rsc, mirror)) && later-- == 0)
			return f;
	}
	return NULL;
}

/* Pacemaker lists failures until somebody cleans them up, one by one: only a new one is a reason.
 */
static void follow_failures(struct al_case *c, bool news)
{
	struct al_memory *m = c->memory;
	enum { KEPT = sizeof m->failure / sizeof *m->failure };
	uint64_t listed[KEPT] = {0};
	const struct pacemaker_failure *f;
	for (unsigned i = 0; i < KEPT && (f = last_failure(c, i)); i++) {
		listed[i] = XXH3_64bits_withSeed(f->when, strlen(f->when), strlen(f->rsc));
		if (news && !memmem(m->failure, sizeof m->failure, &listed[i], sizeof *listed)) {
			m->failed = c->site->now;
			m->failed_s = c->site->clock_s;
		}
	}
	if (c->site->crm)
		memcpy(m->failure, listed, sizeof listed);
}

static void note_step(struct al_trip *trip, enum al_step step, int64_t time)
{
	if (!trip->step[step])
		trip->step[step] = time;
}

static void note_steps(const struct al_judge *j, struct al_case *c)
{
	struct al_trip *trip = &c->memory->trip;
	const struct sv_host *from = &c->unit->host[trip->from];
	int64_t now = c->site->now;
	if (!trip->began_s)
		trip->began_s = c->site->clock_s;
	if (!from->gone && !sv_is_primary(from) && from->state != VT_MIRROR_UNKNOWN)
		trip->stepped_down = true;
	if (from->gone && !trip->stepped_down) {
		note_step(trip, AL_LEFT, now);
		if (from->silent_s >= 0)
			note_step(trip, AL_SILENT, now - from->silent_s);
	}
	if (trip->from == 1 && j->fenced && j->fenced_s + AHEAD_S >= trip->began_s)
		note_step(trip, AL_FENCED, j->fenced);
	if (c->memory->failed && c->memory->failed_s + AHEAD_S >= trip->began_s)
		note_step(trip, AL_FAILED, c->memory->failed);
	trip->cut_off |= trip->from == 0 && j->cut_off_s && j->cut_off_s + AHEAD_S >= trip->began_s;
	if (sv_is_primary(&c->unit->host[!trip->from]))
		note_step(trip, AL_PROMOTED, now);
}

static void say_cause(struct al_case *c)
{
	const int64_t *step = c->memory->trip.step;
	const struct pacemaker_failure *f = last_failure(c, 0);
	const char *from = c->event.host;
	if (step[AL_LEFT])
		al_say(&c->event, "%s stopped answering%s.", from,
		       step[AL_FENCED] ? " and was fenced" : "");
	else if (step[AL_FENCED])
		al_say(&c->event, "%s was fenced.", from);
	else if (c->memory->trip.cut_off)
		al_say(&c->event, "%s had no quorum.", from);
	else if (f)
		al_say(&c->event, "the %s of %s failed on %s: %s.", f->task, f->rsc, from,
		       f->reason);
	else
		al_say(&c->event, "it failed on %s.", from);
}

static void tell_arrival(struct al_case *c)
{
	struct al_event *e = &c->event;
	const struct sv_unit *u = c->unit;
	const struct al_figures *figures = al_figures_of(c->site->news[0], u->name);
	char when[AL_TIME_TEXT];
	memcpy(e->step, c->memory->trip.step, sizeof e->step);
	e->began = e->step[AL_RUNNING] = c->site->now;
	for (unsigned i = 0; i < AL_STEPS; i++)
		if (e->step[i] && e->step[i] < e->began)
			e->began = e->step[i];
	snprintf(e->host, sizeof e->host, "%s", u->host[1].name);
	al_time_text(c->site->now, c->site->now, when);
	if (!e->step[AL_LEFT] && !e->step[AL_FENCED] && !e->step[AL_FAILED]) {
		e->cause = AL_MOVE;
		al_say(e, "%s was moved from %s to %s.", u->name, e->host, u->host[0].name);
		return;
	}
	e->cause = AL_FAILOVER;
	al_say(e, "%s has been running on %s since %s, because ", u->name, u->host[0].name, when);
	say_cause(c);
	if (figures && figures->loss[0])
		al_say(e, " %c%s.", toupper((unsigned char)figures->loss[0]), figures->loss + 1);
	else
		al_say(e, " To see whether its last writes are missing, run `vmtwin log %s`.",
		       u->name);
	if (al_copies(u) < 2)
		al_say(e, " Until %s %s there is one copy.", e->host,
		       u->host[1].gone ? "is back" : "has caught up");
}

/* False: it was planned, or the other host has told it. */
static bool tell_restart(struct al_case *c)
{
	const struct al_trip *trip = &c->memory->trip;
	const struct al_event *told = al_last(c->history, AL_RESTART, c->unit->name, NULL);
	struct al_event *e = &c->event;
	char length[VT_DURATION_TEXT];
	/* A host that was reset remembers nothing. */
	bool unplanned = trip->from == 0 ? trip->step[AL_FAILED] || trip->cut_off
					 : (trip->step[AL_LEFT] || trip->step[AL_FENCED]) &&
					       !(told && told->raised > trip->seen);
	if (!unplanned)
		return false;
	e->cause = AL_RESTART;
	e->began = trip->step[AL_SILENT] ? trip->step[AL_SILENT] : trip->seen;
	snprintf(e->host, sizeof e->host, "%s", c->unit->host[trip->from].name);
	al_say(e, "%s runs on %s again, after ", c->unit->name, e->host);
	say_cause(c);
	al_say(e, " It was restarted after %s.",
	       vt_duration_text(trip->step[AL_RUNNING] - e->began, length));
	return true;
}

/* Pacemaker's word may be some seconds old: the mirror must agree. -1: nowhere for certain. */
static int host_of_vm(const struct sv_unit *u)
{
	for (int i = 0; i < 2; i++)
		if (sv_vm_is_up(u) && al_is(u->vm.host, u->host[i].name) &&
		    sv_is_primary(&u->host[i]) && !u->host[i].gone && u->host[i].vm_since != 0)
			return i;
	return -1;
}

bool al_follow_trip(const struct al_judge *j, struct al_case *c)
{
	struct al_trip *trip = &c->memory->trip;
	int host = host_of_vm(c->unit);
	bool arrived = trip->known && trip->from == 1 && host == 0;
	long boot = host < 0 ? -1 : c->unit->host[host].vm_since;
	bool anew =
	    trip->known && host == trip->from && trip->boot > 0 && boot > 0 && boot != trip->boot;
	follow_failures(c, trip->known);
	if (trip->known && (host != trip->from || anew))
		note_steps(j, c);
	if (anew && !trip->back_s) {
		trip->back_s = c->site->clock_s;
		trip->step[AL_RUNNING] = c->site->now;
	}
	/* Its own host tells that. To wait would make a failover of a move that follows. */
	bool only_failed = trip->step[AL_FAILED] && !trip->step[AL_LEFT] && !trip->step[AL_FENCED];
	bool settled = anew && (only_failed || c->site->clock_s - trip->back_s >= SETTLE_S);
	bool restarted = anew && (host == 0 || settled) && tell_restart(c);
	if (anew && !restarted && !settled)
		return false;
	if (arrived)
		tell_arrival(c);
	if (host >= 0) {
		bool elsewhere = !trip->known || host != trip->from;
		*trip = (struct al_trip){.known = true,
					 .from = host,
					 .boot = boot,
					 .seen = c->site->now};
		if (elsewhere || anew || (c->site->crm && !last_failure(c, 0))) {
			c->memory->failed = 0;
			follow_failures(c, false);
		}
	} else if (al_disabled(c->site, c->unit)) {
		*trip = (struct al_trip){.known = false};
	}
	return arrived || restarted;
}
