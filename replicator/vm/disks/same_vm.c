// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/disks/same_vm.h"

#include "vm/disks/volume.h"

/* Different VMs may have a CD or a backing file in common. A source without a name goes by its
 * disk's type. */
static bool identifies_vm(const struct vt_layer *l)
{
	return vt_layer_is_top(l) && l->disk->written && strcmp(l->name, l->disk->image.type) != 0;
}

static bool is_same_image(const struct vt_layer *a, const struct vt_layer *b)
{
	if (a->path[0] || b->path[0])
		return strcmp(a->path, b->path) == 0;
	return strcmp(a->pool, b->pool) == 0 && strcmp(a->name, b->name) == 0;
}

static bool has_image(const struct def_vm *def, struct vt_disks where, const struct vt_layer *image)
{
	struct vt_walk walk = vt_layers_of(def, where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (identifies_vm(l) && is_same_image(l, image))
			return true;
	return false;
}

bool vm_is_same(virDomainPtr other, const struct def_vm *ours, const char *directory,
		const char *at)
{
	const struct vt_disks where =
	    vt_disks_with_volumes(virDomainGetConnect(other), directory, at);
	DEF_AUTO struct def_vm theirs = def_query(other, VIR_DOMAIN_XML_INACTIVE);
	struct vt_walk walk = vt_layers_of(&theirs, where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (identifies_vm(l) && (l->place == VT_IN_UNIT || has_image(ours, where, l)))
			return true;
	return false;
}
