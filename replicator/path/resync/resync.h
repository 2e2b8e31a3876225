/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Making the peer's copy equal to this one: what the worker and assembly/ see of resync and repair.
 */
#ifndef VMTWIN_PATH_RESYNC_RESYNC_H
#define VMTWIN_PATH_RESYNC_RESYNC_H

#include <stdbool.h>
#include <stdint.h>

struct vd_op;
struct vd_path;
struct vd_progress;
struct vf_header;

/* A resync reads, and sends, at most so many megabits a second from here. 0: no limit. It counts at
 * once. */
void vd_limit_resync(struct vd_path *path, uint32_t mbps);
/* The target of the stream lacks ranges that it could not write. */
bool vd_target_lacks(const struct vd_path *path);

/* ---- for assembly/ ---- */

int vd_resync_open(struct vd_path *path); /* 0 or -ENOMEM */
void vd_resync_stop_timers(struct vd_path *path);
void vd_resync_free(struct vd_path *path);
/* Source, with a stream that is VD_STREAM_STARTING. by_map: see vd_source_start. */
void vd_sync_start(struct vd_path *path, bool by_map);
void vd_sync_try_tree(struct vd_path *path); /* the stream begins once nothing runs */
void vd_sync_step(struct vd_path *path);     /* goes on, as far as it can now */
/* Source: resync and repairs end with their stream. */
void vd_sync_forget(struct vd_path *path);
/* A guest's operation is done here; it ends. If the target lacks it, it is repaired. */
void vd_withheld_done(struct vd_op *op);
void vd_repair_if_unequal(struct vd_op *op);
/* Source: the target's frames VF_NEED and VF_NAMED. */
void vd_on_need(struct vd_path *path, const struct vf_header *h, const void *payload);
void vd_on_named(struct vd_path *path, const struct vf_header *h, const void *payload);
/* Target: does a VF_TREE, VF_TREE_END or VF_HASH. */
void vd_resync_frame(struct vd_op *op);
void vd_tree_step(struct vd_path *path); /* goes on with a frame of the tree */
void vd_target_free(struct vd_path *path);
/* Fills in all but held, oldest_ns and the numbers of requests. */
void vd_resync_progress(const struct vd_path *path, struct vd_progress *out);

#endif
