// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/files/space.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/statvfs.h>

#define SPARE_MAX_BYTES (512ull << 20)
#define RUN_MIN_FREE_BYTES (8u << 20)

bool vt_space_at(const char *path, struct vt_space *space)
{
	char at[PATH_MAX];
	struct statvfs fs;
	if (snprintf(at, sizeof at, "%s", path) >= (int)sizeof at)
		return false;
	while (statvfs(at, &fs) < 0) {
		char *slash = strrchr(at, '/');
		if (errno != ENOENT || !slash || !at[1])
			return false;
		slash[slash == at] = '\0';
	}
	uint64_t part = (uint64_t)fs.f_blocks * fs.f_frsize / 100;
	space->free_bytes = (uint64_t)fs.f_bavail * fs.f_frsize;
	space->spare_bytes = part < SPARE_MAX_BYTES ? part : SPARE_MAX_BYTES;
	return fs.f_blocks > 0;
}

bool vt_space_fits(const struct vt_space *space, uint64_t bytes)
{
	return bytes == 0 ||
	       (bytes <= space->free_bytes && space->free_bytes - bytes >= space->spare_bytes);
}

bool vt_run_dir_is_full(void)
{
	struct vt_space space;
	return vt_space_at("/run/libvirt", &space) && space.free_bytes < RUN_MIN_FREE_BYTES;
}
