/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The worker's interface to the stream of frames to or from the peer. */
#ifndef VMTWIN_MIRROR_PATH_STREAM_STREAM_H
#define VMTWIN_MIRROR_PATH_STREAM_STREAM_H

#include <stdbool.h>
#include <stdint.h>

struct data_path;
struct link;

/* Sets the link on which frames are sent. The caller keeps ownership of it. */
void stream_set_link(struct data_path *path, struct link *link);
/*
 * Resumes the stream when the link is up again in the same pairing. The source resends what was not
 * acknowledged; the target skips what it has applied and acknowledges it again. If the frames
 * cannot be resent, the event stream_broken follows.
 */
void stream_resume(struct data_path *path);
/*
 * Source: breaks the stream if the peer has left the oldest frame unanswered for limit_ns, since
 * its disk may hang while the link is fine (S7). Flushes, holes and the tree's end get more time.
 * Call it periodically, with now_ns on CLOCK_BOOTTIME.
 */
void stream_check_peer(struct data_path *path, uint64_t now_ns, uint64_t limit_ns);
/*
 * Source: begins a checkpoint if one is due. Call it periodically, or the activity log grows
 * without limit.
 */
void stream_checkpoint(struct data_path *path, uint64_t now_ns);
/*
 * Target: from now on acknowledges a write as soon as it is in memory, and again when it is
 * written. This lasts until the stream restarts or is reversed. path_flush waits for all such
 * writes, whatever becomes of the stream. If one cannot be written, lacks(ctx) is called from the
 * event loop. Passing NULL for lacks turns these early acknowledgements off.
 */
void stream_set_memory(struct data_path *path, void (*lacks)(void *ctx), void *ctx);
/*
 * Returns true if a write that was acknowledged in memory (stream_set_memory) has failed on this
 * host since data_path_start_target.
 */
bool stream_lacks(const struct data_path *path);
/*
 * Returns true if this host is the target and its copy has a gap: stream_lacks is true, or the tree
 * or a write already acknowledged to the guest has failed here.
 */
bool stream_has_gap(const struct data_path *path);

#endif
