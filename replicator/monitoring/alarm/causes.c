// SPDX-License-Identifier: GPL-2.0-or-later
/* Does a cause hold now, and what are people told of it? */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "monitoring/alarm/internal.h"
#include "base/text/shell.h"
#include "base/text/text.h"
#include "cluster/pacemaker/verdict.h"
#include "monitoring/status/spares.h"

void al_append_text(struct al_event *e, const char *fmt, ...)
{
	char more[2 * sizeof e->text];
	size_t len = strlen(e->text);
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(more, sizeof more, fmt, ap);
	va_end(ap);
	vt_text_line(e->text + len, sizeof e->text - len, more);
}

const char *al_time_text(int64_t time, int64_t now, char out[AL_TIME_TEXT])
{
	struct tm then = {0}, today = {0};
	localtime_r(&(time_t){time}, &then);
	localtime_r(&(time_t){now}, &today);
	if (then.tm_yday == today.tm_yday && then.tm_year == today.tm_year)
		strftime(out, AL_TIME_TEXT, "%T %Z", &then);
	else
		strftime(out, AL_TIME_TEXT, "%F %T %Z", &then);
	return out;
}

unsigned al_copies(const struct sv_unit *unit)
{
	unsigned copies = 0;
	for (const struct sv_host *h = unit->host; h < unit->host + 2; h++)
		copies += h->uptodate == 1 && !h->gone;
	bool alone =
	    unit->host[0].state == VT_MIRROR_ALONE || unit->host[1].state == VT_MIRROR_ALONE;
	return alone && copies == 2 ? 1 : copies;
}

bool al_planned(const struct al_site *site)
{
	return site->standby[0] || site->standby[1] || site->maintenance;
}

bool al_disabled(const struct al_site *site, const struct sv_unit *unit)
{
	const struct pacemaker_resource *vm =
	    site->crm ? vm_find(site->crm, unit->name, unit->domain) : NULL;
	return vm && (vm->disabled || site->crm->stop_all);
}

static void blame(struct al_case *c, const char *host, const char *command, enum al_delay delay)
{
	vt_text_line(c->event.host, sizeof c->event.host, host);
	vt_text_line(c->event.command, sizeof c->event.command, command);
	c->delay = delay;
}

static void advise_explain(struct al_case *c)
{
	const struct sv_host *peer = &c->unit->host[1];
	if (!c->event.command[0] && !(peer->gone && al_text_equals(c->event.host, peer->name)))
		VT_SHELL_TO(c->event.command, sizeof c->event.command, "vmtwin", "explain",
			    c->unit->name);
}

/* What status shows for that host. */
static void describe_reason(struct al_case *c, const struct sv_host *h)
{
	char *text = vt_with_names(h->text[0] ? h->text : h->ready.text, c->unit->name, h->name);
	if (text && text[0])
		al_append_text(&c->event, " On %s: %s.", h->name, text);
	free(text);
}

static bool is_open(const struct al_case *c, enum al_cause cause)
{
	const struct al_event *e = al_last(c->history, cause, c->unit->name, NULL);
	return e && !e->ended;
}

static bool is_mirrored(const struct sv_unit *unit)
{
	return al_copies(unit) == 2 && unit->host[0].state != VT_MIRROR_WAIT &&
	       unit->host[1].state != VT_MIRROR_WAIT;
}

/* It also ends a failover, and the differences that a comparison has found. */
static enum al_answer two_copies(struct al_case *c)
{
	if (!is_mirrored(c->unit))
		return AL_UNKNOWN;
	al_append_text(&c->event, "%s has two up-to-date copies again, on %s and %s.",
		       c->unit->name, c->unit->host[0].name, c->unit->host[1].name);
	return AL_NO;
}

/* ---- the VM ---------------------------------------------------------------------------------- */

static enum al_answer runs_again(struct al_case *c)
{
	const struct sv_unit *u = c->unit;
	if (al_disabled(c->site, u))
		al_append_text(&c->event, "%s has been stopped on purpose.", u->name);
	else if (u->vm.state == VT_VM_RUNNING)
		al_append_text(&c->event, "%s runs again, on %s.", u->name,
			       u->vm.host[0] ? u->vm.host : u->host[0].name);
	return c->event.text[0] ? AL_NO : AL_UNKNOWN;
}

/* In maintenance the cluster may be stopped under a running VM, whose mirror then goes on. Beside a
 * host in standby the VM is off "on purpose", also if its own host has died. */
static bool is_down_by_plan(const struct al_case *c)
{
	const struct sv_unit *u = c->unit;
	if (c->site->maintenance)
		return !al_vm_host_is_lost(&c->memory->tracker) ||
		       u->host[0].state == VT_MIRROR_SECOND;
	return u->vm.colour != VT_RED && (!u->host[1].gone || c->site->standby[1]);
}

