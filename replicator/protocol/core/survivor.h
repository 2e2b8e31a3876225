/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The pure rule for starting alone. In a cluster of two without a third vote, a host that boots
 * gets no quorum until it has seen the other one. This decides when it may stop waiting. That only
 * lets Pacemaker fence the other host and start the units; each worker still judges its own data
 * (S8).
 */
#ifndef VMTWIN_PROTOCOL_CORE_SURVIVOR_H
#define VMTWIN_PROTOCOL_CORE_SURVIVOR_H

#include "protocol/core/types.h"

struct core_survivor {
	uint32_t after_s; /* start_alone_after_s; 0: never */
	uint64_t waited_s;
	bool newest;  /* there are units, and core_is_newest holds for each */
	bool cut_off; /* this host has witnesses, and they do not answer */
	/*
	 * This host started alone before, and was switched off soon after. The other host may have
	 * done that by the same rule, and the two would fence each other for ever.
	 */
	bool struck;
};

/* Returns true if this copy is known to be the newest: its standing is solo, without a fork. */
bool core_is_newest(const struct core_durable *d);
/*
 * Returns the seconds until the host may stop waiting for the other one, 0 if it may now, or -1 if
 * only an operator can decide that.
 */
long core_survivor_left_s(const struct core_survivor *s);

#endif
