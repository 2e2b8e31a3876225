// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/snapshot/state.h"

#include <errno.h>

#include "vm/disks/disks.h"
#include "vm/files/file.h"
#include "vm/inventory/next_start.h"
#include "vm/snapshot/files.h"
#include "vm/snapshot/overlays.h"

struct reading {
	struct records *r;
	const struct snapshot_label *label;
	const struct def_vm *present; /* the unit's definition; it may be unusable */
	bool reverts;
	struct snapshot_state *state;
	struct vt_fail *fail;
};

/* ---- a disk that the snapshot has ------------------------------------------------------------ */

/* Returns the layer on which the snapshot's overlay lies, if that is `named` or above it. */
static const struct inventory_layer *below_overlay(const struct inventory_disk *disk,
						   const struct inventory_layer *named,
						   unsigned number)
{
	for (const struct inventory_layer *layer = disk->top; layer != named; layer = layer->below)
		if (number && layer->made_for == number)
			return layer->below;
	return NULL;
}

/* The heads of the images may be ahead of the inventory while a merge is half done. */
static void stack(xmlNode *node, const struct inventory_layer *named,
		  const struct inventory_layer *top)
{
	while (named != top) {
		const struct inventory_layer *above = top;
		while (above->below != named)
			above = above->below;
		vm_disks_add_overlay(node, above->path);
		named = above;
	}
}

static int take_back(const struct reading *g, const struct vt_layer *top,
		     const struct inventory_disk *disk)
{
	struct inventory *inventory = g->r->inventory;
	const struct inventory_layer *named = inventory_layer_in(disk, top->path);
	if (top->place != VT_IN_UNIT || top->error != 0)
		return vt_fail(g->fail, -ENOENT, "the snapshot needs %s, which is not in the unit",
			       top->name);
	if (!disk || !named)
		return vt_fail(g->fail, -ESTALE,
			       "disk %s is no longer based on %s, so there is no way back to the "
			       "snapshot; see `%s`",
			       top->target, top->path, VT_SHELL("vmtwin", "backup", "--list"));
	const struct inventory_layer *layer = below_overlay(disk, named, g->label->number);
	if (!layer || !inventory_has_snapshot(inventory, disk, layer, g->r->images))
		return vt_fail(g->fail, -ESTALE,
			       "%s has been written to since the snapshot, so there is no way back "
			       "to that; see `%s`",
			       layer ? layer->path : top->path,
			       VT_SHELL("vmtwin", "backup", "--list"));
	for (const struct inventory_layer *l = layer; l != named; l = l->below)
		if (!images_get(g->r->images, l->path))
			return vt_fail(g->fail, -ENOENT, "the snapshot needs %s, which is missing",
				       l->path);
	struct snapshot_image *image = inventory_alloc(inventory, sizeof *image);
	*image = (struct snapshot_image){.next = g->state->images,
					 .target = inventory_text(inventory, top->target),
					 .format = inventory_text(inventory, layer == named
										 ? top->format
										 : layer->format),
					 .disk = disk,
					 .layer = layer};
	g->state->images = image;
	stack(top->disk->image.node, named, layer);
	return 0;
}

/* ---- all disks ------------------------------------------------------------------------------- */

/* A person may have left the disk out of snapshots since this one was made. */
static bool is_left_out_now(const struct reading *g, const struct inventory_disk *disk)
{
	for (const struct inventory_want *want = records_wants(g->r, g->present); want;
	     want = want->next)
		if (inventory_layer_in(disk, want->path))
			return def_disk(g->present, want->target)->no_snapshot;
	return false;
}

/* A disk that is left out may have been copied to another image since. */
static const struct inventory_disk *disk_now(const struct reading *g, const struct vt_layer *top)
{
	const struct inventory *inventory = g->r->inventory;
	const struct inventory_former *former = inventory_former_at(inventory, top->path);
	const struct inventory_disk *disk = inventory_disk_with(inventory, top->path);
	if (disk || snapshot_covers(top->disk))
		return disk;
	for (disk = inventory->disks; former && disk; disk = disk->next)
		if (disk->id == former->disk)
			return disk;
	disk = inventory_disk_at(inventory, top->target);
	return disk && is_left_out_now(g, disk) ? disk : NULL;
}

