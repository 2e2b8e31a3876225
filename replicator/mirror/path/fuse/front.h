/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The unit's directory, served through FUSE: the guest's requests become operations. */
#ifndef VMTWIN_MIRROR_PATH_FUSE_FRONT_H
#define VMTWIN_MIRROR_PATH_FUSE_FRONT_H

#include "mirror/path/pipeline.h"

#define FRONT_MOUNT_DIR_MAX 4096

/* Mounts at mount_dir, which is shorter than FRONT_MOUNT_DIR_MAX. */
int front_open(struct data_path *path, const char *mount_dir, struct vt_fail *fail);
void front_close(struct data_path *path);   /* unmounts */
void front_destroy(struct data_path *path); /* nothing is to be answered any more */
/* Answers the request of a changing operation. error: 0 or an errno. */
void front_answer(struct path_op *op, int error);

#endif
