/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The private state of the pipeline, for the files at the top of path/ only. */
#ifndef VMTWIN_MIRROR_PATH_INTERNAL_H
#define VMTWIN_MIRROR_PATH_INTERNAL_H

#include "mirror/path/lag.h"
#include "mirror/path/lag_ring.h"
#include "mirror/path/pipeline.h"
#include "protocol/system/thread.h"

#define PATH_RANGES_MAX PATH_OPS_MAX /* operations in the conflict table */
/* How often one request may be continued after a short or interrupted step. */
#define LOCAL_TRIES 16
/*
 * Limits, on the source, for writes that are acknowledged because the peer has them in memory, but
 * are not written there yet. They keep their buffers, and guests need the remaining ones.
 */
#define PATH_EARLY_MAX 128
#define PATH_EARLY_BYTES (16u << 20)
/* With less free space, no write is acknowledged early: it may fail on both hosts alike. */
#define PATH_ROOM (1ull << 30)

struct lag {
	enum vt_mode mode;
	size_t max_bytes;
	uint64_t max_ns;
	uint64_t until_ns; /* the deadline that path_trust_ahead has set */
	/* path->gen of the stream that may lag; 0 if none may. */
	uint64_t stream;
	/* An operation that is done locally waits because the lag is at its limit. */
	bool full;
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
	/*
	 * Operations that overlap no earlier one. `held` has the guest's, which hold.c may hold;
	 * `ready` has all others.
	 */
	struct path_queue held, ready;
	bool pumping;
	bool hands_back; /* true after path_hand_back, while the policy is FROZEN */
	uint32_t early;	 /* operations that are GUEST_ANSWERED_EARLY */
	uint64_t early_bytes;
	void (*drain_done)(void *ctx);
	void *drain_ctx;
	struct lag lag;
	uint64_t space_due; /* the sum of space_due of all running operations */

	/* flush.c, flush_store.c */
	/* Calls of path_flush that wait until no write is owed any more. */
	struct path_queue held_flushes;
	/* Those who wait for the running flush of the whole store, and for the next one. */
	struct path_op *whole_now, *whole_next;
	struct ring_thread whole_thread;
	/* Reserved for path_flush, which must not fail for lack of memory. */
	struct path_op core_flush;
	bool core_flushes;
	/* When a flush last had to wait for memory or descriptors; limits the logging. */
	uint64_t short_ns;

	/* disk.c */
	uint32_t asides; /* see path_aside_begins */
	/* When the last piece of background work ended, or the first one began. */
	uint64_t aside_ns;
	uint32_t longs;	      /* flushes and holes of the peer that are under way */
	uint64_t long_ns;     /* like aside_ns, but for `longs` */
	uint64_t answered_ns; /* when the disk last answered a probe */
	uint64_t room_ns;     /* when `room` is next refreshed */
	bool room;
	/* Rate limit: each failed read that is logged moves this further ahead of the clock. */
	uint64_t unread_log_ns;
	struct disk_queue at_disk; /* reads, writes and flushes, by age */
	uint64_t counted_ns;	   /* disk_busy_ns is counted up to this time */
	uint64_t lively_ns;	   /* when a request ended last */
	struct path_queue probing; /* see path_defer_for_disk_probe */

	/* events.c */
	struct ring_timer defer_timer;
	uint32_t deferred;
	char broken_text[256], disk_text[512];
	void (*on_lacks)(void *ctx);
	void *lacks_ctx;
};

/* Returns true if the guest has received the result of op, success or error. */
static inline bool path_is_answered(const struct path_op *op)
{
	return op->life.guest != GUEST_NONE && op->life.guest != GUEST_WAITING;
}

/* op.c */
/* Zeroes op, counts it as in use and returns it. op need not come from the free list. */
struct path_op *path_op_init(struct data_path *path, struct path_op *op);

/* disk.c */
/* Records that op submits the request sqe to the disk, and attaches op to sqe. */
void path_disk_on_submit(struct path_op *op, struct io_uring_sqe *sqe);
/* Records that the request from path_disk_on_submit has completed, and updates the statistics. */
void path_disk_on_complete(struct path_op *op);

/* events.c */
/* The timer callback that delivers the events queued by path_defer, in a fixed order. */
void path_report_deferred(struct ring_timer *defer_timer);

/* hold.c, for operations of the guest */
/* Returns true if op may start now, or false if the policy or the stream requires holding it. */
bool hold_may_start(const struct path_op *op);
/* Returns true if op is to be answered with ENOSPC now (see path_hand_back). */
bool hold_hands_back(const struct path_op *op);
/*
 * Decides whether op, which is done locally and unanswered, may be answered now. Returns true and
 * sets *how to the transition to take, or returns false if op is held.
 */
bool hold_may_answer(struct path_op *op, enum write_transition *how);
/*
 * Returns true if op, which is done locally and answered, may be freed; false if it must be kept
 * for the peer.
 */
bool hold_may_end(struct path_op *op);

/* lag.c */
/*
 * Returns true if op, which is done locally, may be acknowledged ahead of the peer now. In that
 * case a write's payload has been copied into the lag ring and its buffer released.
 */
bool lag_try_admit(struct path_op *op);
/* Returns true if the current stream runs in mode async or flush. */
bool lag_is_on(const struct data_path *path);
/* Releases the memory that op has in the lag ring, if any. */
void lag_ends(struct path_op *op);

/* flush_store.c */
/* Makes the whole store durable in another thread, then calls op->rw_done with the result. */
void path_flush_store(struct path_op *op);

#endif
