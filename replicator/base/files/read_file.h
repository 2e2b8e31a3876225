/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads a whole text file into a buffer. */
#ifndef VMTWIN_BASE_FILES_READ_FILE_H
#define VMTWIN_BASE_FILES_READ_FILE_H

#include <stddef.h>

#include "base/log.h"

/*
 * Reads a whole text file into out[cap], and terminates it. Returns 0; -ENOENT, leaving fail
 * untouched; or another negative errno with a message in fail, which is -EINVAL if the file is too
 * long or contains a NUL byte.
 */
int vt_read_file(const char *path, char *out, size_t cap, struct vt_fail *fail);

#endif
