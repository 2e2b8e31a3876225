/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The directory of a drill, VT_DRILL_DIR/UNIT. It has the overlays, the copy of the NVRAM and the
 * screenshot, and shows the files that are booted. Only the holder of the unit's VT_TASK_DRILL may
 * touch it. Functions that return int return 0, or negative errno with fail.
 */
#ifndef VMTWIN_BACKUP_DRILL_PLACE_H
#define VMTWIN_BACKUP_DRILL_PLACE_H

#include "vm/unit/dirs.h"

#define DRILL_FILES "files"
#define DRILL_SOURCE "source" /* a view or a backup may be mounted here */
#define DRILL_PICTURE "screen.png"

/* Of that file in the drill's directory; "": of the directory. */
const char *drill_path(const char *unit, const char *name, char out[DIR_PATH_MAX]);
/* Makes it, for root alone. */
int drill_place_make(const char *unit, struct vt_fail *fail);
/* Shows a directory as DRILL_FILES. Owners and modes can be changed there, while the directory
 * itself stays as it is. */
int drill_place_show(const char *unit, const char *directory, struct vt_fail *fail);
void drill_place_hide(const char *unit);
/* That user may read this file below DRILL_FILES. */
int drill_place_lend(const char *unit, const char *path, uid_t user, struct vt_fail *fail);
/* What its files occupy. */
uint64_t drill_place_bytes(const char *unit);
/* Removes all that a drill has made, and its guest. It enters no mount. */
void drill_tidy(const char *unit);
/* The same for each drill whose command was killed. Anybody may call it. */
void drill_tidy_all(void);

#endif
