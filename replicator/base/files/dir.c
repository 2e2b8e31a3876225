// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/files/dir.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define SUFFIX ".conf"
#define SUFFIX_BYTES (sizeof SUFFIX - 1)

struct vt_dir_entry vt_dir_open(int at, const char *path, int *error)
{
	int fd = openat(at, path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	DIR *stream = NULL;
	if (fd >= 0)
		stream = fdopendir(fd);
	if (!stream && error)
		*error = -errno;
	if (!stream && fd >= 0)
		close(fd);
	return (struct vt_dir_entry){.name = "", .dir = fd, .stream = stream, .error = error};
}

bool vt_dir_next(struct vt_dir_entry *e)
{
	if (!e->stream)
		return false;
	for (;;) {
		errno = 0;
		const struct dirent *found = readdir(e->stream);
		if (!found)
			break;
		e->name = found->d_name;
		if (strcmp(e->name, ".") != 0 && strcmp(e->name, "..") != 0)
			return true;
	}
	if (errno && e->error)
		*e->error = -errno;
	return false;
}

void vt_dir_close(struct vt_dir_entry *e)
{
	if (e->stream)
		closedir(e->stream);
}

bool vt_path_within(const char *path, const char *dir)
{
	size_t n = strlen(dir);
	while (n > 0 && dir[n - 1] == '/')
		n--;
	return strncmp(path, dir, n) == 0 && (path[n] == '/' || path[n] == '\0');
}

bool vt_is_mount(int dir, const char *name)
{
	struct statx st;
	return statx(dir, name, AT_SYMLINK_NOFOLLOW | AT_NO_AUTOMOUNT, 0, &st) < 0 ||
	       !(st.stx_attributes_mask & STATX_ATTR_MOUNT_ROOT) ||
	       st.stx_attributes & STATX_ATTR_MOUNT_ROOT;
}

static int is_unit_file(const struct dirent *e)
{
	size_t n = strlen(e->d_name);
	return n > SUFFIX_BYTES && e->d_name[0] != '.' &&
	       strcmp(e->d_name + n - SUFFIX_BYTES, SUFFIX) == 0;
}

int vt_unit_files(const char *dir, char ***names)
{
	struct dirent **found = NULL;
	*names = NULL;
	int n = scandir(dir, &found, is_unit_file, alphasort);
	if (n < 0)
		return -errno;
	int rc = n;
	*names = calloc((size_t)n + 1, sizeof **names);
	for (int i = 0; i < n; i++) {
		if (*names && rc == n) {
			(*names)[i] =
			    strndup(found[i]->d_name, strlen(found[i]->d_name) - SUFFIX_BYTES);
			rc = (*names)[i] ? n : -ENOMEM;
		}
		free(found[i]);
	}
	free(found);
	if (*names && rc == n)
		return n;
	if (*names)
		vt_unit_files_free(*names, n);
	*names = NULL;
	return -ENOMEM;
}

void vt_unit_files_free(char **names, int count)
{
	for (int i = 0; i < count; i++)
		free(names[i]);
	free(names);
}

int dir_flush(const char *path)
{
	int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (fd < 0)
		return -errno;
	int rc = 0;
	if (fsync(fd) < 0)
		rc = -errno;
	close(fd);
	return rc;
}
