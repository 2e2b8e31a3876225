// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/move/moves.h"

#include <limits.h>
#include <poll.h>
#include <unistd.h>

#include "base/report/moving.h"
#include "base/paths.h"
#include "base/report/stopping.h"
#include "ra/vm/move/live.h"
#include "ra/vm/params.h"

#define CANCEL_SHARE \
	20 /* percent of the time limit until which a move that is under way has to give way */
#define ROLE_SHARE 60 /* ... until which a start after a move waits for the role */
#define COPY_SHARE 90 /* ... of a live move's, after which no more memory is sent */
#define MEND_MS 15000 /* for the mirror, before a second try */
#define MEND_LOOK_MS 500
#define DEMOTE_MS 20000

void vm_end_move(const struct vm *vm)
{
	struct vt_fail fail = {.code = 0};
	if (vm_role_await(vm, -1, 0, ocf_ms_left(vm->run, CANCEL_SHARE), &fail) < 0)
		ocf_log(vm->run, "warning", "domain %s: %s", vm->domain, fail.text);
}

enum ocf_code vm_take_role(const struct vm *vm, bool arrives)
{
	struct vt_fail fail = {.code = 0};
	if (!vm->unit || (!arrives && vt_moving_age_s(vm->unit) < 0))
		return OCF_SUCCESS;
	vm_end_move(vm);
	vm_role_end_stale(vm);
	if (vm_role_take(vm, !arrives, ocf_ms_left(vm->run, ROLE_SHARE), &fail) == 0)
		return OCF_SUCCESS;
	return ocf_fail(OCF_ERR_GENERIC, "can't start domain %s: %s", vm->domain, fail.text);
}

/* Within the time limit of run. */
static enum ocf_code move_live(struct vm *vm, struct ocf_run *run, int handle, int waits)
{
	struct vm_departure d = {.vm = vm, .migration = {.handle = handle, .waits = waits}};
	d.migration.end_ns = vt_boottime_in_ms(ocf_ms_late(run, COPY_SHARE));
	return guard_run(run, VM_GUARD_SHARE, vm_leave, &d);
}

/* The data link may only have been broken for a moment. */
static bool may_work_now(const struct vm *vm, int handle, int waits)
{
	char why[VT_HURRY_TEXT];
	struct vt_kv seen;
	for (uint64_t end_ns = vt_boottime_in_ms(MEND_MS); vt_boottime_ns() < end_ns;) {
		if (vt_agent_hurried(waits, why) || vt_moving_is_cancelled(handle))
			return false;
		poll(NULL, 0, MEND_LOOK_MS);
		vm_role_look(vm, &seen);
		if (!vm_role_says(&seen, "spare", "0"))
			return true;
	}
	return false;
}

/* For Pacemaker, where a failure costs the guest a restart. The lock stays until this process ends.
 */
static enum ocf_code try_hard(struct vm *vm, struct ocf_run *run)
{
	struct vt_fail fail = {.code = 0};
	int waits = vt_start_waits(VT_RUN_DIR, vm->unit);
	int handle =
	    vm_role_await(vm, waits, ocf_ms_late(run, COPY_SHARE), ocf_ms_left(run, 100), &fail);
	enum ocf_code code = handle < 0 || vt_moving_take_wish(vm->unit)
				 ? OCF_ERR_UNIMPLEMENTED
				 : move_live(vm, run, handle, waits);
	if (code == OCF_ERR_GENERIC && ocf_ms_left(run, 50) > 0 && may_work_now(vm, handle, waits))
		code = move_live(vm, run, handle, waits);
	close(waits);
	return code;
}

/* The other host starts the VM in migrate_from, for which it needs the role. */
static enum ocf_code move_by_shutdown(struct vm *vm)
{
	struct vt_fail fail = {.code = 0};
	struct vt_kv seen;
	vm_role_look(vm, &seen);
	if (vm_role_says(&seen, "role", "primary") && vm_role_says(&seen, "failed", "0") &&
	    vm_role_says(&seen, "spare", "0"))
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
	struct ocf_run live = *run, rest = *run;
	enum ocf_code code = vm_init(&vm, &rest, TO_STOP);
	if (code != OCF_SUCCESS || !vm.unit)
		return ocf_fail(OCF_ERR_CONFIGURED,
				"only the VM of a unit can migrate: set parameter unit, or remove "
				"allow-migrate");
	bool enough = run->timeout_ms > VT_MOVE_COPY_S * 1000 + 3 * DEMOTE_MS;
	live.timeout_ms = enough ? VT_MOVE_COPY_S * 1000 : run->timeout_ms / 2;
	if (try_hard(&vm, &live) == OCF_SUCCESS)
		return OCF_SUCCESS;
	rest.timeout_ms -= live.timeout_ms;
	rest.started_ns = vt_boottime_ns();
	return move_by_shutdown(&vm);
}

enum ocf_code vm_run_move(struct ocf_run *run)
{
	struct vt_fail fail = {.code = 0};
	struct vm vm;
	enum ocf_code code = vm_init(&vm, run, TO_LOOK);
	if (code != OCF_SUCCESS)
		return code;
	/* The last move's agents may be ending. None is cancelled. */
	int handle = vm_role_await(&vm, -1, INT_MAX, VM_WORKER_MS, &fail);
	return handle < 0 ? ocf_fail(OCF_ERR_GENERIC, "%s", fail.text)
			  : move_live(&vm, run, handle, -1);
}

enum ocf_code vm_run_receive(struct ocf_run *run)
{
	struct vm vm;
	struct guard_note note = {.text = ""};
	enum ocf_code code = vm_init(&vm, run, TO_LOOK);
	if (code != OCF_SUCCESS || fork() != 0)
		return code;
	vm.note = &note;
	vm_receive(&vm);
	return OCF_SUCCESS;
}
