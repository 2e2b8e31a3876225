/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The source of a resync, shared by its files only: resync_tree.c reads and sends the tree of
 * names, resync_named.c decides which content is looked at, resync_source.c compares and copies it.
 */
#ifndef VMTWIN_PATH_RESYNC_INTERNAL_H
#define VMTWIN_PATH_RESYNC_INTERNAL_H

#include "path/pipeline.h"
#include "path/resync/progress.h"
#include "path/changes/stage.h"

enum vd_phase {
	VD_PHASE_TREE,
	VD_PHASE_NAMED, /* the target takes the tree over, and perhaps says what its map names */
	VD_PHASE_SUM,	/* how much is to be compared */
	VD_PHASE_COPY,
	VD_PHASE_FLUSH
};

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

struct vd_sync {
	struct vd_speed speed;
	enum vd_phase phase;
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
	bool taken;	    /* the target has the tree */
	bool by_map;	    /* only what the map names is compared */
	struct vs_map *map; /* what it named when the comparison began; NULL: see path->changes */
	struct vd_stage stage;
	bool named_ended; /* the target has said all */
	bool named_bad;	  /* or something that can't be */
	uint64_t sum;	  /* of the file at `at` */
	/* The id of the first file that is not in the tree. */
	uint64_t first_new;
};

/* resync_source.c */
void vd_note_read(struct vd_heads *heads, uint64_t length, uint64_t took_ns);

/* resync_tree.c */
void vd_tree_read_step(struct vd_path *path);
void vd_tree_read_free(struct vd_tree_read *tree);
/* A frame that carries nothing but its payload. */
int vd_emit_plain(struct vd_path *path, uint8_t frame, uint64_t offset, const void *payload,
		  size_t len, void (*acked)(struct vd_op *op));

/* resync_named.c */
/* The target has taken over the tree: now contents. */
void vd_named_end(struct vd_path *path);
/* What is to be compared of a file from pos on. False: nothing. */
bool vd_named_next(const struct vd_path *path, const struct vs_inode *inode, uint64_t pos,
		   uint64_t *start, uint64_t *end);
/* Adds up what is to be compared, in pieces; then the copying begins. */
void vd_named_sum(struct vd_path *path);
/* Names again what is not done yet. False: it is too much, and only a part is named. */
bool vd_named_rest(struct vd_path *path);

#endif
