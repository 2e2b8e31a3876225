// SPDX-License-Identifier: GPL-2.0-or-later
/* The destination's side of a live migration. The unit's worker starts it, not Pacemaker. */
#include "ra/vm/move/live.h"

#include <errno.h>
#include <glib.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/marks/moving.h"
#include "base/process/spawn.h"
#include "base/text/shell.h"
#include "vm/running/connect.h"
#include "vm/running/arrival.h"
#include "vm/files/file.h"
#include "vm/definition/portable.h"
#include "vm/running/qemu_proc.h"
#include "backup/drill/end.h"
#include "protocol/ipc/ask_worker.h"
#include "cluster/pacemaker/tools.h"
#include "ra/vm/definition/settle.h"
#include "ra/vm/move/carrier.h"
#include "ra/vm/stop/shutdown.h"
#include "ra/vm/storage/tpm.h"
#include "vm/trial/record.h"
#include "vm/inventory/edits.h"

/* Time for an earlier move's agent to exit, and for the source's first message. */
#define BEGIN_MS 8000
/* If libvirt or the mount hangs for this long, the process ends, which releases the lock. */
#define HANG_S 120
#define KILL_MS 5000
#define ASK_MS 1000
#define POLL_MS 50
#define FOLLOW_S 60 /* time for Pacemaker to follow; then it is asked to probe */
/* Requests to probe, one a second. A Pacemaker that starts later probes by itself. */
#define FOLLOW_TRIES 600

struct arrival {
	struct vm *vm;
	int handle;
	struct vt_kv move, hello;
	struct vm_stream stream;
	bool prepared;
};

/* Nothing waits long for a move that is over, because the source may try again at once. */
static bool is_under_way(const void *ctx)
{
	const struct arrival *a = ctx;
	struct vt_kv now;
	vm_role_query(a->vm, &now);
	return vm_role_reply_has(&now, "move-id", vt_kv_get(&a->move, "move-id"));
}

static bool goes_on(void *ctx)
{
	const struct arrival *a = ctx;
	alarm(HANG_S);
	return is_under_way(a) && !vt_moving_is_cancelled(a->handle);
}

/* ---- before ---------------------------------------------------------------------------------- */

static int check(const struct arrival *a, const char *host, struct vt_fail *fail)
{
	char cpu[VM_CPU_TEXT];
	const char *needed = vt_kv_get(&a->hello, "cpu"), *needs = vt_kv_get(&a->hello, "needs");
	vm_host_cpu_model(cpu);
	if (!vm_role_reply_has(&a->hello, "domain", a->vm->domain) || !a->vm->config[0])
		return vt_fail(fail, -ENOTSUP, "the unit's file on %s names another domain", host);
	if (needed && strcmp(needed, cpu) != 0)
		return vt_fail(fail, -ENOTSUP,
			       "it uses its host's own kind of processor (%s), and %s has another "
			       "(%s)",
			       needed, host, cpu);
	if (qemu_proc_find(a->vm->domain) != 0)
		return vt_fail(fail, -EBUSY, "a QEMU of this VM runs on %s already", host);
	if (vm_connect(a->vm, fail) != 0)
		return vt_fail(fail, -EIO, "on %s: %s", host, VT_WORD("%s", fail->text));
	if (needs)
		return vm_arrival_check(a->vm->conn, needs, host, fail);
	return 0;
}

/* What a move makes of libvirt's definition is no person's edit, even if no save follows. */
static void note_definition(const struct vm *vm)
{
	records_note_unedited(vm->domain, records_libvirt_sum(vm->domain));
}

/* If the move fails, libvirt deletes the TPM of a domain that it did not know before. */
static int define(struct vm *vm, struct vt_fail *fail)
{
	struct vt_fail doubt;
	g_autofree char *saved = vm_read_file(vm->config, &doubt, fail);
	g_autofree char *xml = NULL;
	if (saved)
		xml = vm_portable(saved); /* the file may have been saved as libvirt printed it */
	if (xml && doubt.code != 0)
		*fail = doubt;
	else if (xml)
		vm->dom = vm_define(vm, xml, fail);
	if (!vm->dom)
		return fail->code = -EIO;
	note_definition(vm);
	if (vm_tpm_bind(vm, vm->dom) != OCF_SUCCESS)
		return vt_fail(fail, -EIO, "%s", ocf_reason());
	return 0;
}

/* Returns a connection to libvirt, or a negative errno, and sends the outcome to the source. */
static int prepare(struct arrival *a, struct link_tunnel *tunnel, struct vt_fail *fail)
{
	char host[VT_HOST_NAME_MAX + 1];
	struct vt_kv answer;
	struct vt_fail unsaid;
	vm_saved_host(host);
	int fd = check(a, host, fail);
	a->prepared = fd == 0;
	if (a->prepared) {
		drill_give_way(a->vm->domain);
		fd = define(a->vm, fail);
	}
	if (fd == 0)
		fd = vm_libvirt_socket(fail);
	vt_kv_init(&answer);
	vt_kv_add(&answer, "rc", "%d", fd < 0 ? fd : 0);
	if (fd < 0 && a->prepared)
		vt_kv_add(&answer, "text", "on %s: %s", host, fail->text);
	else if (fd < 0)
		vt_kv_add(&answer, "text", "%s", fail->text);
	else if (vm_role_reply_has(&a->hello, "stream", "1") &&
		 vm_stream_prepare(&a->stream, a->vm->domain, vt_kv_get(&a->move, "move-id"), true))
		vt_kv_add(&answer, "stream", "1");
	link_tunnel_send(tunnel, &answer, BEGIN_MS, &unsaid);
	return fd;
}

