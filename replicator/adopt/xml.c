// SPDX-License-Identifier: GPL-2.0-or-later
/* The definition of a VM that becomes a unit's: which files belong to it, and what changes in
 * it. */
#include <errno.h>
#include <stdarg.h>
#include <stdlib.h>

#include "base/text/advice.h"
#include "domain/cache.h"
#include "domain/volume.h"
#include "base/text/xml.h"
#include "adopt/adopt.h"

/* where libvirt puts it if the definition names no place */
#define NVRAM_DIR "/var/lib/libvirt/qemu/nvram"

static void say(ad_note note, void *ctx, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
static void say(ad_note note, void *ctx, const char *fmt, ...)
{
	char text[3 * VT_PATH_MAX];
	va_list ap;
	if (!note)
		return;
	va_start(ap, fmt);
	vt_vmessage(text, sizeof text, fmt, ap);
	va_end(ap);
	note(ctx, text);
}

/* ---- which files ----------------------------------------------------------------------------- */

static int add_source(struct ad_sources *out, const char *what, const char *path,
		      struct vt_fail *fail)
{
	if (out->count == AD_SOURCES_MAX)
		return vt_fail(fail, -E2BIG, "the VM has more than %d disks", AD_SOURCES_MAX);
	if (strlen(path) >= VT_PATH_MAX || path[0] != '/')
		return vt_fail(fail, -EINVAL, "%s: the path %.200s is too long, or not absolute",
			       what, path);
	struct ad_source *s = &out->source[out->count++];
	vt_xml_copy(s->what, sizeof s->what, what);
	vt_xml_copy(s->path, sizeof s->path, path);
	return 0;
}

/* Written to by the guest, and kept: no CD, no floppy disk, nothing that is read-only. */
static bool is_written(const xmlNode *n)
{
	const char *device = vt_xml_attr(n, "device");
	return vt_xml_is(n, "disk") &&
	       (!device[0] || strcmp(device, "disk") == 0 || strcmp(device, "lun") == 0) &&
	       !vt_xml_child(n, "readonly");
}

static int take_disk(const xmlNode *disk, const char *name, struct ad_sources *out,
		     struct vt_fail *fail)
{
	const xmlNode *source = vt_xml_child(disk, "source");
	const char *type = vt_xml_attr(disk, "type"),
		   *what = vt_xml_attr(vt_xml_child(disk, "target"), "dev");
	if (strcmp(type, "block") == 0)
		return vt_fail(fail, -ENOTSUP,
			       "disk %s is the block device %.200s, but only files are mirrored; "
			       "copy it (%s) and enter the file instead with %s (type='file', "
			       "<source file=...>, <driver type='qcow2'>)",
			       what, vt_xml_attr(source, "dev"),
			       VT_SHELL("qemu-img convert -O qcow2 %s FILE",
					vt_xml_attr(source, "dev")),
			       VT_SHELL("virsh edit %s", name));
	if (type[0] && strcmp(type, "file") != 0)
		return vt_fail(fail, -ENOTSUP,
			       "disk %s has the type '%s', but only files are mirrored; give it a "
			       "file with %s (type='file', <source file=...>)",
			       what, type, VT_SHELL("virsh edit %s", name));
	if (vt_xml_child(disk, "shareable"))
		return vt_fail(fail, -ENOTSUP,
			       "disk %s is <shareable/>, for use by several VMs at once, and such "
			       "a disk can't be mirrored; give this VM a disk of its own with %s",
			       what, VT_SHELL("virsh edit %s", name));
	const char *file = vt_xml_attr(source, "file");
	return file[0] ? add_source(out, what, file, fail) : 0;
}

static const char *nvram_path(const xmlNode *nvram)
{
	const char *file = vt_xml_attr(vt_xml_child(nvram, "source"), "file");
	return file[0] ? file : vt_xml_text(nvram);
}

static bool is_written_loader(const xmlNode *loader)
{
	return strcmp(vt_xml_attr(loader, "type"), "pflash") == 0 && vt_xml_text(loader)[0] &&
	       strcmp(vt_xml_attr(loader, "readonly"), "yes") != 0 &&
	       strcmp(vt_xml_attr(loader, "stateless"), "yes") != 0;
}

/* libvirt makes one at the first start, though the definition names none. */
static bool gets_nvram(const xmlNode *os)
{
	const xmlNode *loader = vt_xml_child(os, AD_LOADER);
	const char *type = vt_xml_attr(loader, "type");
	if (strcmp(vt_xml_attr(loader, "stateless"), "yes") == 0 || is_written_loader(loader))
		return false;
	return type[0] ? strcmp(type, "pflash") == 0
		       : strcmp(vt_xml_attr(os, "firmware"), "efi") == 0;
}

static int take_nvram(const xmlNode *os, const char *name, struct ad_sources *out,
		      struct vt_fail *fail)
{
	char usual[sizeof NVRAM_DIR + 300];
	const xmlNode *nvram = vt_xml_child(os, AD_NVRAM);
	const char *type = vt_xml_attr(nvram, "type"), *path = nvram ? nvram_path(nvram) : "";
	if (!nvram && !gets_nvram(os))
		return 0;
	if (type[0] && strcmp(type, "file") != 0)
		return vt_fail(fail, -ENOTSUP,
			       "the VM's <nvram> has the type '%s', but only files are mirrored; "
			       "change it with %s",
			       type, VT_SHELL("virsh edit %s", name));
	snprintf(usual, sizeof usual, NVRAM_DIR "/%.250s_VARS.fd", name);
	return add_source(out, AD_NVRAM, path[0] ? path : usual, fail);
}

int ad_xml_sources(const char *xml, const char *name, struct ad_sources *out, struct vt_fail *fail)
{
	xmlDoc *doc = vt_xml_read(xml);
	const xmlNode *dom = doc ? xmlDocGetRootElement(doc) : NULL,
		      *devices = vt_xml_child(dom, "devices");
	out->count = 0;
	int rc = dom && vt_xml_is(dom, "domain")
		     ? 0
		     : vt_fail(fail, -EINVAL, "the VM's definition is not the XML of a domain");
	for (const xmlNode *n = devices ? devices->children : NULL; n && rc == 0; n = n->next)
		if (is_written(n))
			rc = take_disk(n, name, out, fail);
	if (rc == 0 && out->count == 0)
		rc = vt_fail(fail, -ENOENT, "the VM has no disk that can be mirrored");
	const xmlNode *os = vt_xml_child(dom, "os"), *loader = vt_xml_child(os, AD_LOADER);
	if (rc == 0)
		rc = take_nvram(os, name, out, fail);
	if (rc == 0 && is_written_loader(loader))
		rc = add_source(out, AD_LOADER, vt_xml_text(loader), fail);
	xmlFreeDoc(doc);
	return rc;
}

struct listener {
	ad_note note;
	void *ctx;
};

static void tell_left_behind(const struct vt_layer *l, void *ctx)
{
	const struct listener *to = ctx;
	const char *device = vt_xml_attr(l->disk, "device");
	bool ejected = strcmp(device, "cdrom") == 0 || strcmp(device, "floppy") == 0;
	if (!is_written(l->disk) && l->path[0] && l->place != VT_IN_UNIT)
		say(to->note, to->ctx, "%s; put it on the other host too, or %s",
		    l->pool[0] ? l->path : l->name,
		    ejected ? "eject it" : "take the disk out of the VM");
}

void ad_xml_left_behind(virConnectPtr conn, const char *xml, const char *directory, ad_note note,
			void *ctx)
{
	xmlDoc *doc = vt_xml_read(xml);
	vt_layers_visit(vt_volume_walk(conn, directory, directory), xmlDocGetRootElement(doc),
			tell_left_behind, &(struct listener){note, ctx});
	xmlFreeDoc(doc);
}

/* ---- the new definition ---------------------------------------------------------------------- */

static const char *moved_to(const struct ad_sources *paths, char (*to)[VT_PATH_MAX],
			    const char *path)
{
	for (unsigned i = 0; i < paths->count; i++)
		if (strcmp(paths->source[i].path, path) == 0)
			return to[i];
	return NULL;
}

/* Wherever the file is named: disks, their snapshots, backing files. */
static void rewrite_sources(xmlNode *n, const struct ad_sources *paths, char (*to)[VT_PATH_MAX])
{
	for (; n; n = n->next) {
		const char *next =
		    vt_xml_is(n, "source") ? moved_to(paths, to, vt_xml_attr(n, "file")) : NULL;
		if (next)
			xmlSetProp(n, (const xmlChar *)"file", (const xmlChar *)next);
		rewrite_sources(n->children, paths, to);
	}
}

static void rewrite_disk(xmlNode *disk, ad_note note, void *ctx)
{
	const char *what = vt_xml_attr(vt_xml_child(disk, "target"), "dev");
	xmlNode *driver = vt_xml_child(disk, "driver");
	const char *cache = vt_xml_attr(driver, "cache");
	if (vm_cache_of(cache) == VM_CACHE_DIRECT)
		return;
	say(note, ctx, "%s: cache='none' instead of %s%s%s", what,
	    cache[0] ? "'" : "libvirt's default", cache, cache[0] ? "'" : "");
	if (!driver) {
		driver = xmlNewChild(disk, NULL, (const xmlChar *)"driver", NULL);
		xmlSetProp(driver, (const xmlChar *)"name", (const xmlChar *)"qemu");
	}
	xmlSetProp(driver, (const xmlChar *)"cache", (const xmlChar *)"none");
}

static void rewrite_firmware(xmlNode *os, const struct ad_sources *paths, char (*to)[VT_PATH_MAX])
{
	for (unsigned i = 0; i < paths->count; i++) {
		const char *what = paths->source[i].what;
		xmlNode *n = vt_xml_child(os, what);
		if ((strcmp(what, AD_NVRAM) != 0 && strcmp(what, AD_LOADER) != 0) ||
		    vt_xml_child(n, "source"))
			continue;
		if (!n)
			n = xmlNewChild(os, NULL, (const xmlChar *)what, NULL);
		xmlNodeSetContent(n, NULL);
		xmlNodeAddContent(n, (const xmlChar *)to[i]);
	}
}

char *ad_xml_rewrite(const char *xml, const struct ad_sources *paths, char (*to)[VT_PATH_MAX],
		     ad_note note, void *ctx)
{
	xmlDoc *doc = vt_xml_read(xml);
	xmlNode *dom = doc ? xmlDocGetRootElement(doc) : NULL,
		*devices = vt_xml_child(dom, "devices");
	xmlChar *text = NULL;
	int len = 0;
	for (unsigned i = 0; i < paths->count; i++)
		if (strcmp(paths->source[i].path, to[i]) != 0)
			say(note, ctx, "%s: %s instead of %s", paths->source[i].what, to[i],
			    paths->source[i].path);
	for (xmlNode *n = devices ? devices->children : NULL; n; n = n->next)
		if (is_written(n) && vt_xml_attr(vt_xml_child(n, "source"), "file")[0])
			rewrite_disk(n, note, ctx);
	rewrite_sources(dom, paths, to);
	rewrite_firmware(vt_xml_child(dom, "os"), paths, to);
	if (doc)
		xmlDocDumpMemory(doc, &text, &len);
	char *copy = text ? strdup((const char *)text) : NULL;
	xmlFree(text);
	xmlFreeDoc(doc);
	return copy;
}
