/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The state of changes/, for its own files only. open.c finds the map of before, dirty_map.c has it
 * and its file, mark_dirty.c says what an operation marks dirty, and when.
 */
#ifndef VMTWIN_MIRROR_PATH_CHANGES_INTERNAL_H
#define VMTWIN_MIRROR_PATH_CHANGES_INTERNAL_H

#include "protocol/core/stage.h"
#include "mirror/path/changes/marks.h"

#define CHANGES_PIECE 65536u
#define RECENT_REMOVALS 256

struct noted_removal {
	uint64_t entry;
	off_t offset;  /* in the file */
	ino_t renamed; /* the file that has left the name for another one; or 0 */
};

/* Beside the map of changes, and as long as it. */
struct stages {
	/* For so many more stages it counts as crashed (struct vc_stage_note): one after a crash,
	 * two after it had no memory to mark something dirty. */
	unsigned forgets;
	bool receives; /* this host is the target */
	/* What it was sent since the last stage, and before that since the one before. In memory
	 * only. NULL: nothing. */
	struct vs_map *received[2];
};

struct changes {
	struct data_path *path;
	char meta_dir[4096];
	int dir; /* the same, open */
	uint64_t place;
	uint32_t records; /* of a new map */
	struct activity_log *activity_log;
	struct vs_map *map; /* what the peer may lack; NULL: that is not known */
	int fd;		    /* the map's file; -1: none that counts */
	bool is_new;	    /* it has no name yet */
	/* If the map was made from the activity log: what was marked since. Else NULL. */
	struct vs_map *since_crash;
	uint32_t turn;
	struct stages stages;
	struct noted_removal recent_removals[RECENT_REMOVALS]; /* a cache of their file */

	/* A round: pieces, a flush, and for a new file its name. */
	struct vr_op io;
	bool writing, again; /* asked for while one is under way */
	struct vs_map *left; /* given up while it was being written */
	int left_fd;
	int error;
	size_t len;
	uint8_t bytes[CHANGES_PIECE];

	struct path_queue waiting;
	void (*done)(void *ctx);
	void *done_ctx;
	uint64_t done_ticket;
};

/* dirty_map.c */
/* The last step of changes_close: the files stay as they are. */
void changes_free(struct data_path *path);
void changes_wait(struct path_op *op);
/* Which map it is, counted; 0: none. */
uint32_t changes_turn(const struct data_path *path);
/* NULL: none can be kept here. */
struct activity_log *changes_activity_log(const struct data_path *path);

/* mark_dirty.c: all operations that are under way, in the activity log's next file; in the map. */
void changes_touch_all(struct data_path *path);
void changes_running(struct data_path *path);

/* stage.c */
/* The map has a new base: its file says from now on that a resync runs. */
void stages_begin(struct data_path *path, bool source);
/* The worker ends in order: all that the target has received becomes dirty in its map. */
void stages_close(struct data_path *path);
void stages_free(struct stages *stages);
/* Target: this is about to be changed. file 0: every one. */
void stage_receives(struct data_path *path, uint64_t file, uint64_t start, uint64_t end);

#endif
