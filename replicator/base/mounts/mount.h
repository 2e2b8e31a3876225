/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds and removes mounts. Nothing here touches a file of a FUSE mount, which may hang. */
#ifndef VMTWIN_BASE_MOUNTS_MOUNT_H
#define VMTWIN_BASE_MOUNTS_MOUNT_H

#include <stdbool.h>

#include "base/log.h"

#define VT_FUSE_SUBTYPE "fuse.vmtwin"

/*
 * Returns 1 if something is mounted exactly at dir, 0 if not, or a negative errno. Stores the
 * topmost mount's file system type in type[cap] and its minor device number in *minor_out; either
 * may be NULL. Reads only /proc/self/mountinfo.
 */
int vt_mount_at(const char *dir, char *type, unsigned cap, unsigned *minor_out);
/*
 * Checks that no component of dir, a unit's directory, is a symbolic link, because the kernel lists
 * a mount by its real path. Returns 0, or -ELOOP with the first link and the remedy in fail.
 */
int vt_mount_check_path(const char *dir, struct vt_fail *fail);
/*
 * Removes the vmtwin mount at dir, whatever state it is in: aborts its FUSE connection (through
 * /sys/fs/fuse/connections/MINOR/abort; fusectl is not mounted for that), then unmounts it lazily.
 * Returns 0, also if nothing is mounted, or a negative errno with a message in fail. A mount of
 * another type is left alone, with -EBUSY.
 */
int vt_mount_detach(const char *dir, struct vt_fail *fail);

#endif
