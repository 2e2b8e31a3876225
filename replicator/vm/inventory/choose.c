// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/inventory/choose.h"

struct choosing {
	const struct inventory *inventory;
	struct images *images;
	struct inventory_circumstances how;
	struct inventory_want *wants;
	struct inventory_doubt *doubt;
	GHashTable *want_of; /* by disk */
	GHashTable *disk_of; /* by want */
};

static bool same(const char *a, const char *b)
{
	return strcmp(a, b) == 0;
}

static bool refuse(const struct choosing *c, const struct inventory_want *want, const char *lower,
		   const char *upper, const char *why)
{
	*c->doubt = (struct inventory_doubt){want->target, lower, upper, why};
	return false;
}

static void take(struct inventory_want *want, const char *image, const char *format)
{
	want->image = image;
	want->image_format = format;
}

bool inventory_needs_scan(const struct inventory *inventory)
{
	return inventory->running || inventory->derived;
}

/* ---- which disk a definition means ----------------------------------------------------------- */

typedef bool means_fn(const struct choosing *c, const struct inventory_want *want,
		      const struct inventory_disk *disk);

static bool names_top(const struct choosing *, const struct inventory_want *want,
		      const struct inventory_disk *disk)
{
	return same(want->path, disk->top->path);
}

static bool names_image(const struct choosing *c, const struct inventory_want *want,
			const struct inventory_disk *disk)
{
	const struct inventory_former *former = inventory_former_at(c->inventory, want->path);
	return inventory_layer_in(disk, want->path) || (former && former->disk == disk->id) ||
	       images_is_below(c->images, disk->top->path, want->path);
}

/* Several disks may be based on one template. */
static bool names_image_at_target(const struct choosing *c, const struct inventory_want *want,
				  const struct inventory_disk *disk)
{
	return same(want->target, disk->target) && names_image(c, want, disk);
}

/*
 * The disk was given quite another image while the VM ran. That takes effect only when the guest
 * has shut down, because it cannot be expected to give up a disk in the middle of its work.
 */
static bool is_replaced_too_early(const struct choosing *c, const struct inventory_want *want,
				  const struct inventory_disk *disk)
{
	return disk->redefined && same(want->target, disk->target) &&
	       (!c->how.shut_down || want->missing);
}

static void pair(const struct choosing *c, bool attached, means_fn *means)
{
	for (struct inventory_want *want = c->wants; want; want = want->next)
		for (struct inventory_disk *disk = c->inventory->disks; disk; disk = disk->next) {
			if (disk->attached != attached || g_hash_table_contains(c->want_of, disk) ||
			    g_hash_table_contains(c->disk_of, want) || !means(c, want, disk))
				continue;
			g_hash_table_insert(c->want_of, disk, want);
			g_hash_table_insert(c->disk_of, want, disk);
		}
}

/* ---- overlays that were made after the inventory was saved ----------------------------------- */

static bool is_later(const struct image *a, const struct image *b)
{
	return a->stamp.written_ns > b->stamp.written_ns;
}

static bool has_data(const struct choosing *c, const struct image *overlay)
{
	for (unsigned i = 0; overlay->empty && i < c->images->overlays->len; i++) {
		const struct image *above = c->images->overlays->pdata[i];
		if (!above->empty && images_is_below(c->images, overlay->path, above->path))
			return true;
	}
	return !overlay->empty;
}

/*
 * vmtwin lets a guest write to one of its own overlays only after the inventory names it. So such
 * an overlay that was seen unused is still unused.
 */
static bool is_accounted_for(const struct choosing *c, const struct image *overlay)
{
	const struct inventory_other *other = inventory_other_at(c->inventory, overlay->path);
	const struct inventory_former *former = inventory_former_at(c->inventory, overlay->path);
	const struct inventory_disk *disk = inventory_disk_with(c->inventory, overlay->path);
	if ((disk && disk->attached) || inventory_is_wanted(c->wants, overlay->path))
		return true;
	return other && (other->writer == VM_WRITER_OTHER || (former && former->made_for) ||
			 images_same_stamp(other->stamp, overlay->stamp));
}

/*
 * libvirt names the file of a backup by the image's whole name and a suffix. For the file of a
 * snapshot it removes the extension first.
 */
static bool is_named_like_backup(const struct image *overlay)
{
	size_t len = strlen(overlay->base);
	const char *slash = strrchr(overlay->base, '/');
	return strncmp(overlay->path, overlay->base, len) == 0 && overlay->path[len] == '.' &&
	       strchr(slash ? slash : overlay->base, '.');
}

/* Returns why an overlay that the inventory does not know may not be the VM's, or NULL. */
static const char *objection_to(const struct choosing *c, const struct image *overlay)
{
	const struct image *base = images_get(c->images, overlay->base);
	if (base && !overlay->empty && is_later(base, overlay))
		return "but was written to after it";
	/* A guest can write such a head into a raw disk, and would be given any file of the host.
	 */
	if (overlay->data_file)
		return "which keeps its data in yet another file";
	if (inventory_other_at(c->inventory, overlay->path))
		return "which the VM did not use a moment before, and which was written to since";
	if (is_named_like_backup(overlay))
		return "which may be a snapshot or the file of a backup";
	return NULL;
}

