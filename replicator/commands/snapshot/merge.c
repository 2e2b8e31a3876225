// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Deletes the snapshot of a running VM: QEMU commits each overlay into the image below it, and then
 * switches to that image. Until the switch the overlay has all writes, so the VM survives an
 * interruption at any point.
 */
#include <errno.h>
#include <libvirt/virterror.h>

#include "base/report/unit_log.h"
#include "base/unit_paths.h"
#include "commands/job/gate.h"
#include "commands/job/room.h"
#include "commands/snapshot/snapshot.h"
#include "vm/disks/dependents.h"
#include "vm/disks/dirty.h"
#include "vm/disks/disks.h"
#include "vm/running/qemu_proc.h"
#include "vm/running/quiesce.h"
#include "vm/unit/apparmor.h"
#include "vm/running/domain.h"

struct merge {
	char target[64], base[VT_PATH_MAX]; /* the target is "" if no disk is left */
};

/* ---- what prevents it ------------------------------------------------------------------------ */

/* A commit that an interrupted run began has marked its base itself, even if it was cancelled. */
static enum exit_code check_clean(const struct disks *d, const char *base)
{
	char advice[VM_DIRTY_ADVICE];
	struct vt_walk walk = disks_walk(d, &d->live);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));) {
		if (strcmp(l->path, base) != 0)
			continue;
		enum vm_dirt dirt = vm_dirt_of(l, qemu_proc_writes_to(d->job.conf.domain, base));
		if (dirt != VM_CLEAN)
			return job_fail(&d->job,
					"a crash has left %s dirty, so a merge would destroy data; "
					"%s",
					base,
					vm_dirty_advice(dirt, d->job.conf.name, base, advice));
	}
	return EX_DONE;
}

static enum exit_code check_disk(const struct disks *d, const struct inventory_disk *disk)
{
	struct vt_fail fail = {};
	if (!disk->top->made_for)
		return job_fail(&d->job,
				"another program has put an overlay on disk %s since the snapshot; "
				"wait until it has merged that again. If it will not, run `%s` on "
				"%s",
				disk->target,
				VT_SHELL("virsh", "blockcommit", VM_DOMAIN(d->dom), disk->target,
					 "--active", "--shallow", "--pivot"),
				d->job.self);
	const char *base = disk->top->below->path;
	if (disk->job[0] && strcmp(disk->job, base) != 0)
		return job_fail(&d->job, "a block job is copying disk %s; wait for its end",
				disk->target);
	if (vm_check_no_dependent(d->job.conn, &d->job.conf, base, &fail) < 0)
		return job_fail(&d->job, "%s, which this would change", fail.text);
	return check_clean(d, base);
}

static bool has_overlay(const struct inventory_disk *disk)
{
	const struct inventory_layer *layer = disk->top;
	while (layer && !layer->made_for)
		layer = layer->below;
	return disk->attached && layer;
}

static enum exit_code check_vm(struct disks *d)
{
	struct vt_fail fail = {};
	uint64_t bytes = 0;
	RECORDS_AUTO struct records *r = snapshot_look(d, &fail);
	if (!r)
		return job_fail(&d->job, "%s", fail.text);
	if (!snapshot_disk_to_merge(r))
		return EX_DONE;
	if (snapshot_check_no_libvirt_snapshots(&d->job, &d->job.conf, d->job.conf.directory) !=
	    EX_DONE)
		return EX_FAILED;
	for (const struct inventory_disk *disk = r->inventory->disks; disk; disk = disk->next) {
		if (!has_overlay(disk))
			continue;
		if (check_disk(d, disk) != EX_DONE)
			return EX_FAILED;
		bytes += snapshot_growth_of_base(r, disk);
	}
	records_free(&r); /* the agent must not wait for the other host's answer */
	return room_check(&d->job,
			  &(struct room_need){&d->job.conf, "merging the snapshot", bytes, bytes});
}

/* ---- one disk -------------------------------------------------------------------------------- */

