/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Formats file names and line numbers for messages. A macro's result is valid until the end of the
 * enclosing block.
 */
#ifndef VMTWIN_BASE_TEXT_PLACE_H
#define VMTWIN_BASE_TEXT_PLACE_H

#include <limits.h>

#include "base/paths.h"

/*
 * A job validates a change of unit files in a temporary directory whose path has this prefix. The
 * directory holds links to the unchanged files, and is gone when a person reads the message.
 */
#define VT_DRAFT_DIR VT_RUN_DIR "/draft-"
#define VT_DRAFT "the unit's new file" /* stands for the path of the one that changes */
#define VT_NO_LINE UINT_MAX

/* Calls vt_source() with a temporary buffer. */
#define VT_SOURCE(path) vt_source((char[PATH_MAX]){""}, path)
/*
 * Returns the name by which messages refer to the file: normally path itself. In a draft directory
 * it is the link's target, stored in out, or VT_DRAFT for the file that changes.
 */
const char *vt_source(char out[PATH_MAX], const char *path);
/* Calls vt_place() with a temporary buffer. */
#define VT_PLACE(source, line) vt_place((char[PATH_MAX]){""}, source, line)
/*
 * Writes "SOURCE:LINE" to out and returns out. Returns source instead if nobody could look the line
 * up: if line is VT_NO_LINE or source is VT_DRAFT.
 */
const char *vt_place(char out[PATH_MAX], const char *source, unsigned line);

#endif
