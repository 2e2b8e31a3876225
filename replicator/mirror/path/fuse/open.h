/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Tracks which files are open for writing, and the opens that wait for the role in a live move. */
#ifndef VMTWIN_MIRROR_PATH_FUSE_OPEN_H
#define VMTWIN_MIRROR_PATH_FUSE_OPEN_H

#include "mirror/path/path.h"

/* Returns true if a file is open for writing. swtpm's and parked files do not count. */
bool front_has_writers(const struct data_path *path);
/* Returns a counter of the changing requests so far. Compare two values to detect a change. */
uint32_t front_changes(const struct data_path *path);
/*
 * Sets the state of a live move. If a move ends while this host is not writable, the handles that
 * QEMU still has here can never write again (S12).
 */
void front_set_move(struct data_path *path, struct path_move move);
/*
 * Counts the files that QEMU keeps open for writing as closed, because it has finished with them.
 * In a move this raises the event `closed` if they were the last writers.
 */
void front_park(struct data_path *path);
/*
 * Completes the opens and writes that wait for the role. They proceed if granted is true and the
 * mount is writable, and fail with EROFS otherwise.
 */
void front_answer_opens(struct data_path *path, bool granted);

#endif
