// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Deletes the snapshot of a running VM: QEMU commits each overlay into the image below it, and then
 * switches to that image. Until the switch the overlay has all writes, so the VM survives an
 * interruption at any point.
 */
#include <errno.h>
#include <libvirt/virterror.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/dir.h"
#include "base/report/unit_log.h"
#include "base/unit_paths.h"
#include "commands/job/room.h"
#include "commands/snapshot/snapshot.h"
#include "vm/disks/dependents.h"
#include "vm/disks/dirty.h"
#include "vm/disks/disks.h"
#include "vm/running/quiesce.h"
#include "vm/running/qemu_proc.h"
#include "vm/unit/apparmor.h"
#include "vm/unit/dirs.h"

#define TABLES_SHARE 1000 /* a qcow2 image needs less than one part in so many for its tables */

struct merge {
	char target[64];
	char overlay[VT_PATH_MAX], base[VT_PATH_MAX];
	bool begun; /* an interrupted run began the commit, and QEMU still works on it */
};

static const struct def_disk *disk_on_overlay(const struct def_vm *def)
{
	const struct def_disk *disk = def->disks;
	while (disk && !snapshot_is_overlay(disk->image.file))
		disk = disk->next;
	return disk;
}

/* Returns true if the guest writes to this image, and to no overlay on it. */
static bool is_top_image(const struct disks *d, const char *path)
{
	struct vt_walk walk = disks_walk(d, &d->live);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (vt_layer_is_top(l) && l->disk->lasting && strcmp(l->path, path) == 0)
			return true;
	return false;
}

bool snapshot_has_traces(const struct disks *d)
{
	return disk_on_overlay(&d->live) ||
	       dir_kind(VT_WORD("%s/" SNAPSHOT_DIR, d->conf.directory)) > DIR_ABSENT ||
	       dir_kind(VT_WORD("%s/" SNAPSHOT_UNFINISHED_DIR, d->conf.directory)) > DIR_ABSENT;
}

/* ---- what prevents it ------------------------------------------------------------------------ */

static enum exit_code check_overlay(const struct disks *d, const struct vt_layer *l)
{
	char base[VT_PATH_MAX];
	struct vt_fail fail = {0};
	if (l->depth > 0)
		return job_fail(&d->job,
				"another program has put an overlay on disk %s since the snapshot; "
				"wait until it has merged that again",
				l->target);
	if (l->disk->mirror_is_copy)
		return job_fail(&d->job, "a block job is copying disk %s; wait for its end",
				l->target);
	if (l->place != VT_IN_UNIT || !snapshot_base_of(l->path, base))
		return job_fail(&d->job, "%s is not in the unit, or cannot be read", l->path);
	if (vm_check_no_dependent(d->conn, &d->conf, base, &fail) < 0)
		return job_fail(&d->job, "%s, which this would change", fail.text);
	return EX_DONE;
}

/* In the worst case, everything written since the snapshot fills holes of the base. */
static uint64_t growth_of_base(const struct vt_layer *overlay)
{
	char base[VT_PATH_MAX];
	struct stat top, below;
	uint64_t disk_bytes;
	if (stat(overlay->path, &top) != 0)
		return 0;
	uint64_t written = (uint64_t)top.st_blocks * 512;
	if (!snapshot_base_of(overlay->path, base) || stat(base, &below) != 0 ||
	    vt_image_disk_bytes(overlay->path, "qcow2", &disk_bytes) < 0)
		return written;
	uint64_t full = disk_bytes + disk_bytes / TABLES_SHARE;
	uint64_t allocated = MIN(full, (uint64_t)below.st_blocks * 512);
	return MIN(written, full - allocated);
}

/* Returns true for an image into which an overlay is to be merged. */
static bool is_below_overlay(const struct vt_layer *l)
{
	return l->depth == 1 && snapshot_is_overlay(l->disk->image.file);
}

/* A commit that an interrupted run began has marked its base itself, even if it was cancelled. */
static enum exit_code check_base(const struct disks *d, const struct vt_layer *base)
{
	char advice[VM_DIRTY_ADVICE];
	enum vm_dirt dirt = vm_dirt_of(base, qemu_proc_writes_to(d->conf.domain, base->path));
	if (dirt == VM_CLEAN)
		return EX_DONE;
	return job_fail(&d->job, "a crash has left %s dirty, so a merge would destroy data; %s",
			base->path, vm_dirty_advice(dirt, d->conf.name, base->path, advice));
}

