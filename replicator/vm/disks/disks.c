// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/disks/disks.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "vm/definition/cache.h"

struct fitting {
	const char *directory, *at; /* without symbolic links */
	struct def_vm *def;
	const struct vm_saved *saved;
	struct vm_images *images; /* NULL until find_images() has run */
	struct vm_changes *changes;
	struct vm_refusal *refusal;
};

/* Returns true if another disk of the domain has this image. */
static bool is_taken(const struct fitting *f, const char *image)
{
	char real[VT_PATH_MAX];
	for (const struct def_disk *d = f->def->disks; d; d = d->next) {
		if (d->drive || !d->image.file[0])
			continue;
		vm_real_path(d->image.file, real);
		if (strcmp(real, image) == 0)
			return true;
	}
	return false;
}

static xmlNode *driver_of(xmlNode *disk)
{
	xmlNode *driver = vt_xml_child(disk, "driver");
	if (driver)
		return driver;
	return vt_xml_set(xmlNewChild(disk, NULL, (const xmlChar *)"driver", NULL), "name", "qemu");
}

void vm_disks_bypass_cache(xmlNode *disk)
{
	if (vm_cache_of(vt_xml_attr(driver_of(disk), "cache")) != VM_CACHE_DIRECT)
		vt_xml_set(driver_of(disk), "cache", "none");
}

/* The backing files that the definition records for the old image do not apply to the new one. */
void vm_disks_set_image(xmlNode *disk, const char *image, const char *format)
{
	vt_xml_set(driver_of(disk), "type", format);
	if (!vt_xml_has(disk, "type", "file") && !vt_xml_has(disk, "type", "")) {
		vt_xml_drop(vt_xml_child(disk, "source"));
		vt_xml_set(disk, "type", "file");
	}
	xmlNode *source = vt_xml_child(disk, "source");
	if (!source)
		source = xmlNewChild(disk, NULL, (const xmlChar *)"source", NULL);
	vt_xml_set(source, "file", image);
	vt_xml_drop(vt_xml_child(source, "dataStore"));
	vt_xml_drop(vt_xml_child(disk, "backingStore"));
}

void vm_disks_set_base(xmlNode *disk, const char *image, const char *format)
{
	vt_xml_drop(vt_xml_child(disk, "backingStore"));
	xmlNode *base = xmlNewChild(disk, NULL, (const xmlChar *)"backingStore", NULL);
	vt_xml_set(base, "type", "file");
	vt_xml_set(xmlNewChild(base, NULL, (const xmlChar *)"format", NULL), "type", format);
	vt_xml_set(xmlNewChild(base, NULL, (const xmlChar *)"source", NULL), "file", image);
}

static void describe(struct vm_change *change, const struct def_disk *disk, const char *from,
		     const char *to)
{
	vt_xml_copy(change->disk, sizeof change->disk, disk->target);
	vt_xml_copy(change->from, sizeof change->from, from);
	vt_xml_copy(change->to, sizeof change->to, to);
}

static void note_change(struct vm_changes *c, const struct def_disk *disk, const char *from,
			const char *to)
{
	if (c->count < VM_CHANGES_MAX)
		describe(&c->change[c->count++], disk, from, to);
}

/* Finds the overlays once, leaving out those that the VM has finished with. */
static int find_images(struct fitting *f)
{
	if (f->images)
		return 0;
	int rc = vm_images_find(f->directory, f->at, &f->images, &f->refusal->why);
	if (rc != 0)
		return rc;
	unsigned kept = 0;
	for (unsigned i = 0; i < f->images->count; i++) {
		struct vm_overlay *o = &f->images->overlay[i];
		if (vm_saved_unused(f->saved, o))
			continue;
		o->doubtful = vm_saved_find(f->saved, o->path) != NULL;
		f->images->overlay[kept++] = *o;
	}
	f->images->count = kept;
	return 0;
}

