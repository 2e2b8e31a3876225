// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/disks/volume.h"

#include <stdlib.h>

#include "base/text/xml.h"

virStoragePoolPtr vt_pool_find(virConnectPtr conn, const char *name, bool *known)
{
	virStoragePoolPtr *all = NULL, found = NULL;
	int count = -1;
	if (conn)
		count = virConnectListAllStoragePools(conn, &all, 0);
	for (int i = 0; i < count; i++)
		if (!found && strcmp(virStoragePoolGetName(all[i]), name) == 0)
			found = all[i];
		else
			virStoragePoolFree(all[i]);
	free(all);
	*known = count >= 0;
	return found;
}

static bool is_one_of(const char *type, const char *a, const char *b, const char *c, const char *d)
{
	return !strcmp(type, a) || !strcmp(type, b) || !strcmp(type, c) || !strcmp(type, d);
}

static bool path_in(const xmlNode *pool, const char *volume, char out[VT_PATH_MAX])
{
	const char *type = vt_xml_attr(pool, "type"),
		   *directory = vt_xml_text(vt_xml_child(vt_xml_child(pool, "target"), "path"));
	if (is_one_of(type, "rbd", "gluster", "iscsi", "iscsi-direct"))
		return snprintf(out, VT_PATH_MAX, "%s:%s", type, volume) > 0;
	return (is_one_of(type, "dir", "fs", "netfs", "logical") || !strcmp(type, "zfs") ||
		!strcmp(type, "disk")) &&
	       directory[0] && snprintf(out, VT_PATH_MAX, "%s/%s", directory, volume) < VT_PATH_MAX;
}

bool vt_volume_path(void *libvirt, const char *pool, const char *volume, char out[VT_PATH_MAX])
{
	bool known;
	virStoragePoolPtr found = vt_pool_find(libvirt, pool, &known);
	char *xml = NULL;
	if (found)
		xml = virStoragePoolGetXMLDesc(found, 0);
	xmlDoc *doc = NULL;
	if (xml)
		doc = vt_xml_read(xml);
	bool resolved = doc && path_in(xmlDocGetRootElement(doc), volume, out);
	xmlFreeDoc(doc);
	free(xml);
	if (found)
		virStoragePoolFree(found);
	return resolved;
}

struct vt_disks vt_disks_with_volumes(virConnectPtr conn, const char *directory, const char *at)
{
	return (struct vt_disks){.directory = directory,
				 .at = at,
				 .volume = vt_volume_path,
				 .libvirt = conn};
}
