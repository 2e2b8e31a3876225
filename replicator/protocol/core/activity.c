// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/core/activity.h"

bool vc_log_counts(uint64_t base, uint64_t map_base)
{
	return base && base == map_base;
}

bool vc_log_becomes_map(uint64_t base, const struct vc_durable *durable)
{
	bool wrote_nothing_alone =
	    durable->standing == VC_PAIRED || durable->standing == VC_OUTDATED;
	return vc_log_counts(base, durable->map_base) && wrote_nothing_alone;
}

enum vc_logs vc_logs_of(const struct vc_log_note *mine, const struct vc_log_note *theirs)
{
	if (!mine->from_log && !theirs->from_log)
		return VC_LOGS_NOT_NEEDED;
	return mine->id && mine->id == theirs->id ? VC_LOGS_BOTH : VC_LOGS_DIFFER;
}
