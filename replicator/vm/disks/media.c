// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/disks/media.h"

#include <errno.h>

#include "base/process/answer.h"
#include "vm/disks/disks.h"

static void list(struct vm_media *media, const struct vt_layer *layer, bool hangs)
{
	if (media->count == VM_MEDIA_MAX)
		return;
	struct vm_medium *medium = &media->medium[media->count++];
	vt_xml_copy(medium->drive, sizeof medium->drive, layer->target);
	vt_xml_copy(medium->path, sizeof medium->path, layer->pool[0] ? layer->path : layer->name);
	medium->hangs = hangs;
}

/* A real drive may take longer to spin up, and the unit's own files have to answer anyway. */
static bool hangs(const struct vt_layer *layer)
{
	if (layer->error != 0)
		return layer->error == ETIMEDOUT;
	if (layer->disk->image.network)
		return layer->disk->servers[0] && !vt_server_answers(layer->disk->servers);
	if (!layer->path[0] || layer->place == VT_IN_UNIT || layer->disk->image.device[0])
		return false;
	return !vt_file_answers(layer->path);
}

/* With startupPolicy='optional', libvirt would access the medium itself, and wait for it. */
static void empty(xmlNode *drive)
{
	vt_xml_set(drive, "type", "file");
	vt_xml_drop(vt_xml_child(drive, "source"));
	vt_xml_drop(vt_xml_child(drive, "backingStore"));
	vt_xml_drop(vt_xml_child(drive, "auth"));
}

/* Returns true if it has changed the drive. */
static bool fit_drive(const struct def_disk *drive, struct vt_disks where, struct vm_media *media)
{
	struct def_disk alone = *drive;
	alone.next = NULL;
	struct vt_walk walk = {.where = where, .disk = &alone};
	const struct vt_layer *medium = vt_layers_next(&walk);
	if (!medium || !vt_layer_is_top(medium))
		return false;
	if (hangs(medium)) {
		list(media, medium, true);
		empty(drive->image.node);
		return true;
	}
	/* What the definition says of a missing medium stays. */
	if (medium->error == 0 || drive->policy[0] || medium->pool[0])
		return false;
	list(media, medium, false);
	vt_xml_set(vt_xml_child(drive->image.node, "source"), "startupPolicy", "optional");
	return true;
}

char *vm_without_media(const char *xml, struct vt_disks where, struct vm_media *left_out)
{
	DEF_AUTO struct def_vm def = def_read(xml);
	bool changed = false;
	left_out->count = 0;
	for (const struct def_disk *disk = def.disks; disk; disk = disk->next)
		if (disk->drive && strcmp(disk->policy, "mandatory") != 0)
			changed |= fit_drive(disk, where, left_out);
	if (!changed)
		return NULL;
	return vm_disks_format_xml(def.doc);
}

char *vm_media_drive_with(const struct def_disk *drive, const char *path)
{
	xmlNode *copy = xmlDocCopyNode(drive->image.node, drive->image.node->doc, 1);
	empty(copy);
	if (path[0])
		vm_disks_set_image(copy, path, "raw");
	char *xml = vm_disks_format_device(copy);
	xmlFreeNode(copy);
	return xml;
}

char *vm_media_new_drive(const struct def_vm *def, const char *path)
{
	const char *bus = "scsi";
	if (strstr(def->machine, "q35"))
		bus = "sata";
	else if (g_str_has_prefix(def->machine, "pc"))
		bus = "ide";
	char target[VM_TARGET_TEXT];
	vm_disks_free_target(def, def, bus, target);
	return g_markup_printf_escaped("<disk type='file' device='cdrom'><driver name='qemu' "
				       "type='raw'/><source file='%s'/><target dev='%s' "
				       "bus='%s'/><readonly/></disk>",
				       path, target, bus);
}
