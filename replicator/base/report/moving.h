/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A move of a unit's VM, as the programs of one host see it: the file VT_RUN_DIR/UNIT.moving. The
 * agent that sends or receives the VM holds a lock on it, and writes there how far the memory is.
 * The file stays until Pacemaker knows where the role is. Nothing here blocks.
 */
#ifndef VMTWIN_BASE_REPORT_MOVING_H
#define VMTWIN_BASE_REPORT_MOVING_H

#include "base/data/kv.h"
#include "base/report/progress.h"

/* The key of the line in which the agent reports a success, as OCF has one for a failure. */
#define VT_MOVE_RESULT "vmtwin-move-result:"

/* For the agent: a handle, which is closed at the end. -EBUSY: another agent has one. */
int vt_moving_begin(const char *unit);
void vt_moving_show(int handle, const struct vt_progress *memory);
bool vt_moving_is_cancelled(int handle);

/* For a command, which may have to wait for other VMs before it runs the agent: such a handle too.
 * -EBUSY: another command or an agent has one. An agent that sends no memory is waited for a while:
 * a monitor takes the handle too, to finish what a broken move has left. */
int vt_moving_book(const char *unit);
/* Asks that command to give up. False: there is none. */
bool vt_moving_cancel_booking(const char *unit);

/* An agent is at work. memory may be NULL; its percent is -1 where none is sent. */
bool vt_moving_is_locked(const char *unit, struct vt_progress *memory);
/* Asks that agent to give up. False: there is none. */
bool vt_moving_cancel(const char *unit);
/* Seconds since an agent was last at work; -1: there is no file. */
long vt_moving_age_s(const char *unit);
/* Removes the file, unless an agent is at work. */
void vt_moving_forget(const char *unit);

/* As the keys PREFIXmove_percent and so on (docs/internals/CONTROL.md). */
void vt_moving_put(const struct vt_progress *memory, struct vt_kv *kv);
struct vt_progress vt_moving_take(const struct vt_kv *kv, const char *prefix);

/* The move that Pacemaker is about to begin is to shut the VM down. 0 or negative errno. */
int vt_moving_wish_restart(const char *unit);
/* True once for each such wish, unless it is old. */
bool vt_moving_take_wish(const char *unit);

#endif
