// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Requests that change names and attributes. They wait until no other changing operation's local
 * I/O is under way, are done at once, and then replicated. Names point into the request's buffer.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h> /* RENAME_EXCHANGE */
#include <string.h>
#include <time.h>

#include "base/paths.h"
#include "mirror/path/fuse/internal.h"
#include "mirror/path/stream/frames.h"

static bool takes_part(const struct store_inode *inode)
{
	return !inode || inode->id != 0;
}

/* Returns false if op would nest directories so deeply that the unit could not start again. */
static bool fits(const struct path_op *op)
{
	const struct metaop_op *m = &op->meta;
	if (m->kind == METAOP_CREATE && S_ISDIR(m->mode))
		return store_fits(NULL, NULL, op->parent);
	if (m->kind != METAOP_RENAME)
		return true;
	return store_fits(op->parent, m->name, op->parent2) &&
	       (!(m->flags & RENAME_EXCHANGE) || store_fits(op->parent2, m->name2, op->parent));
}

static void meta_start(struct path_op *op)
{
	struct data_path *path = op->path;
	struct metaop_op *m = &op->meta;
	int rc = -ENAMETOOLONG;
	if (fits(op))
		rc = store_exec(path->store, m, op->parent, op->parent2, op->inode, &op->made);
	bool disk = rc == -EIO || rc == -EUCLEAN || rc == -EROFS || rc == -ENODEV;
	if (disk)
		path_disk_failed(path, -rc, "a change of names or attributes");
	if (m->kind == METAOP_SETATTR && m->flags & METAOP_SET_MTIME)
		op->inode->timed = false;
	bool known = takes_part(op->inode) && takes_part(op->parent) && takes_part(op->parent2);
	if (rc >= 0 && known && path_stream_live(path)) {
		if (m->kind == METAOP_CREATE)
			store_set_id(op->made, path->next_id++);
		struct store_inode *file = op->made ? op->made : op->inode;
		m->file = file ? file->id : 0;
		m->parent = op->parent ? op->parent->id : 0;
		m->parent2 = op->parent2 ? op->parent2->id : 0;
		stream_emit(op);
	}
	path_local_done(op, rc);
}

static struct path_op *meta_new(fuse_req_t req, enum front_reply reply, enum metaop_kind kind)
{
	struct path_op *op = front_new_change(req, reply);
	if (!op)
		return NULL;
	op->buf = pool_ref(op->path->front->current);
	op->frame = FRAME_META;
	op->start = meta_start;
	op->meta.kind = (uint8_t)kind;
	return op;
}

static bool name_ok(fuse_req_t req, const char *name)
{
	if (metaop_name_ok(name))
		return true;
	fuse_reply_err(req, strlen(name) > METAOP_NAME_MAX ? ENAMETOOLONG : EINVAL);
	return false;
}

static void create(fuse_req_t req, fuse_ino_t parent, const char *name, mode_t mode,
		   const char *target, enum front_reply reply)
{
	const struct fuse_ctx *ctx = fuse_req_ctx(req);
	struct store_inode *dir = front_inode_of(req, parent);
	struct stat st;
	if (!name_ok(req, name))
		return;
	int rc = store_stat(dir, &st);
	if (rc < 0) {
		fuse_reply_err(req, -rc);
		return;
	}
	struct path_op *op = meta_new(req, reply, METAOP_CREATE);
	if (!op)
		return;
	bool inherit = st.st_mode & S_ISGID;
	op->parent = store_ref(dir);
	op->meta.name = name;
	op->meta.target = target;
	op->meta.mode = (mode & (S_IFMT | 07777)) | (inherit && S_ISDIR(mode) ? S_ISGID : 0u);
	op->meta.uid = ctx->uid;
	op->meta.gid = inherit ? st.st_gid : ctx->gid;
	path_guest_submit(op);
}

void front_create_file(fuse_req_t req, fuse_ino_t parent, const char *name, mode_t mode)
{
	create(req, parent, name, (mode & 07777) | S_IFREG, NULL, REPLY_CREATE);
}

static void ll_mknod(fuse_req_t req, fuse_ino_t parent, const char *name, mode_t mode,
		     [[maybe_unused]] dev_t rdev)
{
	if (S_ISREG(mode) || S_ISFIFO(mode) || S_ISSOCK(mode))
		create(req, parent, name, mode, NULL, REPLY_ENTRY);
	else
		fuse_reply_err(req, EPERM);
}

