/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What may be acknowledged before the peer has it. Data path, model and simulator ask here. */
#ifndef VMTWIN_PROTOCOL_CORE_AHEAD_H
#define VMTWIN_PROTOCOL_CORE_AHEAD_H

#include <stdbool.h>

#include "base/conf/mode.h"

enum vc_operation {
	VC_DISK_WRITE,	/* with O_DIRECT: its guest flushes what it relies on */
	VC_OTHER_WRITE, /* NVRAM, the TPM's state, the definition: nobody flushes them */
	VC_FLUSH,
	VC_OPERATIONS
};

bool vc_goes_ahead(enum vt_mode mode, enum vc_operation operation);

/* Something does. */
static inline bool vc_lags(enum vt_mode mode)
{
	return vc_goes_ahead(mode, VC_DISK_WRITE);
}

#endif
