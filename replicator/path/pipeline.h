/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The data path inside. One struct vd_op is one operation of any kind, from the guest, from the
 * peer or of the resync; what differs is in its function pointers. All of them come from one free
 * list.
 *
 *   fuse_*.c     guest requests become operations          rw.c      local reads and writes
 *   pipeline.c   gate, order, holding, answering (S3)      flush.c   making things durable
 *   sender.c     the stream's source: sequence, window     applier.c its target
 *   resync_*.c   source, copy, target                      repair.c  ranges one side lacks
 */
#ifndef VMTWIN_PATH_PIPELINE_H
#define VMTWIN_PATH_PIPELINE_H

#define FUSE_USE_VERSION 312
#include <fuse3/fuse_lowlevel.h>

#include "path/assembly/data_path.h"
#include "path/lag.h"
#include "path/resync/pace.h"
#include "path/ranges.h"
#include "store/store.h"
#include "path/stream/applied.h"
#include "wire/metaop.h"

#define VD_OPS_MAX 16384	 /* operations of all kinds; FUSE itself stops at a few hundred */
#define VD_RANGES_MAX VD_OPS_MAX /* of them in the conflict table */
#define VD_ACKS_MAX AW_SIZE	 /* answers gathered into one VF_ACK: all there can be */
#define VD_RW_TRIES 16	    /* times one request may be continued after a short or broken step */
#define VD_WINDOW_KEEP 2048 /* of the stream's window, left by guests to resync and repair */
/* Source: writes answered because the peer has them in memory, and not written there yet. They keep
 * their buffers, of which guests need the rest. */
#define VD_EARLY_MAX 128
#define VD_EARLY_BYTES (16u << 20)
/* With less free space, writes are not acknowledged in memory: they may fail on both hosts alike.
 */
#define VD_ROOM (1ull << 30)
#define VD_ROOM_NS 100000000u /* it is asked for again after this */
/* In an acknowledgement, for a result: the write is in memory. Another one follows. */
#define VD_IN_MEMORY 1
#define VD_PIECE_NS 10000000u	/* long work on many files leaves the thread to others after that */
#define VD_RETRY_NS 1000000000u /* between tries of what failed for lack of space */

enum vd_reply {
	VD_REPLY_NONE,
	VD_REPLY_ERR,
	VD_REPLY_WRITE,
	VD_REPLY_DURABLE, /* as VD_REPLY_WRITE, after a flush */
	VD_REPLY_ENTRY,
	VD_REPLY_CREATE,
	VD_REPLY_ATTR,
	VD_REPLY_TAIL,	 /* to owner, which waits for it: see vd_cut */
	VD_REPLY_FLUSHED /* the same: see vd_flush_first */
};

/* What the stream is on this host. */
enum vd_stream { VD_STREAM_NONE, VD_STREAM_STARTING, VD_STREAM_SOURCE, VD_STREAM_TARGET };

struct vd_op {
	struct vr_op io; /* first: the ring gives it back */
	struct vd_path *path;
	struct vd_op *queue_next;	     /* ready queue, or free list */
	struct vd_op *list_next, *list_prev; /* guest operations by age */
	struct rg_node range;
	bool in_ranges, gated, guest, started, local_done, acked, answered, lost;
	bool received;	 /* source: the peer has it in memory */
	bool early;	 /* source: answered for that reason */
	bool promised;	 /* target: acknowledged for that reason, not written yet */
	bool told;	 /* mode async: the guest may have been told ahead of the target */
	bool withheld;	 /* source: not sent, see withhold.h */
	bool unseen;	 /* and what a resync compares does not include it */
	uint32_t named;	 /* the map of changes that names what this changes, counted; 0: none */
	uint64_t ticket; /* it goes on when the map is on the disk up to there */

	void (*start)(struct vd_op *op); /* nothing that it must wait for is left */
	void (*rw_done)(struct vd_op *op, int res);
	void (*on_ack)(struct vd_op *op); /* NULL: a guest operation */

