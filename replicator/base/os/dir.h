/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Directories: what is in one, whether it lies in another, and whether it is a mount. */
#ifndef VMTWIN_BASE_OS_DIR_H
#define VMTWIN_BASE_OS_DIR_H

#include <dirent.h>
#include <fcntl.h>
#include <stdbool.h>
#include <stddef.h>

/*
 * A loop over a directory's entries, without "." and "..", in no order. It may be left in any way.
 *
 *	VT_DIR_EACH(e, "/proc")
 *		fstatat(e.dir, e.name, ...);
 *
 * One that cannot be read looks empty. Where that matters, use the second form: it finds the path
 * as openat() does, and on a failure sets *error to a negative errno.
 *
 * Where the order matters, use scandir(). The data path has its own walks, which can pause.
 */
#define VT_DIR_EACH(e, path) VT_DIR_EACH_AT (e, AT_FDCWD, path, NULL)
#define VT_DIR_EACH_AT(e, at, path, error)                                   \
	for (__attribute__((cleanup(vt_dir_close))) struct vt_dir_entry(e) = \
		 vt_dir_open(at, path, error);                               \
	     vt_dir_next(&(e));)
struct vt_dir_entry {
	const char *name;
	int dir;
	DIR *stream;
	int *error;
};
struct vt_dir_entry vt_dir_open(int at, const char *path, int *error);
bool vt_dir_next(struct vt_dir_entry *e);
void vt_dir_close(struct vt_dir_entry *e);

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
