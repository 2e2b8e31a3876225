// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/core/ahead.h"

bool vc_goes_ahead(enum vt_mode mode, enum vc_operation operation)
{
	static const bool ahead[VT_MODES][VC_OPERATIONS] = {
	    [VT_ASYNC] = {[VC_DISK_WRITE] = true, [VC_OTHER_WRITE] = true, [VC_FLUSH] = true},
	    [VT_FLUSH] = {[VC_DISK_WRITE] = true}, /* S1F */
	};
	return ahead[mode][operation];
}
