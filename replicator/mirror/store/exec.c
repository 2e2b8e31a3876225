// SPDX-License-Identifier: GPL-2.0-or-later
/* Applies changes of names and attributes to the store, in the same way on both hosts (S4). */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/xattr.h>
#include <time.h>
#include <unistd.h>

#include "mirror/store/internal.h"

/* Gives the new name the attributes op asks for, whatever umask and default ACLs made of it. */
static int dress(struct store_inode *inode, const struct metaop_op *op)
{
	char path[STORE_PROC_PATH];
	int fd = store_fd(inode);
	if (fd < 0)
		return fd;
	if (fchownat(fd, "", op->uid, op->gid, AT_EMPTY_PATH | AT_SYMLINK_NOFOLLOW) < 0)
		return -errno;
	if (!S_ISLNK(op->mode) && chmod(store_proc_path(inode, path), op->mode & 07777) < 0)
		return -errno;
	return 0;
}

static int make(const struct metaop_op *op, struct store_inode *parent)
{
	int fd, dir = store_fd(parent);
	if (dir < 0)
		return dir;
	switch (op->mode & S_IFMT) {
	case S_IFREG:
		fd = store_fd_at(parent, op->name, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW,
				 op->mode & 07777);
		if (fd < 0)
			return fd;
		close(fd);
		return 0;
	case S_IFDIR:
		if (mkdirat(dir, op->name, op->mode & 07777) < 0)
			return -errno;
		return 0;
	case S_IFLNK:
		if (symlinkat(op->target, dir, op->name) < 0)
			return -errno;
		return 0;
	case S_IFIFO:
	case S_IFSOCK:
		if (mknodat(dir, op->name, op->mode, 0) < 0)
			return -errno;
		return 0;
	default:
		return -EPERM;
	}
}

static int exec_create(struct store *s, const struct metaop_op *op, struct store_inode *parent,
		       struct store_inode **made)
{
	struct stat st;
	int rc = make(op, parent);
	if (rc < 0)
		return rc;
	rc = store_lookup(s, parent, op->name, made, &st);
	if (rc >= 0) {
		rc = dress(*made, op);
		if (rc < 0) {
			store_unref(*made);
			*made = NULL;
		}
	}
	if (rc < 0) {
		unlinkat(store_fd(parent), op->name, S_ISDIR(op->mode) ? AT_REMOVEDIR : 0);
		return rc;
	}
	store_dirty(parent, STORE_META);
	if (S_ISREG(op->mode) || S_ISDIR(op->mode))
		store_dirty(*made, STORE_META);
	return 0;
}

static int exec_link(const struct metaop_op *op, struct store_inode *parent,
		     struct store_inode *file, struct store_inode **made)
{
	char path[STORE_PROC_PATH];
	int fd = store_fd(file), dir = store_fd(parent);
	if (fd < 0 || dir < 0)
		return fd < 0 ? fd : dir;
	if (linkat(AT_FDCWD, store_proc_path(file, path), dir, op->name, AT_SYMLINK_FOLLOW) < 0)
		return -errno;
	store_dirty(parent, STORE_META);
	*made = store_ref(file);
	return 0;
}

/*
 * Opens the inode that may be about to lose this name, because an inode that is still referred to
 * must outlive its name. A missing name is left for the caller to detect. Returns 0, or a negative
 * errno if the name must not be removed.
 */
static int hold_name(struct store_inode *parent, const char *name, struct store_inode **out)
{
	struct stat st;
	*out = NULL;
	int rc = store_lookup(parent->store, parent, name, out, &st);
	return rc == -EMFILE || rc == -ENFILE || rc == -ENOMEM ? rc : 0;
}

static int exec_remove(const struct metaop_op *op, struct store_inode *parent)
{
	int flags = op->kind == METAOP_RMDIR ? AT_REMOVEDIR : 0;
	struct store_inode *victim;
	int rc = hold_name(parent, op->name, &victim);
	if (rc >= 0 && unlinkat(store_fd(parent), op->name, flags) < 0)
		rc = -errno;
	store_unref(victim);
	if (rc >= 0)
		store_dirty(parent, STORE_META);
	return rc;
}

static int exec_rename(const struct metaop_op *op, struct store_inode *parent,
		       struct store_inode *parent2)
{
	/* A whiteout is a device node, which a unit must not hold. */
	if (op->flags & ~(uint32_t)(RENAME_NOREPLACE | RENAME_EXCHANGE))
		return -EINVAL;
	struct store_inode *victim;
	int rc = hold_name(parent2, op->name2, &victim);
	int from = store_fd(parent);
	int to = store_fd(parent2);
	if (rc >= 0 && (from < 0 || to < 0))
		rc = from < 0 ? from : to;
	if (rc >= 0 && renameat2(from, op->name, to, op->name2, op->flags) < 0)
		rc = -errno;
	store_unref(victim);
	if (rc < 0)
		return rc;
	store_dirty(parent, STORE_META);
	store_dirty(parent2, STORE_META);
	return 0;
}

