// SPDX-License-Identifier: GPL-2.0-or-later
/* The worker's end of the connection to the master: it listens, so that it can outlive a master. */
#include "mirror/worker/worker.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

static void receive(struct worker *w);

bool worker_master_there(const struct worker *w)
{
	return w->master.fd >= 0;
}

bool worker_master_unread(const struct worker *w)
{
	return recv(w->master.fd, &(char){0}, 1, MSG_PEEK | MSG_DONTWAIT) > 0;
}

static void master_lost(struct worker *w)
{
	if (!w->opened)
		return;
	worker_forget_master(w);
	worker_event_type(w, CORE_EVENT_MASTER_LOST);
}

void worker_master_close(struct worker *w)
{
	if (w->master.fd < 0)
		return;
	shutdown(w->master.fd, SHUT_RDWR); /* ends the receive in flight, which then closes it */
	w->master.dying_fd = w->master.fd;
	w->master.fd = -1;
	master_lost(w);
}

void worker_master_send(struct worker *w)
{
	uint8_t packet[WMSG_PACKET_MAX];
	if (w->master.fd < 0)
		return;
	int len = wmsg_encode(&w->master.out, packet);
	if (len < 0) {
		vt_log(VT_ERR, w->conf.name, "message %d to vmtwind is too long; left out",
		       (int)w->master.out.type);
		return;
	}
	if (send(w->master.fd, packet, (size_t)len, MSG_DONTWAIT | MSG_NOSIGNAL) != len) {
		vt_log(VT_WARN, w->conf.name, "vmtwind does not take messages (%s); dropping it",
		       strerror(errno));
		worker_master_close(w);
	}
}

static void on_attach(struct worker *w, const struct wmsg_attach *a)
{
	w->who = *a;
	if (w->opened) {
		link_avoid(w->link, 0);
		link_set_addresses(w->link, &a->at);
	} else {
		worker_open(w);
	}
	worker_event_type(w, CORE_EVENT_ATTACHED);
}

static void on_addresses(struct worker *w, const struct wmsg_addresses *at)
{
	w->who.at = *at;
	link_set_addresses(w->link, at);
}

static void on_cpg(struct worker *w, const struct wmsg_cpg *cpg)
{
	struct core_event e = {.type = CORE_EVENT_MSG};
	struct core_msg msg;
	int res = coremsg_decode(&msg, cpg->payload, cpg->len);
	if (res < 0) {
		vt_log(VT_WARN, w->conf.name, "message of %s is not understood: %s",
		       w->who.peer_name,
		       res == -EPROTONOSUPPORT
			   ? "it runs another version of vmtwin; install the same on both hosts"
			   : "it is damaged");
		return;
	}
	e.u.msg.own = cpg->sender == w->who.master;
	e.u.msg.sender = cpg->sender;
	e.u.msg.msg = msg;
	worker_event(w, &e);
}

static enum core_departure departure(enum wmsg_left how)
{
	switch (how) {
	case WMSG_JOINED:
		return CORE_JOINED;
	case WMSG_LEFT_CLEAN:
		return CORE_LEFT_CLEAN;
	case WMSG_LEFT_PROCDOWN:
		return CORE_LEFT_PROCDOWN;
	case WMSG_LEFT_NODEDOWN:
		break;
	}
	return CORE_LEFT_NODEDOWN;
}

static void on_packet(struct worker *w, const struct wmsg_msg *m)
{
	struct core_event e = {};
	if (m->type == WMSG_ATTACH) {
		w->master.attached = true;
		on_attach(w, &m->u.attach);
	}
	if (w->master.attached)
		w->master.heard_ns = vt_boottime_ns();
	if (m->type == WMSG_ATTACH)
		return;
	if (m->type == WMSG_REQUEST) {
		worker_request(w, m->u.request.id, &m->u.request.kv);
		return;
	}
	if (!w->opened)
		return;
	switch (m->type) {
	case WMSG_QUORUM:
		e.type = CORE_EVENT_QUORUM;
		e.u.quorum.quorate = m->u.quorum.quorate;
		e.u.quorum.peer_member = m->u.quorum.peer_member;
		break;
	case WMSG_GROUP:
		e.type = CORE_EVENT_GROUP;
		e.u.group.member = m->u.group.member;
		e.u.group.how = departure(m->u.group.how);
		break;
	case WMSG_ADDRESSES:
		on_addresses(w, &m->u.addresses);
		return;
	case WMSG_AVOID:
		link_avoid(w->link, m->u.avoided_rings);
		return;
	case WMSG_CPG:
		on_cpg(w, &m->u.cpg);
		return;
	case WMSG_UNIT_DOWN:
		e.type = CORE_EVENT_UNIT_DOWN;
		e.u.incarnation = m->u.unit_down.incarnation;
		break;
	case WMSG_PROOF:
		e.type = CORE_EVENT_PROOF;
		e.u.sent_ns = m->u.proof.sent_ns;
		break;
	case WMSG_FENCE:
		e.type = CORE_EVENT_FENCE;
		e.u.fence.read_ns = m->u.fence.read_ns;
		e.u.fence.record = m->u.fence.peer_record;
		e.u.fence.known = m->u.fence.known;
		e.u.fence.pending = m->u.fence.pending;
		break;
	default:
		return;
	}
	worker_event(w, &e);
}

