// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Opening and closing files. In a live move the role follows these (core/move.c): QEMU closes most
 * images at the source, and opens them again for writing at the destination. Others it has open for
 * writing on both hosts all the time: raw ones and NVRAM, with Debian 13's libvirt. These are
 * parked, and count as closed, and the first write to one waits for the role.
 */
#include "mirror/path/fuse/open.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "base/paths.h"
#include "mirror/path/fuse/internal.h"
#include "mirror/path/stream/frames.h"

#define WAITING_MAX 4096

struct front_waiter {
	struct front_waiter *next;
	struct front_call call;
	struct pool_buf *request; /* has the call's bytes */
};

/* ---- who asks -------------------------------------------------------------------------------- */

bool front_comes_from(fuse_req_t req, const char *program)
{
	char link[32], path[256];
	snprintf(link, sizeof link, "/proc/%d/exe", (int)fuse_req_ctx(req)->pid);
	ssize_t n = readlink(link, path, sizeof path - 1);
	path[n > 0 ? n : 0] = '\0';
	const char *slash = strrchr(path, '/');
	return slash && strncmp(slash + 1, program, strlen(program)) == 0;
}

/* libvirtd does not count: it opens each image for a lock, and does without if it is refused. */
static bool comes_from_qemu(fuse_req_t req)
{
	return front_comes_from(req, "qemu-system-") || front_comes_from(req, "qemu-kvm");
}

static uint64_t qemus_handle(const struct front *front)
{
	return FH_QEMU + (uint64_t)front->life * FH_KINDS;
}

/* QEMU repeats no write to NVRAM or a log, and no flush of a file that it caches. */
void front_note_handle(struct path_op *op, uint64_t fh)
{
	op->of_qemu = fh % FH_KINDS == FH_QEMU && op->inode->is_disk;
}

/* ---- writers --------------------------------------------------------------------------------- */

bool front_is_writable(const struct data_path *path)
{
	return path->policy != PATH_READONLY && !path->move.shut;
}

bool front_has_writers(const struct data_path *path)
{
	const struct front *front = path->front;
	return front->writers > 0 || (front->qemu_writers > 0 && !front->parked);
}

uint32_t front_changes(const struct data_path *path)
{
	return path->front->changes;
}

/*
 * QEMU 10 asks swtpm for its state when the disks are closed, and swtpm writes it to a file for
 * that. This change does not count, because the state moves along with the guest's memory.
 */
void front_count_change(fuse_req_t req)
{
	struct data_path *path = front_path_of(req);
	if (!path->move.under_way || front_has_writers(path) || !front_comes_from(req, "swtpm"))
		path->front->changes++;
}

void front_set_move(struct data_path *path, struct path_move move)
{
	struct front *front = path->front;
	bool ends = path->move.under_way && !move.under_way;
	path->move = move;
	if (ends && !front_is_writable(path)) {
		/* A QEMU that is left here never writes again, even if the role returns (S12). */
		front->life++;
		front->qemu_writers = 0;
	}
	front->parked &= move.under_way;
	if (!move.under_way && path->policy == PATH_READONLY)
		front_forget_owners(front);
}

static void notify_if_closed(struct data_path *path, bool had_writers)
{
	if (had_writers && !front_has_writers(path) && path->move.under_way)
		path->events.closed(path->events.ctx);
}

void front_park(struct data_path *path)
{
	bool had_writers = front_has_writers(path);
	path->front->parked = true;
	notify_if_closed(path, had_writers);
}

/*
 * swtpm is not counted as a writer. It keeps its lock file open until it ends, which is after the
 * move, but it is idle from the moment when QEMU has fetched its state.
 */
static uint64_t handle_for(fuse_req_t req, bool writes)
{
	if (!writes || front_comes_from(req, "swtpm"))
		return FH_UNCOUNTED;
	if (comes_from_qemu(req))
		return qemus_handle(front_path_of(req)->front);
	return FH_WRITER;
}

struct fuse_open_out front_open_out(fuse_req_t req, bool writes)
{
	return (struct fuse_open_out){
	    .fh = handle_for(req, writes),
	    .open_flags = FOPEN_DIRECT_IO | FOPEN_PARALLEL_DIRECT_WRITES,
	};
}

void front_opened(struct data_path *path, struct store_inode *inode,
		  const struct fuse_open_out *out)
{
	inode->opens++;
	inode->qemus += out->fh % FH_KINDS == FH_QEMU;
	path->front->writers += out->fh == FH_WRITER;
	path->front->qemu_writers += out->fh == qemus_handle(path->front);
}

bool front_has_attribute(struct store_inode *inode, const char *name)
{
	char file[STORE_PROC_PATH];
	store_proc_path(inode, file);
	return getxattr(file, name, NULL, 0) >= 0;
}

/* S17: the seal's permissions alone would not stop a QEMU that runs as root. */
static bool is_sealed_for(fuse_req_t req, struct store_inode *inode)
{
	return front_has_attribute(inode, VT_SEAL_ATTRIBUTE) && comes_from_qemu(req);
}

