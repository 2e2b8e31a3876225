/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The data path of one unit, as the worker sees it: FUSE front, store, stream to the peer or from
 * it. It obeys the policy that the decision core sets and decides nothing about who may write. This
 * folder puts the parts together (path/pipeline.h lists them) and has what concerns several at
 * once.
 */
#ifndef VMTWIN_MIRROR_PATH_ASSEMBLY_DATA_PATH_H
#define VMTWIN_MIRROR_PATH_ASSEMBLY_DATA_PATH_H

#include "base/log.h"
#include "protocol/link/link.h"
#include "mirror/path/changes/changes.h"
#include "mirror/path/path.h"
#include "mirror/path/resync/resync.h"
#include "mirror/path/stream/stream.h"
#include "protocol/system/pool.h"
#include "protocol/system/ring.h"

struct data_path_config {
	const char *unit;
	const char *data_dir;	 /* the store's data directory */
	const char *mount_dir;	 /* the unit's directory; empty, mounted over */
	struct changes *changes; /* NULL: no map of changes is kept */
};

/* Opens the store (locks nothing, changes nothing) and mounts. Policy: PATH_READONLY. */
int data_path_open(struct data_path **path, struct vr_ring *ring, struct vp_pool *pool,
		   const struct data_path_config *config, const struct path_events *events,
		   struct vt_fail *fail);
/* A frame of type VF_ACK, VF_WRITE..VF_NEED or VF_DIRTY. The payload is taken over. */
void data_path_frame(struct data_path *path, const struct vf_header *h, struct vp_buf *payload);
/* Begin a resync as its source (new stream from sequence 1; tree, then content that differs; guest
 * writes take part from the start) or as its target (forgets file ids; expects a tree).
 * by_map: the maps of both hosts cover each difference in content, so the rest may be left out. */
void data_path_start_source(struct data_path *path, bool by_map);
void data_path_start_target(struct data_path *path);
/* The link went down; the stream may be resumed (same pairing) or replaced by a new start. */
void data_path_link_down(struct data_path *path);
/* The stream is over (pairing void): forget ids and unacknowledged frames; the policy rules what
 * happens. */
void data_path_end_stream(struct data_path *path);
/* Hand-over in a running stream: the target becomes its sender and the other way round. Both ends
 * are idle (drained). File ids stay. */
void data_path_turn_stream(struct data_path *path);

void data_path_progress(const struct data_path *path, struct path_progress *out);
/* Fails what is held, unmounts (lazily if busy: the FUSE connection is aborted then) and frees.
 * Runs the ring until the kernel has given back all buffers, 10 s at most: never called from a
 * callback. */
void data_path_close(struct data_path *path);

#endif