/* Returns an unknown overlay with data on this image, other than `but`, or NULL. */
static const struct image *overlay_on(const struct choosing *c, const char *image,
				      const struct image *but)
{
	for (unsigned i = 0; i < c->images->overlays->len; i++) {
		const struct image *o = c->images->overlays->pdata[i];
		if (o != but && same(o->base, image) && !is_accounted_for(c, o) && has_data(c, o))
			return o;
	}
	return NULL;
}

static const char *end_of_branch(const struct choosing *c, const struct image *overlay)
{
	const struct image *above;
	for (unsigned n = 0; n < VT_CHAIN_MAX && (above = overlay_on(c, overlay->path, NULL)); n++)
		overlay = above;
	return overlay->path;
}

/* Moves the want's image up through such overlays. Returns false if one of them is in doubt. */
static bool climb(const struct choosing *c, struct inventory_want *want)
{
	for (unsigned depth = 0; depth < VT_CHAIN_MAX; depth++) {
		const struct image *found = overlay_on(c, want->image, NULL);
		if (!found)
			return true;
		const struct image *rival = overlay_on(c, want->image, found);
		if (rival)
			return refuse(c, want, end_of_branch(c, rival), end_of_branch(c, found),
				      NULL);
		const char *why = objection_to(c, found);
		if (why)
			return refuse(c, want, found->base, found->path, why);
		take(want, found->path, "qcow2");
	}
	return refuse(c, want, want->path, want->image, "in a chain that is too long");
}

/* ---- lower layers that have changed ---------------------------------------------------------- */

/*
 * A commit that is known to run writes to a lower layer too, and the top has all data until the
 * switch. That closes the top, as QEMU's end does; only libvirt on the VM's host can tell which it
 * was. vmtwin's own merge keeps the guest paused from the switch until the save.
 */
static bool is_before_switch(const struct choosing *c, const struct inventory_disk *disk,
			     const struct image *top)
{
	bool libvirt_knows = c->how.ran_here && !disk->redefined;
	return !top->closed || libvirt_knows || disk->own_job;
}

/* `virsh blockcopy` switches to an image that is no layer of the disk. */
static bool check_copy(const struct choosing *c, const struct inventory_disk *disk,
		       const struct inventory_want *want)
{
	const struct image *top = images_get(c->images, disk->top->path);
	const struct image *copy = images_get(c->images, disk->job);
	if (!top || !copy || inventory_layer_in(disk, disk->job) ||
	    is_before_switch(c, disk, top) || !is_later(copy, top))
		return true;
	return refuse(c, want, top->path, copy->path, NULL);
}

/*
 * Looks for a commit whose switch to a lower layer was not saved any more: the guest has then
 * written to that layer after the top. Both times are from one host and one run of QEMU.
 */
static bool follow_switch(const struct choosing *c, const struct inventory_disk *disk,
			  struct inventory_want *want)
{
	const struct image *top = images_get(c->images, disk->top->path);
	for (const struct inventory_layer *layer = disk->top->below; layer; layer = layer->below) {
		const struct image *image = images_get(c->images, layer->path);
		bool is_job = same(layer->path, disk->job);
		bool is_written = is_job || inventory_has_changed(layer, c->images);
		if (!image || !is_written || (top && !is_later(image, top)))
			continue;
		/* libvirt enters the base in the definition, and may delete the top. */
		bool is_entered =
		    c->how.edited && !disk->redefined && same(want->path, layer->path);
		if (is_entered || (is_job && !top))
			take(want, layer->path, layer->format);
		else if (top && !top->empty && !layer->stamp.damaged &&
			 !(layer->opened && is_before_switch(c, disk, top)))
			return refuse(c, want, layer->path, top->path,
				      "but was written to after it");
	}
	return check_copy(c, disk, want);
}

/*
 * An overlay fits only the data that its base had when it was made. Whoever has changed the overlay
 * afterwards, as by restoring both, is trusted to have done that in step.
 */
static bool rests_on_old_base(const struct choosing *c, const struct inventory_layer *layer)
{
	const struct image *image = images_get(c->images, layer->path);
	const struct image *base = NULL;
	if (layer->below)
		base = images_get(c->images, layer->below->path);
	return image && !image->empty &&
	       (!inventory_has_changed(layer, c->images) || (base && is_later(base, image)));
}

static bool check_bases(const struct choosing *c, const struct inventory_disk *disk,
			const struct inventory_want *want)
{
	const struct inventory_layer *layer = inventory_layer_in(disk, want->image);
	const char *unchanged = NULL;
	for (layer = layer ? layer : disk->top; layer; layer = layer->below) {
		if (unchanged && inventory_was_altered(c->inventory, disk, layer, c->images))
			return refuse(c, want, layer->path, unchanged,
				      "but was changed while the VM did not use it");
		if (rests_on_old_base(c, layer))
			unchanged = layer->path;
	}
	return true;
}

