// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Descriptors of the store's inodes. They are a cache: above STORE_FDS_MAX those that were used
 * longest ago are closed, and opened again by the file system's handle. Three kinds of inodes keep
 * theirs:
 * - those that an operation refers to;
 * - those without a name, which would end with the last descriptor; whoever takes a name away opens
 *   its inode first (exec.c);
 * - those with data that no flush has made durable: the kernel forgets a failed write with the
 *   inode, and the next fsync would succeed. There may be any number of them, so they are flushed.
 */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>
#include <linux/fs.h>

#include "mirror/store/internal.h"

/* This alignment suits every disk. It is used if the kernel does not report one. */
#define ALIGN_SAFE 4096u
#define NOT_POSSIBLE (-2)

/*
 * The most inodes that are examined when too many descriptors are open. At most half of the open
 * ones are examined, so that recently used ones stay open.
 */
#define EVICT_SCAN_MAX 256u

/* ---- the list of open inodes, ordered by last use ---- */

static void take_out(struct store_inode *inode)
{
	struct store *s = inode->store;
	*(inode->hotter ? &inode->hotter->colder : &s->hot) = inode->colder;
	*(inode->colder ? &inode->colder->hotter : &s->cold) = inode->hotter;
	inode->hotter = inode->colder = NULL;
}

static void put_first(struct store_inode *inode)
{
	struct store *s = inode->store;
	inode->colder = s->hot;
	*(s->hot ? &s->hot->hotter : &s->cold) = inode;
	s->hot = inode;
}

static bool listed(const struct store_inode *inode)
{
	return inode->hotter || inode->store->hot == inode;
}

static void used(struct store_inode *inode)
{
	struct store *s = inode->store;
	if (!s || s->hot == inode || !listed(inode))
		return;
	take_out(inode);
	put_first(inode);
}

/* ---- closing ---- */

static void close_data(struct store_inode *inode)
{
	struct store *s = inode->store;
	if (inode->direct_fd >= 0) {
		close(inode->direct_fd);
		s->fds--;
	}
	if (inode->buffered_fd >= 0) {
		close(inode->buffered_fd);
		s->fds--;
	}
	inode->direct_fd = -1;
	inode->buffered_fd = -1;
	inode->read_only = false;
}

void store_release_data(struct store_inode *inode)
{
	if (inode->opens == 0 && inode->refs == 0 && inode->syncing == 0)
		close_data(inode);
}

union handle {
	struct file_handle h;
	uint8_t bytes[sizeof(struct file_handle) + STORE_HANDLE_MAX];
};

static bool remember_handle(struct store_inode *inode)
{
	union handle u = {.h.handle_bytes = STORE_HANDLE_MAX};
	int mount_id;
	if (name_to_handle_at(inode->fd, "", &u.h, &mount_id, AT_EMPTY_PATH) < 0)
		return false;
	inode->handle_len = (uint8_t)u.h.handle_bytes;
	inode->handle_type = u.h.handle_type;
	memcpy(inode->handle, u.h.f_handle, u.h.handle_bytes);
	return true;
}

static int open_handle(const struct store_inode *inode)
{
	union handle u = {.h.handle_bytes = inode->handle_len, .h.handle_type = inode->handle_type};
	memcpy(u.h.f_handle, inode->handle, inode->handle_len);
	int fd = open_by_handle_at(inode->store->mount_fd, &u.h, O_PATH | O_NOFOLLOW | O_CLOEXEC);
	return fd < 0 ? -errno : fd;
}

static void close_inode(struct store_inode *inode)
{
	struct store *s = inode->store;
	struct stat st;
	if (inode->refs > 0 || inode->opens > 0 || inode->syncing > 0)
		return;
	if (inode->dirty_flags & STORE_DATA) {
		if (s->flush_file)
			s->flush_file(s->flush_ctx, inode);
		return;
	}
	close_data(inode);
	if (s->mount_fd < 0)
		return;
	if (fstat(inode->fd, &st) < 0 || st.st_nlink == 0 || !remember_handle(inode))
		return;
	close(inode->fd);
	inode->fd = -1;
	s->fds--;
	s->open_inodes--;
	take_out(inode);
}

