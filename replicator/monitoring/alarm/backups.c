// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The alarm causes for backups and drills. Both handle one VM after another, so a common cause
 * appears at a different time for each VM. It must still result in one message.
 */
#include <stdlib.h>

#include "monitoring/alarm/internal.h"
#include "base/text/shell.h"

/* Backups belong to one round if they are at most max_age_s / ROUND_PARTS apart. */
#define ROUND_PARTS 3
#define DRILL_WAIT_S 3600

static const struct status_backups *backups_of(const struct status_unit *unit)
{
	static const struct status_backups none;
	return unit->backups ? unit->backups : &none;
}

/* Ends the alarm only if the other host is heard, because it may be the one that is configured. */
static enum alarm_answer not_wanted(struct alarm_case *c, const char *what)
{
	if (!c->site->report[1] || !c->site->report[1]->vmtwind)
		return ALARM_UNKNOWN;
	alarm_append_text(&c->event, "%s of %s have been switched off.", what,
			  c->unit ? c->unit->name : "all VMs");
	return ALARM_NO;
}

static bool round_is_overdue(const struct alarm_site *site, const struct status_backups *b)
{
	for (const struct status_unit *u = site->list->unit;
	     u < site->list->unit + site->list->count; u++)
		if (status_backup_is_overdue(backups_of(u), site->now) &&
		    backups_of(u)->max_age_s == b->max_age_s &&
		    llabs(status_backup_awaited_since(b) -
			  status_backup_awaited_since(backups_of(u))) <= b->max_age_s / ROUND_PARTS)
			return true;
	return false;
}

static enum alarm_answer night_missing(struct alarm_case *c, const struct status_backups *b)
{
	char time[ALARM_TIME_TEXT];
	c->delay = ALARM_SLOW;
	VT_SHELL_TO(c->event.command, sizeof c->event.command, "vmtwin", "backup", b->unit);
	alarm_append_text(&c->event,
			  "%s has frequent backups, but has had no nightly one since %s, so "
			  "nothing "
			  "is checked or pruned. See `journalctl -u vmtwin-backup` on both hosts.",
			  b->unit, alarm_time_text(b->last[VT_NIGHTLY_BACKUP].time, 0, time));
	return ALARM_YES;
}

enum alarm_answer alarm_backup_missing(struct alarm_case *c)
{
	char time[ALARM_TIME_TEXT];
	const struct status_backups *b = backups_of(c->unit);
	const struct vt_outcome *failed = status_outcome(b, VT_FAILED_BACKUP);
	int64_t good_time = status_good_backup_time(b);
	int64_t now = c->site->now, fresh_s = b->max_age_s - b->max_age_s / ROUND_PARTS;
	if (!b->since)
		return not_wanted(c, "Backups");
	if (status_night_is_overdue(b, now) && !status_backup_is_overdue(b, now))
		return night_missing(c, b);
	if (good_time && llabs(now - good_time) < fresh_s) {
		alarm_append_text(&c->event, "%s has a good backup again, of %s.", b->unit,
				  alarm_time_text(good_time, 0, time));
		return ALARM_NO;
	}
	if (!round_is_overdue(c->site, b))
		return ALARM_UNKNOWN;
	c->delay = ALARM_SLOW;
	VT_SHELL_TO(c->event.command, sizeof c->event.command, "vmtwin", "backup", b->unit);
	alarm_append_text(&c->event,
			  good_time ? "%s has had no good backup since %s."
				    : "%s has no good backup, although backups have been "
				      "configured since %s.",
			  b->unit, alarm_time_text(good_time ? good_time : b->since, 0, time));
	if (b->task[VT_TASK_BACKUP].host[0])
		alarm_append_text(&c->event, " One is still running on %s.",
				  b->task[VT_TASK_BACKUP].host);
	else if (failed)
		alarm_append_text(&c->event, " The last attempt, on %s, has failed: %s.",
				  failed->host, failed->text);
	else
		alarm_append_text(&c->event,
				  " No later attempt has ended. Check vmtwin-backup%s.timer and "
				  "backup.conf on both hosts.",
				  b->every_s ? "-frequent" : "");
	return ALARM_YES;
}

