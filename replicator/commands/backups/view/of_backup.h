/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Mounts a backup as a folder for `vmtwin view --backup`. Only this process and its children see
 * the folder.
 */
#ifndef VMTWIN_COMMANDS_BACKUPS_VIEW_OF_BACKUP_H
#define VMTWIN_COMMANDS_BACKUPS_VIEW_OF_BACKUP_H

#include "backup/repository/mount.h"
#include "base/conf/unitconf.h"
#include "base/paths.h"

/* The folder has the backup's files, and a read-only image for each disk, named like "vda". */
#define BACKUP_VIEW_FOLDER VT_RUN_DIR "/backup-view/folder"

struct backup_view {
	struct backup_repository repository;
	struct backup_point point;
	struct backup_mount mount;
	char files[VT_PATH_MAX + 2 * BACKUP_NAME_TEXT]; /* the unit's files in that mount */
	dev_t device;					/* of those files */
	struct vt_fail missing_disk;			/* why a disk is not shown, if one is not */
	struct vt_unitconf conf;			/* as it was at the backup */
	bool mounted;
};

/*
 * Mounts the unit's point that `point_name` names, or its newest one if that is NULL, and shows it
 * at BACKUP_VIEW_FOLDER in a new mount namespace. Returns 0, or a negative errno with `fail` set.
 * Call backup_view_close() afterwards, also after a failure.
 */
int backup_view_open(struct backup_view *v, const char *unit, const char *point_name,
		     struct vt_fail *fail);
/*
 * Checks that the view has shown the whole backup, and nothing else, until now. `suspected` says
 * that its user has failed, perhaps because of it. Returns 0, or a negative errno with `fail` set.
 */
int backup_view_check(const struct backup_view *v, bool suspected, struct vt_fail *fail);
/* Unmounts the backup, if backup_view_open() has mounted it. */
void backup_view_close(struct backup_view *v);

#endif
