// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Supervises the fencing watcher (cluster/fencewatch), and requests fencing. The watcher's lines
 * arrive as packets on one socket. A watcher that does not answer in time is killed and restarted;
 * meanwhile the workers are informed that the fencing state is unknown.
 */
#include "cluster/master/master.h"

#include <stdio.h>
#include <string.h>
#include <sys/socket.h>

#include "cluster/master/units/attach.h"
#include "cluster/master/fencing/fencer.h"
#include "cluster/master/helper.h"
#include "cluster/master/jobs.h"
#include "cluster/master/fencing/missing.h"
#include "cluster/master/reports/publish.h"
#include "cluster/master/fencing/stall.h"
#include "cluster/master/units/unit.h"
#include "cluster/pacemaker/tools.h"

/* for the watcher's answer; then it is killed and restarted */
#define MASTER_FENCE_ANSWER_MS 5000
/* The watcher reports every 5 s unasked; after this much silence it is restarted. */
#define MASTER_FENCE_SILENCE_MS 12000
#define MASTER_FENCE_PEER_TIMEOUT_S 60
#define MASTER_FENCE_EXTRA_MS 30000 /* after its timeout, stonith_admin is killed */

void master_fence_fill(const struct master_unit *unit, struct wmsg_fence *fence)
{
	const struct vt_fence_snapshot *snap = &unit->m->watcher.snap;
	const struct vt_fence_node *peer = vt_fence_find(snap, unit->peer_name);
	const struct vt_fence_node *self = vt_fence_find(snap, unit->m->self_name);
	memset(fence, 0, sizeof *fence);
	fence->read_ns = snap->read_ns;
	fence->known = snap->known;
	if (!snap->known)
		return;
	fence->peer_record = peer ? peer->record : 0;
	fence->pending = (peer && peer->pending) || (self && self->pending);
}

static void notify_unknown(struct master *m)
{
	memset(&m->watcher.snap, 0, sizeof m->watcher.snap);
	m->watcher.snap.read_ns = vt_boottime_ns();
	master_notify_fence(m);
}

static void on_overdue(void *data)
{
	struct master *m = data;
	struct master_watcher *w = &m->watcher;
	w->timer = 0;
	if (w->helper.pid == 0)
		return;
	vt_log(VT_WARN, NULL,
	       "Pacemaker's fencer does not say in time what it has fenced; starting the watcher "
	       "afresh");
	master_helper_kill(&w->helper); /* continues in master_fence_child_ended() */
}

/* The watcher reports every few seconds, asked or not, so silence means that it hangs. */
static void expect_line(struct master *m)
{
	master_timer(m, &m->watcher.timer,
		     m->watcher.asked ? MASTER_FENCE_ANSWER_MS : MASTER_FENCE_SILENCE_MS, m,
		     on_overdue);
}

static void take_line(struct master *m, const char *line, size_t len)
{
	struct master_watcher *w = &m->watcher;
	struct vt_fence_snapshot *snap = &w->snap;
	bool was_known = snap->known;
	if (vt_fence_parse(snap, line, len) < 0) { /* leaves it unknown */
		vt_log(VT_ERR, NULL,
		       "the fencing watcher said what is no snapshot; is it of another version "
		       "than vmtwind?");
		snap->read_ns = vt_boottime_ns();
	}
	vt_fence_remember(&w->memory, snap);
	if (snap->read_ns >= w->asked_ns)
		w->asked = false;
	expect_line(m);
	master_stall_fenced(m); /* before a worker can become primary by it */
	master_notify_fence(m);
	master_missing_follow(m);
	if (!was_known && snap->known)
		master_publish_all(m); /* Pacemaker came back */
}

static int32_t on_watcher([[maybe_unused]] int32_t fd, [[maybe_unused]] int32_t events, void *data)
{
	char line[VT_FENCE_LINE_MAX];
	struct master *m = data;
	ssize_t n = master_helper_receive(m, &m->watcher.helper, line, sizeof line);
	size_t word = strlen(VT_FENCE_FAILED);
	if (n > (ssize_t)word && memcmp(line, VT_FENCE_FAILED, word) == 0) {
		line[n - 1] = '\0';
		master_missing_failed(m, line + word);
	} else if (n > 0) {
		take_line(m, line, (size_t)n);
	}
	return 0;
}

static void on_restart(void *data)
{
	struct master *m = data;
	m->watcher.timer = 0;
	if (!m->closing)
		master_fence_start(m);
}

