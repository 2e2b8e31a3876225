// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/core/activity.h"

bool core_log_counts(uint64_t base, uint64_t map_base)
{
	return base && base == map_base;
}

bool core_log_becomes_map(uint64_t base, const struct core_durable *durable)
{
	bool wrote_nothing_alone =
	    durable->standing == CORE_PAIRED || durable->standing == CORE_OUTDATED;
	return core_log_counts(base, durable->map_base) && wrote_nothing_alone;
}

enum core_logs core_logs_of(const struct core_log_note *mine, const struct core_log_note *theirs)
{
	if (!mine->from_log && !theirs->from_log)
		return CORE_LOGS_NOT_NEEDED;
	return mine->id && mine->id == theirs->id ? CORE_LOGS_BOTH : CORE_LOGS_DIFFER;
}
