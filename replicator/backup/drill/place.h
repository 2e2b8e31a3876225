/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The working directory of a drill, VT_DRILL_DIR/UNIT. It holds the overlays, the copy of the
 * NVRAM, the screenshot, and a mount of the files that are booted. Only the holder of the unit's
 * VT_TASK_DRILL may touch it.
 */
#ifndef VMTWIN_BACKUP_DRILL_PLACE_H
#define VMTWIN_BACKUP_DRILL_PLACE_H

#include "vm/unit/dirs.h"

#define DRILL_FILES "files"
#define DRILL_SOURCE "source" /* a view or a backup may be mounted here */
#define DRILL_PICTURE "screen.png"

/*
 * Writes the path of the file `name` in the directory of the unit's drill to `out`, and returns
 * `out`. If `name` is "", the path is that of the directory itself.
 */
const char *drill_path(const char *unit, const char *name, char out[DIR_PATH_MAX]);
/*
 * Creates the directory of the unit's drill, accessible to root only. Returns 0, or a negative
 * errno with a message in `fail`.
 */
int drill_place_make(const char *unit, struct vt_fail *fail);
/*
 * Mounts `directory` at DRILL_FILES with overlayfs, so that owners and modes can be changed there
 * while `directory` stays as it is. Returns 0, or a negative errno with a message in `fail`.
 */
int drill_mount_files(const char *unit, const char *directory, struct vt_fail *fail);
/* Unmounts DRILL_FILES, if drill_mount_files() has mounted it. */
void drill_unmount_files(const char *unit);
/*
 * Lets `user` read the file `path`, a full path below DRILL_FILES, by making that user the owner of
 * the file and of its directories up to DRILL_FILES. Returns 0, or a negative errno with a message
 * in `fail`.
 */
int drill_grant_read_access(const char *unit, const char *path, uid_t user, struct vt_fail *fail);
/* Returns the disk space that the overlays of the unit's drill occupy, in bytes. */
uint64_t drill_place_bytes(const char *unit);
/*
 * Kills the guest of the unit's drill, and removes the drill's mounts, directory and TPM state. It
 * does not enter any mount.
 */
void drill_clean_up(const char *unit);
/*
 * Calls drill_clean_up() for each drill whose command was killed, and leaves running drills alone.
 * The caller does not need to hold VT_TASK_DRILL.
 */
void drill_clean_up_all(void);

#endif
