/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The pipeline's interface for its subfolders. One struct path_op is one operation of any kind:
 * from the guest, from the peer or of a resync. What differs is in its function pointers.
 *
 *   pipeline.c    order, start and end of an operation (S3)   op.c        the list of free ones
 *   hold.c        when a write is held, and when answered     local_io.c  reads and writes
 *   write_life.h  the states of a write, as one table         flush.c     making things durable
 *   lag.c         modes async and flush                       disk.c      is this host's disk well?
 *
 * The folders, of which each calls only the pipeline and those that come before it here:
 *
 *   changes/   what the peer may lack: the map of changes and the activity log
 *   stream/    frames to the peer and from it
 *   heal/      fetches from the peer what this disk cannot read
 *   fuse/      the guest's requests become operations
 *   resync/    making the peer's copy equal: resync, repair, the older copy
 *   verify/    comparing both copies
 *   view/      lets a view save what is about to be overwritten
 *   assembly/  puts them together
 *
 * The pipeline calls none of them. It reports the events of struct path_hooks, and reads the state
 * that they set in struct data_path. A folder's internal.h is for its own files only.
 */
#ifndef VMTWIN_MIRROR_PATH_PIPELINE_H
#define VMTWIN_MIRROR_PATH_PIPELINE_H

#include <errno.h>
#include <sys/queue.h>

#include "base/log.h"
#include "protocol/link/link.h"
#include "mirror/path/path.h"
#include "mirror/path/ranges.h"
#include "mirror/path/write_life.h"
#include "mirror/store/store.h"
#include "protocol/system/pool.h"
#include "protocol/system/ring.h"
#include "protocol/wire/metaop.h"
#include "protocol/wire/viewmsg.h"

#define PATH_OPS_MAX 16384 /* operations of all kinds; FUSE itself stops at a few hundred */
#define PATH_WINDOW 4096u  /* frames that the stream may have unacknowledged */
/* Of these frames, guests leave so many for resync and repair. */
#define PATH_WINDOW_KEEP 2048
/* Long work on many files yields the thread after this time. */
#define PATH_PIECE_NS 10000000u
/* Content is compared by the hashes of grains, a batch of them at a time. */
#define PATH_GRAIN 65536u
#define PATH_BATCH_GRAINS 16u
#define PATH_BATCH (PATH_GRAIN * PATH_BATCH_GRAINS)
#define PATH_HASH_SIZE 16u
/* The unit in which a disk loses data, and which it can overwrite without reading. */
#define PATH_BLOCK 4096u

struct path_op {
	struct ring_op io; /* must be first: completions are cast to the operation */
	struct data_path *path;
	struct path_op *queue_next;	       /* ready queue, or free list */
	struct path_op *list_next, *list_prev; /* guest operations by age */
	struct range_node range;
	bool in_ranges;
	struct write_life life; /* only write_take() changes it */
	uint64_t arrival_ns, started_ns;

	/* Called when nothing is left that the operation must wait for. */
	void (*start)(struct path_op *op);
	void (*rw_done)(struct path_op *op, int res);
	/* Called when the frame is acknowledged or lost. It is NULL for a guest's operation. */
	void (*on_ack)(struct path_op *op);
	struct path_op *owner; /* the operation of which this one is a part */
	uint32_t pending;      /* parts that have not ended */
	void *ctx;	       /* private to the operation's creator */
	/* Also private to the creator: fuse/ and resync/ overlay it with their own structs. */
	uint64_t own[5];

	/* What the operation does. */
	struct store_inode *inode, *parent, *parent2, *made; /* referenced */
	uint64_t offset, length;
	uint32_t zero_mode; /* FALLOC_FL_*, FRAME_IF_ROOM */
	bool of_disk; /* a write to a disk image, which the guest will flush: CORE_DISK_WRITE */
	/* QEMU has made the request, for a disk that it does not cache. See path_hand_back. */
	bool of_qemu;
	bool cuts_tail;	      /* a hole that is a part of a truncation: see local_tail_next */
	uint64_t space_due;   /* FRAME_IF_ROOM: bytes that it takes from the disk */
	struct pool_buf *buf; /* referenced; payload and names lie in it */
	const uint8_t *payload;
	/* Mode async: the piece of the lag ring that holds the payload in place of buf. */
	void *kept;
	struct metaop_op meta;
	int local_res, peer_res;

