// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Fetches one unit's status from vmtwind. This is separate from sample.c, so that an agent need not
 * link the code that queries Pacemaker.
 */
#include <errno.h>

#include "protocol/ipc/ask_daemon.h"
#include "monitoring/status/sample.h"

const struct status_unit *status_overview(struct status_overview *overview, const char *unit,
					  int limit_ms, struct vt_fail *fail)
{
	if (daemon_ask("status", unit, NULL, 0, limit_ms, &overview->page, fail) != 0)
		return NULL;
	if (status_read_unit(&overview->unit, &overview->page, 0))
		return &overview->unit;
	vt_fail(fail, -ENOENT, "vmtwind says nothing of unit %s", unit);
	return NULL;
}
