// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The action stop of ocf:vmtwin:vm. It needs only the domain's name, whatever the state of the
 * files. It reports success only after verifying that the domain does not run, and it ends within
 * the time limit.
 */
#include <errno.h>
#include <libvirt/virterror.h>
#include <poll.h>
#include <string.h>
#include <sys/param.h>

#include "base/mounts/mount.h"
#include "base/marks/stopping.h"
#include "protocol/ipc/client.h"
#include "vm/running/quiesce.h"
#include "vm/running/qemu_proc.h"
#include "ra/vm/storage/disk_gone.h"
#include "ra/vm/definition/follow.h"
#include "ra/vm/monitor/crash.h"
#include "ra/vm/monitor/excuse.h"
#include "ra/vm/monitor/guest_check.h"
#include "ra/vm/params.h"
#include "ra/vm/stop/shutdown.h"
#include "ra/vm/storage/tpm.h"
#include "ra/ocf/worker.h"

#define DESTROY_SHARE 80      /* percent of the time limit at which destroy begins at the latest */
#define END_SHARE 95	      /* percent of the time limit at which the wait for destroy ends */
#define FAIL_HELD_MS 5000     /* for vmtwind's answer; at most a tenth of the time limit */
#define ABSENT_PAUSE_MS 250   /* vmtwind is being restarted: asked again after this */
#define FOLLOW_MS 2000	      /* for the saved definition, if there is that much time */
#define SWITCH_WAIT_MS 30000  /* for the new images of a suspended guest to be saved */
#define SWITCH_POLL_MS 200    /* between the tries to save them */
#define KILL_MS 2000	      /* for the death of a worker */
#define END_QEMU_MS 60000     /* for QEMU's own end, without libvirt */
#define MAX_SILENT_POLLS 5    /* without an answer of the worker, until the guest is given up */
#define SHUTDOWN_MIN_MS 15000 /* a guest with a disk gets that, whatever waits for it */
#define WAKE_MIN_MS 3000      /* with less time a guest that is paused is not resumed any more */
#define RECONNECT_MS 1000     /* libvirt is being restarted: connected again after this */

static int fail_held_ms(const struct vm *vm)
{
	int tenth = (int)(vm->run->timeout_ms / 10);
	if (!vm->unit)
		return 0;
	return tenth < FAIL_HELD_MS ? tenth : FAIL_HELD_MS;
}

/* Milliseconds until shutdown requests must give way to destroy. */
static int polite_ms_left(const struct vm *vm)
{
	int left = ocf_ms_late(vm->run, DESTROY_SHARE) - fail_held_ms(vm);
	return left > 0 ? left : 0;
}

/* The time that the guest gets: stop_tries may make it shorter. */
static long guest_ms_left(const struct vm *vm)
{
	long asked_ms = vm->stop_tries * vm->stop_interval * 1000, limit_ms = polite_ms_left(vm);
	return asked_ms > 0 && asked_ms < limit_ms ? asked_ms : limit_ms;
}

/*
 * Asks vmtwind to fail the held writes, or the worker itself while vmtwind is not running. If
 * neither can be asked it tries again, in case vmtwind is being restarted. Returns 0, also if the
 * unit is not started here, or a negative errno.
 */
static int ask_fail_held(const struct vm *vm, struct vt_fail *fail)
{
	struct vt_kv request, reply;
	uint64_t end_ns = vt_boottime_in_ms(fail_held_ms(vm));
	vt_kv_init(&request);
	vt_kv_add(&request, "cmd", "fail-held");
	vt_kv_add(&request, "unit", "%s", vm->unit);
	for (;;) {
		int left_ms = vt_ms_until(end_ns);
		if (left_ms == 0)
			return fail->code ? fail->code : -ETIMEDOUT;
		int rc = vt_ctl_call(&request, &reply, left_ms, fail);
		if (rc == 0) {
			rc = (int)vt_kv_long(&reply, "rc", 0);
			const char *text = vt_kv_get(&reply, "text");
			vt_fail(fail, rc, "%s", text ? text : strerror(-rc));
		}
		if (rc == -ECONNREFUSED)
			rc = worker_ask(vm->unit, "fail-held", fail_held_ms(vm) / 2, &reply, fail);
		if (rc != -ECONNREFUSED)
			return rc == -ENOENT ? 0 : rc;
		poll(NULL, 0, ABSENT_PAUSE_MS);
	}
}

