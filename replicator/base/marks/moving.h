/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Shares the state of a VM's move among the programs of one host, through the file
 * VT_RUN_DIR/UNIT.moving. The agent that sends or receives the VM holds a lock on it, and writes
 * the progress of the memory transfer there. The file stays until Pacemaker knows where the role
 * is. Nothing here blocks, except vt_moving_book().
 */
#ifndef VMTWIN_BASE_MARKS_MOVING_H
#define VMTWIN_BASE_MARKS_MOVING_H

#include "base/data/kv.h"
#include "base/report/progress.h"

/* The key of the line in which the agent reports a success, as OCF has one for a failure. */
#define VT_MOVE_RESULT "vmtwin-move-result:"

/*
 * Marks the unit as moving, for the agent. Returns a handle, a descriptor that the caller closes at
 * the end; or a negative errno, which is -EBUSY if another agent has one.
 */
int vt_moving_begin(const char *unit);
/* Publishes the progress of the memory transfer to other processes. Errors are ignored. */
void vt_moving_show(int handle, const struct vt_progress *memory);
/* Returns true if the holder of this handle has been asked to cancel its move or booking. */
bool vt_moving_is_cancelled(int handle);

/*
 * Reserves the unit's move for a command, which may have to wait for other VMs before it runs the
 * agent. Returns a handle, a descriptor that the caller closes at the end; or a negative errno,
 * which is -EBUSY if another command or an agent has one.
 *
 * Waits up to 20 s for an agent that sends no memory, because a monitor takes the handle too, to
 * clean up after a broken move.
 */
int vt_moving_book(const char *unit);
/* Asks the command that has booked the unit's move to give up. Returns false if there is none. */
bool vt_moving_cancel_booking(const char *unit);

/*
 * Returns true if an agent is working on the unit's move. Unless memory is NULL, stores the
 * progress there; its percent is -1 if no memory is being sent.
 */
bool vt_moving_is_locked(const char *unit, struct vt_progress *memory);
/* Asks the agent that is moving the unit to give up. Returns false if there is none. */
bool vt_moving_cancel(const char *unit);
/* Returns the seconds since an agent last wrote the unit's file, or -1 if there is no file. */
long vt_moving_age_s(const char *unit);
/* Removes the unit's .moving file, unless an agent holds its lock. */
void vt_moving_forget(const char *unit);

/* Adds the progress to kv as the keys move_percent and so on (docs/internals/CONTROL.md). */
void vt_moving_put(const struct vt_progress *memory, struct vt_kv *kv);
/* Returns the progress in the keys PREFIXmove_percent and so on; percent is -1 without them. */
struct vt_progress vt_moving_take(const struct vt_kv *kv, const char *prefix);

/*
 * Requests that the move which Pacemaker is about to begin shuts the VM down instead of moving it
 * live. Returns 0, or a negative errno.
 */
int vt_moving_request_restart(const char *unit);
/*
 * Consumes a request of vt_moving_request_restart(). Returns true if there was one and it is less
 * than ten minutes old.
 */
bool vt_moving_take_restart_request(const char *unit);

#endif
