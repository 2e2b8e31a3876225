// SPDX-License-Identifier: GPL-2.0-or-later
/* Evaluates for each alarm cause whether it holds now, and writes its text and its advice. */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "base/marks/settings.h"
#include "monitoring/alarm/internal.h"
#include "base/text/shell.h"
#include "base/text/text.h"
#include "cluster/pacemaker/verdict.h"
#include "monitoring/status/jobs.h"
#include "monitoring/status/spares.h"

void alarm_append_text(struct alarm_event *e, const char *fmt, ...)
{
	char more[2 * sizeof e->text];
	size_t len = strlen(e->text);
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(more, sizeof more, fmt, ap);
	va_end(ap);
	vt_text_line(e->text + len, sizeof e->text - len, more);
}

const char *alarm_time_text(int64_t time, int64_t now, char out[ALARM_TIME_TEXT])
{
	struct tm then = {}, today = {};
	localtime_r(&(time_t){time}, &then);
	localtime_r(&(time_t){now}, &today);
	if (then.tm_yday == today.tm_yday && then.tm_year == today.tm_year)
		strftime(out, ALARM_TIME_TEXT, "%T %Z", &then);
	else
		strftime(out, ALARM_TIME_TEXT, "%F %T %Z", &then);
	return out;
}

unsigned alarm_copies(const struct status_unit *unit)
{
	unsigned copies = 0;
	for (const struct status_host *h = unit->host; h < unit->host + 2; h++)
		copies += h->uptodate == 1 && !h->gone;
	bool alone =
	    unit->host[0].state == VT_MIRROR_ALONE || unit->host[1].state == VT_MIRROR_ALONE;
	return alone && copies == 2 ? 1 : copies;
}

bool alarm_planned(const struct alarm_site *site)
{
	return site->standby[0] || site->standby[1] || site->maintenance;
}

bool alarm_disabled(const struct alarm_site *site, const struct status_unit *unit)
{
	const struct pacemaker_resource *vm =
	    site->crm ? vm_find(site->crm, unit->name, unit->domain) : NULL;
	return vm && (vm->disabled || site->crm->stop_all);
}

static void blame(struct alarm_case *c, const char *host, const char *command,
		  enum alarm_delay delay)
{
	vt_text_line(c->event.host, sizeof c->event.host, host);
	vt_text_line(c->event.command, sizeof c->event.command, command);
	c->delay = delay;
}

static void advise_explain(struct alarm_case *c)
{
	const struct status_host *peer = &c->unit->host[1];
	if (!c->event.command[0] && !(peer->gone && alarm_text_equals(c->event.host, peer->name)))
		VT_SHELL_TO(c->event.command, sizeof c->event.command, "vmtwin", "explain",
			    c->unit->name);
}

/* Appends the reason that status shows for that host. */
static void describe_reason(struct alarm_case *c, const struct status_host *h)
{
	char *text = vt_with_names(h->text[0] ? h->text : h->ready.text, c->unit->name, h->name);
	if (text && text[0])
		alarm_append_text(&c->event, " On %s: %s.", h->name, text);
	free(text);
}

static bool is_open(const struct alarm_case *c, enum alarm_cause cause)
{
	const struct alarm_event *e = alarm_last(c->history, cause, c->unit->name, NULL);
	return e && !e->ended;
}

static bool is_mirrored(const struct status_unit *unit)
{
	return alarm_copies(unit) == 2 && unit->host[0].state != VT_MIRROR_WAIT &&
	       unit->host[1].state != VT_MIRROR_WAIT;
}

/*
 * Two up-to-date copies also end the alarms for a failover and for differences found by a
 * comparison.
 */
static enum alarm_answer two_copies(struct alarm_case *c)
{
	if (!is_mirrored(c->unit))
		return ALARM_UNKNOWN;
	alarm_append_text(&c->event, "%s has two up-to-date copies again, on %s and %s.",
			  c->unit->name, c->unit->host[0].name, c->unit->host[1].name);
	return ALARM_NO;
}

/* ---- the VM ---------------------------------------------------------------------------------- */

static enum alarm_answer runs_again(struct alarm_case *c)
{
	const struct status_unit *u = c->unit;
	if (alarm_disabled(c->site, u))
		alarm_append_text(&c->event, "%s has been stopped on purpose.", u->name);
	else if (u->vm.state == VT_VM_RUNNING)
		alarm_append_text(&c->event, "%s runs again, on %s.", u->name,
				  u->vm.host[0] ? u->vm.host : u->host[0].name);
	return c->event.text[0] ? ALARM_NO : ALARM_UNKNOWN;
}