	/* changes/ */
	/* changes_turn of the map in which it is marked dirty; 0 if it is not marked. */
	uint32_t marked;
	/* The operation continues when the map is on the disk up to this ticket. */
	uint64_t ticket;

	/* stream/ */
	uint8_t frame; /* enum frame_type, 0: not replicated */
	uint64_t seq, file, gen;
	uint64_t sent_ns; /* when the frame went out last */

	/* view/: the operation waits for one view after the other. */
	struct {
		struct view_msg request;
		/* `again` is NULL if the operation has not started. */
		void (*again)(struct path_op *op, int res);
		uint64_t since_ns;
		uint8_t next;
		bool zeroes;
	} view;

	/* the running step of local I/O */
	int rw_fd, rw_tries;
	uint32_t rw_align; /* the alignment of direct I/O; 0 if the page cache is used */
	uint8_t *rw_mem;
	uint64_t rw_off, rw_len, rw_pos, rw_skip;
	uint64_t rw_ns; /* when the request was submitted to the disk */
	TAILQ_ENTRY(path_op) at_disk;

	/*
	 * A flush is a parent with one child for each inode, and perhaps one for the whole store.
	 */
	void (*flushed)(struct path_op *op, int res);
	struct flush_todo *todo; /* inodes whose turn comes later */
	uint8_t dirty_flags;
	bool datasync;
	void (*flush_done)(void *ctx, int res);
};

struct path_queue {
	struct path_op *head, **tail;
};

/* Callbacks from the pipeline to the subfolders. assembly/parts.c connects them. */
struct path_hooks {
	/*
	 * Called before a guest's operation starts. Returns false to postpone it; the hook's owner
	 * then restarts it with path_queue_ready.
	 */
	bool (*starts)(struct path_op *op);
	/*
	 * Called before any operation overwrites its range. Returns true if op has to wait for
	 * again(op, res), where res is 0, or a negative errno if op must not continue.
	 */
	bool (*overwrites)(struct path_op *op, bool zeroes,
			   void (*again)(struct path_op *op, int res));
	/*
	 * Called before op->meta changes names or attributes of file, which may be NULL. Returns
	 * true to postpone op; it is restarted with path_queue_ready.
	 */
	bool (*alters)(struct path_op *op, const struct store_inode *file);
	/* A guest's operation is done on this host. */
	void (*written)(struct path_op *op);
	/* Returns true if op must neither be answered nor end yet. path_finish_all asks again. */
	bool (*unfinished)(const struct path_op *op);
	/* Answers the guest's request; error is 0 or a positive errno. */
	void (*answer)(struct path_op *op, int error);
	/* Called before a guest's operation is freed, whatever its outcome. */
	void (*ends)(struct path_op *op);
	/* A change has ended, and the disk is busy with no other. */
	void (*quiet)(struct data_path *path);
	/* The pipeline is about to let go of a file, perhaps as its last user. */
	void (*releases)(struct data_path *path, struct store_inode *inode);
};

/* This host's role in the stream. */
enum stream_role { STREAM_NONE, STREAM_STARTING, STREAM_SOURCE, STREAM_TARGET };

/* How far the source of a resync is. */
enum resync_phase {
	RESYNC_NONE,
	RESYNC_TREE, /* the source reads the tree of names */
	/* The target applies the tree, and may report its dirty ranges. */
	RESYNC_TAKING_OVER,
	/* The target has the tree. Writes that were withheld from it are still under way. */
	RESYNC_TAKEN_OVER,
	RESYNC_SUM, /* the source adds up how much it has to compare */
	RESYNC_COPY,
	RESYNC_FLUSH
};

/*
 * The state of one unit's data path. All parts may read it; a field is set by the part under whose
 * heading it stands.
 */
struct data_path {
	/* assembly/ */
	struct ring *ring;
	struct pool *pool;
	struct store *store;
	struct path_events events;
	const struct path_hooks *hooks;
	char unit[128], data_dir[4096];
	bool closing;

	/* the pipeline */
	struct pipeline *pipeline;
	enum path_policy policy;
	/* The guest's oldest operation. list_next leads to the next younger one. */
	struct path_op *oldest_op;
	uint32_t guest_count;
	uint64_t guest_ns; /* when the guest's last change arrived */
	/* The number of changing operations whose local I/O is under way. stream/ adds flushes. */
	uint32_t running;
	/* Those of them that are not sent to the target: see withhold.h. */
	uint32_t withheld;
	int disk_error;
	/* What was written before our start may not be durable. A resync's target sets it too. */
	bool undurable;

