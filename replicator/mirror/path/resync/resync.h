/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Resync and repair make the peer's copy equal to this one. This is their interface for the worker
 * and assembly/.
 */
#ifndef VMTWIN_MIRROR_PATH_RESYNC_RESYNC_H
#define VMTWIN_MIRROR_PATH_RESYNC_RESYNC_H

#include <stdbool.h>
#include <stdint.h>

struct path_op;
struct data_path;
struct store_inode;
struct path_progress;
struct frame_header;

/*
 * Limits what a resync reads and sends from this host to mbps megabits a second; 0 means no limit.
 * It takes effect at once.
 */
void resync_limit(struct data_path *path, uint32_t mbps);
/*
 * Source: returns true if the target may lack data, because repairs are pending or the stream is
 * broken.
 */
bool resync_target_lacks(const struct data_path *path);

/* ---- for assembly/ ---- */

/* Allocates path->resync, to be freed with resync_free. Returns 0 or -ENOMEM. */
int resync_open(struct data_path *path);
/* Cancels the timers of the repairs and of the rate limit. */
void resync_stop_timers(struct data_path *path);
/* Frees path->resync, also after a failed resync_open. */
void resync_free(struct data_path *path);
/*
 * Starts a resync as its source; the stream must be STREAM_STARTING. With by_map only what is dirty
 * in either host's map is compared, otherwise everything.
 */
void resync_start(struct data_path *path, bool by_map);
/* Starts reading the tree if the stream is STREAM_STARTING and no local change is running. */
void resync_try_tree(struct data_path *path);
/* Source: advances the running resync, if any, as far as it can without waiting. */
void resync_step(struct data_path *path);
/* Source: abandons the resync and all waiting repairs, because their stream has ended. */
void resync_forget(struct data_path *path);
/*
 * Handles a guest's operation that is done locally, if it was withheld. Schedules a repair if the
 * comparison would miss it, and begins the comparison after the last one.
 */
void withheld_done(struct path_op *op);
/*
 * Schedules a repair of the range of op, a guest's ending write or fallocate, if the peer has
 * answered it and it failed on either host, unless both refused it as invalid or unsupported.
 */
void repair_if_unequal(struct path_op *op);
/*
 * Source: records which grains of a batch the target asks for in a FRAME_NEED. An invalid frame
 * breaks the stream.
 */
void resync_on_need(struct data_path *path, const struct frame_header *h, const void *payload);
/* Source: adds the target's dirty ranges from a FRAME_DIRTY to the map of changes. */
void resync_on_dirty(struct data_path *path, const struct frame_header *h, const void *payload);
/*
 * Target: starts applying a FRAME_TREE, FRAME_TREE_END or FRAME_HASH. op ends later with
 * stream_apply_done.
 */
void resync_frame(struct path_op *op);
/* Target: applies the next part of the pending tree frame, if there is one. */
void tree_target_step(struct data_path *path);
/* Target: frees the state of the received tree, and reports the files that were set aside. */
void tree_target_free(struct data_path *path);
/* Fills in the resync's fields of *out: the byte counts, rate, time left, no_space and unread. */
void resync_progress(const struct data_path *path, struct path_progress *out);
/*
 * Source: returns true if the target's block of inode at offset is as new as this host's, although
 * the resync has not ended.
 */
bool resync_target_has(const struct data_path *path, const struct store_inode *inode,
		       uint64_t offset);

#endif
