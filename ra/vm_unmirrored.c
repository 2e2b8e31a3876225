// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm_unmirrored.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/xml.h"
#include "ra/vm_file.h"
#include "ra/vm_outside.h"

#define NAME_ROOM (VT_PATH_MAX * 2 + 100)

/* A new name in the unit's directory: libvirt takes no file that is there. */
static void choose_name(const struct vm *vm, const struct vm_disk *disk, char out[NAME_ROOM])
{
	const char *name = vm_file_name(disk->outside);
	int len = snprintf(out, NAME_ROOM, "%s/%s", vm->directory, name);
	for (unsigned i = 2; access(out, F_OK) == 0; i++)
		snprintf(out + len, (size_t)(NAME_ROOM - len), "-%u", i);
}

void vm_unmirrored_tell(const struct vm *vm, const char *live, const struct vm_saved *saved,
			char disk[VM_DISK_NAME])
{
	const struct vm_disk *found = vm_saved_outside(saved);
	char to[NAME_ROOM];
	disk[0] = '\0';
	if (!vm->unit || !found || !vm_is_live(live))
		return;
	snprintf(disk, VM_DISK_NAME, "%s", found->target);
	choose_name(vm, found, to);
	xmlDoc *doc = vt_xml_read(live);
	const xmlNode *driver = vt_xml_child(vm_outside_find(doc, found->target), "driver");
	const char *format = vt_xml_attr(driver, "type"), *cache = vt_xml_attr(driver, "cache");
	/* in the host's memory, which can't be mirrored */
	bool cached = strcmp(cache, "none") != 0 && strcmp(cache, "directsync") != 0;
	vm_story(vm,
		 "disk %s of the VM is not mirrored: %s is not in the unit's directory, and the "
		 "other host does not start the VM without it. %s%s%sTo bring it in while the VM "
		 "runs: virsh blockcopy %s %s --dest '%s' --format %s --transient-job --wait "
		 "--pivot",
		 found->target, found->outside, cached ? "Give it cache='none' (virsh edit " : "",
		 cached ? vm->domain : "", cached ? "). " : "", vm->domain, found->target, to,
		 format[0] ? format : "raw");
	xmlFreeDoc(doc);
}
