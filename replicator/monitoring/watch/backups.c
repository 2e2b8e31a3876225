// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Follows the state of backups and drills. Their configuration is read here rather than reported by
 * their commands, because a timer that never fires must be noticed too. The other host's outcomes
 * are stored, so that they survive its loss.
 */
#include "monitoring/watch/watch.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "backup/repository/conf.h"
#include "base/paths.h"
#include "base/marks/run_file.h"
#include "base/text/advice.h"

#define MAX_AGE_S (36 * 3600) /* while the file has an error */
#define RECENT_S 3600	      /* an older restore may have been dropped from the history */
#define DRILL_TIMER "/etc/systemd/system/timers.target.wants/vmtwin-drill.timer"

static bool has_drill_timer(void)
{
	struct stat link;
	return lstat(DRILL_TIMER, &link) == 0;
}

static void record_restore(struct watch *w, const char *unit)
{
	struct vt_kv kv;
	vt_run_file_load(&kv, unit, VT_TASK_RESTORED);
	int64_t when = vt_kv_long(&kv, "time", 0);
	const char *source = vt_kv_get(&kv, "source");
	struct alarm_event e = {.id = XXH3_64bits_withSeed(unit, strlen(unit), (uint64_t)when) | 1,
				.cause = ALARM_RESTORED,
				.began = when,
				.raised = when,
				.ended = when};
	if (!source || when < w->site.now - RECENT_S || alarm_find(&w->history, e.id))
		return;
	snprintf(e.unit, sizeof e.unit, "%s", unit);
	snprintf(e.host, sizeof e.host, "%s", w->report[0].host);
	vt_message(e.text, sizeof e.text, "%s was restored from %s.", unit, source);
	alarm_merge(&w->history, &e);
}

/* A file with an error makes no backups, but shows that they are wanted. */
static void refresh_own(struct watch *w)
{
	static struct backup_conf conf; /* large */
	struct alarm_host_report *own = &w->report[0];
	struct vt_fail fail = {};
	int rc = backup_conf_load(&conf, VT_BACKUP_CONF, &fail);
	bool drills = has_drill_timer();
	own->backups = 0;
	for (unsigned i = 0; i < w->site.list->count; i++) {
		const char *unit = w->site.list->unit[i].name;
		struct status_backups *b = &own->backup[own->backups];
		status_backups_load(b, unit, own->host);
		b->since = vt_outcome_awaited(unit, rc == 0 ? !backup_conf_skips(&conf, unit)
							    : rc != -ENOENT);
		b->max_age_s = rc == 0 ? backup_conf_max_age_s(&conf, unit) : MAX_AGE_S;
		b->every_s = rc == 0 ? backup_conf_every_s(&conf, unit) : 0;
		b->nightly_max_age_s = rc == 0 ? conf.alarm_after_s : MAX_AGE_S;
		b->drills = drills;
		record_restore(w, unit);
		own->backups += status_backups_exist(b);
	}
	explicit_bzero(&conf, sizeof conf);
}

static void keep(struct watch *w, const struct status_backups *own,
		 const struct status_backups *other)
{
	for (enum vt_outcome_kind k = 0; k < VT_OUTCOMES; k++) {
		if (other->last[k].order <= own->last[k].order)
			continue;
		int rc = vt_outcome_merge(other->unit, k, &other->last[k]);
		if (rc < 0 && rc != w->backups.error)
			vt_log(VT_ERR, other->unit, "cannot write to " VT_OUTCOME_DIR ": %s",
			       strerror(-rc));
		w->backups.error = rc;
	}
}

static uint64_t sign(const struct status_backups *b, uint64_t seed)
{
	int64_t facts[3 + VT_OUTCOMES + VT_TASKS] = {b->since, b->every_s, b->drills};
	for (enum vt_outcome_kind k = 0; k < VT_OUTCOMES; k++)
		facts[3 + k] = b->last[k].order;
	for (enum vt_task t = 0; t < VT_TASKS; t++)
		facts[3 + VT_OUTCOMES + t] = b->task[t].host[0] != 0;
	return XXH3_64bits_withSeed(facts, sizeof facts, seed);
}

/* The configuration of a host that is not heard still counts, but its tasks do not. */
static void add_other(struct watch *w, struct status_backups *b)
{
	const struct status_backups *reported = alarm_backups_of(&w->report[1], b->unit);
	if (!reported)
		return;
	struct status_backups other = *reported;
	if (w->site.report[1])
		keep(w, b, &other);
	else
		memset(other.task, 0, sizeof other.task);
	status_backups_add(b, &other);
}

void watch_follow_backups(struct watch *w)
{
	struct status_sample *seen = &w->observer.sample;
	const struct watch_backups before = w->backups;
	w->backups.files = watch_file_signature(VT_OUTCOME_DIR,
						watch_file_signature(VT_RUN_DIR, seen->list.count));
	if (w->measured || w->backups.files != before.files)
		refresh_own(w);
	w->backups.own = w->backups.pair = 0;
	for (unsigned i = 0; i < seen->list.count; i++) {
		struct status_unit *unit = &seen->list.unit[i];
		struct status_backups *b = &seen->backups[i];
		const struct status_backups *own = alarm_backups_of(&w->report[0], unit->name);
		*b = own ? *own : (struct status_backups){.since = 0};
		snprintf(b->unit, sizeof b->unit, "%s", unit->name);
		w->backups.own = sign(b, w->backups.own);
		add_other(w, b);
		w->backups.pair = sign(b, w->backups.pair);
		unit->backups = status_backups_exist(b) ? b : NULL;
	}
	w->changed = w->changed || w->backups.pair != before.pair;
}
