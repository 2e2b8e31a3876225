/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The bytes that a resync overwrites, for an older copy on a file system that can't share blocks:
 * its names are links to the files of `data`, and what these contained is appended to a file before
 * it is overwritten (docs/internals/DISK-FORMAT.md). Blocking calls.
 */
#ifndef VMTWIN_MIRROR_STORE_UNDO_H
#define VMTWIN_MIRROR_STORE_UNDO_H

#include <stdbool.h>
#include <stdint.h>

#include "base/log.h"

#define VS_UNDO_GRAIN 65536u

struct vs_undo;

/* For the older copy in store, which is complete. A new file each time: what an earlier process has
 * kept counts first. 0 or negative errno. */
int vs_undo_open(struct vs_undo **old, const char *store);
void vs_undo_close(struct vs_undo *old); /* NULL is fine */
/* Is all of this kept already? False also while another thread is in vs_undo_keep. */
bool vs_undo_has(struct vs_undo *old, uint64_t inode, uint64_t offset, uint64_t length);

struct vs_undo_range {
	uint64_t inode, offset, length;
	int fd;	     /* of the file, for reading; closed */
	bool zeroes; /* it is overwritten by zeroes: what is a hole may stay one */
	int res;
	uint64_t lost_from, lost_to; /* bad sectors in between were kept as zeroes; 0: none */
};
/* How many bytes are worth reading ahead for this range, from *offset; 0: none. */
uint32_t vs_undo_ahead(const struct vs_undo_range *range, uint64_t *offset);
/*
 * Keeps what these ranges contain, durably, before it returns: they may be overwritten then if res
 * is 0. -ENOSPC: there is no space for it, so they must not be. Any thread.
 */
void vs_undo_keep(struct vs_undo *old, struct vs_undo_range *ranges, uint32_t count);
/*
 * Gives the files of the older copy in the store the content and the attributes that they had. May
 * take long, and may be repeated if it was interrupted. Nobody may use the files. Durable on
 * return. All that was kept is read before anything is written. -EBADMSG: some of it is damaged or
 * missing, and nothing was changed.
 */
int vs_undo_restore(const char *store, struct vt_fail *fail);

#endif
