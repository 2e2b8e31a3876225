/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of fuse/, for its own files only. */
#ifndef VMTWIN_MIRROR_PATH_FUSE_INTERNAL_H
#define VMTWIN_MIRROR_PATH_FUSE_INTERNAL_H

#include <assert.h>

#define FUSE_USE_VERSION 312
#include <fuse3/fuse_lowlevel.h>
#include <linux/fuse.h>

#include "mirror/path/fuse/front.h"

#define FRONT_OWNERS_MAX 128

struct front {
	struct data_path *path;
	struct fuse_session *se;
	int fd;
	bool mounted, gone, stalled, reading;
	struct ring_op poll;
	bool polling;
	/* Requests may be left. This timer reads them when other work has had a turn. */
	struct ring_timer more;
	struct pool_buf *current; /* holds the request being dispatched */
	uint32_t writers, qemu_writers, changes;
	uint32_t life; /* counts the QEMUs that a move has left here without the role */
	bool parked;   /* qemu_writers do not count */
	struct front_waiter *waiter; /* the requests that wait for the role */
	unsigned waiting;
	struct front_owner {
		struct store_inode *inode;
		uid_t uid;
		gid_t gid;
	} owner[FRONT_OWNERS_MAX]; /* owners shown, but not stored: owner.c */
	unsigned owners;
	char mount_dir[FRONT_MOUNT_DIR_MAX];
};

enum front_reply {
	REPLY_NONE,
	REPLY_ERR,
	REPLY_WRITE,
	REPLY_DURABLE, /* as REPLY_WRITE, after a flush */
	REPLY_ENTRY,
	REPLY_CREATE,
	REPLY_ATTR,
	REPLY_TAIL,    /* resumes op->owner: see front_cut */
	REPLY_RESERVE, /* resumes op->owner: see reserve.c */
	REPLY_FLUSHED  /* resumes op->owner: see front_flush_first */
};

/* The private data of an operation that fuse/ has created. */
struct __attribute__((may_alias)) front_request {
	fuse_req_t req;
	enum front_reply reply;
	uint32_t size; /* of a write, as the guest has asked for it */
};

/* Returns the private data of op, which lies in op->own. */
static inline struct front_request *front_request_of(struct path_op *op)
{
	static_assert(sizeof(struct front_request) <= sizeof op->own, "it has room");
	return (struct front_request *)op->own;
}

/* mount.c */
/* Returns the data path whose mount has received req. */
struct data_path *front_path_of(fuse_req_t req);
/* Returns the inode with the FUSE number ino, without taking a reference. */
struct store_inode *front_inode_of(fuse_req_t req, fuse_ino_t ino);
/*
 * Returns a referenced buffer for length bytes of the request being dispatched: a small new one if
 * possible, otherwise the request's own. The caller releases it with pool_put.
 */
struct pool_buf *front_buffer(struct data_path *path, size_t length);

/* open.c */
/* A file handle is one of these kinds; FH_QEMU has front.life * FH_KINDS added to it. */
enum { FH_UNCOUNTED, FH_WRITER, FH_QEMU, FH_KINDS = 4 };
/* A request that may have to wait for the role. */
struct front_call {
	void (*run)(const struct front_call *call);
	fuse_req_t req;
	fuse_ino_t ino;	   /* the kernel keeps the inode while the request waits */
	const char *bytes; /* in the request's buffer */
	off_t offset, length;
	int mode;
	uint64_t fh; /* the handle, if it has one */
};
/*
 * Runs call, a change through the handle call->fh. With a handle of QEMU it waits if this host
 * lacks the role in a move, and fails with EROFS if an earlier move has left that QEMU behind.
 */
