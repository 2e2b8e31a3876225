// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The socket on which agents reach the worker while vmtwind is away. It is separate from the
 * master's, so that an agent never displaces a master that is connected or just returning. Each
 * connection carries one request and one reply, and is then closed.
 */
#include "mirror/worker/worker.h"

#include <errno.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

/* An asker's id consists of WORKER_ASKED_HERE, the slot's turn, and the slot's index. */
enum { SLOT_BITS = 4, TURN_MASK = 0x7ffffff };

/*
 * These requests change nothing that only a master can decide. Promotion and force need the
 * cluster.
 */
static const char *const allowed[] = {"monitor",   "explain",	"demote",    "stop",
				      "fail-held", "mode",	"figures",   "move-begin",
				      "move-on",   "move-park", "move-take", "move-end"};

static uint32_t id_of(const struct worker *w, const struct worker_asker *a)
{
	return WORKER_ASKED_HERE | (a->turn & TURN_MASK) << SLOT_BITS |
	       (uint32_t)(a - w->ask.asker);
}

static void hang_up(struct worker_asker *a)
{
	close(a->fd);
	a->fd = -1;
	a->turn++; /* a late reply must not reach the slot's next user */
}

void worker_send_reply(struct worker *w)
{
	uint8_t packet[WMSG_PACKET_MAX];
	uint32_t id = w->master.out.u.request.id;
	if (!(id & WORKER_ASKED_HERE)) {
		worker_master_send(w);
		return;
	}
	struct worker_asker *a = &w->ask.asker[id & ((1u << SLOT_BITS) - 1)];
	if (a->fd < 0 || id != id_of(w, a))
		return;
	int len = wmsg_encode(&w->master.out, packet);
	if (len < 0 || send(a->fd, packet, (size_t)len, MSG_DONTWAIT | MSG_NOSIGNAL) != len)
		vt_log(VT_WARN, w->conf.name, "the answer to an agent could not be sent: %s",
		       strerror(len < 0 ? -len : errno));
	hang_up(a);
}

static bool is_allowed(const struct vt_kv *request)
{
	const char *cmd = vt_kv_get(request, "cmd");
	for (size_t i = 0; cmd && i < sizeof allowed / sizeof allowed[0]; i++)
		if (strcmp(cmd, allowed[i]) == 0)
			return true;
	return false;
}

static void on_asked(struct ring_op *op, int res, [[maybe_unused]] bool more)
{
	struct worker_asker *a =
	    (struct worker_asker *)((char *)op - offsetof(struct worker_asker, recv_op));
	struct worker *w = a->worker;
	struct wmsg_msg *in = &w->ask.in;
	if (res <= 0) { /* the agent has left, or was disconnected for its silence */
		hang_up(a);
		return;
	}
	if (wmsg_decode(in, a->packet, (size_t)res) < 0 || in->type != WMSG_REQUEST) {
		vt_log(VT_WARN, w->conf.name, "an agent's request is not understood; ignored");
		hang_up(a);
		return;
	}
	a->asked = true;
	if (is_allowed(&in->u.request.kv))
		worker_request(w, id_of(w, a), &in->u.request.kv);
	else
		worker_reply(w, id_of(w, a), -ENOSYS, "only vmtwind may ask a worker for this");
}

static struct worker_asker *free_slot(struct worker *w)
{
	for (unsigned i = 0; i < WORKER_ASKERS; i++)
		if (w->ask.asker[i].fd < 0)
			return &w->ask.asker[i];
	return NULL;
}

/* When all slots are taken, connections that have long been silent make room for new ones. */
static void send_silent_away(struct worker *w, uint64_t now)
{
	for (unsigned i = 0; i < WORKER_ASKERS; i++) {
		const struct worker_asker *a = &w->ask.asker[i];
		if (!a->asked && now - a->since_ns > WORKER_ASK_MS * VT_NS_PER_MS)
			shutdown(a->fd,
				 SHUT_RDWR); /* ends the receive in flight, which closes it */
	}
}

static void accept_next(struct worker *w);

static void on_accepted(struct ring_op *op, int res, [[maybe_unused]] bool more)
{
	struct worker *w = (struct worker *)((char *)op - offsetof(struct worker, ask.accept_op));
	accept_next(w);
	if (res < 0)
		return;
	struct worker_asker *a = free_slot(w);
	if (!a) {
		send_silent_away(w, vt_boottime_ns());
		close(res); /* the agent will try again */
		return;
	}
	a->fd = res;
	a->asked = false;
	a->since_ns = vt_boottime_ns();
	struct io_uring_sqe *sqe = ring_sqe(w->ring);
	io_uring_prep_recv(sqe, a->fd, a->packet, sizeof a->packet, 0);
	a->recv_op.done = on_asked;
	ring_attach(sqe, &a->recv_op);
}

static void accept_next(struct worker *w)
{
	struct io_uring_sqe *sqe = ring_sqe(w->ring);
	io_uring_prep_accept(sqe, w->ask.listen_fd, NULL, NULL, SOCK_CLOEXEC);
	w->ask.accept_op.done = on_accepted;
	ring_attach(sqe, &w->ask.accept_op);
}

void worker_ask_listen(struct worker *w)
{
	for (unsigned i = 0; i < WORKER_ASKERS; i++)
		w->ask.asker[i] = (struct worker_asker){.worker = w, .fd = -1};
	w->ask.listen_fd = worker_listen(w, w->paths.ask);
	accept_next(w);
}
