// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/storage/volumes.h"

#include <libvirt/virterror.h>
#include <stdlib.h>

#include "vm/disks/volume.h"
#include "base/text/xml.h"
#include "vm/disks/disks.h"

/* Returns false if the image is no volume, or if libvirt cannot find the volume's path. */
static bool find_path(const struct vm *vm, const struct def_image *image, char path[VT_PATH_MAX])
{
	return image->pool[0] && vt_volume_path(vm->conn, image->pool, image->name, path);
}

static bool turn_to_file(const struct vm *vm, const struct def_image *image)
{
	char path[VT_PATH_MAX];
	if (!find_path(vm, image, path))
		return false;
	bool file = path[0] == '/';
	vt_xml_set(image->node, "type", file ? "file" : "network");
	vt_xml_set(vt_xml_child(image->node, "source"), file ? "file" : "name", path);
	return true;
}

char *vm_volumes_as_files(const struct vm *vm, const char *xml)
{
	DEF_AUTO struct def_vm def = def_read(xml);
	bool any = false;
	for (const struct def_disk *disk = def.disks; disk; disk = disk->next)
		for (const struct def_image *image = &disk->image; image; image = image->below)
			any = turn_to_file(vm, image) || any;
	if (virConnectIsAlive(vm->conn) != 1) /* a volume in the unit would seem not to be */
		return NULL;
	if (any)
		return vm_disks_format_xml(def.doc);
	return strdup(xml);
}

void vm_volumes_prepare(const struct vm *vm, const char *xml)
{
	char path[VT_PATH_MAX];
	DEF_AUTO struct def_vm def = def_read(vm->directory[0] ? xml : NULL);
	for (const struct def_disk *disk = def.disks; disk; disk = disk->next) {
		if (!find_path(vm, &disk->image, path) || vt_path_hangs(path))
			continue;
		bool known;
		const char *name = disk->image.pool;
		virStoragePoolPtr pool = vt_pool_find(vm->conn, name, &known);
		if (!pool)
			continue;
		guard_doing(vm->note, "refreshing the storage pool %s", name);
		int rc;
		if (virStoragePoolIsActive(pool) == 1)
			rc = virStoragePoolRefresh(pool, 0);
		else
			rc = virStoragePoolCreate(pool, 0);
		if (rc != 0)
			vm_log_to_both(vm, "warning", "can't refresh the storage pool %s: %s", name,
				       virGetLastErrorMessage());
		virStoragePoolFree(pool);
	}
}
