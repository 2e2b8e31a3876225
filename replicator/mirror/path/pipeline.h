/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The pipeline, as the folders beside it see it. One struct path_op is one operation of any kind:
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

#define PATH_OPS_MAX 16384    /* operations of all kinds; FUSE itself stops at a few hundred */
#define PATH_WINDOW 4096u     /* frames that the stream may have unacknowledged */
#define PATH_WINDOW_KEEP 2048 /* of them, left by guests to resync and repair */
/* Long work on many files leaves the thread to others after that. */
#define PATH_PIECE_NS 10000000u
/* Content is compared by the hashes of grains, a batch of them at a time. */
#define PATH_GRAIN 65536u
#define PATH_BATCH_GRAINS 16u
#define PATH_BATCH (PATH_GRAIN * PATH_BATCH_GRAINS)
#define PATH_HASH_SIZE 16u
/* What a disk loses at once, and takes back without reading anything. */
#define PATH_BLOCK 4096u

struct path_op {
	struct vr_op io; /* first: the ring gives it back */
	struct data_path *path;
	struct path_op *queue_next;	       /* ready queue, or free list */
	struct path_op *list_next, *list_prev; /* guest operations by age */
	struct range_node range;
	bool in_ranges;
	struct write_life life; /* only write_take() changes it */
	uint64_t arrival_ns, started_ns;

	void (*start)(struct path_op *op); /* nothing that it must wait for is left */
	void (*rw_done)(struct path_op *op, int res);
	void (*on_ack)(struct path_op *op); /* NULL: a guest operation */
	struct path_op *owner;		    /* of which this one is a part */
	uint32_t pending;		    /* parts that have not ended */
	void *ctx;			    /* its maker's */
	uint64_t own[5]; /* its maker's too: fuse/ and resync/ lay a struct of their own over it */

	/* what it does */
	struct vs_inode *inode, *parent, *parent2, *made; /* referenced */
	uint64_t offset, length;
	uint32_t zero_mode; /* FALLOC_FL_*, VF_IF_ROOM */
	bool of_disk;	    /* a guest will flush it: VC_DISK_WRITE */
	bool of_qemu;	/* QEMU asks for it, for a disk that it does not cache: path_hand_back */
	bool cuts_tail; /* a hole that is a part of a truncation: see local_tail_next */
	uint64_t space_due; /* VF_IF_ROOM: bytes that it takes from the disk */
	struct vp_buf *buf; /* referenced; payload and names lie in it */
	const uint8_t *payload;
	void *kept; /* mode async: payload lies there, and not in buf any more */
	struct mo_op meta;
	int local_res, peer_res;

	/* changes/ */
	uint32_t marked; /* the map of changes in which it is marked dirty, counted; 0: none */
	uint64_t ticket; /* it goes on when the map is on the disk up to there */

	/* stream/ */
	uint8_t frame; /* enum vf_type, 0: not replicated */
	uint64_t seq, file, gen;
	uint64_t sent_ns; /* when the frame went out last */

	/* view/: it waits for one view after the other */
	struct {
		struct view_msg request;
		void (*again)(struct path_op *op, int res); /* NULL: it has not started */
		uint64_t since_ns;
		uint8_t next;
		bool zeroes;
	} view;

	/* the running step of local I/O */
	int rw_fd, rw_tries;
	uint32_t rw_align; /* of direct I/O; 0: through the page cache */
	uint8_t *rw_mem;
	uint64_t rw_off, rw_len, rw_pos, rw_skip;
	uint64_t rw_ns; /* when the disk got it */
	TAILQ_ENTRY(path_op) at_disk;

	/* flushes: a parent with one child an inode, and perhaps one for the whole store */
	void (*flushed)(struct path_op *op, int res);
	struct flush_todo *todo; /* inodes whose turn comes later */
	uint8_t dirt;
	bool datasync;
	void (*flush_done)(void *ctx, int res);
};

struct path_queue {
	struct path_op *head, **tail;
};

