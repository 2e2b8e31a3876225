// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/files/file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/os/kernel.h"
#include "base/conf/trust.h"
#include "base/conf/unitconf.h"

char *vm_read_file(const char *path, struct vt_fail *doubt, struct vt_fail *fail)
{
	int fd = vt_trust_open(path, doubt, fail);
	if (fd < 0)
		return NULL;
	char *text = malloc(VM_FILE_MAX + 1);
	size_t len = 0;
	ssize_t n = 0;
	while (text && len < VM_FILE_MAX && (n = read(fd, text + len, VM_FILE_MAX - len)) > 0)
		len += (size_t)n;
	int err = 0;
	if (!text)
		err = ENOMEM;
	else if (n < 0)
		err = errno;
	else if (len == VM_FILE_MAX)
		err = EFBIG;
	close(fd);
	if (!text || err != 0) {
		free(text);
		vt_fail(fail, -err, "%s", strerror(err));
		return NULL;
	}
	text[len] = '\0';
	return text;
}

const char *vm_file_name(const char *path)
{
	const char *slash = strrchr(path, '/');
	return slash ? slash + 1 : path;
}

bool vm_directory_is_here(const char *directory)
{
	struct statfs fs;
	if (statfs(directory, &fs) == 0 && fs.f_type == FUSE_SUPER_MAGIC)
		return true;
	VT_DIR_EACH (e, directory)
		return true;
	return false;
}

int vm_open_directory(const char *path)
{
	char directory[VT_PATH_MAX + 160];
	snprintf(directory, sizeof directory, "%.*s", (int)(vm_file_name(path) - path), path);
	int fd = open(directory[0] ? directory : ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	return fd < 0 ? -errno : fd;
}
