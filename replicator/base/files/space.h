/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks the free space of file systems, for example before a copy. */
#ifndef VMTWIN_BASE_OS_SPACE_H
#define VMTWIN_BASE_OS_SPACE_H

#include <stdbool.h>
#include <stdint.h>

struct vt_space {
	uint64_t free_bytes;
	uint64_t spare_bytes; /* a copy leaves so much to the running VMs: 1%, at most 512 MiB */
};

/*
 * Fills in *space for the file system that holds path, or would hold it if it existed. Returns
 * false if its size is unknown.
 */
bool vt_space_at(const char *path, struct vt_space *space);
/* Returns true if this many bytes can be added and spare_bytes still stay free. 0 always fits. */
bool vt_space_fits(const struct vt_space *space, uint64_t bytes);
/*
 * Returns true if the file system of /run/libvirt has less than 8 MiB free. If libvirt starts a
 * domain then, it may abort and lose the running ones.
 */
bool vt_run_dir_is_full(void);

#endif