/* Returns the overlay at `path` if `base` is below it in its chain, otherwise NULL. */
static const struct vm_overlay *overlay_above(const struct vm_images *images, const char *base,
					      const char *path)
{
	for (unsigned i = 0; i < images->count && vm_images_is_below(images, base, path); i++)
		if (strcmp(images->overlay[i].path, path) == 0)
			return &images->overlay[i];
	return NULL;
}

/*
 * Returns the record of what the VM last wrote to as this disk, or NULL. A disk may have another
 * target by now, so it is matched by its images first.
 */
static const struct vm_disk *last_used(const struct fitting *f, const struct def_disk *disk,
				       const char *image)
{
	const struct vm_disk *first = f->saved->disk, *end = first + f->saved->disk_count;
	for (const struct vm_disk *used = first; used < end; used++)
		if (image[0] && strcmp(used->image, image) == 0)
			return used;
	const struct vm_disk *namesake = vm_saved_disk(f->saved, disk->target);
	if (namesake && vm_images_is_below(f->images, image, namesake->image))
		return namesake;
	for (const struct vm_disk *used = first; used < end; used++)
		if (vm_images_is_below(f->images, image, used->image) && !is_taken(f, used->image))
			return used;
	return namesake && !is_taken(f, namesake->image) ? namesake : NULL;
}

/* The definition is the newer one only if a person has entered it after the VM's last write. */
static bool is_revert(const struct fitting *f, const struct vm_disk *used, const char *image)
{
	if (!used || used->undefined)
		return false;
	const struct vm_overlay *overlay = overlay_above(f->images, image, used->image);
	return overlay && !vm_time_before(f->saved->entered, overlay->written);
}

/*
 * Returns true if the VM must continue with the image that it used, not with the one that the
 * definition names. A person who has moved the used image away has given it up.
 */
static bool outranks_definition(const struct fitting *f, const struct vm_disk *used,
				const char *image)
{
	if (!used->image[0] || strcmp(used->image, image) == 0)
		return false;
	/* A finished blockcommit makes the base the newer one. vm_images_choose() reports that. */
	const struct vm_overlay *overlay = overlay_above(f->images, image, used->image);
	if (overlay)
		return !vm_time_before(overlay->written, overlay->base_written);
	const struct vt_disks where = {.directory = f->directory, .at = f->at};
	return used->undefined && vt_layers_locate(where, used->image).error == 0;
}

/*
 * If a person wrote the definition, and nothing shows what the VM used, an overlay that is older
 * than that is in doubt.
 */
static void doubt_older_overlays(struct fitting *f, bool image_was_used)
{
	for (unsigned i = 0; i < f->images->count; i++) {
		struct vm_overlay *o = &f->images->overlay[i];
		o->bypassed = !image_was_used && vm_time_before(o->written, f->saved->entered);
	}
}

/* The VM is known to have written to this image last. So an older overlay on it was committed, even
 * if the definition still names that. */
static void forget_committed_overlays(struct fitting *f, const char *image)
{
	unsigned kept = 0;
	for (unsigned i = 0; i < f->images->count; i++) {
		const struct vm_overlay *o = &f->images->overlay[i];
		if (strcmp(o->base, image) != 0 || !vm_time_before(o->written, o->base_written))
			f->images->overlay[kept++] = *o;
	}
	f->images->count = kept;
}

/*
 * `vmtwin snapshot` lets a guest write to another top image only after that is saved. So its
 * overlay on the saved top image is empty or committed, and there is no doubt about it: it is
 * obsolete if the image was written to later, and as good as the image otherwise.
 */
static void settle_snapshot_overlays(struct fitting *f, const char *image)
{
	unsigned kept = 0;
	for (unsigned i = 0; i < f->images->count; i++) {
		struct vm_overlay *o = &f->images->overlay[i];
		bool is_ours = strcmp(o->base, image) == 0 && vm_has_snapshot_name(o->path);
		if (is_ours)
			o->doubtful = false;
		if (!is_ours || !vm_time_before(o->written, o->base_written))
			f->images->overlay[kept++] = *o;
	}
	f->images->count = kept;
}

