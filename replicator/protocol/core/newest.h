/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which of a unit's two copies may outlast the other, by both hosts' metadata (S8). Pure. */
#ifndef VMTWIN_PROTOCOL_CORE_NEWEST_H
#define VMTWIN_PROTOCOL_CORE_NEWEST_H

#include "protocol/core/types.h"

enum core_newest {
	CORE_NEWEST_A,
	CORE_NEWEST_B,
	CORE_NEWEST_EITHER,  /* each has all that was acknowledged */
	CORE_NEWEST_NEITHER, /* each is incomplete, known to be old, or has no history */
	CORE_NEWEST_FORK,    /* each has writes that the other lacks */
};

/* A copy without metadata is all zeros. */
enum core_newest core_newest_copy(const struct core_durable *a, const struct core_durable *b);

#endif