	struct vs_inode *inode, *parent, *parent2, *made; /* referenced */
	uint64_t offset, length;
	uint32_t zero_mode; /* FALLOC_FL_*, VF_IF_ROOM */
	uint64_t space_due; /* VF_IF_ROOM: bytes that it takes from the disk */
	struct vp_buf *buf; /* referenced; payload and names lie in it */
	const uint8_t *payload;
	void *kept; /* source, told: payload lies there, and not in buf any more */
	struct mo_op meta;
	int local_res, peer_res;

	/* the stream */
	uint8_t frame; /* enum vf_type, 0: not replicated */
	uint64_t seq, file, gen;
	uint64_t sent_ns; /* when the frame went out last */

	/* the guest */
	enum vd_reply reply;
	fuse_req_t req;
	int open_flags;
	uint64_t arrival_ns, started_ns;

	/* the running step of local I/O */
	int rw_fd, rw_tries;
	uint32_t rw_align; /* of direct I/O; 0: through the page cache */
	uint8_t *rw_mem;
	uint64_t rw_off, rw_len, rw_pos, rw_skip;

	/* flushes: a parent with one child an inode, and perhaps one for the whole store */
	void (*synced)(struct vd_op *op, int res);
	struct vd_op *owner;
	struct vd_todo *todo; /* inodes whose turn comes later */
	uint32_t pending;
	uint8_t dirt;
	bool datasync;
	void (*flush_done)(void *ctx, int res);
	void *flush_ctx;

	uint64_t need; /* of a batch: grains the target asked for */
	bool watched;  /* of a batch: rg_watch tells whether what was read is still so */
	bool compares; /* of a repair */
	bool refused;  /* of a batch: the target had no space for a piece */
	void (*batch_read)(struct vd_op *batch); /* its first read has ended; NULL: nobody asks */
	void (*batch_done)(struct vd_op *batch);
};

struct vd_queue {
	struct vd_op *head, **tail;
};

enum vd_defer {
	VD_EV_SYNC_DONE = 1,
	VD_EV_BROKEN = 2,
	VD_EV_DISK = 4,
	VD_EV_GONE = 8,
	VD_EV_DRAIN = 16,
	VD_EV_READ = 32,
	VD_EV_CARRIED = 64,
	VD_EV_LACKS = 128
};

struct vd_front {
	struct fuse_session *se;
	int fd;
	bool mounted, gone, stalled, reading;
	struct vr_op poll;
	bool polling;
	struct vp_buf *current; /* holds the request being dispatched */
};

struct vd_sync; /* resync_source.c */
struct vd_tree; /* resync_target.c */

struct vs_map;

struct vd_path {
	struct vr_ring *ring;
	struct vp_pool *pool;
	struct vd_events events;
	char unit[128], data_dir[4096], mount_dir[4096];
	enum vd_gate gate;
	struct vs_store *store;
	struct vs_map *changes; /* what the peer may lack; NULL: that is not known */
	bool by_map;		/* source: a resync may leave out what no map names */
	struct vd_changes *changes_file;
	struct vd_front front;
	bool closing;

	struct rg_table ranges;
	struct vd_op *free_ops;
	void **slabs;
	uint32_t slab_count, op_count, ops_used;
	struct vd_op *oldest_op, *newest_op; /* guest operations, by age */
	uint32_t guest_count, apply_count;
	uint64_t guest_ns;    /* the last change of a guest came then */
	uint32_t running;     /* changing operations whose local I/O is under way */
	uint32_t withheld;    /* of these, what the target is not told of: see withhold.h */
	uint64_t space_due;   /* sum of theirs */
	uint32_t asides;      /* flushes that only the store has asked for */
	uint64_t aside_ns;    /* when the last of them ended, or the first began */
	uint32_t longs;	      /* flushes and holes of the peer that are under way */
	uint64_t long_ns;     /* as aside_ns */
	uint64_t answered_ns; /* when the disk answered a question last */
	struct vd_queue gated, open;
	bool pumping;

	enum vd_stream stream;
	struct vl_link *link;
	bool connected; /* frames flow */
	bool resumable; /* every unacknowledged frame can be sent again */
	bool broken;
	bool unproven; /* nothing was acknowledged since the link came back */
	uint64_t gen;  /* of the stream: what belongs to an older one is dropped */
	uint64_t next_seq, oldest_seq;
	uint64_t next_id;
	struct vd_op *window[AW_SIZE]; /* unacknowledged, by seq */
	uint8_t scratch[MO_OP_MAX];

