// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Tracks a VM between the hosts, to distinguish a move from a failover or a restart, and to record
 * when each step happened.
 */
#include <ctype.h>
#include <stdio.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "monitoring/alarm/internal.h"
#include "cluster/pacemaker/verdict.h"

/* A fencing or a failure may be reported up to this long before the VM is missed. */
#define AHEAD_S 15
/* After a restart, wait this long for its cause to appear, and for the other host to report it. */
#define SETTLE_S 20

void alarm_follow_fencing(struct alarm_judge *j, const struct alarm_site *site)
{
	const char *record = site->list->count > 0 ? site->list->unit[0].host[1].fenced : "";
	if (!site->quorate)
		j->cut_off_s = site->clock_s;
	if (!record[0] || alarm_text_equals(record, j->record))
		return;
	snprintf(j->record, sizeof j->record, "%s", record);
	j->fenced = j->polled ? site->now : 0;
	j->fenced_s = site->clock_s;
}

bool alarm_vm_host_is_lost(const struct alarm_vm_tracker *tracker)
{
	return tracker->known && tracker->step[ALARM_LEFT];
}

/*
 * Returns the last failure of the VM or its mirror on the host that had the VM, after skipping the
 * `later` newest ones; or NULL.
 */
static const struct pacemaker_failure *last_failure(const struct alarm_case *c, unsigned later)
{
	const struct pacemaker_state *crm = c->site->crm;
	const struct pacemaker_resource *vm =
	    crm ? vm_find(crm, c->unit->name, c->unit->domain) : NULL;
	char mirror[VT_UNIT_NAME_MAX + 8];
	snprintf(mirror, sizeof mirror, "%s-mirror", c->unit->name);
	for (unsigned i = vm ? crm->failures : 0; i > 0; i--) {
		const struct pacemaker_failure *f = &crm->failure[i - 1];
		if (!f->degraded &&
		    alarm_text_equals(f->node, c->unit->host[c->memory->tracker.from].name) &&
		    (alarm_text_equals(f->rsc, vm->id) || alarm_text_equals(f->rsc, mirror)) &&
		    later-- == 0)
			return f;
	}
	return NULL;
}

/* Pacemaker lists failures until somebody cleans them up one by one, so only a new one counts. */
static void follow_failures(struct alarm_case *c, bool note_new)
{
	struct alarm_memory *m = c->memory;
	enum { KEPT = sizeof m->failure / sizeof *m->failure };
	uint64_t listed[KEPT] = {};
	for (unsigned i = 0; i < KEPT; i++) {
		const struct pacemaker_failure *f = last_failure(c, i);
		if (!f)
			break;
		listed[i] = XXH3_64bits_withSeed(f->when, strlen(f->when), strlen(f->rsc));
		if (note_new &&
		    !memmem(m->failure, sizeof m->failure, &listed[i], sizeof *listed)) {
			m->failed = c->site->now;
			m->failed_s = c->site->clock_s;
		}
	}
	if (c->site->crm)
		memcpy(m->failure, listed, sizeof listed);
}

static void note_step(struct alarm_vm_tracker *tracker, enum alarm_step step, int64_t time)
{
	if (!tracker->step[step])
		tracker->step[step] = time;
}

static void note_steps(const struct alarm_judge *j, struct alarm_case *c)
{
	struct alarm_vm_tracker *tracker = &c->memory->tracker;
	const struct status_host *from = &c->unit->host[tracker->from];
	int64_t now = c->site->now;
	if (!tracker->began_s)
		tracker->began_s = c->site->clock_s;
	if (!from->gone && !status_is_primary(from) && from->state != VT_MIRROR_UNKNOWN)
		tracker->stepped_down = true;
	if (from->gone && !tracker->stepped_down) {
		note_step(tracker, ALARM_LEFT, now);
		if (from->silent_s >= 0)
			note_step(tracker, ALARM_SILENT, now - from->silent_s);
	}
	if (tracker->from == 1 && j->fenced && j->fenced_s + AHEAD_S >= tracker->began_s)
		note_step(tracker, ALARM_FENCED, j->fenced);
	if (c->memory->failed && c->memory->failed_s + AHEAD_S >= tracker->began_s)
		note_step(tracker, ALARM_FAILED, c->memory->failed);
	tracker->cut_off |=
	    tracker->from == 0 && j->cut_off_s && j->cut_off_s + AHEAD_S >= tracker->began_s;
	if (status_is_primary(&c->unit->host[!tracker->from]))
		note_step(tracker, ALARM_PROMOTED, now);
}

static void describe_cause(struct alarm_case *c)
{
	const int64_t *step = c->memory->tracker.step;
	const struct pacemaker_failure *f = last_failure(c, 0);
	const char *from = c->event.host;
	if (step[ALARM_LEFT])
		alarm_append_text(&c->event, "%s stopped answering%s.", from,
				  step[ALARM_FENCED] ? " and was fenced" : "");
	else if (step[ALARM_FENCED])
		alarm_append_text(&c->event, "%s was fenced.", from);
	else if (c->memory->tracker.cut_off)
		alarm_append_text(&c->event, "%s had no quorum.", from);
	else if (f)
		alarm_append_text(&c->event, "the %s of %s failed on %s: %s.", f->task, f->rsc,
				  from, f->reason);
	else
		alarm_append_text(&c->event, "it failed on %s.", from);
}

