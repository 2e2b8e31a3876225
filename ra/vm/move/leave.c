// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The source's side of a live migration: checks the VM, connects to the other host, migrates, and
 * cleans up after a failure.
 */
#include "ra/vm/move/live.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/marks/moving.h"
#include "base/marks/stopping.h"
#include "base/text/advice.h"
#include "vm/disks/volume.h"
#include "vm/running/arrival.h"
#include "vm/running/dirty_layer.h"
#include "vm/running/quiesce.h"
#include "vm/running/qemu_proc.h"
#include "cluster/errand/ask.h"
#include "protocol/ipc/ask_worker.h"
#include "ra/vm/definition/settle.h"
#include "ra/vm/move/barred.h"
#include "ra/vm/stop/shutdown.h"
#include "ra/vm/storage/tpm.h"

#define PREPARE_MS 45000 /* for the other host to be ready */
#define ROLE_MS 10000	 /* for the role, once libvirt has finished */
#define POLL_MS 50
#define FOLLOW_MS 5000
#define ERRAND_MS 3000

static int check_mirror(const struct vt_kv *seen, struct vt_fail *fail)
{
	if (seen->len == 0 || vm_role_reply_has(seen, "failed", "1"))
		return vt_fail(fail, -ENOTSUP, "its mirror has failed on this host");
	return 0;
}

/* Waits until the guest's file systems are thawed. Nobody would thaw them on the other host. */
static bool is_thawed(const struct vm *vm, virDomainPtr dom)
{
	uint64_t end_ns = vt_boottime_in_ms((VM_QUIESCE_S + 5) * 1000);
	for (; !vm_quiesce_clean_up(vm->unit, dom); poll(NULL, 0, 500))
		if (vt_boottime_ns() > end_ns)
			return false;
	return true;
}

static int check_vm(struct vm *vm, struct vm_live *live, struct vt_fail *fail)
{
	const char *what;
	virDomainPtr dom;
	if (!vm_is_local_qemu(vm) || !vm->directory[0])
		return vt_fail(fail, -ENOTSUP, "it is not a VM of QEMU in a unit of this host");
	enum vm_seen seen = VM_UNKNOWN;
	if (vm_connect(vm, fail) == 0)
		seen = vm_query_state(vm, &dom, &what, fail);
	if (seen == VM_UNKNOWN)
		return fail->code = -EIO;
	if (vt_stop_left_s(vm->unit) >= 0)
		return vt_fail(fail, -EBUSY, "the cluster is stopping it");
	g_autofree char *status = vm_status_read(vm->domain);
	/*
	 * -EBUSY gives `vmtwin move` no reason to shut the VM down: a moment later it would have
	 * refused.
	 */
	if (seen != VM_RUNNING || !vm_live_judge(status, vm->conn, live))
		return vt_fail(fail, -EBUSY, "it is %s", what);
	if (live->obstacle)
		return vt_fail(fail, -ENOTSUP, "%s", live->obstacle);
	if (vm_check_no_dirty_layer(vm->unit, vm->domain, vm_disks_here(vm), fail) < 0)
		return fail->code;
	if (vm_tpm_is_elsewhere(dom))
		return vt_fail(fail, -ENOTSUP,
			       "the state of its TPM is mirrored only from its next start on");
	if (!is_thawed(vm, dom))
		return vt_fail(fail, -EBUSY,
			       "a freeze of its file systems has not ended; see `vmtwin log %s`",
			       vm->unit);
	return 0;
}

static void build_hello(const struct vm *vm, const struct vm_live *live, struct vt_kv *hello)
{
	char cpu[VM_CPU_TEXT];
	g_autofree char *status = vm_status_read(vm->domain);
	g_autofree char *needs = NULL;
	if (status)
		needs = vm_arrival_needs(vm->conn, status, vm->directory);
	vm_host_cpu_model(cpu);
	vt_kv_init(hello);
	vt_kv_add(hello, "domain", "%s", vm->domain);
	vt_kv_add(hello, "rsc", "%s", vm->run->instance);
	if (live->own_cpu)
		vt_kv_add(hello, "cpu", "%s", cpu);
	if (needs)
		vt_kv_add(hello, "needs", "%s", needs);
}

/*
 * Sends kv as the greeting. The other host defines the domain, and answers in kv whether it can
 * take the VM. After a boot, its libvirt may first have to start and to probe QEMU's capabilities.
 */
