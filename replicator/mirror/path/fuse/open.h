/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Who has files open for writing, and the opens that wait for the role in a live move. */
#ifndef VMTWIN_MIRROR_PATH_FUSE_OPEN_H
#define VMTWIN_MIRROR_PATH_FUSE_OPEN_H

#include "mirror/path/path.h"

bool front_has_writers(const struct data_path *path);
/* Counts the requests that change something. */
uint32_t front_changes(const struct data_path *path);
void front_set_move(struct data_path *path, struct path_move move);
/* QEMU has finished with the files that it keeps open. */
void front_park(struct data_path *path);
/* Opens and writes that wait. They go on if granted, and fail with EROFS if not. */
void front_answer_opens(struct data_path *path, bool granted);

#endif
