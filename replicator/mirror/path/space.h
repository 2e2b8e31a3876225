/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Disk space that files have, whether anything is written in it or not. */
#ifndef VMTWIN_MIRROR_PATH_SPACE_H
#define VMTWIN_MIRROR_PATH_SPACE_H

#include <stdbool.h>
#include <stdint.h>

struct path_op;
struct vs_inode;

/* The size of a file that has all of its space on this host's disk; 0: another one, or a small one.
 */
uint64_t space_all(struct vs_inode *inode);
/* Where the file's next data is, from `offset` on. UINT64_MAX: there is none; `offset` itself also
 * if the file system can't tell, or not without a wait. */
uint64_t space_next_data(struct vs_inode *inode, uint64_t offset);
/* True if it is certain that the file has neither data nor space in the range. */
bool space_none(struct vs_inode *inode, uint64_t offset, uint64_t length);
/*
 * True if a fallocate() can't succeed. It would take all that is left before it fails, and others
 * need that. With VF_IF_ROOM, also if too little would be left afterwards, or if others that are
 * under way take the space; else the operation counts as one of them until it is done.
 */
bool space_lacks(struct path_op *op);

#endif
