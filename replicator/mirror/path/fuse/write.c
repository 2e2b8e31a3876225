// SPDX-License-Identifier: GPL-2.0-or-later
/* Requests that change data, and how changing requests are answered. */
#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <string.h>

#include "mirror/path/fuse/internal.h"
#include "mirror/path/stream/frames.h"

static struct path_op *new_op(fuse_req_t req, enum front_reply reply)
{
	struct data_path *path = front_path_of(req);
	struct path_op *op = NULL;
	int err = ENOMEM;
	if (!front_is_writable(path))
		err = EROFS;
	else if (path->policy == PATH_FAILED)
		err = EIO;
	else
		op = path_op_get(path);
	if (!op) {
		fuse_reply_err(req, err);
		return NULL;
	}
	front_request_of(op)->req = req;
	front_request_of(op)->reply = reply;
	return op;
}

struct path_op *front_new_change(fuse_req_t req, enum front_reply reply)
{
	struct path_op *op = new_op(req, reply);
	if (op)
		front_count_change(req);
	return op;
}

static void fill_attr(struct fuse_attr *attr, const struct stat *st)
{
	*attr = (struct fuse_attr){
	    .ino = st->st_ino,
	    .size = (uint64_t)st->st_size,
	    .blocks = (uint64_t)st->st_blocks,
	    .atime = (uint64_t)st->st_atim.tv_sec,
	    .mtime = (uint64_t)st->st_mtim.tv_sec,
	    .ctime = (uint64_t)st->st_ctim.tv_sec,
	    .atimensec = (uint32_t)st->st_atim.tv_nsec,
	    .mtimensec = (uint32_t)st->st_mtim.tv_nsec,
	    .ctimensec = (uint32_t)st->st_ctim.tv_nsec,
	    .mode = st->st_mode,
	    .nlink = (uint32_t)st->st_nlink,
	    .uid = st->st_uid,
	    .gid = st->st_gid,
	    .rdev = (uint32_t)st->st_rdev,
	    .blksize = (uint32_t)st->st_blksize,
	};
}

static void answer_create(struct path_op *op, struct store_inode *inode, const struct stat *st)
{
	struct {
		struct fuse_entry_out entry;
		struct fuse_open_out open;
	} out = {};
	static_assert(sizeof out == sizeof(struct fuse_entry_out) + sizeof(struct fuse_open_out),
		      "the kernel expects the two without a gap");
	out.entry.nodeid = (uint64_t)(uintptr_t)inode;
	fill_attr(&out.entry.attr, st);
	out.open = front_open_out(front_request_of(op)->req, true);
	if (fuse_reply_buf(front_request_of(op)->req, (const char *)&out, sizeof out) != 0)
		return;
	inode->lookups++;
	front_opened(op->path, inode, &out.open);
}

static void answer_entry(struct path_op *op, struct store_inode *inode, const struct stat *st)
{
	struct fuse_entry_param e = {.ino = (fuse_ino_t)inode, .attr = *st};
	inode->lookups++;
	if (fuse_reply_entry(front_request_of(op)->req, &e) != 0)
		inode->lookups--;
}

static void submit_after_wait(struct path_op *op, void (*submit)(struct path_op *op));
static void flushed(struct path_op *change, int error);
static void make_durable(struct path_op *write);

/* A write that must be durable comes here twice: when it is written, and when it is flushed. */
static void count_time(const struct path_op *op)
{
	struct path_sums *sums = &op->path->sums;
	if (op->frame == FRAME_WRITE)
		sums->write_ns += vt_boottime_ns() - op->arrival_ns;
	else if (op->frame == FRAME_FLUSH)
		sums->flush_ns += vt_boottime_ns() - op->arrival_ns;
}

