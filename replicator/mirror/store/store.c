// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The store's table of inodes: lookup by name, inode number and session id, reference counts, and
 * the lists of inodes that still have to be flushed.
 */
#include "mirror/store/store.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "mirror/store/internal.h"

static uint64_t ino_of(const struct vt_hash_link *link)
{
	return VT_HASH_ENTRY(link, struct store_inode, by_ino)->ino;
}

static uint64_t id_of(const struct vt_hash_link *link)
{
	return VT_HASH_ENTRY(link, struct store_inode, by_id)->id;
}

/* Takes over fd. */
static struct store_inode *inode_new(struct store *s, int fd, const struct stat *st)
{
	struct store_inode *inode = calloc(1, sizeof *inode);
	if (!inode)
		return NULL;
	inode->store = s;
	inode->ino = st->st_ino;
	inode->mode = st->st_mode;
	inode->direct_fd = -1;
	inode->buffered_fd = -1;
	store_fd_take(inode, fd);
	vt_hash_add(&s->by_ino, &inode->by_ino, inode->ino);
	return inode;
}

static bool takes_long(const struct store_inode *inode)
{
	struct stat st;
	return inode->fd >= 0 && S_ISREG(inode->mode) && fstat(inode->fd, &st) == 0 &&
	       st.st_nlink == 0 && st.st_blocks >= STORE_LARGE_BLOCKS;
}

static void inode_end(struct store_inode *inode)
{
	const struct store *s = inode->store;
	bool later = s->end_file && takes_long(inode);
	int fd = store_fd_leave(inode);
	if (later)
		s->end_file(s->end_ctx, fd);
	else if (fd >= 0)
		close(fd);
	free(inode);
}

static void inode_free(struct store_inode *inode)
{
	vt_hash_remove(&inode->store->by_ino, &inode->by_ino, inode->ino);
	inode_end(inode);
}

static void maybe_free(struct store_inode *inode)
{
	if (inode->refs == 0 && inode->kept == 0 && inode->lookups == 0 && inode->id == 0 &&
	    !inode->in_dirty)
		inode_free(inode);
}

struct store_inode *store_ref(struct store_inode *inode)
{
	inode->refs++;
	return inode;
}

void store_unref(struct store_inode *inode)
{
	if (!inode)
		return;
	assert(inode->refs > 0);
	inode->refs--;
	maybe_free(inode);
}

void store_keep(struct store_inode *inode)
{
	inode->kept++;
}

void store_unkeep(struct store_inode *inode)
{
	assert(inode->kept > 0);
	inode->kept--;
	maybe_free(inode);
}

void store_forget(struct store_inode *inode, uint64_t n)
{
	inode->lookups -= n < inode->lookups ? n : inode->lookups;
	maybe_free(inode);
}

struct store_inode *store_root(struct store *s)
{
	return s->root;
}

struct store_inode *store_by_ino(const struct store *s, uint64_t ino)
{
	VT_HASH_EACH (struct store_inode, inode, by_ino, &s->by_ino, ino)
		if (inode->ino == ino)
			return inode;
	return NULL;
}

/* Finds or makes the inode of an O_PATH descriptor, which is taken over. */
int store_adopt(struct store *s, int fd, struct store_inode **out, struct stat *st)
{
	if (fstatat(fd, "", st, AT_EMPTY_PATH | AT_SYMLINK_NOFOLLOW) < 0) {
		int rc = -errno;
		close(fd);
		return rc;
	}
	if (st->st_dev != s->dev) {
		close(fd);
		return -EXDEV;
	}
	struct store_inode *inode = store_by_ino(s, st->st_ino);
	if (inode && inode->fd >= 0)
		close(fd);
	else if (inode)
		store_fd_take(inode, fd);
	else
		inode = inode_new(s, fd, st);
	if (!inode) {
		close(fd);
		return -ENOMEM;
	}
	inode->mode = st->st_mode;
	*out = store_ref(inode);
	return 0;
}

int store_lookup(struct store *s, struct store_inode *parent, const char *name,
		 struct store_inode **out, struct stat *st)
{
	if (!metaop_name_ok(name))
		return strlen(name) > METAOP_NAME_MAX ? -ENAMETOOLONG : -EINVAL;
	int fd = store_fd_at(parent, name, O_PATH | O_NOFOLLOW, 0);
	if (fd < 0)
		return fd;
	return store_adopt(s, fd, out, st);
}