	/* changes/ */
	struct changes *changes; /* NULL if no map of changes can be kept */

	/* stream/ */
	struct stream *stream;
	struct link *link;
	enum stream_role role;
	bool connected; /* frames flow */
	bool resumable; /* every unacknowledged frame can be sent again */
	bool broken;	/* set by path_break_stream */
	/* The generation of the stream. Whatever belongs to an older one is dropped. */
	uint64_t gen;
	uint64_t next_seq, oldest_seq;
	/* The next file id; whoever assigns an id increments it. */
	uint64_t next_id;
	uint32_t apply_count; /* operations of the peer */
	/* The number of those that are written whatever becomes of the stream. */
	uint32_t owed;

	/* heal/ */
	struct heal *heal;

	/* fuse/ */
	struct front *front;
	uint64_t writes, reads, flushes; /* answered */
	struct path_sums sums;
	struct path_move move;

	/* resync/ */
	struct resync *resync;
	enum resync_phase phase;
	uint64_t first_new;   /* the id of the first file that is not in the tree that was sent */
	uint32_t repairs_due; /* files that wait for a repair, and repairs that run */

	/* view/ */
	struct path_view *view[VIEWS_MAX];
};

/* Returns true if this host is the source of an unbroken stream that is connected or resumable. */
static inline bool path_stream_live(const struct data_path *path)
{
	return path->role == STREAM_SOURCE && !path->broken && (path->connected || path->resumable);
}

/* Returns true if the stream's window has more than `keep` free slots. */
static inline bool path_window_room(const struct data_path *path, uint32_t keep)
{
	return path->next_seq - path->oldest_seq + keep < PATH_WINDOW;
}

/* Returns true if this host is the source of a running resync. */
static inline bool path_resyncing(const struct data_path *path)
{
	return path->phase != RESYNC_NONE;
}

/* Returns true if a repair of the peer's copy is waiting or running. */
static inline bool path_repairing(const struct data_path *path)
{
	return path->repairs_due > 0;
}

/* ---- write_life.h, for an operation ---- */

/* Applies a state transition to op under the current policy. Aborts if it is not allowed. */
static inline void path_transition(struct path_op *op, enum write_transition transition)
{
	write_take(&op->life, transition, op->path->policy);
}

/* Returns true if op is a changing operation of the guest that has been submitted. */
static inline bool path_is_guest(const struct path_op *op)
{
	return op->life.guest != GUEST_NONE;
}

/*
 * Returns true if the peer's acknowledgement of op will not come, or says nothing about its data.
 */
static inline bool path_is_lost(const struct path_op *op)
{
	return op->life.peer == PEER_DROPPED || op->life.peer == PEER_LOST;
}

/* ---- results ---- */

/* Returns true if res, a negative errno, means that the disk or a quota is full. */
static inline bool path_no_space(int res)
{
	return res == -ENOSPC || res == -EDQUOT;
}
/* Returns true if res is a temporary shortage of descriptors or memory, and no disk fault. */
static inline bool path_is_shortage(int res)
{
	return res == -EMFILE || res == -ENFILE || res == -ENOMEM;
}
/*
 * Returns true if err, a positive errno, means that extended attributes could not be read, as
 * opposed to being absent or inaccessible.
 */
static inline bool path_xattr_unread(int err)
{
	return err == EIO || err == EUCLEAN || err == EBADMSG || err == ENOMEM;
}
/*
 * Returns true if the negative errno res is the request's own fault or a limit of the file system,
 * and no disk fault.
 */
static inline bool path_refused(int res)
{
	return path_no_space(res) || res == -EFBIG || res == -EOPNOTSUPP || res == -EINVAL ||
	       path_is_shortage(res) || store_protected(res);
}

/*
 * Returns true if the result of a read indicates a bad sector. Any error but path_refused counts,
 * because there are many: ENODATA with direct I/O, EILSEQ from dm-integrity.
 */
static inline bool path_unreadable(int res)
{
	return res < 0 && !path_refused(res);
}

/* ---- op.c ---- */

/* Allocates path->pipeline and installs the hooks. Returns 0 or -ENOMEM. */
int pipeline_open(struct data_path *path, const struct path_hooks *hooks);
/* Frees the pipeline, also after a failed pipeline_open. No operation may be in use. */
void pipeline_free(struct data_path *path);
/*
 * Returns a zeroed operation, to be released with path_op_free. Returns NULL if PATH_OPS_MAX are in
 * use or memory is short.
 */
