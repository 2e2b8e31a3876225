/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads a unit's story (base/report/story.h): its last lines, and then those that follow. */
#ifndef VMTWIN_BASE_REPORT_STORY_READ_H
#define VMTWIN_BASE_REPORT_STORY_READ_H

#include <stdio.h>

/* How far it has been read. */
struct vt_story_mark {
	unsigned long long inode, offset; /* inode 0: not at all */
};

/*
 * Prints what follows the mark, or at first the last lines, also from before the last rotation.
 * It prints no NUL byte (base/os/torn.h). Moves the mark. 0 or negative errno.
 */
int vt_story_read(const char *unit, unsigned long lines, struct vt_story_mark *mark, FILE *out);

#endif
