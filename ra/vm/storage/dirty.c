// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/storage/dirty.h"

#include <errno.h>

#include "vm/disks/volume.h"
#include "vm/running/dirty_layer.h"

/* percent of the time limit. In the rest, QEMU repairs the images that the guest writes to. */
#define REPAIR_SHARE 40

static void repair(const struct vm *vm, const struct vt_layer *l)
{
	char advice[VM_DIRTY_ADVICE];
	struct vt_fail fail = {.code = 0};
	uint64_t begun_ns = vt_boottime_ns();
	guard_doing(vm->note, "repairing %s", l->path);
	int rc = vm_dirty_repair(l, ocf_ms_left(vm->run, REPAIR_SHARE), &fail);
	enum vm_dirt dirt = rc == -EPERM ? VM_DIRTY_FOR_PERSON : VM_DIRTY;
	if (rc > 0)
		vm_log_to_both(vm, "notice",
			       "a crash had left %s dirty; its reference counts are repaired, in "
			       "%.1f s",
			       l->path, (double)(vt_boottime_ns() - begun_ns) / 1e9);
	else if (rc < 0)
		vm_log_to_both(vm, "warning",
			       "a crash has left %s dirty, and the VM starts without its repair: "
			       "%s; %s",
			       l->path, fail.text,
			       vm_dirty_advice(dirt, vm->unit, l->path, advice));
}

void vm_dirty_before_start(const struct vm *vm, virDomainPtr dom)
{
	if (!vm->directory[0])
		return;
	DEF_AUTO struct def_vm def = def_query(dom, VIR_DOMAIN_XML_INACTIVE);
	struct vt_walk walk = vt_layers_of(&def, vm_disks_here(vm));
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		repair(vm, l);
}

/* The next monitor tries again what has failed here. */
static void watch(void *conditions, const struct vt_layer *l, enum vm_dirt dirt)
{
	struct vt_fail ignored = {.code = 0};
	vm_dirty_guard(l, dirt, &ignored);
	if (dirt != VM_CLEAN)
		vt_condition_set(conditions, dirt == VM_DIRTY ? VT_DIRTY : VT_DIRTY_FOR_PERSON,
				 l->path);
}

void vm_dirty_watch(const struct vm *vm, struct vt_conditions *conditions)
{
	const struct vt_disks where = {.directory = vm->directory, .at = vm_files_at(vm)};
	if (vm_is_local_qemu(vm))
		vm_each_running_layer(vm->domain, where, watch, conditions);
}
