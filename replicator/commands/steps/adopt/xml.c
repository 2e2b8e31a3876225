// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds the files that an adopted VM's XML definition names, and rewrites it for the unit. */
#include <errno.h>
#include <stdarg.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/text/advice.h"
#include "base/text/domain.h"
#include "vm/definition/cache.h"
#include "vm/disks/disks.h"
#include "vm/disks/volume.h"
#include "base/text/xml.h"
#include "commands/steps/adopt/adopt.h"
#include "vm/definition/tuning.h"

static void report_note(adopt_note note, void *ctx, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
static void report_note(adopt_note note, void *ctx, const char *fmt, ...)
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

static int add_source(struct adopt_sources *out, const char *what, const char *path,
		      struct vt_fail *fail)
{
	if (out->count == ADOPT_SOURCES_MAX)
		return vt_fail(fail, -E2BIG, "the VM has more than %d disks", ADOPT_SOURCES_MAX);
	if (strlen(path) >= VT_PATH_MAX || path[0] != '/')
		return vt_fail(fail, -EINVAL, "%s: the path %.200s is too long, or not absolute",
			       what, path);
	struct adopt_source *s = &out->source[out->count++];
	vt_xml_copy(s->what, sizeof s->what, what);
	vt_xml_copy(s->path, sizeof s->path, path);
	return 0;
}

/* VMs of this host may share such a file, but the other host could only get a stale copy. */
static bool is_shared_here_only(const struct vt_layer *l)
{
	struct stat st;
	return l->disk->written && l->disk->shareable && l->place != VT_SHARED &&
	       stat(l->path, &st) == 0 && S_ISREG(st.st_mode);
}

struct taker {
	virConnectPtr conn;
	const char *name, *uuid;
	struct adopt_sources *out;
	struct vt_fail *fail;
};

/* A volume that is a device keeps the path that its pool gives it. */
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

static int take_disk(const struct taker *t, const struct vt_layer *l)
{
	if (is_shared_here_only(l))
		return vt_fail(t->fail, -ENOTSUP,
			       "disk %s is <shareable/>, but the file %.200s is on this host "
			       "alone; to have it mirrored, remove <shareable/> with %s. If other "
			       "VMs need it too, put it on storage that both hosts reach",
			       l->target, l->path,
			       VT_SHELL("virsh", "edit", vt_domain(t->uuid, t->name)));
	if (!l->disk->own || (!l->path[0] && l->place == VT_SHARED))
		return 0;
	if (l->disk->lun)
		return vt_fail(t->fail, -ENOTSUP,
			       "disk %s passes SCSI commands on to %.200s, which a file cannot do; "
			       "with %s, set device='disk' to have it copied, or add <shareable/> "
			       "if both hosts reach that device",
			       l->target, l->name,
			       VT_SHELL("virsh", "edit", vt_domain(t->uuid, t->name)));
	if (!l->path[0] && l->pool[0])
		return vt_fail(t->fail, -ENOENT,
			       "disk %s: libvirt does not say where the volume %.200s is; to see "
			       "why: %s",
			       l->target, l->name, VT_SHELL("virsh", "vol-list", l->pool));
	if (!l->path[0])
		return vt_fail(t->fail, -ENOTSUP,
			       "disk %s has the type '%s' and is on this host alone, but only "
			       "files and block devices can be mirrored; give it a file with %s "
			       "(type='file', <source file=...>)",
			       l->target, l->disk->image.type,
			       VT_SHELL("virsh", "edit", vt_domain(t->uuid, t->name)));
	return take_source(t, l);
}

static int take_nvram(const struct def_vm *def, const char *name, struct adopt_sources *out,
		      struct vt_fail *fail)
{
	const char *type = def->nvram.type, *path = def->nvram.place;
	if (type[0] && strcmp(type, "file") != 0)
		return vt_fail(fail, -ENOTSUP,
			       "the VM's <nvram> has the type '%s', but only files are mirrored; "
			       "change it with %s",
			       type, VT_SHELL("virsh", "edit", vt_domain(def->uuid, name)));
	if (path[0])
		return add_source(out, ADOPT_NVRAM, path, fail);
	return 0;
}

int adopt_xml_sources(virConnectPtr conn, const char *xml, const char *name,
		      struct adopt_sources *out, struct vt_fail *fail)
{
	DEF_AUTO struct def_vm def = def_read(xml);
	struct taker t = {.conn = conn, .name = name, .uuid = def.uuid, .out = out, .fail = fail};
	int rc = 0;
	out->count = 0;
	if (!def.valid)
		return vt_fail(fail, -EINVAL, "the VM's definition is not the XML of a domain");
	struct vt_walk walk = vt_layers_of(&def, vt_disks_with_volumes(conn, "", ""));
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (rc == 0 && vt_layer_is_top(l))
			rc = take_disk(&t, l);
	if (rc == 0 && out->count == 0)
		rc = vt_fail(fail, -ENOENT, "the VM has no disk that can be mirrored");
	if (rc == 0)
		rc = take_nvram(&def, name, out, fail);
	if (rc == 0 && def.written_loader[0])
		rc = add_source(out, ADOPT_LOADER, def.written_loader, fail);
	return rc;
}

void adopt_xml_left_behind(virConnectPtr conn, const char *xml, const char *directory,
			   adopt_note note, void *ctx)
{
	DEF_AUTO struct def_vm def = def_read(xml);
	struct vt_walk walk = vt_layers_of(&def, vt_disks_with_volumes(conn, directory, directory));
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));) {
		if (l->place == VT_IN_UNIT)
			continue;
		if (l->disk->shareable || (!l->path[0] && l->place == VT_SHARED))
			report_note(note, ctx, "%s (disk %s), which both hosts must reach", l->name,
				    l->target);
		else if (!l->disk->own && l->path[0])
			report_note(note, ctx, "%s; put it on the other host too, or %s",
				    l->pool[0] ? l->path : l->name,
				    l->disk->drive ? "eject it" : "take the disk out of the VM");
	}
}

