// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What Pacemaker and its users see of a unit: the promotion score of the resource and the node
 * attributes vmtwin-UNIT (its state), while this host is resynchronised vmtwin.resync-UNIT, and
 * while the other one is behind (mode async) vmtwin.lag-UNIT. Pacemaker has no public interface for
 * these but its commands. One command of each at a time; what changed meanwhile is sent after it,
 * the newest value only.
 */
#include "daemon/master/ready.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#define CRM_ATTRIBUTE "/usr/sbin/crm_attribute"
#define ATTRD_UPDATER "/usr/sbin/attrd_updater"

static void kick(struct ma_published *p);

/* Pacemaker's answer may be lost with Pacemaker: what was written is written again now and then. */
static unsigned next_ms(const struct ma_published *p)
{
	unsigned ms = MA_PUBLISH_RETRY_MS;
	if (p->failures == 0)
		return MA_PUBLISH_REFRESH_MS;
	for (unsigned i = 1; i < p->failures && ms < MA_PUBLISH_REFRESH_MS; i++)
		ms *= 2;
	return ms < MA_PUBLISH_REFRESH_MS ? ms : MA_PUBLISH_REFRESH_MS;
}

static void on_due(void *data)
{
	struct ma_published *p = data;
	p->timer = 0;
	p->valid = false;
	kick(p);
}

static void ended(struct ma_published *p, int result)
{
	struct ma_unit *unit = p->unit;
	const char *what = p->kind == MA_SCORE ? "promotion score" : "node attribute";
	p->running = false;
	if (result == 0) {
		if (p->failures > 0)
			vt_log(VT_INFO, unit->name, "Pacemaker takes values again");
		p->failures = 0;
		p->valid = true;
		memcpy(p->done, p->sent, sizeof p->done);
		vt_log(VT_DEBUG, unit->name, "%s is now '%s'", what, p->done);
	} else {
		if (p->failures == 0)
			vt_log(VT_WARN, unit->name,
			       "the %s '%s' can't be given to Pacemaker (%s, result %d): trying "
			       "again",
			       what, p->sent, p->kind == MA_SCORE ? CRM_ATTRIBUTE : ATTRD_UPDATER,
			       result);
		p->failures++;
		p->valid = false;
	}
	if (p->valid && strcmp(p->want, p->done) != 0) {
		kick(p);
		return;
	}
	if (p->valid && (unit->state == MA_DOWN || (p->kind >= MA_PROGRESS && !p->want[0])))
		return; /* nothing runs here: nothing to keep fresh */
	ma_timer(unit->m, &p->timer, next_ms(p), p, on_due);
}

static void on_done(struct ma_master *m, void *arg, int result)
{
	(void)m;
	ended(arg, result);
}

static int run_score(struct ma_published *p)
{
	struct ma_unit *unit = p->unit;
	char promotion[sizeof unit->rsc + 16], value[sizeof p->sent + 16];
	snprintf(promotion, sizeof promotion, "--promotion=%s", unit->rsc);
	snprintf(value, sizeof value, "--update=%s", p->sent);
	const char *argv[] = {CRM_ATTRIBUTE,
			      "--quiet",
			      promotion,
			      "--lifetime=reboot",
			      "--node",
			      unit->m->self_name,
			      p->sent[0] ? value : "--delete",
			      NULL};
	return ma_job_start(unit->m, (char *const *)(uintptr_t)argv, MA_PUBLISH_TIMEOUT_MS, on_done,
			    p);
}

static int run_attribute(struct ma_published *p)
{
	static const char *const topic[MA_KINDS] =
	    {[MA_STATE] = "", [MA_PROGRESS] = ".resync", [MA_LAG] = ".lag"};
	struct ma_unit *unit = p->unit;
	char name[VT_UNIT_NAME_MAX + 24], value[sizeof p->sent + 16];
	snprintf(name, sizeof name, "--name=vmtwin%s-%s", topic[p->kind], unit->name);
	snprintf(value, sizeof value, "--update=%s", p->sent);
	const char *argv[] = {ATTRD_UPDATER,	  name, p->sent[0] ? value : "--delete", "--node",
			      unit->m->self_name, NULL};
	return ma_job_start(unit->m, (char *const *)(uintptr_t)argv, MA_PUBLISH_TIMEOUT_MS, on_done,
			    p);
}

