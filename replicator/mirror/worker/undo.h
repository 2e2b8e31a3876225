/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Manages the older copy on the target of a resync (store/older.h). It is made before the first
 * overwrite, deleted when the host can no longer return to it, and restored when the operator
 * forces this host. A separate process does the slow steps.
 */
#ifndef VMTWIN_MIRROR_WORKER_UNDO_H
#define VMTWIN_MIRROR_WORKER_UNDO_H

#include <sys/types.h>

#include "protocol/core/core.h"
#include "mirror/store/older.h"
#include "protocol/system/ring.h"

struct worker;

struct worker_undo {
	bool can;	/* the files' blocks can be shared */
	bool use_links; /* use hard links anyway: sharing has failed, and links have not */
	bool there;	/* the store has an older copy; see also worker_undo_usable */
	bool rest;	/* there may be leftovers to delete */
	bool foreign;	/* what is there is not understood, so it is left alone */
	struct store_older older;

	/* The source's GO. The core gets it when the older copy is kept, or when there will be
	 * none. */
	bool go_waits;
	struct core_event go;
	uint64_t again_ns;   /* undo = required: the next try */
	uint64_t cleanup_ns; /* the earliest time to try deleting again */
	char why[160];	     /* why this resync has no older copy, or "" */

	bool busy; /* the copy is being made, or something deleted */
	pid_t pid; /* the process that does it; 0: not started yet */
	enum { WORKER_KEEPS, WORKER_DELETES, WORKER_RESTORES } job;
	uint64_t begun_ns; /* busy since then */
	uint64_t era_id;   /* the newest era at that time */
	bool returns;	   /* a restore is due for CORE_ACTION_UNDO_BACK */
	bool back;	   /* main has to exchange the directories */
	struct ring_timer timer;
};

/*
 * Finds the store's older copy, and reverts an exchange that was not recorded. Call it after
 * reading the metadata and before opening the store. damaged means that the metadata may be an
 * older record. Ends the process if a needed copy cannot be read.
 */
void worker_undo_start(struct worker *w, bool damaged);
/*
 * Checks a message from the peer. Returns true if it is a GO that is held back until the older copy
 * is made, and passed to the core later. Otherwise the caller passes it on.
 */
bool worker_undo_intercept_go(struct worker *w, const struct core_event *e);
/* Returns true if this host's data is incomplete and it has an older copy to return to. */
bool worker_undo_usable(const struct worker *w);
/*
 * Checks that the older copy still exists, since a damaged one may have been moved away. Call it
 * before reporting what force would lose.
 */
void worker_undo_refresh(struct worker *w);
/*
 * Returns the core's event for the operator's force: CORE_EVENT_UNDO if there is a usable older
 * copy and the force would be accepted, else CORE_EVENT_FORCE.
 */
enum core_event_type worker_undo_request(struct worker *w);
/*
 * Starts saving overwritten data if the older copy consists of links, or stops that if there is no
 * usable copy. Call it at CORE_ACTION_TARGET_START, from which on data is overwritten.
 */
void worker_undo_target(struct worker *w);
/*
 * Begins the return to the older copy (CORE_ACTION_UNDO_BACK). The action is done when main has
 * called worker_undo_exchange.
 */
void worker_undo_back(struct worker *w);
/*
 * Exchanges `data` and the older copy and reopens the data path, if the ring was stopped for that.
 * Returns true if so: the caller then runs the ring again.
 */
bool worker_undo_exchange(struct worker *w);
/*
 * Overwrites two sentences of `explain` if there is a usable older copy: what changes this host's
 * state, and what force would lose. Each buffer has cap bytes.
 */
void worker_undo_describe(const struct worker *w, char *changes, char *loses, size_t cap);
/* Returns why this resync has no older copy or waits for one, or "". The text belongs to w. */
const char *worker_undo_why(const struct worker *w);

/* The exit codes of the helper process (undo_job.c). */
enum { WORKER_JOB_DONE, WORKER_JOB_FAILED, WORKER_JOB_NO_SPACE, WORKER_JOB_DAMAGED };
#define WORKER_JOB_OPTION "--older-copy"
#define WORKER_JOB_KEEP_S 60 /* for sharing blocks, and again for making links */
/*
 * Runs the helper process. argv holds the words after WORKER_JOB_OPTION: the worker's pid, the
 * unit, the job, the store and, to make a copy, the era. Returns the exit code.
 */
int worker_undo_job(int argc, char **argv);

#endif