void master_fence_start(struct master *m)
{
	static const char *const no_args[] = {NULL};
	int rc = master_helper_start(m, &m->watcher.helper, m->watcher_path, no_args, on_watcher);
	if (rc < 0) {
		vt_log(VT_ERR, NULL, "%s can't be started (%s): no fencing is known, trying again",
		       m->watcher_path, strerror(-rc));
		master_timer(m, &m->watcher.timer, MASTER_RECONNECT_INTERVAL_MS, m, on_restart);
		return;
	}
	m->watcher.asked = false;
	master_fence_ask(m); /* this also detects a watcher that never reports */
}

void master_fence_ask(struct master *m)
{
	struct master_watcher *w = &m->watcher;
	uint64_t now = vt_boottime_ns();
	if (w->helper.fd < 0 || send(w->helper.fd, "r", 1, MSG_DONTWAIT | MSG_NOSIGNAL) != 1)
		return; /* being started again: its first line is the answer */
	w->asked_ns = now;
	if (!w->asked) {
		w->asked = true;
		expect_line(m);
	}
}

void master_fence_child_ended(struct master *m, int status)
{
	struct master_watcher *w = &m->watcher;
	master_helper_ended(m, &w->helper);
	w->asked = false;
	if (m->closing)
		return;
	vt_log(VT_WARN, NULL, "the fencing watcher ended (wait status %d); starting it again",
	       status);
	notify_unknown(m);
	master_timer(m, &w->timer, MASTER_FENCE_RESTART_MS, m, on_restart);
}

void master_fence_stop(struct master *m)
{
	master_helper_kill(&m->watcher.helper);
}

int master_fence_run(struct master *m, const struct master_fence_order *order, master_job_done done,
		     void *arg)
{
	char timeout[32], tolerance[32];
	snprintf(timeout, sizeof timeout, "--timeout=%u", order->timeout_s);
	snprintf(tolerance, sizeof tolerance, "--tolerance=%u", order->tolerance_s);
	const char *argv[] = {STONITH_ADMIN, order->off ? "--fence" : "--reboot",
			      order->node,   timeout,
			      tolerance,     NULL};
	int rc =
	    master_job_start(m, argv, order->timeout_s * 1000 + MASTER_FENCE_EXTRA_MS, done, arg);
	if (rc < 0)
		vt_log(VT_ERR, NULL, "%s can't be started: %s", STONITH_ADMIN, strerror(-rc));
	return rc;
}

static void on_fenced(struct master *m, void *arg, int result)
{
	struct master_unit *unit = arg;
	if (result == 0)
		vt_log(VT_NOTICE, unit->name, "fencing of %s succeeded", m->fence_asked_node);
	else
		vt_log(VT_ERR, unit->name,
		       "fencing of %s failed (result %d): see 'stonith_admin --history %s "
		       "--verbose' and the log of pacemaker-fenced",
		       m->fence_asked_node, result, m->fence_asked_node);
	master_fence_ask(m);
}

/*
 * Each node is fenced at most once in MASTER_FENCE_PEER_INTERVAL_MS, so a second unit with the same
 * peer causes no second fencing.
 */
void master_fence_peer(struct master_unit *unit, const char *reason)
{
	struct master *m = unit->m;
	uint64_t now = vt_boottime_ns();
	bool recent = m->fence_asked_ns != 0 &&
		      now - m->fence_asked_ns < MASTER_FENCE_PEER_INTERVAL_MS * VT_NS_PER_MS;
	if (unit->peer_node == 0)
		return;
	if (recent && strcmp(m->fence_asked_node, unit->peer_name) == 0) {
		vt_log(VT_INFO, unit->name, "fencing of %s was asked for less than %d s ago: %s",
		       unit->peer_name, MASTER_FENCE_PEER_INTERVAL_MS / 1000, reason);
		return;
	}
	vt_log(VT_WARN, unit->name, "asking Pacemaker to fence %s: %s", unit->peer_name, reason);
	memcpy(m->fence_asked_node, unit->peer_name, sizeof m->fence_asked_node);
	m->fence_asked_ns = now;
	const struct master_fence_order order = {.node = unit->peer_name,
						 .timeout_s = MASTER_FENCE_PEER_TIMEOUT_S};
	if (master_fence_run(m, &order, on_fenced, unit) < 0)
		m->fence_asked_ns = 0;
}
