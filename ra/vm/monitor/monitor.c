// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The action monitor of ocf:vmtwin:vm: finds the VM's state, and decides whether Pacemaker is to
 * restart it.
 */
#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "base/marks/moving.h"
#include "base/marks/site_down.h"
#include "base/marks/vmguard.h"
#include "base/process/spawn.h"
#include "base/paths.h"
#include "base/text/shell.h"
#include "vm/running/quiesce.h"
#include "vm/unit/saved_memory.h"
#include "vm/running/qemu_proc.h"
#include "vm/unit/apparmor.h"
#include "protocol/ipc/ask_worker.h"
#include "cluster/pacemaker/ask.h"
#include "ra/vm/definition/follow.h"
#include "ra/vm/monitor/crash.h"
#include "ra/vm/monitor/excuse.h"
#include "ra/vm/monitor/guest_check.h"
#include "ra/vm/params.h"
#include "ra/vm/move/role.h"
#include "ra/vm/definition/settle.h"
#include "ra/vm/start/installer.h"
#include "ra/vm/stop/shutdown.h"

/* percent of the time limit at which monitor leaves the definition for the next time */
#define FOLLOW_SHARE 50
#define DISABLE_SHARE 80 /* ... at which it gives up disabling the resource */
#define LEFT_S 120	 /* for Pacemaker to follow a VM that has moved away */
#define WORKER_MS 1000

/* Judges by QEMU's process alone, when libvirt does not run or has just ended. */
static enum ocf_code monitor_process(const struct vm *vm, const struct vt_fail *why)
{
	pid_t pid = -ENOTSUP;
	if (vm_is_local_qemu(vm))
		pid = qemu_proc_find(vm->domain);
	if (pid == 0)
		return OCF_NOT_RUNNING;
	if (pid < 0)
		return ocf_fail(OCF_ERR_GENERIC, "can't find out whether domain %s is running: %s",
				vm->domain, why->text);
	ocf_log(vm->run, "warning",
		"domain %s is running (process %d), but its state is unknown: %s", vm->domain,
		(int)pid, why->text);
	return OCF_SUCCESS;
}

/*
 * Disables the resource as `pcs resource disable` does. Enabling it brings the VM back, on any host
 * and after any restart.
 */
static bool disable(const struct vm *vm)
{
	char output[512] = "";
	const char *argv[] =
	    {CRM_RESOURCE,  "--resource",	 vm->run->instance, "--meta", "--set-parameter",
	     "target-role", "--parameter-value", "Stopped",	    NULL};
	guard_doing(vm->note, "disabling the resource %s", vm->run->instance);
	int rc = vt_run(argv, ocf_ms_left(vm->run, DISABLE_SHARE), output, sizeof output);
	if (rc == 0)
		vm_unit_log(vm,
			    "the guest has shut down, and the VM stays off (on_guest_shutdown); to "
			    "start it: vmtwin start %s",
			    vm->unit);
	else
		ocf_log(vm->run, "warning",
			"domain %s was shut down by its guest and should stay off, but "
			"crm_resource can't disable %s (%d, see above): it is started again",
			vm->domain, vm->run->instance, rc);
	return rc == 0;
}

/*
 * Returns true if Pacemaker is going to stop the VM anyway. It begins no stop while it waits for
 * another guest, so after `vmtwin stop --now` a monitor may come first.
 */
static bool is_stop_due(const struct vm *vm)
{
	struct vt_fail ignored = {};
	bool due = false;
	guard_doing(vm->note, "asking whether the resource %s is disabled", vm->run->instance);
	g_autofree struct pacemaker_state *crm =
	    pacemaker_ask(ocf_ms_left(vm->run, FOLLOW_SHARE), &ignored);
	for (unsigned i = 0; crm && i < crm->resources; i++)
		if (strcmp(crm->resource[i].id, vm->run->instance) == 0)
			due = crm->resource[i].disabled && crm->resource[i].managed;
	return due;
}

/*
 * Saves the domain, and finishes a move whose agent was killed. An agent that is still working
 * holds the move's lock.
 */
