// SPDX-License-Identifier: GPL-2.0-or-later
/* The alarm for file systems that are nearly full: those with units, and the host's own. */
#include <sys/param.h>

#include "base/text/shell.h"
#include "base/text/text.h"
#include "monitoring/alarm/internal.h"

/* Free shares of a file system. The second is higher, so that the alarm does not flap. */
#define SPACE_LOW_PERCENT 10
#define SPACE_ALL_CLEAR_PERCENT 12
#define MIB (double)(1 << 20)
#define GIB (double)(1 << 30)
/* This is enough for logs and an update, however large the file system is. */
#define SYSTEM_RESERVE_MAX_BYTES (UINT64_C(2) << 30)

static void write_command(const struct alarm_case *c, char out[ALARM_EVENT_COMMAND])
{
	if (c->mount)
		VT_SHELL_TO(out, ALARM_EVENT_COMMAND, "df", "-h", c->mount);
	else
		VT_SHELL_TO(out, ALARM_EVENT_COMMAND, "df", "-h");
}

/* Format 1 of the history has no other place for the file system than the command. */
bool alarm_space_is_about(const struct alarm_event *e, const struct alarm_case *c)
{
	char command[ALARM_EVENT_COMMAND];
	if (e->cause != ALARM_SPACE)
		return false;
	write_command(c, command);
	return alarm_text_equals(e->command, command);
}

static void advise(struct alarm_case *c, const char *host)
{
	vt_text_line(c->event.host, sizeof c->event.host, host);
	write_command(c, c->event.command);
	c->delay = ALARM_QUICK;
}

static double free_percent(const struct alarm_figures *f)
{
	return f->value[VT_SIZE_BYTES]
		   ? 100.0 * (double)f->value[VT_FREE_BYTES] / (double)f->value[VT_SIZE_BYTES]
		   : 100;
}

static enum alarm_answer space_of_units(struct alarm_case *c)
{
	const struct alarm_host_report *report = c->site->report[c->host];
	if (!report || report->units == 0)
		return ALARM_UNKNOWN;
	const struct alarm_figures *fullest = report->unit;
	for (const struct alarm_figures *f = report->unit; f < report->unit + report->units; f++)
		if (free_percent(f) < free_percent(fullest))
			fullest = f;
	if (free_percent(fullest) >= SPACE_ALL_CLEAR_PERCENT) {
		if (!alarm_figures_of(report, c->memory->fullest) &&
		    status_find(c->site->list, c->memory->fullest))
			return ALARM_UNKNOWN; /* its worker has stopped, perhaps for that reason */
		alarm_append_text(&c->event, "%s has enough space again.", report->host);
		return ALARM_NO;
	}
	memcpy(c->memory->fullest, fullest->unit, sizeof fullest->unit);
	advise(c, report->host);
	alarm_append_text(&c->event,
			  "Space runs out on %s: %.1f of %.1f GiB (%.0f%%) are free on the file "
			  "system that has %s.",
			  report->host, (double)fullest->value[VT_FREE_BYTES] / GIB,
			  (double)fullest->value[VT_SIZE_BYTES] / GIB, free_percent(fullest),
			  fullest->unit);
	return free_percent(fullest) < SPACE_LOW_PERCENT ? ALARM_YES : ALARM_UNKNOWN;
}

/* A tenth of a small /boot holds no kernel, and a fixed amount might be more than all of it. */
static uint64_t needed_bytes(const struct alarm_mount *mount)
{
	if (mount->kernel_bytes)
		return mount->kernel_bytes;
	return MIN(mount->size_bytes / 100 * SPACE_LOW_PERCENT, SYSTEM_RESERVE_MAX_BYTES);
}

static enum alarm_answer space_of_system(struct alarm_case *c)
{
	const struct alarm_host_report *report = c->site->report[c->host];
	if (!report)
		return ALARM_UNKNOWN;
	const struct alarm_mount *mount = alarm_mount_of(report, c->mount);
	uint64_t needed = needed_bytes(mount);
	if (mount->free_bytes >= needed / SPACE_LOW_PERCENT * SPACE_ALL_CLEAR_PERCENT) {
		alarm_append_text(&c->event, "%s has enough space in %s again.", report->host,
				  c->mount);
		return ALARM_NO;
	}
	advise(c, report->host);
	alarm_append_text(&c->event, "Space runs out on %s: %.0f of %.0f MiB are free in %s.",
			  report->host, (double)mount->free_bytes / MIB,
			  (double)mount->size_bytes / MIB, c->mount);
	if (mount->kernel_bytes)
		alarm_append_text(&c->event,
				  " The next kernel needs about %.0f MiB, so remove an old one.",
				  (double)needed / MIB);
	else
		alarm_append_text(&c->event, " The cluster and updates need space there.");
	/* During an update, the new kernel is there before the oldest one goes. */
	c->excused = mount->kernel_bytes && c->site->standby[c->host];
	return mount->free_bytes < needed ? ALARM_YES : ALARM_UNKNOWN;
}

enum alarm_answer alarm_space_runs_out(struct alarm_case *c)
{
	if (c->mount)
		return space_of_system(c);
	return space_of_units(c);
}
