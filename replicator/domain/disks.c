// SPDX-License-Identifier: GPL-2.0-or-later
#include "domain/disks.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/text/xml.h"

struct fitting {
	const char *directory, *at; /* without symbolic links */
	const xmlNode *devices;
	const struct vm_saved *saved;
	struct vm_images *images; /* NULL: not looked for yet */
	struct vm_changes *changes;
	struct vm_refusal *refusal;
};

/* The guest writes to it: no CD, no floppy disk. */
static bool is_hard_disk(const xmlNode *n)
{
	const char *device = vt_xml_attr(n, "device");
	return vt_xml_is(n, "disk") &&
	       (!device[0] || strcmp(device, "disk") == 0 || strcmp(device, "lun") == 0);
}

static const char *file_of(const xmlNode *disk) /* or of its <mirror> */
{
	const char *type = vt_xml_attr(disk, "type");
	return !type[0] || strcmp(type, "file") == 0
		   ? vt_xml_attr(vt_xml_child(disk, "source"), "file")
		   : "";
}

/* Another disk of the domain has this image. */
static bool is_taken(const struct fitting *f, const char *image)
{
	char real[VT_PATH_MAX];
	for (const xmlNode *n = f->devices->children; n; n = n->next) {
		if (!is_hard_disk(n) || !file_of(n)[0])
			continue;
		vm_real_path(file_of(n), real);
		if (strcmp(real, image) == 0)
			return true;
	}
	return false;
}

static void drop(xmlNode *n)
{
	if (!n)
		return;
	xmlUnlinkNode(n);
	xmlFreeNode(n);
}

/* What the definition tells of the old image's backing files does not hold for the new one. */
void vm_disks_set_image(xmlNode *disk, const char *image, const char *format)
{
	xmlNode *driver = vt_xml_child(disk, "driver");
	if (!driver) {
		driver = xmlNewChild(disk, NULL, (const xmlChar *)"driver", NULL);
		xmlSetProp(driver, (const xmlChar *)"name", (const xmlChar *)"qemu");
	}
	xmlSetProp(driver, (const xmlChar *)"type", (const xmlChar *)format);
	if (!file_of(disk)[0]) {
		drop(vt_xml_child(disk, "source"));
		xmlNewChild(disk, NULL, (const xmlChar *)"source", NULL);
		xmlSetProp(disk, (const xmlChar *)"type", (const xmlChar *)"file");
	}
	xmlNode *source = vt_xml_child(disk, "source");
	xmlSetProp(source, (const xmlChar *)"file", (const xmlChar *)image);
	drop(vt_xml_child(source, "dataStore"));
	drop(vt_xml_child(disk, "backingStore"));
}

static void describe(struct vm_change *change, const xmlNode *disk, const char *from,
		     const char *to)
{
	vt_xml_copy(change->disk, sizeof change->disk,
		    vt_xml_attr(vt_xml_child(disk, "target"), "dev"));
	vt_xml_copy(change->from, sizeof change->from, from);
	vt_xml_copy(change->to, sizeof change->to, to);
}

static void note_change(struct vm_changes *c, const xmlNode *disk, const char *from, const char *to)
{
	if (c->count < VM_CHANGES_MAX)
		describe(&c->change[c->count++], disk, from, to);
}

/* Finds them once, without those that the VM had done with. */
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

/*
 * An overlay on the image that a definition names is a snapshot that was not saved any more, if the
 * VM used that image last. If it used the overlay, a person has gone back to the image: true. If a
 * person wrote the definition and neither is known, the overlay is in doubt.
 */
static bool is_revert(struct fitting *f, const xmlNode *disk, const char *image)
{
	const struct vm_disk *used = vm_saved_disk(f->saved, f->refusal->disk);
	bool same = used && strcmp(used->image, image) == 0;
	if (used && vm_images_is_below(f->images, image, used->image)) {
		describe(&f->changes->revert, disk, used->image, image);
		return true;
	}
	for (unsigned i = 0; i < f->images->count; i++) {
		struct vm_overlay *o = &f->images->overlay[i];
		o->bypassed = !same && vm_time_before(o->written, f->saved->entered);
	}
	return false;
}

