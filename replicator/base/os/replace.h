/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef VMTWIN_BASE_OS_REPLACE_H
#define VMTWIN_BASE_OS_REPLACE_H

#include <sys/types.h>

/*
 * The file of that name in the directory has these bytes: complete or not at all, and durable. Only
 * root may read it, because there may be passwords in it. 0 or negative errno.
 */
int vt_replace_file(int dir, const char *name, const void *bytes, size_t len);
/* The same for a text with these permissions, and for one that everybody may read. */
int vt_put_file(const char *dir, const char *name, const char *text, mode_t mode);
int vt_publish_file(const char *dir, const char *name, const char *text);

#endif