static int replace_image(struct fitting *f, struct def_disk *disk, const char *next,
			 const char *format)
{
	struct vt_fail *why = &f->refusal->why;
	const char *old = disk->image.name;
	snprintf(f->refusal->overlay, sizeof f->refusal->overlay, "%s", next);
	if (is_taken(f, next))
		return vt_fail(why, -EBUSY, "%s is the backing file of %s, another disk of this VM",
			       old, next);
	if (disk->image.encrypted || disk->image.sliced)
		return vt_fail(why, -EINVAL,
			       "%s is older than %s, and is encrypted or a part of a file", old,
			       next);
	note_change(f->changes, disk, old, next);
	vm_disks_set_image(disk->image.node, next, format);
	disk->image.file = def_strdup(f->def, next);
	return 0;
}

static bool has_undefined_disk(const struct vm_saved *saved)
{
	for (unsigned i = 0; i < saved->disk_count; i++)
		if (saved->disk[i].undefined)
			return true;
	return false;
}

/*
 * An overlay on the image that the VM used last is a snapshot that was not saved any more. Returns
 * 0, or negative errno with the reason in refusal.
 */
static int fit_disk(struct fitting *f, struct def_disk *disk)
{
	char image[VT_PATH_MAX], next[VT_PATH_MAX];
	struct vt_fail *why = &f->refusal->why;
	const char *file = disk->image.file;
	vm_real_path(file, image);
	vt_xml_copy(f->refusal->disk, sizeof f->refusal->disk, disk->target);
	/* libvirt would leave the disk out, and the guest take that for its new state */
	bool optional = file[0] && strcmp(disk->policy, "optional") == 0;
	if (optional && !vt_path_hangs(file) && access(file, F_OK) != 0)
		return vt_fail(why, -errno, "%s: %s", file, strerror(errno));
	if (!disk->written ||
	    !(vt_path_inside(image, f->directory) || has_undefined_disk(f->saved)))
		return 0;
	if (find_images(f) != 0)
		return why->code;
	const struct vm_disk *used = last_used(f, disk, image);
	if (is_revert(f, used, image)) {
		describe(&f->changes->revert, disk, used->image, image);
		return 0;
	}
	bool goes_on = used && outranks_definition(f, used, image);
	const char *start = goes_on ? used->image : image;
	if (goes_on && used->undefined)
		forget_committed_overlays(f, start);
	bool was_used = used && strcmp(used->image, start) == 0;
	if (was_used)
		settle_snapshot_overlays(f, start);
	doubt_older_overlays(f, was_used);
	enum vm_choice choice = vm_images_choose(f->images, start, next, why);
	if (choice == VM_IMAGE_FITS) {
		if (goes_on)
			return replace_image(f, disk, start, used->format);
		return 0;
	}
	/*
	 * The overlay was committed, and by the files' times the VM has not written to its base
	 * since. Those times come from two clocks, so the decision about a snapshot's overlay does
	 * not depend on them.
	 */
	bool is_committed = choice == VM_IMAGE_NEWER && strcmp(next, image) == 0;
	if (is_committed && goes_on && vm_has_snapshot_name(image))
		return replace_image(f, disk, start, used->format);
	if (is_committed)
		return 0;
	if (choice == VM_IMAGE_NEWER)
		return replace_image(f, disk, next, "qcow2"); /* all overlays are qcow2 */
	snprintf(f->refusal->overlay, sizeof f->refusal->overlay, "%s", next);
	return why->code;
}

static int fit_disks(struct fitting *f)
{
	bool found = false;
	for (struct def_disk *disk = f->def->disks; disk; disk = disk->next) {
		if (disk->drive)
			continue;
		found = true;
		int rc = fit_disk(f, disk);
		if (rc != 0)
			return rc;
	}
	f->refusal->disk[0] = '\0';
	if (!found)
		return vt_fail(&f->refusal->why, -ENOENT, "it has no disk");
	return 0;
}

