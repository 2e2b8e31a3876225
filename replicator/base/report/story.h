/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A unit's story, `vmtwin log`: lines of time and text, from its worker and from the VM's agent. */
#ifndef VMTWIN_BASE_REPORT_STORY_H
#define VMTWIN_BASE_REPORT_STORY_H

/* Adds a line to the file, whole or not at all. What goes wrong is passed over: the daemon's log
 * has it as well. */
void vt_story_add(const char *path, const char *text);
/* The same, unless the last line says just that. */
void vt_story_add_new(const char *path, const char *text);

#endif
