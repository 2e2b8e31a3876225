/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * When an interrupted resync goes on by the maps (docs/internals/RESYNC.md, "Stages of a resync").
 * At a stage, all that has been compared is on both disks, and both maps get its id. From then on
 * the source names what is left and what it sends, and the target names what it receives. Pure.
 */
#ifndef VMTWIN_PROTOCOL_CORE_STAGE_H
#define VMTWIN_PROTOCOL_CORE_STAGE_H

#include <stdbool.h>
#include <stdint.h>

/* What a host's map says of the last resync. */
struct vc_stage_note {
	uint64_t id;   /* of the last stage; 0: none was reached */
	uint64_t next; /* source: the target may have this one already; 0: no */
	/*
	 * The map was read from a file that was written in the middle of that resync. A target has
	 * forgotten what it received. A source can't tell a crash from an older copy of its disk,
	 * which does not name what was sent after it.
	 */
	bool crashed;
};

/* The two maps together name every difference. */
bool vc_stages_fit(const struct vc_stage_note *source, const struct vc_stage_note *target);

#endif
