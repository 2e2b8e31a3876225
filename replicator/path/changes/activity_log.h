/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The activity log of the data path (store/log.h; the rules are in docs/RESYNC.md, "The activity
 * log"). While the two hosts are a pair, each of them names on its disk what it is about to change.
 * activity_log.c has the file and who waits for it, checkpoint.c lets it begin anew,
 * activity_exchange.c uses it in a resync. For the files of changes/ only.
 */
#ifndef VMTWIN_PATH_CHANGES_ACTIVITY_LOG_H
#define VMTWIN_PATH_CHANGES_ACTIVITY_LOG_H

#include "path/pipeline.h"
#include "store/log.h"

/* What this host knows of the last checkpoint. */
struct vd_checkpoint {
	bool unfinished;     /* perhaps only one of the hosts has its new log */
	bool in_vain;	     /* the last one has not made the log shorter for long */
	uint64_t gen;	     /* of the stream that it belongs to */
	uint64_t began_ns;   /* the last one */
	struct vd_op *asked; /* target: answered when the new log is on the disk */
};

struct vd_log {
	struct vd_path *path;
	const char *meta_dir; /* the owner's, as the next one */
	int dir;
	uint64_t place;
	struct vs_log *log;
	int fd;	    /* of the file; -1: there is none */
	bool open;  /* it names all that this host has changed since the checkpoint */
	bool names; /* the two are a pair: nothing may be changed unnamed */

	/* A round: bytes, and for a new file its name and the directory. */
	struct vr_op io;
	size_t len;
	int error;
	bool writing, flushing; /* flushing: before the first log of an era */
	int new_fd;		/* -1: it goes to fd */
	struct {
		uint64_t base, id; /* id 0: no new file is wanted */
	} next;

	struct vd_queue waiting;
	bool due;		  /* a new file's creation is answered when it is named */
	void (*begun)(void *ctx); /* the first log of an era is on the disk, or there is none */
	void *begun_ctx;
	struct vd_checkpoint checkpoint;
};

/* ---- activity_log.c ---- */

/* Reads the file, if there is one that counts since map_base. NULL: no memory. */
struct vd_log *vd_log_open(const char *meta_dir, int dir, uint64_t place, uint64_t map_base);
void vd_log_close(struct vd_log *log); /* nothing is under way */
/*
 * A pair era begins, and nothing is changed unnamed from now on. done(ctx) is called, perhaps
 * before this returns, when all from before is durable and the new log is on the disk: then the
 * metadata may have the new map_base.
 */
void vd_log_begin(struct vd_path *path, uint64_t map_base, void (*done)(void *ctx), void *ctx);
/* The pair ends. The log stays as it is, for the next resync. */
void vd_log_rest(struct vd_path *path);
/* It counts for nothing any more. */
void vd_log_forget(struct vd_path *path);

/* True: the disk names it. Else op starts again, or is looked at again, when it does. */
bool vd_log_touch(struct vd_path *path, uint64_t ino, uint64_t start, uint64_t end);
void vd_log_wait(struct vd_op *op);
/* Makes what was touched durable, by one write with RWF_DSYNC. Then those that wait go on. */
void vd_log_write(struct vd_log *log);
/* There is no log any more; res, or why: what the reason is. */
void vd_log_give_up(struct vd_log *log, int res, const char *why);

/* ---- checkpoint.c ---- */

/* The new file is on the disk, or there is no log any more. */
void vd_checkpoint_stored(struct vd_log *log, bool good);

#endif
