// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/inventory/comment.h"

#include <stdlib.h>

#include "base/os/clock.h"
#include "base/os/dir.h"
#include "base/os/read_file.h"
#include "base/text/shell.h"
#include "vm/files/snapshot_names.h"
#include "vm/inventory/follow.h"
#include "vm/files/file.h"

#define CLOCKS_DIFFER_S 600 /* at most, between the hosts that have set the files' times */

void inventory_to_comment(const struct inventory *inventory, struct vm_saved *comment)
{
	comment->generation = inventory->generation;
	comment->off = !inventory->running;
	comment->states = inventory->states;
	for (const struct inventory_disk *disk = inventory->disks; disk; disk = disk->next) {
		struct vm_disk *line = NULL;
		if ((disk->attached || disk->outside[0]) && !vm_saved_disk(comment, disk->target))
			line = vm_saved_add_disk(comment, disk->target);
		if (!line)
			continue;
		g_strlcpy(line->image, disk->inside, sizeof line->image);
		g_strlcpy(line->format, disk->inside_format, sizeof line->format);
		g_strlcpy(line->outside, disk->outside, sizeof line->outside);
		line->undefined = disk->redefined && !disk->outside[0];
	}
	for (const struct inventory_other *other = inventory->others; other; other = other->next) {
		struct vm_unused *line = vm_saved_add(comment);
		if (!line)
			break;
		g_strlcpy(line->path, other->path, sizeof line->path);
		line->written.tv_sec = other->stamp.written_ns / (int64_t)VT_NS_PER_S;
		line->written.tv_nsec = other->stamp.written_ns % (int64_t)VT_NS_PER_S;
		line->size = other->stamp.bytes;
		line->writer = other->writer;
	}
}

static bool names_new_image(const struct inventory *inventory, struct images *images,
			    const struct vm_saved *comment)
{
	for (const struct vm_disk *line = comment->disk; line < comment->disk + comment->disk_count;
	     line++)
		if (images_get(images, line->image) &&
		    !inventory_disk_with(inventory, line->image) &&
		    !inventory_former_at(inventory, line->image) &&
		    !inventory_other_at(inventory, line->image))
			return true;
	return false;
}

/* No guest has written to images that are all as they were when the VM had ended. */
static bool is_untouched(const struct inventory *inventory, struct images *images)
{
	for (const struct inventory_disk *disk = inventory->disks; disk; disk = disk->next)
		for (const struct inventory_layer *layer = disk->top; layer; layer = layer->below)
			if (layer->in_unit && (!images_get(images, layer->path) ||
					       inventory_has_changed(layer, images)))
				return false;
	return !inventory->running;
}

enum inventory_order inventory_order_of(const struct inventory *inventory, struct images *images,
					const struct vm_saved *comment)
{
	if (!comment->host[0] || comment->generation == inventory->generation)
		return INVENTORY_IS_CURRENT;
	if (names_new_image(inventory, images, comment))
		return INVENTORY_IS_OLDER;
	if (comment->generation == 0 && is_untouched(inventory, images) &&
	    strcmp(comment->host, VM_SAVED_BY_NO_HOST) != 0)
		return INVENTORY_MAY_BE_NEWER;
	if (comment->generation == 0 || comment->generation > inventory->generation)
		return INVENTORY_IS_OLDER;
	return INVENTORY_IS_NEWER;
}

/* ---- from the comment ------------------------------------------------------------------------ */

/* Returns the image and those below it, as their heads name them. */
static struct inventory_layer *chain_of(struct inventory *inventory, struct images *images,
					const char *path, const char *format)
{
	struct inventory_layer *top = NULL, **end = &top;
	for (unsigned depth = 0; path && path[0] && depth < VT_CHAIN_MAX; depth++) {
		const struct image *image = images_get(images, path);
		struct inventory_layer *layer = inventory_new_layer(inventory, path, format);
		layer->in_unit = vt_path_inside(path, images->where->directory);
		layer->missing = !image;
		*end = layer;
		end = &layer->below;
		if (!image || strcmp(layer->format, "qcow2") != 0)
			break;
		path = image->base;
		format = image->base_format;
	}
	return top;
}

static bool is_lost_overlay(struct images *images, const struct inventory_layer *layer)
{
	return g_str_has_prefix(vm_file_name(layer->path), SNAPSHOT_OVERLAY_PREFIX) &&
	       !images_get(images, layer->path);
}

