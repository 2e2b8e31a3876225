/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A file in the store's meta directory that says something of the VM's files by their inode
 * numbers. So it counts for one directory `data` only, and only as this very file: not as a copy of
 * it, nor if it was put back from a backup. Blocking calls. The caller holds the lock of the meta
 * directory (metafile.h).
 */
#ifndef VMTWIN_MIRROR_STORE_PLACED_H
#define VMTWIN_MIRROR_STORE_PLACED_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/log.h"

struct vs_placed {
	const char *name, *new_name; /* new_name: until it is complete */
	const char *what;	     /* for messages */
	size_t most;		     /* bytes that it can have */
	bool again; /* the file that it replaces becomes the next new one: so a full disk
		     * refuses only the first two */
};

/*
 * Which directory this is, as long as its files keep their inode numbers: a copy is another place.
 * -EOPNOTSUPP: the file system can't tell.
 */
int vs_place_of(const char *data_dir, uint64_t *place);
/*
 * Opens it for reading and writing, and reads all of it; *bytes is to be freed. *place, which is
 * that of `data`, becomes its own. Returns the descriptor. -ENOENT: there is none.
 */
int vs_placed_open(const struct vs_placed *file, const char *meta_dir, uint64_t *place,
		   uint8_t **bytes, size_t *size, struct vt_fail *fail);
/* A new one, in the open meta directory; *place as above. Returns the descriptor. */
int vs_placed_make(const struct vs_placed *file, int meta_dir, uint64_t *place);
/* It takes the place of the older one. Then the directory has to be made durable. */
int vs_placed_name(const struct vs_placed *file, int meta_dir);
/* There is none any more, durably. Fine if there was none. */
int vs_placed_remove(const struct vs_placed *file, const char *meta_dir, struct vt_fail *fail);

#endif
