// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Restores the older copy from its undo files (store/undo.h): first the content, then the sizes,
 * then the attributes. All undo files are checked before anything is written.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "mirror/store/clone.h"
#include "mirror/store/undo.h"
#include "mirror/store/undo_read.h"

struct restorer {
	/*
	 * The directories of the older copy, of its files by inode number, and of their attributes.
	 */
	int before, files, twins;
	unsigned olds;	/* the number of undo files */
	uint64_t inode; /* of fd */
	int fd;		/* the file written to last; -1: none */
	struct undo_table done;
	struct vt_fail *fail;
	struct undo_reader in;
};

static int failed(struct vt_fail *fail, const char *what)
{
	int err = errno;
	return vt_fail(fail, -err, "cannot restore %s: %s", what, strerror(err));
}

static int each_file(struct restorer *r, int dir, int (*act)(struct restorer *r, const char *name))
{
	int error = 0;
	VT_DIR_EACH_AT (e, dir, ".", &error) {
		if (e.name[0] == '.')
			continue;
		int rc = act(r, e.name);
		if (rc != 0)
			return rc;
	}
	errno = -error;
	if (error)
		return failed(r->fail, "a directory");
	return 0;
}

static int is_in(struct restorer *r, int dir, const char *dir_name, const char *number)
{
	if (faccessat(dir, number, F_OK, AT_SYMLINK_NOFOLLOW) == 0)
		return 0;
	if (errno == ENOENT)
		return vt_fail(r->fail, -EBADMSG, "before/%s/%s is missing", dir_name, number);
	return failed(r->fail, number);
}

static int has_file(struct restorer *r, const char *number)
{
	return is_in(r, r->files, STORE_FILES, number);
}

static int has_twin(struct restorer *r, const char *number)
{
	return is_in(r, r->twins, STORE_TWINS, number);
}

/* Counts the undo files. Their numbers have no gaps, unless a file was lost. */
static int count_old(struct restorer *r, const char *name)
{
	r->olds +=
	    strncmp(name, "old.", 4) == 0 && name[4] && !name[4 + strspn(name + 4, "0123456789")];
	return 0;
}

static int set_size(struct restorer *r, const char *number)
{
	struct stat old, now;
	if (fstatat(r->twins, number, &old, AT_SYMLINK_NOFOLLOW) < 0 ||
	    fstatat(r->files, number, &now, AT_SYMLINK_NOFOLLOW) < 0)
		return failed(r->fail, number);
	if (old.st_size == now.st_size)
		return 0;
	int fd = openat(r->files, number, O_WRONLY | O_NOFOLLOW | O_CLOEXEC);
	if (fd < 0)
		return failed(r->fail, number);
	int rc = 0;
	if (ftruncate(fd, old.st_size) < 0)
		rc = failed(r->fail, number);
	close(fd);
	return rc;
}

static int set_attributes(struct restorer *r, const char *number)
{
	if (store_is_immutable(r->files, number))
		return 0; /* nobody has changed it */
	return store_copy_attributes(r->twins, r->files, number, r->fail);
}

static int open_file(struct restorer *r, uint64_t inode)
{
	char number[24];
	if (r->fd >= 0 && r->inode == inode)
		return 0;
	if (r->fd >= 0)
		close(r->fd);
	snprintf(number, sizeof number, "%llu", (unsigned long long)inode);
	r->inode = inode;
	r->fd = openat(r->files, number, O_WRONLY | O_NOFOLLOW | O_CLOEXEC);
	return r->fd < 0 ? -errno : 0;
}

/* The first record of a grain has what was there before the resync. */
static int put_back(struct restorer *r, const struct undo_head *h)
{
	const int hole = FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE;
	if (undo_table_has(&r->done, h->inode, h->offset / STORE_UNDO_GRAIN))
		return 0;
	int rc = open_file(r, h->inode);
	if (rc == -ENOENT) /* the file was created during the resync */
		return 0;
	if (rc == 0 && h->stored > 0 &&
	    pwrite(r->fd, r->in.record + UNDO_HEAD, h->stored, (off_t)h->offset) !=
		(ssize_t)h->stored)
		rc = errno ? -errno : -ENOSPC;
	/* the rest was a hole, or behind the end */
	if (rc == 0 && h->stored < STORE_UNDO_GRAIN &&
	    fallocate(r->fd, hole, (off_t)(h->offset + h->stored), STORE_UNDO_GRAIN - h->stored) <
		0)
		rc = -errno;
	if (rc < 0)
		return rc;
	return undo_table_add(&r->done, h->inode, h->offset / STORE_UNDO_GRAIN);
}