static void open_file(fuse_req_t req, fuse_ino_t ino, bool writes)
{
	struct data_path *path = front_path_of(req);
	struct store_inode *inode = front_inode_of(req, ino);
	int fd;
	if (writes && is_sealed_for(req, inode))
		fd = -EACCES;
	else if (writes)
		fd = store_write_fd(inode);
	else
		fd = store_data_fd(inode);
	if (fd < 0) {
		fuse_reply_err(req, -fd);
		return;
	}
	if (inode->opens == 0)
		local_uncache(path, inode);
	/* The reply is built by hand, because libfuse's own cannot allow parallel writes. */
	const struct fuse_open_out out = front_open_out(req, writes);
	if (fuse_reply_buf(req, (const char *)&out, sizeof out) == 0)
		front_opened(path, inode, &out);
}

/* In a live move the file is only handed over to another QEMU. */
static bool must_note_close(const struct data_path *path, struct store_inode *inode, uint64_t fh)
{
	return fh == qemus_handle(path->front) && inode->qemus == 0 && !path->move.under_way &&
	       front_has_attribute(inode, VT_WRITER_ATTRIBUTE);
}

static void ll_release(fuse_req_t req, fuse_ino_t ino, struct fuse_file_info *fi)
{
	struct data_path *path = front_path_of(req);
	struct store_inode *inode = front_inode_of(req, ino);
	bool had_writers = front_has_writers(path);
	path->front->writers -= fi->fh == FH_WRITER;
	path->front->qemu_writers -= fi->fh == qemus_handle(path->front);
	if (inode->opens > 0)
		inode->opens--;
	if (inode->qemus > 0)
		inode->qemus -= fi->fh % FH_KINDS == FH_QEMU;
	bool notes = must_note_close(path, inode, fi->fh);
	if (inode->opens == 0) {
		inode->reopens = inode->zeroing_refused = false;
		stream_note_times(path, inode);
		store_release_data(inode);
	}
	if (notes)
		front_note_writer(req, inode);
	else
		fuse_reply_err(req, 0);
	notify_if_closed(path, had_writers);
}

/* ---- waiting for the role -------------------------------------------------------------------- */

static bool lacks_role(const struct data_path *path)
{
	return path->move.under_way && !front_is_writable(path);
}

static void wait_for_role(const struct front_call *call)
{
	struct data_path *path = front_path_of(call->req);
	struct front *front = path->front;
	struct front_waiter *w = NULL;
	if (front->waiting < WAITING_MAX)
		w = malloc(sizeof *w);
	if (!w) {
		fuse_reply_err(call->req, EROFS);
		return;
	}
	*w = (struct front_waiter){.next = front->waiter, .call = *call};
	if (call->bytes)
		w->request = pool_ref(front->current);
	front->waiter = w;
	if (front->waiting++ == 0)
		path->events.open_waits(path->events.ctx);
}

void front_answer_opens(struct data_path *path, bool granted)
{
	struct front *front = path->front;
	struct pool_buf *dispatched = front->current;
	front->parked &= !granted;
	while (front->waiter) {
		struct front_waiter *w = front->waiter;
		front->waiter = w->next;
		front->waiting--;
		front->current = w->request;
		if (granted && front_is_writable(path))
			w->call.run(&w->call);
		else
			fuse_reply_err(w->call.req, EROFS);
		if (w->request)
			pool_put(w->request);
		free(w);
	}
	front->current = dispatched;
}

void front_change_through(const struct front_call *call)
{
	const struct data_path *path = front_path_of(call->req);
	uint64_t fh = call->fh;
	if (fh % FH_KINDS == FH_QEMU && fh != qemus_handle(path->front))
		fuse_reply_err(call->req, EROFS);
	else if (fh % FH_KINDS == FH_QEMU && lacks_role(path))
		wait_for_role(call);
	else
		call->run(call);
}

static void open_to_write(const struct front_call *call)
{
	open_file(call->req, call->ino, true);
}

static void ll_open(fuse_req_t req, fuse_ino_t ino, struct fuse_file_info *fi)
{
	struct data_path *path = front_path_of(req);
	struct store_inode *inode = front_inode_of(req, ino);
	bool writes = (fi->flags & O_ACCMODE) != O_RDONLY;
	bool qemu = path->move.under_way && comes_from_qemu(req);
	inode->reopens |= qemu && !writes;
	if (!writes || front_is_writable(path)) {
		path->front->parked &= !(qemu && writes);
		open_file(req, ino, writes);
	} else if (qemu && !inode->reopens) {
		path->front->parked = true;
		open_file(req, ino, true);
	} else if (qemu || (lacks_role(path) && front_comes_from(req, "swtpm"))) {
		wait_for_role(&(struct front_call){.run = open_to_write, .req = req, .ino = ino});
	} else {
		fuse_reply_err(req, EROFS);
	}
}

static void create(const struct front_call *call)
{
	front_create_file(call->req, call->ino, call->bytes, (mode_t)call->mode);
}

static void ll_create(fuse_req_t req, fuse_ino_t parent, const char *name, mode_t mode,
		      struct fuse_file_info *)
{
	const struct front_call call = {create, req, parent, .bytes = name, .mode = (int)mode};
	if (lacks_role(front_path_of(req)) && front_comes_from(req, "swtpm"))
		wait_for_role(&call);
	else
		create(&call);
}

void front_open_ops(struct fuse_lowlevel_ops *ops)
{
	ops->open = ll_open;
	ops->create = ll_create;
	ops->release = ll_release;
}
