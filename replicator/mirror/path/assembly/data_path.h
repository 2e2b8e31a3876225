/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The worker's interface to the data path of one unit: FUSE front end, store, and the stream to or
 * from the peer. The data path obeys the policy that the decision core sets, and never decides who
 * may write. This folder connects the parts (path/pipeline.h lists them) and has the functions that
 * involve several of them.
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
	struct changes *changes; /* NULL if no map of changes is kept */
};

/*
 * Opens the store, without locking or changing it, and mounts the unit with the policy
 * PATH_READONLY. Returns 0 and sets *path, to be freed with data_path_close; or returns a negative
 * errno, with the reason in fail.
 */
int data_path_open(struct data_path **path, struct ring *ring, struct pool *pool,
		   const struct data_path_config *config, const struct path_events *events,
		   struct vt_fail *fail);
/*
 * Handles a received frame of type FRAME_ACK, FRAME_WRITE..FRAME_NEED, FRAME_DIRTY, FRAME_FETCH or
 * FRAME_BLOCK. Takes ownership of payload, which may be NULL.
 */
void data_path_frame(struct data_path *path, const struct frame_header *h,
		     struct pool_buf *payload);
/*
 * Begins a resync as its source: a new stream from sequence number 1 carries the tree, then the
 * content that differs. Guest writes take part from the start. by_map says that the maps of both
 * hosts cover every difference in content, so the rest need not be compared.
 */
void data_path_start_source(struct data_path *path, bool by_map);
/* Begins a resync as its target: forgets all file ids and expects a tree. */
void data_path_start_target(struct data_path *path);
/*
 * Reports that the link is down. The stream may later be resumed in the same pairing, or replaced
 * by a new one.
 */
void data_path_link_down(struct data_path *path);
/*
 * Ends the stream because the pairing is void, and forgets file ids and unacknowledged frames. The
 * policy decides what happens to pending writes.
 */
void data_path_end_stream(struct data_path *path);
/*
 * Reverses a running stream for a hand-over: source and target swap roles. Both ends must be
 * drained. File ids stay valid.
 */
void data_path_turn_stream(struct data_path *path);

/* Fills *out with the I/O statistics, the held operations and the progress of a resync. */
void data_path_progress(const struct data_path *path, struct path_progress *out);
/*
 * Fails all held operations, unmounts and frees path, which may be NULL. A busy mount is detached
 * lazily and its FUSE connection aborted. Runs the ring until the kernel has returned all buffers,
 * for at most 10 s, so it must never be called from a callback. After that timeout the memory is
 * leaked.
 */
void data_path_close(struct data_path *path);

#endif