static int greet(const struct vm *vm, struct link_tunnel *tunnel, struct vt_kv *kv,
		 struct vt_fail *fail)
{
	int rc = link_tunnel_send(tunnel, kv, VM_ALIVE_MS, fail);
	for (int waited_ms = VM_ALIVE_MS; rc == 0; waited_ms += VM_ALIVE_MS) {
		rc = link_tunnel_receive(tunnel, kv, VM_ALIVE_MS, fail);
		if (rc != -ETIMEDOUT || waited_ms >= PREPARE_MS)
			break;
		rc = vm_role_keep_alive(vm->unit, fail);
	}
	const char *text = rc == 0 ? vt_kv_get(kv, "text") : NULL;
	if (text)
		return vt_fail(fail, vt_kv_long(kv, "rc", 0) == -ENOTSUP ? -ENOTSUP : -EIO, "%s",
			       text);
	return rc;
}

/*
 * seen is the worker's description of the move. Each step is shorter than the time that the worker
 * waits for a keep-alive.
 */
static int connect_hosts(const struct vm *vm, const struct vt_kv *seen, struct vt_kv *hello,
			 struct link_tunnel *libvirt, struct vm_stream *stream,
			 struct vt_fail *fail)
{
	const char *id = vt_kv_get(seen, "move-id");
	if (id && vm_stream_prepare(stream, vm->domain, id, false))
		vt_kv_add(hello, "stream", "1");
	int rc = vm_role_tunnel(seen, NULL, NULL, libvirt, fail);
	if (rc != 0)
		return rc;
	rc = vm_role_keep_alive(vm->unit, fail);
	if (rc != 0)
		return rc;
	rc = greet(vm, libvirt, hello, fail);
	if (rc != 0)
		return rc;
	if (!vm_stream_is_used(stream) || !vm_role_reply_has(hello, "stream", "1")) {
		vm_stream_end(stream); /* the memory then goes through libvirt */
		return 0;
	}
	rc = vm_role_keep_alive(vm->unit, fail);
	if (rc != 0)
		return rc;
	return vm_role_tunnel(seen, NULL, NULL, &stream->tunnel, fail);
}

static bool await_reply_value(const struct vm *vm, const char *key, const char *value)
{
	struct vt_kv seen;
	for (uint64_t end_ns = vt_boottime_in_ms(ROLE_MS);; poll(NULL, 0, POLL_MS)) {
		vm_role_query(vm, &seen);
		if (vm_role_reply_has(&seen, key, value))
			return true;
		if (!vm_role_reply_has(&seen, "move", "leaves") || vt_boottime_ns() >= end_ns)
			return false;
	}
}

/*
 * The host whose QEMU continues has the role by now, unless that QEMU is paused or has written
 * nothing.
 */
static int wait_for_role(struct vm *vm, int rc, struct vt_fail *fail)
{
	struct vt_fail ignored;
	struct vt_kv reply;
	if (rc == 0 && !await_reply_value(vm, "move-left", "1"))
		return vt_fail(fail, -EIO,
			       "libvirt has migrated the VM, but the other host has not taken the "
			       "unit");
	if (rc != 0 && virDomainIsActive(vm->dom) == 1 && !vm_is_stranded(vm->dom) &&
	    worker_ask(vm->unit, "move-take", VM_WORKER_MS, &reply, &ignored) == 0)
		await_reply_value(vm, "role", "primary");
	return rc;
}

static int send_vm(struct vm_departure *d, const struct vm_live *live, struct vt_fail *fail)
{
	struct vm *vm = d->vm;
	struct vt_kv seen, hello;
	struct link_tunnel libvirt;
	struct vm_stream stream = VM_NO_STREAM;
	struct vt_fail ignored;
	build_hello(vm, live, &hello);
	if (worker_ask(vm->unit, "move-begin", VM_WORKER_MS, &seen, fail) != 0)
		return fail->code = -EIO;
	vm_role_query(vm, &seen);
	guard_doing(vm->note, "connecting to the other host");
	int rc = connect_hosts(vm, &seen, &hello, &libvirt, &stream, fail);
	if (rc == 0)
		rc = vm_migrate(vm, &libvirt, &stream, &d->migration, fail);
	link_tunnel_close(&libvirt);
	vm_stream_end(&stream);
	rc = wait_for_role(vm, rc, fail);
	worker_ask(vm->unit, "move-end", VM_WORKER_MS, &seen, &ignored);
	return rc;
}

/*
 * Cleans up after a move. Returns true if the VM runs here as before. It reconnects, because
 * libvirt may have been restarted.
 */
