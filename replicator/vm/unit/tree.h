/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The files of a VM's directory before they become a unit's: what they are and who uses them. */
#ifndef VMTWIN_VM_UNIT_TREE_H
#define VMTWIN_VM_UNIT_TREE_H

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "base/log.h"

#define TREE_FILES_MAX 200000 /* entries of one VM's directory; more: it is no VM's directory */

struct tree {
	uint64_t *inode; /* sorted; of directories and files; freed by tree_free */
	size_t count;
	uint32_t dev_major, dev_minor;
	uint64_t files; /* regular files */
	uint64_t bytes; /* they occupy on disk */
	char link[256]; /* a symbolic link that leads out of the directory, "" if there is none */
};

/*
 * Reads the tree below dir. -EFBIG: more than TREE_FILES_MAX entries; -EXDEV: something else is
 * mounted in it; -EMLINK: a file has a further name outside, by which it could be changed unseen;
 * other negative errno. fail tells it with the file's name.
 */
int tree_scan(struct tree *tree, const char *dir, struct vt_fail *fail);
/* The same, but further names outside are fine. */
int tree_scan_linked(struct tree *tree, const char *dir, struct vt_fail *fail);
void tree_free(struct tree *tree);

/*
 * Looks for a process that has a file or directory of the tree open or as its working directory.
 * 0: none. -EBUSY: fail names pid, program and what it has open. Other negative errno.
 */
int tree_in_use(const struct tree *tree, const char *dir, struct vt_fail *fail);
/*
 * The same for the files of a unit's mounted directory, apart from its own VM and what serves that.
 * A working directory does not count: nothing is taken from it.
 */
int tree_in_use_by_others(const char *mount, const char *domain, struct vt_fail *fail);

#endif
