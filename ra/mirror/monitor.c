// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The action monitor of ocf:vmtwin:mirror. Normally it is one request to vmtwind. While vmtwind is
 * not running or hangs, the worker itself reports the unit's state, and how long it has been
 * without a master. A unit that works is never restarted for that reason; after a fixed time the VM
 * is moved, if the other host can run it.
 */
#include "base/mounts/mount.h"
#include "ra/mirror/mirror.h"

#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>

#include "base/marks/moving.h"
#include "base/paths.h"
#include "ra/mirror/score.h"
#include "ra/mirror/service.h"
#include "ra/ocf/worker.h"

/* What happens after these times without vmtwind. docs/man/vmtwind.8.scd states them too. */
/* vmtwind is started if it was only stopped, and a secondary is no longer promoted. */
#define FORGOTTEN_MS 60000
#define HAND_OVER_MS 120000 /* the VM is moved to the other host */
/* If the other host wants the VM but still lacks it, this instance is reported as failed. */
#define PRESS_MS 300000
#define WORKER_MS 3000 /* a worker that works answers at once */

static enum ocf_code answer(const struct mirror *m, const struct vt_kv *reply)
{
	const char *role = vt_kv_get(reply, "role");
	const char *reason = vt_kv_get(reply, "reason");
	bool primary = role && strcmp(role, "primary") == 0;
	if (vt_kv_long(reply, "failed", 0) != 0) {
		enum ocf_code code = primary ? OCF_FAILED_PROMOTED : OCF_ERR_GENERIC;
		if (reason && *reason) /* the reason names the unit */
			return ocf_fail(code, "%s", reason);
		return ocf_fail(code, "unit %s: its worker has failed; see the unit's log",
				m->unit);
	}
	if (primary)
		return OCF_RUNNING_PROMOTED;
	if (role && strcmp(role, "secondary") == 0)
		return OCF_SUCCESS;
	if (role && strcmp(role, "stopped") == 0)
		return OCF_NOT_RUNNING;
	return ocf_fail(OCF_ERR_GENERIC,
			"vmtwind reports the role \"%s\" for unit %s, which this agent does not "
			"know; install the same version of both, then restart vmtwind",
			role ? role : "", m->unit);
}

static bool is_good(enum ocf_code code)
{
	return code == OCF_SUCCESS || code == OCF_RUNNING_PROMOTED;
}

static bool lacks_mount(const struct mirror *m, const struct vt_kv *reply)
{
	return m->have_conf && vt_kv_long(reply, "restarting", 0) == 0 && mirror_mounted(m) == 0;
}

/*
 * Reports a missing mount as a failure: a lazily unmounted directory serves only the processes that
 * have files open in it.
 */
static enum ocf_code with_mount(const struct mirror *m, const struct vt_kv *reply, bool lacking)
{
	enum ocf_code code = answer(m, reply);
	if (!is_good(code) || !lacking)
		return code;
	struct vt_fail link;
	code = code == OCF_SUCCESS ? OCF_ERR_GENERIC : OCF_FAILED_PROMOTED;
	if (vt_mount_check_path(m->conf.directory, &link) != 0)
		return mirror_fail(m, code, &link);
	return ocf_fail(code,
			"unit %s: %s is no longer mounted, because somebody unmounted or moved it. "
			"A running VM continues, but could not be started again, so Pacemaker "
			"restarts the unit",
			m->unit, m->conf.directory);
}

/* ---- without vmtwind ------------------------------------------------------------------------- */

/*
 * Moves the VM away from a primary that has been without vmtwind for long. The other host has all
 * data, and its vmtwind wants the VM.
 */
static enum ocf_code hand_over(const struct mirror *m, const char *peer, long away_s,
			       const struct vt_fail *why)
{
	if (score_withdraw(m->run) && away_s < PRESS_MS / 1000)
		return ocf_fail(OCF_DEGRADED_PROMOTED,
				"unit %s has been without vmtwind for %ld s; its VM moves to %s: "
				"%s",
				m->unit, away_s, peer, why->text);
	return ocf_fail(OCF_FAILED_PROMOTED, "unit %s has been without vmtwind for %ld s: %s",
			m->unit, away_s, why->text);
}

