// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Sends the newest values of the units' attributes to Pacemaker's attribute manager. Its only
 * public interface is a command that sets one value. Only a few such commands run at a time, so
 * that many units neither flood the host nor use up the jobs that a fencing needs. New scores are
 * sent first, in the order in which they changed.
 */
#include "cluster/master/master.h"

#include <stdio.h>
#include <string.h>

#include "cluster/master/reports/attrd.h"
#include "cluster/master/reports/display.h"
#include "cluster/master/jobs.h"
#include "cluster/master/reports/publish.h"
#include "cluster/master/units/unit.h"
#include "cluster/pacemaker/tools.h"

/*
 * This delay keeps a displayed value out of the CIB for longer than display.c takes to write it
 * there.
 */
#define DISPLAY_DELAY "--delay=40s"

enum {
	COMMANDS_MAX = 4, /* at a time; all but one are kept free for new scores */
	/*
	 * Values are sent again periodically: Pacemaker may lose them, and an agent may withdraw a
	 * score.
	 */
	SCORE_REFRESH_MS = 60000,
	DISPLAY_REFRESH_MS = 600000,
	RETRY_MS = 2000, /* doubled with each failure, up to SCORE_REFRESH_MS */
};

const char *master_attrd_name(const struct master_published *p, char out[MASTER_ATTRIBUTE_MAX])
{
	static const char *const prefix[MASTER_KINDS] = {[MASTER_SCORE] = "master",
							 [MASTER_STATE] = "vmtwin",
							 [MASTER_PROGRESS] = "vmtwin.resync",
							 [MASTER_LAG] = "vmtwin.lag"};
	snprintf(out, MASTER_ATTRIBUTE_MAX, "%.16s-%.127s", prefix[p->kind],
		 p->kind == MASTER_SCORE ? p->unit->rsc : p->unit->name);
	return out;
}

static void on_due(void *data);

/* Sending is left to a timer, because one event may change the values of all units. */
static void schedule_poll(struct master *m, unsigned ms)
{
	master_timer(m, &m->attrd.timer, ms, m, on_due);
}

static void failed(struct master *m, struct master_published *p, int result)
{
	char name[MASTER_ATTRIBUTE_MAX];
	if (!m->attrd.failing)
		vt_log(VT_WARN, p->unit->name,
		       "the node attribute %s='%s' can't be given to Pacemaker (%s, result %d): "
		       "trying again",
		       master_attrd_name(p, name), p->sent, ATTRD_UPDATER, result);
	p->retry_ms = p->retry_ms ? 2 * p->retry_ms : RETRY_MS;
	if (p->retry_ms > SCORE_REFRESH_MS)
		p->retry_ms = SCORE_REFRESH_MS;
	if (!p->due_ns)
		p->due_ns = vt_boottime_in_ms(p->retry_ms);
}

static void taken(struct master *m, struct master_published *p)
{
	char name[MASTER_ATTRIBUTE_MAX];
	if (m->attrd.failing)
		vt_log(VT_INFO, p->unit->name, "Pacemaker takes values again");
	vt_log(VT_DEBUG, p->unit->name, "%s is now '%s'", master_attrd_name(p, name), p->sent);
	p->retry_ms = 0;
	if (p->is_new)
		master_display_follow(p);
	if (p->due_ns)
		return; /* the value has changed meanwhile */
	p->is_new = false;
	if (p->unit->state != MASTER_DOWN && (p->kind == MASTER_SCORE || p->want[0]))
		p->due_ns = vt_boottime_in_ms(p->kind == MASTER_SCORE ? SCORE_REFRESH_MS
								      : DISPLAY_REFRESH_MS);
}

static void on_done(struct master *m, void *arg, int result)
{
	struct master_published *p = arg;
	p->running = false;
	m->attrd.commands--;
	if (result == 0)
		taken(m, p);
	else
		failed(m, p, result);
	m->attrd.failing = result != 0;
	schedule_poll(m, 0);
}

static void send_update(struct master *m, struct master_published *p)
{
	char name[MASTER_ATTRIBUTE_MAX], update[sizeof p->sent + 16];
	bool delayed = p->kind != MASTER_SCORE && p->want[0];
	memcpy(p->sent, p->want, sizeof p->sent);
	snprintf(update, sizeof update, "--update%s=%s", delayed ? "-both" : "", p->sent);
	const char *argv[] = {ATTRD_UPDATER,
			      "--name",
			      master_attrd_name(p, name),
			      "--node",
			      m->self_name,
			      p->sent[0] ? update : "--delete",
			      delayed ? DISPLAY_DELAY : NULL,
			      NULL};
	p->due_ns = 0;
	p->running = true;
	m->attrd.commands++;
	int rc = master_job_start(m, argv, MASTER_PUBLISH_TIMEOUT_MS, on_done, p);
	if (rc < 0)
		on_done(m, p, rc);
}

/*
 * Returns the value that is due first, or NULL if there is none. A score is skipped while the
 * resource's name is unknown; that name comes with the next start.
 */
static struct master_published *earliest(const struct master *m, bool only_new_scores)
{
	struct master_published *first = NULL;
	for (struct master_unit *unit = m->units; unit; unit = unit->next)
		for (struct master_published *p = unit->published;
		     p < unit->published + MASTER_KINDS; p++) {
			bool score = p->kind == MASTER_SCORE;
			if (!p->due_ns || p->running || (score && !unit->rsc[0]) ||
			    (only_new_scores && !(score && p->is_new)))
				continue;
			if (!first || p->due_ns < first->due_ns)
				first = p;
		}
	return first;
}

static void on_due(void *data)
{
	struct master *m = data;
	m->attrd.timer = 0;
	while (m->self_name[0] && m->attrd.commands < COMMANDS_MAX) {
		struct master_published *p = earliest(m, true);
		if (m->attrd.commands == 0 && (!p || p->due_ns > vt_boottime_ns()))
			p = earliest(m, false);
		if (!p)
			return;
		if (p->due_ns > vt_boottime_ns()) {
			schedule_poll(m, (unsigned)vt_ms_until(p->due_ns) + 1);
			return;
		}
		send_update(m, p);
	}
}

void master_attrd_repeat(struct master_published *p)
{
	uint64_t now_ns = vt_boottime_ns();
	if (!p->unit)
		return;
	if (!p->is_new || !p->due_ns || p->due_ns > now_ns) /* else it keeps its place */
		p->due_ns = now_ns;
	p->is_new = true;
	p->retry_ms = 0;
	schedule_poll(p->unit->m, 0);
}

void master_attrd_set(struct master_unit *unit, enum master_kind kind, const char *value)
{
	struct master_published *p = &unit->published[kind];
	if (p->unit && strcmp(p->want, value) == 0)
		return;
	p->unit = unit;
	p->kind = kind;
	snprintf(p->want, sizeof p->want, "%s", value);
	master_attrd_repeat(p);
}