static ssize_t read_at(void *ctx, uint8_t *out, size_t length, uint64_t at)
{
	size_t have = 0;
	while (have < length) {
		ssize_t n = pread(*(int *)ctx, out + have, length - have, (off_t)(at + have));
		if (n < 0)
			return -errno;
		if (n == 0)
			break;
		have += (size_t)n;
	}
	return (ssize_t)have;
}

static int read_old(struct restorer *r, int fd, const char *name, bool writes)
{
	int found;
	r->in = (struct undo_reader){.read = read_at, .ctx = &fd};
	while ((found = undo_next(&r->in)) == UNDO_GRAIN) {
		errno = 0;
		if (!writes)
			continue;
		int rc = put_back(r, &r->in.head);
		if (rc < 0)
			return vt_fail(r->fail, rc, "cannot restore the old content: %s",
				       strerror(-rc));
	}
	if (found == UNDO_DAMAGED)
		return vt_fail(r->fail, -EBADMSG, "%s is damaged at byte %llu", name,
			       (unsigned long long)r->in.at);
	if (found < 0) /* a file system's checksum error is not UNDO_DAMAGED */
		return vt_fail(r->fail, found == -EBADMSG ? -EIO : found,
			       "%s cannot be read behind byte %llu: %s", name,
			       (unsigned long long)r->in.at, strerror(-found));
	return 0;
}

static int read_olds(struct restorer *r, const char *store, bool writes)
{
	char path[4096];
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < r->olds; i++) {
		snprintf(path, sizeof path, "%s/" UNDO_NAME, store, i);
		int fd = open(path, O_RDONLY | O_NOFOLLOW | O_CLOEXEC);
		if (fd < 0) {
			if (errno == ENOENT)
				return vt_fail(r->fail, -EBADMSG, "%s is missing", path);
			return failed(r->fail, path);
		}
		rc = read_old(r, fd, path, writes);
		close(fd);
	}
	return rc;
}

/*
 * Checks that the restore can be completed. The files hold the newer copy; although that is
 * incomplete, it must not be given up for half of the older one.
 */
static int check(struct restorer *r, const char *store)
{
	int rc = each_file(r, r->twins, has_file);
	if (rc == 0)
		rc = each_file(r, r->files, has_twin);
	if (rc == 0)
		rc = each_file(r, r->before, count_old);
	if (rc < 0)
		return rc;
	return read_olds(r, store, false);
}

static int open_dir(const char *store, const char *name, struct vt_fail *fail)
{
	char path[4096];
	snprintf(path, sizeof path, "%s/before/%s", store, name);
	int fd = open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	if (fd < 0)
		return failed(fail, path);
	return fd;
}

static int open_dirs(struct restorer *r, const char *store)
{
	r->before = open_dir(store, ".", r->fail);
	if (r->before < 0)
		return r->before;
	r->files = open_dir(store, STORE_FILES, r->fail);
	if (r->files < 0)
		return r->files;
	r->twins = open_dir(store, STORE_TWINS, r->fail);
	if (r->twins < 0)
		return r->twins;
	return 0;
}

int store_undo_restore(const char *store, struct vt_fail *fail)
{
	struct restorer *r = calloc(1, sizeof *r);
	if (!r)
		return vt_fail(fail, -ENOMEM, "out of memory");
	r->fail = fail;
	r->fd = -1;
	r->before = r->files = r->twins = -1;
	int rc = open_dirs(r, store);
	if (rc == 0)
		rc = check(r, store);
	if (rc == 0)
		rc = read_olds(r, store, true);
	if (rc == 0) /* a record may reach further, if the file had become longer before */
		rc = each_file(r, r->twins, set_size);
	if (rc == 0)
		rc = each_file(r, r->twins, set_attributes);
	if (rc == 0 && syncfs(r->files) < 0)
		rc = failed(fail, store);
	if (r->fd >= 0)
		close(r->fd);
	if (r->before >= 0)
		close(r->before);
	if (r->files >= 0)
		close(r->files);
	if (r->twins >= 0)
		close(r->twins);
	undo_table_free(&r->done);
	free(r);
	return rc;
}
