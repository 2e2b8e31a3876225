/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What is known of a unit's backups and drills. None of it changes a colour or an exit code. */
#ifndef VMTWIN_MONITORING_STATUS_BACKUPS_H
#define VMTWIN_MONITORING_STATUS_BACKUPS_H

#include "base/report/outcome.h"
#include "base/report/task.h"

struct sv_backups {
	char unit[VT_UNIT_NAME_MAX + 1];
	int64_t since;	   /* backups have been configured; 0: they are not */
	int64_t max_age_s; /* then a good one is expected so often */
	bool drills;	   /* a timer runs them */
	struct vt_outcome last[VT_OUTCOMES];
	struct sv_task {
		char host[VT_HOST_NAME_MAX + 1]; /* "": it does not run */
		struct vt_progress progress;
	} task[VT_TASKS];
};

/* The outcomes that this host has, and the tasks that run here. */
void sv_backups_load(struct sv_backups *b, const char *unit, const char *host);
/* Adds what the other host knows: the newer outcomes, and the stricter expectation. */
void sv_backups_add(struct sv_backups *b, const struct sv_backups *other);
/* Something is configured, has been done, or runs. */
bool sv_backups_exist(const struct sv_backups *b);
/* Since when a good backup has been awaited; 0: none is. */
int64_t sv_backup_awaited_since(const struct sv_backups *b);
bool sv_backup_is_overdue(const struct sv_backups *b, int64_t now);
/* NULL: there is none, or it is a failure that a success has followed. */
const struct vt_outcome *sv_outcome(const struct sv_backups *b, enum vt_outcome_kind kind);
/* What is wrong with the repository: damage, or readings that have failed for days. NULL: nothing.
 */
const struct vt_outcome *sv_repository_trouble(const struct sv_backups *b);

/* As docs/reference/JSON.md has it. The other host gets the same. */
void sv_backups_put(const struct sv_backups *b, int64_t now, struct json_object *to);
void sv_backups_take(struct sv_backups *b, const char *unit, const struct json_object *from);
/* A line about backups, one about the drill and one for each task, as far as there are any. */
void sv_backups_print(FILE *out, const struct sv_backups *b, int64_t now);
/* A line about the repository, if it has been read. */
void sv_repository_print(FILE *out, const struct sv_backups *b, int64_t now);

#endif