/*
 * When libvirt switches images, it updates the persistent definition only if that definition names
 * the base too. After a takeover it may not name the base.
 */
static enum exit_code define_base(struct disks *d, const struct records *r,
				  const struct inventory_disk *disk)
{
	const struct inventory_want *want = records_wants(r, &d->defined);
	while (want && strcmp(want->path, disk->top->path) != 0)
		want = want->next;
	const struct def_disk *defined = want ? def_disk(&d->defined, want->target) : NULL;
	if (!defined || defined->image.below)
		return EX_DONE;
	vm_disks_set_base(defined->image.node, disk->top->below->path, disk->top->below->format);
	return disks_define(d);
}

static int write_records(const struct disks *d, struct records *r, struct vt_fail *fail)
{
	g_autofree char *xml = virDomainGetXMLDesc(d->dom, SNAPSHOT_DEFINITION_FLAGS);
	int rc = -EIO;
	if (xml)
		rc = records_write(r, xml, xml);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write the VM's records in %s: %s",
			       d->job.conf.directory, strerror(-rc));
	return 0;
}

/* The inventory must know of the job before that writes to the base. */
static int begin_commit(const struct disks *d, struct records *r, struct inventory_disk *disk,
			struct vt_fail *fail)
{
	const unsigned flags = VIR_DOMAIN_BLOCK_COMMIT_ACTIVE | VIR_DOMAIN_BLOCK_COMMIT_SHALLOW;
	bool is_begun = disk->job[0] != '\0';
	inventory_begin_merge(disk);
	if (write_records(d, r, fail) < 0)
		return fail->code;
	if (is_begun)
		return 0;
	if (apparmor_drop_denial(APPARMOR_DIR, d->live.uuid, disk->job, fail) < 0 ||
	    apparmor_keep_taps(APPARMOR_DIR, d->live.uuid, qemu_proc_find(d->live.name), fail) < 0)
		return fail->code;
	if (virDomainBlockCommit(d->dom, disk->target, NULL, NULL, 0, flags) < 0)
		return vt_fail(fail, -EIO, "libvirt does not merge disk %s: %s", disk->target,
			       virGetLastErrorMessage());
	return 0;
}

/* Deletes the overlays that are merged, because the next disk may need the room, and begins that.
 */
static enum exit_code begin_next_disk(struct disks *d, struct merge *m)
{
	struct vt_fail fail = {};
	RECORDS_AUTO struct records *r = snapshot_look(d, &fail);
	if (!r || snapshot_save(d, r, &fail) < 0 ||
	    snapshot_remove_overlays(r, records_wants(r, &d->defined), &fail) < 0)
		return job_fail(&d->job, "%s", fail.text);
	struct inventory_disk *disk = snapshot_disk_to_merge(r);
	m->target[0] = '\0';
	if (!disk)
		return EX_DONE;
	if (check_disk(d, disk) != EX_DONE || define_base(d, r, disk) != EX_DONE)
		return EX_FAILED;
	g_strlcpy(m->target, disk->target, sizeof m->target);
	g_strlcpy(m->base, disk->top->below->path, sizeof m->base);
	job_print(&d->job, "merging the writes to disk %s into %s, while the VM runs", m->target,
		  m->base);
	if (begin_commit(d, r, disk, &fail) < 0)
		return job_fail(&d->job, "%s", fail.text);
	return EX_DONE;
}

static int pivot(struct disks *d, void *ctx, struct vt_fail *fail)
{
	const struct merge *m = ctx;
	if (virDomainBlockJobAbort(d->dom, m->target, VIR_DOMAIN_BLOCK_JOB_ABORT_PIVOT) < 0)
		return vt_fail(fail, -EIO, "libvirt does not switch disk %s back to %s: %s",
			       m->target, m->base, virGetLastErrorMessage());
	return 0;
}

