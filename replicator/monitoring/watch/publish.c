// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Writes state.json and events.json (docs/reference/STATE.md). The second is also the queue of what
 * is still to be sent.
 */
#include "monitoring/watch/watch.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/text/json_read.h"
#include "base/paths.h"
#include "base/files/replace.h"
#include "monitoring/alarm/present.h"
#include "monitoring/status/outlook.h"

#define EVENTS_PATH VT_EVENTS_DIR "/" VT_EVENTS_FILE

/* Frees the document. A failure is logged once. */
static bool write_file(const char *dir, const char *name, struct json_object *document, int *logged)
{
	int rc = vt_publish_file(dir, name, vt_json_line(document));
	json_object_put(document);
	if (rc < 0 && rc != *logged)
		vt_log(VT_ERR, NULL, "cannot write %s/%s: %s; alerts are still sent", dir, name,
		       strerror(-rc));
	*logged = rc;
	return rc == 0;
}

/* ---- events ---------------------------------------------------------------------------------- */

void watch_history_load(struct watch *w)
{
	struct json_object *document = vt_json_load(EVENTS_PATH);
	w->history.changed = true;
	if (!document && errno == ENOENT)
		return;
	if (vt_json_get_number(document, "format") == ALARM_FORMAT)
		alarm_events_take(&w->history, vt_json_get(document, "events"));
	else if (rename(EVENTS_PATH, EVENTS_PATH ".unread") == 0)
		vt_log(VT_WARN, NULL,
		       EVENTS_PATH " is damaged, or of a newer release. It is kept as " EVENTS_PATH
				   ".unread, and the history is taken from the other host");
	json_object_put(document);
}

static bool write_events(struct watch *w)
{
	struct json_object *document = vt_json_begin();
	vt_json_number(document, "format", ALARM_FORMAT);
	struct json_object *events = vt_json_array(document, "events");
	for (const struct alarm_event *e = w->history.event;
	     e < w->history.event + w->history.count; e++)
		alarm_event_put(e, vt_json_element(events));
	return write_file(VT_EVENTS_DIR, VT_EVENTS_FILE, document, &w->publisher.events_error);
}

/* ---- the recent figures ---------------------------------------------------------------------- */

/* Finds or makes the unit's series. There is one slot for each possible unit. */
static struct watch_series *series_of(struct watch *w, const char *unit)
{
	struct watch_series *all = w->publisher.series, *s;
	for (s = all; s < all + VT_UNITS_MAX; s++)
		if (strcmp(s->unit, unit) == 0)
			return s;
	for (s = all; s < all + VT_UNITS_MAX - 1 && status_find(w->site.list, s->unit); s++)
		;
	*s = (struct watch_series){.points = 0};
	snprintf(s->unit, sizeof s->unit, "%s", unit);
	return s;
}

static void add_point(struct watch *w, const struct status_unit *unit)
{
	struct watch_series *s = series_of(w, unit->name);
	unsigned at = s->points++ % WATCH_POINTS;
	s->write_bytes_per_s[at] = s->lag_s[at] = 0;
	for (int i = 0; i < 2; i++) {
		const struct alarm_figures *f = alarm_figures_of(w->site.report[i], unit->name);
		s->write_bytes_per_s[at] += f ? f->write_bytes_per_s : 0;
		s->lag_s[at] += unit->host[i].lag_s > 0 ? (uint64_t)unit->host[i].lag_s : 0;
	}
}

static void put_series(const struct watch_series *s, struct json_object *to)
{
	vt_json_number(to, "step_s", WATCH_FIGURES_S);
	struct json_object *writes = vt_json_array(to, "write_bytes_per_s"),
			   *lag = vt_json_array(to, "lag_s");
	for (unsigned i = s->points > WATCH_POINTS ? s->points - WATCH_POINTS : 0; i < s->points;
	     i++) {
		vt_json_append_number(writes, s->write_bytes_per_s[i % WATCH_POINTS]);
		vt_json_append_number(lag, s->lag_s[i % WATCH_POINTS]);
	}
}

/* ---- the state ------------------------------------------------------------------------------- */

static void put_outlook(const struct status_unit *unit, int failing, struct json_object *host)
{
	char text[4096] = "";
	FILE *out = fmemopen(text, sizeof text - 1, "w");
	if (out) {
		status_print_failure_outlook(out, unit, failing);
		fclose(out);
	}
	text[strcspn(text, "\n")] = '\0';
	vt_json_text_or_null(host, "outlook", text);
}

static void put_time(struct json_object *to, const char *key, const struct alarm_event *e)
{
	if (e)
		vt_json_number(to, key, (uint64_t)e->began);
	else
		vt_json_null(to, key);
}

