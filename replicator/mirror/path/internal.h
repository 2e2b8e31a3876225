/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The pipeline's own state, for the files at the top of path/ only. */
#ifndef VMTWIN_MIRROR_PATH_INTERNAL_H
#define VMTWIN_MIRROR_PATH_INTERNAL_H

#include "mirror/path/lag.h"
#include "mirror/path/lag_ring.h"
#include "mirror/path/pipeline.h"
#include "protocol/system/thread.h"

#define PATH_RANGES_MAX PATH_OPS_MAX /* operations in the conflict table */
#define LOCAL_TRIES 16 /* times one request may be continued after a short or broken step */
/* Source: writes answered because the peer has them in memory, and not written there yet. They keep
 * their buffers, of which guests need the rest. */
#define PATH_EARLY_MAX 128
#define PATH_EARLY_BYTES (16u << 20)
/* With less free space, no write is acknowledged early: it may fail on both hosts alike. */
#define PATH_ROOM (1ull << 30)

struct lag {
	enum vt_mode mode;
	size_t max_bytes;
	uint64_t max_ns;
	uint64_t until_ns; /* path_trust_ahead */
	uint64_t stream;   /* path->gen of the one in which the guest is told ahead; 0: none */
	bool full;	   /* somebody waits although it is done here */
	struct lag_ring ring;
};

TAILQ_HEAD(disk_queue, path_op);

struct pipeline {
	struct data_path *path;

	/* op.c */
	struct path_op *free_ops;
	void **slabs;
	uint32_t slab_count, op_count, ops_used;

	/* pipeline.c */
	struct range_table ranges;
	struct path_op *newest_op;
	/* They overlap no earlier operation: the guest's, which hold.c may hold; the others. */
	struct path_queue held, ready;
	bool pumping;
	bool hands_back; /* path_hand_back */
	uint32_t early;	 /* operations that are GUEST_ANSWERED_EARLY */
	uint64_t early_bytes;
	void (*drain_done)(void *ctx);
	void *drain_ctx;
	struct lag lag;
	uint64_t space_due; /* sum of those of the running operations */

	/* flush.c, flush_store.c */
	struct path_queue held_flushes;		/* the core's, waiting for what is owed */
	struct path_op *whole_now, *whole_next; /* flushes of the whole store: under way; to come */
	struct vr_thread whole_thread;
	struct path_op core_flush; /* for path_flush: it must not fail for lack of memory */
	bool core_flushes;
	uint64_t short_ns; /* a flush had to wait for memory or descriptors: logged then */

	/* disk.c */
	uint32_t asides;      /* see path_aside_begins */
	uint64_t aside_ns;    /* when the last of them ended, or the first began */
	uint32_t longs;	      /* flushes and holes of the peer that are under way */
	uint64_t long_ns;     /* as aside_ns */
	uint64_t answered_ns; /* when the disk answered a question last */
	uint64_t room_ns;     /* the disk is asked for its free space again then */
	bool room;
	uint64_t unread_log_ns;	   /* runs ahead of the clock with each failed read that is told */
	struct disk_queue at_disk; /* reads, writes and flushes, by age */
	uint64_t counted_ns;	   /* disk_busy_ns is counted up to then */
	uint64_t lively_ns;	   /* when a request ended last */
	struct path_queue probing; /* see path_awaits_disk */

	/* events.c */
	struct vr_timer defer_timer;
	uint32_t deferred;
	char broken_text[256], disk_text[512];
	void (*on_lacks)(void *ctx);
	void *lacks_ctx;
};

/* The guest has had its answer, or an error. */
static inline bool path_is_answered(const struct path_op *op)
{
	return op->life.guest != GUEST_NONE && op->life.guest != GUEST_WAITING;
}

/* op.c: makes op a new one. It need not come from the free list. */
struct path_op *path_op_init(struct data_path *path, struct path_op *op);

/* disk.c: around each request to the disk. path_disk_gets also attaches op to the entry. */
void path_disk_gets(struct path_op *op, struct io_uring_sqe *sqe);
void path_disk_did(struct path_op *op);

/* events.c */
void path_report_deferred(struct vr_timer *defer_timer);

/* hold.c, about an operation of the guest */
bool hold_may_start(const struct path_op *op);
bool hold_hands_back(const struct path_op *op);
/* It is done here and not answered. False: it is held; else *how it is answered now. */
bool hold_may_answer(struct path_op *op, enum write_transition *how);
/* It is done here and answered. False: it is kept for the peer. */
bool hold_may_end(struct path_op *op);

/* lag.c. Done here. True: the guest may be answered now; what the stream still needs is kept in the
 * ring, and the request's buffer is given back. */
bool lag_keeps(struct path_op *op);
bool lag_is_on(const struct data_path *path);
void lag_ends(struct path_op *op);

/* flush_store.c: makes the whole store durable, aside from this thread, and calls op->rw_done. */
void path_flush_store(struct path_op *op);

#endif
