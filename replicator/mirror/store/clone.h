/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Copies directory trees by reflinks (xfs, btrfs) or hard links, and deletes them. The calls block,
 * and are meant for a separate process. Nobody may change the directories meanwhile.
 */
#ifndef VMTWIN_MIRROR_STORE_CLONE_H
#define VMTWIN_MIRROR_STORE_CLONE_H

#include <stdbool.h>
#include <stdint.h>

#include "base/log.h"

/* Returns true if files in the open directory dir can share blocks (reflinks). */
bool store_can_clone(int dir);
/*
 * Copies the content of the directory `from` by reflinks into the new directory `name` in `into`.
 * It preserves names, hard links, owners, modes, times, extended attributes and holes, but not
 * chattr flags or space that is only reserved. Sets *last_write_s to the newest mtime of a regular
 * file. The copy is not yet durable. Returns 0, or a negative errno with the reason in fail.
 */
int store_clone_tree(int from, int into, const char *name, int64_t *last_write_s,
		     struct vt_fail *fail);
/*
 * Copies a tree like store_clone_tree, but makes hard links to the regular files, for file systems
 * without reflinks. It also creates two directories in `into`, with entries named by inode number:
 * STORE_FILES has a link to each file, and STORE_TWINS an empty file of the same size and
 * attributes. Returns 0, or a negative errno with the reason in fail.
 */
int store_link_tree(int from, int into, const char *name, int64_t *last_write_s,
		    struct vt_fail *fail);
#define STORE_FILES "files"
#define STORE_TWINS "twins"
/*
 * Copies owner, mode, times and extended attributes from the file `name` in the directory `from` to
 * the file of that name in `to`. Returns 0, or a negative errno with the reason in fail.
 */
int store_copy_attributes(int from, int to, const char *name, struct vt_fail *fail);
/* Returns true if the file is immutable or append-only (chattr +i or +a); false on an error. */
bool store_is_immutable(int dir, const char *name);

/*
 * Deletes `name` in the directory dir, recursively. Large files are freed in pieces, so that others
 * can use the disk in between. A missing name is no error. Returns 0, or a negative errno with the
 * reason in fail.
 */
int store_delete_tree(int dir, const char *name, struct vt_fail *fail);

#endif
