/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The state of resync/, for its own files only.
 *
 *   tree_source.c  reads and sends the tree of names
 *   tree_target.c  takes it over
 *   renamed.c      repeats the renames that the target has missed
 *   discard.c      what becomes of the files that only the target has
 *   scope.c        which content is compared
 *   withheld.c     the guest's writes before the target has the tree
 *   source.c       compares and copies the content, in batches
 *   batch.c        compares and copies one batch
 *   need.c         the target's side of a batch
 *   stage.c        saves progress, so that an interrupted resync can continue
 *   repair.c       what the target could not write
 *   preallocate.c  allocates the space of preallocated files on the target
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
#define BATCH_NEED_ALL UINT64_MAX /* the `need` of a batch that is copied without comparing */

/* The private data of an operation that is a batch or a repair. */
struct __attribute__((may_alias)) batch {
	uint64_t need;	 /* grains the target asked for */
	uint64_t number; /* in a resync, see `begun` */
	bool tracked;	 /* path_track watches the range that was read */
	bool compares;	 /* a repair compares hashes before it copies */
	bool refused;	 /* the target had no space for a piece */
	/* Called when the batch's first read has ended. It may be NULL. */
	void (*batch_read)(struct path_op *batch);
	void (*batch_done)(struct path_op *batch);
};

/* Returns the private data of op, which lies in op->own. */
static inline struct batch *batch_of(struct path_op *op)
{
	static_assert(sizeof(struct batch) <= sizeof op->own, "it has room");
	return (struct batch *)op->own;
}

/*
 * The tree is read in pieces. The guest's changes of names and attributes are held meanwhile, so
 * the result is the tree of one moment.
 */
struct tree_read {
	struct store_walker *walker;
	struct vt_wbuf w;
	uint32_t frames;
	struct tree_frame *first, **last;
};

struct resync_file {
	struct store_inode *inode; /* kept */
	uint64_t data : 62;	   /* bytes of the file that were not compared yet */
	uint64_t touched : 1;	   /* some of the file was compared */
	uint64_t spacious : 1;	   /* it also gets its disk space when the resync ends */
};

/* The most batches in progress at a time. A target with an undo file flushes twice for so many. */
#define BATCHES_MAX 256u

/* Where a batch began. `done` is true once its range is the same on both hosts. */
struct resync_place {
	uint32_t file;
	bool done;
	uint64_t pos;
};

/* Estimates from the times of reads whether the disk has to seek. */
struct heads {
	uint32_t slow;	    /* short reads in a row */
	uint32_t long_left; /* reads that are long although a guest uses the disk */
};

enum stage_step {
	STAGE_NONE,
	STAGE_MARKS,  /* the remaining ranges, and all that was written, are made durable */
	STAGE_OFFERS, /* the new id is stored beside the old one */
	STAGE_ASKS,   /* the target flushes, and records the new id */
	STAGE_RECORDS /* the old id leaves the disk; then the old marks do */
};

struct stage {
	enum stage_step step;
	bool flushes;
	bool complete; /* all remaining ranges were marked dirty again */
	uint64_t theirs, id;
	uint64_t ticket; /* the ticket of the map's write that the stage waits for */
	uint64_t began_ns, due_ns;
};

/* The source of a running resync; path->phase says how far it is. */
struct resync_source {
	struct speed speed;
	struct tree_read tree;
	struct resync_file *files; /* regular files */
	uint32_t files_len, files_cap, at;
	/* So many files have had their times sent at the end, and are released. */
	uint32_t timed;
	uint64_t pos;
	uint32_t batches;
	uint64_t bytes;	  /* the total length of the running batches */
	uint64_t refused; /* bytes that count as done only when they are repaired */
	uint32_t reads;	  /* batches whose read is still pending */
	bool far;	  /* the last batch took long */
	struct heads heads;
	/* Where the running batches began. All that lies before the oldest of them is done. */
	struct resync_place begun[BATCHES_MAX];
	uint64_t begun_first, begun_next;
	bool waiting; /* the resync waits for a buffer */
	bool stepping;
	bool by_map; /* only what is dirty in the map is compared */
	/* What was dirty when the comparison began. If it is NULL, changes_map is used. */
	struct store_map *map;
	struct stage stage;
	bool list_ended; /* the target's dirty list is complete */
	bool list_bad;	 /* that list was invalid */
	uint64_t sum;	 /* the bytes to compare in the file at `at`, as far as they are added up */
};

