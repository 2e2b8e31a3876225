/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Queries about the disk space allocated to files, whether or not it has been written to. */
#ifndef VMTWIN_MIRROR_PATH_SPACE_H
#define VMTWIN_MIRROR_PATH_SPACE_H

#include <stdbool.h>
#include <stdint.h>

struct path_op;
struct store_inode;

/*
 * Returns the size in bytes of a regular file that is (almost) fully allocated on this host.
 * Returns 0 for a sparse, deleted or other file, one below 1 MiB, or on error.
 */
uint64_t space_size_if_allocated(struct store_inode *inode);
/*
 * Returns the position of the file's first data at or after offset, or UINT64_MAX if there is none.
 * Returns offset itself if the file system cannot answer, or not without blocking.
 */
uint64_t space_next_data(struct store_inode *inode, uint64_t offset);
/* Returns true if it is certain that the range has neither data nor allocated space. */
bool space_none(struct store_inode *inode, uint64_t offset, uint64_t length);
/*
 * Returns true if op's fallocate cannot succeed for lack of space; trying it would use up space
 * that others need. With FRAME_IF_ROOM it also returns true if too little would be left, counting
 * other allocations in progress; if it returns false, op counts as one of those until it is done.
 */
bool space_lacks(struct path_op *op);

#endif
