/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The older copy of a host that is resynchronised (store/older.h): kept before the first overwrite,
 * deleted when nothing leads back to it, and put back when the operator forces this host. What
 * takes long is done by a process of its own.
 */
#ifndef VMTWIN_MIRROR_WORKER_UNDO_H
#define VMTWIN_MIRROR_WORKER_UNDO_H

#include <sys/types.h>

#include "protocol/core/core.h"
#include "mirror/store/older.h"
#include "protocol/system/ring.h"

struct worker;

struct wk_undo {
	bool can;	/* the files' blocks can be shared */
	bool use_links; /* all the same: sharing has failed, and links have not */
	bool there;	/* the store has one; whether it counts: wk_undo_usable */
	bool rest;	/* something else may have to be deleted */
	bool foreign;	/* what is there is not understood, so it is left alone */
	struct vs_older older;

	/* The source's GO. The core gets it when the older copy is kept, or when there will be
	 * none. */
	bool go_waits;
	struct vc_event go;
	uint64_t again_ns; /* undo = required: the next try */
	uint64_t tidy_ns;  /* not before: it failed */
	char why[160];	   /* there is none in this resync; "": nothing to say */

	bool busy; /* the copy is being made, or something deleted */
	pid_t pid; /* the process that does it; 0: not started yet */
	enum { WK_KEEPS, WK_DELETES, WK_RESTORES } job;
	uint64_t begun_ns; /* busy since then */
	uint64_t era_id;   /* the newest one then */
	bool returns;	   /* VC_A_UNDO_BACK */
	bool back;	   /* main has to exchange the directories */
	struct vr_timer timer;
};

/* When the metadata was read, before the store is opened. damaged: it may be an older record. */
void wk_undo_start(struct worker *w, bool damaged);
/* True: this message of the source waits until the older copy is kept. */
bool wk_undo_holds(struct worker *w, const struct vc_event *e);
/* There is an older copy, and it is the better one. */
bool wk_undo_usable(const struct worker *w);
/* Before the operator is told what force would lose: a damaged one may have been moved away. */
void wk_undo_look(struct worker *w);
/* What the core is asked for if the operator forces this host. */
enum vc_event_type wk_undo_request(struct worker *w);
/* VC_A_TARGET_START: from here on data is overwritten. */
void wk_undo_target(struct worker *w);
/* VC_A_UNDO_BACK: done when main has called wk_undo_exchange. */
void wk_undo_back(struct worker *w);
/* Called when the ring has stopped. True: it was for this, and the worker goes on. */
bool wk_undo_exchange(struct worker *w);
/* With an older copy, the sentences of explain are others: what changes this host's state, and what
 * force would lose. */
void wk_undo_tell(const struct worker *w, char *changes, char *loses, size_t cap);
/* Why this host has no older copy in this resync, or waits with it; "": nothing to say. */
const char *wk_undo_why(const struct worker *w);

/* undo_job.c: the process's main, with the words behind the option. Returns its exit code. */
enum { WK_JOB_DONE, WK_JOB_FAILED, WK_JOB_NO_SPACE, WK_JOB_DAMAGED };
#define WK_JOB_OPTION "--older-copy"
#define WK_JOB_KEEP_S 60 /* for sharing blocks, and again for making links */
int wk_undo_job(int argc, char **argv);

#endif