/* Adds the keys that the state has beyond those of `vmtwin status --json`. */
static void add_to_unit(struct watch *w, const struct status_unit *unit, struct json_object *to)
{
	const struct alarm_event *equal = alarm_last(&w->history, ALARM_VERIFIED, unit->name, NULL),
				 *different =
				     alarm_last(&w->history, ALARM_DIFFERENCES, unit->name, NULL);
	bool differed = different && (!equal || different->began >= equal->began);
	vt_json_text_or_null(to, "domain", unit->domain);
	vt_json_number(to, "copies", alarm_copies(unit));
	vt_json_bool(to, "planned", alarm_is_planned(&w->judge, &w->site, unit->name));
	put_time(to, "last_failover", alarm_last(&w->history, ALARM_FAILOVER, unit->name, NULL));
	put_time(to, "last_verify", differed ? different : equal);
	vt_json_bool(to, "last_verify_differed", differed);
	for (int i = 0; i < 2; i++) {
		struct json_object *host = vt_json_at(vt_json_get(to, "hosts"), (size_t)i);
		const struct alarm_figures *f = alarm_figures_of(w->site.report[i], unit->name);
		if (w->report[0].vmtwind)
			put_outlook(unit, i, host);
		if (f)
			alarm_figures_put(f, vt_json_object(host, "figures"));
	}
	put_series(series_of(w, unit->name), vt_json_object(to, "recent"));
}

static void put_alerts(const struct watch *w, const struct alarm_host_report *report,
		       struct json_object *to)
{
	unsigned waiting = 0, failing = 0;
	for (const struct alarm_turn *t = report->target; t < report->target + report->targets;
	     t++) {
		unsigned events = alarm_waiting(&w->history, t->target);
		waiting += events;
		failing += t->failing && events > 0;
	}
	vt_json_number(to, "targets", report->targets);
	vt_json_number(to, "failing", failing);
	vt_json_number(to, "waiting", waiting);
	vt_json_bool(to, "misconfigured", report->misconfigured);
}

static void put_host(const struct watch *w, int i, struct json_object *to)
{
	const struct alarm_host_report *report = w->site.report[i];
	vt_json_text(to, "host", w->site.host[i]);
	vt_json_bool(to, "local", i == 0);
	vt_json_text(to, "state", status_host_state_names[w->site.list->host[i].state]);
	vt_json_bool(to, "standby", w->site.standby[i]);
	vt_json_bool(to, "heard", report != NULL);
	status_json_unprotected(to, &w->site.list->host[i].unprotected);
	status_json_disk(to, &w->judge.host[i].disk);
	if (!report)
		return;
	vt_json_bool(to, "vmtwind", report->vmtwind);
	vt_json_bool(to, "pacemaker", report->pacemaker);
	put_alerts(w, report, vt_json_object(to, "alerts"));
	struct json_object *vms = vt_json_array(to, "unprotected");
	for (unsigned v = 0; v < report->vms; v++)
		vt_json_append_text(vms, report->vm[v]);
}

static void write_state(struct watch *w)
{
	struct json_object *document = status_json(w->site.list);
	for (unsigned i = 0; i < w->site.list->count; i++)
		add_to_unit(w, &w->site.list->unit[i],
			    vt_json_at(vt_json_get(document, "units"), i));
	vt_json_number(document, "format", ALARM_FORMAT);
	vt_json_number(document, "time", (uint64_t)w->observer.answered);
	vt_json_number(document, "written", (uint64_t)w->site.now);
	vt_json_text(document, "cluster_name", w->observer.corosync.name);
	vt_json_bool(document, "maintenance", w->site.maintenance);
	/* This replaces the hosts of status, which knows none without a unit. */
	struct json_object *hosts = vt_json_array(document, "hosts"),
			   *alarms = vt_json_array(document, "alarms");
	for (int i = 0; i < 2 && w->site.host[i][0]; i++)
		put_host(w, i, vt_json_element(hosts));
	for (const struct alarm_event *e = w->history.event;
	     e < w->history.event + w->history.count; e++)
		if (!e->ended)
			alarm_event_put_present(e, vt_json_element(alarms));
	write_file(VT_STATE_DIR, VT_STATE_FILE, document, &w->publisher.state_error);
}

void watch_publish(struct watch *w)
{
	for (unsigned i = 0; w->measured && i < w->site.list->count; i++)
		add_point(w, &w->site.list->unit[i]);
	if (w->changed || w->history.changed)
		write_state(w);
	w->changed = false;
	if (w->history.changed && write_events(w))
		w->history.changed = false;
}
