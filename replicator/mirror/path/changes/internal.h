/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The private state of changes/. open.c loads the previous map, dirty_map.c keeps the map and its
 * file, and mark_dirty.c decides what an operation marks dirty, and when.
 */
#ifndef VMTWIN_MIRROR_PATH_CHANGES_INTERNAL_H
#define VMTWIN_MIRROR_PATH_CHANGES_INTERNAL_H

#include "protocol/core/stage.h"
#include "mirror/path/changes/marks.h"
#include "mirror/path/changes/written.h"

#define CHANGES_PIECE 65536u
#define RECENT_REMOVALS 256

struct noted_removal {
	uint64_t entry;
	off_t offset;  /* in the file */
	ino_t renamed; /* the file that has left the name for another one; or 0 */
};

/* The state of a resync's stages. It lives as long as the map of changes. */
struct stages {
	/*
	 * For how many more stages this host counts as crashed (struct core_stage_note): one after
	 * a crash, two after it had no memory to mark something dirty.
	 */
	unsigned forgets;
	bool receives; /* this host is the target */
	/*
	 * What the target has received since the last stage [0], and in the stage before [1]. In
	 * memory only; NULL if nothing.
	 */
	struct store_map *received[2];
};

struct changes {
	struct data_path *path;
	char meta_dir[4096];
	int dir; /* a descriptor of meta_dir */
	uint64_t place;
	uint32_t records; /* the number of records that a new map gets */
	struct activity_log *activity_log;
	struct written written;
	uint64_t base;	       /* the metadata's map_base, or what it is about to become */
	struct store_map *map; /* what the peer may lack; NULL if that is not known */
	int fd;		       /* the map's file; -1 if there is no valid one */
	bool is_new;	       /* the file has no name yet */
	/* If the map was made from the activity log: what was marked since. Else NULL. */
	struct store_map *since_crash;
	uint32_t turn;
	struct stages stages;
	struct noted_removal recent_removals[RECENT_REMOVALS]; /* a cache of their file */

	/* One round of writing: the pieces, a flush, and for a new file its name. */
	struct ring_op io;
	bool writing, again;	/* again: another round was requested during this one. */
	struct store_map *left; /* a map that was given up while it was being written */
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
/* Frees path->changes and leaves its files as they are. It is the last step of changes_close. */
void changes_free(struct data_path *path);
/* Starts a write of the map, and restarts op when the round has ended. */
void changes_wait(struct path_op *op);
/* Returns the map's generation number, for path_op.marked, or 0 if there is no map. */
uint32_t changes_turn(const struct data_path *path);
/* Returns the activity log, or NULL if none can be kept here. */
struct activity_log *changes_activity_log(const struct data_path *path);

/* mark_dirty.c */
/* Marks all operations in flight as dirty for the activity log's next file. */
void changes_touch_all(struct data_path *path);
/* Marks all started operations of the guest as dirty in the map. */
void changes_running(struct data_path *path);

/* stage.c */
/* Notes in the map, which has a new base, that a resync is running, and this host's role in it. */
void stages_begin(struct data_path *path, bool source);
/* Marks all that a target has received as dirty in its map. Call it at a clean shutdown. */
void stages_close(struct data_path *path);
/* Frees the maps of what was received, and resets *stages. */
void stages_free(struct stages *stages);
/* Target: records that [start, end) of the file is about to change. file 0 means all files. */
void stage_receives(struct data_path *path, uint64_t file, uint64_t start, uint64_t end);

#endif
