/* SPDX-License-Identifier: GPL-2.0-or-later */
/* changes_open.c finds the map of before, changes.c has it and its file, changes_name.c says what
 * an operation names, and when. */
#ifndef VMTWIN_PATH_CHANGES_INTERNAL_H
#define VMTWIN_PATH_CHANGES_INTERNAL_H

#include "path/changes/changes.h"
#include "path/pipeline.h"
#include "path/changes/stage.h"

#define VD_CHANGES_PIECE 65536u

struct vd_changes {
	struct vd_path *path;
	char meta_dir[4096];
	int dir; /* the same, open */
	uint64_t place;
	uint32_t records; /* of a new map */
	struct vd_log *log;
	struct vs_map *first;
	int fd;	     /* the map's file; -1: none that counts */
	bool is_new; /* it has no name yet */
	uint32_t turn;
	struct vd_stages stages;

	/* A round: pieces, a flush, and for a new file its name. */
	struct vr_op io;
	bool writing, again; /* asked for while one is under way */
	struct vs_map *left; /* given up while it was being written */
	int left_fd;
	int error;
	size_t len;
	uint8_t bytes[VD_CHANGES_PIECE];

	struct vd_queue waiting;
	void (*done)(void *ctx);
	void *done_ctx;
	uint64_t done_ticket;
};

/* changes_open.c */
void vd_changes_attach(struct vd_path *path, struct vd_changes *c);

/* changes.c */
/* The last of it: nothing is under way any more. whole: what was written is durable, and the disk
 * is well. */
void vd_changes_close(struct vd_path *path, bool whole);
/* Its last step: the files stay as they are. */
void vd_changes_free(struct vd_path *path);
/* Writes what has changed of the map. Then the operations that wait go on. */
void vd_changes_write(struct vd_path *path);
void vd_changes_wait(struct vd_op *op);
/* The round with this ticket has ended, or there is no map any more. */
bool vd_changes_stored(const struct vd_path *path, uint64_t ticket);
bool vd_changes_writing(const struct vd_path *path);
/* Which map it is, counted; 0: none. */
uint32_t vd_changes_turn(const struct vd_path *path);

/* NULL: none can be kept here. */
struct vd_log *vd_changes_log(const struct vd_path *path);

/* A stage begins: vs_map_mark, and what is under way or waits for a repair is named again. */
void vd_changes_mark(struct vd_path *path);

/* changes_name.c: hooks of the pipeline */
/* False: op starts later, when what it changes is named on the disk. */
bool vd_changes_before(struct vd_op *op);
/* Target: the same, and after a change of names. False: op starts again later. */
bool vd_changes_apply(struct vd_op *op);
bool vd_changes_applied(struct vd_op *op);
/* The activity log's next file names all that is under way too. */
void vd_changes_touch_all(struct vd_path *path);
/* Its local part is done: only now it is known which file it has made. */
void vd_changes_made(struct vd_op *op);
/* It must not be answered yet. */
bool vd_changes_due(const struct vd_op *op);
/* It ends: what may not have succeeded on both hosts is named. */
void vd_changes_end(struct vd_op *op);
/* The other host has something else there, for whatever reason. */
void vd_changes_differ(struct vd_path *path, const struct vs_inode *inode, uint64_t offset,
		       uint64_t length);
/* Names all operations that are under way. */
void vd_changes_running(struct vd_path *path);

#endif