static bool clean_up(struct vm *vm)
{
	struct vt_fail fail = {.code = 0};
	const char *what;
	virDomainPtr dom;
	vm_role_end_stale(vm);
	if (vm->dom)
		virDomainFree(vm->dom);
	if (vm->conn)
		virConnectClose(vm->conn);
	if (vm_connect(vm, &fail) != 0)
		return false;
	vm_end_stranded(vm);
	enum vm_seen seen = vm_query_state(vm, &dom, &what, &fail);
	if (seen == VM_UNKNOWN || !vm_is_active(seen) || qemu_proc_find(vm->domain) <= 0)
		return false;
	vm_finish_live_move(vm, dom);
	vm_follow(vm, dom, FOLLOW_MS);
	return true;
}

static enum ocf_code report_departure(const struct vm_departure *d, const char *peer,
				      const struct vt_fail *fail)
{
	char pause[64] = "", how[VT_ADVICE_MAX];
	if (d->migration.pause_ms >= 0)
		snprintf(pause, sizeof pause, "; its guest was paused for %ld ms",
			 d->migration.pause_ms);
	if (fail->code == 0)
		vt_message(how, sizeof how, "moved live to %s%s", peer, pause);
	else
		vt_message(how, sizeof how,
			   "moved to %s, and is started there if its QEMU has ended: %s", peer,
			   fail->text);
	vm_log_to_both(d->vm, fail->code == 0 ? "notice" : "warning", "the VM is %s", how);
	printf(VT_MOVE_RESULT "%s\n", how);
	return OCF_SUCCESS;
}

static enum ocf_code report_failure(const struct vm_departure *d, struct vt_fail *fail, bool stays)
{
	const struct vm *vm = d->vm;
	if (vt_moving_is_cancelled(d->migration.handle)) /* no shutdown is to follow */
		vt_fail(fail, -ECANCELED, "it was cancelled");
	if (fail->code == -ENOTSUP) {
		vm_unit_log(vm, "the VM cannot move live: %s", fail->text);
		return ocf_fail(OCF_ERR_UNIMPLEMENTED, "%s", fail->text);
	}
	vm_unit_log(vm, "the live move has ended%s: %s", stays ? ", and the VM stays here" : "",
		    fail->text);
	return ocf_fail(fail->code == -ECANCELED ? OCF_ERR_PERM : OCF_ERR_GENERIC, "%s",
			fail->text);
}

/* Only this host has libvirt's reason, and the other one is to show it. */
static void notify_destination(const struct vm_departure *d, const char *peer)
{
	const struct vm_arrival_error *error = &d->migration.error;
	char text[TRIAL_REASON + 16], *output = NULL;
	struct vt_fail ignored;
	if (!error->code || vt_moving_is_cancelled(d->migration.handle))
		return;
	snprintf(text, sizeof text, "%d %s", error->code, error->reason);
	errand_ask(&(struct errand){.host = peer,
				    .what = "move-failed",
				    .unit = d->vm->unit,
				    .text = text,
				    .timeout_ms = ERRAND_MS},
		   &output, &ignored);
	free(output);
}

static enum ocf_code leave(struct vm_departure *d)
{
	struct vm *vm = d->vm;
	struct vt_fail fail = {.code = 0};
	struct vm_live live = {.obstacle = NULL};
	struct vt_kv seen;
	vm_role_query(vm, &seen);
	const char *peer = vt_kv_get(&seen, "peer") ? vt_kv_get(&seen, "peer") : "the other host";
	d->migration.to = peer;
	if (vm_role_reply_has(&seen, "move-left", "1")) {
		clean_up(vm);
		return OCF_SUCCESS;
	}
	if (check_mirror(&seen, &fail) < 0 || check_vm(vm, &live, &fail) < 0)
		return report_failure(d, &fail, false);
	if (vm_prepare_live_move(vm, vm->dom, &fail) == 0) {
		vm_unit_log(vm, "the VM is moving live to %s", peer);
		fail.code = send_vm(d, &live, &fail);
	}
	bool stays = fail.code != 0 && clean_up(vm);
	vt_moving_show(d->migration.handle, &VT_PROGRESS_NONE);
	/* The role shows a departure too, in case libvirt has lost the answer. */
	if (!stays && (fail.code == 0 || vm_role_has_left(vm)))
		return report_departure(d, peer, &fail);
	if (stays && fail.code == -EIO) /* a standby stops the other mirror, and so the move */
		vm_check_barred(vm, peer, &fail);
	enum ocf_code code = report_failure(d, &fail, stays);
	notify_destination(d, peer);
	return code;
}

enum ocf_code vm_leave(struct ocf_run *run, struct guard_note *note, void *arg)
{
	struct vm_departure *d = arg;
	d->vm->run = run;
	d->vm->note = note;
	d->migration.pause_ms = -1;
	guard_alive(note, VM_HANG_MS);
	return vm_disconnect(d->vm, leave(d));
}
