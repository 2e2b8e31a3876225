// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/definition/first_boot.h"

#include "base/text/xml.h"
#include "vm/definition/definition.h"
#include "vm/files/auto.h"
#include "vm/files/file.h"
#include "vm/files/image.h"

#define ROOT "first-boot"
#define FORMAT "1"

/* What virt-install may change, apart from the drives. */
static const struct part {
	const char *parent; /* NULL: <domain> */
	const char *name;
	bool is_file;
	bool boots_installer; /* so the guest's next boot must do without it */
} parts[] = {
    {.name = "memory"},
    {.name = "currentMemory"},
    {.name = "sysinfo"},
    {"os", .name = "smbios"},
    {"os", .name = "cmdline"},
    {"os", "kernel", .is_file = true, .boots_installer = true},
    {"os", "initrd", .is_file = true},
    {"os", "boot", .boots_installer = true},
};

static xmlNode *parent_in(xmlNode *root, const struct part *part)
{
	return part->parent ? vt_xml_child(root, part->parent) : root;
}

static xmlNode *add_child(xmlNode *parent, const char *name)
{
	return xmlNewChild(parent, NULL, (const xmlChar *)name, NULL);
}

static void set_text(xmlNode *n, const char *text)
{
	xmlNodeSetContent(n, NULL);
	xmlNodeAddContent(n, (const xmlChar *)text);
}

/* Replaces the children of `to` that have this name by those of `from`. */
static void replace_children(xmlNode *to, xmlNode *from, const char *name)
{
	for (xmlNode *old; (old = vt_xml_child(to, name));)
		vt_xml_drop(old);
	for (xmlNode *n = xmlFirstElementChild(from); n; n = xmlNextElementSibling(n))
		if (vt_xml_is(n, name))
			xmlAddChild(to, xmlDocCopyNode(n, to->doc, 1));
}

static char *text_of(xmlDoc *doc)
{
	xmlChar *text = NULL;
	xmlDocDumpFormatMemoryEnc(doc, &text, &(int){0}, "UTF-8", 1);
	char *copy = g_strdup((const char *)text);
	xmlFree(text);
	return copy;
}

/* ---- finding the changes --------------------------------------------------------------------- */

struct finding {
	xmlNode *changes;
	const char *scratch;
	GPtrArray *made;
	bool has_installer;
};

static char *children_as_text(xmlNode *parent, const char *name)
{
	g_autoptr(xmlBuffer) buffer = xmlBufferCreate();
	for (xmlNode *n = xmlFirstElementChild(parent); n; n = xmlNextElementSibling(n))
		if (vt_xml_is(n, name))
			xmlNodeDump(buffer, n->doc, n, 0, 0);
	return g_strdup((const char *)xmlBufferContent(buffer));
}

static bool is_changed(xmlNode *first, xmlNode *final, const char *name)
{
	g_autofree char *before = children_as_text(first, name);
	g_autofree char *after = children_as_text(final, name);
	return vt_xml_child(first, name) && g_strcmp0(before, after) != 0;
}

/* Returns the name by which the changes know a file, or NULL if virt-install has not made it. */
static const char *take_file(const struct finding *f, const char *path)
{
	if (!vt_path_inside(path, f->scratch))
		return NULL;
	char *name = g_strdup(vm_file_name(path));
	g_ptr_array_add(f->made, name);
	return name;
}

static void find_part(struct finding *f, const struct part *part, xmlNode *first, xmlNode *final)
{
	if (!is_changed(parent_in(first, part), parent_in(final, part), part->name))
		return;
	xmlNode *to = parent_in(f->changes, part);
	replace_children(to, parent_in(first, part), part->name);
	f->has_installer |= part->boots_installer;
	xmlNode *n = vt_xml_child(to, part->name);
	const char *name = part->is_file ? take_file(f, vt_xml_text(n)) : NULL;
	if (name)
		set_text(n, name);
}

static void find_medium(struct finding *f, const struct def_disk *drive, const struct def_vm *final)
{
	const struct def_disk *later = def_disk(final, drive->target);
	if (!drive->drive || !later || !is_changed(drive->image.node, later->image.node, "source"))
		return;
	xmlNode *medium = add_child(f->changes, "medium");
	vt_xml_set(vt_xml_set(medium, "drive", drive->target), "type", drive->image.type);
	replace_children(medium, drive->image.node, "source");
	const char *name = take_file(f, drive->image.file);
	if (name)
		vt_xml_set(vt_xml_child(medium, "source"), "file", name);
	else
		f->has_installer = true;
}

