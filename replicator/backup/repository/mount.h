/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Mounts a point, with whole files. Like all reading, this takes no lock. */
#ifndef VMTWIN_BACKUP_REPOSITORY_MOUNT_H
#define VMTWIN_BACKUP_REPOSITORY_MOUNT_H

#include "backup/repository/repository.h"

struct backup_mount {
	char directory[VT_PATH_MAX + BACKUP_NAME_TEXT]; /* has BACKUP_FILES and BACKUP_UNIT_FILE */
	pid_t pid;					/* of the engine */
	/* private */
	char at[VT_PATH_MAX];
	pid_t joiner; /* puts the segments together; 0 if the point has none */
	const struct backup_repository *repository;
	struct backup_point point;
};
/*
 * Mounts the point read-only at mount->directory, which is `at` or below it. `at` is created, and
 * backup_unmount() removes it. `r` must outlast the mount. Returns 0, or a negative errno with a
 * message in `fail`.
 */
int backup_mount(struct backup_mount *mount, const struct backup_repository *r,
		 const struct backup_point *point, const char *at, struct vt_fail *fail);
/*
 * Checks that the mount has delivered all that was read from it. `suspected` says that a reader has
 * failed. Returns 0, or a negative errno with a message in `fail`: -EUCLEAN if the point is
 * damaged.
 */
int backup_mount_check(const struct backup_mount *mount, bool suspected, struct vt_fail *fail);
/* Kills the processes that serve the mount, unmounts it, and removes the mount point. */
void backup_unmount(struct backup_mount *mount);

#endif
