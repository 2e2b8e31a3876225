// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Publishes what Pacemaker and its users see of a unit: the resource's promotion score, and node
 * attributes. These are vmtwin-UNIT (its state), vmtwin.resync-UNIT while this host is being
 * resynchronised, and vmtwin.lag-UNIT while the other host is behind (mode async).
 */
#include "cluster/master/units/ready.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/report/progress.h"
#include "base/report/states.h"
#include "cluster/master/reports/attrd.h"
#include "cluster/master/membership/cluster.h"
#include "cluster/master/reports/display.h"
#include "cluster/master/master.h"
#include "cluster/master/units/order.h"
#include "cluster/master/reports/publish.h"
#include "cluster/master/units/unit.h"
#include "protocol/core/core.h"

static bool is_uptodate(const struct vt_kv *kv)
{
	return vt_kv_long(kv, "uptodate", 0) == 1;
}

/* Returns the progress of this host's resync. Only its source, the other host, knows it. */
static struct vt_progress progress_of(const struct vt_kv *source)
{
	return (struct vt_progress){
	    .percent = vt_kv_long(source, "progress", -1),
	    .eta_s = vt_kv_long(source, "eta_s", -1),
	    .total_bytes = (uint64_t)vt_kv_long(source, "total_bytes", 0),
	    .done_bytes = (uint64_t)vt_kv_long(source, "done_bytes", 0),
	    .bytes_per_s = (uint64_t)vt_kv_long(source, "bytes_per_s", 0),
	};
}

/*
 * Progress is published in steps, because Pacemaker runs its scheduler after each change of an
 * attribute.
 */
static void publish_progress(struct master_unit *unit)
{
	char text[MASTER_VALUE_MAX];
	bool shown = unit->published[MASTER_PROGRESS].want[0];
	bool behind = unit->has_status && !is_uptodate(&unit->status.kv);
	const struct vt_progress now =
	    behind && unit->has_peer_status ? progress_of(&unit->peer_status) : VT_PROGRESS_NONE;
	uint64_t now_ns = vt_boottime_ns();
	if (!vt_progress_runs(&now)) {
		if (shown)
			master_attrd_set(unit, MASTER_PROGRESS, "");
		return;
	}
	if (shown && !vt_progress_is_worth_publishing(&now, &unit->progress_shown,
						      now_ns - unit->progress_ns))
		return;
	unit->progress_shown = now;
	unit->progress_ns = now_ns;
	vt_progress_text(&now, text);
	master_attrd_set(unit, MASTER_PROGRESS, text);
}

/* The lag is published in steps too: 1, 2, 4 s and so on. */
static void publish_lag(struct master_unit *unit)
{
	char text[MASTER_VALUE_MAX] = "";
	long s = unit->has_status ? vt_kv_long(&unit->status.kv, "lag_s", -1) : -1, step = 1;
	while (2 * step <= s)
		step *= 2;
	if (s > 0)
		snprintf(text, sizeof text, "%lds", step);
	/* This is set even without a lag, because an earlier vmtwind may have left a value. */
	if (s >= 0 || unit->published[MASTER_LAG].want[0])
		master_attrd_set(unit, MASTER_LAG, text);
}

static void publish_state(struct master_unit *unit)
{
	char text[MASTER_VALUE_MAX];
	snprintf(text, sizeof text, "%s %s", vt_mirror_names[VT_MIRROR_STOP],
		 vt_colour_names[VT_RED]);
	if (unit->has_status) {
		const struct vt_kv *kv = &unit->status.kv;
		const char *state = vt_kv_get(kv, "state");
		const char *colour =
		    master_ready_lacks(unit) ? vt_colour_names[VT_ORANGE] : vt_kv_get(kv, "colour");
		if (!colour || unit->silent || unit->disk.guest_paused)
			colour = vt_colour_names[VT_RED];
		snprintf(text, sizeof text, "%.31s %.31s %s",
			 state ? state : vt_mirror_names[VT_MIRROR_WAIT], colour,
			 is_uptodate(kv) ? "uptodate" : "not uptodate");
	}
	master_attrd_set(unit, MASTER_STATE, text);
}

/*
 * A promotion raises the score, which would abort the transition of a takeover once for each VM.
 * While the other host is not in the cluster, the higher score decides nothing.
 */
static bool score_can_wait(const struct master_unit *unit)
{
	const char *before = unit->published[MASTER_SCORE].want;
	const char *role = vt_kv_get(&unit->status.kv, "role");
	return before[0] && unit->status.score > strtol(before, NULL, 10) && role &&
	       strcmp(role, "primary") == 0 && unit->peer_node &&
	       !master_is_member(unit->m, unit->peer_node);
}

static void publish_score(struct master_unit *unit, bool may_defer)
{
	char text[MASTER_VALUE_MAX] = "";
	int score = unit->status.score;
	if (unit->disk.guest_paused && score > CORE_SCORE_PAUSED)
		score = CORE_SCORE_PAUSED;
	if (unit->has_status && score >= 0 && !master_order_defers(unit))
		snprintf(text, sizeof text, "%d", score);
	unit->score_deferred = may_defer && text[0] && score_can_wait(unit);
	if (unit->score_deferred)
		master_display_await_idle(unit->m);
	else
		master_attrd_set(unit, MASTER_SCORE, text);
}

void master_publish(struct master_unit *unit)
{
	master_ready_refresh(unit);
	publish_score(unit, true);
	publish_state(unit);
	publish_progress(unit);
	publish_lag(unit);
}

void master_publish_deferred(struct master *m)
{
	for (struct master_unit *unit = m->units; unit; unit = unit->next)
		if (unit->score_deferred)
			publish_score(unit, false);
}

void master_publish_all(struct master *m)
{
	for (struct master_unit *unit = m->units; unit; unit = unit->next)
		for (unsigned kind = 0; kind < MASTER_KINDS; kind++)
			master_attrd_repeat(&unit->published[kind]);
}
