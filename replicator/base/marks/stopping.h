/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Shows other processes that a unit's VM is being stopped on this host. The agent holds a lock on
 * VT_RUN_DIR/UNIT.stopping, and the offset of that lock encodes the guest's deadline. The kernel
 * releases the lock when the agent ends, even if it is killed. A start that waits locks
 * UNIT.starting. vmtwind replies through the file's content: a line with the reason to hurry.
 */
#ifndef VMTWIN_BASE_REPORT_STOPPING_H
#define VMTWIN_BASE_REPORT_STOPPING_H

#include <stdbool.h>

#define VT_EXPEDITE_TEXT 512

/*
 * Returns the seconds that the guest has left to shut down, rounded up; 0 if it is being stopped by
 * force; or -1 if no stop is under way. Never blocks.
 */
long vt_stop_left_s(const char *unit);

/*
 * Announces that the agent begins a stop, and that the guest has left_ms to shut down. Returns a
 * handle for vt_stop_end(), or a negative errno.
 */
int vt_stop_begin(const char *unit, long left_ms);
/* Moves the guest's deadline to left_ms from now. Does nothing for a negative handle. */
void vt_stop_set_left(int handle, long left_ms);
/* Removes the stop's file and closes the handle. Does nothing for a negative handle. */
void vt_stop_end(const char *unit, int handle);
/*
 * Announces that a start of the unit is waiting, until the caller closes the returned descriptor.
 * Returns a negative errno on failure. dir is VT_RUN_DIR.
 */
int vt_start_announce_wait(const char *dir, const char *unit);
/*
 * Returns true if vmtwind has asked the stop or start with this handle to hurry, and stores the
 * reason in why. Returns false for a negative handle.
 */
bool vt_agent_is_expedited(int handle, char why[VT_EXPEDITE_TEXT]);

/* Returns true if an agent is stopping the unit's VM or waiting to start it. For vmtwind. */
bool vt_agent_waits(const char *dir, const char *unit);
/*
 * Asks the unit's stopping or waiting agent, if there is one, to wait no longer, for the reason
 * why. "" withdraws the request.
 */
void vt_agent_expedite(const char *dir, const char *unit, const char *why);

/* Returns what vt_stop_left_s() does, with dir in place of VT_RUN_DIR. For tests. */
long vt_stop_left_s_in(const char *dir, const char *unit);
/* Does and returns what vt_stop_begin() does, with dir in place of VT_RUN_DIR. For tests. */
int vt_stop_begin_in(const char *dir, const char *unit, long left_ms);

#endif
