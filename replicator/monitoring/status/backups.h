/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What is known of a unit's backups and drills. None of it changes a colour or an exit code. */
#ifndef VMTWIN_MONITORING_STATUS_BACKUPS_H
#define VMTWIN_MONITORING_STATUS_BACKUPS_H

#include "base/marks/outcome.h"
#include "base/marks/task.h"

struct status_backups {
	char unit[VT_UNIT_NAME_MAX + 1];
	int64_t since;		   /* when backups were configured; 0: they are not */
	int64_t max_age_s;	   /* a good backup is expected this often */
	int64_t every_s;	   /* between frequent backups; 0: it gets none */
	int64_t nightly_max_age_s; /* beside those, a nightly one is expected this often */
	bool drills;		   /* a timer runs them */
	struct vt_outcome last[VT_OUTCOMES];
	struct status_task {
		char host[VT_HOST_NAME_MAX + 1]; /* "": it does not run */
		struct vt_progress progress;
	} task[VT_TASKS];
};

/*
 * Initialises b with the unit's outcomes that are stored on this host, and the tasks that run here.
 * host is this host's name.
 */
void status_backups_load(struct status_backups *b, const char *unit, const char *host);
/* Merges other into b: the newer outcomes, the running tasks and the stricter expectation. */
void status_backups_add(struct status_backups *b, const struct status_backups *other);
/* Returns true if a backup or drill is configured, has been done, or is running. */
bool status_backups_exist(const struct status_backups *b);
/* Returns the moment of the last good backup, or 0 if there is none, or none is left. */
int64_t status_good_backup_time(const struct status_backups *b);
/*
 * Returns since when the next good backup has been awaited: the later of the last one and the time
 * of configuration. Returns 0 if backups are not configured.
 */
int64_t status_backup_awaited_since(const struct status_backups *b);
/*
 * Returns true if backups are configured, and a good one has been awaited for more than max_age_s.
 */
bool status_backup_is_overdue(const struct status_backups *b, int64_t now);
/*
 * Returns true if frequent backups are made, but the night's is missing. Nothing is checked or
 * pruned then.
 */
bool status_night_is_overdue(const struct status_backups *b, int64_t now);
/*
 * Returns the last outcome of that kind, or NULL if there is none, or it is a failure that a
 * success has followed.
 */
const struct vt_outcome *status_outcome(const struct status_backups *b, enum vt_outcome_kind kind);
/*
 * Returns the outcome that shows damage in the repository, or that reading it has failed for days.
 * Returns NULL if there is neither.
 */
const struct vt_outcome *status_repository_problem(const struct status_backups *b);

/*
 * Adds b to the JSON object `to`, as docs/reference/JSON.md describes it. The other host gets the
 * same format.
 */
void status_backups_put(const struct status_backups *b, int64_t now, struct json_object *to);
/* Fills b, for that unit, from the JSON that status_backups_put() has made. */
void status_backups_take(struct status_backups *b, const char *unit,
			 const struct json_object *from);
/* Prints a line each about backups, a doubt and the drill, and one for each task, if there are any.
 */
void status_backups_print(FILE *out, const struct status_backups *b, int64_t now);
/* Prints a line about the repository, if reading it back has been attempted. */
void status_repository_print(FILE *out, const struct status_backups *b, int64_t now);

#endif
