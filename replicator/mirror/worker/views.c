// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The socket on which a view's server requests a view, and the check that this copy is fit for one.
 */
#include <sys/socket.h>

#include "mirror/worker/verify.h"
#include "mirror/path/view/views.h"

static bool is_fit(void *ctx)
{
	const struct worker *w = ctx;
	return !w->core.failed && !w->core.disk_failed &&
	       (w->core.role == CORE_PRIMARY ||
		(w->core.phase == CORE_INSYNC && w->core.link_up && !worker_verify_flawed(w)));
}

static void accept_next(struct worker *w);

static void on_accepted(struct ring_op *op, int res, [[maybe_unused]] bool more)
{
	struct worker *w = (struct worker *)((char *)op - offsetof(struct worker, views.accept_op));
	accept_next(w);
	if (res >= 0)
		views_add(w->path, res, is_fit, w);
}

static void accept_next(struct worker *w)
{
	struct io_uring_sqe *sqe = ring_sqe(w->ring);
	io_uring_prep_accept(sqe, w->views.listen_fd, NULL, NULL, SOCK_CLOEXEC);
	w->views.accept_op.done = on_accepted;
	ring_attach(sqe, &w->views.accept_op);
}

void worker_views_listen(struct worker *w)
{
	w->views.listen_fd = worker_listen(w, w->paths.view);
	accept_next(w);
}
