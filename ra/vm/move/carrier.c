// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/move/carrier.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/process/child.h"
#include "base/os/clock.h"
#include "base/paths.h"
#include "protocol/ipc/ask_worker.h"
#include "ra/vm/move/locks.h"
#include "ra/vm/move/role.h"

#define SEND_MS 10000

void vm_end_child(pid_t *pid)
{
	if (*pid > 0 && kill(*pid, SIGKILL) == 0)
		waitpid(*pid, NULL, 0);
	*pid = 0;
}

struct carrier {
	const char *unit;
	struct vm_locks locks;
	bool parked;
	uint64_t alive_ns; /* when the next keep-alive is due at the worker */
};

/*
 * The process that supervises the migration sends keep-alives too. But it waits for libvirt, and
 * libvirt waits for a QEMU that may be busy with a large guest's memory for longer than the worker
 * waits.
 */
static void keep_alive(struct carrier *c)
{
	struct vt_fail ignored;
	if (vt_boottime_ns() < c->alive_ns)
		return;
	vm_role_keep_alive(c->unit, &ignored);
	c->alive_ns = vt_boottime_in_ms(VM_ALIVE_MS);
}

/*
 * The other host needs the role when it has QEMU's last bytes, or a message of libvirt that follows
 * them. So the worker is notified that QEMU has finished before either is relayed. If QEMU's locks
 * are still gone afterwards, nothing was written in between.
 */
static bool goes_on(void *ctx)
{
	struct carrier *c = ctx;
	struct vt_fail fail = {.code = 0};
	struct vt_kv reply;
	keep_alive(c);
	if (c->parked || !vm_locks_are_gone(&c->locks))
		return true;
	c->parked = true;
	return worker_ask(c->unit, "move-park", VM_WORKER_MS, &reply, &fail) == 0 &&
	       vm_locks_are_gone(&c->locks);
}

/*
 * Relays one connection, and exits. libvirt notices and reports the end of a carrier. For QEMU's
 * stream (of_qemu), the other host waits for a first message.
 */
static void carry(const struct vm *vm, struct link_tunnel *tunnel, int listener, bool of_qemu)
{
	struct vt_fail fail;
	struct vt_kv begun;
	struct carrier c = {.unit = vm->unit, .alive_ns = of_qemu ? UINT64_MAX : 0};
	vm_locks_find(vm, &c.locks);
	int fd = accept4(listener, NULL, NULL, SOCK_CLOEXEC);
	close(listener);
	vt_kv_init(&begun);
	vt_kv_add(&begun, "stream", "1");
	if (fd >= 0 && (!of_qemu || link_tunnel_send(tunnel, &begun, SEND_MS, &fail) == 0))
		link_tunnel_relay(tunnel, fd, goes_on, &c, 0, &fail);
	_exit(0);
}

/*
 * Forks a carrier. other is a tunnel that the child must close, or NULL if the child carries QEMU's
 * stream.
 */
static int begin(pid_t *pid, const struct vm *vm, const struct sockaddr_un *at,
		 struct link_tunnel *tunnel, struct link_tunnel *other, struct vt_fail *fail)
{
	int rc = 0, listener = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	unlink(at->sun_path);
	if (listener < 0 || bind(listener, (const struct sockaddr *)at, sizeof *at) < 0 ||
	    listen(listener, 1) < 0) {
		rc = vt_fail(fail, -EIO, "can't listen at %s: %s", at->sun_path, strerror(errno));
	} else {
		*pid = vt_child_fork();
		if (*pid < 0)
			rc = vt_fail(fail, -EIO, "can't start a process: %s", strerror(errno));
		if (*pid == 0) {
			if (other)
				link_tunnel_close(other);
			carry(vm, tunnel, listener, !other);
		}
	}
	close(listener);
	link_tunnel_close(tunnel);
	return rc;
}

int vm_carriers_begin(struct vm_carriers *c, const struct vm *vm, struct link_tunnel *libvirt,
		      struct vm_stream *stream, struct vt_fail *fail)
{
	*c = (struct vm_carriers){.libvirt_at.sun_family = AF_UNIX};
	snprintf(c->libvirt_at.sun_path, sizeof c->libvirt_at.sun_path, VT_RUN_DIR "/%s.tunnel",
		 vm->unit);
	int rc = begin(&c->libvirt, vm, &c->libvirt_at, libvirt, &stream->tunnel, fail);
	if (rc == 0 && vm_stream_is_used(stream))
		rc = begin(&c->qemu, vm, &stream->at, &stream->tunnel, NULL, fail);
	return rc;
}

void vm_carriers_end(struct vm_carriers *c)
{
	vm_end_child(&c->qemu);
	vm_end_child(&c->libvirt);
	unlink(c->libvirt_at.sun_path);
}
