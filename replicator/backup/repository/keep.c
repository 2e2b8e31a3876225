// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Decides which backups of a VM have expired. The engines cannot do that, because they select
 * backups by name, and one name may have belonged to several VMs.
 */
#include <string.h>

#include "backup/repository/internal.h"

/*
 * Recent backups are all kept, so that one that is made by hand after a mishap does not replace
 * last night's.
 */
#define RECENT_S (2 * 86400)
#define PERIOD_TEXT 32

/* A point whose VM is not known may be the last backup of a deleted VM. */
static bool is_subject(const struct backup_point *p, const struct backup_vm *vm, time_t now)
{
	if (!p->own || !p->good || backup_is_future(p->moment, now))
		return false;
	if (p->holds_no_vm)
		return strcmp(p->unit, vm->unit) == 0;
	return p->uuid[0] && strcmp(p->uuid, vm->uuid) == 0;
}

static void name_period(enum backup_period period, time_t moment, char out[PERIOD_TEXT])
{
	struct tm local = {};
	localtime_r(&moment, &local);
	if (period == BACKUP_DAYS)
		strftime(out, PERIOD_TEXT, "%F", &local);
	else if (period == BACKUP_WEEKS)
		strftime(out, PERIOD_TEXT, "%G-%V", &local);
	else if (period == BACKUP_MONTHS)
		strftime(out, PERIOD_TEXT, "%Y-%m", &local);
	else
		strftime(out, PERIOD_TEXT, "%Y", &local);
}

/*
 * Keeps the last point of each period, from the newest one back, and the oldest point if there are
 * too few periods. It counts as the engine's own pruning does: borg leaves out a period whose point
 * is kept already.
 */
static void keep_periods(struct backup_points *points, const struct backup_conf *conf,
			 enum backup_period period, const struct backup_vm *vm, time_t now)
{
	char later[PERIOD_TEXT] = "", name[PERIOD_TEXT];
	struct backup_point *oldest = NULL;
	uint32_t left = conf->keep[period];
	for (size_t i = points->count; i > 0 && left > 0; i--) {
		struct backup_point *p = &points->point[i - 1];
		if (!is_subject(p, vm, now))
			continue;
		oldest = p;
		name_period(period, p->moment, name);
		if (strcmp(name, later) == 0)
			continue;
		memcpy(later, name, sizeof later);
		if (p->expired || conf->engine == BACKUP_RESTIC)
			left--;
		p->expired = false;
	}
	if (oldest && left > 0)
		oldest->expired = false;
}

void backup_mark_expired(struct backup_points *points, const struct backup_conf *conf,
			 const struct backup_vm *vm, time_t now)
{
	for (struct backup_point *p = points->point; p < points->point + points->count; p++)
		p->expired = is_subject(p, vm, now) && p->moment <= now - RECENT_S;
	for (enum backup_period period = 0; period < BACKUP_PERIODS; period++)
		keep_periods(points, conf, period, vm, now);
}
