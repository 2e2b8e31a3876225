/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What is asked of directories: does one lie in another, is it a mount, which units have a file
 * there. */
#ifndef VMTWIN_BASE_OS_DIR_H
#define VMTWIN_BASE_OS_DIR_H

#include <stdbool.h>

/* path is dir, or below it. Both absolute; only dir may end with '/'. */
bool vt_path_within(const char *path, const char *dir);
/*
 * Is something mounted on name of the directory dir? True also if that can't be told. Device
 * numbers do not tell it: a bind mount has the same one, and each subvolume of btrfs another.
 */
bool vt_is_mount(int dir, const char *name);

/*
 * The files NAME.conf in dir: their NAMEs, sorted, whatever they are (vt_unit_name_ok). How many,
 * or negative errno. To be freed by vt_unit_files_free.
 */
int vt_unit_files(const char *dir, char ***names);
void vt_unit_files_free(char **names, int count);

#endif
