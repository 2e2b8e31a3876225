// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/definition/tuning.h"

#include <stdlib.h>
#include <sys/param.h>

#include "base/ready/versions.h"
#include "base/text/shell.h"
#include "vm/definition/cache.h"

static xmlNode *child_or_new(xmlNode *parent, const char *name)
{
	xmlNode *child = vt_xml_child(parent, name);
	if (child)
		return child;
	return xmlNewChild(parent, NULL, (const xmlChar *)name, NULL);
}

static unsigned number_of(const char *text)
{
	return (unsigned)strtoul(text, NULL, 10);
}

/* ---- the device that has the I/O thread ------------------------------------------------------ */

static xmlNode *controller_of(const struct def_vm *def, const struct def_disk *disk)
{
	const char *index = vt_xml_attr(vt_xml_child(disk->image.node, "address"), "controller");
	if (strcmp(disk->bus, "scsi") != 0)
		return NULL;
	for (xmlNode *n = def->devices->children; n; n = n->next)
		if (vt_xml_is(n, "controller") && vt_xml_has(n, "type", "scsi") &&
		    vt_xml_has(n, "index", index))
			return n;
	return NULL;
}

/* The thread would also serve CD drives, and disks that other VMs or other hosts use. */
static bool has_only_own_disks(const struct def_vm *def, const xmlNode *controller)
{
	for (const struct def_disk *disk = def->disks; disk; disk = disk->next)
		if (controller_of(def, disk) == controller && (!disk->lasting || disk->lun))
			return false;
	return true;
}

/* Returns the disk's own element or its controller's, or NULL if neither can have a thread. */
static xmlNode *device_for_thread(const struct def_vm *def, const struct def_disk *disk)
{
	if (strcmp(disk->bus, "virtio") == 0)
		return disk->image.node;
	xmlNode *controller = controller_of(def, disk);
	bool is_virtio = strncmp(vt_xml_attr(controller, "model"), "virtio-", 7) == 0;
	return is_virtio && has_only_own_disks(def, controller) ? controller : NULL;
}

/* ---- the domain's I/O threads ---------------------------------------------------------------- */

/* libvirt lists either all ids, or none if they count from 1. */
unsigned vm_next_iothread(const struct def_vm *def)
{
	const xmlNode *ids = vt_xml_child(def->node, "iothreadids");
	unsigned highest = number_of(vt_xml_text(vt_xml_child(def->node, "iothreads")));
	for (const xmlNode *n = ids ? ids->children : NULL; n; n = n->next)
		if (vt_xml_is(n, "iothread"))
			highest = MAX(highest, number_of(vt_xml_attr(n, "id")));
	return highest + 1;
}

static unsigned add_iothread(const struct def_vm *def)
{
	unsigned id = vm_next_iothread(def);
	xmlNode *count = child_or_new(def->node, "iothreads");
	xmlNode *ids = vt_xml_child(def->node, "iothreadids");
	xmlNodeSetContent(count, (const xmlChar *)VT_WORD("%u", number_of(vt_xml_text(count)) + 1));
	if (ids) {
		xmlNode *entry = xmlNewChild(ids, NULL, (const xmlChar *)"iothread", NULL);
		vt_xml_set(entry, "id", VT_WORD("%u", id));
	}
	return id;
}

/* ---- a disk ---------------------------------------------------------------------------------- */

/* The disk's cache mode is read from the XML, because the caller may just have changed it. */
bool vm_disk_is_untuned(const struct def_vm *def, const struct def_disk *disk)
{
	const xmlNode *driver = vt_xml_child(disk->image.node, "driver");
	if (!disk->lasting || disk->lun || vt_xml_attr(driver, "io")[0] ||
	    vm_cache_of(vt_xml_attr(driver, "cache")) != VM_CACHE_DIRECT)
		return false;
	const xmlNode *device = device_for_thread(def, disk);
	if (!device || vt_xml_has(vt_xml_child(device, "address"), "type", "virtio-mmio"))
		return false;
	/* An I/O thread needs the device's eventfd. */
	return !vt_xml_has(vt_xml_child(device, "driver"), "ioeventfd", "off");
}

bool vm_disk_has_iothread(const struct def_vm *def, const struct def_disk *disk)
{
	const xmlNode *driver = vt_xml_child(device_for_thread(def, disk), "driver");
	return vt_xml_attr(driver, "iothread")[0] || vt_xml_child(driver, "iothreads");
}

unsigned vm_common_qemu_major(virConnectPtr conn)
{
	unsigned long version = 0;
	if (!conn || vt_systems_differ() || virConnectGetVersion(conn, &version) < 0)
		return 0;
	return (unsigned)(version / 1000000);
}

bool vm_disk_tune(const struct def_vm *def, const struct def_disk *disk, unsigned qemu_major)
{
	if (qemu_major < VM_QEMU_FOR_IOTHREADS || !vm_disk_is_untuned(def, disk))
		return false;
	vt_xml_set(vt_xml_child(disk->image.node, "driver"), "io", "native");
	xmlNode *driver = child_or_new(device_for_thread(def, disk), "driver");
	if (!vm_disk_has_iothread(def, disk))
		vt_xml_set(driver, "iothread", VT_WORD("%u", add_iothread(def)));
	return true;
}