/*
 * Held writes are answered before the VM is destroyed, or else libvirt hangs for all VMs. A worker
 * that does not take that request hangs: it is killed, which ends the FUSE connection. That loses
 * nothing acknowledged (S1), and the VM is being stopped anyway.
 */
static void fail_held(const struct vm *vm)
{
	struct vt_fail fail = {.code = 0};
	if (!vm->unit)
		return;
	guard_doing(vm->note, "asking vmtwind to end held writes of unit %s", vm->unit);
	if (ask_fail_held(vm, &fail) == 0 || worker_alive(vm->unit) == 0)
		return;
	ocf_log(vm->run, "warning",
		"killing the worker of unit %s, so that no held write blocks domain %s: %s",
		vm->unit, vm->domain, fail.text);
	guard_doing(vm->note, "ending the worker of unit %s", vm->unit);
	if (worker_kill(vm->unit, KILL_MS, &fail) == 0)
		return;
	ocf_log(vm->run, "warning", "unit %s: %s; its mount is aborted", vm->unit, fail.text);
	if (vm->directory[0] && vt_mount_detach(vm->directory, &fail) != 0)
		ocf_log(vm->run, "warning", "unit %s: %s", vm->unit, fail.text);
}

/* Asks several times, because one late answer must not get a guest destroyed. */
static bool disk_is_gone(const struct vm *vm, struct vt_fail *fail)
{
	const char *why = "";
	enum vm_disk_state disk = VM_DISK_SILENT;
	for (int i = 0; i < MAX_SILENT_POLLS && disk == VM_DISK_SILENT; i++) {
		if (polite_ms_left(vm) < 2 * fail_held_ms(vm))
			return false; /* its time is nearly over anyway */
		disk = vm_disk_query_state(vm, fail_held_ms(vm), &why);
	}
	if (disk != VM_DISK_WORKS)
		vt_fail(fail, -EIO, "its disk no longer works: %s", why);
	return disk != VM_DISK_WORKS;
}

/*
 * Returns true if the stop must hurry, because this VM or another one is down until it ends. The
 * guest still gets SHUTDOWN_MIN_MS, within which most guests that obey have ended.
 */
static bool is_hurried(const struct vm *vm, int shown, struct vt_fail *fail)
{
	char why[VT_EXPEDITE_TEXT];
	bool hung = vm_guest_has_hung(vm);
	if ((!hung && !vt_agent_is_expedited(shown, why)) ||
	    vt_boottime_ns() - vm->run->started_ns < SHUTDOWN_MIN_MS * VT_NS_PER_MS)
		return false;
	vt_fail(fail, -ECANCELED, "its guest can't be given more time: %s",
		hung ? "it hangs" : why);
	return true;
}

static bool must_give_up(const struct vm *vm, const struct vm_shutdown_limits *p,
			 struct vt_fail *fail)
{
	return is_hurried(vm, p->shown, fail) || disk_is_gone(vm, fail);
}

static enum vm_seen destroy(struct vm *vm, virDomainPtr dom, const char **what,
			    struct vt_fail *fail)
{
	guard_doing(vm->note, "destroying domain %s", vm->domain);
	int rc = virDomainDestroyFlags(dom, VIR_DOMAIN_DESTROY_GRACEFUL);
	if (rc != 0 && vm_is_active(vm_state(dom, what, fail))) {
		guard_doing(vm->note, "killing domain %s", vm->domain);
		rc = virDomainDestroy(dom);
	}
	if (rc != 0)
		vm_libvirt_error(fail);
	return vm_wait_off(vm, dom, ocf_ms_late(vm->run, END_SHARE), what, fail);
}

