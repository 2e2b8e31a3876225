/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The undo file: it keeps the bytes that a resync overwrites, for an older copy on a file system
 * without reflinks. That copy consists of hard links to the files of `data`, and their content is
 * appended to the undo file before it is overwritten (docs/internals/DISK-FORMAT.md). The calls
 * block.
 */
#ifndef VMTWIN_MIRROR_STORE_UNDO_H
#define VMTWIN_MIRROR_STORE_UNDO_H

#include <stdbool.h>
#include <stdint.h>

#include "base/log.h"

#define STORE_UNDO_GRAIN 65536u

struct store_undo;

/*
 * Creates an undo file for the store's older copy, which must be complete. Each call makes a new
 * file; what an earlier process has kept takes precedence. Close *old with store_undo_close.
 * Returns 0, or a negative errno.
 */
int store_undo_open(struct store_undo **old, const char *store);
/* Closes the undo file, and frees old. Accepts NULL. */
void store_undo_close(struct store_undo *old);
/*
 * Returns true if the whole byte range of this file is kept already. Returns false also while
 * another thread is in store_undo_keep, and after a failed sync.
 */
bool store_undo_has(struct store_undo *old, uint64_t inode, uint64_t offset, uint64_t length);

struct store_undo_range {
	uint64_t inode, offset, length;
	int fd;	     /* the file, open for reading; store_undo_keep closes it */
	bool zeroes; /* it is overwritten by zeroes: what is a hole may stay one */
	/* The result of store_undo_keep: 0, or a negative errno. */
	int res;
	uint64_t lost_from, lost_to; /* bad sectors in between were kept as zeroes; 0: none */
};
/* Returns how many bytes from *offset, which it sets, are worth reading ahead; 0 if none. */
uint32_t store_undo_ahead(const struct store_undo_range *range, uint64_t *offset);
/*
 * Appends the present content of the ranges durably to the undo file, closes each fd, and sets each
 * res. A range may be overwritten only if its res is 0; -ENOSPC means that there was no space to
 * keep it. Any thread may call this.
 */
void store_undo_keep(struct store_undo *old, struct store_undo_range *ranges, uint32_t count);
/*
 * Restores the content and attributes of the files of the store's older copy, durably. This may
 * take long, and may be repeated after an interruption. Nobody may use the files meanwhile. All
 * undo files are read before anything is written. Returns 0, or a negative errno with the reason in
 * fail. -EBADMSG means that something is damaged or missing, and nothing was changed.
 */
int store_undo_restore(const char *store, struct vt_fail *fail);

#endif
