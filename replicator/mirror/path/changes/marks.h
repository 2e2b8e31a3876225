/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the other folders of the data path ask of the map of changes and of the activity log. */
#ifndef VMTWIN_MIRROR_PATH_CHANGES_MARKS_H
#define VMTWIN_MIRROR_PATH_CHANGES_MARKS_H

#include "mirror/path/changes/changes.h"
#include "mirror/path/pipeline.h"
#include "mirror/store/map.h"

/* ---- open.c, dirty_map.c ---- */

void changes_attach(struct data_path *path, struct changes *c);
/* The last of it: nothing is under way any more. whole: what was written is durable, and the disk
 * is well. */
void changes_close(struct data_path *path, bool whole);
/* What the peer may lack; NULL: that is not known. */
struct vs_map *changes_map(const struct data_path *path);
/* Writes what has changed of the map. Then the operations that wait go on. */
void changes_write(struct data_path *path);
/* The round with this ticket has ended, or there is no map any more. */
bool changes_stored(const struct data_path *path, uint64_t ticket);
bool changes_writing(const struct data_path *path);

/* ---- mark_dirty.c ---- */

/* A guest's operation. False: it starts later, when what it changes is marked dirty on the disk. */
bool changes_before(struct path_op *op);
/* Its local part is done: only now it is known which file it has made. */
void changes_made(struct path_op *op);
/* It must not be answered yet. */
bool changes_due(const struct path_op *op);
/* It ends: what may not have succeeded on both hosts is marked dirty. */
void changes_end(struct path_op *op);
/* Target: before an operation, and after a change of names. False: op starts again later. */
bool changes_apply(struct path_op *op);
bool changes_applied(struct path_op *op);
/* The other host has something else there, for whatever reason. */
void changes_differ(struct data_path *path, const struct vs_inode *inode, uint64_t offset,
		    uint64_t length);
/* This worker's predecessor has crashed in a pair in which both hosts had all that was flushed:
 * what has become dirty since. Else NULL. */
const struct vs_map *changes_since_crash(const struct data_path *path);

/* ---- renames.c ---- */

/* A guest's operation is done here. */
void renames_note(const struct path_op *op);
/* Fills out[RENAMES_MAX] with the list; its length. */
size_t renames_read(const struct data_path *path, uint8_t *out);
void renames_forget(const struct data_path *path);

/* ---- removals.c ---- */

/* Notes what a guest's operation, which is done here, has given up. */
void removals_note(const struct path_op *op);
/* Fills out[REMOVALS_MAX] with the list, and returns its length. */
size_t removals_read(const struct data_path *path, uint8_t *out);
/* Call it when the peer has taken over the tree. */
void removals_forget(const struct data_path *path);

/* ---- checkpoint.c; stream/checkpoint.c has the source's messages ---- */

/* Source. True: one was due and has begun; both hosts are to flush now. */
bool checkpoint_begin(struct data_path *path, uint64_t now_ns);
/* The one that began last still belongs to this pair and this stream. */
bool checkpoint_counts(const struct data_path *path);
/* Both have flushed, and the target is about to be asked for its new activity log. */
void checkpoint_ask(struct data_path *path);
/* The target has answered with res: this host writes its own under the id, or keeps none either. */
void checkpoint_answered(struct data_path *path, uint64_t id, int res);
/* Target: a flush of the stream. False: it is to be done as an ordinary one. Else it asks for the
 * new activity log, and done is called, perhaps before this returns. */
bool checkpoint_on_flush(struct path_op *op, void (*done)(struct path_op *op, int res));

/* ---- activity_exchange.c ---- */

/* The offset of VF_TREE_END and VF_DIRTY. */
uint64_t activity_log_note(const struct data_path *path);
/* The same of the other host: adds to the map of changes what the activity log has, or everything.
 */
void activity_log_exchange(struct data_path *path, uint64_t theirs);

/* ---- stage.c: what both hosts remember of a resync's stages; resync/stage.c has the steps ---- */

/* The stream has ended: all that was sent is dirty in the source's map. */
void stages_rest(struct data_path *path);
/* Source, with a map. A stage begins: vs_map_mark, and what is under way is marked dirty again. */
void stage_begin_marks(struct data_path *path);
/* Whether this host counts as crashed (struct vc_stage_note); after a stage it does not. */
bool stages_crashed(const struct data_path *path);
void stage_recorded(struct data_path *path);
/* Target: the flush of a stage is done. done is called when the stage is recorded, or with -ESTALE
 * if there is no space for that. */
void stage_record(struct path_op *flush, void (*done)(struct path_op *op, int res));
/* Target: adds what it has received to its map. The result is the `file` of VF_DIRTY. */
uint64_t stage_note(struct data_path *path);

#endif