struct path_op *path_op_get(struct data_path *path);
/* Releases op, together with its inode references and its buffer. */
void path_op_free(struct path_op *op);
/* Returns true if any operation has not been freed yet. */
bool path_ops_in_use(const struct data_path *path);

/* ---- events.c: events for the worker ---- */

enum path_defer {
	PATH_EVENT_RESYNCED = 1,
	PATH_EVENT_BROKEN = 2,
	PATH_EVENT_DISK = 4,
	PATH_EVENT_GONE = 8,
	PATH_EVENT_DRAIN = 16,
	PATH_EVENT_CARRIED = 32,
	PATH_EVENT_LACKS = 64
};

/* Queues an event, which is delivered later from the event loop and not from within the caller. */
void path_defer(struct data_path *path, enum path_defer what);
/* Cancels the delivery of the queued events. */
void path_defer_stop(struct data_path *path);
/* Registers lacks(ctx) as the handler of PATH_EVENT_LACKS. */
void path_on_lacks(struct data_path *path, void (*lacks)(void *ctx), void *ctx);
/*
 * Marks the stream as broken and queues the event stream_broken with the formatted reason. Does
 * nothing if the stream is already broken.
 */
void path_break_stream(struct data_path *path, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));

/* ---- disk.c ---- */

/*
 * Records that the disk has failed with error, a positive errno, and queues the event disk_failed.
 * `what` names the action, such as "a flush". Ignores all but the first failure, shortages
 * (path_is_shortage), and failures while the path is closing.
 */
void path_disk_failed(struct data_path *path, int error, const char *what);
/* What became of a range that could not be read. disk.c has the text for each. */
enum path_unread {
	UNREAD_FETCHED,
	UNREAD_OVERWRITTEN,
	UNREAD_UNWRITTEN,
	UNREAD_ON_BOTH,
	UNREAD_ALONE,
	UNREAD_PEER_LACKS,
	UNREAD_IN_OLDER_COPY
};
/*
 * Reports an unreadable range and its outcome through the event bad_sector. Does nothing unless res
 * is path_unreadable.
 */
void path_read_failed(struct data_path *path, struct store_inode *inode, uint64_t offset,
		      uint64_t length, int res, enum path_unread outcome);
#define PATH_UNREAD_TEXT 400
/*
 * Writes a description of a failed read to out, such as "images/vm1.raw cannot be read at offset 0,
 * length 65536: Input/output error". res is a negative errno.
 */
void path_describe_unread(const struct data_path *path, struct store_inode *inode, uint64_t offset,
			  uint64_t length, int res, char out[PATH_UNREAD_TEXT]);
/*
 * Probes a disk that has been idle before op changes names, which would block the thread on a hung
 * disk. Returns true if op must wait for the probe; it is then restarted with path_queue_ready.
 */
bool path_defer_for_disk_probe(struct path_op *op);
/*
 * Returns true if the store has so much free space that a write is unlikely to fail for lack of it.
 * The answer is cached for 100 ms.
 */
bool path_has_room(struct data_path *path);
/*
 * Mark the start and the end of background disk work, so that path_disk_wait_ns watches it. Such
 * work belongs to no operation, but the guest may wait for it all the same.
 */
void path_aside_begins(struct data_path *path);
void path_aside_ends(struct data_path *path);
/*
 * Mark the start and the end of a flush or hole of the peer, so that path_disk_wait_ns watches it.
 */
void path_long_begins(struct data_path *path);
void path_long_ends(struct data_path *path);

/* ---- pipeline.c ---- */

/* Appends op to q. An operation can be in only one queue at a time. */
void path_queue_push(struct path_queue *q, struct path_op *op);
/* Removes and returns the first operation of q, or returns NULL if q is empty. */
struct path_op *path_queue_pop(struct path_queue *q);
/*
 * Makes op wait for all earlier operations that overlap this byte range of the file `key` (see
 * path_key). path_pump then calls op->start, and op holds the range until path_release_range.
 */
void path_wait_range(struct path_op *op, uint64_t key, uint64_t offset, uint64_t length);
/*
 * Makes op a barrier: it starts after all earlier holders of ranges, and later ones wait for it
 * until path_release_range.
 */