/* What the pipeline reports to the folders. assembly/parts.c says who hears what. */
struct path_hooks {
	/* A guest's operation is about to start. False: later, by path_wait_none. */
	bool (*starts)(struct path_op *op);
	/* Its range is about to be overwritten, whoever made it. True: it has to wait for
	 * again(op, 0), or with a negative errno if it must not go on. */
	bool (*overwrites)(struct path_op *op, bool zeroes,
			   void (*again)(struct path_op *op, int res));
	/* A change of names or attributes, op->meta, is about to be done to that file, which may be
	 * NULL. True: not yet; it is started again by path_wait_none. */
	bool (*alters)(struct path_op *op, const struct vs_inode *file);
	/* A guest's operation is done on this host. */
	void (*written)(struct path_op *op);
	/* True: it must neither be answered nor end yet. path_finish_all asks again. */
	bool (*unfinished)(const struct path_op *op);
	/* It is to be answered now; error is 0 or an errno. */
	void (*answer)(struct path_op *op, int error);
	/* It ends, whatever has become of it. */
	void (*ends)(struct path_op *op);
	/* A change has ended, and the disk is busy with no other. */
	void (*quiet)(struct data_path *path);
	/* The pipeline is about to let go of a file, perhaps as its last user. */
	void (*releases)(struct data_path *path, struct vs_inode *inode);
};

/* What the stream is on this host. */
enum stream_role { STREAM_NONE, STREAM_STARTING, STREAM_SOURCE, STREAM_TARGET };

/* How far the source of a resync is. */
enum resync_phase {
	RESYNC_NONE,
	RESYNC_TREE,	    /* it reads the tree of names */
	RESYNC_TAKING_OVER, /* the target takes the tree over, and may say what is dirty */
	RESYNC_TAKEN_OVER,  /* it has; writes that were withheld from it are still under way */
	RESYNC_SUM,	    /* how much is to be compared */
	RESYNC_COPY,
	RESYNC_FLUSH
};

/* What all may read. A field is set by the part under whose heading it stands. */
struct data_path {
	/* assembly/ */
	struct vr_ring *ring;
	struct vp_pool *pool;
	struct vs_store *store;
	struct path_events events;
	const struct path_hooks *hooks;
	char unit[128], data_dir[4096];
	bool closing;

	/* the pipeline */
	struct pipeline *pipeline;
	enum path_policy policy;
	struct path_op *oldest_op; /* of the guest; list_next is the next younger one */
	uint32_t guest_count;
	uint64_t guest_ns; /* the last change of a guest came then */
	uint32_t
	    running; /* changing operations whose local I/O is under way; stream/ adds flushes */
	uint32_t withheld; /* of these, what the target is not told of: see withhold.h */
	int disk_error;
	/* What was written before our start may not be durable. A resync's target sets it too. */
	bool undurable;

	/* changes/ */
	struct changes *changes; /* NULL: no map of changes can be kept */