	struct aw_window applied;
	uint8_t acks[VD_ACKS_MAX * 12];
	uint32_t ack_count;
	bool in_memory; /* target: see vd_set_memory */
	bool lacks;	/* a promised write failed */
	void (*on_lacks)(void *ctx);
	void *lacks_ctx;
	uint64_t room_ns; /* the disk is asked for its free space again then */
	bool room;
	uint32_t promised, early; /* operations that are so */
	uint64_t early_bytes;
	struct vd_lag lag; /* source: mode async */
	uint64_t halted;   /* target: of this stream the tree failed, or a write that the guest was
			      told of; what comes after it is not done. 0: of none */
	struct vd_queue held_flushes; /* the core's, waiting for what is promised */
	struct vd_tree *tree;
	struct vd_op *tree_op; /* a frame of the tree that is being applied, in pieces */
	bool cutting;	       /* it waits for the blocks of a file to be freed */
	struct vd_sync *sync;
	struct vd_queue copies; /* batches waiting for a buffer */

	struct vs_inode *repairs, *repairs_now; /* for the next round; of the running one */
	struct vs_map *failed;			/* which grains of their ranges; NULL: all */
	struct vr_timer repair_timer;
	struct vd_op *repair_held; /* the running one waits for the limit of the resync */
	uint32_t repairs_running;
	char unread_text[400];	/* what keeps the peer's copy from being complete; "": nothing */
	uint64_t unread_log_ns; /* told last */

	bool undurable; /* what was written before our start may not be durable */
	struct vd_op *whole_now, *whole_next; /* flushes of the whole store: under way; to come */
	struct vd_op core_flush; /* for vd_flush: not without memory, for lack of memory */
	bool core_flushes;
	uint64_t too_large_ns; /* the tree of a resync did not fit: known since then */
	uint64_t
	    short_ns; /* a flush could not be done for lack of memory or descriptors: told then */
	struct vr_timer defer_timer;
	uint32_t deferred;
	char broken_text[256], disk_text[512];
	int disk_error;
	void (*drain_done)(void *ctx);
	void *drain_ctx;

	uint64_t writes, reads, flushes, sync_total, sync_done, sync_sent;
	struct vd_pace pace; /* of a resync */
	struct vr_timer pace_timer;
	uint64_t full_ns; /* when the target of the stream, here or there, had no space last */
};

