// SPDX-License-Identifier: GPL-2.0-or-later
/* Requests that change nothing: served whatever the policy, from this host's store. */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "mirror/path/fuse/internal.h"
#include "mirror/path/heal/heal.h"
#include "mirror/path/stream/frames.h"

#define DIR_REPLY_MAX 32768u /* bytes of one readdir answer */

static void ll_lookup(fuse_req_t req, fuse_ino_t parent, const char *name)
{
	struct data_path *path = front_path_of(req);
	struct fuse_entry_param e = {};
	struct store_inode *inode;
	int rc = store_lookup(path->store, front_inode_of(req, parent), name, &inode, &e.attr);
	if (rc < 0) {
		fuse_reply_err(req, -rc);
		return;
	}
	e.ino = (fuse_ino_t)inode;
	front_show_owner(path->front, inode, &e.attr);
	inode->lookups++;
	if (fuse_reply_entry(req, &e) != 0)
		inode->lookups--;
	store_unref(inode);
}

static void forget_one(struct data_path *path, struct store_inode *inode, uint64_t n)
{
	if (inode == store_root(path->store))
		return;
	store_ref(inode);
	store_forget(inode, n);
	stream_note_gone(path, inode);
	store_unref(inode);
}

static void ll_forget(fuse_req_t req, fuse_ino_t ino, uint64_t n)
{
	forget_one(front_path_of(req), front_inode_of(req, ino), n);
	fuse_reply_none(req);
}

static void ll_forget_multi(fuse_req_t req, size_t count, struct fuse_forget_data *forgets)
{
	for (size_t i = 0; i < count; i++)
		forget_one(front_path_of(req), front_inode_of(req, forgets[i].ino),
			   forgets[i].nlookup);
	fuse_reply_none(req);
}

static void ll_getattr(fuse_req_t req, fuse_ino_t ino, struct fuse_file_info *)
{
	struct stat st;
	int rc = front_stat(front_path_of(req)->front, front_inode_of(req, ino), &st);
	if (rc < 0)
		fuse_reply_err(req, -rc);
	else
		fuse_reply_attr(req, &st, 0);
}

static void ll_readlink(fuse_req_t req, fuse_ino_t ino)
{
	char target[METAOP_TARGET_MAX + 1];
	ssize_t n = readlinkat(store_fd(front_inode_of(req, ino)), "", target, sizeof target);
	if (n < 0 || (size_t)n == sizeof target) {
		fuse_reply_err(req, n < 0 ? errno : ENAMETOOLONG);
		return;
	}
	target[n] = 0;
	fuse_reply_readlink(req, target);
}

static void answer_read(struct path_op *op, int res)
{
	struct data_path *path = op->path;
	if (res < 0) {
		fuse_reply_err(front_request_of(op)->req, -res);
	} else {
		fuse_reply_buf(front_request_of(op)->req, (const char *)op->payload, (size_t)res);
		front_note_format(op, (size_t)res);
		path->reads++;
		path->sums.read_bytes += (uint64_t)res;
		path->sums.read_ns += vt_boottime_ns() - op->arrival_ns;
	}
	path_op_free(op);
}

static void read_done(struct path_op *op, int res)
{
	if (path_unreadable(res))
		heal_read(op, res, answer_read);
	else
		answer_read(op, res);
}

/*
 * QEMU finds the alignment of direct I/O by the shortest read at a file's beginning that succeeds.
 * If that is one byte, it assumes 4 KiB, and refuses a raw image whose size is no multiple of that.
 * Other unaligned requests are served, because the kernel splits large ones wherever it likes.
 */
static bool is_too_short_for_store(struct store_inode *inode, size_t size, off_t off, int flags)
{
	return off == 0 && (flags & O_DIRECT) && size < store_direct_align(inode);
}

static void ll_read(fuse_req_t req, fuse_ino_t ino, size_t size, off_t off,
		    struct fuse_file_info *fi)
{
	struct data_path *path = front_path_of(req);
	if (size > FRAME_PAYLOAD_MAX ||
	    is_too_short_for_store(front_inode_of(req, ino), size, off, fi->flags)) {
		fuse_reply_err(req, EINVAL);
		return;
	}
	struct path_op *op = path_op_get(path);
	if (!op) {
		fuse_reply_err(req, ENOMEM);
		return;
	}
	front_request_of(op)->req = req;
	op->inode = store_ref(front_inode_of(req, ino));
	op->offset = (uint64_t)off;
	op->length = size;
	op->buf = front_buffer(path, size);
	op->arrival_ns = vt_boottime_ns();
	local_read(op, read_done);
}

struct dir_handle {
	DIR *dir;
	struct dirent *entry; /* read, but had no room in the last answer */
	off_t at;
	char reply[DIR_REPLY_MAX];
};

static void ll_opendir(fuse_req_t req, fuse_ino_t ino, struct fuse_file_info *fi)
{
	int fd = store_fd_at(front_inode_of(req, ino), ".", O_RDONLY | O_DIRECTORY, 0);
	if (fd < 0) {
		fuse_reply_err(req, -fd);
		return;
	}
	struct dir_handle *d = calloc(1, sizeof *d);
	if (d)
		d->dir = fdopendir(fd);
	if (!d || !d->dir) {
		close(fd);
		free(d);
		fuse_reply_err(req, ENOMEM);
		return;
	}
	fi->fh = (uint64_t)(uintptr_t)d;
	if (fuse_reply_open(req, fi) != 0) {
		closedir(d->dir);
		free(d);
	}
}

