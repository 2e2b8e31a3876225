// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/site/ready/tend.h"

#include <unistd.h>

#include "base/report/moving.h"
#include "base/text/shell.h"
#include "protocol/ipc/ask_worker.h"
#include "vm/disks/volume.h"
#include "vm/running/dirty_layer.h"
#include "vm/running/qemu_proc.h"
#include "vm/running/tending.h"

#define WORKER_MS 500

/* The unit's directory is entered only if its worker has just answered that it would not wait. */
static bool is_writable_here(const struct vt_unitconf *unit)
{
	struct vt_kv reply;
	struct vt_fail ignored = {.code = 0};
	if (vt_moving_is_locked(unit->name, NULL) ||
	    worker_ask(unit->name, "monitor", WORKER_MS, &reply, &ignored) != 0)
		return false;
	const char *role = vt_kv_get(&reply, "role");
	return role && strcmp(role, "primary") == 0 && vt_kv_long(&reply, "failed", 1) == 0 &&
	       vt_kv_long(&reply, "stalled", 0) == 0 && vt_kv_long(&reply, "paused", 0) == 0;
}

static void seal(void *unit, const struct vt_layer *layer, enum vm_dirt dirt)
{
	struct vt_fail ignored = {.code = 0};
	if (vm_dirty_needs_guard(layer, dirt) && is_writable_here(unit))
		vm_dirty_guard(layer, dirt, &ignored);
}

static void seal_defined(virConnectPtr conn, const struct vt_unitconf *unit, struct vt_disks where)
{
	virDomainPtr dom = virDomainLookupByName(conn, unit->domain);
	if (!dom)
		return;
	DEF_AUTO struct def_vm def = def_query(dom, VIR_DOMAIN_XML_INACTIVE);
	virDomainFree(dom);
	struct vt_walk walk = vt_layers_of(&def, where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		seal((void *)unit, l, vm_dirt_of(l, false));
}

void ready_tend(virConnectPtr conn, const struct vt_unitconf *unit)
{
	const struct vt_disks where =
	    vt_disks_with_volumes(conn, unit->directory, VT_WORD("%s/data", unit->store));
	int lock = vm_tending_lock(unit->name, 0);
	if (lock < 0)
		return;
	if (qemu_proc_find(unit->domain) == 0)
		seal_defined(conn, unit, where);
	else
		vm_each_running_layer(unit->domain, where, seal, (void *)unit);
	close(lock);
}