static void follow(struct vm *vm, virDomainPtr dom)
{
	vm_follow(vm, dom, ocf_ms_left(vm->run, FOLLOW_SHARE));
	vt_condition_set(&vm->conditions, VT_UNMIRRORED, vm->unmirrored);
	if (vm->followed != VM_UNSETTLED)
		return;
	int handle = vt_moving_begin(vm->unit);
	if (handle < 0)
		return;
	vm_finish_live_move(vm, dom);
	close(handle);
}

/* vmtwin's block jobs do this themselves. An ejected CD or a job by hand needs it too. */
static void keep_taps(const struct vm *vm, virDomainPtr dom)
{
	char uuid[VT_UUID_TEXT];
	struct vt_fail fail = {.code = 0};
	if (vm_is_local_qemu(vm) && apparmor_keep_taps(APPARMOR_DIR, vm_uuid(dom, uuid),
						       qemu_proc_find(vm->domain), &fail) < 0)
		ocf_log(vm->run, "warning", "domain %s: %s", vm->domain, fail.text);
}

/*
 * Nothing is restarted for a disk that is not mirrored or has a dirty image, but Pacemaker and
 * `vmtwin status` show it.
 */
static enum ocf_code monitor_running(struct vm *vm, virDomainPtr dom)
{
	vm_quiesce_clean_up(vm->unit, dom);
	keep_taps(vm, dom);
	follow(vm, dom);
	if (vm->unmirrored[0])
		return ocf_fail(OCF_DEGRADED,
				"disk %s is not mirrored; the command that helps is in: vmtwin log "
				"%s",
				vm->unmirrored, vm->unit);
	if (vm->conditions.detail[VT_DIRTY][0] || vm->conditions.detail[VT_DIRTY_FOR_PERSON][0])
		return ocf_fail(OCF_DEGRADED,
				"a crash has left an image dirty; see: vmtwin status %s", vm->unit);
	return OCF_SUCCESS;
}

/* The pause is intended, so nothing is restarted, but Pacemaker and `vmtwin status` show it. */
static enum ocf_code monitor_paused(struct vm *vm, virDomainPtr dom, const char *what)
{
	if (vm->run->probe)
		return OCF_SUCCESS;
	follow(vm, dom);
	/* A command may have changed the VM's images meanwhile, which the unit must name first. */
	if (vm->followed == VM_SAVED && vm_suspend_clean_up(vm->unit, dom)) {
		vm_quiesce_clean_up(vm->unit, dom);
		return OCF_SUCCESS;
	}
	bool is_ours = vm_is_suspended_by_us(vm->unit);
	int state;
	/* Saving has waited for the command that had suspended the guest for a moment. */
	if (virDomainGetState(dom, &state, NULL, 0) == 0 && state == VIR_DOMAIN_RUNNING)
		return OCF_SUCCESS;
	vm_unit_log(vm, "the VM is %s", what);
	if (is_ours) {
		vt_condition_set(&vm->conditions, VT_UNSAVED, vm->directory);
		return ocf_fail(OCF_DEGRADED,
				"domain %s waits until its new images are saved; do not resume it",
				vm->domain);
	}
	bool asleep = vm_is_asleep(dom);
	vt_condition_set(&vm->conditions, asleep ? VT_ASLEEP : VT_PAUSED, what);
	return ocf_fail(OCF_DEGRADED, "domain %s is %s; to continue: %s", vm->domain, what,
			VT_SHELL("virsh", asleep ? "dompmwakeup" : "resume", VM_DOMAIN(dom)));
}

/*
 * QEMU tries the write again when the VM is resumed, and pauses it again if there is still no
 * space.
 */
static enum ocf_code monitor_full(struct vm *vm, virDomainPtr dom, const char *what)
{
	vm_unit_log(vm, "the VM is %s", what);
	virDomainResume(dom);
	const char *place = vm->directory[0] ? vm->directory : "its disks";
	vt_condition_set(&vm->conditions, VT_NO_SPACE, place);
	return ocf_fail(OCF_DEGRADED, "domain %s is %s; free some space for %s", vm->domain, what,
			place);
}