/* A revert deletes the overlays first. The snapshot's definition still names their bases. */
static struct inventory_layer *base_in_snapshot(struct inventory *inventory, struct images *images,
						const char *target)
{
	struct vt_fail doubt = {.code = 0}, why;
	g_autofree char *xml =
	    vm_read_file(VT_WORD("%s/" SNAPSHOT_DIR "/" SNAPSHOT_DEFINITION, images->where->at),
			 &doubt, &why);
	DEF_AUTO struct def_vm def = def_read(doubt.code == 0 ? xml : NULL);
	struct vt_walk walk = vt_layers_of(&def, *images->where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (vt_layer_is_top(l) && strcmp(l->target, target) == 0)
			return chain_of(inventory, images, l->path, l->format);
	return NULL;
}

static struct inventory_disk *disk_of(struct inventory *inventory, struct images *images,
				      const struct vm_disk *line)
{
	struct inventory_disk *disk = inventory_new_disk(inventory, line->target);
	disk->top = chain_of(inventory, images, line->image, line->format);
	if (disk->top && is_lost_overlay(images, disk->top))
		disk->top->below = base_in_snapshot(inventory, images, line->target);
	if (line->outside[0]) {
		struct inventory_layer *outside = inventory_new_layer(inventory, line->outside, "");
		outside->local = outside->path;
		outside->below = disk->top;
		disk->top = outside;
	}
	return disk;
}

static void take_others(struct inventory *inventory, const struct vm_saved *comment)
{
	inventory->others = NULL;
	for (unsigned i = comment->unused_count; i-- > 0;) {
		const struct vm_unused *line = &comment->unused[i];
		struct inventory_other *other = inventory_alloc(inventory, sizeof *other);
		other->path = inventory_text(inventory, line->path);
		other->stamp = images_stamp(line->size, line->written);
		other->writer = line->writer;
		other->next = inventory->others;
		inventory->others = other;
	}
}

static void follow_comment(struct inventory *inventory, struct images *images,
			   const struct vm_saved *comment)
{
	struct inventory_sighting seen = {.host = comment->host, .ended = comment->off};
	for (unsigned i = comment->disk_count; i-- > 0;) {
		struct inventory_disk *disk = disk_of(inventory, images, &comment->disk[i]);
		disk->next = seen.disks;
		if (disk->top)
			seen.disks = disk;
	}
	inventory_follow(inventory, images, &seen);
	for (struct inventory_disk *disk = inventory->disks; disk; disk = disk->next)
		disk->redefined = disk->attached && vm_saved_disk(comment, disk->target)->undefined;
	take_others(inventory, comment);
	inventory->states = comment->states;
}

/* ---- from the names of a snapshot's files ---------------------------------------------------- */

/* Nothing but its time says whether an image has been written to since such a snapshot. */
static bool is_as_old_as_snapshot(struct images *images, const char *path)
{
	char time[32];
	const struct image *image = images_get(images, path);
	const char *file = VT_WORD("%s/" SNAPSHOT_DIR "/" SNAPSHOT_TIME, images->where->at);
	if (!image || vt_read_file(file, time, sizeof time, NULL) != 0)
		return false;
	int64_t written_s = image->stamp.written_ns / (int64_t)VT_NS_PER_S;
	return written_s - CLOCKS_DIFFER_S <= strtoll(time, NULL, 10);
}

static struct inventory_disk *add_detached(struct inventory *inventory, struct images *images,
					   const char *overlay)
{
	struct inventory_disk *disk = inventory_new_disk(inventory, ""), **end = &inventory->disks;
	disk->id = ++inventory->last_disk;
	disk->top = chain_of(inventory, images, overlay, "qcow2");
	while (*end)
		end = &(*end)->next;
	*end = disk;
	return disk;
}

/* Returns true if the inventory did not know the layer as an overlay of vmtwin's. */
static bool take_layer(struct images *images, struct inventory_layer *layer, unsigned snapshot)
{
	if (layer->made_for || !layer->below)
		return false;
	layer->made_for = snapshot;
	if (is_as_old_as_snapshot(images, layer->below->path))
		layer->below->keeps = snapshot;
	return true;
}

static bool take_overlay(struct inventory *inventory, struct images *images,
			 const struct image *overlay, unsigned snapshot)
{
	struct inventory_disk *disk = inventory_disk_with(inventory, overlay->path);
	const struct inventory_disk *of_base = inventory_disk_with(inventory, overlay->base);
	const struct inventory_former *former = inventory_former_at(inventory, overlay->path);
	if (!disk && former && former->made_for)
		return false;
	if (!disk && of_base) {
		inventory_add_former(inventory, overlay->path, snapshot, INVENTORY_ABANDONED)
		    ->disk = of_base->id;
		return true;
	}
	if (!disk)
		disk = add_detached(inventory, images, overlay->path);
	return take_layer(images, inventory_layer_in(disk, overlay->path), snapshot);
}

static void take_snapshot(struct inventory *inventory, struct images *images)
{
	bool found = false;
	VT_DIR_EACH (entry, images->where->at) {
		const struct image *overlay = NULL;
		if (g_str_has_prefix(entry.name, SNAPSHOT_OVERLAY_PREFIX))
			overlay = images_get(images, VT_WORD("%s/%s", images->where->directory,
							     entry.name));
		if (overlay && overlay->base)
			found |=
			    take_overlay(inventory, images, overlay, inventory->last_snapshot + 1);
	}
	for (const struct inventory_disk *disk = inventory->disks; disk; disk = disk->next)
		if (is_lost_overlay(images, disk->top))
			found |= take_layer(images, disk->top, inventory->last_snapshot + 1);
	inventory->last_snapshot += found;
}

void inventory_derive(struct inventory *inventory, struct images *images,
		      const struct vm_saved *comment)
{
	if (comment->host[0])
		follow_comment(inventory, images, comment);
	take_snapshot(inventory, images);
	inventory->generation = MAX(inventory->generation, comment->generation);
	inventory->derived = true;
}
