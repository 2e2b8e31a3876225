/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Replaces files atomically and durably: writes a temporary file, flushes it, and renames it. If
 * several processes replace one file at once, each succeeds, and the last one's content stays.
 */
#ifndef VMTWIN_BASE_OS_REPLACE_H
#define VMTWIN_BASE_OS_REPLACE_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/stat.h>

struct vt_new_file {
	const void *bytes;
	size_t len;
	mode_t mode;		  /* the umask does not apply */
	const struct stat *owner; /* it gets this file's user and group; NULL: the caller's */
	bool exclusive;		  /* an existing file stays, and the result is -EEXIST */
};

/*
 * Creates or replaces the file name in the open directory dir, atomically and durably. Returns 0,
 * or a negative errno.
 */
int vt_write_file_at(int dir, const char *name, struct vt_new_file file);
/* Does the same for a path. */
int vt_write_file(const char *path, struct vt_new_file file);

/*
 * Creates or replaces the file name in the open directory dir with these bytes, atomically and
 * durably. Its mode is 0600, because it may contain passwords. Returns 0, or a negative errno.
 */
int vt_replace_file(int dir, const char *name, const void *bytes, size_t len);
/*
 * Creates or replaces the file dir/name with this text and mode, atomically and durably. Returns 0,
 * or a negative errno.
 */
int vt_put_file(const char *dir, const char *name, const char *text, mode_t mode);
/*
 * Creates or replaces the file dir/name with this text, atomically and durably. Everybody may read
 * it (mode 0644). Returns 0, or a negative errno.
 */
int vt_publish_file(const char *dir, const char *name, const char *text);

#endif
