// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Serves the requests of the control socket (ipc/client.h describes them). A request about a unit
 * is held until the unit's worker is attached, and then passed on. The reply is whichever comes
 * first: the worker's answer, what has happened to the worker, or a timeout.
 */
#include "cluster/master/master.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/paths.h"
#include "cluster/master/units/attach.h"
#include "cluster/master/control.h"
#include "cluster/master/fencing/fence_agent.h"
#include "cluster/master/fencing/missing.h"
#include "cluster/master/reports/status.h"
#include "cluster/master/units/unit.h"
#include "cluster/master/units/worker.h"
#include "protocol/ipc/server.h"

#define MASTER_REQUESTS_MAX 64		/* further requests are answered -EBUSY */
#define MASTER_MONITOR_TIMEOUT_MS 5000	/* then the worker counts as hung, to be shown */
#define MASTER_REQUEST_TIMEOUT_MS 60000 /* for a request that gives no timeout */
/* the longest time that a command may take between stop and start */
#define MASTER_RESTART_MAX_MS 120000

#define REPLY_RESERVE_MS 200 /* our answer must be there before the client gives up */

static void reply_to(struct vt_ipcs_conn *conn, int rc, const char *text)
{
	struct vt_kv kv;
	if (!conn)
		return;
	vt_kv_init(&kv);
	vt_kv_add(&kv, "rc", "%d", rc);
	if (text && *text)
		vt_kv_add(&kv, "text", "%s", text);
	vt_ipcs_reply(conn, &kv);
}

static void remove_request(struct master_request *request)
{
	struct master *m = request->m;
	struct master_request **at = &m->requests;
	while (*at != request)
		at = &(*at)->next;
	*at = request->next;
	m->request_count--;
	master_timer_stop(m, &request->timer);
	free(request);
}

static void finish(struct master_request *request, int rc, const char *text)
{
	if (rc != 0)
		vt_log(VT_WARN, request->unit->name, "%s failed: %s", request->cmd, text);
	reply_to(request->conn, rc, text);
	remove_request(request);
}

/* Replies in place of a worker that is absent, or absent only for a moment. */
static void reply_role(struct vt_ipcs_conn *conn, const char *role, bool restarting)
{
	struct vt_kv kv;
	if (!conn)
		return;
	vt_kv_init(&kv);
	vt_kv_add(&kv, "rc", "0");
	vt_kv_add(&kv, "role", "%s", role);
	vt_kv_add(&kv, "failed", "0");
	if (restarting)
		vt_kv_add(&kv, "restarting", "1");
	vt_ipcs_reply(conn, &kv);
}

/* Writes a message that explains why this unit's requests are not answered. */
static void explain(const struct master_unit *unit, char *out, size_t cap)
{
	const struct master *m = unit->m;
	if (unit->problem[0])
		snprintf(out, cap, "%s", unit->problem);
	else if (!m->ready)
		snprintf(out, cap, "vmtwind is not in the cluster yet: %.300s", m->waiting);
	else if (unit->state == MASTER_ATTACHED)
		snprintf(out, cap, "the worker (pid %d) does not answer; see %s/%s.log",
			 (int)unit->pid, VT_LOG_DIR, unit->name);
	else
		snprintf(out, cap, "the worker is not ready; see %s/%s.log", VT_LOG_DIR,
			 unit->name);
}

static void on_overdue(void *data)
{
	struct master_request *request = data;
	char why[512], text[768];
	request->timer = 0;
	if (strcmp(request->cmd, "monitor") == 0 && request->state == MASTER_REQ_SENT)
		master_unit_mark_silent(request->unit);
	explain(request->unit, why, sizeof why);
	snprintf(text, sizeof text, "unit %s: %s took too long: %s", request->unit->name,
		 request->cmd, why);
	finish(request, -ETIMEDOUT, text);
}

