/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The pure rule for when an interrupted resync may continue from the maps of changes
 * (docs/internals/RESYNC.md, "Stages of a resync").
 *
 * At a stage, everything compared so far is on both disks, and both maps get the stage's id. From
 * then on the source's map names what is left and what it sends, and the target's map names what it
 * receives.
 */
#ifndef VMTWIN_PROTOCOL_CORE_STAGE_H
#define VMTWIN_PROTOCOL_CORE_STAGE_H

#include <stdbool.h>
#include <stdint.h>

/* What a host's map says of the last resync. */
struct core_stage_note {
	uint64_t id;   /* of the last stage; 0: none was reached */
	uint64_t next; /* source: a later stage that the target may already have; 0: none */
	/*
	 * The map was read from a file that was written in the middle of that resync. A target has
	 * then lost track of what it received. A source cannot distinguish a crash from an older
	 * copy of its disk, whose map does not list what was sent later.
	 */
	bool crashed;
};

/*
 * Returns true if the two maps together name every difference, so that the resync can continue from
 * them: both are of the same stage, and at most one of the hosts has crashed.
 */
bool core_stages_fit(const struct core_stage_note *source, const struct core_stage_note *target);

#endif
