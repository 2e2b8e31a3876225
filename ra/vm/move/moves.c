// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/move/moves.h"

#include <errno.h>
#include <glob.h>
#include <limits.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/marks/moving.h"
#include "base/paths.h"
#include "base/marks/stopping.h"
#include "base/text/shell.h"
#include "base/text/xml.h"
#include "protocol/core/core.h"
#include "cluster/pacemaker/allowance.h"
#include "cluster/pacemaker/ask.h"
#include "ra/vm/move/live.h"
#include "ra/vm/params.h"
#include "monitoring/status/sample.h"
#include "vm/files/auto.h"

/* percent of the time limit until which a move that is under way has to give way */
#define CANCEL_SHARE 20
#define ROLE_SHARE 60	  /* percent until which a start after a move waits for the role */
#define COPY_SHARE 90	  /* percent of a live move's limit after which no more memory is sent */
#define RECOVERY_MS 15000 /* for the mirror, before a second try */
#define POLL_MS 500
#define DEMOTE_MS 20000
#define ASK_MS 5000
/* Time for the other host to report that the VM has stopped, or runs there. */
#define PEER_UPDATE_MS 10000
#define SCORE_MS 20000
#define SCORE_POLL_MS 100
#define LIVE_MIN_S 10

void vm_end_move(const struct vm *vm)
{
	struct vt_fail fail = {.code = 0};
	if (vm_role_lock_move(vm, -1, 0, ocf_ms_left(vm->run, CANCEL_SHARE), &fail) < 0)
		ocf_log(vm->run, "warning", "domain %s: %s", vm->domain, fail.text);
}

static bool runs_over_there(const struct vm *vm)
{
	struct status_overview overview;
	const struct status_unit *unit = status_overview(&overview, vm->unit, ASK_MS, NULL);
	return unit && unit->host[1].vm_runs == 1 && !unit->host[1].gone;
}

static bool may_start_here(const struct vm *vm)
{
	return !vm_role_has_left(vm) || !runs_over_there(vm);
}

static bool comes_true(const struct vm *vm, bool (*condition)(const struct vm *))
{
	for (uint64_t end_ns = vt_boottime_in_ms(PEER_UPDATE_MS); vt_boottime_ns() < end_ns;
	     poll(NULL, 0, POLL_MS))
		if (condition(vm))
			return true;
	return false;
}

static enum vm_role_place recall_move(const struct vm *vm)
{
	const char *const argv[] = {CRM_RESOURCE, "--refresh", "--resource", vm->run->instance,
				    NULL};
	vm_unit_log(vm, "the cluster has forgotten that the VM has moved to the other host, and is "
			"asked to look for it");
	vt_run(argv, ASK_MS, NULL, 0); /* the tool's answer waits for this very start */
	return VM_ROLE_ELSEWHERE;
}

enum vm_role_place vm_fetch_role(const struct vm *vm, bool arrives, struct vt_fail *fail)
{
	if (!vm->unit || (!arrives && vt_moving_age_s(vm->unit) < 0))
		return VM_ROLE_HERE;
	if (!arrives && !comes_true(vm, may_start_here))
		return recall_move(vm);
	vm_end_move(vm);
	vm_role_end_stale(vm);
	if (vm_role_take(vm, !arrives, ocf_ms_left(vm->run, ROLE_SHARE), fail) == 0)
		return VM_ROLE_HERE;
	/* A vmtwind that was held up reports only now that the VM has arrived on its host. */
	if (!arrives && comes_true(vm, runs_over_there))
		return recall_move(vm);
	return VM_ROLE_FAILED;
}

/* Moves the VM live, within the time limit of run. */
static enum ocf_code move_live(struct vm *vm, struct ocf_run *run, const struct vm_migration *how)
{
	struct vm_departure d = {.vm = vm, .migration = *how};
	d.migration.end_ns = vt_boottime_in_ms(ocf_ms_late(run, COPY_SHARE));
	return guard_run(run, VM_GUARD_SHARE, vm_leave, &d);
}

/* ---- for Pacemaker --------------------------------------------------------------------------- */

