// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/status/backups.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <time.h>

#include "base/text/json_read.h"
#include "base/text/shell.h"
#include "base/text/text.h"
#include "monitoring/status/site.h"

#define DAY_S 86400
#define UNREAD_MAX_S (3 * DAY_S)

void status_backups_load(struct status_backups *b, const char *unit, const char *host)
{
	*b = (struct status_backups){.since = 0};
	snprintf(b->unit, sizeof b->unit, "%s", unit);
	/* Tasks are read first, because one that has ended by then has recorded its outcome. */
	for (enum vt_task t = 0; t < VT_TASKS; t++)
		if (vt_task_runs(unit, t, &b->task[t].progress))
			snprintf(b->task[t].host, sizeof b->task[t].host, "%s", host);
	for (enum vt_outcome_kind k = 0; k < VT_OUTCOMES; k++)
		vt_outcome_load(unit, k, &b->last[k]);
}

void status_backups_add(struct status_backups *b, const struct status_backups *other)
{
	if (other->since) {
		b->max_age_s = b->since ? MIN(b->max_age_s, other->max_age_s) : other->max_age_s;
		b->since = b->since ? MIN(b->since, other->since) : other->since;
	}
	if (!b->every_s) {
		b->every_s = other->every_s;
		b->nightly_max_age_s = other->nightly_max_age_s;
	}
	b->drills = b->drills || other->drills;
	for (enum vt_outcome_kind k = 0; k < VT_OUTCOMES; k++)
		if (other->last[k].order > b->last[k].order)
			b->last[k] = other->last[k];
	for (enum vt_task t = 0; t < VT_TASKS; t++)
		if (!b->task[t].host[0])
			b->task[t] = other->task[t];
}

bool status_backups_exist(const struct status_backups *b)
{
	bool any = b->since || b->drills;
	for (enum vt_outcome_kind k = 0; k < VT_OUTCOMES; k++)
		any = any || b->last[k].time;
	for (enum vt_task t = 0; t < VT_TASKS; t++)
		any = any || b->task[t].host[0];
	return any;
}

int64_t status_good_backup_time(const struct status_backups *b)
{
	const struct vt_outcome *good = &b->last[VT_GOOD_BACKUP];
	return b->last[VT_DAMAGED_BACKUP].order > good->order ? 0 : good->time;
}

int64_t status_backup_awaited_since(const struct status_backups *b)
{
	return b->since ? MAX(b->since, status_good_backup_time(b)) : 0;
}

/* A time far in the future is that of a wrong clock, and must not silence the alarm. */
bool status_backup_is_overdue(const struct status_backups *b, int64_t now)
{
	return b->since && llabs(now - status_backup_awaited_since(b)) > b->max_age_s;
}

bool status_night_is_overdue(const struct status_backups *b, int64_t now)
{
	int64_t last = b->last[VT_NIGHTLY_BACKUP].time;
	return b->every_s && last && llabs(now - MAX(last, b->since)) > b->nightly_max_age_s;
}

const struct vt_outcome *status_outcome(const struct status_backups *b, enum vt_outcome_kind kind)
{
	enum vt_outcome_kind ended_by = vt_outcome_table[kind].ended_by;
	int64_t success = ended_by < VT_OUTCOMES ? b->last[ended_by].order : -1;
	return b->last[kind].time && b->last[kind].order > success ? &b->last[kind] : NULL;
}

const struct vt_outcome *status_repository_problem(const struct status_backups *b)
{
	const struct vt_outcome *read = &b->last[VT_READ_BACK],
				*failed = status_outcome(b, VT_FAILED_READ_BACK);
	if (read->damage)
		return read;
	if (b->last[VT_ROLL_CALL].text[0])
		return &b->last[VT_ROLL_CALL];
	return failed && failed->time - MAX(read->time, b->since) > UNREAD_MAX_S ? failed : NULL;
}

/* ---- JSON ------------------------------------------------------------------------------------ */