void front_change_through(const struct front_call *call);
/* Sets op->of_qemu if fh is a handle of QEMU and op->inode is a disk image. */
void front_note_handle(struct path_op *op, uint64_t fh);
/* Returns true if the name of the requesting process's executable begins with `program`. */
bool front_comes_from(fuse_req_t req, const char *program);
/* Returns true if the file has this extended attribute. */
bool front_has_attribute(struct store_inode *inode, const char *name);
/* Installs the handlers for open, create and release in ops. */
void front_open_ops(struct fuse_lowlevel_ops *ops);
/* Counts req for front_changes, unless swtpm sends it in a move after all writers have closed. */
void front_count_change(fuse_req_t req);
/* Returns true unless the policy is READONLY or a live move has shut the mount. */
bool front_is_writable(const struct data_path *path);
/* Returns the reply to an open: the handle and the flags for direct I/O. */
struct fuse_open_out front_open_out(fuse_req_t req, bool writes);
/* Counts inode as open with the handle in out. Call it once the kernel has accepted the reply. */
void front_opened(struct data_path *path, struct store_inode *inode,
		  const struct fuse_open_out *out);

/* owner.c */
/*
 * Fills *st like store_stat, but with the owner that this host shows. Returns 0 or a negative
 * errno.
 */
int front_stat(struct front *front, struct store_inode *inode, struct stat *st);
/* Replaces uid and gid in *st if this host shows another owner for inode than the stored one. */
void front_show_owner(struct front *front, const struct store_inode *inode, struct stat *st);
/*
 * Applies the live move's rules for owners (owner.c) to the attribute change m, and leaves in m
 * what is to be changed in the store. Returns 0, or a negative errno: -EROFS if it is refused.
 */
int front_change_owner(struct front *front, struct store_inode *inode, struct metaop_op *m);
/* Drops all owners that are only shown, so that the stored ones appear again. */
void front_forget_owners(struct front *front);

/* read.c */
/* Installs the handlers of the requests that change nothing in ops. */
void front_read_ops(struct fuse_lowlevel_ops *ops);
/*
 * Answers req with EOPNOTSUPP and returns true if name is a "system." attribute; else returns
 * false.
 */
bool front_xattr_refused(fuse_req_t req, const char *name);

/* reserve.c */
/* Submits a guest's write, after making a reserve if its image needs one. It may shorten op. */
void front_submit_write(struct path_op *op);
/* Returns true if req is QEMU's fallocate for new clusters, which would hold up all writes. */
bool front_refuses_fallocate(fuse_req_t req, struct store_inode *inode, int mode);
/* Records the result (0 or a positive errno) of op, which has lengthened a file for a reserve. */
void front_reserve_made(const struct path_op *op, int error);
/*
 * Records whether op's file is a qcow2 image, if op has read or written its first bytes. length is
 * the size of op->payload.
 */
void front_note_format(const struct path_op *op, size_t length);

/* write.c */
/* Installs the handlers for write, fallocate and fsync in ops. */
void front_change_ops(struct fuse_lowlevel_ops *ops);
/*
 * Returns a new changing operation for req. If the mount is read-only or failed, or memory is
 * short, it answers req with the error and returns NULL.
 */
struct path_op *front_new_change(fuse_req_t req, enum front_reply reply);
/*
 * Sets op up as a fallocate of a range in owner's file, for which owner waits. Does not submit op.
 */
void front_zero_for(struct path_op *op, struct path_op *owner, uint64_t offset, uint64_t length);
/* Submits a guest's change of attributes, once what it cuts off is freed on both hosts. */
void front_cut(struct path_op *op);
/* Submits a guest's change of names, once all that was written before is durable. */
void front_flush_first(struct path_op *op);

/* names.c */
/* Installs the handlers that change names and attributes in ops. */
void front_name_ops(struct fuse_lowlevel_ops *ops);
/* Makes VT_WRITER_ATTRIBUTE say whether QEMU has the file open for writing, and answers req. */
void front_note_writer(fuse_req_t req, struct store_inode *inode);
/* Creates and opens the regular file `name` in parent, and answers req when that is done. */
void front_create_file(fuse_req_t req, fuse_ino_t parent, const char *name, mode_t mode);

#endif
