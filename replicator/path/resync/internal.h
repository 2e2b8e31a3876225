/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The state of resync/, for its own files only.
 *
 *   tree_source.c  reads and sends the tree of names      tree_target.c  takes it over
 *   scope.c        which content is looked at             withheld.c     the guest's writes until
 * then source.c       compares and copies it, in batches     batch.c        one of them stage.c so
 * that it can go on after a break     need.c         the target's half of one repair.c       what
 * the target could not write        older_copy.c   what the target had before
 */
#ifndef VMTWIN_PATH_RESYNC_INTERNAL_H
#define VMTWIN_PATH_RESYNC_INTERNAL_H

#include <assert.h>

#include "path/changes/marks.h"
#include "path/resync/batch.h"
#include "path/resync/pace.h"
#include "path/resync/progress.h"
#include "path/resync/resync.h"
#include "path/stream/frames.h"

#define VD_TO_END ((uint64_t)INT64_MAX)
#define VD_NEED_ALL UINT64_MAX /* of a batch that is copied unasked */

/* Of an operation that is a batch, or a repair. */
struct __attribute__((may_alias)) vd_batch {
	uint64_t need;	 /* grains the target asked for */
	uint64_t number; /* in a resync, see `begun` */
	bool watched;	 /* vd_unwatch tells whether what was read is still so */
	bool compares;	 /* of a repair */
	bool refused;	 /* the target had no space for a piece */
	void (*batch_read)(struct vd_op *batch); /* its first read has ended; NULL: nobody asks */
	void (*batch_done)(struct vd_op *batch);
};

static inline struct vd_batch *vd_batch_of(struct vd_op *op)
{
	static_assert(sizeof(struct vd_batch) <= sizeof op->own, "it has room");
	return (struct vd_batch *)op->own;
}

/* The tree is read in pieces while guests' changes of names and attributes are held: it is that of
 * one moment. */
struct vd_tree_read {
	struct vs_walker *walker;
	struct vt_wbuf w;
	uint32_t frames;
	struct vd_tree_frame *first, **last;
};

struct vd_sync_file {
	struct vs_inode *inode; /* kept */
	uint64_t data : 62;	/* bytes of it that were not compared yet */
	uint64_t touched : 1;	/* some of it was compared */
	uint64_t spacious : 1;	/* and it gets its disk space when the resync ends */
};

/* Compared or copied at a time. A target with a file of old data flushes twice for so many. */
#define VD_BATCHES_MOST 256u

/* Where a batch began; done: it is the same on both hosts. */
struct vd_sync_place {
	uint32_t file;
	bool done;
	uint64_t pos;
};

/* Whether the disk has to move its heads, as far as the times of reads tell. */
struct vd_heads {
	uint32_t slow;	    /* short reads in a row */
	uint32_t long_left; /* reads that are long although a guest uses the disk */
};

enum vd_stage_step {
	VD_STAGE_NONE,
	VD_STAGE_NAMES,	 /* the disk gets what is left, and all that was written */
	VD_STAGE_OFFERS, /* and then the new id beside the old one */
	VD_STAGE_ASKS,	 /* the target flushes, and records it */
	VD_STAGE_RECORDS /* the old id leaves the disk; then the old names do */
};

struct vd_stage {
	enum vd_stage_step step;
	bool flushes;
	bool complete; /* all that is left is named anew */
	uint64_t theirs, id;
	uint64_t ticket; /* of the map's round that is waited for */
	uint64_t began_ns, due_ns;
};

/* The source of a running resync; path->phase says how far it is. */
struct vd_sync {
	struct vd_speed speed;
	struct vd_tree_read tree;
	struct vd_sync_file *files; /* regular files */
	uint32_t files_len, files_cap, at;
	uint32_t timed; /* files whose times were looked at, in the end: they are let go of */
	uint64_t pos;
	uint32_t batches;
	uint64_t bytes;	  /* theirs */
	uint64_t refused; /* bytes that count as done only when they are repaired */
	uint32_t reads;	  /* of them, what the disk has not answered yet */
	bool far;	  /* the last batch took long */
	struct vd_heads heads;
	/* All that lies before the oldest of them is done. */
	struct vd_sync_place begun[VD_BATCHES_MOST];
	uint64_t begun_first, begun_next;
	bool waiting; /* for a buffer */
	bool stepping;
	bool by_map;	    /* only what the map names is compared */
	struct vs_map *map; /* what it named when the comparison began; NULL: see vd_changes_map */
	struct vd_stage stage;
	bool named_ended; /* the target has said all */
	bool named_bad;	  /* or something that can't be */
	uint64_t sum;	  /* of the file at `at` */
};

