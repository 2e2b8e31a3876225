/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Lists directories, and tests whether a path lies below a directory or is a mount point. */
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
/*
 * Opens the directory for VT_DIR_EACH_AT and returns its iterator. On failure the iterator is
 * empty, and *error, unless error is NULL, is set to a negative errno.
 */
struct vt_dir_entry vt_dir_open(int at, const char *path, int *error);
/* Advances e to the next entry other than "." and "..". Returns false at the end or on an error. */
bool vt_dir_next(struct vt_dir_entry *e);
/* Closes the iterator's directory, if it is open. VT_DIR_EACH calls this by itself. */
void vt_dir_close(struct vt_dir_entry *e);

/* Makes the directory's entries durable. Returns 0, or a negative errno. */
int dir_flush(const char *path);

/*
 * Returns true if path is dir or lies below it, by comparing the strings. Both must be absolute;
 * only dir may end with '/'.
 */
bool vt_path_within(const char *path, const char *dir);
/*
 * Returns true if something is mounted on the entry name of the directory dir, or if that cannot be
 * determined. Device numbers would not show it: a bind mount has the same one, and each subvolume
 * of btrfs a different one.
 */
bool vt_is_mount(int dir, const char *name);

/*
 * Sets *names to the sorted NAMEs of the files NAME.conf in dir, except hidden ones. The names are
 * not validated (see vt_unit_name_ok). Returns their number, or a negative errno. The caller frees
 * them with vt_unit_files_free().
 */
int vt_unit_files(const char *dir, char ***names);
/* Frees the count names from vt_unit_files(), and their array. */
void vt_unit_files_free(char **names, int count);

#endif