static void ll_mkdir(fuse_req_t req, fuse_ino_t parent, const char *name, mode_t mode)
{
	create(req, parent, name, (mode & 07777) | S_IFDIR, NULL, REPLY_ENTRY);
}

static void ll_symlink(fuse_req_t req, const char *target, fuse_ino_t parent, const char *name)
{
	if (strlen(target) > METAOP_TARGET_MAX || !target[0])
		fuse_reply_err(req, target[0] ? ENAMETOOLONG : ENOENT);
	else
		create(req, parent, name, S_IFLNK | 0777, target, REPLY_ENTRY);
}

static void ll_link(fuse_req_t req, fuse_ino_t ino, fuse_ino_t parent, const char *name)
{
	if (!name_ok(req, name))
		return;
	struct path_op *op = meta_new(req, REPLY_ENTRY, METAOP_LINK);
	if (!op)
		return;
	op->inode = store_ref(front_inode_of(req, ino));
	op->parent = store_ref(front_inode_of(req, parent));
	op->meta.name = name;
	front_flush_first(op);
}

static void remove_name(fuse_req_t req, fuse_ino_t parent, const char *name, enum metaop_kind kind)
{
	if (!name_ok(req, name))
		return;
	struct path_op *op = meta_new(req, REPLY_ERR, kind);
	if (!op)
		return;
	op->parent = store_ref(front_inode_of(req, parent));
	op->meta.name = name;
	path_guest_submit(op);
}

static void ll_unlink(fuse_req_t req, fuse_ino_t parent, const char *name)
{
	remove_name(req, parent, name, METAOP_UNLINK);
}

static void ll_rmdir(fuse_req_t req, fuse_ino_t parent, const char *name)
{
	remove_name(req, parent, name, METAOP_RMDIR);
}

static void ll_rename(fuse_req_t req, fuse_ino_t parent, const char *name, fuse_ino_t parent2,
		      const char *name2, unsigned flags)
{
	if (!name_ok(req, name) || !name_ok(req, name2))
		return;
	struct path_op *op = meta_new(req, REPLY_ERR, METAOP_RENAME);
	if (!op)
		return;
	op->parent = store_ref(front_inode_of(req, parent));
	op->parent2 = store_ref(front_inode_of(req, parent2));
	op->meta.name = name;
	op->meta.name2 = name2;
	op->meta.flags = flags;
	/* Flush even if the new name is free: the old file may have been moved away before. */
	front_flush_first(op);
}

/* "Now" becomes a time, so that both hosts set the same. */
static struct metaop_time time_of(const struct timespec *ts, bool now)
{
	struct timespec t = *ts;
	if (now)
		clock_gettime(CLOCK_REALTIME, &t);
	return (struct metaop_time){.sec = t.tv_sec, .nsec = (uint32_t)t.tv_nsec};
}

static void fill_setattr(struct metaop_op *m, const struct stat *attr, int valid)
{
	if (valid & FUSE_SET_ATTR_MODE)
		m->flags |= METAOP_SET_MODE;
	if (valid & FUSE_SET_ATTR_UID)
		m->flags |= METAOP_SET_UID;
	if (valid & FUSE_SET_ATTR_GID)
		m->flags |= METAOP_SET_GID;
	if (valid & FUSE_SET_ATTR_SIZE)
		m->flags |= METAOP_SET_SIZE;
	if (valid & (FUSE_SET_ATTR_ATIME | FUSE_SET_ATTR_ATIME_NOW))
		m->flags |= METAOP_SET_ATIME;
	if (valid & (FUSE_SET_ATTR_MTIME | FUSE_SET_ATTR_MTIME_NOW))
		m->flags |= METAOP_SET_MTIME;
	m->mode = attr->st_mode & 07777;
	m->uid = attr->st_uid;
	m->gid = attr->st_gid;
	m->size = valid & FUSE_SET_ATTR_SIZE ? (uint64_t)attr->st_size : 0;
	if (m->flags & METAOP_SET_ATIME)
		m->atime = time_of(&attr->st_atim, valid & FUSE_SET_ATTR_ATIME_NOW);
	if (m->flags & METAOP_SET_MTIME)
		m->mtime = time_of(&attr->st_mtim, valid & FUSE_SET_ATTR_MTIME_NOW);
}

