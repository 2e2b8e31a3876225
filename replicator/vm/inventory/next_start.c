// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/inventory/next_start.h"

#include <errno.h>

#include "vm/disks/disks.h"
#include "base/text/shell.h"
#include "vm/inventory/chain.h"

/* Puts the images above `base`, up to `image`, on the disk. The lowest comes first. */
static void stack(const struct records *r, xmlNode *disk, const char *base, const char *image)
{
	g_autoptr(GPtrArray) chain = g_ptr_array_new();
	for (; strcmp(image, base) != 0; image = images_get(r->images, image)->base)
		g_ptr_array_insert(chain, 0, (char *)image);
	for (unsigned i = 0; i < chain->len; i++)
		vm_disks_add_overlay(disk, chain->pdata[i]);
}

void records_enter_image(const struct records *r, const struct def_disk *disk, const char *image,
			 const char *format)
{
	struct def_disk alone = *disk;
	alone.next = NULL;
	struct vt_walk walk = {.where = r->where, .disk = &alone};
	const struct vt_layer *top = vt_layers_next(&walk);
	const struct def_image *lower = records_named_below(r, disk, image);
	if (lower)
		vm_disks_drop_overlays(disk->image.node, lower->node);
	else if (top && top->path[0] && images_is_below(r->images, top->path, image))
		stack(r, disk->image.node, top->path, image);
	else
		vm_disks_set_image(disk->image.node, image, format);
}

/* libvirt would leave an optional disk out, and the guest take that for its new state. */
static int check_disks(const struct records *r, const struct def_vm *def, struct vt_fail *fail)
{
	bool found = false;
	for (const struct def_disk *disk = def->disks; disk; disk = disk->next) {
		found |= !disk->drive;
		if (disk->drive || !disk->image.file[0] || strcmp(disk->policy, "optional") != 0)
			continue;
		int error = vt_layers_locate(r->where, disk->image.file).error;
		if (error != 0 && error != ETIMEDOUT)
			return vt_fail(fail, -error, "its disk %s is missing: %s: %s", disk->target,
				       disk->image.file, strerror(error));
	}
	if (!found)
		return vt_fail(fail, -EINVAL, "it has no disk");
	return 0;
}

static int choose(struct records *r, enum records_occasion occasion, struct vt_fail *fail)
{
	const struct inventory_circumstances how = {
	    .edited = r->comment.host[0] != '\0',
	    .ran_here = records_ran_here(r),
	    .shut_down = occasion == RECORDS_SHUT_DOWN || occasion == RECORDS_RESTART_AHEAD,
	    .forecast = occasion >= RECORDS_TAKEOVER_AHEAD,
	};
	if (!how.forecast && inventory_needs_scan(r->inventory) && images_scan(r->images, fail) < 0)
		return fail->code;
	if (inventory_choose(r->inventory, r->images, how, r->wants, &r->unclear))
		return 0;
	const struct inventory_doubt *d = &r->unclear;
	const char *what =
	    VT_WORD("it is unclear which image of disk %s has the right data", d->target);
	if (!d->why)
		return vt_fail(fail, -EUCLEAN, "%s: the guest may have written to %s or to %s",
			       what, d->lower, d->upper);
	return vt_fail(fail, -EUCLEAN, "%s: %s is below %s, %s", what, d->lower, d->upper, d->why);
}

static char *text_of(const struct def_vm *def)
{
	char *xml = vm_disks_format_xml(def->doc);
	if (!xml)
		g_error("out of memory");
	return xml;
}

/* def has the values of xml. */
static char *with_aligned_chains(const struct records *r, const struct def_vm *def, const char *xml)
{
	bool changed = false;
	for (const struct inventory_want *want = r->wants; want; want = want->next)
		changed |= records_align_chain(r, def_disk(def, want->target), want->image);
	if (changed)
		return text_of(def);
	return g_strdup(xml);
}

char *records_choose(struct records *r, const char *xml, enum records_occasion occasion,
		     struct vt_fail *fail)
{
	bool changed = false;
	DEF_AUTO struct def_vm def = def_read(xml);
	r->unclear.target = NULL;
	r->wants = records_wants(r, &def);
	if (!def.valid)
		return g_strdup(xml);
	if (check_disks(r, &def, fail) < 0 || choose(r, occasion, fail) < 0)
		return NULL;
	for (const struct inventory_want *want = r->wants; want; want = want->next) {
		if (strcmp(want->image, want->path) == 0)
			continue;
		records_enter_image(r, def_disk(&def, want->target), want->image,
				    want->image_format);
		changed = true;
	}
	if (!changed)
		return with_aligned_chains(r, &def, xml);
	g_autofree char *entered = text_of(&def);
	DEF_AUTO struct def_vm chosen = def_read(entered);
	return with_aligned_chains(r, &chosen, entered);
}

char *records_as_files(const struct records *r, const char *xml)
{
	bool changed = false;
	DEF_AUTO struct def_vm def = def_read(xml);
	for (const struct inventory_want *want = records_wants(r, &def); want; want = want->next) {
		const struct def_disk *disk = def_disk(&def, want->target);
		if (!disk->image.pool[0] || !vt_path_inside(want->path, r->where.directory))
			continue;
		vm_disks_set_image(disk->image.node, want->path,
				   want->format[0] ? want->format : "raw");
		changed = true;
	}
	if (changed)
		return text_of(&def);
	return g_strdup(xml);
}

char *records_next_definition(struct records *r, struct vt_fail *fail)
{
	struct vt_fail why;
	const struct inventory_disk *outside = inventory_outside(r->inventory);
	if (records_check_definition(r, fail) < 0)
		return NULL;
	if (outside) {
		vt_fail(fail, -EXDEV, "the newest data of disk %s is outside the unit, in %s",
			outside->target, outside->outside);
		return NULL;
	}
	g_autofree char *xml = records_choose(r, r->xml, RECORDS_START, &why);
	if (xml)
		return records_as_files(r, xml);
	vt_fail(fail, -EINVAL, "the VM would not be started: %s", why.text);
	return NULL;
}
