// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/settings/decide.h"

enum settings_step settings_decide(enum settings_state own, enum settings_state theirs,
				   enum settings_likeness likeness)
{
	if (own == SETTINGS_BROKEN && theirs == SETTINGS_CHOSEN)
		return SETTINGS_TAKE;
	if (own == SETTINGS_CHOSEN && theirs == SETTINGS_BROKEN)
		return SETTINGS_GIVE;
	if (own == SETTINGS_BROKEN || theirs == SETTINGS_BROKEN)
		return SETTINGS_KEEP;
	if (likeness == SETTINGS_SAME_TEXT)
		return SETTINGS_AGREE;
	if (own == theirs)
		return likeness == SETTINGS_SAME_MEANING ? SETTINGS_AGREE : SETTINGS_CONFLICT;
	return theirs > own ? SETTINGS_TAKE : SETTINGS_GIVE;
}

enum settings_step settings_decide_beside(enum settings_step step, enum settings_step of_other)
{
	if (step == of_other || step == SETTINGS_AGREE || of_other == SETTINGS_AGREE)
		return step;
	return step == SETTINGS_KEEP || of_other == SETTINGS_KEEP ? SETTINGS_KEEP
								  : SETTINGS_CONFLICT;
}
