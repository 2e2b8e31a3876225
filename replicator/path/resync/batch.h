/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Looking at a file's content a batch at a time, and copying it to the target. Also for verify/. */
#ifndef VMTWIN_PATH_RESYNC_BATCH_H
#define VMTWIN_PATH_RESYNC_BATCH_H

#include "path/pipeline.h"

enum vd_plan { VD_PLAN_END, VD_PLAN_HOLE, VD_PLAN_DATA };
/* What comes at pos, below end: a hole or data of *length bytes (data: one batch at most). */
int vd_plan_next(struct vs_inode *inode, uint64_t pos, uint64_t end, uint64_t *length);
void vd_grain_hash(const uint8_t *grain, uint8_t out[VD_HASH_SIZE]);
/* Copies the grain of op->inode at offset. op is a new one, and done has to free it. */
void vd_batch_copy_grain(struct vd_op *op, uint64_t offset, void (*done)(struct vd_op *op));

#endif
