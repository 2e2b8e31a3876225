// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The action stop of ocf:vmtwin:mirror. It asks vmtwind to stop the unit. If vmtwind is not running
 * or hangs, it asks the worker, which also stops cleanly. If that hangs too, it uses force. It
 * always ends within the time limit (S7), and succeeds only after verifying that nothing of the
 * unit is left.
 */
#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>

#include "base/mounts/mount.h"
#include "base/marks/moving.h"
#include "base/marks/site_down.h"
#include "base/paths.h"
#include "base/process/spawn.h"
#include "vm/running/qemu_proc.h"
#include "protocol/ipc/ask_daemon.h"
#include "ra/mirror/mirror.h"
#include "ra/mirror/score.h"
#include "ra/ocf/worker.h"

/* Shares of the action's time limit, in percent. */
#define PEER_SHARE 15	 /* wait for the other host to leave first */
#define VM_SHARE 25	 /* stop of a VM that still runs */
#define VMTWIND_SHARE 35 /* stop by vmtwind */
#define WORKER_SHARE 60	 /* by the worker; the rest is for stopping without them */
#define KILL_SHARE 75	 /* end of the wait for the killed worker */
#define GONE_SHARE 90	 /* end of stop */

/* Returns 0 if nothing of the unit is left, or -EBUSY with the reason if something is or may be. */
static int verify_gone(const struct mirror *m, struct vt_fail *fail)
{
	int alive = worker_alive(m->unit);
	if (alive != 0)
		return vt_fail(fail, -EBUSY, "its worker %s",
			       alive > 0 ? "still runs" : "may still run");
	if (mirror_mounted(m) != 0)
		return vt_fail(fail, -EBUSY, "%s is still mounted", m->conf.directory);
	return 0;
}

/*
 * Stops the unit without vmtwind: the worker dies, its mount goes. Its death is a crash to the
 * mirror, which loses nothing acknowledged (S1). Held requests are answered with errors by the
 * abort.
 */
static enum ocf_code stop_by_force(const struct mirror *m)
{
	struct vt_fail fail = {.code = 0};
	int limit_ms = ocf_ms_left(m->run, KILL_SHARE);
	int kill_rc = worker_kill(m->unit, limit_ms < 500 ? 500 : limit_ms, &fail);
	if (mirror_mounted(m) != 0) {
		/* Detach even if the kill failed: the worker may be stuck until the abort. */
		struct vt_fail mount_fail = {.code = 0};
		if (vt_mount_detach(m->conf.directory, &mount_fail) != 0)
			return mirror_fail(m, OCF_ERR_GENERIC, &mount_fail);
	}
	if (kill_rc != 0) {
		limit_ms = ocf_ms_left(m->run, GONE_SHARE);
		worker_wait_gone(m->unit, limit_ms < 100 ? 100 : limit_ms);
	}
	if (verify_gone(m, &fail) != 0)
		return ocf_fail(OCF_ERR_GENERIC,
				"can't stop unit %s: %s; this host must be restarted", m->unit,
				fail.text);
	if (!m->have_conf)
		ocf_log(m->run, "warning",
			"unit %s has no readable file in %s: its worker is gone, but its directory "
			"may still be mounted; see: findmnt -t %s",
			m->unit, VT_UNIT_DIR, VT_FUSE_SUBTYPE);
	return OCF_SUCCESS;
}

/* Without vmtwind, nobody else reports to Pacemaker that the unit no longer runs here. */
static enum ocf_code stopped_alone(const struct mirror *m, enum ocf_code code)
{
	if (code == OCF_SUCCESS)
		score_report_stopped(m->run, m->unit);
	return code;
}

/*
 * The worker stops cleanly: it demotes itself if necessary, and notifies the other host if it can.
 */
static void stop_by_worker(const struct mirror *m, struct vt_fail *fail)
{
	struct vt_kv reply;
	int limit_ms = ocf_ms_left(m->run, WORKER_SHARE);
	if (limit_ms > 0 && worker_ask(m->unit, "stop", limit_ms, &reply, fail) == 0)
		worker_wait_gone(m->unit, ocf_ms_left(m->run, WORKER_SHARE));
}

void mirror_end_vm(const struct mirror *m, unsigned share)
{
	char limit[64];
	const char *argv[] = {"/usr/bin/env", limit, VT_VM_AGENT_PATH, "stop", NULL};
	if (!m->have_conf || qemu_proc_find(m->conf.domain) <= 0 ||
	    vt_moving_is_locked(m->unit, NULL) || !score_vm_may_migrate(m->run))
		return;
	int limit_ms = ocf_ms_left(m->run, share);
	ocf_log(m->run, "warning", "stopping domain %s: it has no disk here any more",
		m->conf.domain);
	snprintf(limit, sizeof limit, "OCF_RESKEY_CRM_meta_timeout=%d", limit_ms);
	vt_run(argv, limit_ms, NULL, 0);
}

/*
 * The host that leaves last may start alone. When the site shuts down, that must be the same host
 * for all units, so the host whose name sorts first waits for the other one.
 */
static void let_peer_leave(const struct mirror *m)
{
	struct vt_kv reply;
	if (!m->have_conf || !vt_site_goes_down())
		return;
	const char *second = m->conf.hosts[strcmp(m->conf.hosts[0], m->conf.hosts[1]) < 0];
	while (ocf_ms_left(m->run, PEER_SHARE) > 0 &&
	       worker_ask(m->unit, "monitor", 1000, &reply, NULL) == 0 &&
	       vt_kv_long(&reply, "spare", 0) == 1 &&
	       strcmp(daemon_word(&reply, "peer"), second) == 0)
		poll(NULL, 0, AGAIN_PAUSE_MS);
}

enum ocf_code mirror_stop(struct ocf_run *run)
{
	struct mirror m;
	struct vt_kv reply;
	struct vt_fail fail = {.code = 0}, left = {.code = 0};
	const char *unit = ocf_param(run, "unit");
	if (!unit || !vt_unit_name_ok(unit)) { /* a failed stop has the host fenced */
		ocf_log(run, "warning", "nothing to stop, since \"%s\" can't be a unit's name",
			unit ? unit : "");
		return OCF_SUCCESS;
	}
	enum ocf_code code = mirror_init(&m, run, false);
	if (code != OCF_SUCCESS)
		return code;
	mirror_end_vm(&m, VM_SHARE);
	vt_moving_forget(m.unit);
	let_peer_leave(&m);
	int rc = mirror_ask(&m, "stop", VMTWIND_SHARE, &reply, &fail);
	if ((rc == 0 || rc == -ENOENT || rc == -ECONNREFUSED) && verify_gone(&m, &left) == 0)
		return OCF_SUCCESS;
	if (worker_alive(m.unit) != 0) {
		ocf_log(run, "notice", "stopping unit %s without vmtwind: %s", m.unit, fail.text);
		stop_by_worker(&m, &fail);
		if (verify_gone(&m, &left) == 0)
			return stopped_alone(&m, OCF_SUCCESS);
	}
	ocf_log(run, "warning", "stopping unit %s by force: %s%s%s", m.unit, fail.text,
		fail.text[0] && left.text[0] ? "; " : "", left.text);
	return stopped_alone(&m, stop_by_force(&m));
}
