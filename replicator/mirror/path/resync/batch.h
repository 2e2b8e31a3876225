/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Looking at a file's content a batch at a time, and copying it to the target. Also for verify/. */
#ifndef VMTWIN_MIRROR_PATH_RESYNC_BATCH_H
#define VMTWIN_MIRROR_PATH_RESYNC_BATCH_H

#include "mirror/path/pipeline.h"

enum batch_plan { PLAN_END, PLAN_HOLE, PLAN_DATA };
/* What comes at pos, below end: a hole or data of *length bytes (data: one batch at most). */
int batch_plan_next(struct vs_inode *inode, uint64_t pos, uint64_t end, uint64_t *length);
void batch_grain_hash(const uint8_t *grain, uint8_t out[PATH_HASH_SIZE]);
/* Copies the grain of op->inode at offset. op is a new one, and done has to free it. */
void batch_copy_grain(struct path_op *op, uint64_t offset, void (*done)(struct path_op *op));

#endif
