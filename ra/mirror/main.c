// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The resource agent ocf:vmtwin:mirror, a promotable clone that controls one unit's mirror on this
 * host. It sends its requests to vmtwind's control socket. While vmtwind is not running, the unit's
 * worker keeps running and is asked directly. The agent waits for vmtwind only to promote, and to
 * start a unit that does not run yet. Stop works without either of them (S7: it always ends).
 */
#include "ra/mirror/mirror.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "base/mounts/mount.h"
#include "base/text/shell.h"
#include "base/paths.h"
#include "protocol/ipc/client.h"
#include "ra/mirror/score.h"
#include "ra/mirror/service.h"
#include "ra/ocf/worker.h"

#define END_VM_SHARE 60 /* percent of the time limit of demote */

enum ocf_code mirror_init(struct mirror *m, const struct ocf_run *run, bool need_conf)
{
	struct vt_fail fail = {.code = 0};
	*m = (struct mirror){.run = run, .unit = ocf_param(run, "unit")};
	if (!m->unit)
		return ocf_fail(OCF_ERR_CONFIGURED,
				"parameter unit is missing: add the unit's name, as in pcs "
				"resource create NAME ocf:vmtwin:mirror unit=NAME");
	if (!vt_unit_name_ok(m->unit))
		need_conf = true; /* so that the error is reported */
	enum ocf_code code = ocf_load_unit(m->unit, &m->conf, &fail);
	m->have_conf = code == OCF_SUCCESS;
	if (code != OCF_SUCCESS && need_conf)
		return ocf_fail(code, "%s", fail.text);
	return OCF_SUCCESS;
}

int mirror_ask(const struct mirror *m, const char *cmd, unsigned share, struct vt_kv *reply,
	       struct vt_fail *fail)
{
	struct vt_kv request;
	int limit_ms = ocf_ms_left(m->run, share);
	int work_ms = ocf_ms_left(m->run, share - (ASK_SHARE - WORK_SHARE));
	if (limit_ms < 1)
		return vt_fail(fail, -ETIMEDOUT, "no time left to ask vmtwind to %s unit %s", cmd,
			       m->unit);
	vt_kv_init(&request);
	vt_kv_add(&request, "cmd", "%s", cmd);
	vt_kv_add(&request, "unit", "%s", m->unit);
	vt_kv_add(&request, "rsc", "%s", m->run->instance);
	vt_kv_add(&request, "timeout_ms", "%d", work_ms < 1 ? 1 : work_ms);
	int rc = vt_ctl_call(&request, reply, limit_ms, fail);
	if (rc != 0)
		return rc;
	rc = (int)vt_kv_long(reply, "rc", -EBADMSG);
	const char *text = vt_kv_get(reply, "text");
	int error = rc < 0 ? -rc : rc;
	if (rc != 0)
		vt_fail(fail, rc, "%s", text && *text ? text : strerror(error));
	return rc;
}

/*
 * Sends a request that only vmtwind can serve, and repeats it while the answer may change: after
 * -EAGAIN, and while vmtwind is not running. A vmtwind that was merely stopped is started. If its
 * service is disabled, masked or missing, waiting is useless.
 */
static int ask_patiently(const struct mirror *m, const char *cmd, struct vt_fail *fail)
{
	struct vt_kv reply;
	struct vt_fail away = {.code = 0};
	for (bool service_checked = false;;) {
		int rc = mirror_ask(m, cmd, ASK_SHARE, &reply, fail);
		bool in_vain = false;
		if (rc == -ECONNREFUSED && !service_checked) {
			in_vain = service_wake(m->run, &away) == SERVICE_OFF;
			service_checked = true;
		}
		if ((rc == -EAGAIN || rc == -ECONNREFUSED) && !in_vain &&
		    ocf_ms_left(m->run, WORK_SHARE) >= AGAIN_PAUSE_MS) {
			poll(NULL, 0, AGAIN_PAUSE_MS);
			continue;
		}
		if (rc == -ECONNREFUSED && away.code != 0)
			/* systemd's state explains more than the refused connection */
			*fail = away;
		return rc;
	}
}

