// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/snapshot/revert.h"

#include <errno.h>
#include <unistd.h>

#include "base/os/clock.h"
#include "vm/definition/genid.h"
#include "vm/disks/disks.h"
#include "vm/disks/spare.h"
#include "vm/snapshot/files.h"
#include "vm/snapshot/state.h"
#include "vm/unit/dirs.h"

/* ---- the plan -------------------------------------------------------------------------------- */

/* Ends the list with NULL, and lets it last as long as the records. */
static const char **keep_list(const struct records *r, const GPtrArray *list)
{
	const char **kept = inventory_alloc(r->inventory, (list->len + 1) * sizeof *kept);
	for (unsigned i = 0; i < list->len; i++)
		kept[i] = list->pdata[i];
	return kept;
}

/* An overlay of another program stays, because vmtwin deletes only its own. */
static void plan_overlays(const struct records *r, const struct snapshot_label *label,
			  const struct snapshot_image *image, const struct def_vm *def,
			  struct snapshot_revert *plan)
{
	g_autoptr(GPtrArray) given_up = g_ptr_array_new();
	for (; image; image = image->next) {
		struct snapshot_overlay *overlay =
		    snapshot_plan_overlay(r, label, image->target, image->layer->path,
					  image->format);
		overlay->next = plan->overlays;
		plan->overlays = overlay;
		vm_disks_add_overlay(def_disk(def, image->target)->image.node, overlay->path);
		for (const struct inventory_layer *layer = image->disk->top; layer != image->layer;
		     layer = layer->below)
			if (layer->made_for)
				g_ptr_array_add(given_up, (char *)layer->path);
	}
	plan->given_up = keep_list(r, given_up);
}

static const char **newer_folders(const struct records *r, const struct snapshot_line *line,
				  const struct snapshot_label *label)
{
	g_autoptr(GPtrArray) newer = g_ptr_array_new();
	for (const struct snapshot_label *l = snapshot_find(line, NULL); l > label; l--)
		g_ptr_array_add(newer, (char *)inventory_text(r->inventory,
							      SNAPSHOT_FOLDER(r->where.at, l)));
	return keep_list(r, newer);
}

int snapshot_plan_revert(struct records *r, const struct vt_unitconf *unit, const char *name,
			 struct snapshot_revert *plan, struct vt_fail *fail)
{
	struct snapshot_line line;
	struct snapshot_state state;
	if (snapshot_read_line(r, &line, fail) < 0 ||
	    !snapshot_find_whole(&line.shown, unit->name, name, fail))
		return fail->code;
	const struct snapshot_label *label = snapshot_find(&line, name);
	if (snapshot_read_state_to_revert(r, unit, label, &state, fail) < 0)
		return fail->code;
	*plan = (struct snapshot_revert){.number = label->number,
					 .folder = state.folder,
					 .newer = newer_folders(r, &line, label)};
	DEF_AUTO struct def_vm def = def_read(state.xml);
	plan_overlays(r, label, state.images, &def, plan);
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
	for (const char **folder = plan->newer; *folder; folder++)
		if (snapshot_give_up_folder(*folder, fail) < 0)
			return fail->code;
	for (const char **path = plan->given_up; *path; path++)
		if (unlink(*path) != 0 && errno != ENOENT)
			return vt_fail(fail, -errno, "cannot delete %s: %s", *path,
				       strerror(errno));
	for (const char **folder = plan->newer; *folder; folder++)
		if (dir_remove_tree(*folder, fail) < 0)
			return fail->code;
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
	    snapshot_restore_states(&def, r->where.directory, plan->folder, fail) < 0)
		return fail->code;
	return write_records(r, plan, &def, fail);
}
