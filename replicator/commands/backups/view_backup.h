/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The folder of `vmtwin view --backup`. Only this process and its children see it. */
#ifndef VMTWIN_COMMANDS_BACKUPS_VIEW_BACKUP_H
#define VMTWIN_COMMANDS_BACKUPS_VIEW_BACKUP_H

#include "backup/repository/repository.h"
#include "base/conf/unitconf.h"
#include "base/paths.h"

/* It has the backup's files, and a read-only image for each disk, named as the disk is: "vda". */
#define BACKUP_VIEW_FOLDER VT_RUN_DIR "/backup-view/folder"

struct backup_view {
	struct backup_mount mount;
	struct vt_unitconf conf; /* as it was at the backup */
	bool mounted, made_directory;
};

/* Shows the unit's point that `wish` names, or (NULL) its newest one. Returns 0, or negative errno
 * with fail. backup_view_close() follows in any case. */
int backup_view_open(struct backup_view *v, const char *unit, const char *wish,
		     struct vt_fail *fail);
void backup_view_close(struct backup_view *v);

#endif