char *vm_disks_format_xml(xmlDoc *doc)
{
	xmlChar *text = NULL;
	int len = 0;
	xmlDocDumpMemory(doc, &text, &len);
	char *copy = NULL;
	if (text)
		copy = strdup((const char *)text);
	xmlFree(text);
	return copy;
}

char *vm_disks_choose_images(const char *xml, const char *directory, const char *at,
			     const struct vm_saved *saved, struct vm_changes *changes,
			     struct vm_refusal *refusal)
{
	char root[VT_PATH_MAX];
	*refusal = (struct vm_refusal){.why = {.code = 0}};
	changes->count = 0;
	changes->revert.disk[0] = '\0';
	vm_real_path(directory, root);
	DEF_AUTO struct def_vm def = def_read(xml);
	struct fitting f = {
	    .directory = root,
	    .at = at,
	    .def = &def,
	    .saved = saved,
	    .changes = changes,
	    .refusal = refusal,
	};
	if (def.valid)
		fit_disks(&f);
	char *out = NULL;
	if (refusal->why.code == 0 && changes->count)
		out = vm_disks_format_xml(def.doc);
	else if (refusal->why.code == 0)
		out = strdup(xml);
	if (!out && refusal->why.code == 0)
		vt_fail(&refusal->why, -ENOMEM, "no memory");
	vm_images_free(f.images);
	return out;
}

/* ---- which images are in use ----------------------------------------------------------------- */

static bool is_source(const struct vm_sources *used, const char *path)
{
	for (unsigned i = 0; i < used->count && i < VM_SOURCES_MAX; i++)
		if (strcmp(used->path[i], path) == 0)
			return true;
	return false;
}

static void add_source(struct vm_sources *out, const char *file)
{
	char real[VT_PATH_MAX];
	vm_real_path(file, real);
	if (!file[0] || is_source(out, real))
		return;
	unsigned index = out->count++;
	if (index < VM_SOURCES_MAX)
		snprintf(out->path[index], sizeof out->path[index], "%s", real);
}

void vm_disks_add_sources(const struct def_vm *def, struct vm_sources *out)
{
	for (const struct def_disk *d = def->disks; d; d = d->next) {
		if (d->drive)
			continue;
		add_source(out, d->image.file);
		add_source(out, d->mirror.file);
	}
}

static bool is_volume(const struct def_vm *def, const char *target)
{
	const struct def_disk *disk = def_disk(def, target);
	return disk && disk->image.pool[0];
}

void vm_disks_mark_undefined(const struct def_vm *defined, struct vm_saved *saved)
{
	struct vm_sources *named = calloc(1, sizeof *named);
	if (!named)
		return;
	vm_disks_add_sources(defined, named);
	bool known = defined->valid && named->count <= VM_SOURCES_MAX;
	for (struct vm_disk *d = saved->disk; known && d < saved->disk + saved->disk_count; d++)
		d->undefined = d->image[0] && !d->outside[0] && !is_source(named, d->image) &&
			       !is_volume(defined, d->target);
	free(named);
}

void vm_disks_keep_undefined(const struct vm_saved *before, struct vm_saved *saved)
{
	for (unsigned i = 0; i < before->disk_count; i++) {
		const struct vm_disk *was = &before->disk[i];
		if (!was->undefined)
			continue;
		struct vm_disk *d = vm_saved_add_disk(saved, was->target);
		if (d)
			*d = *was;
	}
}

void vm_disks_undefined_sources(const struct vm_saved *saved, struct vm_sources *out)
{
	for (unsigned i = 0; i < saved->disk_count; i++)
		if (saved->disk[i].undefined)
			add_source(out, saved->disk[i].image);
}