void status_backups_put(const struct status_backups *b, int64_t now, struct json_object *to)
{
	if (b->since) {
		vt_json_number(to, "configured_since", (uint64_t)b->since);
		vt_json_number(to, "max_age_s", (uint64_t)b->max_age_s);
		if (b->every_s) {
			vt_json_number(to, "every_s", (uint64_t)b->every_s);
			vt_json_number(to, "nightly_max_age_s", (uint64_t)b->nightly_max_age_s);
		}
		vt_json_bool(to, "overdue",
			     status_backup_is_overdue(b, now) || status_night_is_overdue(b, now));
		vt_json_bool(to, "in_doubt", b->last[VT_DOUBT].text[0]);
		vt_json_bool(to, "repository_alarm", status_repository_problem(b) != NULL);
	}
	vt_json_bool(to, "drills_scheduled", b->drills);
	for (enum vt_outcome_kind k = 0; k < VT_OUTCOMES; k++)
		if (status_outcome(b, k))
			vt_outcome_put(&b->last[k], k, vt_json_object(to, vt_outcome_table[k].key));
	struct json_object *running = vt_json_object(to, "running");
	for (enum vt_task t = 0; t < VT_TASKS; t++) {
		if (!b->task[t].host[0])
			continue;
		struct json_object *task = vt_json_object(running, vt_task_names[t]);
		vt_json_text(task, "host", b->task[t].host);
		status_json_progress(task, &b->task[t].progress);
	}
}

static struct vt_progress take_progress(const struct json_object *from)
{
	return (
	    struct vt_progress){.percent = vt_json_get(from, "progress")
					       ? vt_json_get_number(from, "progress")
					       : -1,
				.eta_s = vt_json_get(from, "eta_s")
					     ? vt_json_get_number(from, "eta_s")
					     : -1,
				.total_bytes = (uint64_t)vt_json_get_number(from, "total_bytes"),
				.done_bytes = (uint64_t)vt_json_get_number(from, "done_bytes"),
				.bytes_per_s = (uint64_t)vt_json_get_number(from, "bytes_per_s")};
}

void status_backups_take(struct status_backups *b, const char *unit, const struct json_object *from)
{
	*b = (struct status_backups){.since = vt_json_get_number(from, "configured_since"),
				     .max_age_s = vt_json_get_number(from, "max_age_s"),
				     .every_s = vt_json_get_number(from, "every_s"),
				     .nightly_max_age_s =
					 vt_json_get_number(from, "nightly_max_age_s"),
				     .drills = vt_json_get_bool(from, "drills_scheduled")};
	vt_text_line(b->unit, sizeof b->unit, unit);
	for (enum vt_outcome_kind k = 0; k < VT_OUTCOMES; k++)
		vt_outcome_take(&b->last[k], vt_json_get(from, vt_outcome_table[k].key));
	for (enum vt_task t = 0; t < VT_TASKS; t++) {
		const struct json_object *task =
		    vt_json_get(vt_json_get(from, "running"), vt_task_names[t]);
		vt_text_line(b->task[t].host, sizeof b->task[t].host,
			     vt_json_get_text(task, "host"));
		b->task[t].progress = take_progress(task);
	}
}

/* ---- for people ------------------------------------------------------------------------------ */

static void print_time(FILE *out, int64_t time, int64_t now)
{
	fputs(vt_past_text(time, now, (char[VT_PAST_TEXT]){""}), out);
}

static void end_line(FILE *out, const struct vt_outcome *failed, int64_t now)
{
	if (failed) {
		fprintf(out, "; FAILED on %s ", failed->host);
		print_time(out, failed->time, now);
		fprintf(out, ": %s", failed->text);
	}
	fputc('\n', out);
}