/*
 * During maintenance the cluster may be stopped under a running VM, whose mirror keeps working.
 * While a host is in standby, the VM is shown as off "on purpose" even if its own host has died.
 */
static bool is_down_by_plan(const struct alarm_case *c)
{
	const struct status_unit *u = c->unit;
	if (c->site->maintenance)
		return !alarm_vm_host_is_lost(&c->memory->tracker) ||
		       u->host[0].state == VT_MIRROR_SECOND;
	return u->vm.colour != VT_RED && (!u->host[1].gone || c->site->standby[1]);
}

/* A takeover is given time before the alarm, unless it is stuck. */
static enum alarm_delay takeover_delay(const struct status_unit *u)
{
	return u->vm.wait == STATUS_WAIT_FAILED ? ALARM_QUICK : ALARM_TAKEOVER;
}

static enum alarm_answer down(struct alarm_case *c)
{
	const struct status_unit *u = c->unit;
	const struct alarm_vm_tracker *tracker = &c->memory->tracker;
	bool lost = alarm_vm_host_is_lost(tracker);
	if (alarm_disabled(c->site, u) || (u->vm.colour != VT_RED && u->vm.state != VT_VM_OFF))
		return runs_again(c);
	/*
	 * A VM that has not failed may be waiting for the other host after a boot, or for other
	 * VMs.
	 */
	enum alarm_delay delay = ALARM_SLOW;
	if (lost)
		delay = takeover_delay(u);
	else if (tracker->step[ALARM_FAILED])
		delay = ALARM_QUICK;
	blame(c, u->host[1].gone || !u->vm.host[0] ? u->host[0].name : status_vm_place(u),
	      u->vm.command, delay);
	c->excused = is_down_by_plan(c);
	if (!c->site->quorate || u->vm.state == VT_VM_UNKNOWN)
		alarm_append_text(&c->event, "%s has not known since %s whether %s runs",
				  u->host[0].name, c->since, u->name);
	else
		alarm_append_text(&c->event, "%s has not been running since %s", u->name, c->since);
	alarm_append_text(&c->event, "%s%s.", u->vm.text[0] ? ": " : "", u->vm.text);
	return ALARM_YES;
}

static const struct status_condition *condition_of(const struct status_vm *vm,
						   enum vt_condition which)
{
	for (const struct status_condition *k = vm->condition; k < vm->condition + vm->conditions;
	     k++)
		if (k->name == vt_condition_names[which])
			return k;
	return NULL;
}

static enum alarm_answer paused(struct alarm_case *c)
{
	const struct status_unit *u = c->unit;
	if (u->vm.state == VT_VM_PAUSED || u->vm.cause_unreported) {
		blame(c, u->vm.host, u->vm.command, ALARM_QUICK);
		alarm_append_text(&c->event, "%s has been %s on %s since %s: %s.", u->name,
				  u->vm.cause_unreported ? "degraded" : "paused", u->vm.host,
				  c->since, u->vm.text);
		return ALARM_YES;
	}
	for (const struct status_host *h = u->host; h < u->host + 2; h++) {
		if (!status_is_primary(h) || h->held < 0 || alarm_disabled(c->site, u))
			continue;
		blame(c, u->vm.wait ? status_vm_place(u) : h->name, u->vm.wait ? u->vm.command : "",
		      takeover_delay(u));
		advise_explain(c);
		alarm_append_text(&c->event, "%s has not been able to write since %s%s%s.", u->name,
				  c->since, u->vm.wait ? ": " : "", u->vm.wait ? u->vm.text : "");
		if (!u->vm.wait)
			describe_reason(c, h);
		return ALARM_YES;
	}
	bool seen = status_is_primary(&u->host[0]) || status_is_primary(&u->host[1]);
	if (seen || alarm_disabled(c->site, u))
		return runs_again(c);
	return ALARM_UNKNOWN;
}

/* ---- its data -------------------------------------------------------------------------------- */

static enum alarm_answer forked(struct alarm_case *c)
{
	for (int i = 0; i < 2; i++) {
		const struct alarm_figures *f = alarm_figures_of(c->site->report[i], c->unit->name);
		if (!f || !f->value[VT_FORK])
			continue;
		blame(c, c->unit->host[i].name, "", ALARM_AT_ONCE);
		advise_explain(c);
		alarm_append_text(&c->event,
				  "%s and %s have different versions of %s (a fork), seen at %s. "
				  "Both are kept. Nothing is mirrored until you decide which one "
				  "to use.",
				  c->unit->host[0].name, c->unit->host[1].name, c->unit->name,
				  c->since);
		return ALARM_YES;
	}
	return two_copies(c);
}

