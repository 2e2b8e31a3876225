// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/domain/pause.h"

#include <string.h>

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
