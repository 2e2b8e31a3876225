// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/inventory/inventory.h"

#define NS_PER_S 1000000000

struct inventory *inventory_new(void)
{
	struct inventory *inventory = g_new0(struct inventory, 1);
	inventory->host = "";
	inventory->memory = g_ptr_array_new_with_free_func(g_free);
	return inventory;
}

void inventory_free(struct inventory *inventory)
{
	if (inventory)
		g_ptr_array_unref(inventory->memory);
	g_free(inventory);
}

void *inventory_alloc(struct inventory *inventory, size_t bytes)
{
	void *block = g_malloc0(bytes);
	g_ptr_array_add(inventory->memory, block);
	return block;
}

const char *inventory_text(struct inventory *inventory, const char *text)
{
	return strcpy(inventory_alloc(inventory, strlen(text) + 1), text);
}

struct inventory_disk *inventory_new_disk(struct inventory *inventory, const char *target)
{
	struct inventory_disk *disk = inventory_alloc(inventory, sizeof *disk);
	disk->target = inventory_text(inventory, target);
	disk->job = disk->outside = disk->inside = disk->inside_format = "";
	return disk;
}

struct inventory_layer *inventory_new_layer(struct inventory *inventory, const char *path,
					    const char *format)
{
	struct inventory_layer *layer = inventory_alloc(inventory, sizeof *layer);
	layer->path = inventory_text(inventory, path);
	layer->format = inventory_text(inventory, format[0] ? format : "raw");
	layer->local = "";
	return layer;
}

struct inventory_former *inventory_add_former(struct inventory *inventory, const char *path,
					      unsigned made_for, enum inventory_fate fate)
{
	struct inventory_former *former = inventory_former_at(inventory, path);
	if (!former) {
		former = inventory_alloc(inventory, sizeof *former);
		former->path = inventory_text(inventory, path);
		former->next = inventory->formers;
		inventory->formers = former;
	}
	former->made_for = made_for;
	former->fate = fate;
	former->base = (struct image_stamp){};
	return former;
}

void inventory_begin_merge(struct inventory_disk *disk)
{
	struct inventory_layer *base = disk->top->below;
	disk->job = base->path;
	base->opened = true;
	base->keeps = 0;
}

bool inventory_is_in_merge(const struct inventory_disk *disk, const struct inventory_layer *layer)
{
	const struct inventory_layer *above = inventory_layer_above(disk, layer);
	return layer->merging || (above && above->merging) ||
	       (layer->below && layer->below->merging);
}

void inventory_begin_idle_merge(const struct inventory_disk *disk, struct inventory_layer *overlay)
{
	overlay->merging = true;
	overlay->below->keeps = 0;
	for (struct inventory_layer *layer = disk->top; layer; layer = layer->below)
		if (inventory_is_in_merge(disk, layer))
			layer->stamp = (struct image_stamp){};
}

/* ---- finding entries ------------------------------------------------------------------------- */

struct inventory_layer *inventory_layer_in(const struct inventory_disk *disk, const char *path)
{
	struct inventory_layer *layer = disk ? disk->top : NULL;
	while (layer && strcmp(layer->path, path) != 0)
		layer = layer->below;
	return layer;
}

struct inventory_layer *inventory_layer_above(const struct inventory_disk *disk,
					      const struct inventory_layer *layer)
{
	struct inventory_layer *above = disk->top;
	while (above && above->below != layer)
		above = above->below;
	return above;
}

struct inventory_disk *inventory_disk_with(const struct inventory *inventory, const char *path)
{
	struct inventory_disk *disk = inventory->disks;
	while (disk && !inventory_layer_in(disk, path))
		disk = disk->next;
	return disk;
}

struct inventory_disk *inventory_disk_at(const struct inventory *inventory, const char *target)
{
	struct inventory_disk *disk = inventory->disks;
	while (disk && !(disk->attached && strcmp(disk->target, target) == 0))
		disk = disk->next;
	return disk;
}

