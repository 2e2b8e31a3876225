// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Completes the maps of changes for a resync. What they may lack is taken from the activity logs of
 * both hosts.
 */
#include "protocol/core/activity.h"
#include "mirror/path/changes/internal.h"
#include "mirror/path/changes/activity_log.h"

static struct core_log_note mine(const struct data_path *path)
{
	const struct activity_log *l = changes_activity_log(path);
	return (struct core_log_note){
	    .id = l && l->open ? store_activity_id(l->regions) : 0,
	    .from_log = changes_map(path) && store_map_is_from_log(changes_map(path)),
	};
}

uint64_t activity_log_note(const struct data_path *path)
{
	const struct core_log_note note = mine(path);
	return note.id | (note.from_log ? FRAME_FROM_LOG : 0) | FRAME_ASKS_NAMED;
}

static void mark_too(void *ctx, uint64_t ino, uint64_t start, uint64_t end)
{
	store_map_add_unsure(ctx, ino, start, end);
}

void activity_log_exchange(struct data_path *path, uint64_t word)
{
	const struct core_log_note here = mine(path),
				   there = {.id = word &
						  ~(uint64_t)(FRAME_ASKS_NAMED | FRAME_FROM_LOG),
					    .from_log = word & FRAME_FROM_LOG};
	if (!changes_map(path))
		return; /* everything is compared */
	switch (core_logs_of(&here, &there)) {
	case CORE_LOGS_NOT_NEEDED:
		break;
	case CORE_LOGS_BOTH:
		store_activity_each(changes_activity_log(path)->regions, mark_too,
				    changes_map(path));
		break;
	case CORE_LOGS_DIFFER:
		vt_log(VT_INFO, path->unit,
		       "a host crashed, and the activity logs of the two don't belong together, so "
		       "everything is compared");
		store_map_all(changes_map(path));
		break;
	}
}
