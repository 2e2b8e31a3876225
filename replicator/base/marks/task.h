/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Shows other processes that a backup, a restore or a drill is running on this host. Its command
 * holds a lock on VT_RUN_DIR/UNIT.backup, .restore or .drill, and writes its progress there. The
 * kernel releases the lock when the command ends, even if it is killed. Nothing here blocks.
 */
#ifndef VMTWIN_BASE_MARKS_TASK_H
#define VMTWIN_BASE_MARKS_TASK_H

#include "base/report/progress.h"

enum vt_task { VT_TASK_BACKUP, VT_TASK_RESTORE, VT_TASK_DRILL, VT_TASKS };

extern const char *const vt_task_names[VT_TASKS];

/*
 * Marks the task as running for the unit. Returns a handle, a descriptor that the caller closes at
 * the end; or a negative errno, which is -EBUSY if another command has one.
 */
int vt_task_begin(const char *unit, enum vt_task task);
/*
 * Publishes the task's progress. This is optional, and cheap enough to do every second. Does
 * nothing for a negative handle.
 */
void vt_task_show(int handle, const struct vt_progress *progress);
/*
 * Returns true if the task is running for the unit on this host. Unless progress is NULL, stores
 * the progress there; its percent is -1 if none was published.
 */
bool vt_task_runs(const char *unit, enum vt_task task, struct vt_progress *progress);

/* The suffix of the run file (run_file.h) with the keys "time" and "source" of a restore. */
#define VT_TASK_RESTORED ".restored"
/* Records that the unit has just been restored from source, for the history of events. */
void vt_task_note_restored(const char *unit, const char *source);

#endif
