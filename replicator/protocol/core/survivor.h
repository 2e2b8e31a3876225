/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * In a cluster of two without a third vote, a host that boots gets no quorum before it has seen the
 * other one. May it stop waiting? That only lets Pacemaker fence the other host and start the
 * units; each worker still judges its own data (S8). Pure.
 */
#ifndef VMTWIN_PROTOCOL_CORE_SURVIVOR_H
#define VMTWIN_PROTOCOL_CORE_SURVIVOR_H

#include "protocol/core/types.h"

struct vc_survivor {
	uint32_t after_s; /* start_alone_after_s; 0: never */
	uint64_t waited_s;
	bool newest;  /* there are units, and vc_is_newest holds for each */
	bool cut_off; /* it has witnesses, and they do not answer */
	/* It started alone before, and was switched off soon after. The other host may have done
	 * that by the same rule, and the two would fence each other for ever. */
	bool struck;
};

bool vc_is_newest(const struct vc_durable *d);
/* Seconds until it stops waiting. 0: now; -1: not without a person. */
long vc_survivor_left_s(const struct vc_survivor *s);

#endif
