// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Ends the unit's domain when this host may no longer run it (S6). The worker starts the helper
 * itself, because the lease also expires on a host whose vmtwind is dead or hangs.
 */
#include "mirror/worker/worker.h"

#include <stdio.h>
#include <string.h>
#include <sys/wait.h>

#include "base/process/spawn.h"

enum { LIBVIRT_MS = 2000, LEASE_PART = 15 };

unsigned worker_libvirt_ms(const struct worker *w)
{
	uint32_t lease_ms = w->conf.lease_ms;
	if (w->core.d.lease_ms && w->core.d.lease_ms < lease_ms)
		lease_ms = w->core.d.lease_ms;
	unsigned share_ms = lease_ms / LEASE_PART;
	return share_ms < LIBVIRT_MS ? share_ms : LIBVIRT_MS;
}

void worker_vm_down_reap(struct worker *w)
{
	if (w->vm_down_pid && waitpid(w->vm_down_pid, NULL, WNOHANG) != 0)
		w->vm_down_pid = 0;
}

void worker_vm_down(struct worker *w)
{
	char limit[16];
	uint64_t now = vt_boottime_ns();
	bool paused = worker_vm_pause_end(w);
	/*
	 * The request is repeated for each new master. Do not start a helper while the last one may
	 * still be working.
	 */
	if (!paused && w->vm_down_ns &&
	    now - w->vm_down_ns < WORKER_VM_DOWN_AGAIN_MS * VT_NS_PER_MS)
		return;
	w->vm_down_ns = now;
	snprintf(limit, sizeof limit, "%u", paused ? 0 : worker_libvirt_ms(w));
	const char *argv[] = {w->vmdown_path, w->conf.name, w->conf.domain, limit, NULL};
	vt_log(VT_WARN, w->conf.name, "ending domain %s: this host may not go on with its copy",
	       w->conf.domain);
	pid_t pid = vt_spawn(argv, -1, VT_SPAWN_DETACHED);
	w->vm_down_pid = pid > 0 ? pid : 0;
	if (pid < 0)
		vt_log(VT_ERR, w->conf.name,
		       "%s can't be started (%s): domain %s still runs, with an error for each "
		       "write",
		       w->vmdown_path, strerror(-pid), w->conf.domain);
}