/* ---- the choice ------------------------------------------------------------------------------ */

/* Returns true if a person has entered an older image of the disk, and may go back to it. */
static bool is_revert(const struct choosing *c, const struct inventory_disk *disk,
		      const struct inventory_want *want)
{
	const struct image *image = images_get(c->images, want->path);
	const struct inventory_layer *layer = inventory_layer_in(disk, want->path);
	if (!c->how.edited || (c->inventory->running && disk->attached) || disk->redefined ||
	    !image)
		return false;
	/* An overlay that the VM has left no longer fits its base. */
	if (!layer && image->base &&
	    (inventory_layer_in(disk, image->base) ||
	     images_is_below(c->images, disk->top->path, want->path)))
		return false;
	/* Only `vmtwin revert` goes back to vmtwin's snapshot, because it asks first. */
	for (const struct inventory_layer *above = disk->top; above != layer; above = above->below)
		if (above->made_for)
			return false;
	return true;
}

/* Returns the overlay directly on the disk's top by which the want is based on that, or NULL. */
static const struct image *first_above(const struct choosing *c, const struct inventory_disk *disk,
				       const struct inventory_want *want)
{
	if (!images_is_below(c->images, disk->top->path, want->path))
		return NULL;
	const struct image *image = images_get(c->images, want->path);
	while (!same(image->base, disk->top->path))
		image = images_get(c->images, image->base);
	return image;
}

/* A revert can be taken back until the guest has written to the older image. */
static bool still_fits(const struct choosing *c, const struct image *overlay)
{
	const struct inventory_former *former = inventory_former_at(c->inventory, overlay->path);
	const struct image *base = images_get(c->images, overlay->base);
	return former && base && images_same_stamp(former->base, base->stamp);
}

/* Returns true if the guest is known to have used the top image instead of this overlay. */
static bool is_left_behind(const struct choosing *c, const struct inventory_disk *disk,
			   const struct inventory_want *want, const struct image *overlay)
{
	const struct inventory_former *former = inventory_former_at(c->inventory, overlay->path);
	const struct inventory_other *other = inventory_other_at(c->inventory, overlay->path);
	if (disk->redefined || (former && former->made_for))
		return true;
	if (overlay->empty && same(overlay->path, want->path))
		return false; /* it fits any data */
	if (other)	      /* a person may have made a new file of that name */
		return other->writer == VM_WRITER_OTHER ||
		       images_same_stamp(other->stamp, overlay->stamp);
	return former != NULL;
}

static bool choose_image(const struct choosing *c, const struct inventory_disk *disk,
			 struct inventory_want *want)
{
	const struct inventory_layer *top = disk->top;
	bool checks = !c->how.forecast && disk->attached && inventory_needs_scan(c->inventory);
	/* A person who has moved the newest image away has given it up. */
	bool is_gone = top->path[0] == '/' && !images_get(c->images, top->path);
	const struct image *above = is_gone ? NULL : first_above(c, disk, want);
	if (above && still_fits(c, above))
		return check_bases(c, disk, want);
	bool is_newer = above && !is_left_behind(c, disk, want, above);
	if (is_newer && !above->empty && is_later(images_get(c->images, top->path), above))
		return refuse(c, want, top->path, want->path, "but was written to after it");
	if (!is_gone && !is_newer && !same(want->path, top->path) && is_revert(c, disk, want)) {
		want->given_up = top->path;
		return check_bases(c, disk, want);
	}
	if (!is_gone && !is_newer)
		take(want, top->path, top->format);
	if (checks && !is_newer && c->inventory->running && !follow_switch(c, disk, want))
		return false;
	/* After a switch to a lower layer, the old top is an overlay that the inventory knows. */
	if (checks && !climb(c, want))
		return false;
	return check_bases(c, disk, want);
}

static bool choose_all(const struct choosing *c)
{
	pair(c, true, names_top);
	pair(c, true, names_image_at_target);
	pair(c, true, names_image);
	pair(c, true, is_replaced_too_early);
	pair(c, false, names_top);
	pair(c, false, names_image);
	for (struct inventory_want *want = c->wants; want; want = want->next) {
		const struct inventory_disk *disk = g_hash_table_lookup(c->disk_of, want);
		take(want, want->path, want->format);
		want->given_up = "";
		if (disk && !choose_image(c, disk, want))
			return false;
		if (!disk && c->inventory->derived && !c->how.forecast && !climb(c, want))
			return false;
	}
	return true;
}

bool inventory_choose(const struct inventory *inventory, struct images *images,
		      struct inventory_circumstances how, struct inventory_want *wants,
		      struct inventory_doubt *doubt)
{
	g_autoptr(GHashTable) want_of = g_hash_table_new(NULL, NULL);
	g_autoptr(GHashTable) disk_of = g_hash_table_new(NULL, NULL);
	return choose_all(
	    &(struct choosing){inventory, images, how, wants, doubt, want_of, disk_of});
}