struct repairs {
	/* The files that wait for the next round, and those of the running one. */
	struct store_inode *waiting, *round;
	/* The grains of their ranges that have failed. NULL means all of them. */
	struct store_map *failed;
	struct ring_timer timer;
	struct path_op *held; /* the running repair, if it waits for the resync's rate limit */
	uint32_t running;
	/* Describes what keeps the peer's copy from being complete; "" if nothing does. */
	char unread_text[PATH_UNREAD_TEXT];
};

/* The state of discard.c while the target takes over a tree. */
struct discard {
	struct removals removals; /* the removals that the source has noted */
	/* Lists the files that were set aside. It is NULL until their folder exists. */
	FILE *list;
	unsigned count;
	char folder[PATH_MAX], first[300], kept[PATH_MAX + NAME_MAX];
	struct discard_end { /* the copy that is being made in `kept` */
		bool is_open;
		int fd;
		off_t at; /* in the original */
	} end;
};

struct resync {
	struct data_path *path;

	/* the source */
	struct resync_source *source; /* NULL if no resync runs */
	bool by_map;		      /* the resync may skip what is dirty in neither map */
	/* The counters of the last resync: see struct path_progress. */
	uint64_t total_bytes, done_bytes, sent_bytes;
	uint64_t too_large_ns; /* when the tree was found to be too large; 0 if it was not */
	struct pace pace;
	struct ring_timer pace_timer;
	struct path_queue copies; /* batches waiting for a buffer */
	struct repairs repairs;

	/* the target */
	struct tree *tree;
	struct discard discard;
	struct path_op *tree_op; /* a frame of the tree that is being applied, in pieces */
	bool cutting;		 /* tree_op waits for the blocks of a file to be freed */
};

/* batch.c: makes a range of the target equal to this host's */
/*
 * Returns a new batch for a byte range of inode, or NULL if no operation is free. done is called
 * when the batch ends, and must free it.
 */
struct path_op *batch_new(struct data_path *path, struct store_inode *inode, uint64_t offset,
			  uint64_t length, void (*done)(struct path_op *batch));
/* Punches the batch's range out on the target. If it has data by now, a repair is scheduled. */
void batch_hole(struct path_op *batch);
/* Copies the grains in the batch's `need` to the target. */
void batch_copy(struct path_op *batch);
/*
 * Reads the batch into batch->buf, which must be set, sends its hashes, and copies the grains that
 * the target asks for. With BATCH_NEED_ALL it copies them all without asking.
 */
void batch_hash(struct path_op *batch);

/* need.c */
/*
 * Target: compares a FRAME_HASH with its own grains, sends FRAME_NEED for those that differ, and
 * ends op.
 */
void need_compare(struct path_op *op);

/* source.c */
/* Ends the source's resync, if one runs, and frees its state. */
void resync_stop(struct data_path *path);
/* Counts an ended batch of a repair as progress of the running resync, unless it was refused. */
void resync_repaired(struct path_op *batch);
/*
 * Records that a read of length bytes took took_ns. Several slow short reads in a row allow long
 * reads for a while.
 */
void heads_note_read(struct heads *heads, uint64_t length, uint64_t took_ns);

/* tree_source.c */
/* Reads the next part of the tree. When it is complete, starts the stream and sends the tree. */
void tree_read_step(struct data_path *path);
/* Ends the walk, frees the frames that were not sent, and resets *tree. */
void tree_read_free(struct tree_read *tree);

/* scope.c */
/*
 * Target: sends its dirty ranges as FRAME_DIRTY. Call it when the tree is complete, before
 * acknowledging FRAME_TREE_END. their_note is that frame's activity_log_note.
 */
void scope_send(struct data_path *path, uint64_t their_note);
/* Source: begins the comparison of content, after the target has taken over the tree. */
void scope_begin(struct data_path *path);
/*
 * Finds the next range [*start, *end) of inode to compare, from pos on. Returns false if there is
 * none.
 */
bool scope_next(const struct data_path *path, const struct store_inode *inode, uint64_t pos,
		uint64_t *start, uint64_t *end);