static void on_received(struct ring_op *op, int res, [[maybe_unused]] bool more)
{
	struct worker *w = (struct worker *)((char *)op - offsetof(struct worker, master.recv_op));
	w->master.receiving = false;
	if (w->master.dying_fd >= 0) {
		close(w->master.dying_fd);
		w->master.dying_fd = -1;
		if (w->master.fd >= 0)
			receive(w); /* the new master, accepted in the meantime */
		return;
	}
	if (res <= 0) {
		vt_log(VT_WARN, w->conf.name, "the connection to vmtwind ended");
		close(w->master.fd);
		w->master.fd = -1;
		master_lost(w);
		return;
	}
	if (wmsg_decode(&w->master.in, w->master.packet, (size_t)res) == 0)
		on_packet(w, &w->master.in);
	else
		vt_log(VT_WARN, w->conf.name, "a message of vmtwind is not understood; ignored");
	if (w->master.fd >= 0 && w->master.dying_fd < 0)
		receive(w);
	else if (w->master.dying_fd >= 0) { /* closed while its packet was handled */
		close(w->master.dying_fd);
		w->master.dying_fd = -1;
	}
}

static void receive(struct worker *w)
{
	if (w->master.receiving)
		return;
	struct io_uring_sqe *sqe = ring_sqe(w->ring);
	io_uring_prep_recv(sqe, w->master.fd, w->master.packet, sizeof w->master.packet, 0);
	w->master.recv_op.done = on_received;
	w->master.receiving = true;
	ring_attach(sqe, &w->master.recv_op);
}

static void accept_next(struct worker *w);

static void on_accepted(struct ring_op *op, int res, [[maybe_unused]] bool more)
{
	struct worker *w =
	    (struct worker *)((char *)op - offsetof(struct worker, master.accept_op));
	accept_next(w);
	if (res < 0)
		return;
	worker_master_close(w); /* a new master replaces the old one */
	w->master.fd = res;
	w->master.attached = false;
	w->master.out = (struct wmsg_msg){.type = WMSG_HELLO};
	w->master.out.u.hello.incarnation = w->core.config.incarnation;
	w->master.out.u.hello.pid = (uint32_t)getpid();
	snprintf(w->master.out.u.hello.unit, sizeof w->master.out.u.hello.unit, "%s", w->conf.name);
	worker_master_send(w);
	w->shown_valid = false; /* the new master needs the status */
	if (w->master.dying_fd < 0 && w->master.fd >= 0)
		receive(w);
}

static void accept_next(struct worker *w)
{
	struct io_uring_sqe *sqe = ring_sqe(w->ring);
	io_uring_prep_accept(sqe, w->master.listen_fd, NULL, NULL, SOCK_CLOEXEC);
	w->master.accept_op.done = on_accepted;
	ring_attach(sqe, &w->master.accept_op);
}

int worker_listen(struct worker *w, const char *path)
{
	struct sockaddr_un at = {.sun_family = AF_UNIX};
	if (strlen(path) >= sizeof at.sun_path)
		worker_die(w, "unit %s: the path %s is too long for a socket", w->conf.name, path);
	memcpy(at.sun_path, path, strlen(path) + 1);
	unlink(at.sun_path); /* safe, because we hold the pid file's lock */
	int fd = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0);
	if (fd < 0 || bind(fd, (struct sockaddr *)&at, sizeof at) < 0 || listen(fd, 4) < 0)
		worker_die(w, "unit %s: cannot listen on %s: %s", w->conf.name, path,
			   strerror(errno));
	return fd;
}

void worker_master_listen(struct worker *w)
{
	w->master.fd = w->master.dying_fd = -1;
	w->master.listen_fd = worker_listen(w, w->paths.sock);
	accept_next(w);
}