static int read_disk(const struct reading *g, const struct vt_layer *top)
{
	const struct inventory_disk *disk = disk_now(g, top);
	if (snapshot_covers(top->disk) && !(g->reverts && disk && is_left_out_now(g, disk)))
		return take_back(g, top, disk);
	vt_xml_set(top->disk->image.node, "snapshot", "no"); /* also for the next revert */
	if (disk && strcmp(disk->top->path, top->path) != 0)
		records_enter_image(g->r, top->disk, disk->top->path, disk->top->format);
	return 0;
}

/* Entering an image changes the XML that a walk reads, so each disk gets its own. */
static int read_disks(const struct reading *g, const struct def_vm *def)
{
	for (const struct def_disk *disk = def->disks; disk; disk = disk->next) {
		struct vt_walk walk = {.where = g->r->where, .disk = disk};
		const struct vt_layer *top = vt_layers_next(&walk);
		if (disk->lasting && top && top->disk == disk && read_disk(g, top) < 0)
			return g->fail->code;
	}
	return 0;
}

/* ---- the whole ------------------------------------------------------------------------------- */

static int read_state(struct reading g, const struct vt_unitconf *unit)
{
	struct vt_fail doubt = {}, why = {};
	struct records *r = g.r;
	const char *folder = inventory_text(r->inventory, SNAPSHOT_FOLDER(r->where.at, g.label));
	const char *path = VT_WORD("%s/" SNAPSHOT_DEFINITION, folder);
	*g.state = (struct snapshot_state){.folder = folder};
	g_autofree char *text = vm_read_file(path, &doubt, &why);
	if (!text || doubt.code != 0)
		return vt_fail(g.fail, -EINVAL, "%s cannot be used: %s", path,
			       text ? doubt.text : why.text);
	DEF_AUTO struct def_vm def = def_read(text);
	DEF_AUTO struct def_vm present = def_read(r->xml);
	g.present = &present;
	/* The VM may have been renamed since. */
	bool is_renamed = strcmp(def.name, unit->domain) != 0;
	if (!def.valid || (is_renamed && present.valid && strcmp(def.uuid, present.uuid) != 0))
		return vt_fail(g.fail, -EINVAL, "%s is not a definition of %s", path, unit->domain);
	if (is_renamed)
		vm_disks_set_domain(def.doc, unit->domain);
	if (snapshot_check_states(&def, unit->directory, folder, g.fail) < 0 ||
	    read_disks(&g, &def) < 0)
		return g.fail->code;
	g_autofree char *xml = vm_disks_format_xml(def.doc);
	if (!xml)
		return vt_fail(g.fail, -ENOMEM, "out of memory");
	g.state->xml = inventory_text(r->inventory, xml);
	return 0;
}

const struct vt_snapshot *snapshot_find_whole(const struct vt_snapshots *line, const char *unit,
					      const char *name, struct vt_fail *fail)
{
	char title[VT_SNAPSHOT_TEXT], text[VT_SNAPSHOT_TEXT];
	if (line->count == 0) {
		vt_fail(fail, -ENOENT, "it has no snapshot. To go back to a backup, see `%s`",
			VT_SHELL("vmtwin", "backup", "--list", unit));
		return NULL;
	}
	const struct vt_snapshot *found = &line->item[line->count - 1];
	if (name)
		found = vt_snapshots_find(line, name);
	if (found && found->time)
		return found;
	if (found)
		vt_fail(fail, -ENOENT,
			"its %s is half made or half deleted, so there is no way back to it. "
			"Unless "
			"a command is still at it, run `%s`",
			vt_snapshot_title(line, found, title),
			vt_snapshot_deletion(line, found, unit, text));
	else
		vt_fail(fail, -ENOENT, "it has no snapshot '%s', but only: %s", name,
			vt_snapshots_names(line, 0, text));
	return NULL;
}

int snapshot_read_state(struct records *r, const struct vt_unitconf *unit, const char *name,
			struct snapshot_state *state, struct vt_fail *fail)
{
	struct snapshot_line line;
	if (snapshot_read_line(r, &line, fail) < 0 ||
	    !snapshot_find_whole(&line.shown, unit->name, name, fail))
		return fail->code;
	return read_state((struct reading){r, snapshot_find(&line, name), .state = state,
					   .fail = fail},
			  unit);
}

int snapshot_read_state_to_revert(struct records *r, const struct vt_unitconf *unit,
				  const struct snapshot_label *label, struct snapshot_state *state,
				  struct vt_fail *fail)
{
	return read_state((struct reading){r, label, .reverts = true, .state = state, .fail = fail},
			  unit);
}