/*
 * virt-install ends QEMU at the first reboot of a cloud image too. But its seed does no harm, and
 * with UEFI and a TPM the image reboots once before cloud-init has read it.
 */
char *first_boot_changes(const char *first, const char *final, const char *scratch, GPtrArray *made)
{
	DEF_AUTO struct def_vm before = def_read(first);
	DEF_AUTO struct def_vm after = def_read(final);
	if (!before.valid || !after.valid)
		return NULL;
	g_autoptr(xmlDoc) doc = vt_xml_read("<" ROOT " format='" FORMAT "'><os/></" ROOT ">");
	if (!doc)
		return NULL;
	struct finding f = {xmlDocGetRootElement(doc), scratch, .made = made};
	for (size_t i = 0; i < G_N_ELEMENTS(parts); i++)
		find_part(&f, &parts[i], before.node, after.node);
	for (const struct def_disk *disk = before.disks; disk; disk = disk->next)
		find_medium(&f, disk, &after);
	if (f.has_installer)
		set_text(add_child(f.changes, "on_reboot"), "destroy");
	return text_of(doc);
}

/* ---- applying them --------------------------------------------------------------------------- */

static xmlDoc *read_changes(const char *text)
{
	xmlDoc *doc = vt_xml_read(text);
	const xmlNode *root = xmlDocGetRootElement(doc);
	if (root && vt_xml_is(root, ROOT) && vt_xml_has(root, "format", FORMAT))
		return doc;
	xmlFreeDoc(doc);
	return NULL;
}

static char *path_of(const char *name, const char *folder)
{
	return name[0] == '/' ? g_strdup(name) : g_strconcat(folder, "/", name, NULL);
}

/* libvirt refuses an order in <os> beside that. */
static bool orders_its_devices(const struct def_vm *def)
{
	for (xmlNode *n = xmlFirstElementChild(def->devices); n; n = xmlNextElementSibling(n))
		if (vt_xml_child(n, "boot"))
			return true;
	return false;
}

static void apply_part(const struct def_vm *def, const struct part *part, xmlNode *changes,
		       const char *folder)
{
	xmlNode *from = parent_in(changes, part), *to = parent_in(def->node, part);
	if (!to || !vt_xml_child(from, part->name) ||
	    (strcmp(part->name, "boot") == 0 && orders_its_devices(def)))
		return;
	replace_children(to, from, part->name);
	if (!part->is_file)
		return;
	xmlNode *n = vt_xml_child(to, part->name);
	g_autofree char *path = path_of(vt_xml_text(n), folder);
	set_text(n, path);
}

/* A CD that a person has inserted since stays. */
static void apply_medium(const struct def_vm *def, xmlNode *medium, const char *folder)
{
	const struct def_disk *drive = def_disk(def, vt_xml_attr(medium, "drive"));
	if (!drive || !drive->drive || drive->image.name[0])
		return;
	vt_xml_set(drive->image.node, "type", vt_xml_attr(medium, "type"));
	replace_children(drive->image.node, medium, "source");
	xmlNode *source = vt_xml_child(drive->image.node, "source");
	g_autofree char *path = path_of(vt_xml_attr(source, "file"), folder);
	if (vt_xml_attr(source, "file")[0])
		vt_xml_set(source, "file", path);
}

char *first_boot_apply(const char *xml, const char *changes, const char *folder)
{
	DEF_AUTO struct def_vm def = def_read(xml);
	g_autoptr(xmlDoc) doc = def.valid ? read_changes(changes) : NULL;
	if (!doc)
		return NULL;
	xmlNode *root = xmlDocGetRootElement(doc);
	for (size_t i = 0; i < G_N_ELEMENTS(parts); i++)
		apply_part(&def, &parts[i], root, folder);
	apply_part(&def, &(struct part){.name = "on_reboot"}, root, folder);
	for (xmlNode *n = xmlFirstElementChild(root); n; n = xmlNextElementSibling(n))
		if (vt_xml_is(n, "medium"))
			apply_medium(&def, n, folder);
	return text_of(def.doc);
}

bool first_boot_ends_at_reboot(const char *changes)
{
	g_autoptr(xmlDoc) doc = read_changes(changes);
	return vt_xml_child(xmlDocGetRootElement(doc), "on_reboot");
}
