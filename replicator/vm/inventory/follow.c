// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/inventory/follow.h"

struct following {
	struct inventory *inventory; /* its lists are the old ones until the end */
	struct images *images;
	const struct inventory_sighting *seen;
};

static bool same(const char *a, const char *b)
{
	return strcmp(a, b) == 0;
}

/* ---- which disk it is ------------------------------------------------------------------------ */

static bool has_its_top(const struct following *, const struct inventory_disk *disk,
			const struct inventory_disk *old)
{
	return inventory_layer_in(disk, old->top->path) != NULL;
}

/* Disks may share a lower layer, such as a template. So only the guest's own images count. */
static bool is_on_its_images(const struct following *f, const struct inventory_disk *disk,
			     const struct inventory_disk *old)
{
	const struct inventory_layer *top = disk->top;
	const struct inventory_former *former = inventory_former_at(f->inventory, top->path);
	if (former && former->fate == INVENTORY_PLANNED && top->below)
		top = top->below;
	return inventory_layer_in(old, top->path) || same(top->path, old->job) ||
	       (former && former->disk == old->id);
}

static const struct inventory_disk *with_id(const struct inventory_disk *disk, unsigned id)
{
	while (disk && disk->id != id)
		disk = disk->next;
	return disk;
}

static void identify(const struct following *f,
		     bool (*is)(const struct following *f, const struct inventory_disk *disk,
				const struct inventory_disk *old))
{
	for (struct inventory_disk *disk = f->seen->disks; disk; disk = disk->next)
		for (const struct inventory_disk *old = f->inventory->disks; old && !disk->id;
		     old = old->next)
			if (!with_id(f->seen->disks, old->id) && is(f, disk, old))
				disk->id = old->id;
}

/* ---- its layers ------------------------------------------------------------------------------ */

/*
 * A QEMU that runs no block job writes only harmless things to a lower layer, such as its bitmaps.
 * Of one that has ended, it is unknown whether it began a commit at the last moment.
 */
static bool has_same_data(const struct following *f, const struct inventory_disk *old,
			  const struct inventory_layer *layer)
{
	if (f->seen->live && !layer->opened && !f->seen->job_runs)
		return !inventory_was_altered(f->inventory, old, layer, f->images);
	return layer->stamp.damaged || !inventory_has_changed(layer, f->images);
}

/* The guest sees a layer through the holes of those above it. */
static void spoil(struct inventory_disk *disk, const struct inventory_layer *changed)
{
	for (struct inventory_layer *layer = disk->top; layer != changed->below;
	     layer = layer->below)
		layer->keeps = 0;
}

static const char *path_above(const struct inventory_disk *disk,
			      const struct inventory_layer *layer)
{
	const struct inventory_layer *above = inventory_layer_above(disk, layer);
	return above ? above->path : "";
}

/* Returns true if vmtwin was merging a layer of `old`, and its base now has its place. */
static bool is_merged(const struct inventory_layer *layer, const struct inventory_disk *old,
		      const struct inventory_disk *disk)
{
	if (!layer || !layer->merging || inventory_layer_in(disk, layer->path))
		return false;
	const struct inventory_layer *base = inventory_layer_in(disk, layer->below->path);
	return base && same(path_above(disk, base), path_above(old, layer));
}

/* A merge of the top image must begin again once the guest may have written to that. */
static bool is_still_merging(const struct following *f, const struct inventory_disk *disk,
			     const struct inventory_layer *layer, const struct inventory_layer *was)
{
	return was->merging && layer->below && same(layer->below->path, was->below->path) &&
	       (layer != disk->top || f->seen->ended);
}

