/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether a unit's VM would move live, from what both hosts say. */
#ifndef VMTWIN_MONITORING_STATUS_LIVE_H
#define VMTWIN_MONITORING_STATUS_LIVE_H

#include "base/version.h"
#include "monitoring/status/site.h"

#define STATUS_LIVE_TEXT 640
/* Formats that describe what happens if a move needs more than the time given for %s. */
#define STATUS_TOO_LONG_FOR_CLUSTER                    \
	"after %s it shuts the guest down. " VT_MANUAL \
	"reference/LIVE-MOVES.md says what to do instead"
#define STATUS_TOO_LONG_FOR_SHUTDOWN \
	"guests that have not moved after %s are shut down. Put the host in standby first"

enum status_live {
	STATUS_LIVE_UNKNOWN, /* a copy is not up to date, or a host has not judged */
	STATUS_LIVE_YES,
	STATUS_LIVE_NO,
};

/* Returns true while the VM's memory is being sent in a live move. */
bool status_moves(const struct status_unit *unit);
/*
 * Returns whether the VM could move live now. why gets the reason for STATUS_LIVE_NO, and else "".
 */
enum status_live status_live(const struct status_unit *unit, char why[STATUS_LIVE_TEXT]);
/*
 * Returns whether the VM could move live, for display with readiness: the result of status_live(),
 * or STATUS_LIVE_UNKNOWN while this host has not judged that.
 */
enum status_live status_live_shown(const struct status_unit *unit, char why[STATUS_LIVE_TEXT]);
/* Returns the primary's figures for the duration of a live move. They point into unit. */
const struct vt_move_time *status_move_time(const struct status_unit *unit);

#endif