/* Ends the domain's QEMU, if there is one, as a process. This is for when libvirt does not run. */
static enum ocf_code stop_process(struct vm *vm, const struct vt_fail *why)
{
	struct vt_fail fail = {.code = 0};
	if (!vm_is_local_qemu(vm))
		return ocf_fail(OCF_ERR_GENERIC, "can't find out whether domain %s is running: %s",
				vm->domain, why->text);
	pid_t pid = qemu_proc_find(vm->domain);
	if (pid == 0)
		return OCF_SUCCESS;
	ocf_log(vm->run, "warning", "ending QEMU of domain %s without a shutdown of the guest: %s",
		vm->domain, why->text);
	fail_held(vm);
	guard_doing(vm->note, "ending QEMU of domain %s", vm->domain);
	int left_ms = ocf_ms_left(vm->run, 90);
	if (qemu_proc_end(vm->domain, left_ms < END_QEMU_MS ? left_ms : END_QEMU_MS, &fail) != 0)
		return ocf_fail(OCF_ERR_GENERIC, "can't stop domain %s: %s; %s", vm->domain,
				why->text, fail.text);
	return OCF_SUCCESS;
}

/*
 * libvirt reports that the domain does not run. Checks that it has not just lost track of its QEMU.
 */
static enum ocf_code confirm_off(const struct vm *vm)
{
	if (!vm_is_local_qemu(vm))
		return OCF_SUCCESS;
	pid_t pid = qemu_proc_find(vm->domain);
	if (pid <= 0)
		return OCF_SUCCESS;
	return ocf_fail(OCF_ERR_GENERIC,
			"libvirt reports that domain %s is not running, but its QEMU is: process "
			"%d; end it by hand: kill %d",
			vm->domain, (int)pid, (int)pid);
}

/* libvirt completes a call whose caller has been killed. */
static bool is_libvirt_idle(virDomainPtr dom)
{
	virDomainControlInfo info;
	return virDomainGetControlInfo(dom, &info, 0) == 0 && info.state == VIR_DOMAIN_CONTROL_OK;
}

/*
 * A guest that a job has suspended must not write before the unit names its new images. A stop
 * waits for no job, so it interrupts that one, and saves the images itself.
 */
static bool save_switched_images(struct vm *vm, virDomainPtr dom)
{
	uint64_t end_ns = vt_boottime_in_ms(MIN(polite_ms_left(vm) / 2, SWITCH_WAIT_MS));
	if (vm_suspend_kill_holder(vm->unit))
		vm_unit_log(vm, "the job that has suspended the VM is interrupted, because the "
				"cluster stops the VM");
	while (vm_is_suspended_by_us(vm->unit)) {
		poll(NULL, 0, SWITCH_POLL_MS);
		int left_ms = vt_ms_until(end_ns);
		if (left_ms <= 0)
			return false;
		if (vm_suspend_kill_holder(vm->unit) || !is_libvirt_idle(dom))
			continue;
		vm_follow(vm, dom, left_ms);
		if (vm->followed == VM_SAVED)
			return true;
	}
	return true;
}

/* Gives the guest its time if that can help; then ends the domain by force, and logs why. With
 * no_disk, fail has the reason. */
static enum vm_seen end_domain(struct vm *vm, virDomainPtr dom, enum vm_seen seen, bool no_disk,
			       int shown, const char **what, struct vt_fail *fail)
{
	bool may_wake = !no_disk;
	if (may_wake && seen == VM_PAUSED && vm_is_suspended_by_us(vm->unit)) {
		may_wake = save_switched_images(vm, dom);
		guard_alive(vm->note, VM_HANG_MS);
		seen = vm_state(dom, what, fail); /* the command may have resumed it */
	}
	int limit_ms = polite_ms_left(vm);
	if (may_wake && limit_ms >= WAKE_MIN_MS && (seen == VM_PAUSED || vm_has_io_error(dom))) {
		vm_unit_log(vm, "the VM is %s; it is resumed, so that its guest can shut down",
			    *what);
		seen = vm_wake(vm, dom, limit_ms / 2, what, fail);
	}
	const struct vm_shutdown_limits limits = {.limit_ms = polite_ms_left(vm),
						  .shown = shown,
						  .give_up = must_give_up};
	if (!no_disk && (seen == VM_RUNNING || seen == VM_IN_JOB)) {
		vm_quiesce_clean_up(vm->unit, dom); /* a frozen guest cannot shut down */
		vt_stop_set_left(shown, guest_ms_left(vm));
		vm_unit_log(vm,
			    "the cluster stops the VM: its guest has %ld s to shut down; to end "
			    "it at once: vmtwin restart %s --now, or to keep it off: vmtwin stop "
			    "%s "
			    "--now",
			    guest_ms_left(vm) / 1000, vm->unit, vm->unit);
		seen = vm_shut_down(vm, dom, &limits, what, fail);
	}
	if (seen == VM_UNKNOWN)
		return seen; /* libvirt is lost, not the guest: no reason to use force */
	if (!vm_is_active(seen)) {
		vm_unit_log(vm, "the VM is %s", *what);
		return seen;
	}
	vm_unit_log(vm, "the VM is stopped by force: it is %s%s%s", *what,
		    fail->text[0] ? ", and " : "", fail->text);
	ocf_log(vm->run, "warning",
		"domain %s is %s; destroying it without a shutdown of its guest%s%s", vm->domain,
		*what, fail->text[0] ? ": " : "", fail->text);
	fail->text[0] = '\0';
	vt_stop_set_left(shown, 0);
	fail_held(vm);
	seen = destroy(vm, dom, what, fail);
	if (seen != VM_UNKNOWN && !vm_is_active(seen))
		vm_unit_log(vm, "the VM is %s", *what);
	return seen;
}