static void inherit_layers(const struct following *f, struct inventory_disk *disk,
			   const struct inventory_disk *old)
{
	for (struct inventory_layer *layer = disk->top; layer; layer = layer->below) {
		const struct inventory_layer *was = inventory_layer_in(old, layer->path);
		const struct inventory_former *former =
		    inventory_former_at(f->inventory, layer->path);
		if (was) {
			const struct inventory_layer *above = inventory_layer_above(old, was);
			layer->made_for = was->made_for;
			layer->keeps = is_merged(above, old, disk) ? above->keeps : was->keeps;
			layer->merging = is_still_merging(f, disk, layer, was);
			if (!has_same_data(f, old, was))
				spoil(disk, layer);
			/* No job has written to a layer that still keeps a snapshot. */
			layer->opened = was->opened && f->seen->live && !layer->keeps;
		} else if (former) {
			layer->made_for = former->made_for;
		}
	}
}

/* A snapshot begins when the VM has the overlay that was planned for it. */
static void begin_snapshots(const struct following *f, const struct inventory_disk *disk)
{
	for (const struct inventory_layer *layer = disk->top; layer->below; layer = layer->below) {
		const struct inventory_former *former =
		    inventory_former_at(f->inventory, layer->path);
		if (former && former->fate == INVENTORY_PLANNED)
			layer->below->keeps = former->made_for;
	}
}

/*
 * A layer keeps a snapshot only below the overlay that was made for it: any other way to that
 * layer has led the guest's writes, or a commit, into it.
 */
static void judge_layers(const struct following *f, struct inventory_disk *disk)
{
	unsigned above = 0;
	for (struct inventory_layer *layer = disk->top; layer; layer = layer->below) {
		bool is_job = same(layer->path, disk->job);
		if (is_job)
			spoil(disk, layer);
		if (layer->keeps != above)
			layer->keeps = 0;
		if (!layer->below)
			layer->made_for = 0; /* `virsh blockpull` has made it an ordinary image */
		layer->opened |= is_job || f->seen->job_runs;
		above = layer->made_for;
	}
}

/* The images were read before the sighting, and so perhaps before QEMU has ended its merge. */
static bool is_in_merge(const struct inventory_disk *disk, const struct inventory_disk *old,
			const struct inventory_layer *layer, bool in_use)
{
	const struct inventory_layer *was = inventory_layer_in(old, layer->path);
	return inventory_is_in_merge(disk, layer) ||
	       (in_use && old && was && !old->top->merging && inventory_is_in_merge(old, was));
}

static void stamp_layers(const struct following *f, struct inventory_disk *disk,
			 const struct inventory_disk *old, bool in_use)
{
	for (struct inventory_layer *layer = disk->top; layer; layer = layer->below) {
		const struct image *image = NULL;
		bool is_written = in_use && (layer == disk->top || same(layer->path, disk->job));
		if (layer->in_unit && !is_written && !is_in_merge(disk, old, layer, in_use))
			image = images_get(f->images, layer->path);
		layer->stamp = image ? image->stamp : (struct image_stamp){};
		layer->opened &= in_use && layer != disk->top;
	}
}

static enum inventory_fate fate_of(const struct inventory_layer *layer,
				   const struct inventory_disk *old,
				   const struct inventory_disk *disk)
{
	bool has_switched = same(disk->top->path, old->job);
	if ((has_switched && old->own_job && layer == old->top) || is_merged(layer, old, disk))
		return INVENTORY_MERGED;
	if (has_switched || inventory_layer_in(disk, old->top->path))
		return INVENTORY_SUPERSEDED;
	return INVENTORY_ABANDONED;
}

static void note_formers(const struct following *f, const struct inventory_disk *disk,
			 const struct inventory_disk *old)
{
	for (const struct inventory_layer *layer = old->top; layer; layer = layer->below) {
		if (inventory_layer_in(disk, layer->path))
			continue;
		struct inventory_former *former =
		    inventory_add_former(f->inventory, layer->path, layer->made_for,
					 fate_of(layer, old, disk));
		former->disk = disk->id;
		if (former->fate == INVENTORY_ABANDONED && layer->below)
			former->base = layer->below->stamp;
	}
}

/* ---- what is on one host only ---------------------------------------------------------------- */

static void set_outside(struct inventory_disk *disk, const char *name)
{
	disk->outside = name;
	disk->inside = disk->inside_format = ""; /* no image above is of any use without it */
}