static long count_other_vms(void)
{
	glob_t running = {.gl_pathc = 0};
	long count = 1;
	if (glob(VM_STATUS_DIR "/*.xml", GLOB_NOSORT, NULL, &running) == 0)
		count = (long)running.gl_pathc;
	globfree(&running);
	return count - 1;
}

/*
 * Returns the times that are left from now on for the live move and for a shutdown. migrate_s is
 * the operation's timeout, or 0 to take it from the CIB.
 */
static struct pacemaker_shares ask_shares(const struct vm *vm, long migrate_s)
{
	const char *node = getenv("OCF_RESKEY_CRM_meta_on_node");
	g_autofree char *text = NULL;
	g_autoptr(xmlDoc) cib = NULL;
	if (node)
		text = pacemaker_ask_cib(ASK_MS, NULL);
	if (text)
		cib = vt_xml_read(text);
	struct pacemaker_allowance a =
	    pacemaker_allowance_of(cib, vm->run->instance, node ? node : "");
	a.migrate_s = migrate_s ? migrate_s : a.migrate_s;
	a.others = count_other_vms();
	return pacemaker_share_out(&a, time(NULL));
}

static const char *limit_of(const struct pacemaker_shares *shares)
{
	return shares->shuts_down ? "the time that its host's shutdown allows"
				  : "the timeout of migrate_to";
}

/* Shortens the move's time limit if the host has begun to shut down meanwhile. */
static void review(const struct vm *vm, struct vm_migration *m)
{
	const struct pacemaker_shares shares = ask_shares(vm, 0);
	uint64_t end_ns = vt_boottime_in_ms((int)shares.live_s * 1000);
	if (shares.shuts_down && end_ns < m->end_ns) {
		m->end_ns = end_ns;
		m->limit = limit_of(&shares);
	}
}

/* The data link may only have been broken for a moment. */
static bool may_work_now(const struct vm *vm, int handle, int waits)
{
	char why[VT_EXPEDITE_TEXT];
	struct vt_kv seen;
	for (uint64_t end_ns = vt_boottime_in_ms(RECOVERY_MS); vt_boottime_ns() < end_ns;) {
		if (vt_agent_is_expedited(waits, why) || vt_moving_is_cancelled(handle))
			return false;
		poll(NULL, 0, POLL_MS);
		vm_role_query(vm, &seen);
		if (!vm_role_reply_has(&seen, "spare", "0"))
			return true;
	}
	return false;
}

/*
 * Tries a live move, twice if that may help, because a failure costs the guest a restart. The
 * move's lock is held until this process ends.
 */
static enum ocf_code try_hard(struct vm *vm, struct ocf_run *run)
{
	struct vt_fail fail = {.code = 0};
	struct ocf_run live = *run;
	struct pacemaker_shares shares = ask_shares(vm, run->timeout_ms / 1000);
	struct vm_migration how = {.waits = vt_start_announce_wait(VT_RUN_DIR, vm->unit),
				   .limit = limit_of(&shares),
				   .review = review};
	enum ocf_code code = OCF_ERR_UNIMPLEMENTED;
	live.timeout_ms = (uint32_t)MAX(shares.live_s, LIVE_MIN_S) * 1000;
	how.handle = vm_role_lock_move(vm, how.waits, ocf_ms_late(&live, COPY_SHARE),
				       ocf_ms_left(&live, 100), &fail);
	bool wanted = how.handle >= 0 && !vt_moving_take_restart_request(vm->unit);
	if (wanted && shares.live_s < LIVE_MIN_S)
		vm_unit_log(vm, "the VM cannot move live within %s", how.limit);
	else if (wanted)
		code = move_live(vm, &live, &how);
	if (code == OCF_ERR_GENERIC && ocf_ms_left(&live, 50) > 0 &&
	    may_work_now(vm, how.handle, how.waits) &&
	    ask_shares(vm, run->timeout_ms / 1000).live_s >= LIVE_MIN_S)
		code = move_live(vm, &live, &how);
	close(how.waits);
	return code;
}

/*
 * If anything has changed during the move, Pacemaker makes a new plan as soon as migrate_to has
 * ended. With the scores from before the move it would want the VM back, which it can only do by a
 * restart.
 */