/*
 * Sets *again if libvirt was restarted meanwhile; the result then does not count. The old
 * connection stays open, because threads may still use it.
 */
static enum ocf_code try_stop(struct vm *vm, int shown, bool *again)
{
	struct vt_fail fail = {.code = 0};
	const char *what;
	virDomainPtr dom;
	*again = false;
	guard_alive(vm->note, VM_HANG_MS);
	int rc = vm_connect_with_retries(vm, &fail);
	if (rc == -ENOENT)
		return stop_process(vm, &fail);
	if (rc != 0)
		return ocf_fail(OCF_ERR_GENERIC, "can't stop domain %s: %s", vm->domain, fail.text);
	enum vm_seen seen = vm_query_state(vm, &dom, &what, &fail);
	if (seen == VM_UNKNOWN)
		return ocf_fail(OCF_ERR_GENERIC, "can't stop domain %s: %s", vm->domain, fail.text);
	bool was_active = vm_is_active(seen), no_disk = was_active && disk_is_gone(vm, &fail);
	if (was_active)
		seen = end_domain(vm, dom, seen, no_disk, shown, &what, &fail);
	if (seen == VM_UNKNOWN && ocf_ms_late(vm->run, END_SHARE) > RECONNECT_MS) {
		ocf_log(vm->run, "notice",
			"the connection to libvirt was lost while domain %s was being stopped "
			"(%s); connecting again",
			vm->domain, fail.text);
		poll(NULL, 0, RECONNECT_MS);
		*again = true;
		return OCF_ERR_GENERIC;
	}
	vm->shut_down = seen == VM_OFF && vm_has_shut_down(dom);
	if (seen == VM_OFF && was_active && !no_disk) {
		int left_ms = ocf_ms_late(vm->run, END_SHARE);
		vm_follow(vm, dom, left_ms < FOLLOW_MS ? 0 : FOLLOW_MS);
	}
	if (!vm_is_active(seen))
		return confirm_off(vm);
	return ocf_fail(OCF_ERR_GENERIC, "domain %s does not stop: it is %s%s%s", vm->domain, what,
			fail.text[0] ? "; " : "", fail.text);
}

static enum ocf_code stop(struct ocf_run *run, struct guard_note *note, void *arg)
{
	struct vm *vm = arg;
	enum ocf_code code;
	bool again;
	vm->run = run;
	vm->note = note;
	int shown = vt_stop_begin(vm->unit, guest_ms_left(vm));
	do
		code = try_stop(vm, shown, &again);
	while (again);
	vt_stop_end(vm->unit, shown);
	if (code == OCF_SUCCESS)
		vm_tpm_unbind(vm);
	return vm_disconnect(vm, code);
}

enum ocf_code vm_stop(struct vm *vm)
{
	if (vm->unit && vm->conf_problem[0])
		ocf_log(vm->run, "warning", "domain %s is stopped all the same, but: %s",
			vm->domain, vm->conf_problem);
	if (vm_init_numbers(vm) != OCF_SUCCESS)
		vm_default_numbers(vm);
	enum ocf_code code = guard_run(vm->run, VM_GUARD_SHARE, stop, vm);
	if (code != OCF_SUCCESS)
		return code;
	vm_quiesce_clean_up(vm->unit, NULL);
	vm_crash_is_kept(vm, NULL); /* restart the timer for the next crash */
	vm_discount_marked_failure(vm);
	return code;
}