/* Handles a unit that works, but that no vmtwind connects with the cluster. */
static enum ocf_code alone(const struct mirror *m, enum ocf_code code, const struct vt_kv *reply,
			   struct vt_fail *why)
{
	long away_ms = vt_kv_long(reply, "silent-ms", 0);
	const char *peer = vt_kv_get(reply, "peer");
	bool primary = code == OCF_RUNNING_PROMOTED;
	if (away_ms >= FORGOTTEN_MS && why->code == -ECONNREFUSED)
		service_wake(m->run, why);
	if (away_ms >= FORGOTTEN_MS && !primary)
		score_withdraw(m->run);
	if (away_ms >= HAND_OVER_MS && primary && peer && vt_kv_long(reply, "spare", 0) == 1 &&
	    score_allows_promotion(m->run, peer))
		return hand_over(m, peer, away_ms / 1000, why);
	if (away_ms >= HAND_OVER_MS)
		return ocf_fail(primary ? OCF_DEGRADED_PROMOTED : OCF_DEGRADED,
				"unit %s continues, but has been without vmtwind for %ld s and "
				"can't fail over: %s",
				m->unit, away_ms / 1000, why->text);
	ocf_log(m->run, "notice", "unit %s continues without vmtwind, for %ld s now: %s", m->unit,
		away_ms / 1000, why->text);
	return code;
}

/* Asks the worker directly and sets *code. Returns false if the worker cannot be asked. */
static bool by_worker(const struct mirror *m, struct vt_fail *why, enum ocf_code *code)
{
	struct vt_kv reply;
	struct vt_fail fail = {.code = 0};
	int left_ms = ocf_ms_left(m->run, WORK_SHARE);
	int rc = worker_ask(m->unit, "monitor", left_ms < WORKER_MS ? left_ms : WORKER_MS, &reply,
			    &fail);
	if (rc == -ECONNREFUSED || rc == -EAGAIN)
		return false;
	if (rc != 0) {
		*code = ocf_fail(OCF_ERR_GENERIC, "%s (%s)", fail.text, why->text);
		return true;
	}
	*code = with_mount(m, &reply, lacks_mount(m, &reply));
	if (is_good(*code))
		*code = alone(m, *code, &reply, why);
	return true;
}

/* When nobody answers, the result is OCF_NOT_RUNNING only if nothing is left of the unit. */
static enum ocf_code judge_by_leftovers(const struct mirror *m, const struct vt_fail *why)
{
	int alive = worker_alive(m->unit);
	if (alive != 0)
		return ocf_fail(OCF_ERR_GENERIC, "%s (the worker of unit %s %s)", why->text,
				m->unit, alive > 0 ? "still runs" : "may still run");
	if (mirror_mounted(m) != 0)
		return ocf_fail(OCF_ERR_GENERIC,
				"%s (unit %s has no worker, but %s is still mounted)", why->text,
				m->unit, m->conf.directory);
	return OCF_NOT_RUNNING;
}

