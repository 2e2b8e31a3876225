/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Replaces files atomically and durably: writes a temporary file, flushes it, and renames it. */
#ifndef VMTWIN_BASE_OS_REPLACE_H
#define VMTWIN_BASE_OS_REPLACE_H

#include <sys/types.h>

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
