/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Directories: the small durable steps that create and destroy are made of. */
#ifndef VMTWIN_VM_UNIT_DIRS_H
#define VMTWIN_VM_UNIT_DIRS_H

#include <fts.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "base/log.h"
#include "base/files/dir.h"

#define DIR_PATH_MAX 1200 /* a unit's path (VT_PATH_MAX) and what is appended to it */

/* Writes "dir/name" to out[DIR_PATH_MAX]. Returns 0 or -ENAMETOOLONG. */
int dir_join(char *out, const char *dir, const char *name);
/* Writes the part of an absolute path before its last '/', at least "/", to out[DIR_PATH_MAX]. */
void dir_parent(char *out, const char *path);

enum dir_kind { DIR_ABSENT, DIR_EMPTY, DIR_FILLED, DIR_OTHER }; /* DIR_OTHER: not a directory */
/* Returns the enum dir_kind of path (DIR_OTHER for a symbolic link), or a negative errno. */
int dir_kind(const char *path);

/* Which mount and device path is on: two paths can be renamed into each other if both agree. */
struct dir_place {
	uint64_t mount;
	uint32_t major, minor;
};
/* Finds the mount and the device that path is on. Returns 0, or a negative errno. */
int dir_place(const char *path, struct dir_place *out);
/* Returns true if mount and device are equal, so that a rename between the two is possible. */
bool dir_same_place(const struct dir_place *a, const struct dir_place *b);
/*
 * Looks for a mount at or below path. Returns 1 with its mount point in found, 0 if there is none,
 * or a negative errno.
 */
int dir_mount_below(const char *path, char *found, size_t cap);

/*
 * Creates a directory with mode, unless it exists, and syncs it and its parent. The parent must
 * exist. Returns 0, or a negative errno.
 */
int dir_make(const char *path, mode_t mode);
/*
 * Gives the directory path the owner, group and mode of `like`, durably. Returns 0, or a negative
 * errno.
 */
int dir_copy_owner(const char *path, const char *like);
/*
 * Returns the mode that a unit's directory at path must be given, or 0 if it needs no change or is
 * no directory. It must be root's, so that nobody else can put a definition there that root starts
 * (base/conf/trust.h), and open enough for QEMU's user to reach the images.
 */
mode_t dir_unit_mode(const char *path);
/*
 * Gives the directory to root, with the mode from dir_unit_mode. Whoever could not enter it before
 * loses the rights to its files, whose owners stay. Returns 0, or a negative errno.
 */
int dir_give_to_root(const char *path);
/*
 * Sets or clears the immutable attribute, which stops stray writes into a directory that nothing is
 * mounted on. Returns 0, or a negative errno (-EOPNOTSUPP: this file system or process cannot).
 */
int dir_immutable(const char *path, bool on);
/*
 * Renames `from` to `to`, durably. `to` must not exist, but with over_empty it may be an empty
 * directory. Returns 0, or a negative errno.
 */
int dir_move(const char *from, const char *to, bool over_empty);
/* Deletes the file dir/name durably. Returns 0, also if it is absent, or a negative errno. */
int dir_unlink(const char *dir, const char *name);
/*
 * Deletes an unused metadata directory and its two slots. Returns 0, also if it is absent, or a
 * negative errno.
 */
int dir_drop_meta(const char *meta);

/*
 * Returns the next entry like fts_read, but enters no mount below the root. Returns NULL at the end
 * (errno is 0) or on an error.
 */
FTSENT *dir_walk(FTS *fts);
/*
 * Deletes dir recursively, without following links or entering mounts. It stops at the first entry
 * that cannot be deleted. Returns 0, or a negative errno with that entry's name in fail.
 */
int dir_remove_tree(const char *dir, struct vt_fail *fail);

#endif