static void make_room(struct store *s)
{
	if (s->making_room) /* a flush opens its file */
		return;
	s->making_room = true;
	for (unsigned n = s->open_inodes / 2 < EVICT_SCAN_MAX ? s->open_inodes / 2 : EVICT_SCAN_MAX;
	     n > 0; n--) {
		struct store_inode *inode = s->cold;
		take_out(inode);
		put_first(inode);
		close_inode(inode);
	}
	/* If all of these are in use, a few more may be opened before the next scan. */
	unsigned next = s->fds + EVICT_SCAN_MAX / 4;
	s->fds_limit = next > STORE_FDS_MAX ? next : STORE_FDS_MAX;
	s->making_room = false;
}

/*
 * Closes descriptors if the process or the host has run out. Returns true if the caller should
 * retry, which happens only once.
 */
static bool made_room(struct store *s, int err, bool *tried)
{
	if ((err != EMFILE && err != ENFILE) || *tried)
		return false;
	*tried = true;
	make_room(s);
	return true;
}

/* ---- O_PATH ---- */

void store_fd_take(struct store_inode *inode, int fd)
{
	struct store *s = inode->store;
	inode->fd = fd;
	s->fds++;
	if (s->root) { /* the first one is the root itself, which stays */
		s->open_inodes++;
		put_first(inode);
	}
	if (s->fds >= s->fds_limit)
		make_room(s);
}

int store_fd_leave(struct store_inode *inode)
{
	struct store *s = inode->store;
	int fd = inode->fd;
	close_data(inode);
	if (fd < 0)
		return fd;
	if (listed(inode)) {
		s->open_inodes--;
		take_out(inode);
	}
	s->fds--;
	return fd;
}

void store_fd_probe(struct store *s)
{
	if (s->mount_fd < 0)
		return;
	int fd = -1;
	if (remember_handle(s->root))
		fd = open_handle(s->root);
	if (fd < 0) {
		close(s->mount_fd);
		s->mount_fd = -1;
		return;
	}
	close(fd);
}

int store_fd(struct store_inode *inode)
{
	bool tried = false;
	if (inode->fd >= 0) {
		used(inode);
		return inode->fd;
	}
	int fd;
	do
		fd = open_handle(inode);
	while (fd < 0 && made_room(inode->store, -fd, &tried));
	if (fd >= 0)
		store_fd_take(inode, fd);
	return fd;
}

int store_fd_at(struct store_inode *dir, const char *name, int flags, mode_t mode)
{
	bool tried = false;
	int at = store_fd(dir), fd;
	if (at < 0)
		return at;
	dir->refs++; /* making room must not close it */
	do
		fd = openat(at, name, flags | O_CLOEXEC, mode);
	while (fd < 0 && made_room(dir->store, errno, &tried));
	int err = errno;
	dir->refs--;
	return fd < 0 ? -err : fd;
}

const char *store_proc_path(struct store_inode *inode, char *out)
{
	snprintf(out, STORE_PROC_PATH, "/proc/self/fd/%d", store_fd(inode));
	return out;
}

/* ---- data ---- */

static int open_for(struct store_inode *inode, int access, int extra)
{
	char path[STORE_PROC_PATH];
	struct store *s = inode->store;
	int flags = S_ISDIR(inode->mode) ? O_RDONLY | O_DIRECTORY : access;
	bool tried = false;
	int fd = store_fd(inode);
	if (fd < 0)
		return fd;
	inode->refs++; /* making room must not close it */
	if (s->fds >= s->fds_limit)
		make_room(s);
	store_proc_path(inode, path);
	do
		fd = open(path, flags | extra | O_CLOEXEC);
	while (fd < 0 && made_room(s, errno, &tried));
	int err = errno;
	inode->refs--;
	if (fd < 0)
		return -err;
	s->fds++;
	return fd;
}

/* Falls back to read-only, because a write-protected file can still be read and flushed. */
static int open_data(struct store_inode *inode, int extra)
{
	int fd = open_for(inode, O_RDWR, extra);
	if (!store_protected(fd) && fd != -EROFS)
		return fd;
	fd = open_for(inode, O_RDONLY, extra);
	if (fd >= 0)
		inode->read_only = true;
	return fd;
}

int store_data_fd(struct store_inode *inode)
{
	if (inode->buffered_fd < 0) {
		if (!S_ISREG(inode->mode) && !S_ISDIR(inode->mode))
			return -EINVAL;
		int fd = open_data(inode, 0);
		if (fd < 0)
			return fd;
		inode->buffered_fd = fd;
	}
	used(inode);
	return inode->buffered_fd;
}

