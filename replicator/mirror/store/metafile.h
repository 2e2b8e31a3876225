/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The two metadata slots on disk. Blocking calls: for start, create and the persist helper. */
#ifndef VMTWIN_MIRROR_STORE_METAFILE_H
#define VMTWIN_MIRROR_STORE_METAFILE_H

#include "base/log.h"
#include "protocol/wire/meta.h"

struct metafile {
	int fd[2];
	uint64_t generation; /* of the valid slot */
	int current;	     /* the slot that holds it */
	int lock_fd;	     /* flock on the meta directory: one worker for each unit */
};

/*
 * Creates both slots with a first record in meta_dir, which must exist and hold nothing but other
 * metadata. Files and directory are durable on return. Returns 0, or a negative errno with the
 * reason in fail. -EEXIST means that slots exist.
 */
int metafile_create(const char *meta_dir, const struct core_durable *first, struct vt_fail *fail);
/*
 * Takes the lock, opens both slots, and reads the newer valid one into *out. If one slot is
 * damaged, it sets *damaged to 1; the next store rewrites that slot.
 *
 * Returns 0, or a negative errno: -EBUSY if another daemon has the unit, -ENOENT if it was not
 * created, -EBADMSG if no slot is valid, -EIO if a slot cannot be read. Then nothing is changed,
 * and fail names the file and the remedy.
 */
int metafile_open(struct metafile *file, const char *meta_dir, struct core_durable *out,
		  int *damaged, struct vt_fail *fail);
/*
 * Reads the current record without the lock, as a worker would take it if it started now. Leaves
 * *out alone if that is not possible.
 */
void metafile_peek(const char *meta_dir, struct core_durable *out);
/* Writes the next generation durably into the other slot. Returns 0, or a negative errno. */
int metafile_store(struct metafile *file, const struct core_durable *durable);
/*
 * Encodes the next generation into bytes[META_SLOT_SIZE], for a caller that writes by io_uring. The
 * caller writes them at offset 0 of metafile_next_fd, syncs it, and calls metafile_stored.
 */
void metafile_prepare(const struct metafile *file, const struct core_durable *durable,
		      uint8_t *bytes);
/* Returns the descriptor of the slot for the next generation. The caller must not close it. */
int metafile_next_fd(const struct metafile *file);
/* Makes the slot that was just written and synced the current one. */
void metafile_stored(struct metafile *file);
/* Closes both slots and releases the lock. */
void metafile_close(struct metafile *file);

#endif