/* A takeover gets its time, unless it has come to a halt. */
static enum al_delay takeover_delay(const struct sv_unit *u)
{
	return u->vm.wait == SV_WAIT_FAILED ? AL_QUICK : AL_TAKEOVER;
}

static enum al_answer down(struct al_case *c)
{
	const struct sv_unit *u = c->unit;
	const struct al_vm_tracker *tracker = &c->memory->tracker;
	bool lost = al_vm_host_is_lost(tracker);
	if (al_disabled(c->site, u) || (u->vm.colour != VT_RED && u->vm.state != VT_VM_OFF))
		return runs_again(c);
	/* Unless it has failed, it may wait for the other host after a boot, or for other VMs. */
	blame(c, u->host[1].gone || !u->vm.host[0] ? u->host[0].name : sv_vm_place(u),
	      u->vm.command,
	      lost			 ? takeover_delay(u)
	      : tracker->step[AL_FAILED] ? AL_QUICK
					 : AL_SLOW);
	c->excused = is_down_by_plan(c);
	if (!c->site->quorate || u->vm.state == VT_VM_UNKNOWN)
		al_append_text(&c->event, "%s has not known since %s whether %s runs",
			       u->host[0].name, c->since, u->name);
	else
		al_append_text(&c->event, "%s has not been running since %s", u->name, c->since);
	al_append_text(&c->event, "%s%s.", u->vm.text[0] ? ": " : "", u->vm.text);
	return AL_YES;
}

static enum al_answer paused(struct al_case *c)
{
	const struct sv_unit *u = c->unit;
	if (u->vm.state == VT_VM_PAUSED || u->vm.cause_unreported) {
		blame(c, u->vm.host, u->vm.command, AL_QUICK);
		al_append_text(&c->event, "%s has been %s on %s since %s: %s.", u->name,
			       u->vm.cause_unreported ? "degraded" : "paused", u->vm.host, c->since,
			       u->vm.text);
		return AL_YES;
	}
	for (const struct sv_host *h = u->host; h < u->host + 2; h++) {
		if (!sv_is_primary(h) || h->held < 0 || al_disabled(c->site, u))
			continue;
		blame(c, u->vm.wait ? sv_vm_place(u) : h->name, u->vm.wait ? u->vm.command : "",
		      takeover_delay(u));
		advise_explain(c);
		al_append_text(&c->event, "%s has not been able to write since %s%s%s.", u->name,
			       c->since, u->vm.wait ? ": " : "", u->vm.wait ? u->vm.text : "");
		if (!u->vm.wait)
			describe_reason(c, h);
		return AL_YES;
	}
	bool seen = sv_is_primary(&u->host[0]) || sv_is_primary(&u->host[1]);
	return seen || al_disabled(c->site, u) ? runs_again(c) : AL_UNKNOWN;
}

/* ---- its data -------------------------------------------------------------------------------- */

static enum al_answer forked(struct al_case *c)
{
	for (int i = 0; i < 2; i++) {
		const struct al_figures *f = al_figures_of(c->site->report[i], c->unit->name);
		if (!f || !f->value[VT_FORK])
			continue;
		blame(c, c->unit->host[i].name, "", AL_AT_ONCE);
		advise_explain(c);
		al_append_text(&c->event,
			       "%s and %s have different versions of %s (a fork), seen at %s. Both "
			       "are kept. Nothing is mirrored until you decide which one to use.",
			       c->unit->host[0].name, c->unit->host[1].name, c->unit->name,
			       c->since);
		return AL_YES;
	}
	return two_copies(c);
}

/* The host that is resynchronised; NULL: none is. */
static const struct sv_host *target_of(const struct sv_unit *unit)
{
	for (const struct sv_host *h = unit->host; h < unit->host + 2; h++)
		if (vt_progress_runs(&h->resync) && !h->gone)
			return h;
	return NULL;
}

static enum al_answer stalled(struct al_case *c)
{
	char progress[VT_PROGRESS_TEXT];
	const struct sv_host *target = target_of(c->unit);
	if (!target)
		return two_copies(c);
	bool moved = target->resync.done_bytes != c->memory->done_bytes;
	c->memory->done_bytes = target->resync.done_bytes;
	if (moved) { /* however seldom it does */
		c->memory->timer[AL_STALL] = (struct al_timer){.began = 0};
		return AL_UNKNOWN;
	}
	blame(c, target->name, "", AL_TAKEOVER);
	advise_explain(c);
	al_append_text(&c->event,
		       "The resync of %s to %s has not advanced since %s (%s). Until it ends there "
		       "is one copy.",
		       c->unit->name, target->name, c->since,
		       vt_progress_text(&target->resync, progress));
	describe_reason(c, target);
	return AL_YES;
}

