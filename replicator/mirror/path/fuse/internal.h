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
	struct vr_op poll;
	bool polling;
	struct vr_timer more; /* requests may be left: they are read when others have had a turn */
	struct vp_buf *current; /* holds the request being dispatched */
	uint32_t writers, qemu_writers, changes;
	uint32_t life; /* counts the QEMUs that a move has left here without the role */
	bool parked;   /* qemu_writers do not count */
	struct front_waiter *waiter; /* what waits for the role */
	unsigned waiting;
	struct front_owner {
		struct vs_inode *inode;
		uid_t uid;
		gid_t gid;
	} owner[FRONT_OWNERS_MAX]; /* that are only shown: owner.c */
	unsigned owners;
	struct front_reserve *reserves; /* of the images that grow: reserve.c */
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
	REPLY_TAIL,    /* to owner, which waits for it: see front_cut */
	REPLY_RESERVE, /* the same: see reserve.c */
	REPLY_FLUSHED  /* the same: see front_flush_first */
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

/* open.c */
/* A handle is its kind, and above that the life of the QEMU that has it. */
enum { FH_UNCOUNTED, FH_WRITER, FH_QEMU, FH_KINDS = 4 };
/* A request that may have to wait for the role. */
struct front_call {
	void (*run)(const struct front_call *call);
	fuse_req_t req;
	fuse_ino_t ino;	   /* the kernel keeps it meanwhile */
	const char *bytes; /* in the request's buffer */
	off_t offset, length;
	int mode;
	uint64_t fh; /* the handle, if it has one */
};
/* Runs a change through its handle now or later, or refuses it. */
void front_change_through(const struct front_call *call);
/* Sets op->of_qemu of a change of op->inode through the handle fh. */
void front_note_handle(struct path_op *op, uint64_t fh);
/* Returns true if the name of the program that asks begins so. */
bool front_comes_from(fuse_req_t req, const char *program);
void front_open_ops(struct fuse_lowlevel_ops *ops);
void front_count_change(fuse_req_t req);
bool front_is_writable(const struct data_path *path);
/* The answer to an open; once the kernel has taken it, the file is open. */
struct fuse_open_out front_open_out(fuse_req_t req, bool writes);
void front_opened(struct data_path *path, struct vs_inode *inode, const struct fuse_open_out *out);

/* owner.c */
/* vs_stat, with the owner that this host shows. */
int front_stat(struct front *front, struct vs_inode *inode, struct stat *st);
void front_show_owner(struct front *front, const struct vs_inode *inode, struct stat *st);
/* Leaves in m what is to be changed in the store. 0 or negative errno. */
int front_change_owner(struct front *front, struct vs_inode *inode, struct mo_op *m);
void front_forget_owners(struct front *front);

/* read.c */
void front_read_ops(struct fuse_lowlevel_ops *ops);
bool front_xattr_refused(fuse_req_t req, const char *name); /* then it is answered: EOPNOTSUPP */

/* reserve.c */
/* Submits a guest's write or fallocate, after making a reserve if its image needs one. */
void front_submit_data(struct path_op *op);
/* Takes the result of the operation that lengthens a file for a reserve. */
void front_reserve_made(const struct path_op *op, int error);
/* Forgets which blocks of the file's reserve are holes. NULL stands for all files. */
void front_reserve_forget(struct front *front, const struct vs_inode *inode);
/* Learns from a read or write of that many bytes whether its file is a qcow2 image. */
void front_note_format(const struct path_op *op, size_t length);

/* write.c */
void front_change_ops(struct fuse_lowlevel_ops *ops);
/* A changing operation for req, or NULL after answering it (read-only, failed, no memory). */
struct path_op *front_new_change(fuse_req_t req, enum front_reply reply);
/* Makes op a fallocate of the owner's file, for which the owner waits. */
void front_zero_for(struct path_op *op, struct path_op *owner, uint64_t offset, uint64_t length);
/* Submits a guest's change of attributes, once what it cuts off is freed on both hosts. */
void front_cut(struct path_op *op);
/* Submits a guest's change of names, once all that was written before is durable. */
void front_flush_first(struct path_op *op);

/* names.c */
void front_name_ops(struct fuse_lowlevel_ops *ops);
void front_create_file(fuse_req_t req, fuse_ino_t parent, const char *name, mode_t mode);

#endif