/* 0, or negative errno with the reason in refusal. */
static int fit_disk(struct fitting *f, xmlNode *disk)
{
	char image[VT_PATH_MAX], next[VT_PATH_MAX];
	const xmlNode *source = vt_xml_child(disk, "source");
	struct vt_fail *why = &f->refusal->why;
	const char *file = file_of(disk);
	vm_real_path(file, image);
	vt_xml_copy(f->refusal->disk, sizeof f->refusal->disk,
		    vt_xml_attr(vt_xml_child(disk, "target"), "dev"));
	/* libvirt would leave the disk out, and the guest take that for its new state */
	if (file[0] && strcmp(vt_xml_attr(source, "startupPolicy"), "optional") == 0 &&
	    access(file, F_OK) != 0)
		return vt_fail(why, -errno, "%s: %s", file, strerror(errno));
	if (vt_xml_child(disk, "readonly") || !vt_path_inside(image, f->directory))
		return 0;
	if (find_images(f) != 0)
		return why->code;
	if (is_revert(f, disk, image))
		return 0;
	enum vm_choice choice = vm_images_choose(f->images, image, next, why);
	if (choice == VM_IMAGE_FITS)
		return 0;
	snprintf(f->refusal->overlay, sizeof f->refusal->overlay, "%s", next);
	if (choice == VM_IMAGE_UNSURE)
		return why->code;
	if (is_taken(f, next))
		return vt_fail(why, -EBUSY, "%s is the backing file of %s, another disk of this VM",
			       image, next);
	if (vt_xml_child(source, "encryption") || vt_xml_child(source, "slices"))
		return vt_fail(why, -EINVAL,
			       "%s is the backing file of %s and is encrypted or a part of a file",
			       image, next);
	note_change(f->changes, disk, file, next);
	vm_disks_set_image(disk, next, "qcow2"); /* all overlays are */
	return 0;
}

static int fit_disks(struct fitting *f)
{
	bool found = false;
	for (xmlNode *n = f->devices->children; n; n = n->next) {
		if (!is_hard_disk(n))
			continue;
		found = true;
		int rc = fit_disk(f, n);
		if (rc != 0)
			return rc;
	}
	f->refusal->disk[0] = '\0';
	return found ? 0 : vt_fail(&f->refusal->why, -ENOENT, "it has no disk");
}

char *vm_disks_print(xmlDoc *doc)
{
	xmlChar *text = NULL;
	int len = 0;
	xmlDocDumpMemory(doc, &text, &len);
	char *copy = text ? strdup((const char *)text) : NULL;
	xmlFree(text);
	return copy;
}

char *vm_disks_fit(const char *xml, const char *directory, const char *at,
		   const struct vm_saved *saved, struct vm_changes *changes,
		   struct vm_refusal *refusal)
{
	char root[VT_PATH_MAX];
	*refusal = (struct vm_refusal){.why = {.code = 0}};
	changes->count = 0;
	changes->revert.disk[0] = '\0';
	vm_real_path(directory, root);
	xmlDoc *doc = vt_xml_read(xml);
	const xmlNode *dom = doc ? xmlDocGetRootElement(doc) : NULL;
	struct fitting f = {
	    .directory = root,
	    .at = at,
	    .devices = vt_xml_child(dom, "devices"),
	    .saved = saved,
	    .changes = changes,
	    .refusal = refusal,
	};
	bool ours = dom && vt_xml_is(dom, "domain");
	if (ours && !f.devices)
		vt_fail(&refusal->why, -ENOENT, "it has no disk");
	else if (ours)
		fit_disks(&f);
	char *out = NULL;
	if (refusal->why.code == 0)
		out = changes->count ? vm_disks_print(doc) : strdup(xml);
	if (!out && refusal->why.code == 0)
		vt_fail(&refusal->why, -ENOMEM, "no memory");
	vm_images_free(f.images);
	xmlFreeDoc(doc);
	return out;
}

