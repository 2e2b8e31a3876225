// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/core/ahead.h"

bool core_goes_ahead(enum vt_mode mode, enum core_operation operation)
{
	static const bool ahead[VT_MODES][CORE_OPERATIONS] = {
	    [VT_ASYNC] = {[CORE_DISK_WRITE] = true, [CORE_OTHER_WRITE] = true, [CORE_FLUSH] = true},
	    [VT_FLUSH] = {[CORE_DISK_WRITE] = true}, /* S1F */
	};
	return ahead[mode][operation];
}