	/* stream/ */
	struct stream *stream;
	struct vl_link *link;
	enum stream_role role;
	bool connected; /* frames flow */
	bool resumable; /* every unacknowledged frame can be sent again */
	bool broken;	/* set by path_broken */
	uint64_t gen;	/* of the stream: what belongs to an older one is dropped */
	uint64_t next_seq, oldest_seq;
	uint64_t next_id;     /* of a file; whoever gives a file its id counts on */
	uint32_t apply_count; /* operations of the peer */
	uint32_t owed;	      /* of them, those that are written whatever becomes of the stream */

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

static inline bool path_stream_live(const struct data_path *path)
{
	return path->role == STREAM_SOURCE && !path->broken && (path->connected || path->resumable);
}

static inline bool path_window_room(const struct data_path *path, uint32_t keep)
{
	return path->next_seq - path->oldest_seq + keep < PATH_WINDOW;
}

static inline bool path_resyncing(const struct data_path *path)
{
	return path->phase != RESYNC_NONE;
}

static inline bool path_repairing(const struct data_path *path)
{
	return path->repairs_due > 0;
}

/* ---- write_life.h, for an operation ---- */

static inline void path_take(struct path_op *op, enum write_transition transition)
{
	write_take(&op->life, transition, op->path->policy);
}

static inline bool path_is_guest(const struct path_op *op)
{
	return op->life.guest != GUEST_NONE;
}

/* The peer's acknowledgement will not come, or says nothing about its bytes. */
static inline bool path_is_lost(const struct path_op *op)
{
	return op->life.peer == PEER_DROPPED || op->life.peer == PEER_LOST;
}

/* ---- results ---- */

static inline bool path_no_space(int res)
{
	return res == -ENOSPC || res == -EDQUOT;
}
/* It may be done in a moment, and nothing is wrong with the disk: too many open files, or no
 * memory. */
static inline bool path_short(int res)
{
	return res == -EMFILE || res == -ENFILE || res == -ENOMEM;
}
/* Reading extended attributes failed, and not because there are none for us. */
static inline bool path_xattr_unread(int err)
{
	return err == EIO || err == EUCLEAN || err == EBADMSG || err == ENOMEM;
}
/* The request's own fault, or a limit of its file system: nothing is wrong with the disk. */
static inline bool path_refused(int res)
{
	return path_no_space(res) || res == -EFBIG || res == -EOPNOTSUPP || res == -EINVAL ||
	       path_short(res) || vs_protected(res);
}

/* A bad sector has many errors: ENODATA with direct I/O, EILSEQ from dm-integrity. */
static inline bool path_unreadable(int res)
{
	return res < 0 && !path_refused(res);
}

/* ---- op.c ---- */

/* 0 or -ENOMEM. pipeline_free is fine after either; no operation is in use then. */
int pipeline_open(struct data_path *path, const struct path_hooks *hooks);
void pipeline_free(struct data_path *path);
struct path_op *path_op_get(struct data_path *path); /* zeroed; NULL: PATH_OPS_MAX are in use */
void path_op_free(struct path_op *op);		     /* gives back references and buffer as well */
bool path_ops_in_use(const struct data_path *path);

/* ---- events.c: what the worker hears ---- */

enum path_defer {
	PATH_EVENT_RESYNCED = 1,
	PATH_EVENT_BROKEN = 2,
	PATH_EVENT_DISK = 4,
	PATH_EVENT_GONE = 8,
	PATH_EVENT_DRAIN = 16,
	PATH_EVENT_CARRIED = 32,
	PATH_EVENT_LACKS = 64
};

/* Has events reported from the loop, not from within whatever is running. */
void path_defer(struct data_path *path, enum path_defer what);
/* What was deferred is not reported any more. */
void path_defer_stop(struct data_path *path);
/* Who hears of PATH_EVENT_LACKS. */
void path_on_lacks(struct data_path *path, void (*lacks)(void *ctx), void *ctx);
void path_broken(struct data_path *path, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));

/* ---- disk.c ---- */

void path_disk_failed(struct data_path *path, int error, const char *what);
enum path_unread {
	UNREAD_FETCHED,
	UNREAD_OVERWRITTEN,
	UNREAD_UNWRITTEN,
	UNREAD_ON_BOTH,
	UNREAD_ALONE,
	UNREAD_OLDER_PEER,
	UNREAD_PEER_LACKS,
	UNREAD_IN_OLDER_COPY
};
/* If res is path_unreadable, that is told, with what has become of it. */
void path_read_failed(struct data_path *path, struct vs_inode *inode, uint64_t offset,
		      uint64_t length, int res, enum path_unread outcome);
#define PATH_UNREAD_TEXT 400
/* "images/vm1.raw cannot be read at offset 0, length 65536: Input/output error" */
void path_describe_unread(const struct data_path *path, struct vs_inode *inode, uint64_t offset,
			  uint64_t length, int res, char out[PATH_UNREAD_TEXT]);
