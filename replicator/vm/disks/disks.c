// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/disks/disks.h"

#include <errno.h>
#include <string.h>

#include "vm/definition/cache.h"
#include "vm/files/auto.h"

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

void vm_disks_move_image(xmlNode *disk, const char *path)
{
	vt_xml_set(vt_xml_child(disk, "source"), "file", path);
}

xmlNode *vm_disks_set_base(xmlNode *disk, const char *image, const char *format)
{
	vt_xml_drop(vt_xml_child(disk, "backingStore"));
	xmlNode *base = xmlNewChild(disk, NULL, (const xmlChar *)"backingStore", NULL);
	vt_xml_set(base, "type", "file");
	vt_xml_set(xmlNewChild(base, NULL, (const xmlChar *)"format", NULL), "type", format);
	vt_xml_set(xmlNewChild(base, NULL, (const xmlChar *)"source", NULL), "file", image);
	return base;
}

/* Moves the child with this name, if there is one, to the end of `to`. */
static void move_child(xmlNode *from, const char *name, xmlNode *to)
{
	xmlNode *child = vt_xml_child(from, name);
	if (!child)
		return;
	xmlUnlinkNode(child);
	xmlAddChild(to, child);
}

void vm_disks_drop_base(xmlNode *base)
{
	move_child(base, "backingStore", base->parent);
	vt_xml_drop(base);
}

/* This attribute of the source is about the whole disk. */
static void move_policy(xmlNode *from, xmlNode *to)
{
	const char *policy = vt_xml_attr(from, "startupPolicy");
	if (policy[0])
		vt_xml_set(to, "startupPolicy", policy);
	xmlUnsetProp(from, (const xmlChar *)"startupPolicy");
}

void vm_disks_add_overlay(xmlNode *disk, const char *overlay)
{
	const char *type = vt_xml_attr(disk, "type"),
		   *format = vt_xml_attr(driver_of(disk), "type");
	xmlNode *base = xmlNewNode(NULL, (const xmlChar *)"backingStore");
	xmlNode *source = vt_xml_child(disk, "source");
	vt_xml_set(base, "type", type[0] ? type : "file");
	vt_xml_set(xmlNewChild(base, NULL, (const xmlChar *)"format", NULL), "type",
		   format[0] ? format : "raw");
	move_child(disk, "encryption", source);
	move_child(disk, "auth", source);
	move_child(disk, "source", base);
	move_child(disk, "backingStore", base);
	vm_disks_set_image(vt_xml_set(disk, "type", "file"), overlay, "qcow2");
	move_policy(source, vt_xml_child(disk, "source"));
	xmlAddChild(disk, base);
}

void vm_disks_drop_overlays(xmlNode *disk, xmlNode *base)
{
	xmlNode *source = vt_xml_child(disk, "source");
	const char *format = vt_xml_attr(vt_xml_child(base, "format"), "type");
	xmlUnlinkNode(base);
	move_policy(source, vt_xml_child(base, "source"));
	vt_xml_drop(source);
	vt_xml_drop(vt_xml_child(disk, "encryption"));
	vt_xml_drop(vt_xml_child(disk, "backingStore"));
	vt_xml_set(disk, "type", "file");
	vt_xml_set(driver_of(disk), "type", format[0] ? format : "raw");
	move_child(base, "source", disk);
	move_child(base, "backingStore", disk);
	xmlFreeNode(base);
}

static char target_letter(const char *bus)
{
	if (strcmp(bus, "virtio") == 0)
		return 'v';
	return strcmp(bus, "ide") == 0 ? 'h' : 's';
}

bool vm_disks_free_target(const struct def_vm *def, const struct def_vm *other, const char *bus,
			  char target[VM_TARGET_TEXT])
{
	snprintf(target, VM_TARGET_TEXT, "%cda", target_letter(bus));
	for (; target[2] <= 'z'; target[2]++)
		if (!def_disk(def, target) && !def_disk(other, target))
			return true;
	return false;
}

void vm_disks_set_domain(xmlDoc *doc, const char *name)
{
	xmlNode *node = vt_xml_child(xmlDocGetRootElement(doc), "name");
	xmlNodeSetContent(node, NULL);
	xmlNodeAddContent(node, (const xmlChar *)name);
}

char *vm_disks_format_xml(xmlDoc *doc)
{
	xmlChar *text = NULL;
	int len = 0;
	xmlDocDumpMemory(doc, &text, &len);
	char *copy = g_strdup((const char *)text);
	xmlFree(text);
	return copy;
}

char *vm_disks_format_device(xmlNode *device)
{
	g_autoptr(xmlBuffer) buffer = xmlBufferCreate();
	xmlNodeDump(buffer, device->doc, device, 0, 0);
	return g_strdup((const char *)xmlBufferContent(buffer));
}

int vm_disks_check_apart(const struct def_vm *def, struct vt_disks where, struct vt_fail *fail)
{
	g_autoptr(GHashTable) writers =
	    g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
	struct vt_walk walk = vt_layers_of(def, where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (vt_layer_is_top(l) && l->disk->lasting && l->path[0])
			g_hash_table_insert(writers, g_strdup(l->path), (void *)l->disk);
	walk = vt_layers_of(def, where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));) {
		const struct def_disk *writer = g_hash_table_lookup(writers, l->path);
		if (writer && writer != l->disk && !l->copy)
			return vt_fail(fail, -EBUSY,
				       "disks %s and %s both have %s, and %s writes to it",
				       l->target, writer->target, l->path, writer->target);
	}
	return 0;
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

GPtrArray *vm_disks_backup_files(const char *xml, struct vt_disks where)
{
	GPtrArray *files = g_ptr_array_new_with_free_func(g_free);
	xmlDoc *doc = NULL;
	if (xml && xml[0])
		doc = vt_xml_read(xml);
	const xmlNode *disks = vt_xml_child(doc ? xmlDocGetRootElement(doc) : NULL, "disks");
	for (const xmlNode *n = disks ? disks->children : NULL; n; n = n->next) {
		const xmlNode *to = vt_xml_child(n, "scratch"); /* in pull mode */
		const struct vt_layer file =
		    vt_layers_locate(where,
				     vt_xml_attr(to ? to : vt_xml_child(n, "target"), "file"));
		if (file.place == VT_IN_UNIT)
			g_ptr_array_add(files, g_strdup(file.path));
	}
	xmlFreeDoc(doc);
	return files;
}