/* Returns the target of a running resync, or NULL. */
static const struct status_host *target_of(const struct status_unit *unit)
{
	for (const struct status_host *h = unit->host; h < unit->host + 2; h++)
		if (vt_progress_runs(&h->resync) && !h->gone)
			return h;
	return NULL;
}

static enum alarm_answer stalled(struct alarm_case *c)
{
	char progress[VT_PROGRESS_TEXT];
	const struct status_host *target = target_of(c->unit);
	if (!target)
		return two_copies(c);
	bool moved = target->resync.done_bytes != c->memory->done_bytes;
	c->memory->done_bytes = target->resync.done_bytes;
	if (moved) { /* any progress restarts the timer */
		c->memory->timer[ALARM_STALL] = (struct alarm_timer){.began = 0};
		return ALARM_UNKNOWN;
	}
	blame(c, target->name, "", ALARM_TAKEOVER);
	advise_explain(c);
	alarm_append_text(&c->event,
			  "The resync of %s to %s has not advanced since %s (%s). Until it ends "
			  "there is one copy.",
			  c->unit->name, target->name, c->since,
			  vt_progress_text(&target->resync, progress));
	describe_reason(c, target);
	return ALARM_YES;
}

/* Returns true if the host has just failed. Its other VMs then belong in the same message. */
static bool has_just_failed(const struct alarm_case *c, const char *host)
{
	for (const struct alarm_event *e = c->history->event;
	     e < c->history->event + c->history->count; e++)
		if (e->cause == ALARM_FAILOVER && !e->ended && e->step[ALARM_LEFT] &&
		    alarm_text_equals(e->host, host) &&
		    c->site->now - e->raised < alarm_delay_s(c->site, ALARM_TAKEOVER))
			return true;
	return false;
}

static bool lacks_copy(const struct status_host *good, const struct status_host *h)
{
	return status_is_primary(good) &&
	       (good->state == VT_MIRROR_ALONE || h->gone || h->uptodate == 0 ||
		h->state == VT_MIRROR_STOP || h->state == VT_MIRROR_WAIT);
}

static enum alarm_answer one_copy(struct alarm_case *c)
{
	const struct status_unit *u = c->unit;
	int good = status_is_primary(&u->host[0]) ? 0 : 1;
	const struct status_host *lacking = &u->host[!good];
	c->memory->planned = false;
	if (is_mirrored(u))
		c->memory->excused = false;
	if (!lacks_copy(&u->host[good], lacking))
		return two_copies(c);
	c->memory->excused = c->memory->excused || alarm_planned(c->site);
	c->excused = alarm_planned(c->site) || (c->memory->excused && target_of(u));
	c->memory->planned = c->excused;
	c->covered = alarm_vm_host_is_lost(&c->memory->tracker) || is_open(c, ALARM_FAILOVER) ||
		     is_open(c, ALARM_FORK) || is_open(c, ALARM_DIFFERENCES) ||
		     is_open(c, ALARM_STALL);
	blame(c, lacking->name, lacking->ready.command,
	      has_just_failed(c, lacking->name) ? ALARM_AT_ONCE : ALARM_SLOW);
	alarm_append_text(&c->event,
			  "%s has had only one up-to-date copy since %s, on %s, and would not "
			  "survive the loss of that host.",
			  u->name, c->since, u->host[good].name);
	describe_reason(c, lacking);
	return ALARM_YES;
}

static enum alarm_answer not_ready(struct alarm_case *c)
{
	const struct status_unit *u = c->unit;
	enum alarm_answer answer = ALARM_NO;
	if (!is_mirrored(u))
		return ALARM_UNKNOWN;
	for (const struct status_host *h = u->host; h < u->host + 2; h++) {
		if (h->colour == VT_GREEN && h->ready.state <= VT_READY_YES)
			continue;
		answer = ALARM_UNKNOWN;
		if (h->colour == VT_GREEN && h->ready.cause == VT_READY_CLUSTER &&
		    h->ready.dependent)
			continue; /* ALARM_FENCING reports this */
		blame(c, h->name, h->ready.command, ALARM_SLOW);
		c->excused = alarm_planned(c->site);
		alarm_append_text(&c->event,
				  "Since %s, %s %s not survive the loss of a host, although it has "
				  "two copies.",
				  c->since, u->name,
				  h->ready.state == VT_READY_NO ? "would" : "may");
		describe_reason(c, h);
		return ALARM_YES;
	}
	if (answer == ALARM_NO)
		alarm_append_text(&c->event, "Both hosts are ready to run %s again.", u->name);
	return answer;
}

