/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How a message names a place in a file. A macro's result lasts until the end of its block. */
#ifndef VMTWIN_BASE_TEXT_PLACE_H
#define VMTWIN_BASE_TEXT_PLACE_H

#include <limits.h>

#include "base/paths.h"

/* A job judges unit files as they would be in a directory whose path begins like this. It has links
 * to the files that do not change, and is gone when a person reads the message. */
#define VT_DRAFT_DIR VT_RUN_DIR "/draft-"
#define VT_DRAFT "the unit's new file" /* stands for the path of the one that changes */
#define VT_NO_LINE UINT_MAX

/* What messages call the file at path. */
#define VT_SOURCE(path) vt_source((char[PATH_MAX]){""}, path)
const char *vt_source(char out[PATH_MAX], const char *path);
/* "SOURCE:LINE", or only the source if nobody can look the line up. */
#define VT_PLACE(source, line) vt_place((char[PATH_MAX]){""}, source, line)
const char *vt_place(char out[PATH_MAX], const char *source, unsigned line);

#endif
