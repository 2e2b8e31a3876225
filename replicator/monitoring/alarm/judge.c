// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Raises and ends alarms (judge.h).
 *
 * Each poll asks, for every cause and every unit or host, whether the cause holds. A timer adds up
 * how long it has held outside planned work, and the alarm is raised when that reaches the cause's
 * delay. The alarm ends when the cause has been absent for a quiet period, which grows if the cause
 * keeps returning.
 */
#include "monitoring/alarm/internal.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "monitoring/alarm/present.h"

#define PLANNED_MAX_S 86400 /* a standby that was forgotten is no planned work */
#define FLAP_WINDOW_S 3600
#define FLAP_FACTOR 4
#define TAKEOVER_MAX_S (VT_PATIENCE_S * ALARM_TAKEOVER / ALARM_SLOW)
#define POLL_GAP_MAX_S 10 /* a longer gap between two polls proves nothing */

struct round {
	struct alarm_judge *j;
	const struct alarm_site *site;
	struct alarm_history *history;
	int64_t elapsed_s;
};

static struct alarm_case case_of(const struct round *r, struct alarm_memory *memory,
				 const struct status_unit *unit)
{
	return (struct alarm_case){.site = r->site,
				   .history = r->history,
				   .memory = memory,
				   .unit = unit,
				   .host = memory == &r->j->host[1]};
}

static bool judges(const struct round *r, enum alarm_cause cause)
{
	return r->site->judges || (r->site->judges_new && alarm_is_new(cause));
}

static void record(struct round *r, struct alarm_case *c)
{
	struct alarm_event *e = &c->event;
	e->id = XXH3_64bits_withSeed(&r->j->made, sizeof r->j->made, r->site->random) | 1;
	r->j->made++;
	e->raised = r->site->now;
	e->ended = e->cause < ALARM_ALARMS ? 0 : e->raised;
	snprintf(e->unit, sizeof e->unit, "%s", c->memory->unit);
	alarm_merge(r->history, e);
}

static bool is_about(const struct alarm_event *e, enum alarm_cause cause,
		     const struct alarm_case *c)
{
	if (cause == ALARM_SPACE && !alarm_space_is_about(e, c))
		return false;
	return e->cause == cause && alarm_text_equals(e->unit, c->memory->unit) &&
	       (c->unit || alarm_is_of_site(cause) ||
		alarm_text_equals(e->host, c->site->host[c->host]));
}

/* A cause that keeps returning needs a longer calm each time, so it stays one alarm. Failovers,
 * interruptions, differences and updates are reported each time, so waiting would only delay their
 * all-clear. */
static int64_t quiet_needed_s(const struct round *r, const struct alarm_event *open,
			      const struct alarm_case *c)
{
	int64_t quiet_s = alarm_delay_s(r->site, ALARM_QUIET_PERIOD);
	/*
	 * A reader who got the alarm as over, or without its command, must be notified of its
	 * return.
	 */
	if (open->present.sent_reworded)
		return 0;
	if (alarm_is_occurrence(open->cause) || open->cause == ALARM_UPDATE)
		return quiet_s;
	for (const struct alarm_event *e = r->history->event; e < open; e++)
		if (is_about(e, open->cause, c) && open->raised - e->raised < FLAP_WINDOW_S &&
		    quiet_s * FLAP_FACTOR <= FLAP_WINDOW_S)
			quiet_s *= FLAP_FACTOR;
	return quiet_s;
}

static bool is_open(const struct round *r, enum alarm_cause cause, const struct alarm_case *c)
{
	for (const struct alarm_event *e = r->history->event;
	     e < r->history->event + r->history->count; e++)
		if (!e->ended && is_about(e, cause, c))
			return true;
	return false;
}

/*
 * Returns the time allowed for a takeover. Even with a small patience_s, a takeover that keeps to
 * its forecast must not cause a series of alarms.
 */
static int64_t takeover_time_s(const struct alarm_site *site, const struct alarm_memory *m)
{
	return MAX(alarm_delay_s(site, ALARM_TAKEOVER), MIN(m->takeover_s * 3 / 2, TAKEOVER_MAX_S));
}

/* The forecasts end with the loss of a host, so they are remembered. */
static void follow_forecast(struct alarm_memory *m, const struct status_unit *u)
{
	int64_t longer_s = MAX(u->host[0].ready.takeover_s, u->host[1].ready.takeover_s);
	if (longer_s > 0 && !u->host[1].gone)
		m->takeover_s = longer_s;
}

