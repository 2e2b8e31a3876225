/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the other host may lack, in memory and in its file (store/map.h; the rules are in
 * docs/internals/RESYNC.md, "What a resync compares"). In a pair only what did not succeed on both
 * hosts is marked dirty, in memory, and the activity log has the rest (activity_log.h). In a solo
 * era each change is marked dirty on the disk before it begins.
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
 * For data_path_config, which takes it over. durable: the metadata, or NULL if nothing from before
 * counts. An error: no map counts, and fail says why; *out is NULL if none can be kept here at all.
 */
int changes_open(struct changes **out, const char *meta_dir, const char *data_dir,
		 const struct vc_durable *durable, struct vt_fail *fail);

/* Is there a map that counts? If not, map_base in the metadata must be 0. */
bool changes_kept(const struct data_path *path);
/* Both hosts hold the same, but for what is under way: a new map, in memory. since 0: none. */
void changes_begin(struct data_path *path, uint64_t since);
/* The same with an activity log, which is on the disk when done(ctx) is called, perhaps before this
 * returns. Or there is none, for want of space. */
void changes_begin_with_activity_log(struct data_path *path, uint64_t since,
				     void (*done)(void *ctx), void *ctx);
/*
 * A resync begins, and map_base becomes another one. When done(ctx) is called, perhaps before this
 * returns, the source's map is on the disk under it. The target's is there at the first stage
 * (stage.c), or when the worker has ended in order. Without a map a new one begins,
 * in which every file is dirty until the resync has compared some.
 */
void changes_rebase(struct data_path *path, uint64_t was, uint64_t since, bool source,
		    void (*done)(void *ctx), void *ctx);
/* This host goes on alone: what is under way is marked dirty, and everything is on the disk when
 * done(ctx) is called, perhaps before this returns. */
void changes_fold(struct data_path *path, void (*done)(void *ctx), void *ctx);

#endif
