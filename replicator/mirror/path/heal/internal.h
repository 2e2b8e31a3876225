/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What both halves need. */
#ifndef VMTWIN_MIRROR_PATH_HEAL_INTERNAL_H
#define VMTWIN_MIRROR_PATH_HEAL_INTERNAL_H

#include "mirror/path/heal/heal.h"

/* As far as this host knows, both copies are equal at each point of the stream. */
bool heal_copies_agree(const struct data_path *path);
/* An operation on one block, with a buffer. NULL: there is none now. */
struct path_op *heal_op(struct data_path *path, struct vs_inode *inode, uint64_t offset);
/* start is called when op holds its block and all behind it, so that the file's size stays. */
void heal_hold(struct path_op *op, void (*start)(struct path_op *op));
void heal_op_end(struct path_op *op);

#endif
