// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/storage/volumes.h"

#include <libvirt/virterror.h>
#include <stdlib.h>

#include "domain/volume.h"
#include "base/text/xml.h"
#include "domain/disks.h"

static xmlNode *first_device(xmlDoc *doc)
{
	const xmlNode *devices = vt_xml_child(doc ? xmlDocGetRootElement(doc) : NULL, "devices");
	return devices ? devices->children : NULL;
}

/* False: it is no volume, or libvirt can't tell where that is. */
static bool find_path(const struct vm *vm, const xmlNode *n, char path[VT_PATH_MAX])
{
	const xmlNode *source = vt_xml_child(n, "source");
	return strcmp(vt_xml_attr(n, "type"), "volume") == 0 &&
	       vt_volume_path(vm->conn, vt_xml_attr(source, "pool"), vt_xml_attr(source, "volume"),
			      path);
}

/* n: a <disk>, or a <backingStore> in it. */
static bool turn_to_file(const struct vm *vm, xmlNode *n)
{
	char path[VT_PATH_MAX];
	if (!find_path(vm, n, path))
		return false;
	xmlNode *source = vt_xml_child(n, "source");
	bool file = path[0] == '/';
	xmlSetProp(n, (const xmlChar *)"type", (const xmlChar *)(file ? "file" : "network"));
	xmlSetProp(source, (const xmlChar *)(file ? "file" : "name"), (const xmlChar *)path);
	return true;
}

char *vm_volumes_as_files(const struct vm *vm, const char *xml)
{
	xmlDoc *doc = vt_xml_read(xml);
	bool any = false;
	for (xmlNode *disk = first_device(doc); disk; disk = disk->next)
		for (xmlNode *n = vt_xml_is(disk, "disk") ? disk : NULL; n;
		     n = vt_xml_child(n, "backingStore"))
			any = turn_to_file(vm, n) || any;
	char *out = NULL;
	if (virConnectIsAlive(vm->conn) == 1) /* else a volume in the unit would seem not to be */
		out = any ? vm_disks_print(doc) : strdup(xml);
	xmlFreeDoc(doc);
	return out;
}

void vm_volumes_prepare(const struct vm *vm, const char *xml)
{
	char path[VT_PATH_MAX];
	xmlDoc *doc = vm->directory[0] ? vt_xml_read(xml) : NULL;
	for (const xmlNode *n = first_device(doc); n; n = n->next) {
		if (!vt_xml_is(n, "disk") || !find_path(vm, n, path))
			continue;
		bool known;
		const char *name = vt_xml_attr(vt_xml_child(n, "source"), "pool");
		virStoragePoolPtr pool = vt_pool_find(vm->conn, name, &known);
		if (!pool)
			continue;
		guard_doing(vm->note, "refreshing the storage pool %s", name);
		if ((virStoragePoolIsActive(pool) == 1 ? virStoragePoolRefresh(pool, 0)
						       : virStoragePoolCreate(pool, 0)) != 0)
			vm_tell(vm, "warning", "can't refresh the storage pool %s: %s", name,
				virGetLastErrorMessage());
		virStoragePoolFree(pool);
	}
	xmlFreeDoc(doc);
}