/* QEMU's stream has a process of its own, which ends with libvirt's connection. */
static void carry(struct arrival *a, struct link_tunnel *tunnel, int libvirt, struct vt_fail *fail)
{
	pid_t child = 0;
	if (vm_stream_is_used(&a->stream)) {
		if (vm_role_tunnel(&a->move, is_under_way, a, &a->stream.tunnel, fail) != 0)
			return;
		child = vt_child_fork();
		if (child == 0) {
			vm_stream_receive(&a->stream, a->vm->domain);
			_exit(0);
		}
	}
	link_tunnel_close(&a->stream.tunnel);
	link_tunnel_relay(tunnel, libvirt, goes_on, a, ASK_MS, fail);
	vm_end_child(&child);
}

static void serve(struct arrival *a, struct vt_fail *fail)
{
	struct link_tunnel tunnel;
	int fd = vm_role_tunnel(&a->move, is_under_way, a, &tunnel, fail);
	if (fd == 0)
		fd = link_tunnel_receive(&tunnel, &a->hello, BEGIN_MS, fail);
	if (fd == 0)
		fd = prepare(a, &tunnel, fail);
	if (fd >= 0) {
		carry(a, &tunnel, fd, fail);
		close(fd);
	}
	vm_stream_end(&a->stream);
	link_tunnel_close(&tunnel);
}

/* ---- after ----------------------------------------------------------------------------------- */

static bool has_arrived(struct vm *vm)
{
	return vm->dom && virDomainIsActive(vm->dom) == 1 && !vm_is_stranded(vm->dom);
}

/*
 * libvirt may still be resuming the guest. A guest that is paused, or writes nothing, may not have
 * asked for the role.
 */
static void wait_for_end(const struct arrival *a)
{
	struct vt_fail fail = {.code = 0};
	struct vt_kv reply;
	alarm(HANG_S);
	if (has_arrived(a->vm))
		worker_ask(a->vm->unit, "move-take", VM_WORKER_MS, &reply, &fail);
	while (is_under_way(a))
		poll(NULL, 0, POLL_MS);
}

/* Returns true if the VM runs here now. Otherwise it removes whatever is left of it. */
static bool conclude(struct vm *vm)
{
	struct vt_fail fail = {.code = 0};
	struct vt_kv seen;
	if (vm->dom)
		vm_end_stranded(vm);
	vm_role_query(vm, &seen);
	if (vm_role_reply_has(&seen, "role", "primary") && qemu_proc_find(vm->domain) > 0) {
		note_definition(vm);
		trial_note_success(vm->unit);
		vm_unit_log(vm,
			    "the VM is running here after a live move; it waited %ld ms for the "
			    "mirror",
			    vt_kv_long(&seen, "move-took-ms", 0));
		return true;
	}
	if (!vm->dom || virDomainIsActive(vm->dom) == 0 || virDomainDestroy(vm->dom) != 0)
		qemu_proc_kill(vm->domain, KILL_MS, &fail);
	vm_tpm_unbind(vm);
	return false;
}

/* Pacemaker's migrate_from or start settles the VM. Without them it would run unwatched. */
static void wait_for_pacemaker(const struct arrival *a)
{
	const char *rsc = vt_kv_get(&a->hello, "rsc");
	const char *const argv[] = {CRM_RESOURCE, "--refresh", "--resource", rsc, NULL};
	pid_t qemu = qemu_proc_find(a->vm->domain);
	for (int waited_s = 0;
	     rsc && vm_has_unfinished_move(a->vm) && qemu_proc_find(a->vm->domain) == qemu;
	     waited_s++) {
		alarm(HANG_S);
		if (waited_s == FOLLOW_S)
			vm_unit_log(a->vm,
				    "the cluster has not followed the move for %d s, and is asked "
				    "to look for the VM",
				    FOLLOW_S);
		if (waited_s >= FOLLOW_S && vt_run(argv, FOLLOW_S * 1000, NULL, 0) == 0)
			return;
		if (waited_s == FOLLOW_S + FOLLOW_TRIES) {
			vm_unit_log(a->vm,
				    "the cluster does not answer; if it runs and does not know "
				    "that the VM is here, run `pcs resource refresh %s`",
				    rsc);
			return;
		}
		sleep(1);
	}
}

void vm_receive(struct vm *vm)
{
	struct arrival a = {.vm = vm, .stream = VM_NO_STREAM};
	struct vt_fail fail = {.code = 0};
	alarm(HANG_S);
	vm_role_query(vm, &a.move);
	if (!vm_role_reply_has(&a.move, "move", "arrives") || !vt_kv_get(&a.move, "move-id"))
		return;
	a.handle = vm_role_lock_move(vm, -1, BEGIN_MS, BEGIN_MS, &fail);
	if (a.handle >= 0)
		serve(&a, &fail);
	if (!a.prepared) {
		vm_unit_log(vm, "the VM cannot move here live: %s", fail.text);
		vm_disconnect(vm, OCF_SUCCESS);
		return;
	}
	wait_for_end(&a);
	bool here = conclude(vm);
	vm_disconnect(vm, OCF_SUCCESS);
	close(a.handle);
	if (here)
		wait_for_pacemaker(&a);
}
