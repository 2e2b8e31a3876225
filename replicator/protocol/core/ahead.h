/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Defines which operations each mode may acknowledge before the peer has them. The data path, the
 * model checker and the simulator all use this table.
 */
#ifndef VMTWIN_PROTOCOL_CORE_AHEAD_H
#define VMTWIN_PROTOCOL_CORE_AHEAD_H

#include <stdbool.h>

#include "base/conf/mode.h"

enum core_operation {
	CORE_DISK_WRITE,  /* a write with O_DIRECT; the guest flushes what it relies on */
	CORE_OTHER_WRITE, /* NVRAM, the TPM's state, the definition: nobody flushes them */
	CORE_FLUSH,
	CORE_OPERATIONS
};

/* Returns true if `mode` may acknowledge this operation to the guest before the peer has it. */
bool core_goes_ahead(enum vt_mode mode, enum core_operation operation);

/* Returns true if `mode` acknowledges any operation before the peer has it (async and flush). */
static inline bool core_lags(enum vt_mode mode)
{
	return core_goes_ahead(mode, CORE_DISK_WRITE);
}

#endif