/* Returns true if the other host sees more services, so that its texts are better than ours. */
static bool sees_less(const struct alarm_site *site)
{
	const struct alarm_host_report *own = site->report[0], *other = site->report[1];
	return other && other->vmtwind && other->pacemaker && !(own->vmtwind && own->pacemaker);
}

static void holds(struct round *r, enum alarm_cause cause, struct alarm_case *c)
{
	struct alarm_timer *t = &c->memory->timer[cause];
	int64_t elapsed_s = t->began ? r->elapsed_s : 0;
	*t = (struct alarm_timer){.began = t->began ? t->began : r->site->now,
				  .held = r->site->now,
				  .held_s = t->held_s + elapsed_s,
				  .counted_s = c->excused ? 0 : t->counted_s + elapsed_s};
	for (struct alarm_event *e = r->history->event; e < r->history->event + r->history->count;
	     e++) {
		if (e->ended || !is_about(e, cause, c) || sees_less(r->site))
			continue;
		alarm_present_holds(e, &c->event, t->began);
		/* Its readers think that it is over, so they need a new alarm. */
		if (e->present.sent_as_over && judges(r, cause))
			alarm_end(r->history, e, r->site->now,
				  "A later alarm has taken its place.");
	}
	int64_t delay_s = c->delay == ALARM_TAKEOVER && cause != ALARM_STALL
			      ? takeover_time_s(r->site, c->memory)
			      : alarm_delay_s(r->site, c->delay);
	bool due = (!c->excused && t->counted_s >= delay_s) || t->held_s >= PLANNED_MAX_S;
	if (!due || c->covered || !judges(r, cause) || is_open(r, cause, c))
		return;
	c->event.cause = cause;
	c->event.began = t->began;
	record(r, c);
}

/*
 * Returns true if this host can know that the cause has ended. Both hosts have the same view of the
 * VMs, but each measures other things by itself. For those, only a host that judges or that has
 * seen the trouble too can know.
 */
static bool sees_end(const struct round *r, const struct alarm_event *e,
		     const struct alarm_timer *t)
{
	if (judges(r, e->cause))
		return true;
	return !sees_less(r->site) && (alarm_is_advised_by_status(e->cause) || t->held >= e->began);
}

/* The alarm ends when its cause did, although more may have happened while the all-clear waited. */
static void end_alarm(struct round *r, struct alarm_event *e, const char *all_clear_now)
{
	struct alarm_event end = {.id = 0};
	char now[ALARM_TIME_TEXT];
	alarm_append_text(&end, "%s", e->present.text);
	if (!alarm_text_equals(e->present.text, all_clear_now))
		alarm_append_text(&end, " Later, as of %s: %s",
				  alarm_time_text(r->site->now, r->site->now, now), all_clear_now);
	alarm_end(r->history, e, e->present.ended, end.text);
}

static void is_over(struct round *r, enum alarm_cause cause, struct alarm_case *c)
{
	struct alarm_timer *t = &c->memory->timer[cause];
	t->began = 0;
	t->quiet_s += r->elapsed_s;
	int64_t quiet_since = r->site->now - t->quiet_s;
	/* The delay is counted across short calms, but short outages do not make a VM down. */
	if (cause == ALARM_DOWN || t->quiet_s >= alarm_delay_s(r->site, ALARM_QUIET_PERIOD))
		t->held_s = t->counted_s = 0;
	for (struct alarm_event *e = r->history->event; e < r->history->event + r->history->count;
	     e++) {
		if (e->ended || !is_about(e, cause, c) || !sees_end(r, e, t))
			continue;
		/*
		 * A failover may leave two copies, so the quiet time may have begun before the
		 * alarm.
		 */
		alarm_present_ends(e, MAX(quiet_since, e->raised), c->event.text);
		int64_t needed_s = quiet_needed_s(r, e, c);
		bool stayed_quiet =
		    t->quiet_s >= needed_s && llabs(r->site->now - e->raised) >= needed_s;
		if (stayed_quiet && judges(r, cause))
			end_alarm(r, e, c->event.text);
	}
}

static void judge_case(struct round *r, enum alarm_cause cause, struct alarm_case *c)
{
	struct alarm_timer *t = &c->memory->timer[cause];
	alarm_time_text(t->began ? t->began : r->site->now, r->site->now, c->since);
	enum alarm_answer answer = alarm_evaluate_cause(cause, c);
	if (answer == ALARM_YES)
		holds(r, cause, c);
	else if (answer == ALARM_NO)
		is_over(r, cause, c);
	else
		t->quiet_s = 0;
}