int store_stat(struct store_inode *inode, struct stat *st)
{
	int fd = store_fd(inode);
	if (fd < 0)
		return fd;
	if (fstatat(fd, "", st, AT_EMPTY_PATH | AT_SYMLINK_NOFOLLOW) < 0)
		return -errno;
	return 0;
}

struct store_inode *store_by_id(struct store *s, uint64_t id)
{
	VT_HASH_EACH (struct store_inode, inode, by_id, &s->by_id, id)
		if (inode->id == id)
			return inode;
	return NULL;
}

void store_set_id(struct store_inode *inode, uint64_t id)
{
	struct vt_hash *table = &inode->store->by_id;
	if (inode->id)
		vt_hash_remove(table, &inode->by_id, inode->id);
	inode->id = id;
	if (id)
		vt_hash_add(table, &inode->by_id, id);
	else
		maybe_free(inode);
}

static void clear_id(struct vt_hash_link *link)
{
	store_set_id(VT_HASH_ENTRY(link, struct store_inode, by_id), 0);
}

void store_clear_ids(struct store *s)
{
	vt_hash_drain(&s->by_id, clear_id);
}

static struct store_inode **dirty_list(struct store *s, bool dirs)
{
	return dirs ? &s->dirty_dirs : &s->dirty_files;
}

void store_dirty(struct store_inode *inode, uint8_t dirty_flags)
{
	struct store *s = inode->store;
	if (!inode->in_dirty && !(dirty_flags & STORE_DATA) && s->listed >= STORE_LISTED_MAX) {
		s->unlisted = true;
		return;
	}
	inode->dirty_flags |= dirty_flags;
	if (inode->in_dirty)
		return;
	inode->in_dirty = true;
	s->listed++;
	inode->dirty_prev = NULL;
	struct store_inode **list = dirty_list(s, S_ISDIR(inode->mode));
	inode->dirty_next = *list;
	if (*list)
		(*list)->dirty_prev = inode;
	*list = inode;
}

struct store_inode *store_dirty_first(struct store *s, bool dirs)
{
	return *dirty_list(s, dirs);
}

uint8_t store_flush_begin(struct store_inode *inode)
{
	uint8_t dirty_flags = inode->dirty_flags;
	inode->dirty_flags = 0;
	inode->syncing++;
	return dirty_flags;
}

static void leave_dirty(struct store_inode *inode)
{
	if (inode->dirty_flags || inode->syncing || !inode->in_dirty)
		return;
	if (inode->dirty_prev)
		inode->dirty_prev->dirty_next = inode->dirty_next;
	else
		*dirty_list(inode->store, S_ISDIR(inode->mode)) = inode->dirty_next;
	if (inode->dirty_next)
		inode->dirty_next->dirty_prev = inode->dirty_prev;
	inode->in_dirty = false;
	inode->store->listed--;
	maybe_free(inode);
}

bool store_whole_due(const struct store *s)
{
	return s->unlisted;
}

static void clean_listed(struct store_inode *list)
{
	for (struct store_inode *next; list; list = next) {
		next = list->dirty_next;
		/*
		 * A kept inode is waiting in another flush, which ends only after that inode is
		 * flushed.
		 */
		if (!(list->dirty_flags & STORE_DATA) && list->syncing == 0 && list->kept == 0)
			store_clean(list);
	}
}

/* Inodes with dirty data keep their descriptors, and are flushed one by one: see fd.c. */
void store_whole_begin(struct store *s)
{
	s->unlisted = false;
	clean_listed(s->dirty_files);
	clean_listed(s->dirty_dirs);
}

void store_whole_end(struct store *s, bool ok)
{
	if (!ok)
		s->unlisted = true;
}

int store_whole_fd(const struct store *s)
{
	int fd = fcntl(s->whole_fd, F_DUPFD_CLOEXEC, 0);
	return fd < 0 ? -errno : fd;
}

void store_flush_end(struct store_inode *inode, uint8_t dirty_flags, bool ok)
{
	assert(inode->syncing > 0);
	inode->syncing--;
	if (!ok)
		inode->dirty_flags |= dirty_flags;
	leave_dirty(inode);
}