void front_answer(struct path_op *op, int error)
{
	if (front_request_of(op)->reply == REPLY_TAIL) {
		/*
		 * After an error the cut is submitted directly: the file system has no holes, or
		 * the cut will fail by itself.
		 */
		submit_after_wait(op->owner, error ? path_guest_submit : front_cut);
		return;
	}
	if (front_request_of(op)->reply == REPLY_RESERVE) {
		front_reserve_made(op, error);
		submit_after_wait(op->owner, path_guest_submit);
		return;
	}
	if (front_request_of(op)->reply == REPLY_FLUSHED) {
		flushed(op->owner, error);
		return;
	}
	if (error == 0 && op->arrival_ns)
		count_time(op);
	if (front_request_of(op)->reply == REPLY_DURABLE && error == 0) {
		make_durable(op);
		return;
	}
	struct store_inode *about = op->made;
	if (front_request_of(op)->reply == REPLY_ATTR)
		about = op->inode;
	struct stat st;
	bool wants_stat = front_request_of(op)->reply == REPLY_ENTRY ||
			  front_request_of(op)->reply == REPLY_CREATE ||
			  front_request_of(op)->reply == REPLY_ATTR;
	if (error == 0 && wants_stat) {
		if (about)
			error = -front_stat(op->path->front, about, &st);
		else
			error = EIO;
	}
	if (error != 0) {
		fuse_reply_err(front_request_of(op)->req, error);
		return;
	}
	switch (front_request_of(op)->reply) {
	case REPLY_WRITE:
		op->path->writes++;
		op->path->sums.write_bytes += front_request_of(op)->size;
		op->path->flushes += op->frame == FRAME_FLUSH;
		fuse_reply_write(front_request_of(op)->req, front_request_of(op)->size);
		break;
	case REPLY_ENTRY:
		answer_entry(op, about, &st);
		break;
	case REPLY_CREATE:
		answer_create(op, about, &st);
		break;
	case REPLY_ATTR:
		fuse_reply_attr(front_request_of(op)->req, &st, 0);
		break;
	default:
		if (op->frame == FRAME_FLUSH)
			op->path->flushes++;
		fuse_reply_err(front_request_of(op)->req, 0);
		break;
	}
}

static void data_done(struct path_op *op, int res)
{
	store_dirty(op->inode, STORE_DATA);
	op->inode->timed = true;
	if (res < 0 && !path_refused(res)) {
		path_disk_failed(op->path, -res, "a write");
		res = -EIO;
	}
	path_local_done(op, res);
}

static void write_start(struct path_op *op)
{
	stream_emit(op);
	local_write(op, data_done);
}

static void write_file(const struct front_call *call)
{
	struct data_path *path = front_path_of(call->req);
	size_t size = (size_t)call->length;
	/* RWF_DSYNC counts as well: QEMU has it for a guest without a write cache. */
	struct path_op *op =
	    front_new_change(call->req, call->mode & O_DSYNC ? REPLY_DURABLE : REPLY_WRITE);
	if (!op)
		return;
	op->inode = store_ref(front_inode_of(call->req, call->ino));
	op->offset = (uint64_t)call->offset;
	op->length = front_request_of(op)->size = (uint32_t)size;
	op->buf = front_buffer(path, size);
	op->payload = (const uint8_t *)call->bytes;
	if (op->buf != path->front->current) {
		memcpy(op->buf->mem, call->bytes, size);
		op->payload = op->buf->mem;
	}
	/*
	 * This holds with O_DSYNC too, since the answer waits for the flush that follows at once.
	 */
	op->of_disk = op->inode->is_disk = call->mode & O_DIRECT;
	front_note_handle(op, call->fh);
	op->frame = FRAME_WRITE;
	op->start = write_start;
	front_note_format(op, size);
	front_submit_write(op);
}

static void ll_write(fuse_req_t req, fuse_ino_t ino, const char *data, size_t size, off_t off,
		     struct fuse_file_info *fi)
{
	const struct front_call call = {write_file, req,	 ino,	    data,
					off,	    (off_t)size, fi->flags, fi->fh};
	if (size > FRAME_PAYLOAD_MAX || off < 0 || size > (uint64_t)(INT64_MAX - off))
		fuse_reply_err(req, EINVAL);
	else if (size == 0)
		fuse_reply_write(req, 0);
	else
		front_change_through(&call);
}

static void zero_start(struct path_op *op)
{
	stream_emit(op);
	local_zero(op, data_done);
}

static void allocate(const struct front_call *call)
{
	struct path_op *op = front_new_change(call->req, REPLY_ERR);
	if (!op)
		return;
	op->inode = store_ref(front_inode_of(call->req, call->ino));
	op->offset = (uint64_t)call->offset;
	op->length = (uint64_t)call->length;
	op->zero_mode = (uint32_t)call->mode;
	op->of_disk = op->inode->is_disk; /* this request does not have the flags of its open */
	front_note_handle(op, call->fh);
	op->frame = FRAME_ZERO;
	op->start = zero_start;
	path_guest_submit(op);
}

