// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/alarm/host_report.h"

#include <string.h>

#include "base/text/json_read.h"
#include "base/text/text.h"

const char *const alarm_mount_path[ALARM_MOUNTS] =
    {[ALARM_ROOT] = "/", [ALARM_VAR] = "/var", [ALARM_BOOT] = "/boot"};

const struct alarm_mount *alarm_mount_of(const struct alarm_host_report *report, const char *path)
{
	unsigned i = 0;
	while (i < ALARM_MOUNTS - 1 && strcmp(alarm_mount_path[i], path) != 0)
		i++;
	return &report->mount[i];
}

const struct alarm_figures *alarm_figures_of(const struct alarm_host_report *report,
					     const char *unit)
{
	for (unsigned i = 0; report && i < report->units; i++)
		if (strcmp(report->unit[i].unit, unit) == 0)
			return &report->unit[i];
	return NULL;
}

const struct status_backups *alarm_backups_of(const struct alarm_host_report *report,
					      const char *unit)
{
	for (unsigned i = 0; report && i < report->backups; i++)
		if (strcmp(report->backup[i].unit, unit) == 0)
			return &report->backup[i];
	return NULL;
}

const struct alarm_turn *alarm_turn_of(const struct alarm_host_report *report, uint32_t target)
{
	for (unsigned i = 0; report && i < report->targets; i++)
		if (report->target[i].target == target)
			return &report->target[i];
	return NULL;
}

static bool is_older(const struct alarm_host_report *own, const struct alarm_host_report *other)
{
	return own->started != other->started ? own->started < other->started
					      : strcmp(own->host, other->host) < 0;
}

/* The host that sees more services judges. In a tie, the one that has run longer does. */
bool alarm_should_judge(const struct alarm_host_report *own, const struct alarm_host_report *other)
{
	if (!other)
		return true;
	if (own->vmtwind != other->vmtwind)
		return own->vmtwind;
	return own->pacemaker != other->pacemaker ? own->pacemaker : is_older(own, other);
}

bool alarm_should_send(const struct alarm_host_report *own, const struct alarm_host_report *other,
		       uint32_t target)
{
	const struct alarm_turn *ours = alarm_turn_of(own, target),
				*theirs = alarm_turn_of(other, target);
	if (!ours || (other && other->busy))
		return false;
	return !other || !theirs ||
	       (ours->turn != theirs->turn ? ours->turn < theirs->turn : is_older(own, other));
}

void alarm_record_delivery(struct alarm_turn *own, const struct alarm_host_report *other,
			   bool delivered)
{
	const struct alarm_turn *theirs = alarm_turn_of(other, own->target);
	own->failing = !delivered;
	if (!delivered)
		own->turn = (theirs && theirs->turn > own->turn ? theirs->turn : own->turn) + 1;
}

void alarm_figures_put(const struct alarm_figures *figures, struct json_object *to)
{
	for (unsigned i = 0; i < VT_FIGURES; i++)
		vt_json_number(to, vt_figure_name[i], figures->value[i]);
	vt_json_number(to, "write_bytes_per_s", figures->write_bytes_per_s);
}

static void put_mounts(const struct alarm_host_report *report, struct json_object *to)
{
	for (unsigned i = 0; i < ALARM_MOUNTS; i++) {
		struct json_object *mount = vt_json_object(to, alarm_mount_path[i]);
		vt_json_number(mount, "free_bytes", report->mount[i].free_bytes);
		vt_json_number(mount, "size_bytes", report->mount[i].size_bytes);
		vt_json_number(mount, "kernel_bytes", report->mount[i].kernel_bytes);
	}
}

static void take_mounts(struct alarm_host_report *report, const struct json_object *from)
{
	for (unsigned i = 0; i < ALARM_MOUNTS; i++) {
		const struct json_object *mount = vt_json_get(from, alarm_mount_path[i]);
		report->mount[i].free_bytes = (uint64_t)vt_json_get_number(mount, "free_bytes");
		report->mount[i].size_bytes = (uint64_t)vt_json_get_number(mount, "size_bytes");
		report->mount[i].kernel_bytes = (uint64_t)vt_json_get_number(mount, "kernel_bytes");
	}
}

