/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The interface of the replication stream for the data path's other folders. */
#ifndef VMTWIN_MIRROR_PATH_STREAM_FRAMES_H
#define VMTWIN_MIRROR_PATH_STREAM_FRAMES_H

#include "mirror/path/pipeline.h"
#include "mirror/path/stream/stream.h"

/* ---- stream.c ---- */

/*
 * Allocates path->stream. Returns 0 or -ENOMEM. resync_frame is called for each FRAME_TREE,
 * FRAME_TREE_END or FRAME_HASH whose turn has come, and must end it with stream_apply_done.
 */
int stream_open(struct data_path *path, void (*resync_frame)(struct path_op *op));
/* Frees path->stream, also after a failed stream_open. */
void stream_free(struct data_path *path);
/* Ends the current stream and sets the role STREAM_NONE. stream_forget_window must follow. */
void stream_reset(struct data_path *path);
/*
 * Begins a new stream for a resync, after stream_reset, and clears all file ids. role is
 * STREAM_STARTING or STREAM_TARGET.
 */
void stream_begin(struct data_path *path, enum stream_role role);
/* Turns a STREAM_STARTING stream into a connected, resumable STREAM_SOURCE. */
void stream_become_source(struct data_path *path);
/* Cancels a STREAM_STARTING stream: the role becomes STREAM_NONE until the next start. */
void stream_call_off(struct data_path *path);
/*
 * Continues the stream in the opposite direction, after stream_reset. was and connected are
 * path->role and path->connected from before the reset.
 */
void stream_reverse(struct data_path *path, enum stream_role was, bool connected);
/*
 * Marks the stream as disconnected. Unacknowledged frames stay in the window, but a stream with a
 * resync or repair in progress can no longer be resumed.
 */
void stream_disconnect(struct data_path *path);
/* Returns true if the target, whichever host that is, ran out of space in the last 5 seconds. */
bool stream_lacks_space(const struct data_path *path);

/* ---- sender.c ---- */

/*
 * Gives op a sequence number and a slot in the window, which must have room, and sends its frame.
 * op->seq stays 0 if nothing is sent: the stream is not live, op is withheld, or its file is not
 * replicated.
 */
void stream_emit(struct path_op *op);
/*
 * Sends a frame of the given type that refers to no file. payload is needed only during the call.
 * acked is called when the frame is acknowledged or lost, and must free op. Returns 0, -ENOMEM, or
 * -EPIPE if the stream is not live; after an error acked is not called.
 */
int stream_emit_plain(struct data_path *path, uint8_t frame, uint64_t offset, const void *payload,
		      size_t len, void (*acked)(struct path_op *op));
/* Returns the operation of the unacknowledged frame seq, or NULL if there is none. */
struct path_op *stream_sent_op(const struct data_path *path, uint64_t seq);
/*
 * Removes an ending operation of the guest from the window if the peer has not confirmed it. The
 * stream can then no longer be resumed.
 */
void stream_op_ends(struct path_op *op);
/*
 * Empties the window of an ended stream: marks each unacknowledged operation as lost and calls its
 * on_ack. Sequence numbers restart at 1.
 */
void stream_forget_window(struct data_path *path);
/*
 * Source: processes the acknowledgements in the payload of a FRAME_ACK. Returns true, or false if
 * the frame was ignored or is malformed; the latter breaks the stream.
 */
bool stream_on_acks(struct data_path *path, const void *payload, uint32_t length);
/*
 * Sends a metadata change of inode that no guest waits for (times, forgotten ids). It is dropped if
 * the stream is not live, the window is full or the file has no id.
 */
void stream_note(struct data_path *path, struct store_inode *inode, const struct metaop_op *meta);
/* Sends inode's access and modification times to the peer, if writes have changed them. */
void stream_note_times(struct data_path *path, struct store_inode *inode);
/* Releases inode's id on both hosts if the file has no name, and no user but the caller. */
void stream_note_gone(struct data_path *path, struct store_inode *inode);

/* ---- early_flush.c ---- */

/* Stops the timer of the early flushes, and forgets what was sent and learnt. */
void early_flush_forget(struct data_path *path);

/* ---- applier.c ---- */

/*
 * Target: queues a received frame to be applied; a repeated one is only acknowledged again. Takes
 * ownership of payload. A malformed or out-of-order frame breaks the stream.
 */
void stream_apply_frame(struct data_path *path, const struct frame_header *h,
			struct pool_buf *payload);
/*
 * Target: acknowledges op with res (a negative errno on failure), releases its range and frees it.
 */
void stream_apply_done(struct path_op *op, int res);
/* Target: halts op's stream, so that all its operations that have not started fail with -ESTALE. */
void stream_apply_halt(const struct path_op *op);
/* Sends the acknowledgements that have been gathered. */
void stream_send_acks(struct data_path *path);

#endif
