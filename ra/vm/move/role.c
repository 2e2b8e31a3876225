// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/move/role.h"

#include <errno.h>
#include <poll.h>
#include <string.h>

#include "base/marks/moving.h"
#include "base/paths.h"
#include "base/marks/stopping.h"
#include "vm/running/qemu_proc.h"
#include "protocol/ipc/ask_worker.h"
#include "protocol/ipc/client.h"

#define TUNNEL_MS 10000
#define KILL_MS 5000
#define AGAIN_MS 100

void vm_role_query(const struct vm *vm, struct vt_kv *seen)
{
	struct vt_fail fail = {.code = 0};
	if (!vm->unit || worker_ask(vm->unit, "monitor", VM_WORKER_MS, seen, &fail) != 0)
		vt_kv_init(seen);
}

int vm_role_keep_alive(const char *unit, struct vt_fail *fail)
{
	struct vt_kv reply;
	return worker_ask(unit, "move-on", VM_WORKER_MS, &reply, fail);
}

static const char *word(const struct vt_kv *seen, const char *key)
{
	const char *value = vt_kv_get(seen, key);
	return value ? value : "";
}

bool vm_role_reply_has(const struct vt_kv *seen, const char *key, const char *value)
{
	return strcmp(word(seen, key), value) == 0;
}

bool vm_role_has_left(const struct vm *vm)
{
	struct vt_kv seen;
	vm_role_query(vm, &seen);
	return vm_role_reply_has(&seen, "move-left", "1");
}

int vm_role_tunnel(const struct vt_kv *seen, bool (*is_wanted)(const void *ctx), const void *ctx,
		   struct link_tunnel *tunnel, struct vt_fail *fail)
{
	const struct link_tunnel_config config = {
	    .authkey = VT_AUTHKEY,
	    .id = word(seen, "move-id"),
	    .self = word(seen, "move-self"),
	    .peer = word(seen, "move-peer"),
	    .others = word(seen, "move-others"),
	    .port = (uint16_t)vt_kv_long(seen, "move-port", 0),
	    .listens = vm_role_reply_has(seen, "move-listens", "1"),
	    .is_wanted = is_wanted,
	    .ctx = ctx,
	};
	return link_tunnel_open(tunnel, &config, TUNNEL_MS, fail);
}

static int ask_vmtwind(const struct vm *vm, const char *cmd, bool take, int limit_ms,
		       struct vt_fail *fail)
{
	struct vt_kv request, reply;
	vt_kv_init(&request);
	vt_kv_add(&request, "cmd", "%s", cmd);
	vt_kv_add(&request, "unit", "%s", vm->unit);
	vt_kv_add(&request, "take", "%d", take);
	vt_kv_add(&request, "timeout_ms", "%d", limit_ms);
	int rc = vt_ctl_call(&request, &reply, limit_ms, fail);
	if (rc != 0)
		return rc;
	rc = (int)vt_kv_long(&reply, "rc", -EBADMSG);
	if (rc != 0)
		vt_fail(fail, rc, "%s", word(&reply, "text"));
	return rc;
}

int vm_role_take(const struct vm *vm, bool expected, int limit_ms, struct vt_fail *fail)
{
	struct vt_kv seen;
	uint64_t end_ns = vt_boottime_in_ms(limit_ms);
	for (;; poll(NULL, 0, AGAIN_MS)) {
		vm_role_query(vm, &seen);
		if (vm_role_reply_has(&seen, "role", "primary"))
			return 0;
		int rc = ask_vmtwind(vm, "promote", !expected, vt_ms_until(end_ns), fail);
		bool may_change = rc == -EAGAIN || rc == -ECONNREFUSED;
		if (!may_change || vt_ms_until(end_ns) < 10 * AGAIN_MS)
			return rc;
	}
}

void vm_role_end_stale(const struct vm *vm)
{
	struct vt_fail fail = {.code = 0};
	struct vt_kv seen;
	vm_role_query(vm, &seen);
	if (vm_role_reply_has(&seen, "role", "secondary") &&
	    vm_role_reply_has(&seen, "move", "none") && qemu_proc_find(vm->domain) > 0 &&
	    qemu_proc_kill(vm->domain, KILL_MS, &fail) == 0)
		vm_unit_log(vm, "a QEMU that the move has left on this host is ended");
}

int vm_role_give(const struct vm *vm, int limit_ms, struct vt_fail *fail)
{
	struct vt_kv reply;
	int rc = worker_ask(vm->unit, "demote", limit_ms, &reply, fail);
	if (rc == -ECONNREFUSED) /* the worker is gone, or still starting */
		rc = ask_vmtwind(vm, "demote", false, limit_ms, fail);
	return rc == -ENOENT || rc == -ECONNREFUSED ? 0 : rc;
}

int vm_role_lock_move(const struct vm *vm, int waits, int cancel_after_ms, int limit_ms,
		      struct vt_fail *fail)
{
	uint64_t cancel_ns = vt_boottime_in_ms(cancel_after_ms),
		 end_ns = vt_boottime_in_ms(limit_ms);
	int handle;
	while ((handle = vt_moving_begin(vm->unit)) == -EBUSY && vt_boottime_ns() < end_ns) {
		char why[VT_EXPEDITE_TEXT];
		if (vt_boottime_ns() >= cancel_ns || vt_agent_is_expedited(waits, why))
			vt_moving_cancel(vm->unit);
		poll(NULL, 0, AGAIN_MS);
	}
	if (handle < 0)
		vt_fail(fail, handle, "%s",
			handle == -EBUSY ? "another move of it is under way" : strerror(-handle));
	return handle;
}
