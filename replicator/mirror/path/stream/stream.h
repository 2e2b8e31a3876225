/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the worker sees of the stream of frames to the peer, or from it. */
#ifndef VMTWIN_MIRROR_PATH_STREAM_STREAM_H
#define VMTWIN_MIRROR_PATH_STREAM_STREAM_H

#include <stdbool.h>
#include <stdint.h>

struct data_path;
struct vl_link;

void stream_set_link(struct data_path *path, struct vl_link *link);
/* The link is up again in the same pairing: the source sends again what was not acknowledged, the
 * target skips what it has applied and acknowledges it again. */
void stream_resume(struct data_path *path);
/* Breaks the stream if the peer has left its oldest frame unanswered for limit_ns: the link may be
 * well while its disk hangs (S7). To be called now and then, now_ns on CLOCK_BOOTTIME. */
void stream_check_peer(struct data_path *path, uint64_t now_ns, uint64_t limit_ns);
/* Source, now and then: makes a checkpoint if one is due, or the activity log grows for ever. */
void stream_checkpoint(struct data_path *path, uint64_t now_ns);
/*
 * Target, until the stream begins anew or turns: a write is acknowledged when it is in memory here,
 * and again when it is written. path_flush waits for all of these, whatever becomes of the stream.
 * lacks(ctx), from the loop: one of them could not be written. NULL: none are acknowledged so any
 * more.
 */
void stream_set_memory(struct data_path *path, void (*lacks)(void *ctx), void *ctx);
/* One of them could not be written since data_path_start_target. */
bool stream_lacks(const struct data_path *path);
/* That, or a write that the guest was told of has failed here. */
bool stream_has_gap(const struct data_path *path);

#endif