static enum ocf_code monitor_crashed(struct vm *vm, const char *what)
{
	const char *detail =
	    VT_WORD("%s. It is restarted after %d minutes at the latest", what, VM_CRASH_KEPT_MIN);
	if (vm->run->probe)
		return OCF_SUCCESS;
	vm_unit_log(vm, "the VM is %s", detail);
	vt_condition_set(&vm->conditions, VT_CRASHED, detail);
	return ocf_fail(OCF_DEGRADED, "domain %s is %s", vm->domain, what);
}

/*
 * For Pacemaker, the VM stays where it was until Pacemaker has followed the move, whatever libvirt
 * reports. Returns true if a move decides the result, which is then in *code.
 */
static bool is_moving(const struct vm *vm, enum ocf_code *code)
{
	struct vt_kv seen;
	long age_s = vt_moving_age_s(vm->unit);
	if (age_s < 0)
		return false;
	bool held = vt_moving_is_locked(vm->unit, NULL);
	vm_role_query(vm, &seen);
	bool arrives = vm_role_reply_has(&seen, "move", "arrives"),
	     left = vm_role_reply_has(&seen, "move-left", "1");
	*code = arrives && vm->run->probe ? OCF_NOT_RUNNING : OCF_SUCCESS;
	if (arrives || vm_role_reply_has(&seen, "move", "leaves"))
		return true;
	return !vm->run->probe && (held || (left && age_s < LEFT_S));
}

/*
 * libvirtd may take half a minute to end, and a request may queue behind another client's job,
 * which may wait for the guest. That is no fault of the VM, and a stop would need libvirtd too.
 */
static void excuse_waiting(const struct vm *vm)
{
	if (vm_is_local_qemu(vm) && qemu_proc_find(vm->domain) > 0)
		vm->note->if_stuck = vm->run->probe ? OCF_SUCCESS : OCF_DEGRADED;
}

/* To the guest that is a reboot, so Pacemaker must not count it as a failure. */
static enum ocf_code boot_installed_system(struct vm *vm)
{
	enum ocf_code code = vm_init_numbers(vm);
	if (code != OCF_SUCCESS)
		return code;
	vm_unit_log(vm, "the installer has ended, and the VM boots from its disk");
	g_clear_pointer(&vm->dom, virDomainFree);
	g_clear_pointer(&vm->conn, virConnectClose);
	return vm_start(vm->run, vm->note, vm);
}

