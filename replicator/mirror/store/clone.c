// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/store/clone.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "mirror/store/store.h"

/* A temporary directory beside the copy, with a link to each file that has several names. */
#define LINKS "links"
#define PATH_CAP (STORE_PROC_PATH + NAME_MAX + 2)
#define XATTRS_MAX 65536 /* the kernel's limit for a list of names, and for a value */

struct cloner {
	int links;
	int files, twins; /* both -1 when copying by reflinks */
	int64_t last_write_s;
	dev_t dev;
	struct vt_fail *fail;
	char names[XATTRS_MAX], value[XATTRS_MAX];
};

static int failed(struct vt_fail *fail, const char *what, const char *name)
{
	int err = errno;
	return vt_fail(fail, -err, "%s %s: %s", what, name, strerror(err));
}

/*
 * Builds a short path to name in dir, however deep that lies, for calls that take no directory
 * descriptor. The calls used here do not follow name if it is a symlink.
 */
static const char *path_at(char out[PATH_CAP], int dir, const char *name)
{
	snprintf(out, PATH_CAP, "/proc/self/fd/%d/%s", dir, name);
	return out;
}

bool store_can_clone(int dir)
{
	int a = openat(dir, ".", O_TMPFILE | O_RDWR | O_CLOEXEC, 0600);
	int b = openat(dir, ".", O_TMPFILE | O_RDWR | O_CLOEXEC, 0600);
	bool can = a >= 0 && b >= 0 && ftruncate(a, 65536) == 0 && ioctl(b, FICLONE, a) == 0;
	if (a >= 0)
		close(a);
	if (b >= 0)
		close(b);
	return can;
}

/* ---- copying --------------------------------------------------------------------------------- */

/* Removes the xattrs that the original lacks. A new file may inherit a default ACL. */
static int drop_xattrs(struct cloner *c, const char *from, const char *to)
{
	ssize_t len = llistxattr(to, c->names, sizeof c->names);
	for (const char *at = c->names; at < c->names + len; at += strlen(at) + 1)
		if (lgetxattr(from, at, NULL, 0) < 0 && errno == ENODATA &&
		    lremovexattr(to, at) < 0)
			return -1;
	return 0;
}

static int copy_xattrs(struct cloner *c, const char *from, const char *to)
{
	if (drop_xattrs(c, from, to) < 0)
		return -1;
	ssize_t len = llistxattr(from, c->names, sizeof c->names);
	if (len < 0)
		return errno == EOPNOTSUPP ? 0 : -1;
	for (const char *at = c->names; at < c->names + len; at += strlen(at) + 1) {
		ssize_t n = lgetxattr(from, at, c->value, sizeof c->value);
		if (n < 0 || lsetxattr(to, at, c->value, (size_t)n, 0) < 0)
			return -1;
	}
	return 0;
}

/* The owner is set first, because changing it clears set-id bits and capabilities. */
static int copy_attributes(struct cloner *c, int from, int to, const char *name, const char *made,
			   const struct stat *st)
{
	char source[PATH_CAP], copy[PATH_CAP];
	const struct timespec times[2] = {st->st_atim, st->st_mtim};
	if (fchownat(to, made, st->st_uid, st->st_gid, AT_SYMLINK_NOFOLLOW) < 0 ||
	    (!S_ISLNK(st->st_mode) && fchmodat(to, made, st->st_mode & 07777, 0) < 0) ||
	    copy_xattrs(c, path_at(source, from, name), path_at(copy, to, made)) < 0 ||
	    utimensat(to, made, times, AT_SYMLINK_NOFOLLOW) < 0)
		return failed(c->fail, "cannot copy the attributes of", name);
	return 0;
}

/* btrfs shares blocks only between files that have the same NOCOW flag. */
static void copy_nocow(int from, int to)
{
	int source = 0, flags = 0;
	if (ioctl(from, FS_IOC_GETFLAGS, &source) < 0 || ioctl(to, FS_IOC_GETFLAGS, &flags) < 0 ||
	    !((source ^ flags) & FS_NOCOW_FL))
		return;
	flags ^= FS_NOCOW_FL;
	/* If this fails, the reflink fails too, and that is reported. */
	(void)ioctl(to, FS_IOC_SETFLAGS, &flags);
}

static int clone_file(struct cloner *c, int from, int to, const char *name, const struct stat *st)
{
	int in = openat(from, name, O_RDONLY | O_NOFOLLOW | O_NOATIME | O_CLOEXEC);
	int out = openat(to, name, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0600);
	int rc = 0;
	if (in < 0 || out < 0)
		rc = failed(c->fail, "cannot open", name);
	if (rc == 0 && st->st_size > 0) {
		copy_nocow(in, out);
		if (ioctl(out, FICLONE, in) < 0)
			rc = failed(c->fail, "cannot share the blocks of", name);
	}
	if (in >= 0)
		close(in);
	if (out >= 0)
		close(out);
	if (st->st_mtim.tv_sec > c->last_write_s)
		c->last_write_s = st->st_mtim.tv_sec;
	return rc;
}