static void kick(struct ma_published *p)
{
	struct ma_unit *unit = p->unit;
	if (!p->wanted || p->running || !unit->m->self_name[0])
		return;
	if (p->valid && strcmp(p->want, p->done) == 0)
		return;
	if (p->kind == MA_SCORE && !unit->rsc[0])
		return; /* the resource's name comes with the next start */
	ma_timer_stop(unit->m, &p->timer);
	memcpy(p->sent, p->want, sizeof p->sent);
	p->running = true;
	int rc = p->kind == MA_SCORE ? run_score(p) : run_attribute(p);
	if (rc < 0)
		ended(p, rc);
}

static const char *uptodate_word(const struct vt_kv *kv)
{
	const char *v = vt_kv_get(kv, "uptodate");
	bool yes = v && (strcmp(v, "uptodate") == 0 || strcmp(v, "yes") == 0 ||
			 strcmp(v, "1") == 0 || strcmp(v, "true") == 0);
	return yes ? "uptodate" : "not uptodate";
}

/* How far this host's copy is: its source, the other host, knows. */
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

/* In steps, because Pacemaker calculates anew after each change of an attribute. */
static void want_progress(struct ma_unit *unit, bool uptodate)
{
	struct ma_published *p = &unit->progress;
	const struct vt_progress now =
	    !uptodate && unit->has_peer_status ? progress_of(&unit->peer_status) : VT_PROGRESS_NONE;
	uint64_t now_ns = vt_boottime_ns();
	if (!vt_progress_runs(&now)) {
		p->want[0] = '\0';
		return;
	}
	if (p->want[0] &&
	    !vt_progress_is_news(&now, &unit->progress_shown, now_ns - unit->progress_ns))
		return;
	unit->progress_shown = now;
	unit->progress_ns = now_ns;
	vt_progress_text(&now, p->want);
	p->wanted = true; /* from then on: it is to be deleted, too */
}

/* Also in steps: 1, 2, 4 s and so on. */
static void want_lag(struct ma_unit *unit)
{
	struct ma_published *p = &unit->lag;
	long s = unit->has_status ? vt_kv_long(&unit->status.kv, "lag_s", -1) : -1, step = 1;
	while (2 * step <= s)
		step *= 2;
	p->want[0] = '\0';
	if (s > 0)
		snprintf(p->want, sizeof p->want, "%lds", step);
	if (s >= 0)
		p->wanted = true; /* an earlier vmtwind may have left one */
}

void ma_publish(struct ma_unit *unit)
{
	struct ma_published *const all[MA_KINDS] = {&unit->score, &unit->attribute, &unit->progress,
						    &unit->lag};
	for (unsigned i = 0; i < MA_KINDS; i++) {
		all[i]->unit = unit;
		all[i]->kind = (enum ma_kind)i;
	}
	ma_ready_look(unit);
	unit->score.want[0] = '\0';
	unit->score.wanted = unit->attribute.wanted = true;
	if (unit->has_status) {
		const struct vt_kv *kv = &unit->status.kv;
		const char *state = vt_kv_get(kv, "state"), *colour = vt_kv_get(kv, "colour");
		if (ma_ready_lacks(unit))
			colour = "orange";
		if (unit->status.score >= 0 && !ma_order_holds(unit))
			snprintf(unit->score.want, sizeof unit->score.want, "%d",
				 unit->status.score);
		snprintf(unit->attribute.want, sizeof unit->attribute.want, "%.31s %.31s %s",
			 state ? state : "WAIT", colour && !unit->silent ? colour : "red",
			 uptodate_word(kv));
		want_progress(unit, strcmp(uptodate_word(kv), "uptodate") == 0);
	} else {
		snprintf(unit->attribute.want, sizeof unit->attribute.want, "STOP red");
		want_progress(unit, true);
	}
	want_lag(unit);
	for (unsigned i = 0; i < MA_KINDS; i++)
		kick(all[i]);
}

void ma_publish_all(struct ma_master *m)
{
	for (struct ma_unit *unit = m->units; unit; unit = unit->next) {
		unit->score.valid = unit->attribute.valid = unit->progress.valid = false;
		unit->lag.valid = false;
		if (unit->score.wanted)
			ma_publish(unit);
	}
}