static enum exit_code check_vm(struct disks *d)
{
	uint64_t bytes = 0;
	struct vt_walk walk = disks_walk(d, &d->live);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));) {
		if (is_below_overlay(l) && check_base(d, l) != EX_DONE)
			return EX_FAILED;
		if (!snapshot_is_overlay(l->path))
			continue;
		if (snapshot_check_no_libvirt_snapshots(&d->job, &d->conf, d->conf.directory) !=
			EX_DONE ||
		    check_overlay(d, l) != EX_DONE)
			return EX_FAILED;
		bytes += growth_of_base(l);
	}
	if (!disk_on_overlay(&d->live))
		return EX_DONE;
	return room_check(&d->job,
			  &(struct room_need){&d->conf, "merging the snapshot", bytes, bytes});
}

/* ---- one disk -------------------------------------------------------------------------------- */

/*
 * When libvirt switches images, it updates the persistent definition only if that definition names
 * the base too. After a revert or a takeover it does not name the base.
 */
static enum exit_code define_base(struct disks *d, const struct def_disk *live, const char *base)
{
	const struct def_disk *disk = def_disk(&d->defined, live->target);
	const struct def_image *below = live->image.below;
	if (!disk || strcmp(disk->image.file, live->image.file) != 0)
		return EX_DONE;
	if (!below || !below->format[0] || !below->file[0])
		return job_fail(&d->job, "the VM does not run with %s below disk %s", base,
				live->target);
	vm_disks_set_base(disk->image.node, below->file, below->format);
	return disks_define(d);
}

/* A person may have changed the definition since define_base(). */
static enum exit_code correct_definition(struct disks *d)
{
	bool changed = false;
	if (disks_refresh(d) != EX_DONE)
		return EX_FAILED;
	for (const struct def_disk *disk = d->defined.disks; disk; disk = disk->next) {
		const struct def_disk *live = def_disk(&d->live, disk->target);
		if (!snapshot_is_overlay(disk->image.file) || !live || !live->image.file[0] ||
		    snapshot_is_overlay(live->image.file))
			continue;
		vm_disks_set_image(disk->image.node, live->image.file, live->image.format);
		changed = true;
	}
	if (!changed)
		return EX_DONE;
	if (disks_define(d) != EX_DONE)
		return EX_FAILED;
	return disks_refresh(d);
}

static int pivot(struct disks *d, void *ctx, struct vt_fail *fail)
{
	const struct merge *m = ctx;
	if (virDomainBlockJobAbort(d->dom, m->target, VIR_DOMAIN_BLOCK_JOB_ABORT_PIVOT) < 0)
		return vt_fail(fail, -EIO, "libvirt does not switch disk %s back to %s: %s",
			       m->target, m->base, virGetLastErrorMessage());
	if (correct_definition(d) != EX_DONE)
		return vt_fail(fail, -EIO, "the definition still names the overlay of disk %s",
			       m->target);
	return 0;
}

static int begin_commit(const struct disks *d, const struct merge *m, struct vt_fail *fail)
{
	const unsigned flags = VIR_DOMAIN_BLOCK_COMMIT_ACTIVE | VIR_DOMAIN_BLOCK_COMMIT_SHALLOW;
	if (apparmor_drop_denial(APPARMOR_DIR, d->live.uuid, m->base, fail) < 0 ||
	    apparmor_keep_taps(APPARMOR_DIR, d->live.uuid, qemu_proc_find(d->live.name), fail) < 0)
		return fail->code;
	if (virDomainBlockCommit(d->dom, m->target, NULL, NULL, 0, flags) < 0)
		return vt_fail(fail, -EIO, "libvirt does not merge disk %s: %s", m->target,
			       virGetLastErrorMessage());
	return 0;
}

