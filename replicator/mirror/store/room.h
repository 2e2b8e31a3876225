/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The reserve of disk space that optional work (older copies, early allocation) leaves free. */
#ifndef VMTWIN_MIRROR_STORE_ROOM_H
#define VMTWIN_MIRROR_STORE_ROOM_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/statvfs.h>

/*
 * Returns the reserve in bytes: 2 GiB, or a twentieth of the file system if that is less. Mode semi
 * needs some of it (PATH_ROOM).
 */
static inline uint64_t store_room_kept(const struct statvfs *fs)
{
	const uint64_t max_bytes = 2ull << 30;
	uint64_t part = (uint64_t)fs->f_blocks * fs->f_frsize / 20;
	return part < max_bytes ? part : max_bytes;
}

/* Returns true if less than the reserve is free; false for a file system without a size. */
static inline bool store_room_lacks(const struct statvfs *fs)
{
	return fs->f_blocks > 0 && (uint64_t)fs->f_bavail * fs->f_frsize < store_room_kept(fs);
}

#endif