void store_clean(struct store_inode *inode)
{
	inode->dirty_flags = 0;
	leave_dirty(inode);
}

static int check_entry(void *ctx, struct store_inode *, const char *name, struct store_inode *inode,
		       const struct stat *st)
{
	struct store_check *check = ctx;
	inode->store->names++;
	if (!S_ISBLK(st->st_mode) && !S_ISCHR(st->st_mode))
		return 0;
	snprintf(check->bad, sizeof check->bad, "%s", name);
	return -ENOTBLK;
}

static int check_tree(struct store *s, const char *unit, const char *dir, struct vt_fail *fail)
{
	struct store_check check = {};
	int rc = store_walk(s, check_entry, &check);
	if (rc == -ENOTBLK)
		return vt_fail(fail, -EINVAL,
			       "unit %s: the store %s holds a device node '%s', which can't be "
			       "mirrored; remove it or move it out of the unit",
			       unit, dir, check.bad);
	if (rc == -EXDEV)
		return vt_fail(fail, rc,
			       "unit %s: something is mounted inside the store %s; unmount it, a "
			       "unit must be one file system",
			       unit, dir);
	if (rc == -ELOOP)
		return vt_fail(fail, -EINVAL,
			       "unit %s: the store %s holds more than %d directories inside each "
			       "other; move the innermost out",
			       unit, dir, STORE_DEPTH_MAX);
	if (rc < 0)
		return vt_fail(fail, rc, "unit %s: can't read the store %s: %s; check the disk",
			       unit, dir, strerror(-rc));
	return 0;
}

static void store_free(struct store *s)
{
	if (s->mount_fd >= 0)
		close(s->mount_fd);
	if (s->whole_fd >= 0)
		close(s->whole_fd);
	vt_hash_free(&s->by_ino);
	vt_hash_free(&s->by_id);
	free(s);
}

/* Takes over fd unless it returns NULL. */
static struct store *store_new(int fd, const struct stat *st)
{
	struct store *s = calloc(1, sizeof *s);
	if (!s)
		return NULL;
	s->dev = st->st_dev;
	s->fds_limit = STORE_FDS_MAX;
	s->mount_fd = openat(fd, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	s->whole_fd = openat(fd, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (s->whole_fd >= 0 && vt_hash_init(&s->by_ino, STORE_TABLE_BITS, ino_of) == 0 &&
	    vt_hash_init(&s->by_id, STORE_TABLE_BITS, id_of) == 0)
		s->root = inode_new(s, fd, st);
	if (s->root)
		return s;
	store_free(s);
	return NULL;
}

int store_open(struct store **out, const char *unit, const char *data_dir, struct vt_fail *fail)
{
	int fd = open(data_dir, O_PATH | O_DIRECTORY | O_CLOEXEC);
	if (fd < 0) {
		int err = errno;
		return vt_fail(fail, -err,
			       "unit %s: can't open the store %s: %s; mount its file system, or "
			       "create the unit on this host",
			       unit, data_dir, strerror(err));
	}
	struct stat st;
	struct store *s = NULL;
	if (fstat(fd, &st) == 0)
		s = store_new(fd, &st);
	if (!s) {
		close(fd);
		return vt_fail(fail, -ENOMEM, "unit %s: no memory for the store's table", unit);
	}
	store_ref(s->root);
	store_fd_probe(s);
	int rc = check_tree(s, unit, data_dir, fail);
	if (rc < 0) {
		store_close(s);
		return rc;
	}
	*out = s;
	return 0;
}

void store_on_end(struct store *s, void (*end)(void *ctx, int fd), void *ctx)
{
	s->end_file = end;
	s->end_ctx = ctx;
}

void store_on_crowd(struct store *s, void (*flush)(void *ctx, struct store_inode *inode), void *ctx)
{
	s->flush_file = flush;
	s->flush_ctx = ctx;
}

bool store_crowded(const struct store *s)
{
	return s->fds >= STORE_FDS_CROWD;
}

static void close_inode(struct vt_hash_link *link)
{
	inode_free(VT_HASH_ENTRY(link, struct store_inode, by_ino));
}

void store_close(struct store *s)
{
	if (!s)
		return;
	vt_hash_drain(&s->by_ino, close_inode);
	store_free(s);
}