enum alarm_answer alarm_hashes_in_doubt(struct alarm_case *c)
{
	const struct status_backups *b = backups_of(c->unit);
	const struct vt_outcome *doubt = &b->last[VT_DOUBT];
	if (!doubt->text[0]) {
		alarm_append_text(&c->event, "Both copies of %s have been compared.",
				  c->unit->name);
		return doubt->time ? ALARM_NO : ALARM_UNKNOWN;
	}
	c->delay = ALARM_QUICK;
	VT_SHELL_TO(c->event.command, sizeof c->event.command, "vmtwin", "verify", b->unit);
	alarm_append_text(&c->event,
			  "The hashes of %s show that %s.%s Check the disks and the memory.",
			  b->unit, doubt->text,
			  doubt->until ? " Some of its backups are now listed as doubtful." : "");
	return ALARM_YES;
}

enum alarm_answer alarm_repository_problem(struct alarm_case *c)
{
	struct status_backups all = {.since = 0};
	for (unsigned i = 0; i < c->site->list->count; i++)
		status_backups_add(&all, backups_of(&c->site->list->unit[i]));
	const struct vt_outcome *problem = status_repository_problem(&all);
	if (!all.since)
		return not_wanted(c, "Backups");
	if (!problem) {
		alarm_append_text(&c->event, "The backup repository has been read back, and no "
					     "damage was found.");
		return all.last[VT_READ_BACK].time ? ALARM_NO : ALARM_UNKNOWN;
	}
	c->delay = ALARM_QUICK;
	snprintf(c->event.host, sizeof c->event.host, "%s", problem->host);
	if (problem == &all.last[VT_ROLL_CALL]) {
		VT_SHELL_TO(c->event.command, sizeof c->event.command, "vmtwin", "backup",
			    "--check");
		alarm_append_text(&c->event, "%s.", problem->text);
		return ALARM_YES;
	}
	static const char *const way_out[] = {[VT_DAMAGE_NONE] = "--check",
					      [VT_DAMAGE_HEALED] = "--check",
					      [VT_DAMAGE_LACKING] = NULL,
					      [VT_DAMAGE_INSIDE] = "--repair"};
	VT_SHELL_TO(c->event.command, sizeof c->event.command, "vmtwin", "backup",
		    way_out[problem->damage]);
	alarm_append_text(&c->event,
			  problem->damage ? "Reading the backups has shown that %s."
					  : "The backups could not be read back for days: %s.",
			  problem->text);
	return ALARM_YES;
}

/*
 * Returns true during a round of drills. A drill that a person keeps running all day is no round.
 */
static bool drills_go_on(const struct alarm_site *site)
{
	bool runs = false, recent = false;
	for (unsigned i = 0; i < site->list->count; i++) {
		const struct status_backups *b = backups_of(&site->list->unit[i]);
		runs = runs || b->task[VT_TASK_DRILL].host[0];
		recent = recent || llabs(site->now - b->last[VT_LAST_DRILL].time) < DRILL_WAIT_S;
	}
	return runs && recent;
}

enum alarm_answer alarm_drill_failed(struct alarm_case *c)
{
	char time[ALARM_TIME_TEXT];
	const struct status_backups *b = backups_of(c->unit);
	const struct vt_outcome *drill = &b->last[VT_LAST_DRILL];
	if (!b->drills)
		return not_wanted(c, "Scheduled drills");
	if (!drill->time)
		return ALARM_UNKNOWN;
	if (drill->result != VT_DRILL_FAILED) {
		alarm_append_text(&c->event,
				  drill->result == VT_DRILL_BOOTED
				      ? "%s has booted in a drill again."
				      : "The last drill of %s has not failed, but only its picture "
					"shows whether the guest boots.",
				  b->unit);
		return ALARM_NO;
	}
	c->delay = ALARM_QUICK;
	c->excused = drills_go_on(c->site);
	VT_SHELL_TO(c->event.command, sizeof c->event.command, "vmtwin", "drill", b->unit);
	alarm_append_text(&c->event, "%s has not booted in its drill of %s, from %s: %s.", b->unit,
			  alarm_time_text(drill->time, 0, time), drill->source, drill->text);
	return ALARM_YES;
}
