// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Merges the spent overlays of a VM that is off, with qemu-img. The overlay stays as it is, and in
 * the disk's chain, until its base has all its data durably. So the VM can be started after an
 * interruption at any point.
 *
 * The records are not locked while data is copied: an agent that waited for them would fail.
 */
#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

#include "commands/snapshot/snapshot.h"
#include "vm/disks/dirty.h"
#include "vm/disks/disks.h"
#include "vm/inventory/chain.h"
#include "vm/inventory/next_start.h"

#define COMMIT_MS (24 * 3600 * 1000)

struct merge {
	char overlay[VT_PATH_MAX], base[VT_PATH_MAX]; /* the overlay is "" if none is left */
};

static enum exit_code flush(const struct disks *d, const char *path)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	int error = 0;
	if (fd < 0 || fsync(fd) != 0)
		error = errno;
	if (fd >= 0)
		close(fd);
	if (error)
		return job_fail(&d->job, "cannot flush %s: %s", path, strerror(error));
	return EX_DONE;
}

/* The inventory must know of the merge before that writes to the base. */
static enum exit_code begin_next(struct disks *d, struct merge *m)
{
	struct vt_fail fail = {};
	struct inventory_disk *disk;
	struct inventory_layer *overlay;
	RECORDS_AUTO struct records *r = snapshot_look(d, &fail);
	if (!r)
		return job_fail(&d->job, "%s", fail.text);
	m->overlay[0] = '\0';
	if (snapshot_next_merge(d, r, &disk, &overlay) != EX_DONE)
		return EX_FAILED;
	if (!overlay)
		return EX_DONE;
	g_strlcpy(m->overlay, overlay->path, sizeof m->overlay);
	g_strlcpy(m->base, overlay->below->path, sizeof m->base);
	job_print(&d->job, "merging the writes to disk %s into %s", disk->target, m->base);
	if (snapshot_end_bitmaps(&d->job, disk, overlay) != EX_DONE)
		return EX_FAILED;
	inventory_begin_idle_merge(disk, overlay);
	records_align_chain(r, def_disk(&d->defined, disk->target), disk->top->path);
	if (snapshot_save(d, r, &fail) < 0)
		return job_fail(&d->job, "%s", fail.text);
	return EX_DONE;
}

/* A crash, also one in an earlier run of this merge, may have left the base dirty. */
static enum exit_code repair_base(struct disks *d, const struct merge *m)
{
	struct vt_fail fail = {};
	struct vt_walk walk = disks_walk(d, &d->defined);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (strcmp(l->path, m->base) == 0 && vm_dirty_repair(l, COMMIT_MS, &fail) < 0)
			return job_fail(&d->job,
					"a crash has left %s dirty, and its repair has failed: %s",
					m->base, fail.text);
	return EX_DONE;
}

static enum exit_code commit(struct disks *d, const struct merge *m)
{
	if (repair_base(d, m) != EX_DONE ||
	    job_run(&d->job, COMMIT_MS,
		    ARGV(QEMU_IMG, "commit", "-q", "-d", "-t", "none", "-f", "qcow2",
			 m->overlay)) != EX_DONE)
		return EX_FAILED;
	return flush(d, m->base);
}

static enum exit_code rebase(struct disks *d, const struct records *r,
			     const struct inventory_layer *above,
			     const struct inventory_layer *base)
{
	if (job_run(&d->job, JOB_CALL_MS,
		    ARGV(QEMU_IMG, "rebase", "-q", "-u", "-f", "qcow2", "-F", base->format, "-b",
			 snapshot_name_of_base(r, above->path, base->path), above->path)) !=
	    EX_DONE)
		return EX_FAILED;
	return flush(d, above->path);
}

/* Puts the base in the overlay's place. */
static enum exit_code finish(struct disks *d, const struct merge *m)
{
	struct vt_fail fail = {};
	RECORDS_AUTO struct records *r = snapshot_look(d, &fail);
	if (!r)
		return job_fail(&d->job, "%s", fail.text);
	const struct inventory_disk *disk = inventory_disk_with(r->inventory, m->overlay);
	const struct inventory_layer *overlay = inventory_layer_in(disk, m->overlay);
	if (!overlay || !overlay->merging || !disk->attached)
		return job_fail(&d->job, "the VM was started or changed meanwhile");
	const struct def_disk *defined = def_disk(&d->defined, disk->target);
	const struct def_image *named = records_named_below(r, defined, m->overlay);
	const struct inventory_layer *above = inventory_layer_above(disk, overlay);
	if (above && rebase(d, r, above, overlay->below) != EX_DONE)
		return EX_FAILED;
	if (!above)
		records_enter_image(r, defined, m->base, overlay->below->format);
	else if (named)
		vm_disks_drop_base(named->node);
	if (snapshot_save(d, r, &fail) < 0)
		return job_fail(&d->job, "%s", fail.text);
	if (inventory_disk_with(r->inventory, m->overlay))
		return job_fail(&d->job, "the VM's definition still needs %s", m->overlay);
	return EX_DONE;
}

enum exit_code snapshot_merge_off(struct disks *d)
{
	struct merge m = {};
	while (begin_next(d, &m) == EX_DONE) {
		if (!m.overlay[0])
			return EX_DONE;
		if (commit(d, &m) != EX_DONE || finish(d, &m) != EX_DONE)
			break;
	}
	return EX_FAILED;
}