void alarm_host_report_put(const struct alarm_host_report *report, struct json_object *to)
{
	vt_json_text(to, "host", report->host);
	vt_json_number(to, "started", (uint64_t)report->started);
	vt_json_bool(to, "vmtwind", report->vmtwind);
	vt_json_bool(to, "pacemaker", report->pacemaker);
	vt_json_bool(to, "busy", report->busy);
	vt_json_bool(to, "misconfigured", report->misconfigured);
	vt_json_number(to, "conflicts", report->conflicts);
	vt_json_text(to, "drives", report->drives);
	put_mounts(report, vt_json_object(to, "mounts"));
	vt_json_id(to, "digest", report->digest);
	vt_json_id(to, "stir", report->stir);
	struct json_object *targets = vt_json_array(to, "targets"),
			   *units = vt_json_array(to, "units"), *vms = vt_json_array(to, "vms");
	for (const struct alarm_turn *t = report->target; t < report->target + report->targets;
	     t++) {
		struct json_object *target = vt_json_element(targets);
		vt_json_id(target, "id", t->target);
		vt_json_number(target, "turn", (uint64_t)t->turn);
		vt_json_bool(target, "failing", t->failing);
	}
	for (const struct alarm_figures *f = report->unit; f < report->unit + report->units; f++) {
		struct json_object *unit = vt_json_element(units);
		vt_json_text(unit, "unit", f->unit);
		alarm_figures_put(f, unit);
	}
	for (unsigned i = 0; i < report->vms; i++)
		vt_json_append_text(vms, report->vm[i]);
	vt_json_number(to, "edition", ALARM_EDITION);
	struct json_object *backups = vt_json_array(to, "backups");
	for (const struct status_backups *b = report->backup; b < report->backup + report->backups;
	     b++) {
		struct json_object *unit = vt_json_element(backups);
		vt_json_text(unit, "unit", b->unit);
		status_backups_put(b, 0, unit);
	}
}

static unsigned count_of(const struct json_object *array, unsigned max)
{
	return vt_json_count(array) < max ? (unsigned)vt_json_count(array) : max;
}

static void take_figures(struct alarm_figures *figures, const struct json_object *from)
{
	vt_text_line(figures->unit, sizeof figures->unit, vt_json_get_text(from, "unit"));
	for (unsigned i = 0; i < VT_FIGURES; i++)
		figures->value[i] = (uint64_t)vt_json_get_number(from, vt_figure_name[i]);
	figures->write_bytes_per_s = (uint64_t)vt_json_get_number(from, "write_bytes_per_s");
}

void alarm_host_report_take(struct alarm_host_report *report, const struct json_object *from)
{
	const struct json_object *targets = vt_json_get(from, "targets"),
				 *units = vt_json_get(from, "units"),
				 *vms = vt_json_get(from, "vms"),
				 *backups = vt_json_get(from, "backups");
	vt_text_line(report->host, sizeof report->host, vt_json_get_text(from, "host"));
	report->started = vt_json_get_number(from, "started");
	report->vmtwind = vt_json_get_bool(from, "vmtwind");
	report->pacemaker = vt_json_get_bool(from, "pacemaker");
	report->busy = vt_json_get_bool(from, "busy");
	report->misconfigured = vt_json_get_bool(from, "misconfigured");
	vt_text_line(report->drives, sizeof report->drives, vt_json_get_text(from, "drives"));
	take_mounts(report, vt_json_get(from, "mounts"));
	report->digest = vt_json_get_id(from, "digest");
	report->stir = vt_json_get_id(from, "stir");
	report->targets = count_of(targets, VT_TARGETS_MAX);
	report->units = count_of(units, VT_UNITS_MAX);
	report->vms = count_of(vms, ALARM_VMS_MAX);
	for (unsigned i = 0; i < report->targets; i++) {
		const struct json_object *t = vt_json_at(targets, i);
		report->target[i] = (struct alarm_turn){(uint32_t)vt_json_get_id(t, "id"),
							vt_json_get_number(t, "turn"),
							vt_json_get_bool(t, "failing")};
	}
	for (unsigned i = 0; i < report->units; i++)
		take_figures(&report->unit[i], vt_json_at(units, i));
	for (unsigned i = 0; i < report->vms; i++)
		vt_text_line(report->vm[i], sizeof report->vm[i],
			     vt_json_as_text(vt_json_at(vms, i)));
	report->conflicts = (unsigned)vt_json_get_number(from, "conflicts");
	report->edition = (unsigned)vt_json_get_number(from, "edition");
	report->backups = count_of(backups, VT_UNITS_MAX);
	for (unsigned i = 0; i < report->backups; i++)
		status_backups_take(&report->backup[i],
				    vt_json_get_text(vt_json_at(backups, i), "unit"),
				    vt_json_at(backups, i));
}
