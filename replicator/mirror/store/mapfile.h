/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The file of the map of changes in the store's meta directory. Blocking calls: for start
 * and for tests. Who writes by io_uring uses vs_map_gather and the descriptor. The caller holds the
 * lock of that directory (metafile.h).
 */
#ifndef VMTWIN_MIRROR_STORE_MAPFILE_H
#define VMTWIN_MIRROR_STORE_MAPFILE_H

#include "mirror/store/map.h"

/*
 * place: vs_place_of. Reads the map; *fd is its file, to be written and closed. An error:
 * everything has to be compared, and fail says why. -ENOENT: there is none.
 */
int vs_map_open(struct vs_map **map, int *fd, const char *meta_dir, uint64_t place,
		struct vt_fail *fail);
/*
 * For who writes it by io_uring: a new file for a new map in the open meta directory (< 0: errno),
 * which takes the place of any older one when it is durable. Then the directory has to be made so.
 * The map counts in this very file only, not in a copy of it.
 */
int vs_map_make(struct vs_map *map, int meta_dir);
int vs_map_name(int meta_dir);
/* Puts a new map in the place of any older one; durable on return. */
int vs_map_create(struct vs_map *map, int *fd, const char *meta_dir, struct vt_fail *fail);
/* There is no map any more, durably. Fine if there was none. */
int vs_map_remove(const char *meta_dir, struct vt_fail *fail);
/* One round: writes what has changed. 0 or negative errno. */
int vs_map_store(struct vs_map *map, int fd);

#endif