static void ll_fallocate(fuse_req_t req, fuse_ino_t ino, int mode, off_t off, off_t length,
			 struct fuse_file_info *fi)
{
	const int known = FALLOC_FL_KEEP_SIZE | FALLOC_FL_PUNCH_HOLE | FALLOC_FL_ZERO_RANGE;
	const struct front_call call = {allocate, req, ino, NULL, off, length, mode, fi->fh};
	if ((mode & ~known) || front_refuses_fallocate(req, front_inode_of(req, ino), mode))
		fuse_reply_err(req, EOPNOTSUPP);
	else if (off < 0 || length <= 0 || length > INT64_MAX - off)
		fuse_reply_err(req, EINVAL);
	else
		front_change_through(&call);
}

void front_zero_for(struct path_op *op, struct path_op *owner, uint64_t offset, uint64_t length)
{
	op->of_qemu = owner->of_qemu;
	op->owner = owner;
	op->inode = store_ref(owner->inode);
	op->offset = offset;
	op->length = length;
	op->frame = FRAME_ZERO;
	op->start = zero_start;
}

/* This host may have lost its role while the operation waited for another one. */
static void submit_after_wait(struct path_op *op, void (*submit)(struct path_op *op))
{
	enum path_policy policy = op->path->policy;
	if (policy == PATH_READONLY || policy == PATH_FAILED) {
		front_answer(op, EIO);
		path_op_free(op);
	} else {
		submit(op);
	}
}

void front_cut(struct path_op *cut)
{
	uint64_t offset = 0, length = 0;
	bool sets_size = cut->meta.flags & METAOP_SET_SIZE;
	bool due = sets_size && local_tail_next(cut->inode, cut->meta.size, &offset, &length);
	struct path_op *op = NULL;
	if (due)
		op = path_op_get(cut->path);
	if (!op) {
		path_guest_submit(cut);
		return;
	}
	front_request_of(op)->reply = REPLY_TAIL;
	front_zero_for(op, cut, offset, length);
	op->cuts_tail = true;
	op->zero_mode = FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE;
	path_guest_submit(op);
}

static void fsync_done(struct path_op *op, int res)
{
	if (op->path->policy != PATH_PAIR ||
	    op->life.ahead == AHEAD_ALLOWED) /* else the other host has it */
		res = path_flush_result(op->path, res);
	if (res < 0)
		path_disk_failed(op->path, -res, "a flush");
	path_local_done(op, res < 0 && !path_is_shortage(res) ? -EIO : res);
}

static void fsync_start(struct path_op *op)
{
	stream_emit(op);
	path_flush_inodes(op, fsync_done);
}

/* The kernel asks for no flush of its own after such a write, so one comes before the answer. */
static void make_durable(struct path_op *write)
{
	struct path_op *op = new_op(front_request_of(write)->req, REPLY_WRITE);
	if (!op)
		return;
	op->inode = store_ref(write->inode);
	op->of_qemu = write->of_qemu;
	front_request_of(op)->size = front_request_of(write)->size;
	op->datasync = true;
	op->frame = FRAME_FLUSH;
	op->start = fsync_start;
	path_guest_submit(op);
}

/*
 * Many programs write a new file and give it the name of the old one without a flush. A file system
 * may make the name durable before the data, and then a power cut leaves neither content. The flush
 * is a barrier in the stream, so the order holds on the other host too, in every mode.
 */
void front_flush_first(struct path_op *change)
{
	struct path_op *op = path_op_get(change->path);
	if (!op) {
		flushed(change, ENOMEM);
		return;
	}
	front_request_of(op)->reply = REPLY_FLUSHED;
	op->owner = change;
	op->frame = FRAME_FLUSH;
	op->start = fsync_start;
	path_guest_submit(op);
}

static void flushed(struct path_op *change, int error)
{
	if (error == 0) {
		path_guest_submit(change);
		return;
	}
	front_answer(change, error);
	path_op_free(change);
}

static void ll_fsync(fuse_req_t req, fuse_ino_t ino, int datasync, struct fuse_file_info *fi)
{
	struct data_path *path = front_path_of(req);
	if (!front_is_writable(path)) { /* a reader has no writes that could be lost */
		fuse_reply_err(req, 0);
		return;
	}
	struct path_op *op = new_op(req, REPLY_ERR);
	if (!op)
		return;
	op->inode = store_ref(front_inode_of(req, ino));
	front_note_handle(op, fi ? fi->fh : 0);
	op->datasync = datasync;
	op->frame = FRAME_FLUSH;
	op->start = fsync_start;
	path_guest_submit(op);
}

void front_change_ops(struct fuse_lowlevel_ops *ops)
{
	ops->write = ll_write;
	ops->fallocate = ll_fallocate;
	ops->fsync = ll_fsync;
	ops->fsyncdir = ll_fsync;
}
