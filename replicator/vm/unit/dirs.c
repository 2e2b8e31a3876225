// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/unit/dirs.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/mounts/mountinfo.h"

int dir_join(char *out, const char *dir, const char *name)
{
	int n = snprintf(out, DIR_PATH_MAX, "%s/%s", strcmp(dir, "/") == 0 ? "" : dir, name);
	return n < 0 || n >= DIR_PATH_MAX ? -ENAMETOOLONG : 0;
}

void dir_parent(char *out, const char *path)
{
	const char *slash = strrchr(path, '/');
	size_t n = slash && slash != path ? (size_t)(slash - path) : 1;
	snprintf(out, DIR_PATH_MAX, "%.*s", (int)n, path);
}

static int open_dir(const char *path)
{
	int fd = open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	return fd < 0 ? -errno : fd;
}

int dir_kind(const char *path)
{
	struct stat st;
	if (lstat(path, &st) < 0)
		return errno == ENOENT ? DIR_ABSENT : -errno;
	if (!S_ISDIR(st.st_mode))
		return DIR_OTHER;
	int error = 0;
	VT_DIR_EACH_AT (e, AT_FDCWD, path, &error)
		return DIR_FILLED;
	return error ? error : DIR_EMPTY;
}

int dir_place(const char *path, struct dir_place *out)
{
	struct statx st;
	if (statx(AT_FDCWD, path, AT_SYMLINK_NOFOLLOW, STATX_MNT_ID, &st) < 0)
		return -errno;
	out->mount = st.stx_mask & STATX_MNT_ID ? st.stx_mnt_id : 0;
	out->major = st.stx_dev_major;
	out->minor = st.stx_dev_minor;
	return 0;
}

bool dir_same_place(const struct dir_place *a, const struct dir_place *b)
{
	return a->mount == b->mount && a->major == b->major && a->minor == b->minor;
}

int dir_mount_below(const char *path, char *found, size_t cap)
{
	static const char table[] = "/proc/self/mountinfo";
	char *line = NULL;
	size_t line_cap = 0, n = strlen(path);
	struct vt_mountinfo mi;
	int rc = 0;
	FILE *f = fopen(table, "re");
	if (!f)
		return -errno;
	while (rc == 0 && getline(&line, &line_cap, f) > 0) {
		if (vt_mountinfo_parse(&mi, line) < 0 || strncmp(mi.dir, path, n) != 0)
			continue;
		if (mi.dir[n] != '\0' && mi.dir[n] != '/')
			continue;
		snprintf(found, cap, "%s", mi.dir);
		rc = 1;
	}
	free(line);
	fclose(f);
	return rc;
}

static int sync_parent(const char *path)
{
	char parent[DIR_PATH_MAX];
	dir_parent(parent, path);
	return dir_flush(parent);
}

int dir_make(const char *path, mode_t mode)
{
	if (mkdir(path, mode) < 0) {
		if (errno != EEXIST)
			return -errno;
		int kind = dir_kind(path);
		if (kind < 0 || kind == DIR_OTHER)
			return kind < 0 ? kind : -ENOTDIR;
	}
	int rc = dir_flush(path);
	if (rc < 0)
		return rc;
	return sync_parent(path);
}

int dir_copy_owner(const char *path, const char *like)
{
	struct stat st;
	if (lstat(like, &st) < 0)
		return -errno;
	int fd = open_dir(path);
	if (fd < 0)
		return fd;
	int rc = 0;
	if (fchown(fd, st.st_uid, st.st_gid) < 0 || fchmod(fd, st.st_mode & 07777) < 0 ||
	    fsync(fd) < 0)
		rc = -errno;
	close(fd);
	return rc;
}

mode_t dir_unit_mode(const char *path)
{
	struct stat st;
	if (lstat(path, &st) < 0 || !S_ISDIR(st.st_mode))
		return 0;
	mode_t old = st.st_mode & 07777, mode = (old & ~(mode_t)(S_IWGRP | S_IWOTH)) | 0711;
	return st.st_uid == 0 && mode == old ? 0 : mode;
}

/*
 * Takes these rights from all files below dir; folders stay passable. The walk enters each folder,
 * so that its owner cannot lead it elsewhere by a link.
 */
static int close_files(const char *dir, mode_t rights)
{
	char path[DIR_PATH_MAX];
	snprintf(path, sizeof path, "%s", dir);
	FTS *fts = fts_open((char *const[]){path, NULL}, FTS_PHYSICAL, NULL);
	if (!fts)
		return -errno;
	for (const FTSENT *e; (e = dir_walk(fts));) {
		mode_t taken = e->fts_info == FTS_D ? rights & ~(mode_t)0111 : rights;
		if ((e->fts_info == FTS_F || e->fts_info == FTS_D) &&
		    (e->fts_statp->st_mode & taken) &&
		    fchmodat(AT_FDCWD, e->fts_accpath, e->fts_statp->st_mode & 07777 & ~taken,
			     AT_SYMLINK_NOFOLLOW) != 0)
			break;
	}
	int rc = -errno;
	fts_close(fts);
	return rc;
}