static int finish_commit(struct disks *d, struct merge *m, struct vt_fail *fail)
{
	const struct copy_disk copy = {.dom = d->dom, .target = m->target, .to = m->base};
	if (copy_disk_await(&d->job, &copy, fail) < 0)
		return fail->code;
	RECORDS_AUTO struct records *r = snapshot_look(d, fail);
	if (!r)
		return fail->code;
	struct inventory_disk *disk = inventory_disk_at(r->inventory, m->target);
	if (!disk || strcmp(disk->job, m->base) != 0)
		return vt_fail(fail, -ECANCELED, "the merge of disk %s was cancelled", m->target);
	disk->own_job = true;
	if (write_records(d, r, fail) < 0)
		return fail->code;
	return snapshot_switch_images(d, r, pivot, m, fail);
}

static enum exit_code merge_disks(struct disks *d)
{
	struct vt_fail fail = {};
	struct merge m = {.target = ""};
	while (begin_next_disk(d, &m) == EX_DONE) {
		if (!m.target[0])
			return EX_DONE;
		if (finish_commit(d, &m, &fail) < 0) {
			/* A job that stayed would prevent live moves. */
			virDomainBlockJobAbort(d->dom, m.target, 0);
			return job_fail(&d->job, "%s", fail.text);
		}
	}
	return EX_FAILED;
}

/* ---- the whole ------------------------------------------------------------------------------- */

static void print_kept(const struct disks *d)
{
	RECORDS_AUTO struct records *r =
	    records_of_unit(&d->job.conf, d->job.conf.directory, d->job.conn);
	for (const struct inventory_disk *disk = r->inventory->disks; disk; disk = disk->next)
		if (!disk->attached && disk->top->made_for &&
		    images_get(r->images, disk->top->path))
			job_print(&d->job,
				  "%s is kept, because it has the newest data of a disk that the "
				  "VM "
				  "no longer has. It needs its base",
				  disk->top->path);
	for (const struct inventory_former *f = r->inventory->formers; f; f = f->next)
		if (f->made_for && images_get(r->images, f->path))
			job_print(&d->job,
				  "%s is kept, because vmtwin has not merged it, or something "
				  "still "
				  "needs it. Delete it when you are sure that nothing does",
				  f->path);
}

enum exit_code snapshot_merge(struct disks *d, enum vt_job_phase phase)
{
	struct vt_fail fail = {};
	if (check_vm(d) != EX_DONE || job_phase(&d->job, phase) != EX_DONE)
		return EX_FAILED;
	if (snapshot_give_up_folder(d->job.conf.directory, &fail) < 0)
		return job_fail(&d->job, "%s", fail.text);
	if (merge_disks(d) != EX_DONE)
		return EX_FAILED;
	vm_quiesce_clean_up(d->job.conf.name, d->dom); /* after a run that was killed */
	print_kept(d);
	if (snapshot_remove_folder(d->job.conf.directory, &fail) < 0)
		return job_fail(&d->job, "%s", fail.text);
	return EX_DONE;
}

enum exit_code snapshot_delete(struct disks *d)
{
	const struct vt_snapshot snapshot = snapshot_of(&d->job.conf, d->job.conf.directory);
	d->job.awaits_status = true;
	if (!vt_snapshot_exists(&snapshot) && !job_resumed_phase(&d->job)) {
		job_print(&d->job, "has no snapshot");
		return EX_DONE;
	}
	/* A host with release 0.5.0 may have finished the deletion, and made another snapshot. */
	if (gate_is_automatic() && snapshot.time && snapshot.time != d->job.earlier.snapshot)
		return EX_DONE;
	d->job.record.snapshot = snapshot.time;
	if (snapshot_merge(d, VT_MERGE_MERGING) != EX_DONE)
		return EX_FAILED;
	vt_unit_log_add_unless_repeated(VT_UNIT_LOG(d->job.conf.name), "the snapshot is deleted");
	job_print(&d->job, "the snapshot is deleted, and the VM keeps its present state");
	return EX_DONE;
}