/* Then its other VMs belong in the same message. */
static bool has_just_failed(const struct al_case *c, const char *host)
{
	for (const struct al_event *e = c->history->event;
	     e < c->history->event + c->history->count; e++)
		if (e->cause == AL_FAILOVER && !e->ended && e->step[AL_LEFT] &&
		    al_text_equals(e->host, host) &&
		    c->site->now - e->raised < al_delay_s(c->site, AL_TAKEOVER))
			return true;
	return false;
}

static bool lacks_copy(const struct sv_host *good, const struct sv_host *h)
{
	return sv_is_primary(good) &&
	       (good->state == VT_MIRROR_ALONE || h->gone || h->uptodate == 0 ||
		h->state == VT_MIRROR_STOP || h->state == VT_MIRROR_WAIT);
}

static enum al_answer one_copy(struct al_case *c)
{
	const struct sv_unit *u = c->unit;
	int good = sv_is_primary(&u->host[0]) ? 0 : 1;
	const struct sv_host *lacking = &u->host[!good];
	c->memory->planned = false;
	if (is_mirrored(u))
		c->memory->excused = false;
	if (!lacks_copy(&u->host[good], lacking))
		return two_copies(c);
	c->memory->excused = c->memory->excused || al_planned(c->site);
	c->excused = al_planned(c->site) || (c->memory->excused && target_of(u));
	c->memory->planned = c->excused;
	c->covered = al_vm_host_is_lost(&c->memory->tracker) || is_open(c, AL_FAILOVER) ||
		     is_open(c, AL_FORK) || is_open(c, AL_DIFFERENCES) || is_open(c, AL_STALL);
	blame(c, lacking->name, lacking->ready.command,
	      has_just_failed(c, lacking->name) ? AL_AT_ONCE : AL_SLOW);
	al_append_text(&c->event,
		       "%s has had only one up-to-date copy since %s, on %s, and would not survive "
		       "the loss of that host.",
		       u->name, c->since, u->host[good].name);
	describe_reason(c, lacking);
	return AL_YES;
}

static enum al_answer not_ready(struct al_case *c)
{
	const struct sv_unit *u = c->unit;
	enum al_answer answer = AL_NO;
	if (!is_mirrored(u))
		return AL_UNKNOWN;
	for (const struct sv_host *h = u->host; h < u->host + 2; h++) {
		if (h->colour == VT_GREEN && h->ready.state <= VT_READY_YES)
			continue;
		answer = AL_UNKNOWN;
		if (h->colour == VT_GREEN && h->ready.cause == VT_READY_CLUSTER &&
		    h->ready.dependent)
			continue; /* AL_FENCING */
		blame(c, h->name, h->ready.command, AL_SLOW);
		c->excused = al_planned(c->site);
		al_append_text(&c->event,
			       "Since %s, %s %s not survive the loss of a host, although it has "
			       "two copies.",
			       c->since, u->name, h->ready.state == VT_READY_NO ? "would" : "may");
		describe_reason(c, h);
		return AL_YES;
	}
	if (answer == AL_NO)
		al_append_text(&c->event, "Both hosts are ready to run %s again.", u->name);
	return answer;
}

/* ---- the hosts ------------------------------------------------------------------------------- */

/* Readiness tells it for each unit, but it is one trouble of the whole site. */
static enum al_answer fencing(struct al_case *c)
{
	const struct sv_list *list = c->site->list;
	const struct sv_host *dependent = NULL;
	bool judged[2] = {false, false};
	for (const struct sv_unit *u = list->unit; u < list->unit + list->count; u++)
		for (int i = 0; i < 2 && is_mirrored(u); i++) {
			const struct sv_host *h = &u->host[i];
			judged[i] = judged[i] || (h->ready.state == VT_READY_YES) ||
				    h->ready.takeover_s > 0;
			if (h->ready.dependent &&
			    (!dependent || h->ready.cause == VT_READY_CLUSTER))
				dependent = h;
		}
	if (!dependent && judged[0] && judged[1])
		al_append_text(&c->event, "Each host could go on without the other one again.");
	if (!dependent)
		return c->event.text[0] ? AL_NO : AL_UNKNOWN;
	bool shown = dependent->ready.cause == VT_READY_CLUSTER;
	blame(c, dependent->name, shown ? dependent->ready.command : "vmtwin check", AL_QUICK);
	c->excused = al_planned(c->site);
	al_append_text(&c->event, "Since %s, %s could not go on if the other host failed%s%s.",
		       c->since, dependent->name, shown ? ": " : "",
		       shown ? dependent->ready.text : "");
	return AL_YES;
}

