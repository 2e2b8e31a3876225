// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/disks/outside.h"

#include <errno.h>

/* The layers of one disk come from the top down. */
struct recording {
	const struct vm_saved *old;
	struct vm_saved *fresh;
	bool live;
	const struct def_disk *disk;
	/* The last layer above on this host alone, if it may be a template on both hosts. */
	char unsure[VT_PATH_MAX];
	bool has_old_image; /* the one that was recorded is still in the chain */
};

/* No image above this layer is of any use without it. */
static void set_outside(struct vm_disk *d, const char *name)
{
	vt_xml_copy(d->outside, sizeof d->outside, name);
	d->image[0] = d->format[0] = '\0';
}

/*
 * A layer on this host alone has data of the VM if the VM writes to it, or did, or if it lies on an
 * image of the unit. A VM that is off has written nothing to what is not there.
 */
static void take_local(struct recording *r, const struct vt_layer *l, const struct vm_disk *old,
		       struct vm_disk *d)
{
	const char *name = l->path[0] ? l->path : l->name;
	bool there = r->live || (l->path[0] && (l->error == 0 || l->error == ETIMEDOUT));
	if ((l->depth == 0 && there) || (old && strcmp(old->outside, name) == 0)) {
		set_outside(d, name);
		r->unsure[0] = '\0';
	} else if (there) {
		vt_xml_copy(r->unsure, sizeof r->unsure, name);
	}
}

static void take_reachable(struct recording *r, const struct vt_layer *l, struct vm_disk *d)
{
	if (l->place == VT_IN_UNIT && r->unsure[0]) {
		set_outside(d, r->unsure);
		r->unsure[0] = '\0';
	}
	if (d->image[0])
		return;
	vt_xml_copy(d->image, sizeof d->image, l->path);
	vt_xml_copy(d->format, sizeof d->format, l->format[0] ? l->format : "raw");
}

/*
 * A copy that the VM has switched to has no chain that leads back to the image that it was made
 * from.
 */
static void end_disk(struct recording *r)
{
	if (!r->disk)
		return;
	const struct vm_disk *old = vm_saved_disk(r->old, r->disk->target);
	struct vm_disk *d = vm_saved_add_disk(r->fresh, r->disk->target);
	if (d && old && d->outside[0] && !d->image[0] && !r->has_old_image) {
		memcpy(d->image, old->image, sizeof d->image);
		memcpy(d->format, old->format, sizeof d->format);
	}
}

static void take_layer(struct recording *r, const struct vt_layer *l)
{
	if (!l->disk->lasting || l->copy)
		return;
	if (l->disk != r->disk) {
		end_disk(r);
		r->disk = l->disk;
		r->unsure[0] = '\0';
		r->has_old_image = false;
	}
	const struct vm_disk *old = vm_saved_disk(r->old, l->target);
	struct vm_disk *d = vm_saved_add_disk(r->fresh, l->target);
	if (!d)
		return;
	if (old && strcmp(old->image, l->path) == 0)
		r->has_old_image = true;
	if (l->place == VT_LOCAL)
		take_local(r, l, old, d);
	else if (!l->data_file)
		take_reachable(r, l, d);
}

/*
 * For a VM that is off, libvirt reports what it would start with, which may not be what it wrote
 * to.
 */
static void keep_what_it_ran_with(const struct vm_saved *old, struct vm_saved *fresh)
{
	for (unsigned i = 0; i < old->disk_count; i++) {
		const struct vm_disk *was = &old->disk[i];
		if (!was->outside[0])
			continue;
		struct vm_disk *d = vm_saved_add_disk(fresh, was->target);
		if (d && !d->outside[0])
			*d = *was;
	}
}

void vm_outside_record(const struct def_vm *def, const char *directory, const char *at,
		       const struct vm_saved *old, struct vm_saved *fresh)
{
	struct recording r = {.old = old, .fresh = fresh, .live = def->live};
	struct vt_walk walk =
	    vt_layers_of(def, (struct vt_disks){.directory = directory, .at = at});
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		take_layer(&r, l);
	end_disk(&r);
	if (fresh->off || !def->valid)
		keep_what_it_ran_with(old, fresh);
}
