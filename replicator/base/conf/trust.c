// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/conf/trust.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "base/text/shell.h"

/* An ACL that lets others write shows in the group's bits, whatever the group. */
static bool others_write(int fd, const struct stat *st)
{
	if (st->st_mode & S_IWOTH)
		return true;
	return (st->st_mode & S_IWGRP) &&
	       (st->st_gid != 0 || fgetxattr(fd, "system.posix_acl_access", NULL, 0) > 0);
}

static void check_owner_and_mode(int fd, const struct stat *st, const char *path,
				 struct vt_fail *doubt)
{
	bool dir = S_ISDIR(st->st_mode); /* QEMU's user has to pass it to its images */
	if (doubt->code != 0)
		return;
	if (st->st_uid != 0)
		vt_fail(doubt, -EPERM,
			"%s belongs to user %u, who could use it to run any program as root; `%s`",
			path, (unsigned)st->st_uid,
			dir ? VT_SHELL("chown", "root:root", path, VT_AND, "chmod", "a+x", path)
			    : VT_SHELL("chown", "root:root", path));
	else if (others_write(fd, st))
		vt_fail(doubt, -EPERM,
			"users other than root may write to %s, and could use it to run any "
			"program as root; `%s`",
			path, VT_SHELL("chmod", "go-w", path));
}

int vt_trust_take(int dir)
{
	struct stat st;
	if (fstat(dir, &st) < 0 || fchown(dir, 0, (gid_t)-1) < 0)
		return -errno;
	mode_t mode =
	    (st.st_mode & 07777 & ~(mode_t)(S_IWGRP | S_IWOTH)) | S_IXUSR | S_IXGRP | S_IXOTH;
	if (fchmod(dir, mode) < 0)
		return -errno;
	return 0;
}

int vt_trust_open(const char *path, struct vt_fail *doubt, struct vt_fail *fail)
{
	char dir[PATH_MAX];
	struct stat st;
	const char *slash = strrchr(path, '/');
	*doubt = (struct vt_fail){.code = 0};
	if (!slash || !slash[1] || (size_t)(slash - path) >= sizeof dir)
		return vt_fail(fail, -EINVAL, "'%s' is not the full path of a file", path);
	snprintf(dir, sizeof dir, "%.*s", slash == path ? 1 : (int)(slash - path), path);
	int at = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	int fd = -1;
	if (at >= 0)
		fd = openat(at, slash + 1, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	int rc = fd >= 0 ? 0 : -errno;
	if (rc == -ELOOP)
		vt_fail(fail, rc, "%s is a symbolic link: put the file itself there instead", path);
	else if (rc < 0)
		vt_fail(fail, rc, "%s", strerror(-rc));
	if (rc == 0 && (fstat(fd, &st) < 0 || !S_ISREG(st.st_mode)))
		rc = vt_fail(fail, -EINVAL, "%s is not a regular file", path);
	if (rc == 0)
		check_owner_and_mode(fd, &st, path, doubt);
	if (rc == 0 && fstat(at, &st) == 0)
		check_owner_and_mode(at, &st, dir, doubt);
	if (rc < 0 && fd >= 0)
		close(fd);
	if (at >= 0)
		close(at);
	return rc < 0 ? rc : fd;
}