static void send_request(struct master_request *request)
{
	struct wmsg_msg msg = {.type = WMSG_REQUEST};
	msg.u.request.id = request->id;
	msg.u.request.kv = request->kv;
	request->state = MASTER_REQ_SENT;
	master_worker_send(request->unit, &msg);
}

static unsigned limit_ms(const char *cmd, const struct vt_kv *kv)
{
	long ms = vt_kv_long(kv, "timeout_ms", MASTER_REQUEST_TIMEOUT_MS);
	if (ms < 1 || ms > 600000)
		ms = MASTER_REQUEST_TIMEOUT_MS;
	if (strcmp(cmd, "monitor") == 0 && ms > MASTER_MONITOR_TIMEOUT_MS)
		ms = MASTER_MONITOR_TIMEOUT_MS;
	return (unsigned)(ms > 2 * REPLY_RESERVE_MS ? ms - REPLY_RESERVE_MS : ms);
}

static void add_request(struct master_unit *unit, struct vt_ipcs_conn *conn, const char *cmd,
			const struct vt_kv *kv)
{
	struct master *m = unit->m;
	struct master_request *r = NULL;
	if (m->request_count < MASTER_REQUESTS_MAX)
		r = calloc(1, sizeof *r);
	if (!r) {
		reply_to(conn, -EBUSY, "vmtwind has too many unanswered requests; try again later");
		return;
	}
	r->m = m;
	r->unit = unit;
	r->conn = conn;
	r->id = ++m->next_request_id;
	snprintf(r->cmd, sizeof r->cmd, "%s", cmd);
	r->kv = *kv;
	struct master_request **at = &m->requests;
	while (*at)
		at = &(*at)->next;
	*at = r; /* in the order of arrival */
	m->request_count++;
	master_timer(m, &r->timer, limit_ms(cmd, kv), r, on_overdue);
	if (unit->state == MASTER_GREETED)
		master_attach(unit); /* refused before? perhaps its file was corrected */
	else
		master_control_send_waiting(unit);
}

/*
 * A command stops a secondary's worker for a moment and starts it again (vmtwin discard-fork).
 * Pacemaker must not notice: a start that comes meanwhile waits for the new worker, and a monitor,
 * whose time may be shorter than that moment, is answered here. A stop by Pacemaker itself ends
 * this state. If the command has died, the worker is started when the command's time is over.
 */
static bool is_restarting(const struct master_unit *unit)
{
	for (const struct master_request *r = unit->m->requests; r; r = r->next)
		if (r->unit == unit &&
		    (vt_kv_get(&r->kv, "restart_ms") || vt_kv_get(&r->kv, "restart")))
			return true; /* the old worker is ending, or the new one starting */
	return unit->restarting || unit->disk.worker != MASTER_KEPT;
}

static void end_restart(struct master_unit *unit)
{
	unit->restarting = false;
	unit->disk.worker = MASTER_KEPT;
	master_timer_stop(unit->m, &unit->restart_timer);
}

static void on_restart_overdue(void *data)
{
	struct master_unit *unit = data;
	struct vt_fail fail = {};
	struct vt_kv start;
	unit->restart_timer = 0;
	unit->restarting = false;
	vt_log(VT_WARN, unit->name,
	       "the command that stopped the unit has not started it again; starting it");
	if (master_unit_start(unit, NULL, &fail) < 0) {
		master_control_refuse(unit, -EIO, fail.text);
		return;
	}
	vt_kv_init(&start);
	vt_kv_add(&start, "cmd", "start");
	vt_kv_add(&start, "restart", "1");
	add_request(unit, NULL, "start", &start);
}

static void begin_restart(struct master_unit *unit, const struct vt_kv *stop)
{
	long ms = vt_kv_long(stop, "restart_ms", 0);
	end_restart(unit);
	if (ms < 1 || ms > MASTER_RESTART_MAX_MS)
		return;
	unit->restarting = true;
	master_timer(unit->m, &unit->restart_timer, (unsigned)ms, unit, on_restart_overdue);
}