static void describe_arrival(struct alarm_case *c)
{
	struct alarm_event *e = &c->event;
	const struct status_unit *u = c->unit;
	const struct alarm_figures *figures = alarm_figures_of(c->site->report[0], u->name);
	char when[ALARM_TIME_TEXT];
	memcpy(e->step, c->memory->tracker.step, sizeof e->step);
	e->began = e->step[ALARM_RUNNING] = c->site->now;
	for (unsigned i = 0; i < ALARM_STEPS; i++)
		if (e->step[i] && e->step[i] < e->began)
			e->began = e->step[i];
	snprintf(e->host, sizeof e->host, "%s", u->host[1].name);
	alarm_time_text(c->site->now, c->site->now, when);
	if (!e->step[ALARM_LEFT] && !e->step[ALARM_FENCED] && !e->step[ALARM_FAILED]) {
		e->cause = ALARM_MOVE;
		alarm_append_text(e, "%s was moved from %s to %s.", u->name, e->host,
				  u->host[0].name);
		return;
	}
	e->cause = ALARM_FAILOVER;
	alarm_append_text(e, "%s has been running on %s since %s, because ", u->name,
			  u->host[0].name, when);
	describe_cause(c);
	if (figures && figures->loss[0])
		alarm_append_text(e, " %c%s.", toupper((unsigned char)figures->loss[0]),
				  figures->loss + 1);
	else
		alarm_append_text(e,
				  " To see whether its last writes are missing, run `vmtwin log "
				  "%s`.",
				  u->name);
	if (alarm_copies(u) < 2)
		alarm_append_text(e, " Until %s %s there is one copy.", e->host,
				  u->host[1].gone ? "is back" : "has caught up");
}

/* Describes a restart. Returns false if it was planned, or the other host has reported it. */
static bool describe_restart(struct alarm_case *c)
{
	const struct alarm_vm_tracker *tracker = &c->memory->tracker;
	const struct alarm_event *last_restart =
	    alarm_last(c->history, ALARM_RESTART, c->unit->name, NULL);
	struct alarm_event *e = &c->event;
	char length[VT_DURATION_TEXT];
	/* A host that was reset remembers nothing. */
	bool unplanned = tracker->from == 0
			     ? tracker->step[ALARM_FAILED] || tracker->cut_off
			     : (tracker->step[ALARM_LEFT] || tracker->step[ALARM_FENCED]) &&
				   !(last_restart && last_restart->raised > tracker->seen);
	if (!unplanned)
		return false;
	e->cause = ALARM_RESTART;
	e->began = tracker->step[ALARM_SILENT] ? tracker->step[ALARM_SILENT] : tracker->seen;
	snprintf(e->host, sizeof e->host, "%s", c->unit->host[tracker->from].name);
	alarm_append_text(e, "%s runs on %s again, after ", c->unit->name, e->host);
	describe_cause(c);
	alarm_append_text(e, " It was restarted after %s.",
			  vt_duration_text(tracker->step[ALARM_RUNNING] - e->began, length));
	return true;
}

/*
 * Returns the index of the VM's host, or -1 if that is uncertain. Pacemaker's state may be some
 * seconds old, so the mirror must agree.
 */
static int host_of_vm(const struct status_unit *u)
{
	for (int i = 0; i < 2; i++)
		if (status_vm_is_up(u) && alarm_text_equals(u->vm.host, u->host[i].name) &&
		    status_is_primary(&u->host[i]) && !u->host[i].gone && u->host[i].vm_since != 0)
			return i;
	return -1;
}

bool alarm_track_vm(const struct alarm_judge *j, struct alarm_case *c)
{
	struct alarm_vm_tracker *tracker = &c->memory->tracker;
	int host = host_of_vm(c->unit);
	bool arrived = tracker->known && tracker->from == 1 && host == 0;
	long boot = host < 0 ? -1 : c->unit->host[host].vm_since;
	bool booted_again = tracker->known && host == tracker->from && tracker->boot > 0 &&
			    boot > 0 && boot != tracker->boot;
	follow_failures(c, tracker->known);
	if (tracker->known && (host != tracker->from || booted_again))
		note_steps(j, c);
	if (booted_again && !tracker->back_s) {
		tracker->back_s = c->site->clock_s;
		tracker->step[ALARM_RUNNING] = c->site->now;
	}
	/*
	 * The VM's own host reports a mere failure. Waiting would turn a later move into a
	 * failover.
	 */
	bool only_failed = tracker->step[ALARM_FAILED] && !tracker->step[ALARM_LEFT] &&
			   !tracker->step[ALARM_FENCED];
	bool settled =
	    booted_again && (only_failed || c->site->clock_s - tracker->back_s >= SETTLE_S);
	bool restarted = booted_again && (host == 0 || settled) && describe_restart(c);
	if (booted_again && !restarted && !settled)
		return false;
	if (arrived)
		describe_arrival(c);
	if (host >= 0) {
		bool elsewhere = !tracker->known || host != tracker->from;
		*tracker = (struct alarm_vm_tracker){.known = true,
						     .from = host,
						     .boot = boot,
						     .seen = c->site->now};
		if (elsewhere || booted_again || (c->site->crm && !last_failure(c, 0))) {
			c->memory->failed = 0;
			follow_failures(c, false);
		}
	} else if (alarm_disabled(c->site, c->unit)) {
		*tracker = (struct alarm_vm_tracker){.known = false};
	}
	return arrived || restarted;
}