/* The descriptor keeps its number: reads may be using it. */
static int open_again(struct store_inode *inode, int old, int extra)
{
	int fd = open_for(inode, O_RDWR, extra);
	if (fd < 0)
		return fd;
	int rc = 0;
	if (dup3(fd, old, O_CLOEXEC) < 0)
		rc = -errno;
	close(fd);
	inode->store->fds--;
	return rc;
}

int store_write_fd(struct store_inode *inode)
{
	int fd = store_data_fd(inode);
	if (fd < 0 || !inode->read_only)
		return fd;
	int rc = open_again(inode, fd, 0); /* the protection may have been taken away */
	if (rc >= 0 && inode->direct_fd >= 0)
		rc = open_again(inode, inode->direct_fd, O_DIRECT);
	if (rc < 0)
		return rc;
	inode->read_only = false;
	return fd;
}

bool store_is_protected(struct store_inode *inode)
{
	struct statx stx;
	int fd = store_fd(inode);
	return fd >= 0 && statx(fd, "", AT_EMPTY_PATH, 0, &stx) == 0 &&
	       (stx.stx_attributes & (STATX_ATTR_IMMUTABLE | STATX_ATTR_APPEND)) != 0;
}

bool store_unprotect(struct store_inode *inode)
{
	char path[STORE_PROC_PATH];
	int flags = 0;
	if ((!S_ISREG(inode->mode) && !S_ISDIR(inode->mode)) || !store_is_protected(inode))
		return false;
	int fd = open(store_proc_path(inode, path), O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return false;
	bool done = ioctl(fd, FS_IOC_GETFLAGS, &flags) == 0;
	flags &= ~(FS_IMMUTABLE_FL | FS_APPEND_FL);
	done = done && ioctl(fd, FS_IOC_SETFLAGS, &flags) == 0;
	close(fd);
	return done;
}

static void probe_align(struct store_inode *inode)
{
	struct statx stx = {};
	inode->align = ALIGN_SAFE;
	inode->mem_align = ALIGN_SAFE;
	if (statx(inode->direct_fd, "", AT_EMPTY_PATH, STATX_DIOALIGN, &stx) < 0 ||
	    !(stx.stx_mask & STATX_DIOALIGN))
		return;
	if (stx.stx_dio_offset_align == 0 || stx.stx_dio_offset_align > ALIGN_SAFE) {
		close(inode->direct_fd);
		inode->store->fds--;
		inode->direct_fd = NOT_POSSIBLE;
		inode->align = 0;
		return;
	}
	inode->align = stx.stx_dio_offset_align;
	inode->mem_align = stx.stx_dio_mem_align;
}

uint32_t store_direct_align(struct store_inode *inode)
{
	if (inode->direct_fd == -1) {
		int fd = -EINVAL;
		if (S_ISREG(inode->mode))
			fd = open_data(inode, O_DIRECT);
		bool later = fd == -EMFILE || fd == -ENFILE;
		if (fd < 0)
			inode->direct_fd = later ? -1 : NOT_POSSIBLE;
		else
			inode->direct_fd = fd;
		inode->align = 0;
		if (fd >= 0)
			probe_align(inode);
	}
	used(inode);
	return inode->direct_fd >= 0 ? inode->align : 0;
}

int store_direct_fd(struct store_inode *inode, uint64_t offset, uint64_t length, const void *mem)
{
	uint32_t align = store_direct_align(inode);
	if (align == 0 || ((offset | length) & (align - 1)) != 0)
		return -1;
	if (inode->read_only && store_write_fd(inode) < 0)
		return -1;
	if (((uintptr_t)mem & (inode->mem_align - 1)) != 0)
		return -1;
	return inode->direct_fd;
}

static ssize_t read_place(struct store_inode *inode, char out[PATH_MAX])
{
	char link[STORE_PROC_PATH];
	return readlink(store_proc_path(inode, link), out, PATH_MAX);
}

char *store_path_in_unit(struct store_inode *inode, const char *name, char *room)
{
	ssize_t root = read_place(store_root(inode->store), room), length = read_place(inode, room);
	if (root <= 0 || length < root || (size_t)length + strlen(name) + 2 > PATH_MAX)
		return NULL;
	snprintf(room + length, PATH_MAX - (size_t)length, "%s%s", name[0] ? "/" : "", name);
	return room[root] ? room + root + 1 : NULL;
}
