/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The activity log of the data path (store/activity.h; the rules are in docs/internals/RESYNC.md,
 * "The activity log"). While the two hosts are a pair, each of them marks dirty on its disk what it
 * is about to change. activity_log.c has the file and who waits for it, checkpoint.c lets it begin
 * anew, activity_exchange.c uses it in a resync. For the files of changes/ only.
 */
#ifndef VMTWIN_MIRROR_PATH_CHANGES_ACTIVITY_LOG_H
#define VMTWIN_MIRROR_PATH_CHANGES_ACTIVITY_LOG_H

#include "mirror/path/pipeline.h"
#include "mirror/store/activity.h"

/* What this host knows of the last checkpoint. */
struct checkpoint {
	bool unfinished;       /* perhaps only one of the hosts has its new activity log */
	bool in_vain;	       /* the last one has not made it shorter for long */
	uint64_t gen;	       /* of the stream that it belongs to */
	uint64_t began_ns;     /* the last one */
	struct path_op *asked; /* target: answered when the new activity log is on the disk */
};

struct activity_log {
	struct data_path *path;
	const char *meta_dir; /* the owner's, as the next one */
	int dir;
	uint64_t place;
	struct vs_activity *regions;
	int fd;	    /* of the file; -1: there is none */
	bool open;  /* it covers all that this host has changed since the checkpoint */
	bool marks; /* the two are a pair: nothing may be changed unmarked */

	/* A round: bytes, and for a new file its name and the directory. */
	struct vr_op io;
	size_t len;
	int error;
	bool writing, flushing; /* flushing: before the first activity log of an era */
	int new_fd;		/* -1: it goes to fd */
	struct {
		uint64_t base, id; /* id 0: no new file is wanted */
	} next;

	struct path_queue waiting;
	bool due; /* a new file's creation is answered when it is marked dirty */
	void (*begun)(
	    void *ctx); /* the first activity log of an era is on the disk, or there is none */
	void *begun_ctx;
	struct checkpoint checkpoint;
};

/* ---- activity_log.c ---- */

/* Reads the file, if there is one that counts since map_base. NULL: no memory. */
struct activity_log *activity_log_open(const char *meta_dir, int dir, uint64_t place,
				       uint64_t map_base);
void activity_log_close(struct activity_log *l); /* nothing is under way */
/*
 * A pair era begins, and nothing is changed unmarked from now on. done(ctx) is called, perhaps
 * before this returns, when all from before is durable and the new activity log is on the disk:
 * then the metadata may have the new map_base.
 */
void activity_log_begin(struct data_path *path, uint64_t map_base, void (*done)(void *ctx),
			void *ctx);
/* The pair ends. The activity log stays as it is, for the next resync. */
void activity_log_rest(struct data_path *path);
/* It counts for nothing any more. */
void activity_log_forget(struct data_path *path);

/* True: it is marked dirty on the disk. Else op starts again, or is looked at again, when it is. */
bool activity_log_touch(struct data_path *path, uint64_t ino, uint64_t start, uint64_t end);
void activity_log_wait(struct path_op *op);
/* Makes what was touched durable, by one write with RWF_DSYNC. Then those that wait go on. */
void activity_log_write(struct activity_log *l);
/* There is no activity log any more; res, or why: what the reason is. */
void activity_log_give_up(struct activity_log *l, int res, const char *why);

/* ---- checkpoint.c ---- */

/* The new file is on the disk, or there is no activity log any more. */
void checkpoint_stored(struct activity_log *l, bool good);

#endif