bool vm_disks_same_images(const char *xml, const char *other_xml)
{
	if (strcmp(xml, other_xml) == 0)
		return true;
	DEF_AUTO struct def_vm one = def_read(xml);
	DEF_AUTO struct def_vm other = def_read(other_xml);
	const struct def_disk *a = one.disks, *b = other.disks;
	while (a && b && strcmp(a->image.name, b->image.name) == 0) {
		a = a->next;
		b = b->next;
	}
	return !a && !b;
}

int vm_disks_in_unit(const char *xml, struct vt_disks where)
{
	int found = 0;
	DEF_AUTO struct def_vm def = def_read(xml);
	struct vt_walk walk = vt_layers_of(&def, where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (found >= 0 && vt_layer_is_top(l) && !l->disk->drive && l->place == VT_IN_UNIT)
			found = l->error == 0 ? found + 1 : -1;
	return found;
}

void vm_disks_add_backup_targets(const char *xml, const char *directory, struct vm_sources *out)
{
	char root[VT_PATH_MAX], file[VT_PATH_MAX];
	xmlDoc *doc = NULL;
	if (xml[0])
		doc = vt_xml_read(xml);
	const xmlNode *disks = vt_xml_child(doc ? xmlDocGetRootElement(doc) : NULL, "disks");
	vm_real_path(directory, root);
	for (const xmlNode *n = disks ? disks->children : NULL; n; n = n->next) {
		const xmlNode *to = vt_xml_child(n, "scratch"); /* in pull mode */
		vm_real_path(vt_xml_attr(to ? to : vt_xml_child(n, "target"), "file"), file);
		if (vt_path_inside(file, root))
			add_source(out, file);
	}
	xmlFreeDoc(doc);
}

static int by_path(const void *a, const void *b)
{
	return strcmp(((const struct vm_unused *)a)->path, ((const struct vm_unused *)b)->path);
}

/*
 * An overlay that the VM does not use, and that keeps being written to, belongs to someone else.
 * That must be seen twice: the first writer may have been the VM, if libvirt reported a new
 * snapshot too late.
 */
static enum vm_writer writer_of(const struct vm_overlay *o, const struct vm_saved *before)
{
	const struct vm_unused *u = vm_saved_find(before, o->path);
	if (!u)
		return VM_WRITER_NONE;
	if (vm_saved_unused(before, o))
		return u->writer;
	return u->writer == VM_WRITER_NONE ? VM_WRITER_UNKNOWN : VM_WRITER_OTHER;
}

static void add_unused(struct vm_saved *saved, const char *path, const struct vm_overlay *o,
		       enum vm_writer writer)
{
	struct vm_unused *u = vm_saved_add(saved);
	if (!u)
		return;
	snprintf(u->path, sizeof u->path, "%s", path);
	u->writer = writer;
	if (writer == VM_WRITER_OTHER)
		return; /* its time and size keep changing, and each change would cause a save */
	u->written = o->written;
	u->size = o->size;
}

void vm_disks_record_unused(const struct vm_sources *used, const struct vm_sources *backup,
			    const struct vm_images *all, const struct vm_saved *before,
			    struct vm_saved *saved)
{
	saved->unused_count = 0;
	if (used->count > VM_SOURCES_MAX)
		return; /* the list of used images is incomplete */
	for (unsigned i = 0; i < backup->count && i < VM_SOURCES_MAX; i++)
		if (!is_source(used, backup->path[i]))
			add_unused(saved, backup->path[i], NULL, VM_WRITER_OTHER);
	for (unsigned i = 0; i < all->count; i++) {
		const struct vm_overlay *o = &all->overlay[i];
		if (!is_source(used, o->base) || is_source(used, o->path) ||
		    is_source(backup, o->path))
			continue;
		add_unused(saved, o->path, o, writer_of(o, before));
	}
	if (saved->unused_count)
		qsort(saved->unused, saved->unused_count, sizeof saved->unused[0], by_path);
}
