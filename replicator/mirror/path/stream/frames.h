/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the other folders of the data path ask of the stream. */
#ifndef VMTWIN_MIRROR_PATH_STREAM_FRAMES_H
#define VMTWIN_MIRROR_PATH_STREAM_FRAMES_H

#include "mirror/path/pipeline.h"
#include "mirror/path/stream/stream.h"

/* ---- stream.c ---- */

/* resync_frame does a VF_TREE, VF_TREE_END or VF_HASH whose turn has come, and ends it with
 * stream_apply_done. 0 or -ENOMEM. */
int stream_open(struct data_path *path, void (*resync_frame)(struct path_op *op));
void stream_free(struct data_path *path);
/* There is no stream from now on. stream_forget_window must follow. */
void stream_reset(struct data_path *path);
/* After a reset, a resync begins: role is STREAM_STARTING or STREAM_TARGET. */
void stream_begin(struct data_path *path, enum stream_role role);
/* What was STREAM_STARTING becomes the source; or nothing, and a new start will follow. */
void stream_flows(struct data_path *path);
void stream_call_off(struct data_path *path);
/* After a reset, the stream goes on in the other direction. The arguments are from before it. */
void stream_reverse(struct data_path *path, enum stream_role was, bool connected);
void stream_disconnect(struct data_path *path);
/* The target, here or there, has just had no space. */
bool stream_lacks_space(const struct data_path *path);

/* ---- sender.c ---- */

void stream_emit(
    struct path_op *op); /* gives a sequence number and sends, if the file takes part */
/* A frame that carries nothing but its payload. */
int stream_emit_plain(struct data_path *path, uint8_t frame, uint64_t offset, const void *payload,
		      size_t len, void (*acked)(struct path_op *op));
/* The operation of an unacknowledged frame; NULL: there is none. */
struct path_op *stream_sent_op(const struct data_path *path, uint64_t seq);
/* A guest's operation ends, perhaps without the peer. */
void stream_op_ends(struct path_op *op);
/* Unacknowledged operations lose their place in the stream, which is over. */
void stream_forget_window(struct data_path *path);
/* False: the frame was ignored, or is malformed. */
bool stream_on_acks(struct data_path *path, const void *payload, uint32_t length);
/* Sends a change that no guest waits for (times, forgotten ids). */
void stream_note(struct data_path *path, struct vs_inode *inode, const struct mo_op *meta);
void stream_note_times(struct data_path *path, struct vs_inode *inode);
/* If inode has no name and no user left but the caller: its id ends on both hosts. */
void stream_note_gone(struct data_path *path, struct vs_inode *inode);

/* ---- applier.c ---- */

/* Takes the payload over. */
void stream_apply_frame(struct data_path *path, const struct vf_header *h, struct vp_buf *payload);
void stream_apply_done(struct path_op *op, int res);
/* Nothing that comes after op in its stream is done. */
void stream_apply_halt(const struct path_op *op);
/* Sends the acknowledgements that have been gathered. */
void stream_send_acks(struct data_path *path);

#endif