static enum ocf_code query_state(const struct mirror *m)
{
	const struct ocf_run *run = m->run;
	struct vt_kv reply;
	enum ocf_code code;
	bool lacked = false;
	for (unsigned share = TURN_SHARE;; share = ASK_SHARE) {
		struct vt_fail why = {.code = 0};
		int rc = mirror_ask(m, "monitor", share, &reply, &why);
		const char *role = rc == 0 ? vt_kv_get(&reply, "role") : NULL;
		bool unknown = rc == -ENOENT || (role && strcmp(role, "stopped") == 0);
		if (rc == 0 && !unknown) {
			bool lacking = lacks_mount(m, &reply);
			if (!lacking || lacked)
				return with_mount(m, &reply, lacking);
			/*
			 * Ask again: the directory may have been unmounted on purpose since the
			 * answer.
			 */
			lacked = true;
			continue;
		}
		if (unknown && worker_alive(m->unit) == 0) {
			if (vt_kv_long(&reply, "failed", 0) != 0)
				return answer(m, &reply);
			return OCF_NOT_RUNNING;
		}
		if (unknown)
			vt_fail(&why, -ENOENT,
				"vmtwind does not know the worker; once Pacemaker has stopped the "
				"unit it can be started again");
		/*
		 * A worker that vmtwind never finds, because its pid file is gone, must be
		 * restarted even if it is healthy.
		 */
		if (!unknown && by_worker(m, &why, &code))
			return code;
		/* A worker cannot be asked while it is starting. vmtwind may be back in time. */
		bool wait = (unknown || rc == -ECONNREFUSED) && worker_alive(m->unit) != 0 &&
			    ocf_ms_left(run, WORK_SHARE) > AGAIN_PAUSE_MS;
		if (!wait)
			return judge_by_leftovers(m, &why);
		poll(NULL, 0, AGAIN_PAUSE_MS);
	}
}

/* ---- moves ----------------------------------------------------------------------------------- */

static bool is_under_way(const struct mirror *m)
{
	struct vt_kv reply;
	struct vt_fail fail = {.code = 0};
	if (vt_moving_is_locked(m->unit, NULL) ||
	    worker_ask(m->unit, "monitor", WORKER_MS, &reply, &fail) != 0)
		return true;
	const char *move = vt_kv_get(&reply, "move");
	return (move && strcmp(move, "none") != 0) || vt_kv_long(&reply, "move-left", 0) == 1;
}

/* Returns true in a recurring monitor of the instance that Pacemaker considers promoted. */
static bool is_of_promoted(void)
{
	const char *role = getenv("OCF_RESKEY_CRM_meta_role");
	return role && (strcmp(role, "Promoted") == 0 || strcmp(role, "Master") == 0);
}

/*
 * The role moves with the VM, and Pacemaker demotes and promotes later. Until then, monitor reports
 * the role that Pacemaker expects. Otherwise Pacemaker would see a failure, and stop the mirror
 * under the running VM.
 */
static enum ocf_code as_expected(const struct mirror *m, enum ocf_code code, bool was_under_way)
{
	bool promoted = is_of_promoted();
	enum ocf_code expected = promoted ? OCF_RUNNING_PROMOTED : OCF_SUCCESS;
	if (code == expected && !was_under_way && !is_under_way(m)) {
		if (!promoted) /* end a VM that a killed receiver has left behind */
			mirror_end_vm(m, WORK_SHARE);
		vt_moving_forget(m->unit);
	}
	if (code == OCF_DEGRADED || code == OCF_DEGRADED_PROMOTED)
		return promoted ? OCF_DEGRADED_PROMOTED : OCF_DEGRADED;
	return is_good(code) ? expected : code;
}

enum ocf_code mirror_monitor(struct ocf_run *run)
{
	struct mirror m;
	enum ocf_code code = mirror_init(&m, run, false);
	if (code != OCF_SUCCESS)
		return code;
	bool was_under_way = vt_moving_age_s(m.unit) < 0 || is_under_way(&m);
	code = query_state(&m);
	/*
	 * Pacemaker would restart the mirror under a VM that may migrate, unless the VM has to
	 * leave this host.
	 */
	bool failed = code == OCF_FAILED_PROMOTED || code == OCF_ERR_GENERIC;
	if (failed && is_of_promoted() && score_vm_may_migrate(run))
		score_withdraw(run);
	/* Pacemaker sets this variable; it is missing in a call by hand. */
	bool recurs = !run->probe && getenv("OCF_RESKEY_CRM_meta_on_node");
	if (!recurs || vt_moving_age_s(m.unit) < 0)
		return code;
	return as_expected(&m, code, was_under_way);
}