struct inventory_former *inventory_former_at(const struct inventory *inventory, const char *path)
{
	struct inventory_former *former = inventory->formers;
	while (former && strcmp(former->path, path) != 0)
		former = former->next;
	return former;
}

const struct inventory_other *inventory_other_at(const struct inventory *inventory,
						 const char *path)
{
	const struct inventory_other *other = inventory->others;
	while (other && strcmp(other->path, path) != 0)
		other = other->next;
	return other;
}

const struct inventory_disk *inventory_outside(const struct inventory *inventory)
{
	const struct inventory_disk *disk = inventory->disks;
	while (disk && !disk->outside[0])
		disk = disk->next;
	return disk;
}

bool inventory_is_wanted(const struct inventory_want *wants, const char *path)
{
	while (wants && strcmp(wants->path, path) != 0)
		wants = wants->next;
	return wants != NULL;
}

/* ---- comparing with the files ---------------------------------------------------------------- */

static bool has_stamp(const struct inventory_layer *layer)
{
	return !images_same_stamp(layer->stamp, (struct image_stamp){});
}

bool inventory_has_changed(const struct inventory_layer *layer, struct images *images)
{
	if (!has_stamp(layer))
		return false;
	const struct image *image = images_get(images, layer->path);
	return image && !images_same_stamp(image->stamp, layer->stamp);
}

bool inventory_was_altered(const struct inventory *inventory, const struct inventory_disk *disk,
			   const struct inventory_layer *layer, struct images *images)
{
	bool qemu_had_it = inventory->running && disk->attached;
	return !qemu_had_it && !layer->stamp.damaged && inventory_has_changed(layer, images);
}

bool inventory_has_snapshot(const struct inventory *inventory, const struct inventory_disk *disk,
			    const struct inventory_layer *layer, struct images *images)
{
	if (!layer->keeps)
		return false;
	for (const struct inventory_layer *below = layer; below; below = below->below)
		if (inventory_was_altered(inventory, disk, below, images))
			return false;
	return true;
}

/* tar keeps only whole seconds. */
static bool has_its_time(const struct inventory_layer *layer, struct images *images)
{
	if (!has_stamp(layer))
		return false;
	const struct image *image = images_get(images, layer->path);
	return image && image->stamp.bytes == layer->stamp.bytes &&
	       image->stamp.written_ns / NS_PER_S == layer->stamp.written_ns / NS_PER_S;
}

/* If the copy has kept the time of one layer, then another one had changed before it. */
static void restamp_disk(const struct inventory_disk *disk, struct images *images)
{
	bool keeps_times = false;
	for (const struct inventory_layer *layer = disk->top; layer; layer = layer->below)
		keeps_times |= has_its_time(layer, images);
	for (struct inventory_layer *layer = disk->top; layer; layer = layer->below)
		if (inventory_has_changed(layer, images) &&
		    (!keeps_times || has_its_time(layer, images)))
			layer->stamp = images_get(images, layer->path)->stamp;
}

void inventory_restamp(struct inventory *inventory, struct images *images)
{
	for (const struct inventory_disk *disk = inventory->disks; disk; disk = disk->next)
		restamp_disk(disk, images);
	for (struct inventory_other *other = inventory->others; other; other = other->next) {
		const struct image *image = images_get(images, other->path);
		if (image && other->writer != VM_WRITER_OTHER)
			other->stamp = image->stamp;
	}
}

static bool has_overlay(struct images *images, const char *path)
{
	for (unsigned i = 0; i < images->overlays->len; i++) {
		const struct image *overlay = images->overlays->pdata[i];
		if (strcmp(overlay->base, path) == 0)
			return true;
	}
	return false;
}

bool inventory_may_delete(const struct inventory *inventory, struct images *images,
			  const struct inventory_want *wants, const char *path)
{
	const struct inventory_former *former = inventory_former_at(inventory, path);
	const struct image *image = images_get(images, path);
	if (!former || !former->made_for || !image || inventory_is_wanted(wants, path))
		return false;
	if (!images->overlays || has_overlay(images, path))
		return false;
	return former->fate == INVENTORY_MERGED || image->empty;
}