/* An immutable or append-only file cannot be linked, so its flags are cleared meanwhile. */
static int link_protected(int from, const char *name, int to, const char *number)
{
	int flags = 0, fd = openat(from, name, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0 || ioctl(fd, FS_IOC_GETFLAGS, &flags) < 0) {
		if (fd >= 0)
			close(fd);
		return -1;
	}
	int open_flags = flags & ~(FS_IMMUTABLE_FL | FS_APPEND_FL);
	(void)ioctl(fd, FS_IOC_SETFLAGS, &open_flags);
	int rc = linkat(from, name, to, number, 0);
	int err = errno;
	(void)ioctl(fd, FS_IOC_SETFLAGS, &flags);
	close(fd);
	errno = err;
	return rc;
}

static int link_to(int from, const char *name, int to, const char *number)
{
	if (linkat(from, name, to, number, 0) == 0 || errno == EEXIST)
		return 0;
	if (errno != EPERM)
		return -1;
	return link_protected(from, name, to, number);
}

static int not_linked(struct vt_fail *fail, const char *name)
{
	if (errno != EXDEV)
		return failed(fail, "cannot link", name);
	return vt_fail(fail, -EXDEV, "cannot link %s of a subvolume; see undo in vmtwin-unit(5)",
		       name);
}

/* Makes hard links to the file, and saves its current size and attributes in an empty twin. */
static int link_file(struct cloner *c, int from, int to, const char *name, const struct stat *st)
{
	char number[24];
	snprintf(number, sizeof number, "%llu", (unsigned long long)st->st_ino);
	if (st->st_mtim.tv_sec > c->last_write_s)
		c->last_write_s = st->st_mtim.tv_sec;
	if (link_to(from, name, to, name) < 0 || link_to(from, name, c->files, number) < 0)
		return not_linked(c->fail, name);
	int twin =
	    openat(c->twins, number, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0600);
	if (twin < 0 && errno == EEXIST)
		return 0;
	if (twin < 0)
		return failed(c->fail, "cannot create", number);
	int rc = 0;
	if (ftruncate(twin, st->st_size) < 0)
		rc = failed(c->fail, "cannot create", number);
	close(twin);
	if (rc < 0)
		return rc;
	return copy_attributes(c, from, c->twins, name, number, st);
}

static int clone_symlink(struct cloner *c, int from, int to, const char *name)
{
	char target[PATH_MAX];
	ssize_t n = readlinkat(from, name, target, sizeof target - 1);
	if (n < 0)
		return failed(c->fail, "cannot read", name);
	target[n] = '\0';
	if (symlinkat(target, to, name) < 0)
		return failed(c->fail, "cannot create", name);
	return 0;
}

static int clone_what_is_in(struct cloner *c, int from, int to, unsigned depth);

static int clone_dir(struct cloner *c, int from, int to, const char *name, unsigned depth)
{
	const int flags = O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC;
	if (depth > STORE_DEPTH_MAX)
		return vt_fail(c->fail, -ELOOP, "%s lies too deep", name);
	int in = openat(from, name, flags);
	int out = -1;
	if (mkdirat(to, name, 0700) == 0)
		out = openat(to, name, flags);
	int rc;
	if (in < 0 || out < 0)
		rc = failed(c->fail, "cannot open", name);
	else
		rc = clone_what_is_in(c, in, out, depth);
	if (in >= 0)
		close(in);
	if (out >= 0)
		close(out);
	return rc;
}

/*
 * Links to an earlier copy of the same inode. Returns 1, 0 if there is none, or a negative errno.
 */
static int clone_link(struct cloner *c, int to, const char *name, const char *number)
{
	if (linkat(c->links, number, to, name, 0) == 0)
		return 1;
	if (errno != ENOENT)
		return failed(c->fail, "cannot create", name);
	return 0;
}

