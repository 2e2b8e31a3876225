// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Durably saves what a repair is about to replace: each range in a file of its own on both hosts,
 * and whole files on the target. The file `list` records where they came from. Names are created
 * synchronously; writes and flushes go through the ring.
 */
#include "mirror/path/verify/internal.h"

#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define MAKE (O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW)

enum { FD_BYTES, FD_UNDO, FD_LIST, FD_DIR, FD_PARENT, FD_STORE, FDS, WRITES = FD_DIR };

struct keeping {
	struct ring_op io; /* must be first */
	struct path_op *op;
	int fd[FDS], step; /* the writes, then an fsync of each */
	const void *data[WRITES];
	uint32_t len[WRITES];
	uint8_t undo[COMPARE_REPAIR_MAX];
	char line[PATH_MAX + 128];
};

static void close_all(struct keeping *k)
{
	for (int i = 0; i < FDS; i++)
		if (k->fd[i] >= 0)
			close(k->fd[i]);
	free(k);
}

static void next(struct keeping *k);

static void io_done(struct ring_op *io, int res, [[maybe_unused]] bool more)
{
	struct keeping *k = (struct keeping *)io;
	struct path_op *op = k->op;
	if (res >= 0 && k->step < WRITES && res != (int)k->len[k->step])
		res = -ENOSPC; /* a short write; the next one would report the cause */
	if (res >= 0 && ++k->step < WRITES + FDS) {
		next(k);
		return;
	}
	close_all(k);
	op->rw_done(op, res < 0 ? res : 0);
}

static void next(struct keeping *k)
{
	if (k->step == WRITES && k->fd[FD_BYTES] < 0)
		k->step += FD_LIST;
	struct io_uring_sqe *sqe = ring_sqe(k->op->path->ring);
	if (k->step < WRITES)
		io_uring_prep_write(sqe, k->fd[k->step], k->data[k->step], k->len[k->step],
				    (__u64)-1);
	else
		io_uring_prep_fsync(sqe, k->fd[k->step - WRITES], 0);
	k->io.done = io_done;
	ring_attach(sqe, &k->io);
}

/* Opens all that is written or flushed, from FD_LIST on. Returns 0 or a negative errno. */
static int open_all(struct keeping *k, const char *dir)
{
	const int dir_flags = O_RDONLY | O_DIRECTORY | O_CLOEXEC;
	char path[PATH_MAX];
	snprintf(path, sizeof path, "%s", dir);
	char *slash = strrchr(path, '/');
	if (!slash)
		return -EINVAL;
	*slash = 0;
	if ((mkdir(path, 0700) < 0 && errno != EEXIST) || (mkdir(dir, 0700) < 0 && errno != EEXIST))
		return -errno;
	k->fd[FD_DIR] = open(dir, dir_flags);
	k->fd[FD_PARENT] = open(path, dir_flags);
	if (k->fd[FD_DIR] >= 0 && k->fd[FD_PARENT] >= 0)
		k->fd[FD_STORE] = openat(k->fd[FD_PARENT], "..", dir_flags);
	if (k->fd[FD_STORE] >= 0)
		k->fd[FD_LIST] = openat(k->fd[FD_DIR], "list", MAKE | O_APPEND, 0600);
	return k->fd[FD_LIST] < 0 ? -errno : 0;
}

static int make_range(struct keeping *k, const struct verify_replaced *what, const char *name)
{
	char undo[32];
	struct vt_wbuf w;
	vt_wbuf_init(&w, k->undo, sizeof k->undo);
	compare_put_repair(&w, what->repair);
	k->data[FD_BYTES] = what->bytes;
	k->len[FD_BYTES] = what->repair->length;
	k->data[FD_UNDO] = k->undo;
	k->len[FD_UNDO] = (uint32_t)w.len;
	snprintf(undo, sizeof undo, "%s" COMPARE_REPAIR_SUFFIX, name);
	k->fd[FD_BYTES] = openat(k->fd[FD_DIR], name, MAKE | O_EXCL, 0600);
	if (k->fd[FD_BYTES] >= 0)
		k->fd[FD_UNDO] = openat(k->fd[FD_DIR], undo, MAKE | O_EXCL, 0600);
	return k->fd[FD_UNDO] < 0 ? -errno : 0;
}

static int make_entry(struct keeping *k, const struct verify_replaced *what)
{
	char name[16];
	snprintf(name, sizeof name, "%u", what->number);
	if (!what->from)
		return make_range(k, what, name);
	k->step = FD_LIST; /* there are no bytes to write */
	if (renameat2(AT_FDCWD, what->from, k->fd[FD_DIR], name, RENAME_NOREPLACE) < 0)
		return -errno;
	return 0;
}

static void end_line(struct keeping *k)
{
	vt_replace_control_chars(k->line);
	for (char *at = strchr(k->line, '\n'); at; at = strchr(at, '\n'))
		*at = '?'; /* a line break in the file's name */
	size_t n = strlen(k->line);
	k->line[n] = '\n';
	k->data[FD_LIST] = k->line;
	k->len[FD_LIST] = (uint32_t)n + 1;
}

int verify_save(struct path_op *op, const struct verify_replaced *what,
		void (*done)(struct path_op *op, int res), const char *fmt, ...)
{
	va_list ap;
	struct keeping *k = calloc(1, sizeof *k);
	if (!k)
		return -ENOMEM;
	for (int i = 0; i < FDS; i++)
		k->fd[i] = -1;
	int rc = open_all(k, what->dir);
	if (rc == 0)
		rc = make_entry(k, what);
	if (rc < 0) {
		close_all(k);
		return rc;
	}
	int n = snprintf(k->line, sizeof k->line, "%u: ", what->number);
	va_start(ap, fmt);
	vsnprintf(k->line + n, sizeof k->line - (size_t)n, fmt, ap);
	va_end(ap);
	end_line(k);
	k->op = op;
	op->rw_done = done;
	next(k);
	return 0;
}

int verify_save_range(struct path_op *op, const struct verify_replaced *what, const char *host,
		      void (*done)(struct path_op *op, int res))
{
	const struct compare_repair *r = what->repair;
	return verify_save(op, what, done, "offset %llu, length %u of %s, as %s had them",
			   (unsigned long long)r->offset, r->length, r->file, host);
}
