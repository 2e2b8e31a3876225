// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Small files in the run directory, which one run of vmtwind leaves for the next until the host
 * reboots.
 */
#include "cluster/master/master.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cluster/master/runfile.h"

static void path_of(const struct master *m, const char *name, char *out, size_t cap)
{
	snprintf(out, cap, "%s/vmtwind.%s", m->run_dir, name);
}

/*
 * The file is overwritten, not renamed: it is on a tmpfs, and a reader of a partial write gets no
 * valid line.
 */
void master_run_write(const struct master *m, const char *name, const char *text)
{
	char path[512];
	size_t size = strlen(text);
	path_of(m, name, path, sizeof path);
	int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd < 0 || write(fd, text, size) != (ssize_t)size || ftruncate(fd, (off_t)size) < 0)
		vt_log(VT_WARN, NULL, "%s can't be written: %s", path, strerror(errno));
	if (fd >= 0)
		close(fd);
}

bool master_run_read(const struct master *m, const char *name, char *text, size_t cap)
{
	char path[512];
	path_of(m, name, path, sizeof path);
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	if (fd < 0)
		return false;
	ssize_t n = read(fd, text, cap - 1);
	close(fd);
	text[n > 0 ? n : 0] = '\0';
	return n > 0;
}

bool master_run_create_exclusive(const struct master *m, const char *name)
{
	char path[512];
	path_of(m, name, path, sizeof path);
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd >= 0)
		close(fd);
	return fd >= 0;
}

void master_run_remove(const struct master *m, const char *name)
{
	char path[512];
	path_of(m, name, path, sizeof path);
	unlink(path);
}
