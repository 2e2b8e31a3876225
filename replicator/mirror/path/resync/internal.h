/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The state of resync/, for its own files only.
 *
 *   tree_source.c  reads and sends the tree of names
 *   tree_target.c  takes it over
 *   discard.c      what becomes of the files that only the target has
 *   scope.c        which content is looked at
 *   withheld.c     the guest's writes until then
 *   source.c       compares and copies the content, in batches
 *   batch.c        one of them
 *   need.c         the target's half of one
 *   stage.c        so that it can go on after a break
 *   repair.c       what the target could not write
 *   older_copy.c   what the target had before
 */
#ifndef VMTWIN_MIRROR_PATH_RESYNC_INTERNAL_H
#define VMTWIN_MIRROR_PATH_RESYNC_INTERNAL_H

#include <assert.h>
#include <limits.h>
#include <stdio.h>

#include "mirror/path/changes/marks.h"
#include "mirror/path/resync/batch.h"
#include "mirror/path/resync/pace.h"
#include "mirror/path/resync/progress.h"
#include "mirror/path/resync/resync.h"
#include "mirror/path/stream/frames.h"
#include "protocol/wire/removals.h"

#define REPAIR_TO_END ((uint64_t)INT64_MAX)
#define BATCH_NEED_ALL UINT64_MAX /* of a batch that is copied unasked */

/* Of an operation that is a batch, or a repair. */
struct __attribute__((may_alias)) batch {
	uint64_t need;	 /* grains the target asked for */
	uint64_t number; /* in a resync, see `begun` */
	bool tracked;	 /* path_untrack tells whether what was read is still so */
	bool compares;	 /* of a repair */
	bool refused;	 /* the target had no space for a piece */
	void (*batch_read)(struct path_op *batch); /* its first read has ended; NULL: nobody asks */
	void (*batch_done)(struct path_op *batch);
};

static inline struct batch *batch_of(struct path_op *op)
{
	static_assert(sizeof(struct batch) <= sizeof op->own, "it has room");
	return (struct batch *)op->own;
}

/* The tree is read in pieces while guests' changes of names and attributes are held: it is that of
 * one moment. */
struct tree_read {
	struct vs_walker *walker;
	struct vt_wbuf w;
	uint32_t frames;
	struct tree_frame *first, **last;
};

struct resync_file {
	struct vs_inode *inode; /* kept */
	uint64_t data : 62;	/* bytes of it that were not compared yet */
	uint64_t touched : 1;	/* some of it was compared */
	uint64_t spacious : 1;	/* and it gets its disk space when the resync ends */
};

/* Compared or copied at a time. A target with a file of old data flushes twice for so many. */
#define BATCHES_MOST 256u

/* Where a batch began; done: it is the same on both hosts. */
struct resync_place {
	uint32_t file;
	bool done;
	uint64_t pos;
};

/* Whether the disk has to move its heads, as far as the times of reads tell. */
struct heads {
	uint32_t slow;	    /* short reads in a row */
	uint32_t long_left; /* reads that are long although a guest uses the disk */
};

enum stage_step {
	STAGE_NONE,
	STAGE_MARKS,  /* the disk gets what is left, and all that was written */
	STAGE_OFFERS, /* and then the new id beside the old one */
	STAGE_ASKS,   /* the target flushes, and records it */
	STAGE_RECORDS /* the old id leaves the disk; then the old marks do */
};

struct stage {
	enum stage_step step;
	bool flushes;
	bool complete; /* all that is left is marked dirty anew */
	uint64_t theirs, id;
	uint64_t ticket; /* of the map's round that is waited for */
	uint64_t began_ns, due_ns;
};

/* The source of a running resync; path->phase says how far it is. */
struct resync_source {
	struct speed speed;
	struct tree_read tree;
	struct resync_file *files; /* regular files */
	uint32_t files_len, files_cap, at;
	uint32_t timed; /* files whose times were looked at, in the end: they are let go of */
	uint64_t pos;
	uint32_t batches;
	uint64_t bytes;	  /* theirs */
	uint64_t refused; /* bytes that count as done only when they are repaired */
	uint32_t reads;	  /* of them, what the disk has not answered yet */
	bool far;	  /* the last batch took long */
	struct heads heads;
	/* All that lies before the oldest of them is done. */
	struct resync_place begun[BATCHES_MOST];
	uint64_t begun_first, begun_next;
	bool waiting; /* for a buffer */
	bool stepping;
	bool by_map;	    /* only what is dirty in the map is compared */
	struct vs_map *map; /* what was dirty when the comparison began; NULL: see changes_map */
	struct stage stage;
	bool list_ended; /* the target has said all */
	bool list_bad;	 /* or something that can't be */
	uint64_t sum;	 /* of the file at `at` */
};

struct repairs {
	struct vs_inode *waiting, *round; /* for the next round; of the running one */
	struct vs_map *failed;		  /* which grains of their ranges; NULL: all */
	struct vr_timer timer;
	struct path_op *held; /* the running one waits for the limit of the resync */
	uint32_t running;
	/* What keeps the peer's copy from being complete; "": nothing. */
	char unread_text[PATH_UNREAD_TEXT];
};

