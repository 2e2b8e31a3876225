// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/running/pause.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "vm/definition/cache.h"
#include "vm/definition/definition.h"

/* QEMU's cache for an image: its default for the L2 tables, and what it keeps for other things. */
#define MAP_CACHE (32u << 20)
#define REFCOUNT_CLUSTERS 4

/*
 * This judges by the name alone, because a server's file would not answer while the network is
 * away.
 */
static bool may_be_shared(const struct def_disk *disk, const char *directory)
{
	const struct def_image *top = &disk->image;
	size_t len = strlen(directory);
	bool outside =
	    top->file[0] && (strncmp(top->file, directory, len) != 0 || top->file[len] != '/');
	return disk->written && (disk->shareable || top->network || top->device[0] || outside);
}

const char *vm_pause_obstacle(const char *status, const char *directory)
{
	DEF_AUTO struct def_vm def = def_read_wrapped(status);
	if (def.has_hostdev)
		return "it uses a device of its host, which does not pause with it";
	if (def.has_filesystem)
		return "it uses a directory of its host, and would keep its locks there";
	for (const struct def_disk *disk = def.disks; disk; disk = disk->next)
		if (may_be_shared(disk, directory))
			return "it writes to a disk outside of the unit, and would keep its lock "
			       "on that";
	return NULL;
}

/* To make room in a cache that is too small for the image's map, a read may have to write. QEMU
 * would report that write's error as the read's, and repeat nothing. */
static bool reads_may_write(const struct def_disk *disk, struct vt_disks where)
{
	struct vt_image head;
	char backing[VT_PATH_MAX];
	if (strcmp(disk->image.format, "qcow2") != 0)
		return strcmp(disk->image.format, "raw") != 0;
	struct vt_layer file = vt_layers_locate(where, disk->image.file);
	int fd = open(file.now, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
	bool known = fd >= 0 && vt_image_read(fd, &head, backing) == 1 && head.map;
	if (fd >= 0)
		close(fd);
	if (known && disk->metadata_kib)
		return (head.map + REFCOUNT_CLUSTERS * head.cluster) / 1024 > disk->metadata_kib;
	return !known || head.map > MAP_CACHE;
}

/* Once the flush of a cached file has failed, QEMU fails all later ones. Controllers of floppy
 * disks, SD cards and NVMe have no error policy. */
static bool repeats_writes(const struct def_disk *disk)
{
	static const char *const buses[] = {"virtio", "scsi", "sata", "ide"};
	if (disk->reports_full || vm_cache_of(disk->cache) != VM_CACHE_DIRECT)
		return false;
	for (size_t i = 0; i < sizeof buses / sizeof *buses; i++)
		if (strcmp(disk->bus, buses[i]) == 0)
			return true;
	return false;
}

bool vm_repeats_writes(const char *status, struct vt_disks where)
{
	DEF_AUTO struct def_vm def = def_read_wrapped(status);
	for (const struct def_disk *disk = def.disks; disk; disk = disk->next)
		if (!disk->readonly && (!repeats_writes(disk) || reads_may_write(disk, where)))
			return false;
	return def.valid && !def.block_job_runs && !def.backup_runs; /* a job would fail */
}
