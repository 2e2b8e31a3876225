/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How much a copy may add to a file system. */
#ifndef VMTWIN_BASE_OS_SPACE_H
#define VMTWIN_BASE_OS_SPACE_H

#include <stdbool.h>
#include <stdint.h>

struct vt_space {
	uint64_t free_bytes;
	uint64_t spare_bytes; /* a copy leaves so much to the running VMs: 1%, at most 512 MiB */
};

/* Of the file system that has this path, or would have it. False: it has no known size. */
bool vt_space_at(const char *path, struct vt_space *space);
bool vt_space_fits(const struct vt_space *space, uint64_t bytes);
/* Or nearly so. If libvirt starts a domain then, it may abort, and lose the ones that run. */
bool vt_run_is_full(void);

#endif
