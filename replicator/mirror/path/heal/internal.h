/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Helpers shared by the requesting and the answering side of a sector repair. */
#ifndef VMTWIN_MIRROR_PATH_HEAL_INTERNAL_H
#define VMTWIN_MIRROR_PATH_HEAL_INTERNAL_H

#include "mirror/path/heal/heal.h"

/* Returns true if, as far as this host knows, both copies are equal at each point of the stream. */
bool heal_copies_agree(const struct data_path *path);
/*
 * Returns a new operation with a buffer for the block of inode at offset, or NULL if none is
 * available now. Free it with heal_op_end.
 */
struct path_op *heal_op(struct data_path *path, struct store_inode *inode, uint64_t offset);
/*
 * Calls start once op holds the range from its block to the end of the file, which keeps the file's
 * size from changing.
 */
void heal_hold(struct path_op *op, void (*start)(struct path_op *op));
/* Releases op's range, frees op, and starts the operations that waited for it. */
void heal_op_end(struct path_op *op);

#endif