static enum exit_code merge_disk(struct disks *d, const struct def_disk *disk)
{
	struct vt_fail fail = {0};
	struct merge m = {.begun = disk->mirror.node != NULL};
	vt_xml_copy(m.target, sizeof m.target, disk->target);
	vt_xml_copy(m.overlay, sizeof m.overlay, disk->image.file);
	if (!snapshot_base_of(disk->image.file, m.base))
		return job_fail(&d->job, "cannot read %s", disk->image.file);
	job_print(&d->job, "merging the writes to disk %s into %s, while the VM runs", m.target,
		  m.base);
	if (define_base(d, disk, m.base) != EX_DONE)
		return EX_FAILED;
	if (!m.begun && begin_commit(d, &m, &fail) < 0)
		return job_fail(&d->job, "%s", fail.text);
	const struct copy_disk copy = {.dom = d->dom, .target = m.target, .to = m.base};
	if (copy_disk_await(&d->job, &copy, &fail) < 0 ||
	    snapshot_switch_images(d, pivot, &m, &fail) < 0) {
		/* A job that stayed would prevent live moves. */
		virDomainBlockJobAbort(d->dom, m.target, 0);
		return job_fail(&d->job, "%s", fail.text);
	}
	/* The next disk may take long, and needs the room. remove_overlays() reports a failure. */
	if (is_top_image(d, m.base))
		unlink(m.overlay);
	return EX_DONE;
}

/* ---- the files ------------------------------------------------------------------------------- */

/*
 * An overlay is obsolete if the guest writes to its base. The overlay of a disk that was detached
 * since the snapshot still has that disk's newest data.
 */
static void remove_overlays(const struct disks *d)
{
	char base[VT_PATH_MAX];
	VT_DIR_EACH (entry, d->conf.directory) {
		const char *path = VT_WORD("%s/%s", d->conf.directory, entry.name);
		if (!snapshot_is_overlay(path))
			continue;
		bool obsolete = snapshot_base_of(path, base) && is_top_image(d, base);
		if (!obsolete)
			job_print(&d->job,
				  "%s is kept, because it belongs to no disk of the running VM. If "
				  "you have detached that disk, this file has its newest data, and "
				  "needs its base",
				  path);
		else if (unlink(path) != 0)
			job_print(&d->job, "%s is obsolete, but cannot be deleted: %s", path,
				  strerror(errno));
	}
}

/* From here on there is no way back, because the images are about to change. */
static enum exit_code give_up_folder(struct disks *d, const char *unfinished)
{
	struct vt_fail fail = {0};
	const char *whole = VT_WORD("%s/" SNAPSHOT_DIR, d->conf.directory);
	if (dir_kind(whole) == DIR_ABSENT)
		return EX_DONE;
	if (dir_kind(unfinished) != DIR_ABSENT && dir_remove_tree(unfinished, &fail) < 0)
		return job_fail(&d->job, "%s", fail.text);
	int rc = dir_move(whole, unfinished, false);
	if (rc < 0)
		return job_fail(&d->job, "cannot rename %s: %s", whole, strerror(-rc));
	return EX_DONE;
}

enum exit_code snapshot_merge(struct disks *d)
{
	struct vt_fail fail = {0};
	const char *unfinished = VT_WORD("%s/" SNAPSHOT_UNFINISHED_DIR, d->conf.directory);
	if (check_vm(d) != EX_DONE || give_up_folder(d, unfinished) != EX_DONE)
		return EX_FAILED;
	job_begin_change(&d->job);
	if (correct_definition(d) != EX_DONE)
		return EX_FAILED;
	for (const struct def_disk *disk; (disk = disk_on_overlay(&d->live));)
		if (merge_disk(d, disk) != EX_DONE)
			return EX_FAILED;
	if (snapshot_await_saved(d, &fail) < 0)
		return job_fail(&d->job, "%s", fail.text);
	vm_quiesce_clean_up(d->conf.name, d->dom); /* after a run that was killed */
	remove_overlays(d);
	if (dir_kind(unfinished) != DIR_ABSENT && dir_remove_tree(unfinished, &fail) < 0)
		return job_fail(&d->job, "%s", fail.text);
	return EX_DONE;
}

enum exit_code snapshot_delete(struct disks *d)
{
	if (!snapshot_has_traces(d)) {
		job_print(&d->job, "has no snapshot");
		return EX_DONE;
	}
	if (snapshot_merge(d) != EX_DONE)
		return EX_FAILED;
	vt_unit_log_add_unless_repeated(VT_UNIT_LOG(d->conf.name), "the snapshot is deleted");
	job_print(&d->job, "the snapshot is deleted, and the VM keeps its present state");
	return EX_DONE;
}
