/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Repairs bad sectors. What this disk cannot read is fetched from the other host and written back,
 * which makes the sector readable again.
 *
 *   heal.c    finds the bad blocks of a read, asks for them, and writes them back
 *   answer.c  the other host's half
 *
 * No repair may overwrite a newer write. So the source holds the range when it sends the question
 * or the answer, and the target takes it when that arrives: both are at one point of the stream.
 */
#ifndef VMTWIN_MIRROR_PATH_HEAL_HEAL_H
#define VMTWIN_MIRROR_PATH_HEAL_HEAL_H

#include "mirror/path/pipeline.h"

/* Returns true if the source of a resync may take the block at offset from its target. */
typedef bool (*heal_target_has)(const struct data_path *path, const struct store_inode *inode,
				uint64_t offset);

/* Allocates path->heal, to be freed with heal_free. Returns 0 or -ENOMEM. */
int heal_open(struct data_path *path, heal_target_has target_has);
/* Frees path->heal, also after a failed heal_open. */
void heal_free(struct data_path *path);
/*
 * Retries a local_read that has failed with res (path_unreadable), block by block, and repairs bad
 * blocks from the peer. Calls done with the number of bytes read, or a negative errno: -EIO if a
 * block cannot be fetched. op must hold no range.
 */
void heal_read(struct path_op *op, int res, void (*done)(struct path_op *op, int res));
/*
 * Abandons the pending request for a block, because the link or the stream has ended. The read is
 * then retried or fails.
 */
void heal_cut(struct data_path *path);
/* Handles the peer's answer FRAME_BLOCK and writes the block back. Stale answers are ignored. */
void heal_on_block(struct data_path *path, const struct frame_header *h, const void *bytes);
/* Handles the peer's request FRAME_FETCH: answers with the block, or with why it is unavailable. */
void heal_on_fetch(struct data_path *path, const struct frame_header *h);

#endif
