// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/running/dirty_layer.h"

#include <errno.h>
#include <glib.h>

#include "vm/running/live.h"
#include "vm/running/qemu_proc.h"

static bool status_is_still(const char *domain, const char *status)
{
	g_autofree char *now = vm_status_read(domain);
	return now && strcmp(now, status) == 0;
}

/*
 * libvirt records a job in the status before QEMU begins it, and until QEMU has let go of the
 * image. So no job has marked an image if the status was without one before and after its header
 * was read. But after a cancelled commit QEMU may keep the image open for writing, and its counts
 * in memory.
 */
void vm_each_running_layer(const char *domain, struct vt_disks where,
			   void (*visit)(void *ctx, const struct vt_layer *layer,
					 enum vm_dirt dirt),
			   void *ctx)
{
	g_autofree char *status = vm_status_read(domain);
	if (!status)
		return;
	DEF_AUTO struct def_vm def = def_read_wrapped(status);
	struct vt_walk walk = vt_layers_of(&def, where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));) {
		bool marked = l->qcow2 && l->head.dirty;
		bool in_use =
		    marked && (def.block_job_runs || qemu_proc_writes_to(domain, l->path) ||
			       !status_is_still(domain, status));
		visit(ctx, l, vm_dirt_of(l, in_use));
	}
}

struct refusal {
	const char *unit;
	struct vt_fail *fail;
	int rc;
};

static void refuse_dirty(void *ctx, const struct vt_layer *l, enum vm_dirt dirt)
{
	char advice[VM_DIRTY_ADVICE];
	struct refusal *r = ctx;
	if (dirt != VM_CLEAN && r->rc == 0)
		r->rc = vt_fail(r->fail, -ENOTSUP, "a crash has left an image of disk %s dirty; %s",
				l->target, vm_dirty_advice(dirt, r->unit, l->path, advice));
}

int vm_check_no_dirty_layer(const char *unit, const char *domain, struct vt_disks where,
			    struct vt_fail *fail)
{
	struct refusal r = {.unit = unit, .fail = fail};
	vm_each_running_layer(domain, where, refuse_dirty, &r);
	return r.rc;
}