static void judge_cause(struct round *r, enum alarm_cause cause, struct alarm_memory *memory,
			const struct status_unit *unit)
{
	struct alarm_case c = case_of(r, memory, unit);
	judge_case(r, cause, &c);
}

static void judge_mounts(struct round *r, int host)
{
	for (unsigned i = 0; i < ALARM_MOUNTS; i++) {
		struct alarm_case c = case_of(r, &r->j->mount[host][i], NULL);
		c.host = host;
		c.mount = alarm_mount_path[i];
		judge_case(r, ALARM_SPACE, &c);
	}
}

/* Records the last verification once. The worker keeps reporting it for as long as it runs. */
static void follow_verify(struct round *r, struct alarm_memory *memory,
			  const struct status_unit *unit)
{
	const struct alarm_figures *f = alarm_figures_of(r->site->report[0], unit->name);
	if (!f || !f->value[VT_VERIFY_TIME])
		return;
	struct alarm_case c = case_of(r, memory, unit);
	struct alarm_event *e = &c.event;
	unsigned long long found = f->value[VT_VERIFY_FOUND];
	e->cause = found ? ALARM_DIFFERENCES : ALARM_VERIFIED;
	e->began = (int64_t)f->value[VT_VERIFY_TIME];
	const struct alarm_event *last = alarm_last(r->history, e->cause, unit->name, NULL);
	if (last && last->began >= e->began)
		return;
	snprintf(e->host, sizeof e->host, "%s", unit->host[1].name);
	alarm_append_text(e, "The comparison of %s that ended at %s found ", unit->name,
			  alarm_time_text(e->began, r->site->now, c.since));
	if (found)
		alarm_append_text(e,
				  "%llu difference%s between the copies on %s and %s. vmtwin "
				  "repairs the copy on %s, and what either disk cannot read. Check "
				  "the disks and the memory of both hosts.",
				  found, found == 1 ? "" : "s", unit->host[0].name, e->host,
				  e->host);
	else
		alarm_append_text(e, "both copies equal.");
	record(r, &c);
}

/* Records the last pause once, from the worker's figures: it may fall between two polls. */
static void follow_pause(struct round *r, struct alarm_memory *memory,
			 const struct status_unit *unit)
{
	char length[VT_DURATION_TEXT];
	const struct alarm_figures *f = alarm_figures_of(r->site->report[0], unit->name);
	const struct alarm_event *last =
	    alarm_last(r->history, ALARM_INTERRUPTED, unit->name, NULL);
	int64_t began = f ? (int64_t)f->value[VT_PAUSE_TIME] : 0;
	if (!began || (last && last->began >= began))
		return;
	struct alarm_case c = case_of(r, memory, unit);
	c.event.cause = ALARM_INTERRUPTED;
	c.event.began = began;
	snprintf(c.event.host, sizeof c.event.host, "%s", unit->host[0].name);
	alarm_append_text(&c.event,
			  "%s was paused on %s at %s for %s, because that host was cut off from "
			  "the cluster, or stood still. It was not restarted. Check the network.",
			  unit->name, c.event.host, alarm_time_text(began, r->site->now, c.since),
			  vt_duration_text((long)(f->value[VT_PAUSE_MS] + 999) / 1000, length));
	record(r, &c);
}

/* Raises an alarm for a restart, in addition to its record. A long outage already has an alarm. */
static void raise_restart(struct round *r, struct alarm_case *c)
{
	const struct alarm_event *down = alarm_last(r->history, ALARM_DOWN, c->unit->name, NULL);
	c->event.cause = ALARM_INTERRUPTED;
	if (!down || down->raised < c->event.began)
		record(r, c);
}

static void forget_removed(struct round *r)
{
	struct alarm_judge *j = r->j;
	char text[VT_UNIT_NAME_MAX + 32];
	for (unsigned i = j->units; i > 0; i--)
		if (!status_find(r->site->list, j->unit[i - 1].unit))
			j->unit[i - 1] = j->unit[--j->units];
	for (struct alarm_event *e = r->history->event; e < r->history->event + r->history->count;
	     e++) {
		if (e->ended || !e->unit[0] || !judges(r, e->cause) ||
		    status_find(r->site->list, e->unit))
			continue;
		snprintf(text, sizeof text, "%s is no longer protected.", e->unit);
		alarm_end(r->history, e, r->site->now, text);
	}
}

/* Finds or adds the unit's entry. There is room, because removed units have been forgotten. */
static struct alarm_memory *memory_of(struct alarm_judge *j, const char *unit)
{
	for (struct alarm_memory *m = j->unit; m < j->unit + j->units; m++)
		if (alarm_text_equals(m->unit, unit))
			return m;
	struct alarm_memory *m = &j->unit[j->units++];
	*m = (struct alarm_memory){.excused = true};
	snprintf(m->unit, sizeof m->unit, "%s", unit);
	return m;
}