static int clone_entry(struct cloner *c, int from, int to, const char *name, unsigned depth)
{
	struct stat st;
	char number[24];
	int rc = 0;
	if (fstatat(from, name, &st, AT_SYMLINK_NOFOLLOW) < 0)
		return failed(c->fail, "cannot read", name);
	if (st.st_dev != c->dev)
		return vt_fail(c->fail, -EXDEV, "%s is on another file system", name);
	if (S_ISREG(st.st_mode) && c->files >= 0)
		return link_file(c, from, to, name, &st);
	bool linked = !S_ISDIR(st.st_mode) && st.st_nlink > 1;
	snprintf(number, sizeof number, "%llu", (unsigned long long)st.st_ino);
	if (linked)
		rc = clone_link(c, to, name, number);
	if (rc != 0)
		return rc < 0 ? rc : 0;
	if (S_ISREG(st.st_mode))
		rc = clone_file(c, from, to, name, &st);
	else if (S_ISDIR(st.st_mode))
		rc = clone_dir(c, from, to, name, depth + 1);
	else if (S_ISLNK(st.st_mode))
		rc = clone_symlink(c, from, to, name);
	else if (mknodat(to, name, st.st_mode, st.st_rdev) < 0)
		rc = failed(c->fail, "cannot create", name);
	if (rc == 0)
		rc = copy_attributes(c, from, to, name, name, &st);
	if (rc == 0 && linked && linkat(to, name, c->links, number, 0) < 0)
		rc = failed(c->fail, "cannot link", name);
	return rc;
}

static int clone_what_is_in(struct cloner *c, int from, int to, unsigned depth)
{
	int error = 0;
	VT_DIR_EACH_AT (e, from, ".", &error) {
		int rc = clone_entry(c, from, to, e.name, depth);
		if (rc != 0)
			return rc;
	}
	errno = -error;
	if (error)
		return failed(c->fail, "cannot read", "a directory");
	return 0;
}

static int clone_root(struct cloner *c, int from, int into, const char *name)
{
	char path[PATH_CAP];
	struct stat st;
	if (fstat(from, &st) < 0 || mkdirat(into, name, 0700) < 0)
		return failed(c->fail, "cannot create", name);
	/* New files must have only the attributes of their originals, and inherit no ACL. */
	(void)removexattr(path_at(path, into, name), "system.posix_acl_default");
	int to = openat(into, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	if (to < 0)
		return failed(c->fail, "cannot open", name);
	c->dev = st.st_dev;
	int rc = clone_what_is_in(c, from, to, 0);
	close(to);
	if (rc < 0)
		return rc;
	return copy_attributes(c, from, into, ".", name, &st);
}

static int copy_tree(int from, int into, const char *name, int files, int twins,
		     int64_t *last_write_s, struct vt_fail *fail)
{
	struct cloner *c = calloc(1, sizeof *c);
	if (!c)
		return vt_fail(fail, -ENOMEM, "out of memory");
	c->fail = fail;
	c->files = files;
	c->twins = twins;
	int rc = store_delete_tree(into, LINKS, fail);
	if (rc == 0 && mkdirat(into, LINKS, 0700) < 0)
		rc = failed(fail, "cannot create", LINKS);
	c->links = openat(into, LINKS, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (rc == 0 && c->links < 0)
		rc = failed(fail, "cannot open", LINKS);
	if (rc == 0)
		rc = clone_root(c, from, into, name);
	if (c->links >= 0)
		close(c->links);
	if (rc == 0)
		rc = store_delete_tree(into, LINKS, fail);
	*last_write_s = c->last_write_s;
	free(c);
	return rc;
}

int store_clone_tree(int from, int into, const char *name, int64_t *last_write_s,
		     struct vt_fail *fail)
{
	return copy_tree(from, into, name, -1, -1, last_write_s, fail);
}

static int make_dir(int into, const char *name, struct vt_fail *fail)
{
	if (mkdirat(into, name, 0700) < 0)
		return failed(fail, "cannot create", name);
	int fd = openat(into, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	if (fd < 0)
		return failed(fail, "cannot create", name);
	return fd;
}

int store_link_tree(int from, int into, const char *name, int64_t *last_write_s,
		    struct vt_fail *fail)
{
	int files = make_dir(into, STORE_FILES, fail);
	if (files < 0)
		return files;
	int twins = make_dir(into, STORE_TWINS, fail);
	if (twins < 0) {
		close(files);
		return twins;
	}
	int rc = copy_tree(from, into, name, files, twins, last_write_s, fail);
	close(files);
	close(twins);
	return rc;
}

int store_copy_attributes(int from, int to, const char *name, struct vt_fail *fail)
{
	struct stat st;
	struct cloner *c = calloc(1, sizeof *c);
	if (!c)
		return vt_fail(fail, -ENOMEM, "out of memory");
	c->fail = fail;
	int rc;
	if (fstatat(from, name, &st, AT_SYMLINK_NOFOLLOW) < 0)
		rc = failed(fail, "cannot read", name);
	else
		rc = copy_attributes(c, from, to, name, name, &st);
	free(c);
	return rc;
}

bool store_is_immutable(int dir, const char *name)
{
	int flags = 0, fd = openat(dir, name, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	bool is = fd >= 0 && ioctl(fd, FS_IOC_GETFLAGS, &flags) == 0 &&
		  flags & (FS_IMMUTABLE_FL | FS_APPEND_FL);
	if (fd >= 0)
		close(fd);
	return is;
}