enum ocf_code mirror_fail(const struct mirror *m, enum ocf_code code, const struct vt_fail *fail)
{
	return ocf_fail_because(code, VT_WORD("can't %s unit %s", m->run->action, m->unit),
				fail->text);
}

int mirror_mounted(const struct mirror *m)
{
	char type[64];
	if (!m->have_conf)
		return 0;
	int rc = vt_mount_at(m->conf.directory, type, sizeof type, NULL);
	return rc == 1 ? strcmp(type, VT_FUSE_SUBTYPE) == 0 : rc;
}

/* Returns true if the unit's worker already runs and has not failed. Does not need vmtwind. */
static bool runs_already(const struct mirror *m)
{
	struct vt_kv reply;
	struct vt_fail fail = {.code = 0};
	int limit_ms = ocf_ms_left(m->run, TURN_SHARE);
	return limit_ms > 0 && worker_ask(m->unit, "monitor", limit_ms, &reply, &fail) == 0 &&
	       vt_kv_long(&reply, "failed", 0) == 0;
}

static enum ocf_code mirror_start(struct ocf_run *run)
{
	struct mirror m;
	struct vt_kv reply;
	struct vt_fail fail = {.code = 0};
	enum ocf_code code = mirror_init(&m, run, true);
	if (code != OCF_SUCCESS)
		return code;
	if (m.have_conf && vt_mount_check_path(m.conf.directory, &fail) != 0)
		return mirror_fail(&m, OCF_ERR_GENERIC, &fail);
	int rc = mirror_ask(&m, "start", ASK_SHARE, &reply, &fail);
	if (rc == -ECONNREFUSED && runs_already(&m)) {
		ocf_log(run, "notice", "unit %s is already running, without vmtwind: %s", m.unit,
			fail.text);
		return OCF_SUCCESS;
	}
	if (rc == -ECONNREFUSED || rc == -EAGAIN)
		rc = ask_patiently(&m, "start", &fail);
	if (rc == 0)
		return OCF_SUCCESS;
	return mirror_fail(&m, rc == -EINVAL ? OCF_ERR_ARGS : OCF_ERR_GENERIC, &fail);
}

static enum ocf_code mirror_promote(struct ocf_run *run)
{
	struct mirror m;
	struct vt_fail fail = {.code = 0};
	enum ocf_code code = mirror_init(&m, run, false);
	if (code != OCF_SUCCESS)
		return code;
	int rc = ask_patiently(&m, "promote", &fail);
	if (rc == 0)
		return OCF_SUCCESS;
	if (rc == -ECONNREFUSED) /* the score is stale: let Pacemaker try the other host */
		score_withdraw(run);
	return mirror_fail(&m, rc == -ENOENT ? OCF_NOT_RUNNING : OCF_ERR_GENERIC, &fail);
}

/*
 * Demotes through vmtwind, or through the worker if vmtwind is not running or hangs. Giving up the
 * primary role needs nobody's permission.
 */
static int demote(const struct mirror *m, struct vt_fail *fail)
{
	struct vt_kv reply;
	struct vt_fail own = {.code = 0};
	int rc = mirror_ask(m, "demote", TURN_SHARE, &reply, fail);
	if (rc == -EAGAIN)
		return ask_patiently(m, "demote", fail);
	if (rc != -ECONNREFUSED && rc != -ETIMEDOUT)
		return rc;
	int worker_rc = worker_ask(m->unit, "demote", ocf_ms_left(m->run, ASK_SHARE), &reply, &own);
	if (worker_rc == -ECONNREFUSED) {
		if (worker_alive(m->unit) == 0)
			return -ENOENT;
		return ask_patiently(m, "demote", fail);
	}
	ocf_log(m->run, "notice", "unit %s is demoted without vmtwind: %s", m->unit, fail->text);
	if (worker_rc != 0)
		*fail = own;
	return worker_rc;
}

