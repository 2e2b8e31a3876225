// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/logs/unit_log.h"

#include <fcntl.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/log.h"
#include "base/files/torn.h"

#define LINE_MAX_BYTES 1024

void vt_unit_log_add(const char *path, const char *text)
{
	char line[LINE_MAX_BYTES], when[32];
	vt_wall_text(when, sizeof when);
	snprintf(line, sizeof line - 1, "%s %s", when, text);
	size_t len = strcspn(line, "\n");
	line[len++] = '\n';
	int fd = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC | O_NOFOLLOW, 0640);
	if (fd < 0)
		return;
	ssize_t ignored = write(fd, line, len);
	(void)ignored;
	close(fd);
}

/*
 * Reads the end of the file, without the last newline. Returns false if it does not end with a
 * complete line.
 */
static bool read_tail(const char *path, char *tail, size_t cap)
{
	struct stat st;
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	if (fd < 0)
		return false;
	off_t from = 0;
	if (fstat(fd, &st) == 0 && st.st_size > (off_t)cap)
		from = st.st_size - (off_t)cap;
	ssize_t got = pread(fd, tail, cap, from);
	close(fd);
	if (got <= 0)
		return false;
	size_t n = vt_torn_repair(tail, (size_t)got, &(bool){false});
	if (n < 2 || tail[n - 1] != '\n')
		return false;
	tail[n - 1] = '\0';
	return true;
}

/* Returns true if the file's last line, after its timestamp, equals text. */
static bool is_last(const char *path, const char *text)
{
	char tail[LINE_MAX_BYTES];
	if (!read_tail(path, tail, sizeof tail))
		return false;
	const char *line = strrchr(tail, '\n');
	const char *message = strchr(line ? line : tail, ' ');
	return message && strcmp(message + 1, text) == 0;
}

void vt_unit_log_add_unless_repeated(const char *path, const char *text)
{
	if (!is_last(path, text))
		vt_unit_log_add(path, text);
}
