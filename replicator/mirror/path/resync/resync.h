/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Making the peer's copy equal to this one: what the worker and assembly/ see of resync and repair.
 */
#ifndef VMTWIN_MIRROR_PATH_RESYNC_RESYNC_H
#define VMTWIN_MIRROR_PATH_RESYNC_RESYNC_H

#include <stdbool.h>
#include <stdint.h>

struct path_op;
struct data_path;
struct vs_inode;
struct path_progress;
struct vf_header;

/* A resync reads, and sends, at most so many megabits a second from here. 0: no limit. It counts at
 * once. */
void resync_limit(struct data_path *path, uint32_t mbps);
/* The target of the stream lacks ranges that it could not write. */
bool resync_target_lacks(const struct data_path *path);

/* ---- for assembly/ ---- */

int resync_open(struct data_path *path); /* 0 or -ENOMEM */
void resync_stop_timers(struct data_path *path);
void resync_free(struct data_path *path);
/* Source, with a stream that is STREAM_STARTING. by_map: see data_path_start_source. */
void resync_start(struct data_path *path, bool by_map);
void resync_try_tree(struct data_path *path); /* the stream begins once nothing runs */
void resync_step(struct data_path *path);     /* goes on, as far as it can now */
/* Source: resync and repairs end with their stream. */
void resync_forget(struct data_path *path);
/* A guest's operation is done here; it ends. If the target lacks it, it is repaired. */
void withheld_done(struct path_op *op);
void repair_if_unequal(struct path_op *op);
/* Source: the target's frames VF_NEED and VF_DIRTY. */
void resync_on_need(struct data_path *path, const struct vf_header *h, const void *payload);
void resync_on_dirty(struct data_path *path, const struct vf_header *h, const void *payload);
/* Target: does a VF_TREE, VF_TREE_END or VF_HASH. */
void resync_frame(struct path_op *op);
void tree_target_step(struct data_path *path); /* goes on with a frame of the tree */
void tree_target_free(struct data_path *path);
/* Fills in all but held, oldest_ns and the numbers of requests. */
void resync_progress(const struct data_path *path, struct path_progress *out);
/* Source: the target's block is as new as this host's, although the resync has not ended. */
bool resync_target_has(const struct data_path *path, const struct vs_inode *inode, uint64_t offset);

#endif
