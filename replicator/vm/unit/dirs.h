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

#define DIR_PATH_MAX 1200 /* a unit's path (VT_PATH_MAX) and what is appended to it */

/* dir/name into out[DIR_PATH_MAX]. 0 or -ENAMETOOLONG. */
int dir_join(char *out, const char *dir, const char *name);
/* The part of path before its last '/', at least "/". */
void dir_parent(char *out, const char *path);

enum dir_kind { DIR_ABSENT, DIR_EMPTY, DIR_FILLED, DIR_OTHER }; /* DIR_OTHER: not a directory */
/* What is at path (a symbolic link is DIR_OTHER). Negative errno if it can't be told. */
int dir_kind(const char *path);

/* Which mount and device path is on: two paths can be renamed into each other if both agree. */
struct dir_place {
	uint64_t mount;
	uint32_t major, minor;
};
int dir_place(const char *path, struct dir_place *out);
bool dir_same_place(const struct dir_place *a, const struct dir_place *b);
/* 1 if something is mounted at path or below it (found: where), 0 if not, negative errno. */
int dir_mount_below(const char *path, char *found, size_t cap);

/* fsync of a directory. */
int dir_flush(const char *path);
/* mkdir with mode and durable, parent included; an existing directory is fine. */
int dir_make(const char *path, mode_t mode);
/* Owner and mode of `like`'s directory for path. */
int dir_copy_owner(const char *path, const char *like);
/*
 * The mode that a unit's directory at path needs, or 0 if it is fine as it is: root's, so that
 * nobody else can put a definition there that root starts (base/conf/trust.h), and open enough for
 * QEMU's user to reach the images.
 */
mode_t dir_unit_mode(const char *path);
/* Makes it so. What is in it stays as it is. */
int dir_make_roots(const char *path);
/*
 * Sets or clears the immutable attribute, which stops stray writes into a directory that nothing is
 * mounted on. -EOPNOTSUPP: this file system or this process can't.
 */
int dir_immutable(const char *path, bool on);
/* Renames from to to, which must not exist (or may be an empty directory with over_empty),
 * durable. */
int dir_move(const char *from, const char *to, bool over_empty);
/* Removes a metadata directory that no unit uses: its two slots and itself. Absent: 0. */
int dir_drop_meta(const char *meta);

/* fts_read that enters no mount below the root. NULL: the end, or errno is not 0. */
FTSENT *dir_walk(FTS *fts);
/*
 * Deletes dir and all that is in it, following no links and into no mount. What can't be deleted is
 * told with its name, and then the rest stays.
 */
int dir_remove_tree(const char *dir, struct vt_fail *fail);

#endif
