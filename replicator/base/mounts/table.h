/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Walks through libmount's table of mounts. It is not for the worker, the guard and vmtwind, which
 * do not load that library (mount.h).
 *
 * A mount may hang, and only the list is safe to read. So do not use mnt_table_find_mountpoint(),
 * which calls stat(), and give a table no cache, with which it resolves paths.
 */
#ifndef VMTWIN_BASE_MOUNTS_TABLE_H
#define VMTWIN_BASE_MOUNTS_TABLE_H

#include <glib.h>
#include <libmount.h>

#define VT_OWN_MOUNTS "/proc/self/mountinfo"

typedef struct libmnt_table vt_mount_table;
G_DEFINE_AUTOPTR_CLEANUP_FUNC(vt_mount_table, mnt_unref_table)

/*
 * Runs the following statement for each mount, as m.fs, in the kernel's order: of two at one place
 * the later one is on top. A table that is NULL counts as empty.
 */
#define VT_MOUNT_EACH(m, table)                                                \
	for (__attribute__((cleanup(vt_mount_walk_end))) struct vt_mount_walk( \
		 m) = {.next = mnt_new_iter(MNT_ITER_FORWARD)};                \
	     mnt_table_next_fs(table, (m).next, &(m).fs) == 0;)

struct vt_mount_walk {
	struct libmnt_iter *next;
	struct libmnt_fs *fs;
};

static inline void vt_mount_walk_end(struct vt_mount_walk *walk)
{
	mnt_free_iter(walk->next);
}

#endif
