/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Copies of whole directories that share their files' blocks (reflinks: xfs, btrfs), and their end.
 * Blocking calls, for a process of their own. Nobody may change the directories meanwhile.
 */
#ifndef VMTWIN_MIRROR_STORE_CLONE_H
#define VMTWIN_MIRROR_STORE_CLONE_H

#include <stdbool.h>
#include <stdint.h>

#include "base/log.h"

/* Can files below the directory dir share blocks? */
bool vs_can_clone(int dir);
/*
 * Copies what is in the directory from into the new directory name of into: names, hard links,
 * owners, modes, times, extended attributes, holes. Not the flags of chattr, nor space that is only
 * reserved. last_write_s: the newest time of change of a file's content. Not durable yet. 0, or
 * negative errno with the reason in fail.
 */
int vs_clone_tree(int from, int into, const char *name, int64_t *last_write_s,
		  struct vt_fail *fail);
/*
 * The same where blocks can't be shared: the copy's files are those of from, under further names.
 * The directories VS_FILES and VS_TWINS of into have each file by its inode number, and an empty
 * one of the same size and attributes.
 */
int vs_link_tree(int from, int into, const char *name, int64_t *last_write_s, struct vt_fail *fail);
#define VS_FILES "files"
#define VS_TWINS "twins"
/* Gives the file name of the directory to the owner, mode, times and extended attributes that it
 * has in from. */
int vs_copy_attributes(int from, int to, const char *name, struct vt_fail *fail);
/* chattr +i or +a */
bool vs_is_immutable(int dir, const char *name);

/* Deletes name of the directory dir, with all below it; large files in pieces, so that others can
 * use the disk in between. 0, also if it is not there, or negative errno with the reason. */
int vs_delete_tree(int dir, const char *name, struct vt_fail *fail);

#endif
