/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The map of changes: a dirty bitmap of what the other host may lack, in memory and in a file
 * (store/map.h; the rules are in docs/internals/RESYNC.md, "What a resync compares"). In a pair,
 * only what did not succeed on both hosts is marked dirty, in memory, and the activity log has the
 * rest (activity_log.h). In a solo era each change is marked dirty on the disk before it begins.
 */
#ifndef VMTWIN_MIRROR_PATH_CHANGES_CHANGES_H
#define VMTWIN_MIRROR_PATH_CHANGES_CHANGES_H

#include <stdbool.h>
#include <stdint.h>

#include "base/log.h"
#include "protocol/core/types.h"

struct changes;
struct data_path;

/*
 * Loads the map of changes and the activity log into *out, which data_path_config takes over.
 * durable is the unit's metadata, or NULL to ignore earlier state. Returns 0, or a negative errno
 * with the reason in fail if there is no valid map. *out is set even then, and is NULL only if no
 * map can be kept here at all.
 */
int changes_open(struct changes **out, const char *meta_dir, const char *data_dir,
		 const struct core_durable *durable, struct vt_fail *fail);

/*
 * Returns true if there is a valid map and the disk has not failed. Otherwise map_base in the
 * metadata must be 0.
 */
bool changes_kept(const struct data_path *path);
/*
 * Replaces the map with an empty one in memory, whose base is `since`; with since 0 no map is kept.
 * Call it when both hosts hold the same data, apart from operations in flight.
 */
void changes_begin(struct data_path *path, uint64_t since);
/*
 * Starts an empty map like changes_begin, and a new activity log. Calls done(ctx), possibly before
 * returning, when the log is on the disk or none can be kept, as for lack of space.
 */
void changes_begin_with_activity_log(struct data_path *path, uint64_t since,
				     void (*done)(void *ctx), void *ctx);
/*
 * Changes the map's base from `was` to `since` at the start of a resync. Calls done(ctx), possibly
 * before returning; a source's map is then on the disk with the new base. A target's is written at
 * the first stage (stage.c) or at a clean shutdown. If there is no map, a new one is created in
 * which every file is dirty until the resync has compared some.
 */
void changes_rebase(struct data_path *path, uint64_t was, uint64_t since, bool source,
		    void (*done)(void *ctx), void *ctx);
/*
 * Prepares for this host to continue alone: marks the operations in flight as dirty and writes the
 * map. Calls done(ctx), possibly before returning, when it is on the disk.
 */
void changes_persist_in_flight(struct data_path *path, void (*done)(void *ctx), void *ctx);

#endif