void master_control_send_waiting(struct master_unit *unit)
{
	if (unit->state != MASTER_ATTACHED)
		return;
	for (struct master_request *r = unit->m->requests; r; r = r->next)
		if (r->unit == unit && r->state == MASTER_REQ_WAITING)
			send_request(r);
}

void master_control_answer_monitors(struct master_unit *unit, bool primary)
{
	struct master_request *next;
	for (struct master_request *r = unit->m->requests; r; r = next) {
		next = r->next;
		if (r->unit != unit || strcmp(r->cmd, "monitor") != 0)
			continue;
		reply_role(r->conn, primary ? "primary" : "secondary", is_restarting(unit));
		remove_request(r);
	}
}

void master_control_reply(struct master_unit *unit, const struct wmsg_request *reply)
{
	struct master_request *r = unit->m->requests;
	while (r && (r->unit != unit || r->id != reply->id || r->state != MASTER_REQ_SENT))
		r = r->next;
	if (!r)
		return; /* the request has timed out, and was answered then */
	if (strcmp(r->cmd, "stop") == 0 && vt_kv_long(&reply->kv, "rc", -EBADMSG) == 0) {
		unit->stopping = true;
		begin_restart(unit, &r->kv);
		r->state = MASTER_REQ_ENDING; /* stopped means that the process is gone */
		return;
	}
	if (r->conn)
		vt_ipcs_reply(r->conn, &reply->kv);
	remove_request(r);
}

static void finish_gone(struct master_request *r, const char *text)
{
	char full[768];
	if (r->state == MASTER_REQ_ENDING && r->unit->state == MASTER_DOWN) {
		finish(r, 0, "");
		return;
	}
	if (r->unit->restarting) {
		r->state = MASTER_REQ_WAITING;
		return;
	}
	if (strcmp(r->cmd, "monitor") == 0 && r->unit->state == MASTER_DOWN) {
		reply_role(r->conn, "stopped", false);
		remove_request(r);
		return;
	}
	snprintf(full, sizeof full, "unit %s: %s", r->unit->name,
		 text[0] ? text : "the worker ended");
	finish(r, -EPIPE, full);
}

void master_control_gone(struct master_unit *unit, const char *text)
{
	struct master_request *next;
	for (struct master_request *r = unit->m->requests; r; r = next) {
		next = r->next;
		if (r->unit == unit)
			finish_gone(r, text);
	}
}

void master_control_refuse(struct master_unit *unit, int rc, const char *text)
{
	struct master_request *next;
	char full[768];
	for (struct master_request *r = unit->m->requests; r; r = next) {
		next = r->next;
		if (r->unit != unit || r->state != MASTER_REQ_WAITING)
			continue;
		snprintf(full, sizeof full, "unit %s: %s", unit->name, text);
		finish(r, rc, full);
	}
}

/* Checks only the syntax of a command. The worker knows whether it exists. */
static bool command_ok(const char *cmd)
{
	size_t n = strlen(cmd);
	return n >= 1 && n <= 15 && strspn(cmd, "abcdefghijklmnopqrstuvwxyz-") == n;
}

/* Handles a request for a unit without a worker. Returns true if it has answered the request. */
static bool answer_down(struct master_unit *unit, struct vt_ipcs_conn *conn, const char *cmd)
{
	char text[256];
	if (strcmp(cmd, "stop") == 0)
		end_restart(unit);
	if (unit->state != MASTER_DOWN)
		return false;
	if (master_unit_alive(unit)) { /* someone else started it, or it is an old one */
		struct vt_fail fail = {};
		if (master_unit_start(unit, NULL, &fail) == 0)
			return false;
		reply_to(conn, -EIO, fail.text);
		return true;
	}
	if (strcmp(cmd, "monitor") == 0 || strcmp(cmd, "stop") == 0) {
		reply_role(conn, "stopped", false);
		return true;
	}
	snprintf(text, sizeof text, "unit %s is not started on this host", unit->name);
	reply_to(conn, -ENOENT, text);
	return true;
}

