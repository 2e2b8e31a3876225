/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of fuse/, for its own files only. */
#ifndef VMTWIN_PATH_FUSE_INTERNAL_H
#define VMTWIN_PATH_FUSE_INTERNAL_H

#include <assert.h>

#define FUSE_USE_VERSION 312
#include <fuse3/fuse_lowlevel.h>

#include "path/fuse/front.h"

struct front {
	struct data_path *path;
	struct fuse_session *se;
	int fd;
	bool mounted, gone, stalled, reading;
	struct vr_op poll;
	bool polling;
	struct vr_timer more; /* requests may be left: they are read when others have had a turn */
	struct vp_buf *current; /* holds the request being dispatched */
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
	REPLY_TAIL,   /* to owner, which waits for it: see front_cut */
	REPLY_FLUSHED /* the same: see front_flush_first */
};

/* Of an operation that is made here. */
struct __attribute__((may_alias)) front_request {
	fuse_req_t req;
	enum front_reply reply;
};

static inline struct front_request *front_request_of(struct path_op *op)
{
	static_assert(sizeof(struct front_request) <= sizeof op->own, "it has room");
	return (struct front_request *)op->own;
}

/* mount.c */
struct data_path *front_path_of(fuse_req_t req);
struct vs_inode *front_inode_of(fuse_req_t req, fuse_ino_t ino);
/* For the bytes of the request that is being dispatched: its own buffer, if they are many. */
struct vp_buf *front_buffer(struct data_path *path, size_t length);

/* read.c */
void front_read_ops(struct fuse_lowlevel_ops *ops);
bool front_xattr_refused(fuse_req_t req, const char *name); /* then it is answered: EOPNOTSUPP */

/* write.c */
void front_change_ops(struct fuse_lowlevel_ops *ops);
/* A changing operation for req, or NULL after answering it (read-only, failed, no memory). */
struct path_op *front_new_op(fuse_req_t req, enum front_reply reply);
/* Submits a guest's change of attributes, once what it cuts off is freed on both hosts. */
void front_cut(struct path_op *op);
/* Submits a guest's change of names, once all that was written before is durable. */
void front_flush_first(struct path_op *op);

/* names.c */
void front_name_ops(struct fuse_lowlevel_ops *ops);

#endif
