/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether a unit's VM would move live, from what both hosts say. */
#ifndef VMTWIN_MONITORING_STATUS_LIVE_H
#define VMTWIN_MONITORING_STATUS_LIVE_H

#include "base/version.h"
#include "monitoring/status/site.h"

#define SV_LIVE_TEXT 640
/* What follows if a move needs more than that time. */
#define SV_TOO_LONG_FOR_CLUSTER \
	"after %s it shuts the guest down. " VT_GUIDE "MOVES.md says what to do instead"
#define SV_TOO_LONG_FOR_SHUTDOWN \
	"guests that have not moved after %s are shut down. Put the host in standby first"

enum sv_live {
	SV_LIVE_UNKNOWN, /* a copy is not up to date, or a host has not judged */
	SV_LIVE_YES,
	SV_LIVE_NO,
};

/* The VM's memory is being sent. */
bool sv_moves(const struct sv_unit *unit);
/* why is "" unless the answer is no. */
enum sv_live sv_live(const struct sv_unit *unit, char why[SV_LIVE_TEXT]);
/* The same as a part of readiness, which is shown only while this host has judged it. */
enum sv_live sv_live_shown(const struct sv_unit *unit, char why[SV_LIVE_TEXT]);
/* As the primary says. */
const struct vt_move_time *sv_move_time(const struct sv_unit *unit);

#endif
