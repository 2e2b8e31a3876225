// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/files/read_file.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "base/text/place.h"

/*
 * Reads at most cap - 1 bytes of the file as a string. Returns the length, or a negative errno:
 * -EFBIG if the file is longer.
 */
static ssize_t slurp(const char *path, char *out, size_t cap)
{
	size_t len = 0;
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOCTTY);
	if (fd < 0)
		return -errno;
	for (;;) {
		ssize_t n = read(fd, out + len, cap - len);
		if (n < 0 && errno == EINTR)
			continue;
		ssize_t rc = n < 0 ? -errno : (ssize_t)len;
		if (n > 0)
			len += (size_t)n;
		if (n > 0 && len < cap)
			continue;
		close(fd);
		if (n > 0)
			return -EFBIG;
		if (rc >= 0)
			out[len] = '\0';
		return rc;
	}
}

int vt_read_file(const char *path, char *out, size_t cap, struct vt_fail *fail)
{
	out[0] = '\0';
	ssize_t n = slurp(path, out, cap);
	if (n == -ENOENT)
		return -ENOENT;
	path = VT_SOURCE(path);
	if (n == -EFBIG)
		return vt_fail(fail, -EINVAL, "%s: the file is too long (at most %zu bytes)", path,
			       cap - 1);
	if (n < 0)
		return vt_fail(fail, (int)n, "cannot read %s: %s", path, strerror((int)-n));
	if (strlen(out) == (size_t)n)
		return 0;
	unsigned line = 1;
	for (const char *at = out; *at; at++)
		line += *at == '\n';
	return vt_fail(fail, -EINVAL,
		       "%s: a NUL byte (\\x00): the file is damaged, or not in UTF-8; copy it from "
		       "the other host, or save it as UTF-8",
		       VT_PLACE(path, line));
}
