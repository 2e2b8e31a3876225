// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/domain/pause.h"

#include <string.h>

#include "vm/domain/cache.h"
#include "vm/domain/definition.h"

/* By its name alone: a server's file would not answer while the network is away. */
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

bool vm_repeats_writes(const char *status)
{
	DEF_AUTO struct def_vm def = def_read_wrapped(status);
	for (const struct def_disk *disk = def.disks; disk; disk = disk->next)
		if (!disk->readonly && !repeats_writes(disk))
			return false;
	return def.valid && !def.block_job_runs && !def.backup_runs; /* a job would fail */
}