/* The images of a VM that is off are not watched, and its start may repair them. */
static enum alarm_answer dirty(struct alarm_case *c)
{
	const struct status_vm *vm = &c->unit->vm;
	const struct status_condition *k = condition_of(vm, VT_DIRTY);
	if (!k)
		k = condition_of(vm, VT_DIRTY_FOR_PERSON);
	if (k) {
		blame(c, k->host, k->command, ALARM_QUICK);
		alarm_append_text(&c->event, "%s has needed a repair since %s: %s.", c->unit->name,
				  c->since, k->text);
		return ALARM_YES;
	}
	if (vm->state != VT_VM_RUNNING || vm->cause_unreported)
		return ALARM_UNKNOWN;
	alarm_append_text(&c->event, "%s has no dirty image any more.", c->unit->name);
	return ALARM_NO;
}

/* A job may have left its VM off, which the cluster then takes for a stop on purpose. */
static enum alarm_answer job_is_half_done(struct alarm_case *c)
{
	const struct vt_job *job = status_job_of(c->unit);
	if (vt_job_is_interrupted(job)) {
		blame(c, c->unit->host[0].name, job->command, ALARM_SLOW);
		alarm_append_text(&c->event, "The %s of %s has been half done since %s%s.",
				  vt_jobs[job->kind].noun, c->unit->name, c->since,
				  c->unit->vm.state == VT_VM_OFF ? ", and the VM is off" : "");
		return ALARM_YES;
	}
	if (job->runs && is_open(c, ALARM_JOB))
		return ALARM_UNKNOWN;
	alarm_append_text(&c->event, "%s has no half-done job any more.", c->unit->name);
	return ALARM_NO;
}

/* ---- the hosts ------------------------------------------------------------------------------- */

/* Readiness reports a fencing problem for each unit, but it is one alarm for the whole site. */
static enum alarm_answer fencing(struct alarm_case *c)
{
	const struct status_list *list = c->site->list;
	const struct status_host *dependent = NULL;
	bool judged[2] = {false, false};
	for (const struct status_unit *u = list->unit; u < list->unit + list->count; u++)
		for (int i = 0; i < 2 && is_mirrored(u); i++) {
			const struct status_host *h = &u->host[i];
			judged[i] = judged[i] || (h->ready.state == VT_READY_YES) ||
				    h->ready.takeover_s > 0;
			if (h->ready.dependent &&
			    (!dependent || h->ready.cause == VT_READY_CLUSTER))
				dependent = h;
		}
	if (!dependent && judged[0] && judged[1])
		alarm_append_text(&c->event, "Each host could go on without the other one again.");
	if (!dependent)
		return c->event.text[0] ? ALARM_NO : ALARM_UNKNOWN;
	bool shown = dependent->ready.cause == VT_READY_CLUSTER;
	blame(c, dependent->name, shown ? dependent->ready.command : "vmtwin check", ALARM_QUICK);
	c->excused = alarm_planned(c->site);
	alarm_append_text(&c->event, "Since %s, %s could not go on if the other host failed%s%s.",
			  c->since, dependent->name, shown ? ": " : "",
			  shown ? dependent->ready.text : "");
	return ALARM_YES;
}

/* The record of an update is seen only while the host that waits is in the cluster. */
static enum alarm_answer update(struct alarm_case *c)
{
	char text[VT_UPDATE_TEXT];
	const struct alarm_site *site = c->site;
	if (!site->crm)
		return ALARM_UNKNOWN;
	const struct vt_update *u = &site->crm->update;
	if (!vt_update_is_stuck(u, site->now)) {
		const struct pacemaker_node *peer = pacemaker_node(site->crm, site->host[1]);
		alarm_append_text(&c->event, "The update %s.", u->step ? "goes on" : "has ended");
		return !u->late && peer && peer->online ? ALARM_NO : ALARM_UNKNOWN;
	}
	blame(c, u->host, u->why[0] ? "vmtwin update" : "", ALARM_AT_ONCE);
	alarm_append_text(&c->event, "The update has been stuck since %s: %s.%s%s", c->since,
			  vt_update_text(u, site->now, text),
			  u->second ? "" : " The other host has not been touched.",
			  site->standby[0] || site->standby[1] ? " The VMs have only one copy."
							       : "");
	return ALARM_YES;
}