/*
 * A layer on this host alone has data of the VM if the VM writes to it, or did, or if it lies on an
 * image of the unit. Any other may be a template that both hosts have.
 */
static void find_outside(struct inventory_disk *disk, const struct inventory_disk *old)
{
	const char *unsure = NULL;
	for (const struct inventory_layer *layer = disk->top; layer; layer = layer->below) {
		if (layer->in_unit && unsure)
			set_outside(disk, g_steal_pointer(&unsure));
		if (!layer->local[0] && !disk->inside[0]) {
			disk->inside = layer->path;
			disk->inside_format = layer->format;
		}
		if (!layer->local[0])
			continue;
		if ((layer == disk->top && !layer->missing) ||
		    (old && same(old->outside, layer->local))) {
			set_outside(disk, layer->local);
			unsure = NULL;
		} else if (!layer->missing) {
			unsure = layer->local;
		}
	}
}

/* A copy that the VM has switched to has no chain that leads back to what it was made from. */
static void keep_way_back(const struct following *f, struct inventory_disk *disk,
			  const struct inventory_disk *old)
{
	if (!old)
		old = inventory_disk_at(f->inventory, disk->target);
	if (old && disk->outside[0] && !disk->inside[0] && !inventory_layer_in(disk, old->inside)) {
		disk->inside = old->inside;
		disk->inside_format = old->inside_format;
	}
}

/* ---- the disks ------------------------------------------------------------------------------- */

/* An image that is gone no longer names its base. */
static void complete_chain(const struct inventory_disk *disk, const struct inventory_disk *old)
{
	struct inventory_layer *lowest = inventory_layer_above(disk, NULL);
	const struct inventory_layer *was = inventory_layer_in(old, lowest->path);
	if (lowest->missing && old && was && same(disk->top->path, old->top->path))
		lowest->below = was->below;
}

static void follow_disk(const struct following *f, struct inventory_disk *disk)
{
	const struct inventory_disk *old = with_id(f->inventory->disks, disk->id);
	if (!old)
		disk->id = ++f->inventory->last_disk;
	disk->attached = true;
	disk->redefined = !f->seen->ended && !inventory_is_wanted(f->seen->wants, disk->top->path);
	complete_chain(disk, old);
	inherit_layers(f, disk, old);
	begin_snapshots(f, disk);
	judge_layers(f, disk);
	stamp_layers(f, disk, old, !f->seen->ended);
	find_outside(disk, old);
	keep_way_back(f, disk, old);
	if (old)
		note_formers(f, disk, old);
}

/* A disk of one image needs no record: whoever attaches it again names the right file. */
static bool is_worth_keeping(const struct following *f, const struct inventory_disk *disk)
{
	if (disk->outside[0] || (disk->top->below && images_get(f->images, disk->top->path)))
		return true;
	/* A revert does not need the overlays above the snapshot. */
	const struct inventory_layer *base = disk->top->below;
	while (base && base->below && !images_get(f->images, base->path))
		base = base->below;
	for (const struct inventory_disk *seen = f->seen->disks; base && seen; seen = seen->next)
		if (seen != disk && inventory_layer_in(seen, base->path))
			return false;
	return base && base->keeps && images_get(f->images, base->path);
}

/* The other host must not start a VM without a disk that it had until its end. */
static void detach(const struct following *f, struct inventory_disk *disk)
{
	if (disk->attached && f->inventory->running)
		stamp_layers(f, disk, NULL, false);
	disk->attached = disk->redefined = disk->own_job = false;
	disk->job = "";
	if (!f->seen->ended)
		disk->outside = "";
}

static void replace_disks(const struct following *f)
{
	struct inventory_disk *disks = f->seen->disks, **end = &disks, *next;
	while (*end)
		end = &(*end)->next;
	for (struct inventory_disk *old = f->inventory->disks; old; old = next) {
		next = g_steal_pointer(&old->next);
		if (with_id(disks, old->id))
			continue;
		detach(f, old);
		if (!is_worth_keeping(f, old))
			continue;
		*end = old;
		end = &old->next;
	}
	f->inventory->disks = disks;
}

