/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The FUSE front end: serves the unit's directory and turns the guest's requests into operations.
 */
#ifndef VMTWIN_MIRROR_PATH_FUSE_FRONT_H
#define VMTWIN_MIRROR_PATH_FUSE_FRONT_H

#include "mirror/path/pipeline.h"

#define FRONT_MOUNT_DIR_MAX 4096

/*
 * Mounts the unit at mount_dir, an empty directory whose path is shorter than FRONT_MOUNT_DIR_MAX.
 * Returns 0, or a negative errno with the reason in fail.
 */
int front_open(struct data_path *path, const char *mount_dir, struct vt_fail *fail);
/* Refuses the waiting opens and unmounts. A busy mount is aborted and detached. */
void front_close(struct data_path *path);
/* Frees the FUSE session and path->front. No request may be answered afterwards. */
void front_destroy(struct data_path *path);
/*
 * Completes the FUSE request of a changing operation with error, 0 or a positive errno. If op was
 * only one step of a request, the next step is submitted instead. Does not free op.
 */
void front_answer(struct path_op *op, int error);

#endif