static void await_score(const struct vm *vm)
{
	char text[32];
	struct vt_kv seen;
	vm_role_query(vm, &seen);
	const char *const argv[] = {CRM_ATTRIBUTE, "--quiet",
				    "--query",	   "--lifetime=reboot",
				    "--name",	   VT_WORD("master-%s-mirror", vm->unit),
				    "--node",	   vt_kv_get(&seen, "peer"),
				    NULL};
	uint64_t end_ns = vt_boottime_in_ms(MIN(SCORE_MS, ocf_ms_left(vm->run, 90)));
	for (; vt_kv_get(&seen, "peer") && vt_boottime_ns() < end_ns; poll(NULL, 0, SCORE_POLL_MS))
		if (vt_run(argv, vt_ms_until(end_ns), text, sizeof text) == 0 &&
		    strtol(text, NULL, 10) >= CORE_SCORE_ARRIVED)
			return;
	vm_unit_log(vm, "the other host has not told the cluster of the VM's arrival in time");
}

/* The other host starts the VM in migrate_from, for which it needs the role. */
static enum ocf_code move_by_shutdown(struct vm *vm)
{
	struct vt_fail fail = {.code = 0};
	struct vt_kv seen;
	vm_role_query(vm, &seen);
	if (vm_role_reply_has(&seen, "role", "primary") &&
	    vm_role_reply_has(&seen, "failed", "0") && vm_role_reply_has(&seen, "spare", "0"))
		return ocf_fail(OCF_ERR_GENERIC,
				"domain %s can't move: the other host's copy is not up to date",
				vm->domain);
	enum ocf_code code = vm_stop(vm);
	if (code == OCF_SUCCESS && vm_role_give(vm, DEMOTE_MS, &fail) != 0)
		return ocf_fail(OCF_ERR_GENERIC, "domain %s can't move: %s", vm->domain, fail.text);
	return code;
}

enum ocf_code vm_run_migrate_to(struct ocf_run *run)
{
	struct vm vm;
	struct ocf_run rest = *run;
	enum ocf_code code = vm_init(&vm, &rest, TO_STOP);
	if (code != OCF_SUCCESS || !vm.unit)
		return ocf_fail(OCF_ERR_CONFIGURED, "only the VM of a unit can migrate: set "
						    "parameter unit, or remove allow-migrate");
	if (try_hard(&vm, run) == OCF_SUCCESS) {
		await_score(&vm);
		return OCF_SUCCESS;
	}
	long stop_s = ask_shares(&vm, run->timeout_ms / 1000).stop_s;
	rest.timeout_ms = (uint32_t)MAX(MIN(stop_s * 1000, ocf_ms_left(run, 100)), 1000);
	rest.started_ns = vt_boottime_ns();
	return move_by_shutdown(&vm);
}

/* ---- for vmtwin's commands, and for the worker ----------------------------------------------- */

enum ocf_code vm_run_move(struct ocf_run *run)
{
	struct vt_fail fail = {.code = 0};
	struct vm vm;
	enum ocf_code code = vm_init(&vm, run, TO_INSPECT);
	if (code != OCF_SUCCESS)
		return code;
	/* The last move's agents may still be exiting. Wait for them, but cancel no move. */
	int handle = vm_role_lock_move(&vm, -1, INT_MAX, VM_WORKER_MS, &fail);
	const struct vm_migration how = {.handle = handle, .waits = -1, .limit = "a day"};
	if (handle < 0)
		return ocf_fail(OCF_ERR_GENERIC, "%s", fail.text);
	return move_live(&vm, run, &how);
}

enum ocf_code vm_run_receive(struct ocf_run *run)
{
	struct vm vm;
	struct guard_note note = {.text = ""};
	enum ocf_code code = vm_init(&vm, run, TO_INSPECT);
	if (code != OCF_SUCCESS)
		return code;
	pid_t child = fork();
	if (child < 0)
		return ocf_fail(OCF_ERR_GENERIC,
				"domain %s can't move here: cannot start a process: %s", vm.domain,
				strerror(errno));
	if (child > 0)
		return OCF_SUCCESS;
	vm.note = &note;
	vm_receive(&vm);
	return OCF_SUCCESS;
}
