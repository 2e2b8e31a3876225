/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwind looks at the unit files all the time, but reads them only after a change. A read waits
 * for a system disk that hangs, and then vmtwind could not reset its host (system_disk.c).
 */
#ifndef VMTWIN_CLUSTER_MASTER_UNITS_UNIT_FILES_H
#define VMTWIN_CLUSTER_MASTER_UNITS_UNIT_FILES_H

#include <stdbool.h>
#include <stdint.h>

#include "base/conf/unitconf.h"
#include "base/log.h"

/* The folder of the unit files. Zeros are its initial state. */
struct master_unit_files {
	bool watched;
	int inotify_fd;
	uint64_t edition;
};

/* What the last read of one unit file has found. Zeros are its initial state. */
struct master_unit_file {
	uint64_t edition;
	int rc; /* as of vt_unitconf_load() */
	struct vt_fail fail;
	struct vt_unitconf conf;
};

/*
 * Returns a number above 0 that stays the same while nothing changes in `dir`. It touches the disk
 * only after a change, or while `dir` cannot be watched.
 */
uint64_t master_unit_files_edition(struct master_unit_files *all, const char *dir);
/* Begins a new edition, so that each file is read again. */
void master_unit_files_forget(struct master_unit_files *all);
/* Brings `file` up to date with the file of the unit `name` in `dir`. Returns file->rc. */
int master_unit_file_read(struct master_unit_file *file, struct master_unit_files *all,
			  const char *dir, const char *name);

#endif
