/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A backup, a restore or a drill that is under way on this host. Its command holds a lock on
 * VT_RUN_DIR/UNIT.backup, .restore or .drill, and writes there how far it is. So the kernel takes
 * the news back when the command ends, also by a kill. Nothing here blocks.
 */
#ifndef VMTWIN_BASE_REPORT_TASK_H
#define VMTWIN_BASE_REPORT_TASK_H

#include "base/report/progress.h"

enum vt_task { VT_TASK_BACKUP, VT_TASK_RESTORE, VT_TASK_DRILL, VT_TASKS };

extern const char *const vt_task_names[VT_TASKS];

/* A handle, which is closed at the end. -EBUSY: another command has one; other negative errno. */
int vt_task_begin(const char *unit, enum vt_task task);
/* Optional, and cheap enough for each second. It does nothing for a negative handle. */
void vt_task_show(int handle, const struct vt_progress *progress);
/* progress may be NULL; its percent is -1 if none was shown. */
bool vt_task_runs(const char *unit, enum vt_task task, struct vt_progress *progress);

/* For the history of events: the keys "time" and "source" in this run file (run_file.h). */
#define VT_TASK_RESTORED ".restored"
void vt_task_note_restored(const char *unit, const char *source);

#endif