/* While the target takes over a tree. */
struct discard {
	struct removals removals; /* that the source has noted */
	FILE *list; /* of the files that were set aside; NULL: there is no folder yet */
	unsigned count;
	char folder[PATH_MAX], first[256];
};

struct resync {
	struct data_path *path;

	/* the source */
	struct resync_source *source; /* NULL: no resync runs */
	bool by_map;		      /* it may leave out what is dirty in neither map */
	uint64_t total_bytes, done_bytes,
	    sent_bytes;	       /* of the last one: see struct path_progress */
	uint64_t too_large_ns; /* the tree did not fit: known since then */
	struct pace pace;
	struct vr_timer pace_timer;
	struct path_queue copies; /* batches waiting for a buffer */
	struct repairs repairs;

	/* the target */
	struct tree *tree;
	struct discard discard;
	struct path_op *tree_op; /* a frame of the tree that is being applied, in pieces */
	bool cutting;		 /* it waits for the blocks of a file to be freed */
};

/* batch.c: bringing a range of the target to what ours is. */
struct path_op *batch_new(struct data_path *path, struct vs_inode *inode, uint64_t offset,
			  uint64_t length, void (*done)(struct path_op *batch));
void batch_hole(struct path_op *batch);
void batch_copy(struct path_op *batch); /* the grains in its `need` */
/* batch->buf is set. Asks the target first, but for BATCH_NEED_ALL. */
void batch_hash(struct path_op *batch);

/* need.c */
void need_compare(struct path_op *op);

/* source.c */
void resync_stop(struct data_path *path);
void resync_repaired(struct path_op *batch); /* a batch of a repair has ended */
void heads_note_read(struct heads *heads, uint64_t length, uint64_t took_ns);

/* tree_source.c */
void tree_read_step(struct data_path *path);
void tree_read_free(struct tree_read *tree);

/* scope.c */
/* Target: the whole tree is there, and the source has not been told so yet. their_note: of
 * VF_TREE_END, see activity_log_note. */
void scope_send(struct data_path *path, uint64_t their_note);
/* The target has taken over the tree: now contents. */
void scope_begin(struct data_path *path);
/* What is to be compared of a file from pos on. False: nothing. */
bool scope_next(const struct data_path *path, const struct vs_inode *inode, uint64_t pos,
		uint64_t *start, uint64_t *end);
/* Adds up what is to be compared, in pieces; then the copying begins. */
void scope_sum(struct data_path *path);
/* Marks dirty again what is not done yet. False: it is too much, and only a part is marked. */
bool scope_mark_rest(struct data_path *path);

/* stage.c */
/* The target's note has come: everything is dirty if the two maps do not belong together. */
void stage_exchange(struct data_path *path, uint64_t note);
/* While contents are compared: begins a stage if one is due, or goes on with it. */
void stage_step(struct data_path *path);

/* withheld.c */
/* The target has the tree: all that starts from now on is sent. */
void withheld_no_more(struct data_path *path);
/* A repair of inode has ended, perhaps of what was withheld: space and times follow. */
void withheld_repaired(struct data_path *path, struct vs_inode *inode);

/* preallocate.c */
/*
 * Source, at the end of a resync: a file that has all of its space here gets it on the target too,
 * also for zeroes and for what was never written. Else a preallocated image would be sparse there,
 * and its VM could run out of space after a takeover. A sparse file is left alone.
 */
void resync_preallocate(struct data_path *path, struct vs_inode *inode);

/* repair.c: ranges that only one side could write are copied from ours until it worked. */
void repair_range(struct data_path *path, struct vs_inode *inode, uint64_t offset, uint64_t length);
void repair_step(struct data_path *path); /* goes on, if the limit has held it and allows it */
void repair_forget(struct data_path *path);
void repair_mark_dirty(struct data_path *path); /* what waits for one */
bool repair_is_due(const struct data_path *path, const struct vs_inode *inode, uint64_t offset);
/* A read for the peer failed (path_read_failed): the range is missing there until it can be read.
 */
void repair_unread(struct data_path *path, struct vs_inode *inode, uint64_t offset, uint64_t length,
		   int res);

/* ---- discard.c. Functions that return int return 0 or negative errno ---- */

/* Source: sends the list of removals, before the tree. */
int discard_send_removals(struct data_path *path);
/* Target: takes that frame. */
int discard_take_removals(struct path_op *op);
/* Takes a name away, and deletes its file or sets it aside. name_stays: the source has another file
 * of that name. */
int discard_name(struct data_path *path, struct vs_inode *parent, const char *name,
		 bool name_stays);
/* Returns true if the file would lose much of its data for the entry, without a noted reason. */
bool discard_would_cut(const struct data_path *path, struct vs_inode *parent,
		       const struct mo_entry *e, const struct stat *have);
/* Reports what was set aside, and forgets the list. */
void discard_end(struct data_path *path);

/* ---- renamed.c ---- */

/* Source, before the tree. 0 or negative errno. */
int renamed_send(struct data_path *path);
/* Target: that frame. 1: it goes on later. */
int renamed_repeat(struct path_op *op, uint64_t until_ns);

#endif
