/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Walks through a file's content in batches and copies it to the target. verify/ uses it too. */
#ifndef VMTWIN_MIRROR_PATH_RESYNC_BATCH_H
#define VMTWIN_MIRROR_PATH_RESYNC_BATCH_H

#include "mirror/path/pipeline.h"

enum batch_plan { PLAN_END, PLAN_HOLE, PLAN_DATA };
/*
 * Finds what the file has at pos, below end. Returns PLAN_HOLE or PLAN_DATA and sets *length in
 * bytes (for data at most one batch). Returns PLAN_END if nothing is left or the file is deleted,
 * or a negative errno.
 */
int batch_plan_next(struct store_inode *inode, uint64_t pos, uint64_t end, uint64_t *length);
/* Writes the hash of the PATH_GRAIN bytes at grain to out. A grain of zeroes hashes to zeroes. */
void batch_grain_hash(const uint8_t *grain, uint8_t out[PATH_HASH_SIZE]);
/*
 * Copies the grain of op->inode at offset to the target. op must be new. done is called at the end,
 * also if nothing could be sent, and must free op.
 */
void batch_copy_grain(struct path_op *op, uint64_t offset, void (*done)(struct path_op *op));

#endif