/* ---- what is in its drives ------------------------------------------------------------------- */

/* The file or device of a CD or floppy drive that libvirt would not start without. "": none. */
static const char *needed_medium(const xmlNode *n)
{
	const char *device = vt_xml_attr(n, "device");
	const xmlNode *source = vt_xml_child(n, "source");
	bool drive =
	    vt_xml_is(n, "disk") && (strcmp(device, "cdrom") == 0 || strcmp(device, "floppy") == 0);
	if (!drive || vt_xml_attr(source, "startupPolicy")[0])
		return "";
	return strcmp(vt_xml_attr(n, "type"), "block") == 0 ? vt_xml_attr(source, "dev")
							    : file_of(n);
}

char *vm_disks_without_media(const char *xml, struct vm_changes *missing)
{
	xmlDoc *doc = vt_xml_read(xml);
	const xmlNode *devices = vt_xml_child(doc ? xmlDocGetRootElement(doc) : NULL, "devices");
	missing->count = 0;
	for (xmlNode *n = devices ? devices->children : NULL; n; n = n->next) {
		const char *medium = needed_medium(n);
		if (!medium[0] || access(medium, F_OK) == 0)
			continue;
		note_change(missing, n, medium, "");
		xmlSetProp(vt_xml_child(n, "source"), (const xmlChar *)"startupPolicy",
			   (const xmlChar *)"optional");
	}
	char *out = missing->count ? vm_disks_print(doc) : NULL;
	xmlFreeDoc(doc);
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
	if (file[0] && !is_source(out, real) && out->count++ < VM_SOURCES_MAX)
		memcpy(out->path[out->count - 1], real, sizeof real);
}

void vm_disks_sources(const char *xml, struct vm_sources *out)
{
	xmlDoc *doc = vt_xml_read(xml);
	const xmlNode *devices = vt_xml_child(doc ? xmlDocGetRootElement(doc) : NULL, "devices");
	for (const xmlNode *n = devices ? devices->children : NULL; n; n = n->next) {
		if (!is_hard_disk(n))
			continue;
		add_source(out, file_of(n));
		add_source(out, file_of(vt_xml_child(n, "mirror")));
	}
	xmlFreeDoc(doc);
}

static void count_in_unit(const struct vt_layer *l, void *ctx)
{
	int *found = ctx;
	if (*found >= 0 && vt_layer_is_top(l) && is_hard_disk(l->disk) && l->place == VT_IN_UNIT)
		*found = l->error == 0 ? *found + 1 : -1;
}

int vm_disks_in_unit(const char *xml, struct vt_disks walk)
{
	int found = 0;
	xmlDoc *doc = vt_xml_read(xml);
	vt_layers_visit(walk, xmlDocGetRootElement(doc), count_in_unit, &found);
	xmlFreeDoc(doc);
	return found;
}

void vm_disks_backup(const char *xml, const char *directory, struct vm_sources *out)
{
	char root[VT_PATH_MAX], file[VT_PATH_MAX];
	xmlDoc *doc = xml[0] ? vt_xml_read(xml) : NULL;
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

/* What a VM does not use and somebody goes on writing to is somebody else's. Twice: it may have
 * been the VM the first time, if libvirt told of a new snapshot too late. */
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
		return; /* it changes all the time, and the file would be saved as often */
	u->written = o->written;
	u->size = o->size;
}

void vm_disks_unused(const struct vm_sources *used, const struct vm_sources *backup,
		     const struct vm_images *all, const struct vm_saved *before,
		     struct vm_saved *saved)
{
	saved->unused_count = 0;
	if (used->count > VM_SOURCES_MAX)
		return; /* it can't be told */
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
