/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of fuse/, for its own files only. */
#ifndef VMTWIN_PATH_FUSE_INTERNAL_H
#define VMTWIN_PATH_FUSE_INTERNAL_H

#include <assert.h>

#define FUSE_USE_VERSION 312
#include <fuse3/fuse_lowlevel.h>

#include "path/fuse/front.h"

struct vd_front {
	struct vd_path *path;
	struct fuse_session *se;
	int fd;
	bool mounted, gone, stalled, reading;
	struct vr_op poll;
	bool polling;
	struct vr_timer more; /* requests may be left: they are read when others have had a turn */
	struct vp_buf *current; /* holds the request being dispatched */
	char mount_dir[VD_MOUNT_DIR_MAX];
};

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

/* Of an operation that is made here. */
struct __attribute__((may_alias)) vd_request {
	fuse_req_t req;
	enum vd_reply reply;
};

static inline struct vd_request *vd_request_of(struct vd_op *op)
{
	static_assert(sizeof(struct vd_request) <= sizeof op->own, "it has room");
	return (struct vd_request *)op->own;
}

/* mount.c */
struct vd_path *vd_req_path(fuse_req_t req);
struct vs_inode *vd_req_inode(fuse_req_t req, fuse_ino_t ino);
/* For the bytes of the request that is being dispatched: its own buffer, if they are many. */
struct vp_buf *vd_front_buffer(struct vd_path *path, size_t length);

/* read.c */
void vd_front_read_ops(struct fuse_lowlevel_ops *ops);
bool vd_xattr_refused(fuse_req_t req, const char *name); /* then it is answered: EOPNOTSUPP */

/* write.c */
void vd_front_change_ops(struct fuse_lowlevel_ops *ops);
/* A changing operation for req, or NULL after answering it (read-only, failed, no memory). */
struct vd_op *vd_guest_new(fuse_req_t req, enum vd_reply reply);
/* Submits a guest's change of attributes, once what it cuts off is freed on both hosts. */
void vd_cut(struct vd_op *op);
/* Submits a guest's change of names, once all that was written before is durable. */
void vd_flush_first(struct vd_op *op);

/* names.c */
void vd_front_name_ops(struct fuse_lowlevel_ops *ops);

#endif