/*
 * Uses the status that the other host has sent. That arrives even while the two workers may not
 * pair (no fencer, or a fencing is pending), so a VM that runs there is not overruled by mistake.
 */
static bool peer_has_vm(const struct master_unit *unit)
{
	const char *role = unit->has_peer_status ? vt_kv_get(&unit->peer_status, "role") : NULL;
	return role && strcmp(role, "primary") == 0;
}

/* Answers the requests that need no worker. Returns false if cmd is not one of them. */
static bool answer_own(struct master *m, struct vt_ipcs_conn *conn, const char *cmd,
		       const struct vt_kv *kv)
{
	struct vt_kv reply;
	if (strcmp(cmd, "status") == 0)
		master_status_reply(m, kv, &reply);
	else if (strcmp(cmd, "node") == 0)
		master_node_reply(m, kv, &reply);
	else if (!master_fencing_request(m, cmd, kv, &reply))
		return false;
	vt_ipcs_reply(conn, &reply);
	return true;
}

static void on_request(void *ctx, struct vt_ipcs_conn *conn, const struct vt_kv *kv)
{
	struct master *m = ctx;
	struct vt_fail fail = {};
	const char *cmd = vt_kv_get(kv, "cmd");
	const char *name = vt_kv_get(kv, "unit");
	if (cmd && answer_own(m, conn, cmd, kv))
		return;
	if (!cmd || !command_ok(cmd)) {
		reply_to(conn, -EINVAL,
			 "vmtwind does not know this request; are the agents or the command of "
			 "another version than the daemon?");
		return;
	}
	if (!name || !vt_unit_name_ok(name)) {
		reply_to(conn, -EINVAL,
			 "the request names no unit, or one that can't exist: unit names are made "
			 "of a-z, 0-9, '.', '_' and '-'");
		return;
	}
	struct master_unit *unit = master_unit_get(m, name);
	if (!unit) {
		reply_to(conn, -ENOSPC, "vmtwind has too many units");
		return;
	}
	if (m->end.under_way && strcmp(cmd, "start") == 0) {
		reply_to(conn, -ECANCELED,
			 "this host is ending itself: it was ordered to, or its lease is over");
		return;
	}
	if (strcmp(cmd, "monitor") == 0 && is_restarting(unit)) {
		reply_role(conn, "secondary", true);
		return;
	}
	if (strcmp(cmd, "start") == 0 && vt_kv_get(kv, "restart")) {
		if (!unit->restarting) {
			reply_to(conn, -ECANCELED,
				 "the unit was stopped or started by somebody else meanwhile");
			return;
		}
		end_restart(unit);
	}
	if (strcmp(cmd, "start") == 0 && !unit->restarting) {
		int rc = master_unit_start(unit, vt_kv_get(kv, "rsc"), &fail);
		if (rc < 0) {
			reply_to(conn, rc, fail.text);
			return;
		}
	} else if (strcmp(cmd, "start") != 0 && answer_down(unit, conn, cmd)) {
		return;
	}
	if (strcmp(cmd, "force") == 0 && peer_has_vm(unit)) {
		snprintf(fail.text, sizeof fail.text, "unit %s: %s has the VM: stop it there first",
			 name, unit->peer_name);
		reply_to(conn, -EBUSY, fail.text);
		return;
	}
	add_request(unit, conn, cmd, kv);
}

static void on_closed(void *ctx, struct vt_ipcs_conn *conn)
{
	struct master *m = ctx;
	for (struct master_request *r = m->requests; r; r = r->next)
		if (r->conn == conn)
			r->conn = NULL;
}

int master_control_open(struct master *m, struct vt_fail *fail)
{
	static const struct vt_ipcs_ops ops = {.request = on_request, .closed = on_closed};
	return vt_ipcs_open(&m->ipcs, m->run_dir, &ops, m, fail);
}
