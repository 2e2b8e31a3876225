/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Files in the store's meta directory that refer to the VM's files by inode number. Such a file is
 * valid for one directory `data` only, and only as this very file: not as a copy, nor if it was
 * restored from a backup. Its "place", a hash of the inode numbers and birth times of both, detects
 * that. The calls block. The caller holds the lock of the meta directory (metafile.h).
 */
#ifndef VMTWIN_MIRROR_STORE_PLACED_H
#define VMTWIN_MIRROR_STORE_PLACED_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/log.h"

struct store_placed {
	const char *name, *new_name; /* new_name: until it is complete */
	const char *what;	     /* for messages */
	size_t max_bytes;	     /* its maximum size in bytes */
	/*
	 * The replaced file is reused as the next new one, so a full disk can refuse only the first
	 * two versions.
	 */
	bool again;
};

/*
 * Sets *place to an identity of the directory, which lasts as long as its files keep their inode
 * numbers; a copy has another one. Returns 0, or a negative errno (-EOPNOTSUPP: the file system
 * does not report birth time and inode number).
 */
int store_place_of(const char *data_dir, uint64_t *place);
/*
 * Opens the file for reading and writing, and reads all of it into *bytes, which the caller frees.
 * *place is that of `data` on entry, and the file's own on return. Returns the descriptor, or a
 * negative errno with the reason in fail (-ENOENT: there is no such file).
 */
int store_placed_open(const struct store_placed *file, const char *meta_dir, uint64_t *place,
		      uint8_t **bytes, size_t *size, struct vt_fail *fail);
/*
 * Opens or creates the file's next version as new_name in the open meta directory. *place is that
 * of `data` on entry, and the file's own on return. Returns the descriptor, or a negative errno.
 */
int store_placed_make(const struct store_placed *file, int meta_dir, uint64_t *place);
/*
 * Renames new_name to name, replacing the older file. The caller then syncs the directory. Returns
 * 0, or a negative errno.
 */
int store_placed_name(const struct store_placed *file, int meta_dir);
/*
 * Deletes the file durably; a missing file is no error. Returns 0, or a negative errno with the
 * reason in fail.
 */
int store_placed_remove(const struct store_placed *file, const char *meta_dir,
			struct vt_fail *fail);

#endif
