// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/files/replace.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/temp_file.h"

static int write_all(int fd, const char *bytes, size_t len)
{
	while (len > 0) {
		ssize_t n = write(fd, bytes, len);
		if (n < 0 && errno != EINTR)
			return -errno;
		bytes += n > 0 ? n : 0;
		len -= n > 0 ? (size_t)n : 0;
	}
	return 0;
}

static int fill(int fd, const struct vt_new_file *file)
{
	int rc = write_all(fd, file->bytes, file->len);
	if (rc < 0)
		return rc;
	if (file->owner && fchown(fd, file->owner->st_uid, file->owner->st_gid) < 0)
		return -errno;
	if (file->mode != 0600 && fchmod(fd, file->mode) < 0)
		return -errno;
	if (fsync(fd) < 0)
		return -errno;
	return 0;
}

/* Unlike a rename, a link never replaces an existing file. */
static int give_name(const struct vt_temp_file *temp, const char *name, bool exclusive)
{
	int rc;
	if (exclusive)
		rc = linkat(temp->dir, temp->name, temp->dir, name, 0);
	else
		rc = renameat(temp->dir, temp->name, temp->dir, name);
	return rc < 0 ? -errno : 0;
}

int vt_write_file_at(int dir, const char *name, struct vt_new_file file)
{
	struct vt_temp_file temp;
	int rc = vt_temp_open(&temp, dir);
	if (rc < 0)
		return rc;
	rc = fill(temp.fd, &file);
	if (rc == 0)
		rc = give_name(&temp, name, file.exclusive);
	vt_temp_close(&temp);
	if (rc == 0 && fsync(dir) < 0)
		rc = -errno;
	return rc;
}

static int write_in(const char *dir, const char *name, struct vt_new_file file)
{
	int fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (fd < 0)
		return -errno;
	int rc = vt_write_file_at(fd, name, file);
	close(fd);
	return rc;
}

int vt_write_file(const char *path, struct vt_new_file file)
{
	char dir[PATH_MAX];
	const char *slash = strrchr(path, '/');
	if (!slash)
		return write_in(".", path, file);
	if (snprintf(dir, sizeof dir, "%.*s/", (int)(slash - path), path) >= (int)sizeof dir)
		return -ENAMETOOLONG;
	return write_in(dir, slash + 1, file);
}

int vt_replace_file(int dir, const char *name, const void *bytes, size_t len)
{
	return vt_write_file_at(dir, name, (struct vt_new_file){bytes, len, .mode = 0600});
}

int vt_put_file(const char *dir, const char *name, const char *text, mode_t mode)
{
	return write_in(dir, name, (struct vt_new_file){text, strlen(text), .mode = mode});
}

int vt_publish_file(const char *dir, const char *name, const char *text)
{
	return vt_put_file(dir, name, text, 0644);
}