/* Returns the rights of those whom the directory keeps out. */
static mode_t rights_withheld(int fd)
{
	struct stat st = {.st_mode = 0};
	fstat(fd, &st);
	return (st.st_mode & S_IXGRP ? 0 : S_IRWXG) | (st.st_mode & S_IXOTH ? 0 : S_IRWXO);
}

int dir_give_to_root(const char *path)
{
	mode_t mode = dir_unit_mode(path);
	if (!mode)
		return 0;
	int fd = open_dir(path);
	if (fd < 0)
		return fd;
	mode_t withheld = rights_withheld(fd);
	int rc = 0;
	if (withheld)
		rc = close_files(path, withheld);
	if (rc == 0 && (fchown(fd, 0, (gid_t)-1) < 0 || fchmod(fd, mode) < 0 || fsync(fd) < 0))
		rc = -errno;
	close(fd);
	return rc;
}

int dir_immutable(const char *path, bool on)
{
	int flags = 0;
	int fd = open_dir(path);
	if (fd < 0)
		return fd;
	int rc = 0;
	if (ioctl(fd, FS_IOC_GETFLAGS, &flags) < 0)
		rc = -errno;
	int wanted = on ? flags | FS_IMMUTABLE_FL : flags & ~FS_IMMUTABLE_FL;
	if (rc == 0 && wanted != flags && ioctl(fd, FS_IOC_SETFLAGS, &wanted) < 0)
		rc = -errno;
	close(fd);
	if (rc == -ENOTTY || rc == -EOPNOTSUPP || rc == -EPERM || rc == -EINVAL || rc == -ENOSYS)
		return -EOPNOTSUPP;
	return rc;
}

int dir_move(const char *from, const char *to, bool over_empty)
{
	if (renameat2(AT_FDCWD, from, AT_FDCWD, to, over_empty ? 0 : RENAME_NOREPLACE) < 0)
		return -errno;
	int rc = sync_parent(to);
	if (rc < 0)
		return rc;
	return sync_parent(from);
}

int dir_unlink(const char *dir, const char *name)
{
	char path[DIR_PATH_MAX];
	int rc = dir_join(path, dir, name);
	if (rc < 0 || faccessat(AT_FDCWD, path, F_OK, AT_SYMLINK_NOFOLLOW) != 0)
		return rc;
	if (unlink(path) < 0 && errno != ENOENT)
		return -errno;
	return dir_flush(dir);
}

int dir_drop_meta(const char *meta)
{
	int fd = open_dir(meta);
	if (fd < 0)
		return fd == -ENOENT ? 0 : fd;
	int rc = 0;
	for (int i = 0; i < 2 && rc == 0; i++)
		if (unlinkat(fd, i == 0 ? "slot0" : "slot1", 0) < 0 && errno != ENOENT)
			rc = -errno;
	close(fd);
	if (rc == 0 && rmdir(meta) < 0)
		rc = -errno;
	return rc;
}

FTSENT *dir_walk(FTS *fts)
{
	errno = 0;
	FTSENT *e = fts_read(fts);
	if (e && e->fts_info == FTS_D && e->fts_level > FTS_ROOTLEVEL &&
	    vt_is_mount(AT_FDCWD, e->fts_accpath))
		fts_set(fts, e, FTS_SKIP);
	return e;
}

int dir_remove_tree(const char *dir, struct vt_fail *fail)
{
	char path[DIR_PATH_MAX];
	char *const roots[] = {path, NULL};
	FTSENT *e;
	int rc = 0;
	snprintf(path, sizeof path, "%s", dir);
	FTS *fts = fts_open(roots, FTS_PHYSICAL | FTS_NOCHDIR, NULL);
	if (!fts)
		return vt_fail(fail, -errno, "cannot read %s: %s", dir, strerror(errno));
	while (rc == 0 && (e = dir_walk(fts)) != NULL) {
		int failed = 0;
		if (e->fts_info == FTS_ERR || e->fts_info == FTS_DNR || e->fts_info == FTS_NS)
			failed = errno = e->fts_errno;
		else if (e->fts_info == FTS_DP)
			failed = rmdir(e->fts_accpath);
		else if (e->fts_info != FTS_D)
			failed = unlink(e->fts_accpath);
		if (failed != 0)
			rc = vt_fail(fail, -errno, "cannot delete %s: %s", e->fts_path,
				     strerror(errno));
	}
	fts_close(fts);
	return rc;
}