static void ll_setattr(fuse_req_t req, fuse_ino_t ino, struct stat *attr, int valid,
		       struct fuse_file_info *fi)
{
	struct store_inode *inode = front_inode_of(req, ino);
	struct metaop_op m = {.kind = METAOP_SETATTR};
	struct stat st;
	fill_setattr(&m, attr, valid);
	struct front *front = front_path_of(req)->front;
	int rc = front_change_owner(front, inode, &m);
	if (rc >= 0 && m.flags == 0)
		rc = front_stat(front, inode, &st);
	if (rc < 0) {
		fuse_reply_err(req, -rc);
		return;
	}
	if (m.flags == 0) {
		fuse_reply_attr(req, &st, 0);
		return;
	}
	struct path_op *op = meta_new(req, REPLY_ATTR, METAOP_SETATTR);
	if (!op)
		return;
	op->inode = store_ref(inode);
	op->meta = m;
	if (fi) /* the kernel cuts a file back if a write beyond its end has failed */
		front_note_handle(op, fi->fh);
	front_cut(op);
}

/* Debian 12's kernel lets everybody change any file's security.* but for file capabilities. */
static bool xattr_answered(fuse_req_t req, const char *name)
{
	if (front_xattr_refused(req, name))
		return true;
	if (front_path_of(req)->move.under_way && strncmp(name, "trusted.libvirt.", 16) == 0) {
		/* libvirt counts the file's users there, and they remain one VM. */
		fuse_reply_err(req, 0);
		return true;
	}
	if (strncmp(name, "security.", 9) != 0 || fuse_req_ctx(req)->uid == 0)
		return false;
	fuse_reply_err(req, EPERM);
	return true;
}

static void set_xattr(fuse_req_t req, struct store_inode *inode, const char *name,
		      const char *value, size_t size, int flags)
{
	struct path_op *op = meta_new(req, REPLY_ERR, METAOP_SETXATTR);
	if (!op)
		return;
	op->inode = store_ref(inode);
	op->meta.name = name;
	op->meta.value = (const uint8_t *)value;
	op->meta.value_len = (uint32_t)size;
	op->meta.flags = (uint32_t)flags;
	path_guest_submit(op);
}

void front_note_writer(fuse_req_t req, struct store_inode *inode)
{
	const char *value = inode->qemus > 0 ? VT_WRITER_OPEN : VT_WRITER_CLOSED;
	set_xattr(req, inode, VT_WRITER_ATTRIBUTE, value, strlen(value), 0);
}

static void ll_setxattr(fuse_req_t req, fuse_ino_t ino, const char *name, const char *value,
			size_t size, int flags)
{
	size_t len = strlen(name);
	if (xattr_answered(req, name))
		return;
	if (size > METAOP_VALUE_MAX)
		fuse_reply_err(req, E2BIG);
	else if (len == 0 || len > METAOP_NAME_MAX)
		fuse_reply_err(req, ERANGE);
	else if (strcmp(name, VT_WRITER_ATTRIBUTE) == 0)
		front_note_writer(req, front_inode_of(req, ino));
	else
		set_xattr(req, front_inode_of(req, ino), name, value, size, flags);
}

static void ll_removexattr(fuse_req_t req, fuse_ino_t ino, const char *name)
{
	size_t len = strlen(name);
	struct path_op *op = NULL;
	if (xattr_answered(req, name))
		return;
	if (len == 0 || len > METAOP_NAME_MAX)
		fuse_reply_err(req, ERANGE);
	else
		op = meta_new(req, REPLY_ERR, METAOP_REMOVEXATTR);
	if (!op)
		return;
	op->inode = store_ref(front_inode_of(req, ino));
	op->meta.name = name;
	path_guest_submit(op);
}

void front_name_ops(struct fuse_lowlevel_ops *ops)
{
	ops->mknod = ll_mknod;
	ops->mkdir = ll_mkdir;
	ops->symlink = ll_symlink;
	ops->link = ll_link;
	ops->unlink = ll_unlink;
	ops->rmdir = ll_rmdir;
	ops->rename = ll_rename;
	ops->setattr = ll_setattr;
	ops->setxattr = ll_setxattr;
	ops->removexattr = ll_removexattr;
}