static enum ocf_code mirror_demote(struct ocf_run *run)
{
	struct mirror m;
	struct vt_fail fail = {.code = 0};
	enum ocf_code code = mirror_init(&m, run, false);
	if (code != OCF_SUCCESS)
		return code;
	mirror_end_vm(&m, END_VM_SHARE);
	int rc = demote(&m, &fail);
	if (rc == 0)
		return OCF_SUCCESS;
	return mirror_fail(&m, rc == -ENOENT ? OCF_NOT_RUNNING : OCF_ERR_GENERIC, &fail);
}

static enum ocf_code mirror_validate(struct ocf_run *run)
{
	struct mirror m;
	struct stat st;
	enum ocf_code code = mirror_init(&m, run, true);
	if (code != OCF_SUCCESS)
		return code;
	/* A mounted directory exists, and lstat() would ask its worker, which could hang. */
	if (vt_mount_at(m.conf.directory, NULL, 0, NULL) == 1)
		return OCF_SUCCESS;
	if (lstat(m.conf.directory, &st) != 0)
		return ocf_fail(OCF_ERR_INSTALLED,
				"unit %s: the directory %s can't be used: %s; create it (empty) or "
				"correct %s/%s.conf",
				m.unit, m.conf.directory, strerror(errno), VT_UNIT_DIR, m.unit);
	if (!S_ISDIR(st.st_mode))
		return ocf_fail(OCF_ERR_INSTALLED,
				"unit %s: %s is not a directory; correct %s/%s.conf", m.unit,
				m.conf.directory, VT_UNIT_DIR, m.unit);
	return OCF_SUCCESS;
}

/* vmtwind sets scores by itself; there is nothing to reload. */
static enum ocf_code mirror_nothing(struct ocf_run *)
{
	return OCF_SUCCESS;
}

static const struct ocf_param params[] = {
    {.name = "unit",
     .type = "string",
     .required = true,
     .unique = true,
     .shortdesc = "Name of the unit",
     .longdesc = "The unit to mirror: the name of its file in " VT_UNIT_DIR
		 " without .conf. The file must be there on both hosts, with the same content."},
    {.name = NULL},
};

static const struct ocf_action actions[] = {
    {.name = "start", .timeout_s = 60, .fn = mirror_start},
    {.name = "stop", .timeout_s = 60, .fn = mirror_stop},
    {.name = "promote", .timeout_s = 90, .fn = mirror_promote},
    {.name = "demote", .timeout_s = 60, .fn = mirror_demote},
    {.name = "monitor",
     .timeout_s = 20,
     .interval_s = 11,
     .role = "Promoted",
     .fn = mirror_monitor},
    {.name = "monitor", .timeout_s = 20, .interval_s = 10, .role = "Unpromoted"},
    {.name = "notify", .timeout_s = 20, .fn = mirror_nothing},
    {.name = "reload-agent", .timeout_s = 20, .fn = mirror_nothing},
    {.name = "validate-all", .timeout_s = 20, .fn = mirror_validate},
    {.name = NULL},
};

static const struct ocf_agent agent = {
    .name = "mirror",
    .shortdesc = "Mirrors a virtual machine's directory to the other host, write by write",
    .longdesc = "Controls the mirror of one vmtwin unit: a virtual machine's directory (disk "
		"images, domain XML, snapshots), kept the same on two hosts with local disks.\n\n"
		"Run it as a promotable clone with one instance on each of the two hosts. The "
		"promoted instance gives its host the directory for reading and writing; there the "
		"virtual machine runs (see ocf:vmtwin:vm). The other instance keeps a "
		"crash-consistent copy, visible read-only.\n\n"
		"Scores decide where to promote. vmtwind changes them as soon as a copy becomes "
		"safe to use, or is no longer safe. Promotion is refused, with the reason, on data "
		"that is stale or inconsistent. The agent needs vmtwind on both hosts (systemctl "
		"enable --now vmtwind) and the same unit file on both in " VT_UNIT_DIR ".\n\n"
		"Example:\n"
		"pcs resource create vm1-mirror ocf:vmtwin:mirror unit=vm1 --disabled\n"
		"pcs resource promotable vm1-mirror\n"
		"pcs resource enable vm1-mirror",
    .params = params,
    .actions = actions,
};

int main(int argc, char **argv)
{
	return ocf_main(&agent, argc, argv);
}