static void print_backup(FILE *out, const struct status_backups *b, int64_t now)
{
	const struct vt_outcome *damaged = status_outcome(b, VT_DAMAGED_BACKUP),
				*failed = status_outcome(b, VT_FAILED_BACKUP);
	int64_t good_time = status_good_backup_time(b);
	if (!b->since && !good_time && !damaged && !failed)
		return;
	fprintf(out, "backup of %s: %s", b->unit,
		status_backup_is_overdue(b, now) ? "OVERDUE, " : "");
	if (good_time) {
		fputs("last good one ", out);
		print_time(out, good_time, now);
		if (b->last[VT_GOOD_BACKUP].text[0])
			fprintf(out, ", but PARTIAL: %s", b->last[VT_GOOD_BACKUP].text);
	} else if (damaged && damaged->text[0]) {
		fprintf(out, "no good one is left: %s", damaged->text);
	} else {
		fputs(damaged ? "DAMAGED, no good one is left" : "no good one yet", out);
	}
	if (b->every_s)
		fprintf(out, "; one is due every %lld min", (long long)b->every_s / 60);
	if (status_night_is_overdue(b, now)) {
		fputs("; the nightly one is OVERDUE since that of ", out);
		print_time(out, b->last[VT_NIGHTLY_BACKUP].time, now);
	}
	end_line(out, failed, now);
}

static void print_doubt(FILE *out, const struct status_backups *b, int64_t now)
{
	const struct vt_outcome *doubt = &b->last[VT_DOUBT];
	if (!doubt->text[0])
		return;
	fprintf(out, "hashes of %s: IN DOUBT since ", b->unit);
	print_time(out, doubt->time, now);
	fprintf(out, ": %s; run `%s` on the VM's host\n", doubt->text,
		VT_SHELL("vmtwin", "verify", b->unit));
}

void status_repository_print(FILE *out, const struct status_backups *b, int64_t now)
{
	const struct vt_outcome *read = &b->last[VT_READ_BACK],
				*failed = status_outcome(b, VT_FAILED_READ_BACK);
	if (b->last[VT_ROLL_CALL].text[0])
		fprintf(out, "backup repository: %s\n", b->last[VT_ROLL_CALL].text);
	if (!read->time && !failed)
		return;
	const char *extent = "not read back yet";
	if (read->time)
		extent = read->shares ? "a share was read back " : "all was read back by ";
	fprintf(out, "backup repository: %s%s", read->damage > VT_DAMAGE_HEALED ? "DAMAGED, " : "",
		extent);
	if (read->time)
		print_time(out, read->time, now);
	if (read->shares && read->round_time) {
		fputs(", and all by ", out);
		print_time(out, read->round_time, now);
	}
	if (read->damage)
		fprintf(out, ": %s", read->text);
	end_line(out, failed, now);
}

static void print_drill(FILE *out, const struct status_backups *b, int64_t now)
{
	char took[VT_DURATION_TEXT];
	const struct vt_outcome *drill = &b->last[VT_LAST_DRILL];
	if (!drill->time)
		return;
	fprintf(out, "drill of %s: ", b->unit);
	if (drill->result == VT_DRILL_BOOTED)
		fprintf(out, "booted in %s, ", vt_duration_text(drill->seconds, took));
	else
		fputs(drill->result == VT_DRILL_FAILED ? "FAILED, " : "unproven, ", out);
	print_time(out, drill->time, now);
	fprintf(out, ", from %s%s%s\n", drill->source, drill->text[0] ? ": " : "", drill->text);
}

void status_backups_print(FILE *out, const struct status_backups *b, int64_t now)
{
	char words[VT_PROGRESS_TEXT];
	print_backup(out, b, now);
	print_doubt(out, b, now);
	print_drill(out, b, now);
	for (enum vt_task t = 0; t < VT_TASKS; t++) {
		const struct status_task *task = &b->task[t];
		bool has_percent = task->progress.percent >= 0;
		if (task->host[0])
			fprintf(out, "%s of %s: running on %s%s%s\n", vt_task_names[t], b->unit,
				task->host, has_percent ? ", " : "",
				has_percent ? vt_progress_text(&task->progress, words) : "");
	}
}
