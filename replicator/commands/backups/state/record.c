// SPDX-License-Identifier: GPL-2.0-or-later
/* Records the results of backups and checks for status and alarms, and reads them again. */
#include <string.h>

#include "base/marks/run_file.h"
#include "commands/backups/state/backup.h"
#include "monitoring/status/backups.h"

#define ATTEMPT ".hashed"

void backup_record(const struct backup *b, const char *unit, enum vt_outcome_kind kind,
		   struct vt_outcome outcome)
{
	int rc = vt_outcome_record(unit, kind, &outcome, NULL);
	if (rc < 0)
		job_print(&b->job,
			  "the status will not show this result, which cannot be recorded: %s",
			  strerror(-rc));
}

void backup_record_for_all(const struct backup *b, enum vt_outcome_kind kind,
			   const struct vt_outcome *outcome)
{
	for (int i = 0; i < b->unit_count; i++)
		backup_record(b, b->units[i], kind, *outcome);
}

struct vt_outcome backup_newest_outcome(const struct backup *b, enum vt_outcome_kind kind)
{
	struct vt_outcome found, one;
	vt_outcome_load(VT_FORMER_UNIT, kind, &found);
	for (int i = 0; i < b->unit_count; i++)
		if (vt_outcome_load(b->units[i], kind, &one) && one.order > found.order)
			found = one;
	return found;
}

bool backup_is_unchecked(const struct backup *b)
{
	return backup_newest_outcome(b, VT_FAILED_READ_BACK).order >
	       backup_newest_outcome(b, VT_READ_BACK).order;
}

time_t backup_last_good(const char *unit)
{
	struct status_backups recorded;
	status_backups_load(&recorded, unit, "");
	return status_good_backup_time(&recorded);
}

struct vt_outcome backup_outcome_of(const struct backup_point *point)
{
	struct vt_outcome outcome = {.time = point->moment};
	if (point->partial)
		g_strlcpy(outcome.text, "it lacks a disk or a key", sizeof outcome.text);
	return outcome;
}

time_t backup_last_attempt(const char *unit)
{
	struct vt_kv kv;
	vt_run_file_load(&kv, unit, ATTEMPT);
	return vt_kv_long(&kv, "time", 0);
}

void backup_note_attempt(const char *unit)
{
	struct vt_kv kv;
	vt_kv_init(&kv);
	vt_kv_add(&kv, "time", "%lld", (long long)time(NULL));
	vt_run_file_save(&kv, unit, ATTEMPT);
}

/* A doubt that no backup has followed is not in the repository yet, so the new one takes it over.
 */
void backup_record_doubt(struct backup *b, const char *unit, struct vt_outcome doubt)
{
	struct vt_outcome last;
	if (vt_outcome_load(unit, VT_DOUBT, &last) && last.until &&
	    backup_last_good(unit) < last.time) {
		doubt.since = doubt.until ? MIN(doubt.since, last.since) : last.since;
		doubt.until = MAX(doubt.until, last.until);
	}
	job_bar_end(&b->bar);
	printf("%s: %s. Run `%s` on the VM's host, and see " BACKUP_SECTION_DOUBT "\n", unit,
	       doubt.text, VT_SHELL("vmtwin", "verify", unit));
	backup_record(b, unit, VT_DOUBT, doubt);
}

/* Any earlier backup may have that segment. */
void backup_record_misnamed(struct backup *b, const char *unit, const char *why)
{
	struct vt_outcome doubt = {.time = time(NULL), .until = time(NULL)};
	g_strlcpy(doubt.text, why, sizeof doubt.text);
	backup_record_doubt(b, unit, doubt);
}