static struct timespec time_or_omit(struct metaop_time t, bool set)
{
	struct timespec ts = {.tv_sec = t.sec, .tv_nsec = set ? (long)t.nsec : UTIME_OMIT};
	return ts;
}

void store_set_older_owner(struct store *store, void *ctx, store_shrink shrink)
{
	store->keeper = ctx;
	store->shrink = shrink;
}

void *store_older_owner(const struct store *store)
{
	return store->keeper;
}

void store_on_change(struct store *store, store_change change, void *ctx)
{
	store->change = change;
	store->change_ctx = ctx;
}

void store_note_change(const struct store_inode *inode, uint64_t start, uint64_t end)
{
	const struct store *s = inode->store;
	if (s->change)
		s->change(s->change_ctx, inode->ino, start, end);
}

static int make_shorter(struct store_inode *file, uint64_t size, uint64_t old_size)
{
	const struct store *s = file->store;
	if (size >= old_size)
		return 0;
	store_note_change(file, size, old_size);
	if (s->shrink)
		return s->shrink(s->keeper, file, size, old_size);
	return 0;
}

static int exec_setattr(const struct metaop_op *op, struct store_inode *file)
{
	char path[STORE_PROC_PATH];
	int path_fd = store_fd(file);
	if (path_fd < 0)
		return path_fd;
	if (op->flags & (METAOP_SET_UID | METAOP_SET_GID)) {
		uid_t uid = op->flags & METAOP_SET_UID ? op->uid : (uid_t)-1;
		gid_t gid = op->flags & METAOP_SET_GID ? op->gid : (gid_t)-1;
		if (fchownat(path_fd, "", uid, gid, AT_EMPTY_PATH | AT_SYMLINK_NOFOLLOW) < 0)
			return -errno;
	}
	if (op->flags & METAOP_SET_MODE && chmod(store_proc_path(file, path), op->mode & 07777) < 0)
		return -errno;
	if (op->flags & METAOP_SET_SIZE) {
		if (!S_ISREG(file->mode))
			return -EINVAL;
		int fd = store_write_fd(file);
		struct stat was;
		if (fd < 0)
			return fd;
		if (fstat(fd, &was) < 0)
			return -errno;
		int rc = make_shorter(file, op->size, (uint64_t)was.st_size);
		if (rc < 0)
			return rc;
		file->reaches = 0;
		file->was_cut = op->size < (uint64_t)was.st_size;
		if (ftruncate(fd, (off_t)op->size) < 0)
			return -errno;
		/* a new file has no bytes that could be lost */
		store_dirty(file, was.st_size > 0 ? STORE_DATA : STORE_META);
	}
	if (op->flags & (METAOP_SET_ATIME | METAOP_SET_MTIME)) {
		struct timespec ts[2] = {time_or_omit(op->atime, op->flags & METAOP_SET_ATIME),
					 time_or_omit(op->mtime, op->flags & METAOP_SET_MTIME)};
		if (utimensat(path_fd, "", ts, AT_EMPTY_PATH) < 0)
			return -errno;
	}
	if (S_ISREG(file->mode) || S_ISDIR(file->mode))
		store_dirty(file, STORE_META);
	return 0;
}

static int exec_xattr(const struct metaop_op *op, struct store_inode *file)
{
	char path[STORE_PROC_PATH];
	int rc = store_fd(file);
	if (rc < 0)
		return rc;
	store_proc_path(file, path);
	if (op->kind == METAOP_SETXATTR)
		rc = setxattr(path, op->name, op->value, op->value_len, (int)op->flags);
	else
		rc = removexattr(path, op->name);
	if (rc < 0)
		return -errno;
	if (S_ISREG(file->mode) || S_ISDIR(file->mode))
		store_dirty(file, STORE_META);
	return 0;
}

/* Whether the inodes that this kind of change is about were given. */
static bool complete(const struct metaop_op *op, const struct store_inode *parent,
		     const struct store_inode *parent2, const struct store_inode *file)
{
	switch (op->kind) {
	case METAOP_CREATE:
	case METAOP_UNLINK:
	case METAOP_RMDIR:
		return parent;
	case METAOP_LINK:
		return parent && file;
	case METAOP_RENAME:
		return parent && parent2;
	default:
		return file;
	}
}

int store_exec(struct store *s, const struct metaop_op *op, struct store_inode *parent,
	       struct store_inode *parent2, struct store_inode *file, struct store_inode **made)
{
	*made = NULL;
	if (!complete(op, parent, parent2, file))
		return -EINVAL;
	switch (op->kind) {
	case METAOP_CREATE:
		return exec_create(s, op, parent, made);
	case METAOP_LINK:
		return exec_link(op, parent, file, made);
	case METAOP_UNLINK:
	case METAOP_RMDIR:
		return exec_remove(op, parent);
	case METAOP_RENAME:
		return exec_rename(op, parent, parent2);
	case METAOP_SETATTR:
		return exec_setattr(op, file);
	case METAOP_SETXATTR:
	case METAOP_REMOVEXATTR:
		return exec_xattr(op, file);
	default:
		return -EINVAL;
	}
}
