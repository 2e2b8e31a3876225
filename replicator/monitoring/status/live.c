// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/status/live.h"

#include <string.h>

enum status_live status_live(const struct status_unit *unit, char why[STATUS_LIVE_TEXT])
{
	bool here = status_is_primary(&unit->host[0]);
	const struct status_host *from = &unit->host[!here], *to = &unit->host[here];
	const struct vt_ready_live *vm = &from->ready.live;
	why[0] = '\0';
	if (from->uptodate != 1 || to->uptodate != 1)
		return STATUS_LIVE_UNKNOWN;
	if (vm->obstacle[0])
		snprintf(why, STATUS_LIVE_TEXT, "%s", vm->obstacle);
	else if (!status_is_primary(from) || !vm->cpu[0] || !to->ready.live.cpu[0])
		return STATUS_LIVE_UNKNOWN;
	else if (vm->own_cpu && strcmp(vm->cpu, to->ready.live.cpu) != 0)
		snprintf(why, STATUS_LIVE_TEXT,
			 "it uses its host's own kind of processor (%s), and %s has another (%s)",
			 vm->cpu, to->name, to->ready.live.cpu);
	return why[0] ? STATUS_LIVE_NO : STATUS_LIVE_YES;
}

enum status_live status_live_shown(const struct status_unit *unit, char why[STATUS_LIVE_TEXT])
{
	why[0] = '\0';
	if (unit->host[0].ready.live.cpu[0])
		return status_live(unit, why);
	return STATUS_LIVE_UNKNOWN;
}

const struct vt_move_time *status_move_time(const struct status_unit *unit)
{
	return &unit->host[!status_is_primary(&unit->host[0])].ready.live.time;
}

bool status_moves(const struct status_unit *unit)
{
	return vt_progress_runs(&unit->host[0].memory) || vt_progress_runs(&unit->host[1].memory);
}