/* The record of an update is seen only while the host that waits is in the cluster. */
static enum al_answer update(struct al_case *c)
{
	char text[VT_UPDATE_TEXT];
	const struct al_site *site = c->site;
	if (!site->crm)
		return AL_UNKNOWN;
	const struct vt_update *u = &site->crm->update;
	if (!vt_update_is_stuck(u, site->now)) {
		const struct pacemaker_node *peer = pacemaker_node(site->crm, site->host[1]);
		al_append_text(&c->event, "The update %s.", u->step ? "goes on" : "has ended");
		return !u->late && peer && peer->online ? AL_NO : AL_UNKNOWN;
	}
	blame(c, u->host, u->why[0] ? "vmtwin update" : "", AL_AT_ONCE);
	al_append_text(&c->event, "The update has been stuck since %s: %s.%s%s", c->since,
		       vt_update_text(u, site->now, text),
		       u->second ? "" : " The other host has not been touched.",
		       site->standby[0] || site->standby[1] ? " The VMs have only one copy." : "");
	return AL_YES;
}

static enum al_answer spare_has_failed(struct al_case *c, enum sv_part part, const char *all_clear)
{
	const struct sv_spare spare = sv_spare_of(c->site->list, part);
	if (!spare.text[0] && !spare.known)
		return AL_UNKNOWN;
	if (!spare.text[0]) {
		al_append_text(&c->event, "%s", all_clear);
		return AL_NO;
	}
	blame(c, spare.host, spare.command, AL_QUICK);
	c->excused = al_planned(c->site);
	al_append_text(&c->event, "The site has had less redundancy since %s: %s.", c->since,
		       spare.text);
	return AL_YES;
}

static enum al_answer network(struct al_case *c)
{
	return spare_has_failed(c, SV_NETWORK, "All networks work again.");
}

static enum al_answer fence_device(struct al_case *c)
{
	return spare_has_failed(c, SV_FENCE_DEVICE, "All fence devices work again.");
}

static enum al_answer is_away(struct al_case *c, const char *who, const char *command,
			      enum al_delay delay, const char *so)
{
	const char *host = c->site->host[c->host];
	blame(c, host, command, delay);
	c->excused = c->site->standby[c->host] || c->site->maintenance;
	al_append_text(&c->event, "%s on %s has not answered since %s. Without it, %s.", who, host,
		       c->since, so);
	return AL_YES;
}

/* While Pacemaker answers on one host, the units show what its absence on the other one means. */
static enum al_answer away(struct al_case *c)
{
	const struct al_site *site = c->site;
	const struct al_host_report *report = site->report[c->host];
	bool units = site->list->count > 0;
	if (!report && site->met && site->joined && units && !site->list->unit[0].host[1].gone)
		return is_away(c, "vmtwin-watch", "systemctl restart vmtwin-watch", AL_SLOW,
			       "a failover to that host is not told");
	if (!report)
		return AL_UNKNOWN;
	if (!report->vmtwind)
		return is_away(c, "vmtwind", "systemctl restart vmtwind", AL_QUICK,
			       "that host cannot take a VM over");
	if (report->pacemaker || !units) {
		al_append_text(&c->event, "vmtwin and the cluster work again on %s.", report->host);
		return AL_NO;
	}
	if (c->host == 1 || (site->report[1] && site->report[1]->pacemaker))
		return AL_UNKNOWN;
	return is_away(c, "Pacemaker", "pcs cluster start", AL_SLOW, "no VM is started or watched");
}

enum al_answer al_evaluate_cause(enum al_cause cause, struct al_case *c)
{
	static enum al_answer (*const question[AL_ALARMS])(struct al_case *) = {
	    [AL_FAILOVER] = two_copies,
	    [AL_DOWN] = down,
	    [AL_PAUSED] = paused,
	    [AL_INTERRUPTED] = runs_again,
	    [AL_FORK] = forked,
	    [AL_DIFFERENCES] = two_copies,
	    [AL_STALL] = stalled,
	    [AL_ONE_COPY] = one_copy,
	    [AL_NOT_READY] = not_ready,
	    [AL_BACKUP] = al_backup_missing,
	    [AL_DRILL] = al_drill_failed,
	    [AL_FENCING] = fencing,
	    [AL_REPOSITORY] = al_repository_problem,
	    [AL_UPDATE] = update,
	    [AL_NETWORK] = network,
	    [AL_FENCE_DEVICE] = fence_device,
	    [AL_SPACE] = al_space_runs_out,
	    [AL_DISK] = al_disk_is_failing,
	    [AL_AWAY] = away,
	};
	return question[cause](c);
}
