// SPDX-License-Identifier: GPL-2.0-or-later
/* The definition of a VM that becomes a unit's: which files belong to it, and what changes in
 * it. */
#include <errno.h>
#include <stdarg.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/text/advice.h"
#include "domain/cache.h"
#include "domain/disks.h"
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

static bool is_written(const xmlNode *disk)
{
	const char *device = vt_xml_attr(disk, "device");
	return vt_xml_is(disk, "disk") &&
	       (!device[0] || strcmp(device, "disk") == 0 || strcmp(device, "lun") == 0) &&
	       !vt_xml_child(disk, "readonly");
}

bool ad_xml_is_own(const xmlNode *disk)
{
	return is_written(disk) && !vt_xml_child(disk, "shareable");
}

/* VMs of this host may share such a file, but the other host could only get a stale copy. */
static bool is_shared_here_only(const struct vt_layer *l)
{
	struct stat st;
	return is_written(l->disk) && !ad_xml_is_own(l->disk) && l->place != VT_SHARED &&
	       stat(l->path, &st) == 0 && S_ISREG(st.st_mode);
}

bool ad_xml_is_encrypted(const xmlNode *disk)
{
	for (const xmlNode *n = disk; n; n = vt_xml_child(n, "backingStore"))
		if (vt_xml_child(n, "encryption") ||
		    vt_xml_child(vt_xml_child(n, "source"), "encryption"))
			return true;
	return false;
}

struct taker {
	virConnectPtr conn;
	const char *name;
	struct ad_sources *out;
	struct vt_fail *fail;
	int rc;
};

/* A volume that is a device is called as its pool calls it. */
static int take_source(const struct taker *t, const struct vt_layer *l)
{
	char called[VT_PATH_MAX];
	struct stat st;
	const char *path = l->pool[0] ? l->path : l->name;
	if (l->pool[0] && stat(path, &st) == 0 && S_ISBLK(st.st_mode) &&
	    vt_volume_path(t->conn, l->pool, l->name, called))
		path = called;
	return add_source(t->out, l->target, path, t->fail);
}