/* dp.c */
struct vd_op *vd_op_get(struct vd_path *path); /* zeroed; NULL: VD_OPS_MAX are in use */
void vd_op_free(struct vd_op *op);	       /* gives back references and buffer as well */
/* Has events reported from the loop, not from within whatever is running. */
void vd_defer(struct vd_path *path, enum vd_defer what);
void vd_broken(struct vd_path *path, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
void vd_disk_failed(struct vd_path *path, int error, const char *what);
static inline bool vd_no_space(int res)
{
	return res == -ENOSPC || res == -EDQUOT;
}
/* It may be done in a moment, and nothing is wrong with the disk: too many open files, or no
 * memory. */
static inline bool vd_short(int res)
{
	return res == -EMFILE || res == -ENFILE || res == -ENOMEM;
}
/* Reading extended attributes failed, and not because there are none for us. */
static inline bool vd_xattr_unread(int err)
{
	return err == EIO || err == EUCLEAN || err == EBADMSG || err == ENOMEM;
}
/* The request's own fault, or a limit of its file system: nothing is wrong with the disk. */
static inline bool vd_refused(int res)
{
	return vd_no_space(res) || res == -EFBIG || res == -EOPNOTSUPP || res == -EINVAL ||
	       vd_short(res) || vs_protected(res);
}

/* Nothing is promised any more: the core's flushes begin. */
void vd_flush_begin(struct vd_path *path);
/* At least VD_ROOM is free on this disk. */
bool vd_has_room(struct vd_path *path);
/* What became of an operation on the target: has it space? */
void vd_note_space(const struct vd_op *op, int res);

/* pipeline.c */
void vd_queue_push(struct vd_queue *q, struct vd_op *op);
/* How an operation waits for others before its start: */
void vd_wait_range(struct vd_op *op, uint64_t key, uint64_t offset, uint64_t length);
void vd_wait_all(struct vd_op *op);
void vd_wait_none(struct vd_op *op);
void vd_unrange(struct vd_op *op); /* lets those behind it go */
void vd_pump(struct vd_path *path);
/* Takes a guest's changing operation: it starts when gate and order allow. */
void vd_guest_submit(struct vd_op *op);
void vd_local_done(struct vd_op *op, int res);
void vd_try_finish(struct vd_op *op);
void vd_finish_all(struct vd_path *path); /* the gate or the stream changed */
void vd_check_drained(struct vd_path *path);
static inline uint64_t vd_key(const struct vs_inode *inode)
{
	return (uint64_t)(uintptr_t)inode;
}

/* rw.c: one local request; rw_done gets what was done, or -errno. */
void vd_rw_write(struct vd_op *op, void (*done)(struct vd_op *op, int res));
/* Reads into op->buf; op->payload is where the data begins. Shorter at the end of the file. */
void vd_rw_read(struct vd_op *op, void (*done)(struct vd_op *op, int res));
void vd_rw_zero(struct vd_op *op, void (*done)(struct vd_op *op, int res));
/*
 * Making a file shorter frees its blocks, for seconds if there are very many extents. So the data
 * of a large tail is freed before, in pieces, as holes: these don't hold up the thread. The next
 * piece behind size, or false: the rest goes quickly.
 */
bool vd_tail_next(struct vs_inode *inode, uint64_t size, uint64_t *offset, uint64_t *length);
/* Has the kernel forget cached pages of the file: a direct write over them would go through one of
 * its threads, at twice the cost. */
void vd_rw_uncache(struct vd_path *path, struct vs_inode *inode);

/* flush.c: makes all dirty inodes durable, and op->inode if there is one; without it also what was
 * written before our start. For lack of memory or descriptors it waits, and tries again. */
void vd_sync_inodes(struct vd_op *op, void (*done)(struct vd_op *op, int res));
/* whole.c: makes the whole store durable, aside from this thread, and calls op->rw_done. */
void vd_sync_whole(struct vd_op *op);
/*
 * What a flush may be answered with. The kernel reports a write error to the first flush of an open
 * file and to no later one, so once the disk has failed, another flush that succeeds says nothing.
 */
int vd_flush_result(const struct vd_path *path, int res);
/* Makes one inode durable because the store wants to close it (vs_on_crowd). */
void vd_flush_aside(void *path, struct vs_inode *inode);

/* fuse_front.c, fuse_read.c, fuse_change.c, fuse_name.c */
int vd_front_open(struct vd_path *path, struct vt_fail *fail);
void vd_front_close(struct vd_path *path);   /* unmounts */
void vd_front_destroy(struct vd_path *path); /* nothing is to be answered any more */
void vd_front_resume(void *path);	     /* goes on reading requests */
/* For the bytes of the request that is being dispatched: its own buffer, if they are many. */
struct vp_buf *vd_front_buffer(struct vd_path *path, size_t length);
void vd_answer(struct vd_op *op, int error);
void vd_front_read_ops(struct fuse_lowlevel_ops *ops);
void vd_front_change_ops(struct fuse_lowlevel_ops *ops);
void vd_front_name_ops(struct fuse_lowlevel_ops *ops);
struct vd_path *vd_req_path(fuse_req_t req);
struct vs_inode *vd_req_inode(fuse_req_t req, fuse_ino_t ino);
bool vd_xattr_refused(fuse_req_t req, const char *name); /* then it is answered: EOPNOTSUPP */
/* A changing operation for req, or NULL after answering it (read-only, failed, no memory). */
struct vd_op *vd_guest_new(fuse_req_t req, enum vd_reply reply);
void vd_open_reply(struct vd_path *path, fuse_req_t req, struct vs_inode *inode);
/* Submits a guest's change of attributes, once what it cuts off is freed on both hosts. */
void vd_cut(struct vd_op *op);
/* Submits a guest's change of names, once all that was written before is durable. */
void vd_flush_first(struct vd_op *op);

/* sender.c */
bool vd_stream_live(const struct vd_path *path);
bool vd_window_room(const struct vd_path *path, uint32_t keep);
void vd_emit(struct vd_op *op); /* gives a sequence number and sends, if the file takes part */
void vd_send(struct vd_op *op); /* the frame itself, once or again */
void vd_forget_window(struct vd_path *path);
void vd_on_acks(struct vd_path *path, const void *payload, uint32_t length);
/* Sends a change that no guest waits for (times, forgotten ids). */
void vd_note(struct vd_path *path, struct vs_inode *inode, const struct mo_op *meta);
void vd_note_times(struct vd_path *path, struct vs_inode *inode);
/* If inode has no name and no user left but the caller: its id ends on both hosts. */
void vd_note_gone(struct vd_path *path, struct vs_inode *inode);

/* applier.c */
void vd_apply_frame(struct vd_path *path, const struct vf_header *h, struct vp_buf *payload);
void vd_apply_done(struct vd_op *op, int res);
void vd_flush_acks(struct vd_path *path);
void vd_target_free(struct vd_path *path);
/* resync_target.c */
void vd_tree_apply(struct vd_op *op);	 /* VF_TREE, VF_TREE_END */
void vd_tree_step(struct vd_path *path); /* goes on with it */
/* resync_need.c */
void vd_hash_start(struct vd_op *op);

/* resync_source.c */
void vd_sync_try_tree(struct vd_path *path); /* the stream begins once nothing runs */
void vd_sync_step(struct vd_path *path);
void vd_sync_stop(struct vd_path *path);
void vd_sync_repaired(const struct vd_op *batch); /* a batch of a repair has ended */
bool vd_sync_copies(const struct vd_path *path);  /* contents, and the last flush is not sent yet */
bool vd_sync_running(const struct vd_path *path);

/* resync_copy.c: bringing a range of the target to what ours is. */
#define VD_GRAIN 65536u
#define VD_BATCH_GRAINS 16u
#define VD_BATCH (VD_GRAIN * VD_BATCH_GRAINS)
#define VD_HASH_SIZE 16u
#define VD_RUNS_MAX 6u /* frames a grain is cut into around its zeroes */
#define VD_TO_END ((uint64_t)INT64_MAX)
#define VD_NEED_ALL UINT64_MAX /* of a batch that is copied unasked */
enum vd_plan { VD_PLAN_END, VD_PLAN_HOLE, VD_PLAN_DATA };
/* What comes at pos, below end: a hole or data of *length bytes (data: one batch at most). */
int vd_plan_next(struct vs_inode *inode, uint64_t pos, uint64_t end, uint64_t *length);
struct vd_op *vd_batch_new(struct vd_path *path, struct vs_inode *inode, uint64_t offset,
			   uint64_t length, void (*done)(struct vd_op *batch));
void vd_batch_hole(struct vd_op *batch);
void vd_batch_copy(struct vd_op *batch); /* the grains in batch->need */
/* batch->buf is set. Asks the target first, but for VD_NEED_ALL. */
void vd_batch_hash(struct vd_op *batch);
void vd_on_need(struct vd_path *path, const struct vf_header *h, const void *payload);
void vd_grain_hash(const uint8_t *grain, uint8_t out[VD_HASH_SIZE]);

/* repair.c: ranges that only one side could write are copied from ours until it worked. */
void vd_repair(struct vd_path *path, struct vs_inode *inode, uint64_t offset, uint64_t length);
void vd_repair_step(struct vd_path *path); /* goes on, if the limit has held it and allows it */
void vd_repair_forget(struct vd_path *path);
void vd_repair_name(struct vd_path *path); /* what waits for one, in the map of changes */
/*
 * A read failed. A host that goes on alone has the only good copy: the error is the answer to that
 * read, and nothing else, for the guest may never need what is there. In a pair the other host has
 * it, and this disk is given up.
 */
void vd_read_failed(struct vd_path *path, struct vs_inode *inode, uint64_t offset, uint64_t length,
		    int res, const char *what);
/* The same of a read for the peer: the range is missing there until it can be read. */
void vd_unread(struct vd_path *path, struct vs_inode *inode, uint64_t offset, uint64_t length,
	       int res);
static inline bool vd_repairing(const struct vd_path *path)
{
	return path->repairs || path->repairs_now || path->repairs_running > 0;
}

#endif
