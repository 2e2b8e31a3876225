// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/logs/unit_log_read.h"

#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/paths.h"
#include "base/files/torn.h"
#include "base/conf/unitconf.h"

#define BLOCK 65536

struct file {
	int fd; /* negative: errno */
	struct stat st;
};

static void open_file(struct file *f, const char *unit, const char *suffix)
{
	char path[sizeof VT_LOG_DIR + VT_UNIT_NAME_MAX + 16];
	snprintf(path, sizeof path, VT_LOG_DIR "/%s.log%s", unit, suffix);
	*f = (struct file){.fd = open(path, O_RDONLY | O_CLOEXEC)};
	if (f->fd < 0)
		f->fd = -errno;
	else
		fstat(f->fd, &f->st);
}

/*
 * Returns the offset at which the last *lines lines of fd begin, or a negative errno. *lines
 * becomes the number of lines that the file lacks.
 */
static off_t tail_offset(int fd, off_t size, unsigned long *lines)
{
	char block[BLOCK];
	off_t end = size;
	bool text_follows = false; /* no line begins at the file's end, or with a NUL byte */
	while (end > 0) {
		off_t from = end > BLOCK ? end - BLOCK : 0;
		ssize_t n = pread(fd, block, (size_t)(end - from), from);
		if (n != end - from)
			return n < 0 ? -errno : -EIO;
		while (n > 0) {
			n--;
			if ((block[n] == '\n' || !block[n]) && text_follows && --*lines == 0)
				return from + n + 1;
			text_follows = block[n] != '\0';
		}
		end = from;
	}
	*lines -= text_follows;
	return 0;
}

/*
 * Prints the file from the offset `at` on. Returns the offset of its end, or a negative errno. A
 * negative `at` is returned unchanged.
 */
static off_t copy_out(int fd, off_t at, FILE *out)
{
	char block[BLOCK];
	bool in_line = false;
	while (at >= 0) {
		ssize_t n = pread(fd, block, sizeof block, at);
		if (n <= 0)
			return n < 0 ? -errno : at;
		size_t len = vt_torn_repair(block, (size_t)n, &in_line);
		if (fwrite(block, 1, len, out) != len)
			return -EPIPE;
		at += n;
	}
	return at;
}

static bool has_mark(const struct file *f, const struct vt_unit_log_position *mark)
{
	return f->fd >= 0 && f->st.st_ino == mark->inode &&
	       (unsigned long long)f->st.st_size >= mark->offset;
}

/* The newest rotated file is not compressed yet. */
static void copy_rotated(const char *unit, unsigned long lines,
			 const struct vt_unit_log_position *mark, FILE *out)
{
	struct file old;
	open_file(&old, unit, ".1");
	if (has_mark(&old, mark))
		copy_out(old.fd, (off_t)mark->offset, out);
	else if (old.fd >= 0 && !mark->inode && lines > 0)
		copy_out(old.fd, tail_offset(old.fd, old.st.st_size, &lines), out);
	if (old.fd >= 0)
		close(old.fd);
}

int vt_unit_log_print(const char *unit, unsigned long lines, struct vt_unit_log_position *mark,
		      FILE *out)
{
	struct file f;
	off_t at = 0;
	open_file(&f, unit, "");
	if (f.fd < 0)
		return f.fd;
	if (!mark->inode && lines == 0)
		at = f.st.st_size;
	else if (!mark->inode)
		at = tail_offset(f.fd, f.st.st_size, &lines);
	if (has_mark(&f, mark))
		at = (off_t)mark->offset;
	else if (at == 0)
		copy_rotated(unit, lines, mark, out);
	at = copy_out(f.fd, at, out);
	close(f.fd);
	if (at < 0)
		return (int)at;
	*mark = (struct vt_unit_log_position){f.st.st_ino, (unsigned long long)at};
	return 0;
}