static struct dirent *next_entry(struct dir_handle *d, off_t off)
{
	if (off != d->at) {
		seekdir(d->dir, off);
		d->entry = NULL;
		d->at = off;
	}
	if (!d->entry) {
		errno = 0;
		d->entry = readdir(d->dir);
	}
	return d->entry;
}

static void ll_readdir(fuse_req_t req, [[maybe_unused]] fuse_ino_t ino, size_t size, off_t off,
		       struct fuse_file_info *fi)
{
	struct dir_handle *d = (struct dir_handle *)(uintptr_t)fi->fh;
	size_t used = 0, room = size < sizeof d->reply ? size : sizeof d->reply;
	struct dirent *e;
	errno = 0;
	while ((e = next_entry(d, off))) {
		struct stat st = {.st_ino = e->d_ino, .st_mode = (mode_t)e->d_type << 12};
		off_t next = e->d_off;
		size_t n =
		    fuse_add_direntry(req, d->reply + used, room - used, e->d_name, &st, next);
		if (n > room - used)
			break;
		used += n;
		d->entry = NULL;
		d->at = off = next;
	}
	if (!e && errno && used == 0)
		fuse_reply_err(req, errno);
	else
		fuse_reply_buf(req, d->reply, used);
}

static void ll_releasedir(fuse_req_t req, [[maybe_unused]] fuse_ino_t ino,
			  struct fuse_file_info *fi)
{
	struct dir_handle *d = (struct dir_handle *)(uintptr_t)fi->fh;
	closedir(d->dir);
	free(d);
	fuse_reply_err(req, 0);
}

static void ll_statfs(fuse_req_t req, [[maybe_unused]] fuse_ino_t ino)
{
	struct statvfs st;
	if (fstatvfs(store_fd(store_root(front_path_of(req)->store)), &st) < 0)
		fuse_reply_err(req, errno);
	else
		fuse_reply_statfs(req, &st);
}

static void reply_xattr(fuse_req_t req, ssize_t n, size_t size, const char *value)
{
	if (n < 0)
		fuse_reply_err(req, errno);
	else if (size == 0)
		fuse_reply_xattr(req, (size_t)n);
	else
		fuse_reply_buf(req, value, (size_t)n);
}

static bool is_system(const char *name)
{
	return strncmp(name, "system.", 7) == 0;
}

/*
 * ACLs are such attributes. The kernel leaves it to a file system to check who may change them, and
 * before Linux 6.2 it passes them on to this one from anybody.
 */
bool front_xattr_refused(fuse_req_t req, const char *name)
{
	if (!is_system(name))
		return false;
	fuse_reply_err(req, EOPNOTSUPP);
	return true;
}

static void ll_getxattr(fuse_req_t req, fuse_ino_t ino, const char *name, size_t size)
{
	char value[METAOP_VALUE_MAX], path[STORE_PROC_PATH];
	size_t room = size < sizeof value ? size : sizeof value;
	if (front_xattr_refused(req, name))
		return;
	store_proc_path(front_inode_of(req, ino), path);
	reply_xattr(req, getxattr(path, name, room ? value : NULL, room), size, value);
}

static void ll_listxattr(fuse_req_t req, fuse_ino_t ino, size_t size)
{
	char list[METAOP_VALUE_MAX], path[STORE_PROC_PATH];
	size_t room = size < sizeof list ? size : sizeof list;
	store_proc_path(front_inode_of(req, ino), path);
	ssize_t n = listxattr(path, room ? list : NULL, room), kept = 0;
	for (ssize_t at = 0, next; room && at < n;
	     at = next) { /* names that can't be read are not shown */
		next = at + (ssize_t)strlen(list + at) + 1;
		if (is_system(list + at))
			continue;
		memmove(list + kept, list + at, (size_t)(next - at));
		kept += next - at;
	}
	reply_xattr(req, room && n > 0 ? kept : n, size, list);
}

static void ll_lseek(fuse_req_t req, fuse_ino_t ino, off_t off, int whence, struct fuse_file_info *)
{
	int fd = store_data_fd(front_inode_of(req, ino));
	if (fd < 0) {
		fuse_reply_err(req, -fd);
		return;
	}
	off_t at = lseek(fd, off, whence);
	if (at < 0)
		fuse_reply_err(req, errno);
	else
		fuse_reply_lseek(req, at);
}

void front_read_ops(struct fuse_lowlevel_ops *ops)
{
	ops->lookup = ll_lookup;
	ops->forget = ll_forget;
	ops->forget_multi = ll_forget_multi;
	ops->getattr = ll_getattr;
	ops->readlink = ll_readlink;
	ops->read = ll_read;
	ops->opendir = ll_opendir;
	ops->readdir = ll_readdir;
	ops->releasedir = ll_releasedir;
	ops->statfs = ll_statfs;
	ops->getxattr = ll_getxattr;
	ops->listxattr = ll_listxattr;
	ops->lseek = ll_lseek;
}
