// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Detects the signs of a failing disk. A disk's speed is measured as its busy time divided by the
 * number of its requests, so neither the link nor a long queue counts against it. Both hosts do the
 * same writes, so their speeds can be compared.
 */
#include <stdio.h>
#include <sys/param.h>

#include "monitoring/alarm/internal.h"
#include "base/report/disk.h"
#include "base/text/shell.h"
#include "base/text/text.h"

/* docs/reference/ALARMS.md states these. */
#define SLOW_FACTOR 10
#define SLOW_SAMPLES 2
#define SAMPLE_S 10
#define SAMPLE_REQUESTS 3
#define SAMPLE_MAX_S 600

static uint64_t sum(const struct alarm_host_report *report, enum vt_figure figure)
{
	uint64_t all = 0;
	for (unsigned i = 0; report && i < report->units; i++)
		all += report->unit[i].value[figure];
	return all;
}

/* A backup, a drill and a resync load one disk more than the other. */
static bool is_comparable(const struct alarm_site *site)
{
	bool mirrors = false;
	if (!site->report[0]->vmtwind || !site->report[1])
		return false;
	for (const struct status_unit *u = site->list->unit;
	     u < site->list->unit + site->list->count; u++) {
		for (unsigned t = 0; u->backups && t < VT_TASKS; t++)
			if (u->backups->task[t].host[0])
				return false;
		if (vt_progress_runs(&u->host[0].resync) || vt_progress_runs(&u->host[1].resync))
			return false;
		mirrors |= alarm_copies(u) == 2;
	}
	return mirrors;
}

void alarm_follow_disk_speed(struct alarm_judge *j, const struct alarm_site *site)
{
	uint64_t requests[2], busy_us[2], us[2];
	bool valid = is_comparable(site), has_min_requests = true;
	for (int i = 0; i < 2; i++) {
		const struct alarm_speed *s = &j->host[i].speed;
		requests[i] = sum(site->report[i], VT_DISK_REQUESTS);
		busy_us[i] = sum(site->report[i], VT_DISK_BUSY_US);
		/* no worker was restarted */
		valid &= requests[i] >= s->requests && busy_us[i] >= s->busy_us;
		has_min_requests &= requests[i] - s->requests >= SAMPLE_REQUESTS;
		us[i] = (busy_us[i] - s->busy_us) / MAX(requests[i] - s->requests, 1);
	}
	if (valid && site->clock_s - j->sample_s < (has_min_requests ? SAMPLE_S : SAMPLE_MAX_S))
		return;
	j->sample_s = site->clock_s;
	for (int i = 0; i < 2; i++) {
		struct alarm_speed *s = &j->host[i].speed;
		bool slow =
		    has_min_requests && us[i] >= VT_DISK_SLOW_US && us[i] / SLOW_FACTOR >= us[!i];
		s->requests = requests[i];
		s->busy_us = busy_us[i];
		s->unknown = !valid;
		if (!valid)
			continue;
		s->slow = slow ? s->slow + 1 : 0;
		s->us = us[i];
		s->other_us = us[!i];
	}
}

/* The signs from all units on one host. */
struct signs {
	long bad_sectors, wait_s;
	bool spare; /* the other host has all data */
};

static struct signs signs_of(const struct status_list *list, int host)
{
	struct signs s = {.bad_sectors = list->count ? -1 : 0, .spare = list->count > 0};
	for (const struct status_unit *u = list->unit; u < list->unit + list->count; u++) {
		s.bad_sectors = MAX(s.bad_sectors, u->host[host].bad_sectors);
		s.wait_s = MAX(s.wait_s, u->host[host].disk_wait_s);
		s.spare &= alarm_copies(u) == 2;
	}
	return s;
}

enum alarm_answer alarm_disk_is_failing(struct alarm_case *c)
{
	const struct alarm_host_report *report = c->site->report[c->host];
	const struct alarm_speed *speed = &c->memory->speed;
	const struct signs s = signs_of(c->site->list, c->host);
	const char *host = c->site->host[c->host];
	struct status_disk *disk = &c->memory->disk;
	struct alarm_event found = {.id = 0};
	bool slow = speed->slow >= SLOW_SAMPLES;
	*disk = (struct status_disk){.text = ""};
	if (s.wait_s > 0)
		alarm_append_text(&found, "it does not answer; ");
	if (s.bad_sectors > 0)
		alarm_append_text(&found,
				  "it has had %ld bad sector%s lately, which `vmtwin log` names; ",
				  s.bad_sectors, s.bad_sectors == 1 ? "" : "s");
	if (report && report->drives[0])
		alarm_append_text(&found, "%s; ", report->drives);
	c->delay = found.text[0] ? ALARM_QUICK : ALARM_SLOW;
	if (slow && !speed->unknown)
		alarm_append_text(&found,
				  "it is slow: the guests wait %llu ms for each request, and %.1f "
				  "ms on %s; ",
				  (unsigned long long)speed->us / 1000,
				  (double)speed->other_us / 1000, c->site->host[!c->host]);
	if (!found.text[0]) {
		alarm_append_text(&c->event, "The disks of %s show no further sign of trouble.",
				  host);
		return report && s.bad_sectors == 0 && !slow ? ALARM_NO : ALARM_UNKNOWN;
	}
	alarm_append_text(&found, "check it, and replace it if need be");
	vt_text_line(disk->text, sizeof disk->text, found.text);
	/* A host whose disk hangs cannot stop its units, and would be fenced. */
	if (s.spare && s.wait_s <= 0 && !alarm_planned(c->site))
		VT_SHELL_TO(disk->command, sizeof disk->command, "vmtwin", "standby", host);
	vt_text_line(c->event.host, sizeof c->event.host, host);
	vt_text_line(c->event.command, sizeof c->event.command, disk->command);
	alarm_append_text(&c->event, "A disk of %s has been sick since %s: %s.", host, c->since,
			  disk->text);
	return ALARM_YES;
}