/* ---- the new definition ---------------------------------------------------------------------- */

/*
 * Stores the file's path in the unit in `out`, and returns false if it does not come into the unit.
 * `what` names the file in the note about the change; if it is "", there is no note.
 */
static bool find_new(const struct adopt_rewrite *how, const char *what, const char *path,
		     char out[DIR_PATH_MAX])
{
	const struct adopt_file *f = adopt_files_find(how->files, path);
	if (!f || dir_join(out, how->directory, f->to) < 0)
		return false;
	if (what[0] && strcmp(out, path) != 0)
		report_note(how->note, how->ctx, "%s: %s instead of %s", what, out, path);
	return true;
}

/*
 * Rewrites the source of n, which is a disk, a backing file or an NVRAM. Returns false if it names
 * nothing that comes into the unit.
 */
static bool rewrite_source(const struct adopt_rewrite *how, xmlNode *n)
{
	static const char *const of_others[] = {"dev", "pool", "volume", "mode"};
	char path[VT_PATH_MAX], next[DIR_PATH_MAX];
	xmlNode *source = vt_xml_child(n, "source");
	const char *file = vt_xml_attr(source, "file"), *pool = vt_xml_attr(source, "pool");
	const char *target = vt_xml_attr(vt_xml_child(n, "target"), "dev");
	vt_xml_copy(path, sizeof path, file[0] ? file : vt_xml_attr(source, "dev"));
	if ((pool[0] && !vt_volume_path(how->conn, pool, vt_xml_attr(source, "volume"), path)) ||
	    !find_new(how, vt_xml_is(n, ADOPT_NVRAM) ? ADOPT_NVRAM : target, path, next))
		return false;
	if (!file[0])
		vt_xml_set(n, "type", "file");
	for (size_t i = 0; i < sizeof of_others / sizeof of_others[0]; i++)
		xmlUnsetProp(source, (const xmlChar *)of_others[i]);
	vt_xml_set(source, "file", next);
	return true;
}

static void rewrite_driver(const struct adopt_rewrite *how, const struct def_vm *def, xmlNode *n)
{
	for (const struct def_disk *d = def->disks; d; d = d->next) {
		if (d->image.node != n || !d->own)
			continue;
		if (vm_cache_of(d->cache) != VM_CACHE_DIRECT)
			report_note(how->note, how->ctx, "%s: cache='none' instead of %s%s%s",
				    d->target, d->cache[0] ? "'" : "libvirt's default", d->cache,
				    d->cache[0] ? "'" : "");
		vm_disks_bypass_cache(n);
		if (vm_disk_tune(def, d, vm_common_qemu_major(how->conn)))
			report_note(how->note, how->ctx,
				    "%s: io='native' and an I/O thread, for parallel writes",
				    d->target);
	}
}

static void rewrite_firmware(const struct adopt_rewrite *how, xmlNode *os, const char *what,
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

static void rewrite_variables(const struct adopt_rewrite *how, const struct def_vm *def,
			      xmlNode *os)
{
	char next[DIR_PATH_MAX];
	if (!def->nvram.is_varstore)
		rewrite_firmware(how, os, ADOPT_NVRAM, def->nvram.place);
	else if (find_new(how, "varstore", def->nvram.place, next))
		vt_xml_set(vt_xml_child(os, "varstore"), "path", next);
}

/* `def` is the domain that contains n. A snapshot has up to two domains. */
static void rewrite_node(const struct adopt_rewrite *how, const struct def_vm *def, xmlNode *n)
{
	char next[DIR_PATH_MAX];
	if (n->type != XML_ELEMENT_NODE || vt_xml_is(n, "metadata"))
		return;
	DEF_AUTO struct def_vm inner =
	    def_of(vt_xml_is(n, "domain") || vt_xml_is(n, "inactiveDomain") ? n : NULL);
	def = inner.valid || !def ? &inner : def;
	if (vt_xml_is(n, "os")) {
		rewrite_variables(how, def, n);
		rewrite_firmware(how, n, ADOPT_LOADER, def->written_loader);
	} else if (vt_xml_is(n, "memory")) {
		if (find_new(how, "", vt_xml_attr(n, "file"), next))
			vt_xml_set(n, "file", next);
	} else if (vt_xml_is(n, "disk") || vt_xml_is(n, "backingStore") ||
		   vt_xml_is(n, ADOPT_NVRAM)) {
		if (rewrite_source(how, n))
			rewrite_driver(how, def, n);
	}
	for (xmlNode *child = n->children; child; child = child->next)
		rewrite_node(how, def, child);
}

char *adopt_xml_rewrite(const char *xml, const struct adopt_rewrite *how)
{
	xmlDoc *doc = vt_xml_read(xml);
	if (!doc)
		return NULL;
	rewrite_node(how, NULL, xmlDocGetRootElement(doc));
	char *text = vm_disks_format_xml(doc);
	xmlFreeDoc(doc);
	return text;
}