/* Adds up the bytes to compare, a part in each call, and then begins the copying. */
void scope_sum(struct data_path *path);
/*
 * Marks all that the resync has not done yet as dirty again. Returns true, or false if there were
 * too many ranges and only a part is marked.
 */
bool scope_mark_rest(struct data_path *path);

/* stage.c */
/*
 * Source: compares the target's stage_note with this host's, and marks everything dirty if the two
 * maps do not belong together.
 */
void stage_exchange(struct data_path *path, uint64_t note);
/* Begins a stage if one is due, or continues the running one. Call it while content is compared. */
void stage_step(struct data_path *path);

/* withheld.c */
/*
 * Stops withholding writes, because the target has the tree. The comparison begins when the
 * withheld writes have ended.
 */
void withheld_no_more(struct data_path *path);
/*
 * Sends inode's preallocation and times where needed, after a repair of it has ended. The repair
 * may have carried withheld writes.
 */
void withheld_repaired(struct data_path *path, struct store_inode *inode);

/* preallocate.c */
/*
 * Source, at the end of a resync: allocates all of a file's space on the target if it is fully
 * allocated here, also for zeroes and unwritten parts. Otherwise a preallocated image would be
 * sparse there, and its VM could run out of space after a takeover. A sparse file is left alone.
 */
void resync_preallocate(struct data_path *path, struct store_inode *inode);

/* repair.c */
/*
 * Marks a byte range that only one host could write as dirty, and copies it to the target until
 * that succeeds. Does nothing unless this host is the source and the file is replicated.
 */
void repair_range(struct data_path *path, struct store_inode *inode, uint64_t offset,
		  uint64_t length);
/* Continues the repair that the rate limit has held, if the limit allows it now. */
void repair_step(struct data_path *path);
/* Drops all waiting repairs. */
void repair_forget(struct data_path *path);
/* Marks the ranges that wait for a repair as dirty in the map. */
void repair_mark_dirty(struct data_path *path);
/* Returns true if the block of inode at offset may still need a repair. */
bool repair_is_due(const struct data_path *path, const struct store_inode *inode, uint64_t offset);
/*
 * Reports that a read for the peer has failed with res (path_read_failed), and schedules a repair.
 * The peer lacks the range until it can be read. In a pair, a bad sector also breaks the stream.
 */
void repair_unread(struct data_path *path, struct store_inode *inode, uint64_t offset,
		   uint64_t length, int res);

/* ---- discard.c ---- */

/* Source: sends the list of removals, before the tree. Returns 0 or a negative errno. */
int discard_send_removals(struct data_path *path);
/* Target: decodes and keeps the list of removals in op's frame. Returns 0 or a negative errno. */
int discard_take_removals(struct path_op *op);
/*
 * Removes `name` from parent. Its data is deleted if the source has noted the removal, and set
 * aside otherwise. name_stays says that the source has another file of that name. Returns 0 or a
 * negative errno.
 */
int discard_name(struct data_path *path, struct store_inode *parent, const char *name,
		 bool name_stays);
/*
 * Returns true if the tree entry e would cut much data off the existing file `have`, although the
 * source has not noted its removal or replacement.
 */
bool discard_would_cut(const struct data_path *path, struct store_inode *parent,
		       const struct metaop_entry *e, const struct stat *have);
/* Returns true if the file has data beyond `size`, and the source has not noted that it was cut. */
bool discard_must_keep_end(const struct data_path *path, struct store_inode *inode, uint64_t size);
/*
 * Sets a piece of that data aside. Returns 1 if it must be called again, 0 when the file may be
 * cut, or a negative errno.
 */
int discard_keep_end(struct data_path *path, struct store_inode *inode, uint64_t size);
/* Reports what was set aside, and forgets the list. */
void discard_end(struct data_path *path);

/* ---- renamed.c ---- */

/*
 * Source: sends the list of missed renames, if any, before the tree. Returns 0 or a negative errno.
 */
int renamed_send(struct data_path *path);
/*
 * Target: repeats the renames in op's frame until the time until_ns. Returns 0 when the list has
 * ended, or 1 if it must be called again.
 */
int renamed_repeat(struct path_op *op, uint64_t until_ns);

#endif
