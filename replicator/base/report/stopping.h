/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A stop of a unit's VM that is under way on this host. The agent holds a lock on
 * VT_RUN_DIR/UNIT.stopping, and the position of that lock is the moment at which the guest's time
 * ends. So the kernel takes the news back when the agent ends, also by a kill. A start that waits
 * locks UNIT.starting. vmtwind answers in the file's content: a line with the reason to hurry.
 */
#ifndef VMTWIN_BASE_REPORT_STOPPING_H
#define VMTWIN_BASE_REPORT_STOPPING_H

#include <stdbool.h>

#define VT_HURRY_TEXT 512

/* Seconds that the guest still has, rounded up; 0: it is being stopped by force; -1: no stop is
 * under way. Never blocks. */
long vt_stop_left_s(const char *unit);

/* For the agent: a stop begins, and the guest has left_ms. A handle, or negative errno. */
int vt_stop_begin(const char *unit, long left_ms);
/* The guest's time has changed. This and what follows do nothing for a negative handle. */
void vt_stop_set_left(int handle, long left_ms);
void vt_stop_end(const char *unit, int handle);
/* A start waits, from now until the handle is closed. dir is VT_RUN_DIR. */
int vt_start_waits(const char *dir, const char *unit);
/* True: something waits for the end of this stop or start, and why says what. */
bool vt_agent_hurried(int handle, char why[VT_HURRY_TEXT]);

/* For vmtwind: a stop is under way, or a start waits. */
bool vt_agent_waits(const char *dir, const char *unit);
/* Tells that agent why it should not wait any longer; "" takes it back. */
void vt_agent_hurry(const char *dir, const char *unit, const char *why);

/* The same in another directory, for tests. */
long vt_stop_left_s_in(const char *dir, const char *unit);
int vt_stop_begin_in(const char *dir, const char *unit, long left_ms);

#endif
