// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Merges the spent overlays of a running VM: QEMU commits each into the image below it, which then
 * takes its place. Until then the overlay has all its data, so the VM survives an interruption at
 * any point.
 */
#include <errno.h>
#include <libvirt/virterror.h>

#include "commands/snapshot/snapshot.h"
#include "vm/disks/disks.h"
#include "vm/inventory/chain.h"
#include "vm/running/qemu_proc.h"
#include "vm/unit/apparmor.h"

struct merge {
	char target[64]; /* "" if no overlay is left */
	char overlay[VT_PATH_MAX], base[VT_PATH_MAX];
	bool is_top; /* the guest writes to the overlay */
};

/* ---- the overlay that the guest writes to ---------------------------------------------------- */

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

static int allow_writes(const struct disks *d, const char *image, struct vt_fail *fail)
{
	if (apparmor_drop_denial(APPARMOR_DIR, d->live.uuid, image, fail) < 0)
		return fail->code;
	return apparmor_keep_taps(APPARMOR_DIR, d->live.uuid, qemu_proc_find(d->live.name), fail);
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
	if (allow_writes(d, disk->job, fail) < 0)
		return fail->code;
	if (virDomainBlockCommit(d->dom, disk->target, NULL, NULL, 0, flags) < 0)
		return vt_fail(fail, -EIO, "libvirt does not merge disk %s: %s", disk->target,
			       virGetLastErrorMessage());
	return 0;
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

/* ---- an overlay below that one --------------------------------------------------------------- */

/*
 * libvirt makes the base's relative name from the heads of the overlay and of the image above. If
 * an interrupted commit has changed the latter, that comes out right only within one folder.
 */
static bool may_be_relative(const struct records *r, const struct merge *m, const char *above)
{
	const struct image *image = images_get(r->images, above);
	g_autofree char *folder = g_path_get_dirname(m->base);
	return (image && g_strcmp0(image->base, m->overlay) == 0) ||
	       strcmp(folder, r->where.directory) == 0;
}

/* The records must know of the job before that writes to the base, and to the head above. */
static int begin_lower_commit(struct disks *d, struct records *r, const struct merge *m,
			      struct vt_fail *fail)
{
	const unsigned flags = VIR_DOMAIN_BLOCK_COMMIT_SHALLOW;
	const struct inventory_disk *disk = inventory_disk_with(r->inventory, m->overlay);
	struct inventory_layer *overlay = inventory_layer_in(disk, m->overlay);
	const char *above = inventory_layer_above(disk, overlay)->path;
	if (snapshot_has_block_job(d, disk))
		return 0;
	inventory_begin_idle_merge(disk, overlay);
	if (snapshot_save(d, r, fail) < 0 || allow_writes(d, m->base, fail) < 0 ||
	    allow_writes(d, above, fail) < 0)
		return fail->code;
	const struct def_disk *live = def_disk(&d->live, m->target);
	const struct def_image *named = live ? records_named_below(r, live, m->overlay) : NULL;
	if (!named)
		return 0; /* the commit of an interrupted run has just ended */
	if (may_be_relative(r, m, above) &&
	    virDomainBlockCommit(d->dom, m->target, NULL, named->file, 0,
				 flags | VIR_DOMAIN_BLOCK_COMMIT_RELATIVE) == 0)
		return 0;
	if (virDomainBlockCommit(d->dom, m->target, NULL, named->file, 0, flags) < 0)
		return vt_fail(fail, -EIO, "libvirt does not merge disk %s: %s", m->target,
			       virGetLastErrorMessage());
	return 0;
}

/* Such a commit ends by itself, and only the chain shows whether it has succeeded. */
static int finish_lower_commit(struct disks *d, const struct merge *m, struct vt_fail *fail)
{
	struct vt_fail why = {.text = "another block job has taken the place of the merge"};
	copy_disk_await(&d->job,
			&(struct copy_disk){.dom = d->dom, .target = m->target, .to = m->base},
			&why);
	RECORDS_AUTO struct records *r = snapshot_look(d, fail);
	if (!r)
		return fail->code;
	if (inventory_disk_with(r->inventory, m->overlay))
		return vt_fail(fail, -EIO, "%s", why.text);
	/* QEMU flushes the base only if it closes it for writing now, or when the guest is paused.
	 */
	if (qemu_proc_writes_to(d->job.conf.domain, m->base))
		return snapshot_switch_images(d, r, NULL, NULL, fail);
	return snapshot_save(d, r, fail);
}

/* ---- all of them ----------------------------------------------------------------------------- */

static enum exit_code begin_next(struct disks *d, struct merge *m)
{
	struct vt_fail fail = {};
	struct inventory_disk *disk;
	struct inventory_layer *overlay;
	RECORDS_AUTO struct records *r = snapshot_look(d, &fail);
	if (!r)
		return job_fail(&d->job, "%s", fail.text);
	m->target[0] = '\0';
	if (snapshot_next_merge(d, r, &disk, &overlay) != EX_DONE)
		return EX_FAILED;
	if (!overlay)
		return EX_DONE;
	m->is_top = overlay == disk->top;
	g_strlcpy(m->target, disk->target, sizeof m->target);
	g_strlcpy(m->overlay, overlay->path, sizeof m->overlay);
	g_strlcpy(m->base, overlay->below->path, sizeof m->base);
	if (m->is_top && define_base(d, r, disk) != EX_DONE)
		return EX_FAILED;
	job_print(&d->job, "merging the writes to disk %s into %s, while the VM runs", m->target,
		  m->base);
	int rc;
	if (m->is_top)
		rc = begin_commit(d, r, disk, &fail);
	else
		rc = begin_lower_commit(d, r, m, &fail);
	if (rc < 0)
		return job_fail(&d->job, "%s", fail.text);
	return EX_DONE;
}

static int finish(struct disks *d, struct merge *m, struct vt_fail *fail)
{
	if (m->is_top)
		return finish_commit(d, m, fail);
	return finish_lower_commit(d, m, fail);
}

enum exit_code snapshot_merge_running(struct disks *d)
{
	struct vt_fail fail = {};
	struct merge m = {.target = ""};
	while (begin_next(d, &m) == EX_DONE) {
		if (!m.target[0])
			return EX_DONE;
		if (finish(d, &m, &fail) < 0) {
			/* A job that stayed would prevent live moves. */
			virDomainBlockJobAbort(d->dom, m.target, 0);
			return job_fail(&d->job, "%s", fail.text);
		}
	}
	return EX_FAILED;
}