static enum alarm_answer spare_has_failed(struct alarm_case *c, enum status_part part,
					  const char *all_clear)
{
	const struct status_spare spare = status_spare_of(c->site->list, part);
	if (!spare.text[0] && !spare.known)
		return ALARM_UNKNOWN;
	if (!spare.text[0]) {
		alarm_append_text(&c->event, "%s", all_clear);
		return ALARM_NO;
	}
	blame(c, spare.host, spare.command, ALARM_QUICK);
	c->excused = alarm_planned(c->site);
	alarm_append_text(&c->event, "The site has had less redundancy since %s: %s.", c->since,
			  spare.text);
	return ALARM_YES;
}

static enum alarm_answer network(struct alarm_case *c)
{
	return spare_has_failed(c, STATUS_NETWORK, "All networks work again.");
}

static enum alarm_answer fence_device(struct alarm_case *c)
{
	return spare_has_failed(c, STATUS_FENCE_DEVICE, "All fence devices work again.");
}

static enum alarm_answer settings_differ(struct alarm_case *c)
{
	const struct alarm_site *site = c->site;
	if (!site->report[1])
		return ALARM_UNKNOWN;
	for (enum settings_file f = 0; f < SETTINGS_FILES; f++) {
		if (!((site->report[0]->conflicts | site->report[1]->conflicts) & 1u << f))
			continue;
		blame(c, site->host[0], "vmtwin settings", ALARM_QUICK);
		alarm_append_text(&c->event,
				  "The hosts have had different versions of %s since %s, and each "
				  "uses its own.",
				  settings_paths[f], c->since);
		return ALARM_YES;
	}
	alarm_append_text(&c->event, "Both hosts have the same settings again.");
	return ALARM_NO;
}

static enum alarm_answer is_away(struct alarm_case *c, const char *who, const char *command,
				 enum alarm_delay delay, const char *so)
{
	const char *host = c->site->host[c->host];
	blame(c, host, command, delay);
	c->excused = c->site->standby[c->host] || c->site->maintenance;
	alarm_append_text(&c->event, "%s on %s has not answered since %s. Without it, %s.", who,
			  host, c->since, so);
	return ALARM_YES;
}

/* While Pacemaker answers on one host, the units show what its absence on the other one means. */
static enum alarm_answer away(struct alarm_case *c)
{
	const struct alarm_site *site = c->site;
	const struct alarm_host_report *report = site->report[c->host];
	bool units = site->list->count > 0;
	if (!report && site->joined && units && !site->list->unit[0].host[1].gone)
		return is_away(c, "vmtwin-watch", "systemctl restart vmtwin-watch", ALARM_SLOW,
			       "a failover to that host is not told");
	if (!report)
		return ALARM_UNKNOWN;
	if (!report->vmtwind)
		return is_away(c, "vmtwind", "systemctl restart vmtwind", ALARM_QUICK,
			       "that host cannot take a VM over");
	if (report->pacemaker || !units) {
		alarm_append_text(&c->event, "vmtwin and the cluster work again on %s.",
				  report->host);
		return ALARM_NO;
	}
	if (c->host == 1 || (site->report[1] && site->report[1]->pacemaker))
		return ALARM_UNKNOWN;
	return is_away(c, "Pacemaker", "pcs cluster start", ALARM_SLOW,
		       "no VM is started or watched");
}

enum alarm_answer alarm_evaluate_cause(enum alarm_cause cause, struct alarm_case *c)
{
	static enum alarm_answer (*const question[ALARM_ALARMS])(struct alarm_case *) = {
	    [ALARM_FAILOVER] = two_copies,
	    [ALARM_DOWN] = down,
	    [ALARM_PAUSED] = paused,
	    [ALARM_INTERRUPTED] = runs_again,
	    [ALARM_FORK] = forked,
	    [ALARM_DIFFERENCES] = two_copies,
	    [ALARM_STALL] = stalled,
	    [ALARM_ONE_COPY] = one_copy,
	    [ALARM_NOT_READY] = not_ready,
	    [ALARM_BACKUP] = alarm_backup_missing,
	    [ALARM_DRILL] = alarm_drill_failed,
	    [ALARM_DOUBT] = alarm_hashes_in_doubt,
	    [ALARM_DIRTY] = dirty,
	    [ALARM_JOB] = job_is_half_done,
	    [ALARM_FENCING] = fencing,
	    [ALARM_REPOSITORY] = alarm_repository_problem,
	    [ALARM_UPDATE] = update,
	    [ALARM_NETWORK] = network,
	    [ALARM_FENCE_DEVICE] = fence_device,
	    [ALARM_SETTINGS] = settings_differ,
	    [ALARM_SPACE] = alarm_space_runs_out,
	    [ALARM_DISK] = alarm_disk_is_failing,
	    [ALARM_AWAY] = away,
	};
	return question[cause](c);
}
