// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/inventory/comment.h"

#include "base/os/clock.h"
#include "base/files/dir.h"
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
	char folder[SNAPSHOT_FOLDER_MAX];
	return snapshot_folder_of_overlay(layer->path, folder) && !images_get(images, layer->path);
}

/* A revert deletes the overlays first. The first snapshot's definition still names their bases. */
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
	if (disk->top && is_lost_overlay(images, disk->top) &&
	    g_str_has_prefix(vm_file_name(line->image), SNAPSHOT_DIR "-") &&
	    !inventory_disk_with(inventory, line->image))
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
static bool is_as_old_as(struct images *images, const char *path,
			 const struct snapshot_label *snapshot)
{
	const struct image *image = images_get(images, path);
	return image && snapshot->shown.time &&
	       image->stamp.written_ns / (int64_t)VT_NS_PER_S - CLOCKS_DIFFER_S <=
		   snapshot->shown.time;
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
static bool take_layer(struct images *images, struct inventory_layer *layer,
		       const struct snapshot_label *snapshot)
{
	if (layer->made_for || !layer->below)
		return false;
	layer->made_for = snapshot->number;
	if (is_as_old_as(images, layer->below->path, snapshot))
		layer->below->keeps = snapshot->number;
	return true;
}

static bool take_overlay(struct inventory *inventory, struct images *images,
			 const struct image *overlay, const struct snapshot_label *snapshot)
{
	struct inventory_disk *disk = inventory_disk_with(inventory, overlay->path);
	const struct inventory_disk *of_base = inventory_disk_with(inventory, overlay->base);
	const struct inventory_former *former = inventory_former_at(inventory, overlay->path);
	if (!disk && former && former->made_for)
		return false;
	if (!disk && of_base) {
		inventory_add_former(inventory, overlay->path, snapshot->number,
				     INVENTORY_ABANDONED)
		    ->disk = of_base->id;
		return true;
	}
	if (!disk)
		disk = add_detached(inventory, images, overlay->path);
	return take_layer(images, inventory_layer_in(disk, overlay->path), snapshot);
}

/* A file that has the name of an overlay, and the snapshot that this name tells. */
struct named {
	const char *path;
	struct snapshot_label snapshot;
};

static void add_named(GArray *all, struct inventory *inventory, const struct images *images,
		      const char *path)
{
	char folder[SNAPSHOT_FOLDER_MAX];
	if (!snapshot_folder_of_overlay(path, folder))
		return;
	struct named one = {.path = inventory_text(inventory, path)};
	snapshot_read_label(images->where->at, folder, &one.snapshot, NULL);
	inventory->last_snapshot = MAX(inventory->last_snapshot, one.snapshot.number);
	g_array_append_val(all, one);
}

/* The chain of a detached disk is found from its top. */
static int newest_first(const void *a, const void *b)
{
	const struct named *one = a, *other = b;
	return (one->snapshot.number < other->snapshot.number) -
	       (one->snapshot.number > other->snapshot.number);
}

static bool take_named(struct inventory *inventory, struct images *images, const struct named *one)
{
	const struct image *overlay = images_get(images, one->path);
	const struct inventory_disk *disk = inventory_disk_with(inventory, one->path);
	if (overlay)
		return overlay->base && take_overlay(inventory, images, overlay, &one->snapshot);
	return disk && take_layer(images, inventory_layer_in(disk, one->path), &one->snapshot);
}

/* A snapshot without a label is from release 0.5.0, and newer than any with one. */
static void take_snapshots(struct inventory *inventory, struct images *images)
{
	g_autoptr(GArray) all = g_array_new(false, false, sizeof(struct named));
	VT_DIR_EACH (entry, images->where->at)
		add_named(all, inventory, images,
			  VT_WORD("%s/%s", images->where->directory, entry.name));
	for (const struct inventory_disk *disk = inventory->disks; disk; disk = disk->next)
		if (is_lost_overlay(images, disk->top))
			add_named(all, inventory, images, disk->top->path);
	const unsigned next = inventory->last_snapshot + 1;
	for (unsigned i = 0; i < all->len; i++)
		if (!g_array_index(all, struct named, i).snapshot.number)
			g_array_index(all, struct named, i).snapshot.number = next;
	g_array_sort(all, newest_first);
	for (unsigned i = 0; i < all->len; i++) {
		const struct named *one = &g_array_index(all, struct named, i);
		if (take_named(inventory, images, one) && one->snapshot.number == next)
			inventory->last_snapshot = next;
	}
}

void inventory_derive(struct inventory *inventory, struct images *images,
		      const struct vm_saved *comment)
{
	if (comment->host[0])
		follow_comment(inventory, images, comment);
	take_snapshots(inventory, images);
	inventory->generation = MAX(inventory->generation, comment->generation);
	inventory->derived = true;
}
