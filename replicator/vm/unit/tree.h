/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The files of a VM's directory before they become a unit's: what they are and who uses them. */
#ifndef VMTWIN_VM_UNIT_TREE_H
#define VMTWIN_VM_UNIT_TREE_H

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "base/conf/unitconf.h"
#include "base/log.h"

#define TREE_FILES_MAX 200000 /* entries of one VM's directory; more: it is no VM's directory */

struct tree {
	uint64_t *inode; /* sorted; of directories and files; freed by tree_free */
	size_t count;
	uint32_t dev_major, dev_minor;
	uint64_t files; /* regular files */
	uint64_t bytes; /* the space that they occupy on disk */
	char link[256]; /* a symbolic link that leads out of the directory, "" if there is none */
};

/*
 * Lists the inodes below dir in *tree, which the caller frees with tree_free. Returns 0, or a
 * negative errno with the file's name in fail: -EFBIG for more than TREE_FILES_MAX entries, -EXDEV
 * if something is mounted inside, -EMLINK if a file has a hard link outside, by which it could be
 * changed unseen.
 */
int tree_scan(struct tree *tree, const char *dir, struct vt_fail *fail);
/*
 * Lists the inodes below dir like tree_scan, but accepts hard links outside of it. Returns 0, or a
 * negative errno with the reason in fail.
 */
int tree_scan_linked(struct tree *tree, const char *dir, struct vt_fail *fail);

/* Frees the list of inodes, and zeroes *tree. */
void tree_free(struct tree *tree);

/*
 * Checks that no other process or loop device has a file or directory of the tree open, or as its
 * working directory. dir is for messages. Returns 0 if none has, -EBUSY with the pid, program and
 * file in fail, or another negative errno.
 */
int tree_check_unused(const struct tree *tree, const char *dir, struct vt_fail *fail);
/*
 * Checks that no process has a regular file of a unit's mount open, except its own VM and the
 * programs that serve it. A working directory does not count: nothing is taken from it. Returns 0
 * if none has or nothing is mounted, -EBUSY with the process in fail, or another negative errno.
 */
int tree_check_unused_by_others(const char *mount, const char *domain, struct vt_fail *fail);
/* Does the same for up to VT_UNITS_MAX units, in the time of one. found[i].code is the result. */
void tree_find_other_users(const struct vt_unitconf *units, unsigned count, struct vt_fail *found);

#endif