static enum ocf_code inspect_domain(struct vm *vm)
{
	const struct ocf_run *run = vm->run;
	struct vt_fail fail = {.code = 0};
	const char *what;
	virDomainPtr dom = NULL;
	excuse_waiting(vm);
	enum vm_seen seen = VM_UNKNOWN;
	if (vm_connect(vm, &fail) == 0)
		seen = vm_query_detailed_state(vm, &dom, &what, &fail);
	const char *kept = vm_crash_is_kept(vm, seen == VM_BROKEN ? dom : NULL);
	if (!kept && !run->probe && (seen == VM_BROKEN || seen == VM_OFF))
		seen = vm_await_stable_state(dom, &what, &fail);
	if (!kept && seen == VM_BROKEN) /* a dump may have begun meanwhile */
		kept = vm_crash_is_kept(vm, dom);
	if (seen != VM_UNKNOWN && vm_is_active(seen))
		vm_keep_unit(vm);
	bool by_person = !run->probe && seen == VM_OFF && vm_was_ended_by_person(dom);
	bool is_wanted_off = by_person && is_stop_due(vm);
	if (!run->probe)
		vm_mark_ended_by_person(vm, by_person && !is_wanted_off);
	if (seen == VM_PAUSED && vt_moving_age_s(vm->unit) >= 0 && vm_is_stranded(dom))
		seen = VM_BROKEN;
	if (seen != VM_BROKEN && vm_is_active(seen))
		excuse_waiting(vm);
	if (vm_guest_detect_hang(vm, seen == VM_RUNNING && !run->probe ? dom : NULL, &fail)) {
		vm_unit_log(vm, "the VM is hanging: %s; the cluster stops it and starts it again",
			    fail.text);
		return ocf_fail(OCF_ERR_GENERIC, "domain %s hangs: %s", vm->domain, fail.text);
	}
	switch (seen) {
	case VM_FULL:
		if (run->probe)
			return OCF_SUCCESS;
		return monitor_full(vm, dom, what);
	case VM_RUNNING:
	case VM_IN_JOB:
		if (seen != VM_RUNNING)
			ocf_log(run, "notice", "domain %s is %s", vm->domain, what);
		if (run->probe)
			return OCF_SUCCESS;
		return monitor_running(vm, dom);
	case VM_PAUSED:
		return monitor_paused(vm, dom, what);
	case VM_NONE:
	case VM_OFF:
		if (run->probe)
			return OCF_NOT_RUNNING;
		if (vt_site_goes_down())
			return OCF_SUCCESS; /* no failure: the standby that follows stops it */
		if (seen == VM_OFF && vm_has_shut_down(dom) && vm_installer_has_run(vm))
			return boot_installed_system(vm);
		if (seen == VM_OFF && vm_has_shut_down(dom) &&
		    strcmp(ocf_param(run, "on_guest_shutdown"), VM_STAY_OFF) == 0 && disable(vm))
			return OCF_SUCCESS; /* no failure: Pacemaker stops it now */
		if (seen == VM_OFF)
			vm_memory_record(dom, vm_disks_here(vm));
		if (is_wanted_off)
			return OCF_SUCCESS; /* no failure: Pacemaker stops it soon */
		vm_unit_log(vm,
			    "the VM is %s; the cluster starts it again, unless its resource is "
			    "disabled or not managed",
			    what);
		return ocf_fail(OCF_NOT_RUNNING, "domain %s is %s", vm->domain, what);
	case VM_BROKEN:
		if (kept)
			return monitor_crashed(vm, kept);
		vm_unit_log(vm, "the VM is %s; the cluster stops it and starts it again", what);
		return ocf_fail(OCF_ERR_GENERIC, "domain %s is %s", vm->domain, what);
	case VM_UNKNOWN:
		break;
	}
	return monitor_process(vm, &fail);
}

static enum ocf_code monitor(struct ocf_run *run, struct guard_note *note, void *arg)
{
	struct vm *vm = arg;
	vm->run = run;
	vm->note = note;
	enum ocf_code code;
	if (is_moving(vm, &code))
		return code;
	code = inspect_domain(vm);
	if (!run->probe)
		vt_conditions_save(&vm->conditions, vm->unit);
	/* A move may have begun meanwhile. */
	enum ocf_code moving;
	if (code != OCF_SUCCESS && is_moving(vm, &moving))
		code = moving;
	return vm_disconnect(vm, code);
}

/*
 * Returns true if vmtwin has paused the guest, or the guest waits for its disk. Its QEMU may not
 * answer then, and the worker decides what happens.
 */
static bool is_held_by_worker(const struct vm *vm)
{
	struct vt_kv seen;
	if (vm->unit && vt_vmguard_holds(VT_RUN_DIR, vm->unit))
		return true;
	return vm->unit && worker_ask(vm->unit, "monitor", WORKER_MS, &seen, NULL) == 0 &&
	       (vm_role_reply_has(&seen, "paused", "1") ||
		vm_role_reply_has(&seen, "resuming", "1") ||
		vm_role_reply_has(&seen, "stalled", "1")) &&
	       qemu_proc_find(vm->domain) > 0;
}

enum ocf_code vm_monitor(struct vm *vm)
{
	if (is_held_by_worker(vm)) {
		/* restart the timer for a silent guest agent */
		vm_guest_detect_hang(vm, NULL, NULL);
		return OCF_SUCCESS;
	}
	enum ocf_code code = guard_run(vm->run, VM_GUARD_SHARE, monitor, vm);
	if (code != OCF_SUCCESS && is_held_by_worker(vm))
		return OCF_SUCCESS;
	/*
	 * This process has an exit reason only if the guard gave up on the child. The conditions
	 * that were found earlier still hold.
	 */
	if (code == OCF_DEGRADED && ocf_reason()[0]) {
		vt_conditions_load(&vm->conditions, vm->unit);
		vt_condition_set(&vm->conditions, VT_UNWATCHED, vm->uri);
		vt_conditions_save(&vm->conditions, vm->unit);
	}
	return code;
}