static void judge_units(struct round *r)
{
	const struct status_list *list = r->site->list;
	forget_removed(r);
	alarm_follow_fencing(r->j, r->site);
	r->j->polled = true;
	for (const struct status_unit *u = list->unit; u < list->unit + list->count; u++) {
		struct alarm_case c = case_of(r, memory_of(r->j, u->name), u);
		follow_forecast(c.memory, u);
		if (alarm_track_vm(r->j, &c))
			record(r, &c);
		if (c.event.cause == ALARM_RESTART)
			raise_restart(r, &c);
		follow_pause(r, c.memory, u);
		follow_verify(r, c.memory, u);
		for (enum alarm_cause cause = 0; cause < ALARM_FENCING; cause++)
			judge_cause(r, cause, c.memory, u);
	}
	judge_cause(r, ALARM_FENCING, &r->j->host[0], NULL);
	judge_cause(r, ALARM_REPOSITORY, &r->j->host[0], NULL);
	judge_cause(r, ALARM_UPDATE, &r->j->host[0], NULL);
	judge_cause(r, ALARM_NETWORK, &r->j->host[0], NULL);
	judge_cause(r, ALARM_FENCE_DEVICE, &r->j->host[0], NULL);
	judge_cause(r, ALARM_SETTINGS, &r->j->host[0], NULL);
}

/*
 * Returns true if the event waits only for targets that were replaced, perhaps as they were wrong.
 */
static bool is_stranded(const struct alarm_site *site, const struct alarm_event *e)
{
	bool waits = false;
	for (const struct alarm_mark *m = e->mark; m < e->mark + e->marks; m++) {
		if (m->told != ALARM_NOTICE_NONE || alarm_turn_of(site->report[0], m->target) ||
		    alarm_turn_of(site->report[1], m->target))
			return false;
		waits = true;
	}
	return waits;
}

/* Adds the current targets to the events. A new target gets open alarms, but not past ones. */
static void address(struct round *r)
{
	for (struct alarm_event *e = r->history->event; e < r->history->event + r->history->count;
	     e++) {
		bool wanted = !e->ended || is_stranded(r->site, e);
		for (int i = 0; i < 2 && wanted && r->site->report[i]; i++)
			for (unsigned t = 0; t < r->site->report[i]->targets; t++)
				alarm_mark(r->history, e, r->site->report[i]->target[t].target,
					   ALARM_NOTICE_NONE);
	}
}

void alarm_judge(struct alarm_judge *j, const struct alarm_site *site, struct alarm_history *h)
{
	struct round r = {.j = j,
			  .site = site,
			  .history = h,
			  .elapsed_s = site->clock_s - j->clock_s};
	if (r.elapsed_s > POLL_GAP_MAX_S)
		r.elapsed_s = POLL_GAP_MAX_S;
	j->clock_s = site->clock_s;
	for (struct alarm_event *e = h->event; e < h->event + h->count; e++)
		if (!e->ended)
			alarm_present_reset(e);
	if (site->report[0]->vmtwind && site->joined)
		judge_units(&r);
	alarm_follow_disk_speed(j, site);
	for (int i = 0; i < 2; i++) {
		judge_cause(&r, ALARM_DISK, &j->host[i], NULL);
		judge_cause(&r, ALARM_SPACE, &j->host[i], NULL);
		judge_mounts(&r, i);
		judge_cause(&r, ALARM_AWAY, &j->host[i], NULL);
	}
	address(&r);
	alarm_trim(h);
}

bool alarm_takeover_in_progress(const struct alarm_judge *j, const struct alarm_site *site)
{
	for (unsigned i = 0; i < site->list->count; i++)
		if (site->list->unit[i].vm.wait == STATUS_WAIT_FAILED)
			return false;
	for (const struct alarm_memory *m = j->unit; m < j->unit + j->units; m++)
		if (alarm_vm_host_is_lost(&m->tracker) &&
		    site->clock_s - m->tracker.began_s < takeover_time_s(site, m))
			return true;
	return false;
}

bool alarm_is_planned(const struct alarm_judge *j, const struct alarm_site *site, const char *unit)
{
	for (const struct alarm_memory *m = j->unit; m < j->unit + j->units; m++)
		if (alarm_text_equals(m->unit, unit) && m->planned)
			return true;
	return alarm_planned(site);
}
