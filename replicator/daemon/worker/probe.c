// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Does the disk still answer? A flush waits for what everybody has written, and a hole may have any
 * number of extents: how long they take says nothing. So meanwhile a block of the metadata is read
 * from the disk itself.
 */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "daemon/worker/worker.h"

static void on_probed(struct vr_op *op, int res, bool more)
{
	struct worker *w = (struct worker *)((char *)op - offsetof(struct worker, probe.op));
	(void)more;
	close(w->probe.fd);
	w->probe.asked = false;
	if (res > 0)
		path_disk_answered(w->path, vt_boottime_ns());
}

static bool due(const struct worker *w, uint64_t now)
{
	uint64_t since = path_long_since(w->path), pause = WK_PROBE_MS * VT_NS_PER_MS;
	if (w->actions.waiting && (since == 0 || w->actions.since_ns < since))
		since = w->actions.since_ns;
	return since && now > since + pause && now > w->probe.asked_ns + pause && !w->probe.asked;
}

void wk_probe(struct worker *w, uint64_t now)
{
	char path[40];
	if (!due(w, now))
		return;
	w->probe.asked_ns = now;
	if (!w->probe.block)
		w->probe.block = aligned_alloc(META_SLOT_SIZE, META_SLOT_SIZE);
	/* The slot that nobody is writing. Without direct I/O there is no answer, and long work has
	 * no more time than other work. */
	snprintf(path, sizeof path, "/proc/self/fd/%d", w->meta.fd[w->meta.current]);
	w->probe.fd = w->probe.block ? open(path, O_RDONLY | O_DIRECT | O_NOATIME | O_CLOEXEC) : -1;
	if (w->probe.fd < 0)
		return;
	struct io_uring_sqe *sqe = vr_sqe(w->ring);
	io_uring_prep_read(sqe, w->probe.fd, w->probe.block, META_SLOT_SIZE, 0);
	w->probe.op.done = on_probed;
	w->probe.asked = true;
	vr_attach(sqe, &w->probe.op);
}