static void take_disk(const struct vt_layer *l, void *ctx)
{
	struct taker *t = ctx;
	if (t->rc != 0 || !vt_layer_is_top(l))
		return;
	if (is_shared_here_only(l))
		t->rc =
		    vt_fail(t->fail, -ENOTSUP,
			    "disk %s is <shareable/>, but the file %.200s is on this host alone; "
			    "to have it mirrored, remove <shareable/> with %s. If other VMs "
			    "need it too, put it on storage that both hosts reach",
			    l->target, l->path, VT_SHELL("virsh", "edit", t->name));
	if (!ad_xml_is_own(l->disk) || (!l->path[0] && l->place == VT_SHARED))
		return;
	if (strcmp(vt_xml_attr(l->disk, "device"), "lun") == 0)
		t->rc = vt_fail(t->fail, -ENOTSUP,
				"disk %s passes SCSI commands on to %.200s, which a file cannot "
				"do; with %s, set device='disk' to have it copied, or add "
				"<shareable/> if both hosts reach that device",
				l->target, l->name, VT_SHELL("virsh", "edit", t->name));
	else if (!l->path[0] && l->pool[0])
		t->rc = vt_fail(t->fail, -ENOENT,
				"disk %s: libvirt does not say where the volume %.200s is; to see "
				"why: %s",
				l->target, l->name, VT_SHELL("virsh", "vol-list", l->pool));
	else if (!l->path[0])
		t->rc = vt_fail(t->fail, -ENOTSUP,
				"disk %s has the type '%s' and is on this host alone, but only "
				"files and block devices can be mirrored; give it a file with %s "
				"(type='file', <source file=...>)",
				l->target, vt_xml_attr(l->disk, "type"),
				VT_SHELL("virsh", "edit", t->name));
	else
		t->rc = take_source(t, l);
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

/* "": the VM has none. */
static void find_nvram(const xmlNode *os, const char *name, char path[VT_PATH_MAX + 1])
{
	const xmlNode *nvram = vt_xml_child(os, AD_NVRAM);
	const char *file = vt_xml_attr(vt_xml_child(nvram, "source"), "file");
	vt_xml_copy(path, VT_PATH_MAX + 1, file[0] ? file : vt_xml_text(nvram));
	if (!path[0] && (nvram || gets_nvram(os)))
		snprintf(path, VT_PATH_MAX, NVRAM_DIR "/%.250s_VARS.fd", name);
}

static int take_nvram(const xmlNode *os, const char *name, struct ad_sources *out,
		      struct vt_fail *fail)
{
	char path[VT_PATH_MAX + 1];
	const char *type = vt_xml_attr(vt_xml_child(os, AD_NVRAM), "type");
	if (type[0] && strcmp(type, "file") != 0)
		return vt_fail(fail, -ENOTSUP,
			       "the VM's <nvram> has the type '%s', but only files are mirrored; "
			       "change it with %s",
			       type, VT_SHELL("virsh", "edit", name));
	find_nvram(os, name, path);
	return path[0] ? add_source(out, AD_NVRAM, path, fail) : 0;
}

int ad_xml_sources(virConnectPtr conn, const char *xml, const char *name, struct ad_sources *out,
		   struct vt_fail *fail)
{
	struct taker t = {.conn = conn, .name = name, .out = out, .fail = fail};
	xmlDoc *doc = vt_xml_read(xml);
	const xmlNode *dom = doc ? xmlDocGetRootElement(doc) : NULL;
	out->count = 0;
	if (dom && vt_xml_is(dom, "domain"))
		vt_layers_visit(vt_volume_walk(conn, "", ""), dom, take_disk, &t);
	else
		t.rc = vt_fail(fail, -EINVAL, "the VM's definition is not the XML of a domain");
	int rc = t.rc;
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
	bool shared = vt_xml_child(l->disk, "shareable") || (!l->path[0] && l->place == VT_SHARED);
	if (l->place == VT_IN_UNIT)
		return;
	if (shared)
		say(to->note, to->ctx, "%s (disk %s), which both hosts must reach", l->name,
		    l->target);
	else if (!ad_xml_is_own(l->disk) && l->path[0])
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

/* False: the file stays where it is, and as it is named. what: for the note; "": none. */
static bool find_new(const struct ad_rewrite *how, const char *what, const char *path,
		     char out[DIR_PATH_MAX])
{
	const struct ad_file *f = ad_files_find(how->files, path);
	if (!f || dir_join(out, how->directory, f->to) < 0)
		return false;
	if (what[0] && strcmp(out, path) != 0)
		say(how->note, how->ctx, "%s: %s instead of %s", what, out, path);
	return true;
}

static void set(xmlNode *n, const char *name, const char *value)
{
	xmlSetProp(n, (const xmlChar *)name, (const xmlChar *)value);
}

/* n: a disk, a backing file or an NVRAM. False: it names nothing that comes into the unit. */
static bool rewrite_source(const struct ad_rewrite *how, xmlNode *n)
{
	static const char *const of_others[] = {"dev", "pool", "volume", "mode"};
	char path[VT_PATH_MAX], next[DIR_PATH_MAX];
	xmlNode *source = vt_xml_child(n, "source");
	const char *file = vt_xml_attr(source, "file"), *pool = vt_xml_attr(source, "pool");
	const char *target = vt_xml_attr(vt_xml_child(n, "target"), "dev");
	vt_xml_copy(path, sizeof path, file[0] ? file : vt_xml_attr(source, "dev"));
	if ((pool[0] && !vt_volume_path(how->conn, pool, vt_xml_attr(source, "volume"), path)) ||
	    !find_new(how, vt_xml_is(n, AD_NVRAM) ? AD_NVRAM : target, path, next))
		return false;
	if (!file[0])
		set(n, "type", "file");
	for (size_t i = 0; i < sizeof of_others / sizeof of_others[0]; i++)
		xmlUnsetProp(source, (const xmlChar *)of_others[i]);
	set(source, "file", next);
	return true;
}

static void rewrite_cache(const struct ad_rewrite *how, xmlNode *disk)
{
	const char *what = vt_xml_attr(vt_xml_child(disk, "target"), "dev");
	xmlNode *driver = vt_xml_child(disk, "driver");
	const char *cache = vt_xml_attr(driver, "cache");
	if (vm_cache_of(cache) == VM_CACHE_DIRECT)
		return;
	say(how->note, how->ctx, "%s: cache='none' instead of %s%s%s", what,
	    cache[0] ? "'" : "libvirt's default", cache, cache[0] ? "'" : "");
	if (!driver) {
		driver = xmlNewChild(disk, NULL, (const xmlChar *)"driver", NULL);
		set(driver, "name", "qemu");
	}
	set(driver, "cache", "none");
}

static void rewrite_firmware(const struct ad_rewrite *how, xmlNode *os, const char *what,
			     const char *path)
{
	char next[DIR_PATH_MAX];
	xmlNode *n = vt_xml_child(os, what);
	if (vt_xml_child(n, "source") || !find_new(how, what, path, next))
		return;
	if (!n)
		n = xmlNewChild(os, NULL, (const xmlChar *)what, NULL);
	xmlNodeSetContent(n, NULL);
	xmlNodeAddContent(n, (const xmlChar *)next);
}

static void rewrite_node(const struct ad_rewrite *how, xmlNode *n)
{
	char path[VT_PATH_MAX + 1], next[DIR_PATH_MAX];
	if (n->type != XML_ELEMENT_NODE || vt_xml_is(n, "metadata"))
		return;
	if (vt_xml_is(n, "os")) {
		const xmlNode *loader = vt_xml_child(n, AD_LOADER);
		find_nvram(n, vt_xml_text(vt_xml_child(n->parent, "name")), path);
		rewrite_firmware(how, n, AD_NVRAM, path);
		if (is_written_loader(loader))
			rewrite_firmware(how, n, AD_LOADER, vt_xml_text(loader));
	} else if (vt_xml_is(n, "memory")) {
		if (find_new(how, "", vt_xml_attr(n, "file"), next))
			set(n, "file", next);
	} else if (vt_xml_is(n, "disk") || vt_xml_is(n, "backingStore") || vt_xml_is(n, AD_NVRAM)) {
		if (rewrite_source(how, n) && vt_xml_is(n->parent, "devices") && ad_xml_is_own(n))
			rewrite_cache(how, n);
	}
	for (xmlNode *child = n->children; child; child = child->next)
		rewrite_node(how, child);
}

char *ad_xml_rewrite(const char *xml, const struct ad_rewrite *how)
{
	xmlDoc *doc = vt_xml_read(xml);
	if (!doc)
		return NULL;
	rewrite_node(how, xmlDocGetRootElement(doc));
	char *text = vm_disks_print(doc);
	xmlFreeDoc(doc);
	return text;
}
