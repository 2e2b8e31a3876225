// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/inventory/chain.h"

#include "vm/disks/disks.h"
#include "vm/files/snapshot_names.h"

static bool names(const struct records *r, const struct def_image *image, const char *path)
{
	return image->file[0] && strcmp(vt_layers_locate(r->where, image->file).path, path) == 0;
}

const struct def_image *records_named_below(const struct records *r, const struct def_disk *disk,
					    const char *path)
{
	const struct def_image *image = disk->image.below;
	while (image && !names(r, image, path))
		image = image->below;
	return image;
}

/* The inventory forgets an overlay when that is deleted, but an old definition may still name it.
 */
static bool is_merged(const struct records *r, const struct inventory_disk *disk,
		      const struct def_image *image)
{
	char folder[SNAPSHOT_FOLDER_MAX];
	if (!snapshot_folder_of_overlay(image->file, folder))
		return false;
	const struct vt_layer file = vt_layers_locate(r->where, image->file);
	const struct inventory_former *former = inventory_former_at(r->inventory, file.path);
	if (former)
		return former->fate == INVENTORY_MERGED;
	return file.place == VT_IN_UNIT && !inventory_layer_in(disk, file.path) &&
	       !images_get(r->images, file.path);
}

static bool drop_merged(const struct records *r, const struct def_disk *defined,
			const struct inventory_disk *disk)
{
	bool changed = false;
	for (const struct def_image *image = defined->image.below; image; image = image->below) {
		if (!is_merged(r, disk, image))
			continue;
		vm_disks_drop_base(image->node);
		changed = true;
	}
	return changed;
}

static bool has_merge(const struct inventory_layer *layer)
{
	for (; layer && layer->below; layer = layer->below)
		if (layer->merging)
			return true;
	return false;
}

/*
 * At the end of a commit, QEMU makes the image above name the base before it has flushed that.
 * After a power cut in between, only the chain with the overlay has all data.
 */
static bool name_merging(const struct records *r, const struct def_disk *defined,
			 const struct inventory_layer *layer)
{
	const struct def_image *image = &defined->image;
	for (; has_merge(layer) && image->below; image = image->below, layer = layer->below)
		if (!names(r, image->below, layer->below->path))
			return false;
	if (!has_merge(layer))
		return false;
	for (xmlNode *node = image->node; has_merge(layer); layer = layer->below)
		node = vm_disks_set_base(node, layer->below->path, layer->below->format);
	return true;
}

bool records_align_chain(const struct records *r, const struct def_disk *disk, const char *image)
{
	const struct inventory_disk *known = inventory_disk_with(r->inventory, image);
	return known && (drop_merged(r, disk, known) ||
			 name_merging(r, disk, inventory_layer_in(known, image)));
}
