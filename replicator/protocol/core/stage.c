// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/core/stage.h"

bool core_stages_fit(const struct core_stage_note *source, const struct core_stage_note *target)
{
	bool same = target->id == source->id || (source->next && target->id == source->next);
	return same && !(source->crashed && target->crashed);
}
