// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/store/older.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "mirror/store/clone.h"

#define DATA "data"
#define KEPT "before"	  /* complete and durable, as long as ABOUT is in it */
#define MADE "before.new" /* never read */
#define OLD "before.old"  /* its content is to be deleted */
#define ABOUT "about"
#define ABOUT_MAX 256

static int failed(struct vt_fail *fail, const char *what)
{
	int err = errno;
	return vt_fail(fail, -err, "%s: %s", what, strerror(err));
}

static int open_dir(int at, const char *name)
{
	return openat(at, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
}

/* Only one process at a time makes or deletes copies. */
static int open_store(const char *store, bool lock, struct vt_fail *fail)
{
	int dir = open(store, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (dir >= 0 && (!lock || flock(dir, LOCK_EX) == 0))
		return dir;
	int rc = failed(fail, store);
	if (dir >= 0)
		close(dir);
	return rc;
}

/* ---- what is there --------------------------------------------------------------------------- */

/* Writes the file ABOUT. Its inode number identifies the older copy, even after an exchange. */
static int write_about(int kept, uint64_t era, int64_t last_write_s, struct vt_fail *fail)
{
	char text[ABOUT_MAX];
	struct stat st;
	if (fstatat(kept, DATA, &st, AT_SYMLINK_NOFOLLOW) < 0)
		return failed(fail, DATA);
	int n = snprintf(text, sizeof text, "inode = %llu\nera = %llu\nlast_write = %lld\n",
			 (unsigned long long)st.st_ino, (unsigned long long)era,
			 (long long)last_write_s);
	int fd = openat(kept, ABOUT, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0600);
	if (fd < 0)
		return failed(fail, ABOUT);
	int rc = 0;
	errno = ENOSPC; /* a short write sets none */
	if (write(fd, text, (size_t)n) != n)
		rc = failed(fail, ABOUT);
	close(fd);
	return rc;
}

static int read_about(int kept, uint64_t *inode, struct store_older *out, struct vt_fail *fail)
{
	char text[ABOUT_MAX] = "";
	unsigned long long number = 0, era = 0;
	long long last_write_s = 0;
	int fd = openat(kept, ABOUT, O_RDONLY | O_NOFOLLOW | O_CLOEXEC);
	int rc = 0;
	if (fd < 0 || read(fd, text, sizeof text - 1) < 0)
		rc = failed(fail, KEPT "/" ABOUT);
	if (fd >= 0)
		close(fd);
	if (rc == 0 && sscanf(text, "inode = %20llu\nera = %20llu\nlast_write = %20lld\n", &number,
			      &era, &last_write_s) != 3)
		rc = vt_fail(fail, -EBADMSG, "%s is damaged", KEPT "/" ABOUT);
	*inode = number;
	*out = (struct store_older){.era = era, .last_write_s = last_write_s};
	return rc;
}

/* Returns 1 if name is the directory with this inode number, 0 if not, or a negative errno. */
static int is_inode(int dir, const char *name, uint64_t inode, struct vt_fail *fail)
{
	struct stat st;
	if (fstatat(dir, name, &st, AT_SYMLINK_NOFOLLOW) < 0) {
		if (errno == ENOENT)
			return 0;
		return failed(fail, name);
	}
	return S_ISDIR(st.st_mode) && st.st_ino == inode;
}

static bool is_there(int dir, const char *name)
{
	return faccessat(dir, name, F_OK, AT_SYMLINK_NOFOLLOW) == 0;
}

static bool is_absent(int dir, const char *name)
{
	return !is_there(dir, name) && errno == ENOENT;
}

static int place_of(int dir, int kept, uint64_t inode, struct vt_fail *fail)
{
	int rc = is_inode(kept, DATA, inode, fail);
	if (rc != 0)
		return rc < 0 ? rc : STORE_OLDER_KEPT;
	rc = is_inode(dir, DATA, inode, fail);
	if (rc != 0)
		return rc < 0 ? rc : STORE_OLDER_IN_USE;
	return vt_fail(fail, -ESTALE, "%s belongs to another store", KEPT);
}

static bool is_given_up(int dir)
{
	return is_there(dir, KEPT) && is_absent(dir, KEPT "/" ABOUT);
}

static int find_in_dir(int dir, struct store_older *out, struct vt_fail *fail)
{
	uint64_t inode;
	if (is_given_up(dir))
		return STORE_OLDER_NONE;
	int kept = open_dir(dir, KEPT);
	if (kept < 0 && errno == ENOENT)
		return STORE_OLDER_NONE;
	if (kept < 0)
		return failed(fail, KEPT);
	int rc = read_about(kept, &inode, out, fail);
	if (rc == 0)
		rc = place_of(dir, kept, inode, fail);
	/*
	 * In doubt the copy counts as linked, because links must never be used without a restore.
	 */
	out->linked = !is_absent(kept, STORE_FILES) || !is_absent(kept, STORE_TWINS);
	close(kept);
	return rc;
}

int store_older_find(const char *store, struct store_older *out, struct vt_fail *fail)
{
	int dir = open_store(store, false, fail);
	*out = (struct store_older){};
	if (dir < 0)
		return dir;
	int rc = find_in_dir(dir, out, fail);
	close(dir);
	return rc;
}

bool store_older_leftovers(const char *store)
{
	int dir = open_store(store, false, NULL);
	bool any = dir >= 0 && (is_there(dir, MADE) || is_there(dir, OLD) || is_given_up(dir));
	if (dir >= 0)
		close(dir);
	return any;
}

/* ---- its life -------------------------------------------------------------------------------- */

/* Invalidates a copy with one rename into OLD. Deleting takes long, and is done later. */
static int put_aside(int dir, const char *name, struct vt_fail *fail)
{
	char number[24];
	struct stat st;
	if (fstatat(dir, name, &st, AT_SYMLINK_NOFOLLOW) < 0) {
		if (errno == ENOENT)
			return 0;
		return failed(fail, name);
	}
	snprintf(number, sizeof number, "%llu", (unsigned long long)st.st_ino);
	if (mkdirat(dir, OLD, 0700) < 0 && errno != EEXIST)
		return failed(fail, name);
	int old = open_dir(dir, OLD);
	if (old < 0)
		return failed(fail, name);
	int rc = 0;
	if (renameat(dir, name, old, number) < 0 || fsync(dir) < 0)
		rc = failed(fail, name);
	close(old);
	return rc;
}

static int make(int dir, uint64_t era, bool links, struct vt_fail *fail)
{
	int64_t last_write_s = 0;
	int made = -1;
	if (mkdirat(dir, MADE, 0700) == 0)
		made = open_dir(dir, MADE);
	int data = open_dir(dir, DATA);
	int rc;
	if (made < 0)
		rc = failed(fail, MADE);
	else if (data < 0)
		rc = failed(fail, DATA);
	else if (links)
		rc = store_link_tree(data, made, DATA, &last_write_s, fail);
	else
		rc = store_clone_tree(data, made, DATA, &last_write_s, fail);
	if (rc == 0)
		rc = write_about(made, era, last_write_s, fail);
	if (rc == 0 && syncfs(dir) < 0)
		rc = failed(fail, MADE);
	if (made >= 0)
		close(made);
	if (data >= 0)
		close(data);
	return rc;
}

int store_older_keep(const char *store, uint64_t era, bool links, struct vt_fail *fail)
{
	int dir = open_store(store, true, fail);
	if (dir < 0)
		return dir;
	int rc = put_aside(dir, MADE, fail);
	if (rc == 0)
		rc = make(dir, era, links, fail);
	if (rc == 0)
		rc = put_aside(dir, KEPT, fail);
	if (rc == 0 && (renameat(dir, MADE, dir, KEPT) < 0 || fsync(dir) < 0))
		rc = failed(fail, KEPT);
	close(dir);
	return rc;
}

static int give_up(int dir, struct vt_fail *fail)
{
	int kept = open_dir(dir, KEPT);
	if (kept < 0 && errno == ENOENT)
		return 0;
	if (kept < 0)
		return failed(fail, KEPT);
	bool gone = unlinkat(kept, ABOUT, 0) == 0 || errno == ENOENT;
	int rc = 0;
	if (!gone || fsync(kept) < 0)
		rc = failed(fail, KEPT "/" ABOUT);
	close(kept);
	return rc;
}

int store_older_give_up(const char *store, struct vt_fail *fail)
{
	int dir = open_store(store, false, fail);
	if (dir < 0)
		return dir;
	int rc = give_up(dir, fail);
	close(dir);
	return rc;
}

/* This needs no free space, because it is how a full disk gets space back. */
int store_older_drop(const char *store, bool all, struct vt_fail *fail)
{
	int dir = open_store(store, true, fail);
	if (dir < 0)
		return dir;
	int rc = 0;
	if (all)
		rc = give_up(dir, fail);
	if (rc == 0 && is_given_up(dir))
		rc = store_delete_tree(dir, KEPT, fail);
	if (rc == 0)
		rc = store_delete_tree(dir, MADE, fail);
	if (rc == 0)
		rc = store_delete_tree(dir, OLD, fail);
	close(dir);
	return rc;
}

int store_older_exchange(const char *store, struct vt_fail *fail)
{
	int dir = open_store(store, false, fail);
	if (dir < 0)
		return dir;
	int kept = open_dir(dir, KEPT);
	int rc = 0;
	if (kept < 0)
		rc = failed(fail, KEPT);
	if (rc == 0 && renameat2(dir, DATA, kept, DATA, RENAME_EXCHANGE) < 0)
		rc = failed(fail, "cannot exchange " DATA " and " KEPT "/" DATA);
	if (rc == 0 && (fsync(kept) < 0 || fsync(dir) < 0))
		rc = failed(fail, KEPT);
	if (kept >= 0)
		close(kept);
	close(dir);
	return rc;
}
