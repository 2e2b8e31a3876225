// SPDX-License-Identifier: GPL-2.0-or-later
/* Chooses the next overlay to merge, and checks that this is safe, whether the VM runs or not. */
#include "commands/snapshot/snapshot.h"
#include "vm/disks/dependents.h"
#include "vm/disks/dirty.h"
#include "vm/inventory/chain.h"
#include "vm/running/domain.h"
#include "vm/running/qemu_proc.h"

/* A commit that an interrupted run began has marked its base itself, even if it was cancelled. */
static enum exit_code check_clean(const struct disks *d, const char *base)
{
	char advice[VM_DIRTY_ADVICE];
	struct vt_walk walk = disks_walk(d, &d->live);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));) {
		if (strcmp(l->path, base) != 0)
			continue;
		enum vm_dirt dirt = vm_dirt_of(l, qemu_proc_writes_to(d->job.conf.domain, base));
		bool is_repaired_first = !d->dom && dirt == VM_DIRTY;
		if (dirt != VM_CLEAN && !is_repaired_first)
			return job_fail(&d->job,
					"a crash has left %s dirty, so a merge would destroy data; "
					"%s",
					base,
					vm_dirty_advice(dirt, d->job.conf.name, base, advice));
	}
	return EX_DONE;
}

/* The image above would show the part of the base that a person has cut off the disk. */
static enum exit_code check_size(const struct disks *d, const struct inventory_disk *disk,
				 const struct inventory_layer *overlay)
{
	uint64_t bytes, base_bytes;
	const struct inventory_layer *base = overlay->below;
	if (vt_image_disk_bytes(overlay->path, "qcow2", &bytes) < 0 ||
	    vt_image_disk_bytes(base->path, base->format, &base_bytes) < 0 || bytes >= base_bytes)
		return EX_DONE;
	return job_fail(&d->job,
			"disk %s was made smaller after this snapshot, so a merge would change the "
			"newer ones; delete those first",
			disk->target);
}

/* qemu-img commits into the image that the overlay's head names. */
static enum exit_code check_head(const struct disks *d, const struct records *r,
				 const struct inventory_layer *overlay)
{
	const struct image *image = images_get(r->images, overlay->path);
	if (image && g_strcmp0(image->base, overlay->below->path) == 0)
		return EX_DONE;
	return job_fail(&d->job, "%s is missing, or is not based on %s as the VM's definition says",
			overlay->path, overlay->below->path);
}

static enum exit_code check_overlay(struct disks *d, const struct records *r,
				    const struct inventory_disk *disk,
				    const struct inventory_layer *overlay)
{
	struct vt_fail fail = {};
	const struct inventory_layer *above = inventory_layer_above(disk, overlay);
	const char *base = overlay->below->path;
	if (vm_check_no_dependent(d->job.conn, &d->job.conf, base, &fail) < 0)
		return job_fail(&d->job, "%s, which this would change", fail.text);
	if (above && (check_size(d, disk, overlay) != EX_DONE ||
		      (!above->made_for && check_clean(d, above->path) != EX_DONE)))
		return EX_FAILED;
	if (d->dom && snapshot_check_bitmaps(&d->job, disk, overlay) != EX_DONE)
		return EX_FAILED;
	bool is_on_merge = overlay->below->merging; /* that may have changed its head */
	if (!d->dom && !is_on_merge && check_head(d, r, overlay) != EX_DONE)
		return EX_FAILED;
	return check_clean(d, base);
}

bool snapshot_has_block_job(const struct disks *d, const struct inventory_disk *disk)
{
	virDomainBlockJobInfo info;
	return d->dom && virDomainGetBlockJobInfo(d->dom, disk->target, &info, 0) == 1;
}

/* An interrupted run may have left its own. */
static bool has_other_job(const struct disks *d, const struct inventory_disk *disk,
			  const struct inventory_layer *next)
{
	if (disk->job[0])
		return next != disk->top || strcmp(disk->job, next->below->path) != 0;
	return next != disk->top && !next->merging && snapshot_has_block_job(d, disk);
}

enum exit_code snapshot_check_merge(struct disks *d, const struct records *r,
				    const struct snapshot_line *line,
				    const struct inventory_disk *disk)
{
	if (!disk->top->made_for)
		return job_fail(&d->job,
				"another program has put an overlay on disk %s since the snapshot; "
				"wait until it has merged that again. If it will not, run `%s` on "
				"%s while the VM runs",
				disk->target,
				VT_SHELL("virsh", "blockcommit", VM_DOMAIN_OF_UNIT(&d->job.conf),
					 disk->target, "--active", "--shallow", "--pivot"),
				d->job.self);
	if (has_other_job(d, disk, snapshot_next_spent(line, disk)))
		return job_fail(&d->job, "a block job is copying disk %s; wait for its end",
				disk->target);
	for (const struct inventory_layer *layer = disk->top; layer; layer = layer->below)
		if (snapshot_is_spent(line, layer) && check_overlay(d, r, disk, layer) != EX_DONE)
			return EX_FAILED;
	return EX_DONE;
}

enum exit_code snapshot_next_merge(struct disks *d, struct records *r, struct inventory_disk **disk,
				   struct inventory_layer **overlay)
{
	struct vt_fail fail = {};
	struct snapshot_line line;
	*overlay = NULL;
	if (snapshot_save(d, r, &fail) < 0 ||
	    snapshot_remove_overlays(r, records_wants(r, &d->defined), &fail) < 0 ||
	    snapshot_read_line(r, &line, &fail) < 0)
		return job_fail(&d->job, "%s", fail.text);
	*disk = snapshot_disk_to_merge(&line, r);
	if (!*disk)
		return EX_DONE;
	*overlay = snapshot_next_spent(&line, *disk);
	return snapshot_check_merge(d, r, &line, *disk);
}
