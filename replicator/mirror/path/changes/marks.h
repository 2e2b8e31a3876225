/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The interface of the map of changes and the activity log for the data path's other folders. */
#ifndef VMTWIN_MIRROR_PATH_CHANGES_MARKS_H
#define VMTWIN_MIRROR_PATH_CHANGES_MARKS_H

#include "mirror/path/changes/changes.h"
#include "mirror/path/pipeline.h"
#include "mirror/store/map.h"

/* ---- open.c, dirty_map.c ---- */

/*
 * Hands c, which may be NULL, over to path. Marks files as dirty that were put into the store while
 * the worker was not running.
 */
void changes_attach(struct data_path *path, struct changes *c);
/*
 * Frees the map and the activity log; nothing may be in flight. If whole is true (all writes are
 * durable and the disk is healthy), the map is saved first. Otherwise the log's file is removed,
 * and a resync target's map file too.
 */
void changes_close(struct data_path *path, bool whole);
/* Returns the map of what the peer may lack, or NULL if that is not known. */
struct store_map *changes_map(const struct data_path *path);
/* Starts writing the changed parts of the map. The waiting operations continue afterwards. */
void changes_write(struct data_path *path);
/* Returns true if the map is on the disk up to this ticket, or if there is no map. */
bool changes_stored(const struct data_path *path, uint64_t ticket);
/* Returns true while the map or the activity log is being written. */
bool changes_writing(const struct data_path *path);

/* ---- mark_dirty.c ---- */

/*
 * Marks what a guest's operation will change as dirty. Returns true if op may start now; false if
 * it is restarted later, when the mark is on the disk.
 */
bool changes_before(struct path_op *op);
/*
 * Marks the file that a guest's operation has created, if any, as dirty. Call it when the local
 * part is done, because only then is the file known.
 */
void changes_made(struct path_op *op);
/* Returns true if op must not be answered yet, because its dirty mark is not on the disk. */
bool changes_due(const struct path_op *op);
/* Marks an ending operation as dirty, unless it is known to have left both copies equal. */
void changes_end(struct path_op *op);
/*
 * Target: marks what op will change as dirty. Returns true if op may proceed now; false if it is
 * restarted later, when the mark is on the disk.
 */
bool changes_apply(struct path_op *op);
/*
 * Target: marks the file that a change of names has created, if any, as dirty. Returns true if op
 * may end now; false if it is restarted later.
 */
bool changes_applied(struct path_op *op);
/*
 * Marks a byte range as dirty in the map and the activity log, because the copies differ there for
 * whatever reason. Does nothing if inode is NULL or there is no map.
 */
void changes_differ(struct data_path *path, const struct store_inode *inode, uint64_t offset,
		    uint64_t length);
/*
 * Returns the map of what has become dirty since the previous worker crashed, if it crashed in a
 * pair in which both hosts had all flushed data. Otherwise returns NULL.
 */
const struct store_map *changes_since_crash(const struct data_path *path);

/* ---- renames.c ---- */

/*
 * Appends op, a guest's operation that is done locally, to the list of renames if it renamed a
 * directory or a large file and was not sent to the peer.
 */
void renames_note(const struct path_op *op);
/*
 * Reads the list of renames into out[RENAMES_MAX]. Returns its length in bytes; 0 if there is none
 * or it is unreadable.
 */
size_t renames_read(const struct data_path *path, uint8_t *out);
/* Deletes the list of renames. */
void renames_forget(const struct data_path *path);

/* ---- removals.c ---- */

/*
 * Adds to the list of removals what op has deleted, replaced or truncated, if op was not sent to
 * the peer. op is a guest's operation that is done locally.
 */
void removals_note(const struct path_op *op);
/*
 * Reads the list of removals into out[REMOVALS_MAX]. Returns its length in bytes; 0 if there is
 * none or it is unreadable.
 */
size_t removals_read(const struct data_path *path, uint8_t *out);
/* Deletes the list of removals. Call it when the peer has taken over the tree. */
void removals_forget(const struct data_path *path);

/* ---- checkpoint.c; stream/checkpoint.c has the source's messages ---- */

/* Source: begins a checkpoint if one is due. Returns true if so; both hosts must then flush. */
bool checkpoint_begin(struct data_path *path, uint64_t now_ns);
/* Returns true if the latest checkpoint still belongs to the current pair and stream. */
bool checkpoint_counts(const struct data_path *path);
/*
 * Source: marks the checkpoint as unfinished. Call it when both hosts have flushed, before asking
 * the target for its new activity log.
 */
void checkpoint_ask(struct data_path *path);
/*
 * Source: handles the target's answer res. On success it starts writing this host's new activity
 * log under id; on a negative errno it gives the log up too.
 */
void checkpoint_answered(struct data_path *path, uint64_t id, int res);
/*
 * Target: examines a flush frame. Returns false if it is to be done as an ordinary flush. Returns
 * true if it requests the new activity log; done is then called with 0 or -ESTALE, possibly before
 * this returns.
 */
bool checkpoint_on_flush(struct path_op *op, void (*done)(struct path_op *op, int res));

/* ---- activity_exchange.c ---- */

/*
 * Returns the description of this host's activity log (id and flags) that is sent as the offset of
 * FRAME_TREE_END and FRAME_DIRTY.
 */
uint64_t activity_log_note(const struct data_path *path);
/*
 * Compares the peer's activity_log_note with this host's. If the logs are needed, it adds this
 * host's to the map of changes, or marks everything dirty if the two do not belong together.
 */
void activity_log_exchange(struct data_path *path, uint64_t theirs);

/* ---- stage.c: what both hosts remember of a resync's stages; resync/stage.c has the steps ---- */

/*
 * Source: records in the map that this host did not crash during the resync. Call it when the
 * stream has ended; all that was sent is dirty in the map by then.
 */
void stages_rest(struct data_path *path);
/*
 * Source: begins a stage by calling store_map_mark and marking the operations in flight as dirty
 * again. There must be a map.
 */
void stage_begin_marks(struct data_path *path);
/* Returns true if this host counts as crashed (struct core_stage_note). */
bool stages_crashed(const struct data_path *path);
/* Source: notes that a stage is complete, so that this host no longer counts as crashed. */
void stage_recorded(struct data_path *path);
/*
 * Target: records a stage in the map's file after the stage's flush. Calls done with 0, or with
 * -ESTALE if there is no space for that.
 */
void stage_record(struct path_op *flush, void (*done)(struct path_op *op, int res));
/*
 * Target: adds all that it has received to its map. Returns the stage's id and FRAME_CRASHED flag
 * for the `file` of FRAME_DIRTY, or 0 if there is no map.
 */
uint64_t stage_note(struct data_path *path);

#endif
