/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The paths of a unit's file and of its log. A macro's result lasts until the end of the block or
 * `if` that it stands in. */
#ifndef VMTWIN_BASE_UNIT_PATHS_H
#define VMTWIN_BASE_UNIT_PATHS_H

#include <limits.h>

#include "base/paths.h"

#define VT_UNIT_FILE(dir, unit) vt_unit_path((char[PATH_MAX + 1]){""}, dir, unit, "conf")
#define VT_UNIT_LOG(unit) vt_unit_path((char[PATH_MAX + 1]){""}, VT_LOG_DIR, unit, "log")

/*
 * Writes "DIR/UNIT.ENDING" to out, and returns out. A path that had to be truncated is still too
 * long for the kernel, so it never names another file.
 */
const char *vt_unit_path(char out[PATH_MAX + 1], const char *dir, const char *unit,
			 const char *ending);

#endif
