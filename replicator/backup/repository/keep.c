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
/* All frequent backups stay for so long. Then one of each hour stays, while it is recent. */
#define UNTHINNED_S (6 * 3600)
#define HOUR_S 3600
#define PERIOD_TEXT 32

struct pruning {
	struct backup_points *points;
	const struct backup_conf *conf;
	const struct backup_vm *vm;
	time_t now;
};

/* A point whose VM is not known may be the last backup of a deleted VM. */
static bool is_subject(const struct pruning *g, const struct backup_point *p)
{
	const struct backup_vm *vm = g->vm;
	if (!p->own || !p->good || backup_is_future(p->moment, g->now))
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
static void keep_periods(const struct pruning *g, GPtrArray *series, enum backup_period period,
			 GHashTable *kept)
{
	char later[PERIOD_TEXT] = "", name[PERIOD_TEXT];
	uint32_t left = g->conf->keep[period];
	for (unsigned i = series->len; i > 0 && left > 0; i--) {
		struct backup_point *p = series->pdata[i - 1];
		name_period(period, p->moment, name);
		if (strcmp(name, later) == 0)
			continue;
		memcpy(later, name, sizeof later);
		if (g_hash_table_add(kept, p) || g->conf->engine == BACKUP_RESTIC)
			left--;
	}
	if (series->len > 0 && left > 0)
		g_hash_table_add(kept, series->pdata[0]);
}

enum series_flags { WITH_DOUBTFUL = 1, WITH_STAND_INS = 2 };

/* Returns the points that `keep` is applied to. A stand-in is the last one of a day that has only
 * frequent ones. */
static GPtrArray *series_of(const struct pruning *g, unsigned flags)
{
	GPtrArray *series = g_ptr_array_new();
	char day[PERIOD_TEXT], last_day[PERIOD_TEXT] = "";
	for (size_t i = 0; i < g->points->count; i++) {
		struct backup_point *p = &g->points->point[i];
		if (!is_subject(g, p) || (p->doubtful && !(flags & WITH_DOUBTFUL)) ||
		    (p->frequent && !(flags & WITH_STAND_INS)))
			continue;
		name_period(BACKUP_DAYS, p->moment, day);
		const struct backup_point *last = NULL;
		if (strcmp(day, last_day) == 0)
			last = series->pdata[series->len - 1];
		memcpy(last_day, day, sizeof day);
		if (last && last->frequent)
			series->pdata[series->len - 1] = p;
		else if (!last || !p->frequent)
			g_ptr_array_add(series, p);
	}
	return series;
}

static void keep_series(const struct pruning *g, unsigned flags)
{
	g_autoptr(GPtrArray) series = series_of(g, flags);
	g_autoptr(GHashTable) kept = g_hash_table_new(NULL, NULL);
	for (unsigned i = 0; i < series->len; i++) {
		struct backup_point *p = series->pdata[i];
		if (p->moment > g->now - RECENT_S)
			g_hash_table_add(kept, p);
	}
	for (enum backup_period period = 0; period < BACKUP_PERIODS; period++)
		keep_periods(g, series, period, kept);
	for (unsigned i = 0; i < series->len; i++) {
		struct backup_point *p = series->pdata[i];
		p->expired &= !g_hash_table_contains(kept, p);
	}
}

static void keep_frequent(const struct pruning *g)
{
	bool is_newest = true;
	time_t later_hour = -1;
	for (size_t i = g->points->count; i > 0; i--) {
		struct backup_point *p = &g->points->point[i - 1];
		if (!is_subject(g, p))
			continue;
		time_t age = g->now - p->moment, hour = p->moment / HOUR_S;
		if (p->frequent &&
		    (is_newest || age < UNTHINNED_S || (age < RECENT_S && hour != later_hour)))
			p->expired = false;
		if (p->doubtful)
			continue;
		later_hour = hour;
		is_newest = false;
	}
}

static bool is_still_doubted(const struct backup_points *points, const struct backup_point *p)
{
	for (size_t i = 0; i < points->count; i++)
		if (!points->point[i].expired && backup_doubts(&points->point[i], p))
			return true;
	return false;
}

/* Only a later point records that one is doubtful, so one of those stays as long as it does. */
static void keep_doubters(struct backup_points *points)
{
	for (size_t i = 0; i < points->count; i++) {
		const struct backup_point *p = &points->point[i];
		if (!p->doubtful || p->expired || is_still_doubted(points, p))
			continue;
		size_t by = i;
		while (by < points->count && !backup_doubts(&points->point[by], p))
			by++;
		if (by < points->count)
			points->point[by].expired = false;
	}
}

/*
 * A doubtful point may be the right one, or useless, and a stand-in must displace no point that was
 * made at night or by hand. So `keep` is met with them and without.
 */
void backup_mark_expired(struct backup_points *points, const struct backup_conf *conf,
			 const struct backup_vm *vm, time_t now)
{
	const struct pruning g = {points, conf, vm, now};
	for (struct backup_point *p = points->point; p < points->point + points->count; p++)
		p->expired = is_subject(&g, p);
	keep_series(&g, 0);
	keep_series(&g, WITH_DOUBTFUL);
	keep_series(&g, WITH_STAND_INS);
	keep_frequent(&g);
	keep_doubters(points);
}