/* Before a change of names, which would block the thread. True: the disk is asked first whether it
 * is there, and op is started again by path_wait_none. */
bool path_awaits_disk(struct path_op *op);
/* There is so much free space that a write is unlikely to fail for lack of it. */
bool path_has_room(struct data_path *path);
/* Around work that path_disk_wait_ns is to watch: that of no operation, which the guest may wait
 * for all the same; and a flush or hole of the peer. */
void path_aside_begins(struct data_path *path);
void path_aside_ends(struct data_path *path);
void path_long_begins(struct data_path *path);
void path_long_ends(struct data_path *path);

/* ---- pipeline.c ---- */

void path_queue_push(struct path_queue *q, struct path_op *op);
struct path_op *path_queue_pop(struct path_queue *q); /* NULL: it is empty */
/* How an operation waits for others before its start: */
void path_wait_range(struct path_op *op, uint64_t key, uint64_t offset, uint64_t length);
void path_wait_all(struct path_op *op);
void path_wait_none(struct path_op *op);
void path_unrange(struct path_op *op); /* lets those behind it go */
/* range_track and range_untrack, of the operation's own range. path_track is false if there is no
 * room. */
bool path_track(struct path_op *op);
bool path_untrack(struct path_op *op);
/* Each operation that holds or watches a range, or waits for one. */
void path_each_in_ranges(struct data_path *path, void (*visit)(const struct path_op *op));
/* Starts those that may start. */
void path_pump(struct data_path *path);
/* Takes a guest's changing operation: it starts when policy and order allow. */
void path_guest_submit(struct path_op *op);
void path_local_done(struct path_op *op, int res);
void path_try_finish(struct path_op *op);
void path_finish_all(struct data_path *path); /* the policy or the stream changed */
/* An operation has ended: these report it if somebody waits for that. */
void path_check_quiet(struct data_path *path);
void path_check_drained(struct data_path *path);
/* Fills in held and oldest_ns. */
void path_held_progress(const struct data_path *path, struct path_progress *out);
static inline uint64_t path_key(const struct vs_inode *inode)
{
	return (uint64_t)(uintptr_t)inode;
}

/* ---- local_io.c ---- */

/* One local request; rw_done gets what was done, or -errno. */
void local_write(struct path_op *op, void (*done)(struct path_op *op, int res));
/* The same for bytes that the file has had all along, so that no view has to save them. */
void local_rewrite(struct path_op *op, void (*done)(struct path_op *op, int res));
/* Reads into op->buf; op->payload is where the data begins. Shorter at the end of the file. */
void local_read(struct path_op *op, void (*done)(struct path_op *op, int res));
void local_zero(struct path_op *op, void (*done)(struct path_op *op, int res));
/*
 * Making a file shorter frees its blocks, for seconds if there are very many extents. So the data
 * of a large tail is freed before, in pieces, as holes: these don't hold up the thread. The next
 * piece behind size, or false: the rest goes quickly.
 */
bool local_tail_next(struct vs_inode *inode, uint64_t size, uint64_t *offset, uint64_t *length);
/* Has the kernel forget cached pages of the file: a direct write over them would go through one of
 * its threads, at twice the cost. */
void local_uncache(struct data_path *path, struct vs_inode *inode);

/* ---- flush.c ---- */

/* Makes all dirty inodes durable, and op->inode if there is one; without it also what was
 * written before our start. For lack of memory or descriptors it waits, and tries again. */
void path_flush_inodes(struct path_op *op, void (*done)(struct path_op *op, int res));
/*
 * What a flush may be answered with. The kernel reports a write error to the first flush of an open
 * file and to no later one, so once the disk has failed, another flush that succeeds says nothing.
 */
int path_flush_result(const struct data_path *path, int res);
/* Makes one inode durable because the store wants to close it (vs_on_crowd). */
void path_flush_aside(void *path, struct vs_inode *inode);
/* If nothing is owed any more, the flushes of path_flush begin that have waited for that. */
void path_flush_begin(struct data_path *path);

#endif
