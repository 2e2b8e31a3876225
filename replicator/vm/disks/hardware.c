// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/disks/hardware.h"

#include <string.h>
#include <sys/stat.h>

#include "base/text/text.h"

/* libvirt rounds a running VM's memory up in the same way. */
static uint64_t mib_of(uint64_t kib)
{
	return (kib + 1023) / 1024;
}

static void measure(const struct def_vm *def, const struct def_disk *disk, struct vt_disks where,
		    struct vt_hardware_disk *out)
{
	struct vt_walk walk = vt_layers_of(def, where);
	walk.disk = disk;
	for (const struct vt_layer *l; (l = vt_layers_next(&walk)) && l->disk == disk;) {
		struct stat st;
		if (l->error || !l->path[0] || stat(l->now, &st) != 0)
			continue;
		if (l->place == VT_IN_UNIT)
			out->used_bytes += (uint64_t)st.st_blocks * S_BLKSIZE;
		if (vt_layer_is_top(l) && l->qcow2)
			out->size_bytes = l->head.disk_bytes;
		else if (vt_layer_is_top(l) && strcmp(l->format, "raw") == 0)
			out->size_bytes = (uint64_t)st.st_size;
	}
}

static void add_device(const struct def_vm *def, const struct def_disk *disk,
		       enum vt_device_change change, struct vt_disks where, struct vt_hardware *out)
{
	if (disk->drive && out->drives < VT_HARDWARE_DRIVES) {
		struct vt_hardware_drive *drive = &out->drive[out->drives++];
		vt_text_line(drive->name, sizeof drive->name, disk->target);
		vt_text_line(drive->medium, sizeof drive->medium, disk->image.name);
		drive->change = change;
	} else if (!disk->drive && out->disks < VT_HARDWARE_DISKS) {
		struct vt_hardware_disk *listed = &out->disk[out->disks++];
		vt_text_line(listed->name, sizeof listed->name, disk->target);
		listed->change = change;
		measure(def, disk, where, listed);
	} else {
		out->unlisted++;
	}
}

static bool has_device(const struct def_vm *def, const struct def_disk *device)
{
	const struct def_disk *namesake = def_disk(def, device->target);
	return namesake && namesake->drive == device->drive;
}

void vm_hardware_inspect(const char *live_xml, const char *next_xml, struct vt_disks where,
			 struct vt_hardware *out)
{
	DEF_AUTO struct def_vm live = def_read(live_xml);
	DEF_AUTO struct def_vm defined = def_read(next_xml);
	const struct def_vm *now = live.valid ? &live : &defined;
	const struct def_vm *next = defined.valid ? &defined : &live;
	*out = (struct vt_hardware){};
	if (!now->valid)
		return;
	out->known = true;
	out->live = live.valid;
	out->memory_mib = (struct vt_amount){.now = mib_of(now->current_memory_kib),
					     .max = mib_of(now->memory_kib),
					     .next = mib_of(next->current_memory_kib)};
	out->processors = (struct vt_amount){.now = now->current_processors,
					     .max = now->processors,
					     .next = next->current_processors};
	out->other_changes = !def_has_same_devices(now, next);
	for (const struct def_disk *disk = now->disks; disk; disk = disk->next)
		add_device(now, disk, has_device(next, disk) ? VT_DEVICE_STAYS : VT_DEVICE_GOES,
			   where, out);
	for (const struct def_disk *disk = next->disks; disk; disk = disk->next)
		if (!has_device(now, disk))
			add_device(next, disk, VT_DEVICE_COMES, where, out);
}
