// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Before bytes of the other copy are replaced, they are made durable on this host, each range in a
 * file of its own. The file `list` says where they were. Names are made at once; what waits for the
 * disk is done by the ring.
 */
#include "path/verify_int.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { FD_BYTES, FD_LIST, FD_DIR, FD_PARENT, FD_STORE, FDS };

struct keeping {
	struct vr_op io;   /* first */
	struct vd_op *op;  /* its buffer has the bytes */
	int fd[FDS], step; /* two writes, then an fsync of each */
	const void *data[2];
	uint32_t len[2];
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

static void io_done(struct vr_op *io, int res, bool more)
{
	struct keeping *k = (struct keeping *)io;
	struct vd_op *op = k->op;
	struct vy_data *d = (struct vy_data *)vy_job_of(op);
	(void)more;
	if (res >= 0 && k->step < 2 && res != (int)k->len[k->step])
		res = -ENOSPC; /* a part of it: the next write would say why */
	if (res >= 0 && ++k->step < 2 + FDS) {
		next(k);
		return;
	}
	close_all(k);
	vy_op_end(op);
	if (vy_runs(&d->job))
		vy_data_kept(d, res);
}

static void next(struct keeping *k)
{
	struct io_uring_sqe *sqe = vr_sqe(k->op->path->ring);
	if (k->step < 2)
		io_uring_prep_write(sqe, k->fd[k->step], k->data[k->step], k->len[k->step],
				    (__u64)-1);
	else
		io_uring_prep_fsync(sqe, k->fd[k->step - 2], 0);
	k->io.done = io_done;
	vr_attach(sqe, &k->io);
}

/* All that is written or synced. 0 or negative errno. */
static int open_all(struct keeping *k, const char *dir, uint32_t number)
{
	const int look = O_RDONLY | O_DIRECTORY | O_CLOEXEC,
		  make = O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW;
	char path[PATH_MAX], name[16];
	snprintf(path, sizeof path, "%s", dir);
	char *slash = strrchr(path, '/');
	if (!slash)
		return -EINVAL;
	*slash = 0;
	if ((mkdir(path, 0700) < 0 && errno != EEXIST) || (mkdir(dir, 0700) < 0 && errno != EEXIST))
		return -errno;
	k->fd[FD_DIR] = open(dir, look);
	k->fd[FD_PARENT] = open(path, look);
	snprintf(name, sizeof name, "%u", number);
	if (k->fd[FD_DIR] >= 0 && k->fd[FD_PARENT] >= 0) {
		k->fd[FD_STORE] = openat(k->fd[FD_PARENT], "..", look);
		k->fd[FD_BYTES] = openat(k->fd[FD_DIR], name, make | O_EXCL, 0600);
	}
	if (k->fd[FD_BYTES] >= 0)
		k->fd[FD_LIST] = openat(k->fd[FD_DIR], "list", make | O_APPEND, 0600);
	return k->fd[FD_LIST] < 0 || k->fd[FD_STORE] < 0 ? -errno : 0;
}

static void describe(struct keeping *k, const struct vy_data *d, uint32_t number)
{
	const struct vd_finding *f = d->finding;
	int n =
	    snprintf(k->line, sizeof k->line, "%u: offset %llu, length %llu of %s, as %s had them",
		     number, (unsigned long long)f->from, (unsigned long long)(f->to - f->from),
		     f->name, d->job.v->peer);
	vt_plain(k->line);
	for (char *at = strchr(k->line, '\n'); at; at = strchr(at, '\n'))
		*at = '?'; /* of the file's name */
	if (n > (int)sizeof k->line - 2)
		n = (int)sizeof k->line - 2;
	k->line[n] = '\n';
	k->data[FD_LIST] = k->line;
	k->len[FD_LIST] = (uint32_t)n + 1;
}

int vy_keep(struct vy_data *d, struct vp_buf *buf, const uint8_t *bytes, uint32_t len)
{
	struct vd_verify *v = d->job.v;
	struct keeping *k = calloc(1, sizeof *k);
	if (!k)
		return -ENOMEM;
	for (int i = 0; i < FDS; i++)
		k->fd[i] = -1;
	int rc = open_all(k, v->keep_dir, v->kept + 1);
	k->op = rc < 0 ? NULL : vy_op(&d->job, NULL);
	if (!k->op) {
		close_all(k);
		return rc < 0 ? rc : -ENOMEM;
	}
	v->kept++;
	d->finding->kept = v->kept;
	k->op->buf = vp_ref(buf);
	k->data[FD_BYTES] = bytes;
	k->len[FD_BYTES] = len;
	describe(k, d, v->kept);
	next(k);
	return 0;
}
