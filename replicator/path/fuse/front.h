/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The unit's directory, served through FUSE: the guest's requests become operations. */
#ifndef VMTWIN_PATH_FUSE_FRONT_H
#define VMTWIN_PATH_FUSE_FRONT_H

#include "path/pipeline.h"

#define VD_MOUNT_DIR_MAX 4096

/* Mounts at mount_dir, which is shorter than VD_MOUNT_DIR_MAX. */
int vd_front_open(struct vd_path *path, const char *mount_dir, struct vt_fail *fail);
void vd_front_close(struct vd_path *path);   /* unmounts */
void vd_front_destroy(struct vd_path *path); /* nothing is to be answered any more */
/* Answers the request of a changing operation. error: 0 or an errno. */
void vd_answer(struct vd_op *op, int error);

#endif
