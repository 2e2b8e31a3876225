/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the other folders of the data path ask of the stream. */
#ifndef VMTWIN_PATH_STREAM_FRAMES_H
#define VMTWIN_PATH_STREAM_FRAMES_H

#include "path/pipeline.h"
#include "path/stream/stream.h"

/* ---- stream.c ---- */

/* resync_frame does a VF_TREE, VF_TREE_END or VF_HASH whose turn has come, and ends it with
 * vd_apply_done. 0 or -ENOMEM. */
int vd_stream_open(struct vd_path *path, void (*resync_frame)(struct vd_op *op));
void vd_stream_free(struct vd_path *path);
/* There is no stream from now on. vd_forget_window must follow. */
void vd_stream_reset(struct vd_path *path);
/* After a reset, a resync begins: role is VD_STREAM_STARTING or VD_STREAM_TARGET. */
void vd_stream_begin(struct vd_path *path, enum vd_stream role);
/* What was VD_STREAM_STARTING becomes the source; or nothing, and a new start will follow. */
void vd_stream_flows(struct vd_path *path);
void vd_stream_call_off(struct vd_path *path);
/* After a reset, the stream goes on in the other direction. The arguments are from before it. */
void vd_stream_reverse(struct vd_path *path, enum vd_stream was, bool connected);
void vd_stream_disconnect(struct vd_path *path);
/* The target, here or there, has just had no space. */
bool vd_stream_lacks_space(const struct vd_path *path);

/* ---- sender.c ---- */

void vd_emit(struct vd_op *op); /* gives a sequence number and sends, if the file takes part */
/* A frame that carries nothing but its payload. */
int vd_emit_plain(struct vd_path *path, uint8_t frame, uint64_t offset, const void *payload,
		  size_t len, void (*acked)(struct vd_op *op));
/* The operation of an unacknowledged frame; NULL: there is none. */
struct vd_op *vd_sent_op(const struct vd_path *path, uint64_t seq);
/* A guest's operation ends, perhaps without the peer. */
void vd_sent_op_ends(struct vd_op *op);
/* Unacknowledged operations lose their place in the stream, which is over. */
void vd_forget_window(struct vd_path *path);
/* False: the frame was ignored, or is malformed. */
bool vd_on_acks(struct vd_path *path, const void *payload, uint32_t length);
/* Sends a change that no guest waits for (times, forgotten ids). */
void vd_note(struct vd_path *path, struct vs_inode *inode, const struct mo_op *meta);
void vd_note_times(struct vd_path *path, struct vs_inode *inode);
/* If inode has no name and no user left but the caller: its id ends on both hosts. */
void vd_note_gone(struct vd_path *path, struct vs_inode *inode);

/* ---- applier.c ---- */

/* Takes the payload over. */
void vd_apply_frame(struct vd_path *path, const struct vf_header *h, struct vp_buf *payload);
void vd_apply_done(struct vd_op *op, int res);
/* Nothing that comes after op in its stream is done. */
void vd_apply_halt(const struct vd_op *op);
/* Sends the acknowledgements that have been gathered. */
void vd_flush_acks(struct vd_path *path);

#endif
