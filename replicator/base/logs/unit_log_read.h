/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads a unit's story (base/logs/unit_log.h): its last lines, and then those that follow. */
#ifndef VMTWIN_BASE_LOGS_UNIT_LOG_READ_H
#define VMTWIN_BASE_LOGS_UNIT_LOG_READ_H

#include <stdio.h>

/* The position up to which the story has been read. Zero it before the first call. */
struct vt_unit_log_position {
	unsigned long long inode, offset; /* inode 0: not at all */
};

/*
 * Prints the unit's story from *mark on, and advances *mark. With a zeroed mark it prints the last
 * `lines` lines, also from before the last rotation. It prints no NUL byte (base/files/torn.h).
 * Returns 0, or a negative errno.
 */
int vt_unit_log_print(const char *unit, unsigned long lines, struct vt_unit_log_position *mark,
		      FILE *out);

#endif
