/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The file of the map of changes in the store's meta directory. The calls block, and are meant for
 * the start and for tests; a writer with io_uring uses store_map_gather and the descriptor. The
 * caller holds the lock of that directory (metafile.h).
 */
#ifndef VMTWIN_MIRROR_STORE_MAPFILE_H
#define VMTWIN_MIRROR_STORE_MAPFILE_H

#include "mirror/store/map.h"

/*
 * Reads the map into *map, and leaves its file open for writing as *fd; the caller releases both.
 * place comes from store_place_of. Returns 0, or a negative errno with the reason in fail. -ENOENT
 * means that there is no map. After any error everything has to be compared.
 */
int store_map_open(struct store_map **map, int *fd, const char *meta_dir, uint64_t place,
		   struct vt_fail *fail);
/*
 * Creates a file for a new map under a temporary name in the open meta directory, for a caller that
 * writes by io_uring. The map is valid in this very file only, not in a copy of it. Returns the
 * descriptor, or a negative errno.
 */
int store_map_make(struct store_map *map, int meta_dir);
/*
 * Renames the file from store_map_make over any older map. Call it when the file is durable, and
 * sync the directory afterwards. Returns 0, or a negative errno.
 */
int store_map_name(int meta_dir);
/*
 * Writes a new map durably, replacing any older one, and leaves its file open as *fd, which the
 * caller closes. Returns 0, or a negative errno with the reason in fail.
 */
int store_map_create(struct store_map *map, int *fd, const char *meta_dir, struct vt_fail *fail);
/*
 * Deletes the map's file durably; a missing file is no error. Returns 0, or a negative errno with
 * the reason in fail.
 */
int store_map_remove(const char *meta_dir, struct vt_fail *fail);
/* Writes the map's changed blocks to fd and syncs it. Returns 0, or a negative errno. */
int store_map_store(struct store_map *map, int fd);

#endif
