// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/snapshot/revert.h"

#include <errno.h>
#include <unistd.h>

#include "base/os/clock.h"
#include "base/text/shell.h"
#include "vm/definition/genid.h"
#include "vm/disks/disks.h"
#include "vm/disks/spare.h"
#include "vm/files/file.h"
#include "vm/inventory/next_start.h"
#include "vm/snapshot/files.h"

struct planning {
	struct records *r;
	const struct def_vm *present; /* the unit's definition; it may be unusable */
	struct snapshot_revert *plan;
	unsigned given_up;
	struct vt_fail *fail;
};

/* ---- the plan -------------------------------------------------------------------------------- */

/* A person may have left the disk out of snapshots since this one was made. */
static bool is_left_out_now(const struct planning *p, const struct inventory_disk *disk)
{
	for (const struct inventory_want *want = records_wants(p->r, p->present); want;
	     want = want->next)
		if (inventory_layer_in(disk, want->path))
			return def_disk(p->present, want->target)->no_snapshot;
	return false;
}

static const struct inventory_layer *overlay_on(const struct inventory_disk *disk,
						const struct inventory_layer *base)
{
	const struct inventory_layer *layer = disk->top;
	while (layer->below != base)
		layer = layer->below;
	return layer;
}

static int take_back(struct planning *p, const struct vt_layer *top,
		     const struct inventory_disk *disk)
{
	const struct inventory_layer *base = inventory_layer_in(disk, top->path);
	if (top->place != VT_IN_UNIT || top->error != 0)
		return vt_fail(p->fail, -ENOENT, "the snapshot needs %s, which is not in the unit",
			       top->name);
	if (!disk || !base)
		return vt_fail(p->fail, -ESTALE,
			       "disk %s is no longer based on %s, so there is no way back to the "
			       "snapshot; see `%s`",
			       top->target, top->path, VT_SHELL("vmtwin", "backup", "--list"));
	if (base == disk->top || !inventory_has_snapshot(p->r->inventory, disk, base, p->r->images))
		return vt_fail(p->fail, -ESTALE,
			       "%s has been written to since the snapshot, so there is no way back "
			       "to that; see `%s`",
			       top->path, VT_SHELL("vmtwin", "backup", "--list"));
	struct snapshot_overlay *overlay = snapshot_plan_overlay(p->r, top);
	overlay->next = p->plan->overlays;
	p->plan->overlays = overlay;
	p->plan->number = base->keeps;
	p->plan->given_up[p->given_up++] = overlay_on(disk, base)->path;
	vm_disks_add_overlay(top->disk->image.node, overlay->path);
	return 0;
}

/* A disk that is left out may have been copied to another image since. */
static const struct inventory_disk *disk_now(const struct planning *p, const struct vt_layer *top)
{
	const struct inventory *inventory = p->r->inventory;
	const struct inventory_former *former = inventory_former_at(inventory, top->path);
	const struct inventory_disk *disk = inventory_disk_with(inventory, top->path);
	if (disk || snapshot_covers(top->disk))
		return disk;
	for (disk = inventory->disks; former && disk; disk = disk->next)
		if (disk->id == former->disk)
			return disk;
	disk = inventory_disk_at(inventory, top->target);
	return disk && is_left_out_now(p, disk) ? disk : NULL;
}

static int plan_disk(struct planning *p, const struct vt_layer *top)
{
	const struct inventory_disk *disk = disk_now(p, top);
	if (snapshot_covers(top->disk) && !(disk && is_left_out_now(p, disk)))
		return take_back(p, top, disk);
	vt_xml_set(top->disk->image.node, "snapshot", "no"); /* also for the next revert */
	if (disk && strcmp(disk->top->path, top->path) != 0)
		records_enter_image(p->r, top->disk, disk->top->path, disk->top->format);
	return 0;
}

static int plan_disks(struct planning *p, const struct def_vm *def)
{
	size_t count = 1;
	for (const struct def_disk *disk = def->disks; disk; disk = disk->next)
		count++;
	p->plan->given_up = inventory_alloc(p->r->inventory, count * sizeof *p->plan->given_up);
	struct vt_walk walk = vt_layers_of(def, p->r->where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (vt_layer_is_top(l) && l->disk->lasting && plan_disk(p, l) < 0)
			return p->fail->code;
	return 0;
}

int snapshot_plan_revert(struct records *r, const struct vt_unitconf *unit,
			 struct snapshot_revert *plan, struct vt_fail *fail)
{
	struct vt_fail doubt = {}, why = {};
	const char *path = VT_WORD("%s/" SNAPSHOT_DIR "/" SNAPSHOT_DEFINITION, unit->directory);
	g_autofree char *text = vm_read_file(path, &doubt, &why);
	if (!text || doubt.code != 0)
		return vt_fail(fail, -EINVAL, "%s cannot be used: %s", path,
			       text ? doubt.text : why.text);
	DEF_AUTO struct def_vm def = def_read(text);
	if (strcmp(def.name, unit->domain) != 0)
		return vt_fail(fail, -EINVAL, "%s is not a definition of %s", path, unit->domain);
	DEF_AUTO struct def_vm present = def_read(r->xml);
	*plan = (struct snapshot_revert){.xml = NULL};
	struct planning p = {.r = r, .present = &present, .plan = plan, .fail = fail};
	if (snapshot_check_states(&def, unit->directory, fail) < 0 || plan_disks(&p, &def) < 0)
		return fail->code;
	g_autofree char *xml = vm_disks_format_xml(def.doc);
	if (!xml)
		return vt_fail(fail, -ENOMEM, "out of memory");
	g_autofree char *renewed = vm_genid_renew(xml, vt_random_u64(), vt_random_u64());
	plan->xml = inventory_text(r->inventory, renewed ? renewed : xml);
	return 0;
}

/* ---- the change ------------------------------------------------------------------------------ */

int snapshot_give_up(const struct snapshot_revert *plan, struct vt_fail *fail)
{
	for (const char **path = plan->given_up; *path; path++)
		if (unlink(*path) != 0 && errno != ENOENT)
			return vt_fail(fail, -errno, "cannot delete %s: %s", *path,
				       strerror(errno));
	return 0;
}

static int write_records(struct records *r, const struct snapshot_revert *plan,
			 const struct def_vm *def, struct vt_fail *fail)
{
	records_forget_images(r);
	if (images_scan(r->images, fail) < 0)
		return fail->code;
	records_follow_end(r, def);
	for (struct inventory_disk *disk = r->inventory->disks; disk; disk = disk->next)
		if (!disk->attached)
			disk->outside = "";
	/*
	 * Each host must take the NVRAM, the TPM and libvirt's history from the unit. But a disk
	 * that is left out of the snapshot may be on one host only.
	 */
	if (!inventory_outside(r->inventory))
		r->inventory->host = VM_SAVED_BY_NO_HOST;
	vm_spare_list(def, r->where.directory, &r->inventory->states);
	int rc = records_write(r, plan->xml, NULL);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write the VM's definition: %s", strerror(-rc));
	/* An interrupted revert may have left empty ones. */
	return snapshot_remove_overlays(r, records_wants(r, def), fail);
}

int snapshot_revert(struct records *r, const struct snapshot_revert *plan, struct vt_fail *fail)
{
	DEF_AUTO struct def_vm def = def_read(plan->xml);
	if (snapshot_make_overlays(r, plan->overlays, plan->number, plan->xml, NULL, fail) < 0 ||
	    snapshot_restore_states(&def, r->where.directory, fail) < 0)
		return fail->code;
	return write_records(r, plan, &def, fail);
}