struct vd_repairs {
	struct vs_inode *waiting, *round; /* for the next round; of the running one */
	struct vs_map *failed;		  /* which grains of their ranges; NULL: all */
	struct vr_timer timer;
	struct vd_op *held; /* the running one waits for the limit of the resync */
	uint32_t running;
	/* What keeps the peer's copy from being complete; "": nothing. */
	char unread_text[VD_UNREAD_TEXT];
};

struct vd_resync {
	struct vd_path *path;

	/* the source */
	struct vd_sync *source; /* NULL: no resync runs */
	bool by_map;		/* it may leave out what is dirty in neither map */
	uint64_t total_bytes, done_bytes, sent_bytes; /* of the last one: see struct vd_progress */
	uint64_t too_large_ns;			      /* the tree did not fit: known since then */
	struct vd_pace pace;
	struct vr_timer pace_timer;
	struct vd_queue copies; /* batches waiting for a buffer */
	struct vd_repairs repairs;

	/* the target */
	struct vd_tree *tree;
	struct vd_op *tree_op; /* a frame of the tree that is being applied, in pieces */
	bool cutting;	       /* it waits for the blocks of a file to be freed */
};

/* batch.c: bringing a range of the target to what ours is. */
struct vd_op *vd_batch_new(struct vd_path *path, struct vs_inode *inode, uint64_t offset,
			   uint64_t length, void (*done)(struct vd_op *batch));
void vd_batch_hole(struct vd_op *batch);
void vd_batch_copy(struct vd_op *batch); /* the grains in its `need` */
/* batch->buf is set. Asks the target first, but for VD_NEED_ALL. */
void vd_batch_hash(struct vd_op *batch);

/* need.c */
void vd_hash_start(struct vd_op *op);

/* source.c */
void vd_sync_stop(struct vd_path *path);
void vd_sync_repaired(struct vd_op *batch); /* a batch of a repair has ended */
void vd_note_read(struct vd_heads *heads, uint64_t length, uint64_t took_ns);

/* tree_source.c */
void vd_tree_read_step(struct vd_path *path);
void vd_tree_read_free(struct vd_tree_read *tree);

/* scope.c */
/* Target: the whole tree is there, and the source has not been told so yet. their_note: of
 * VF_TREE_END, see vd_log_note. */
void vd_named_send(struct vd_path *path, uint64_t their_note);
/* The target has taken over the tree: now contents. */
void vd_named_end(struct vd_path *path);
/* What is to be compared of a file from pos on. False: nothing. */
bool vd_named_next(const struct vd_path *path, const struct vs_inode *inode, uint64_t pos,
		   uint64_t *start, uint64_t *end);
/* Adds up what is to be compared, in pieces; then the copying begins. */
void vd_named_sum(struct vd_path *path);
/* Names again what is not done yet. False: it is too much, and only a part is named. */
bool vd_named_rest(struct vd_path *path);

/* stage.c */
/* The target's note has come: everything is named if the two maps do not belong together. */
void vd_stage_exchange(struct vd_path *path, uint64_t note);
/* While contents are compared: begins a stage if one is due, or goes on with it. */
void vd_stage_step(struct vd_path *path);

/* withheld.c */
/* The target has the tree: all that starts from now on is sent. */
void vd_withhold_no_more(struct vd_path *path);
/* A repair of inode has ended, perhaps of what was withheld: space and times follow. */
void vd_withheld_repaired(struct vd_path *path, struct vs_inode *inode);

/* preallocate.c */
/*
 * Source, at the end of a resync: a file that has all of its space here gets it on the target too,
 * also for zeroes and for what was never written. Else a preallocated image would be sparse there,
 * and its VM could run out of space after a takeover. A sparse file is left alone.
 */
void vd_space_keep(struct vd_path *path, struct vs_inode *inode);

/* repair.c: ranges that only one side could write are copied from ours until it worked. */
void vd_repair(struct vd_path *path, struct vs_inode *inode, uint64_t offset, uint64_t length);
void vd_repair_step(struct vd_path *path); /* goes on, if the limit has held it and allows it */
void vd_repair_forget(struct vd_path *path);
void vd_repair_name(struct vd_path *path); /* what waits for one, in the map of changes */
/* A read for the peer failed (vd_read_failed): the range is missing there until it can be read. */
void vd_unread(struct vd_path *path, struct vs_inode *inode, uint64_t offset, uint64_t length,
	       int res);

#endif