/* ---- the other images ------------------------------------------------------------------------ */

/* A file that has gone is remembered as long as the definition names it. */
static void prune_formers(const struct following *f)
{
	for (struct inventory_former **at = &f->inventory->formers; *at;) {
		const char *path = (*at)->path;
		bool matters =
		    images_get(f->images, path) || inventory_is_wanted(f->seen->wants, path);
		if (matters && !inventory_disk_with(f->inventory, path))
			at = &(*at)->next;
		else
			*at = (*at)->next;
	}
}

static bool is_written_by_vm(const struct following *f, const char *path)
{
	for (const struct inventory_disk *disk = f->inventory->disks; disk; disk = disk->next)
		if (disk->attached && (same(disk->top->path, path) || same(disk->job, path)))
			return true;
	return inventory_is_wanted(f->seen->wants, path);
}

/* A commit may make any lower layer the top, before the next sighting. */
static bool may_be_written_by_vm(const struct following *f, const char *path)
{
	const struct inventory_disk *disk = inventory_disk_with(f->inventory, path);
	return (disk && disk->attached) || is_written_by_vm(f, path);
}

static bool is_backup_file(const struct following *f, const char *path)
{
	return f->seen->backup_files &&
	       g_ptr_array_find_with_equal_func((GPtrArray *)f->seen->backup_files, path,
						g_str_equal, NULL);
}

/*
 * An overlay that keeps being written to belongs to somebody else. That must be seen twice: the
 * first writer may have been the VM, if libvirt has reported a new snapshot too late.
 */
static enum vm_writer writer_of(const struct following *f, const struct image *overlay)
{
	const struct inventory_other *was = inventory_other_at(f->inventory, overlay->path);
	if (!was)
		return VM_WRITER_NONE;
	if (images_same_stamp(was->stamp, overlay->stamp))
		return was->writer;
	return was->writer == VM_WRITER_NONE ? VM_WRITER_UNKNOWN : VM_WRITER_OTHER;
}

static void add_other(const struct following *f, struct inventory_other **list, const char *path,
		      enum vm_writer writer, struct image_stamp stamp)
{
	struct inventory_other *other = inventory_alloc(f->inventory, sizeof *other);
	other->path = inventory_text(f->inventory, path);
	other->writer = writer;
	/* Each change of a stamp would cause a save. */
	if (writer != VM_WRITER_OTHER)
		other->stamp = stamp;
	other->next = *list;
	*list = other;
}

static void list_others(const struct following *f)
{
	struct inventory_other *others = NULL;
	const GPtrArray *overlays = f->images->overlays, *backup_files = f->seen->backup_files;
	for (unsigned i = overlays->len; i-- > 0;) {
		const struct image *o = overlays->pdata[i];
		if (may_be_written_by_vm(f, o->base) && !is_written_by_vm(f, o->path) &&
		    !inventory_disk_with(f->inventory, o->path) && !is_backup_file(f, o->path))
			add_other(f, &others, o->path, writer_of(f, o), o->stamp);
	}
	for (unsigned i = 0; backup_files && i < backup_files->len; i++)
		if (!is_written_by_vm(f, backup_files->pdata[i]))
			add_other(f, &others, backup_files->pdata[i], VM_WRITER_OTHER,
				  (struct image_stamp){});
	f->inventory->others = others;
}

void inventory_follow(struct inventory *inventory, struct images *images,
		      const struct inventory_sighting *seen)
{
	const struct following f = {inventory, images, seen};
	identify(&f, has_its_top);
	identify(&f, is_on_its_images);
	for (struct inventory_disk *disk = seen->disks; disk; disk = disk->next)
		follow_disk(&f, disk);
	replace_disks(&f);
	prune_formers(&f);
	if (images->overlays)
		list_others(&f);
	inventory->host = inventory_text(inventory, seen->host);
	inventory->running = !seen->ended;
	inventory->derived = false;
}
