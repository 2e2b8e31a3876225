/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The activity log of the data path (store/activity.h; the rules are in docs/internals/RESYNC.md,
 * "The activity log"). While the two hosts are a pair, each of them marks dirty on its disk what it
 * is about to change. activity_log.c writes the file and queues waiters, checkpoint.c restarts
 * the log, activity_exchange.c uses it in a resync. For the files of changes/ only.
 */
#ifndef VMTWIN_MIRROR_PATH_CHANGES_ACTIVITY_LOG_H
#define VMTWIN_MIRROR_PATH_CHANGES_ACTIVITY_LOG_H

#include "mirror/path/pipeline.h"
#include "mirror/store/activity.h"

/* What this host knows of the last checkpoint. */
struct checkpoint {
	bool unfinished; /* perhaps only one of the hosts has its new activity log */
	/* The last checkpoint did not shorten the log for long. */
	bool in_vain;
	uint64_t gen;	       /* the stream that the checkpoint belongs to */
	uint64_t began_ns;     /* when the last checkpoint began */
	struct path_op *asked; /* target: answered when the new activity log is on the disk */
};

struct activity_log {
	struct data_path *path;
	const char *meta_dir; /* Borrowed from struct changes, as is dir. */
	int dir;
	uint64_t place;
	struct store_activity *regions;
	int fd;	    /* the log's file; -1 if there is none */
	bool open;  /* the log covers all that this host has changed since the checkpoint */
	bool marks; /* the two are a pair: nothing may be changed unmarked */

	/* One round of writing: the bytes, and for a new file its name and a directory flush. */
	struct ring_op io;
	size_t len;
	int error;
	bool writing, flushing; /* flushing: before the first activity log of an era */
	int new_fd; /* the new file that is being written; -1 if the round writes to fd */
	struct {
		uint64_t base, id; /* id 0: no new file is wanted */
	} next;

	struct path_queue waiting;
	bool due; /* a new file's creation is answered when it is marked dirty */
	/* Called when the first activity log of an era is on the disk, or none can be kept. */
	void (*begun)(void *ctx);
	void *begun_ctx;
	struct checkpoint checkpoint;
};

/* ---- activity_log.c ---- */

/*
 * Creates the in-memory log and loads its file, which counts only if it is valid for map_base.
 * meta_dir and its descriptor dir are borrowed. Returns the log, or NULL if memory is short.
 */
struct activity_log *activity_log_open(const char *meta_dir, int dir, uint64_t place,
				       uint64_t map_base);
/* Closes the file and frees l, which may be NULL. No write of the log may be in progress. */
void activity_log_close(struct activity_log *l);
/*
 * Starts a new activity log for a pair era; from now on every change is marked first. Calls
 * done(ctx), possibly before returning, when all earlier writes are durable and the new log is on
 * the disk, or when none can be kept. Only then may the metadata get the new map_base.
 */
void activity_log_begin(struct data_path *path, uint64_t map_base, void (*done)(void *ctx),
			void *ctx);
/* Stops marking because the pair has ended. The log is kept for the next resync. */
void activity_log_rest(struct data_path *path);
/* Stops marking and treats the log as invalid from now on. Its file is not removed. */
void activity_log_forget(struct data_path *path);

/*
 * Marks [start, end) of the file ino as dirty. Returns true if the change may proceed: the mark is
 * already on the disk, or none is needed. Returns false if the log must be written first.
 */
bool activity_log_touch(struct data_path *path, uint64_t ino, uint64_t start, uint64_t end);
/* Starts a write of the log, and restarts op when that has ended. */
void activity_log_wait(struct path_op *op);
/*
 * Starts making the new marks durable, with one RWF_DSYNC write; the waiting operations continue
 * afterwards. Does nothing if a write is in progress or there is nothing to write.
 */
void activity_log_write(struct activity_log *l);
/*
 * Stops keeping an activity log, removes its file, and logs why, with res if that is a negative
 * errno. If the file cannot be removed, the disk counts as failed and the policy becomes FAILED.
 */
void activity_log_give_up(struct activity_log *l, int res, const char *why);

/* ---- checkpoint.c ---- */

/*
 * Completes a checkpoint on this host. good is true if the new log is on the disk, and false if the
 * log was given up. A target answers the source's request with 0 or -ESTALE.
 */
void checkpoint_stored(struct activity_log *l, bool good);

#endif