void path_wait_all(struct path_op *op);
/* Queues op for path_pump to start, without waiting for any range. */
void path_queue_ready(struct path_op *op);
/* Releases op's range, if it has one, and queues the operations that waited only for it. */
void path_release_range(struct path_op *op);
/*
 * Starts watching op's range for overlapping operations, without blocking them (range_track).
 * Returns false if the table is full.
 */
bool path_track(struct path_op *op);
/* Ends path_track. Returns true if no operation has overlapped the range in the meantime. */
bool path_untrack(struct path_op *op);
/* Calls visit for each operation that holds, watches or waits for a range. */
void path_each_in_ranges(struct data_path *path, void (*visit)(const struct path_op *op));
/* Starts the queued operations that may start now. A nested call does nothing. */
void path_pump(struct data_path *path);
/* Takes over a guest's changing operation, which starts when policy and order allow. */
void path_guest_submit(struct path_op *op);
/*
 * Records the local result of a guest's operation (a negative errno on failure), releases its range
 * and calls path_try_finish. op may be freed on return.
 */
void path_local_done(struct path_op *op, int res);
/* Answers a guest's operation and frees it, each only if its state and the policy allow that. */
void path_try_finish(struct path_op *op);
/*
 * Calls path_try_finish for all of the guest's operations; under FAILED or READONLY it first
 * answers them with EIO. Call it when the policy or the stream has changed.
 */
void path_finish_all(struct data_path *path);
/* Calls the hook `quiet` if no local change is running. Call it when an operation has ended. */
void path_check_quiet(struct data_path *path);
/* Completes a pending path_drain if nothing is left. Call it when an operation has ended. */
void path_check_drained(struct data_path *path);
/* Fills in out->held and out->oldest_ns. */
void path_held_progress(const struct data_path *path, struct path_progress *out);
/* Returns the key that identifies inode in the table of ranges. */
static inline uint64_t path_key(const struct store_inode *inode)
{
	return (uint64_t)(uintptr_t)inode;
}

/* ---- local_io.c ---- */

/*
 * Writes op->length bytes from op->payload to op->inode at op->offset, once views and the older
 * copy have saved the range. Calls done with the length, or a negative errno.
 */
void local_write(struct path_op *op, void (*done)(struct path_op *op, int res));
/*
 * Writes like local_write, but without saving the range first. Use it only for bytes that the file
 * has had all along.
 */
void local_rewrite(struct path_op *op, void (*done)(struct path_op *op, int res));
/*
 * Reads op's range into op->buf and points op->payload at the data. Calls done with the number of
 * bytes, which is smaller at the end of the file, or with a negative errno.
 */
void local_read(struct path_op *op, void (*done)(struct path_op *op, int res));
/* Runs fallocate with op->zero_mode on op's range. Calls done with 0 or a negative errno. */
void local_zero(struct path_op *op, void (*done)(struct path_op *op, int res));
/*
 * Finds the next piece to punch out before the file is truncated to size. Returns true and sets
 * *offset and *length, or returns false if the rest can be truncated quickly.
 *
 * Truncating a file with very many extents blocks the thread for seconds. Punching holes does not,
 * so a large tail is first freed in pieces.
 */
bool local_tail_next(struct store_inode *inode, uint64_t size, uint64_t *offset, uint64_t *length);
/*
 * Asks the kernel to drop the file's cached pages. A direct write over them would go through a
 * kernel thread, at twice the cost.
 */
void local_uncache(struct data_path *path, struct store_inode *inode);

/* ---- flush.c ---- */

/*
 * Makes all dirty inodes durable, and op->inode if it is set; if it is NULL, also what was written
 * before this worker started. Calls done with 0 or a negative errno. If memory or descriptors are
 * short, it waits and retries.
 */
void path_flush_inodes(struct path_op *op, void (*done)(struct path_op *op, int res));
/*
 * Returns the result to report for a flush that ended with res: res itself, or the disk's earlier
 * error (negative) if the flush succeeded on a failed disk. The kernel reports a write error only
 * to the first flush of an open file, so a later success proves nothing.
 */
int path_flush_result(const struct data_path *path, int res);
/* Starts a background flush of an inode that the store wants to close (store_on_crowd). */
void path_flush_aside(void *path, struct store_inode *inode);
/* Starts the path_flush calls that have waited for owed writes, if none is owed any more. */
void path_flush_begin(struct data_path *path);

#endif
