// SPDX-License-Identifier: GPL-2.0-or-later
/* One connection of the data link: its socket operations, TLS, frames in and out, and timeouts. */
#include "protocol/link/internal.h"

#include <assert.h>
#include <errno.h>
#include <netinet/tcp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* The size of one send: several records, and half of what the peer receives at once. */
#define SEND_PIECE (TLS_IN_SIZE / 2)

static void on_connect(struct ring_op *op, int res, bool more);
static void on_recv(struct ring_op *op, int res, bool more);
static void on_send(struct ring_op *op, int res, bool more);
static void on_timer(struct ring_timer *timer);

/* Takes ownership of fd, also on failure. Returns NULL if memory runs out. */
struct link_conn *link_conn_new(struct link *link, int fd, int ring, const char *who)
{
	struct link_conn *c = calloc(1, sizeof *c);
	if (!c) {
		close(fd);
		return NULL;
	}
	c->timer.fire = on_timer;
	c->compression = COMPRESSION_INIT;
	c->link = link;
	c->fd = fd;
	c->ring = ring;
	c->serial = ++link->serial;
	snprintf(c->who, sizeof c->who, "%s", who);
	c->connect = (struct link_op){.op.done = on_connect, .conn = c};
	c->recv = (struct link_op){.op.done = on_recv, .conn = c};
	c->send = (struct link_op){.op.done = on_send, .conn = c};
	c->tls.identity_ok = link_identity_ok;
	c->tls.ctx = c;
	c->next = link->conns;
	link->conns = c;
	/* Errors are ignored: without these options the link works, and only reacts more slowly. */
	int one = 1;
	unsigned timeout_ms = link->config.timeout_ms;
	setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &one, sizeof one);
	setsockopt(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, &timeout_ms, sizeof timeout_ms);
	return c;
}

/* An alert is a few bytes; what doesn't fit in the socket at once isn't worth waiting for. */
static void send_last_words(struct link_conn *c)
{
	if (c->send.busy || c->state == CONN_CONNECTING)
		return;
	c->msg = (struct msghdr){.msg_iov = c->iov};
	c->msg.msg_iovlen = (size_t)tls_outgoing(&c->tls, c->iov, 1);
	if (c->msg.msg_iovlen > 0)
		sendmsg(c->fd, &c->msg, MSG_DONTWAIT | MSG_NOSIGNAL);
}

/* Returns true if closing this connection may lose frames that were or will be sent on it. */
static bool carries_frames(const struct link_conn *c)
{
	return c == c->link->up || (c == c->link->leaving && !(c->sent_last && c->got_last));
}

void link_conn_fail(struct link_conn *c, const char *fmt, ...)
{
	struct link *link = c->link;
	struct link_conn *others[] = {link->up, link->leaving, link->spare};
	bool down = carries_frames(c);
	if (c->state == CONN_DEAD)
		return;
	if (down) {
		va_list ap;
		va_start(ap, fmt);
		vsnprintf(link->down_text, sizeof link->down_text, fmt, ap);
		va_end(ap);
		link->up = link->leaving = link->spare = NULL;
		link->down_pending = true;
		link_outbox_drop(&link->outbox);
		link_move_lost(link);
		link_begin_with(link);
	} else if (c == link->leaving) {
		link->leaving = NULL;
	} else if (c->spare) {
		link->better_try++;
		if (c == link->spare)
			link->spare = NULL;
	} else if (link->config.connector && c->state < CONN_SPARE) {
		link->try_ring++;
	}
	send_last_words(c);
	c->state = CONN_DEAD;
	for (unsigned i = 0; down && i < 3; i++)
		if (others[i] && others[i] != c)
			link_conn_fail(others[i], "the link is down");
	ring_timer_cancel(link->ring, &c->timer);
	pool_put(c->payload);
	c->payload = NULL;
	if (c->connect.busy)
		ring_cancel(link->ring, &c->connect.op);
	shutdown(c->fd, SHUT_RDWR); /* ends what is in flight */
	ring_again(link->ring);
}

bool link_conn_reap(struct link_conn *c)
{
	if (c->connect.busy || c->recv.busy || c->send.busy)
		return false;
	close(c->fd);
	tls_close(&c->tls);
	free(c->packed);
	free(c);
	return true;
}

static void arm_recv(struct link_conn *c)
{
	uint8_t *to;
	size_t room = tls_room(&c->tls, &to);
	struct io_uring_sqe *sqe = ring_sqe(c->link->ring);
	io_uring_prep_recv(sqe, c->fd, to, room, 0);
	ring_attach(sqe, &c->recv.op);
	c->recv.busy = true;
}

void link_conn_start_tls(struct link_conn *c)
{
	c->state = CONN_TLS;
	ring_timer_arm(c->link->ring, &c->timer, vt_boottime_ns() + LINK_HANDSHAKE_NS);
	int rc = tls_open(&c->tls, &c->link->creds);
	if (rc == -ENOTSUP)
		link_notice(c->link, LINK_NOTE_LOCAL, VT_WARN,
			    "this host's crypto policy forbids the data link: " TLS_POLICY_ADVICE);
	if (rc < 0) {
		link_conn_fail(c, "no TLS session: %s", strerror(-rc));
		return;
	}
	link_conn_pump(c);
}

static void note_unreachable(struct link_conn *c, const char *why)
{
	struct link *link = c->link;
	if (!c->spare && vt_boottime_ns() - link->enabled_ns > LINK_HANDSHAKE_NS)
		link_notice(link, LINK_NOTE_UNREACHABLE, VT_NOTICE,
			    "no data link to the peer yet: %s port %u: %s; is vmtwind running "
			    "there, and does its firewall let the port through? Tried again all "
			    "the time",
			    c->who, link->config.peer_port, why);
	link_conn_fail(c, "cannot connect to %s: %s", c->who, why);
}

static void on_connect(struct ring_op *op, int res, [[maybe_unused]] bool more)
{
	struct link_conn *c = ((struct link_op *)op)->conn;
	c->connect.busy = false;
	if (c->state == CONN_DEAD)
		return;
	if (res == 0) {
		link_conn_start_tls(c);
		return;
	}
	note_unreachable(c, strerror(-res));
}

/* ---- frames out ---- */

static size_t bytes_after(const struct frame_header *h)
{
	return h->codec == PACK_NONE ? h->length : h->packed;
}

/* TLS protects the payloads, so only that of a hello counts for the checksum. */
static const void *summed_payload(const struct frame_header *h, const void *payload)
{
	return h->type == FRAME_HELLO ? payload : NULL;
}

static void send_failed(struct link_conn *c, int error)
{
	if (error != EPIPE && error != ECONNRESET)
		link_blame_ring(c);
	link_conn_fail(c, "sending to the peer at %s: %s", c->who, strerror(error));
}

/*
 * Sends as much as the socket takes without blocking. That saves waiting for a completion, and the
 * peer starts to work before our own disk does. The rest is left to the io_uring. Returns false if
 * the connection has failed.
 */
static bool send_now(struct link_conn *c)
{
	for (int i = 0; i < LINK_SENDS && c->tls.queued > 0; i++) {
		c->msg = (struct msghdr){.msg_iov = c->iov};
		c->msg.msg_iovlen = (size_t)tls_outgoing(&c->tls, c->iov, LINK_IOV);
		ssize_t n = sendmsg(c->fd, &c->msg, MSG_DONTWAIT | MSG_NOSIGNAL);
		if (n < 0 && (errno == EAGAIN || errno == EINTR))
			return true;
		if (n < 0) {
			send_failed(c, errno);
			return false;
		}
		tls_sent(&c->tls, (size_t)n);
	}
	return true;
}

/* A large payload goes out in pieces, so that the peer has work while the rest is encrypted. */
void link_conn_send(struct link_conn *c, struct frame_header *h, const void *payload)
{
	const uint8_t *from = payload;
	uint8_t header[FRAME_HEADER_SIZE];
	frame_encode(h, summed_payload(h, payload), header);
	tls_write(&c->tls, header, sizeof header);
	for (size_t left = bytes_after(h); left > 0;) {
		size_t room = SEND_PIECE - c->tls.staged; /* ends with a full record */
		size_t part = left < room ? left : room;
		tls_write(&c->tls, from, part);
		from += part;
		left -= part;
		if (left > 0 && !c->send.busy && !send_now(c))
			return;
	}
}

void link_conn_flush(struct link_conn *c)
{
	if (c->state == CONN_CONNECTING)
		return;
	tls_flush(&c->tls);
	if (c->tls.failed) {
		link_conn_fail(c,
			       "cannot queue for the peer at %s: %zu bytes wait already, or out of "
			       "memory (%s)",
			       c->who, c->tls.queued, gnutls_strerror(c->tls.error));
		return;
	}
	if (c->send.busy || !send_now(c) || c->tls.queued == 0)
		return;
	c->msg = (struct msghdr){.msg_iov = c->iov};
	c->msg.msg_iovlen = (size_t)tls_outgoing(&c->tls, c->iov, LINK_IOV);
	struct io_uring_sqe *sqe = ring_sqe(c->link->ring);
	io_uring_prep_sendmsg(sqe, c->fd, &c->msg, MSG_NOSIGNAL | MSG_WAITALL);
	ring_attach(sqe, &c->send.op);
	c->send.busy = true;
}

static void on_send(struct ring_op *op, int res, [[maybe_unused]] bool more)
{
	struct link_conn *c = ((struct link_op *)op)->conn;
	c->send.busy = false;
	if (res > 0)
		tls_sent(&c->tls, (size_t)res);
	else if (res != -EINTR && res != -EAGAIN)
		send_failed(c, -res);
}

/* ---- frames in ---- */

static void on_recv(struct ring_op *op, int res, [[maybe_unused]] bool more)
{
	struct link_conn *c = ((struct link_op *)op)->conn;
	c->recv.busy = false;
	if (c->state == CONN_DEAD)
		return;
	if (res == 0) {
		link_conn_fail(c, "the peer at %s closed the connection", c->who);
	} else if (res < 0 && res != -EINTR && res != -EAGAIN) {
		if (res != -ECONNRESET)
			link_blame_ring(c);
		link_conn_fail(c, "receiving from the peer at %s: %s", c->who, strerror(-res));
	} else if (res < 0) {
		arm_recv(c);
	} else {
		tls_received(&c->tls, (size_t)res);
		link_conn_pump(c);
	}
}

/* Chooses the buffer for the payload. Returns 0, -EAGAIN if the frame must wait, or -EPROTO. */
static int choose_dest(struct link_conn *c)
{
	bool own = c->h.type == FRAME_HELLO || c->h.type == FRAME_PING;
	bool urgent = c->h.type == FRAME_ACK || c->h.type == FRAME_CORE ||
		      c->h.type == FRAME_NEED || c->h.type == FRAME_FOUND ||
		      c->h.type == FRAME_DIRTY || c->h.type == FRAME_BLOCK;
	if ((c->state == CONN_HELLO) != (c->h.type == FRAME_HELLO) ||
	    (own && c->h.length > sizeof c->small)) {
		link_conn_fail(c, "the peer at %s broke the protocol: frame type %u, %u bytes",
			       c->who, c->h.type, c->h.length);
		return -EPROTO;
	}
	if (c->held && c->h.type != FRAME_PING) {
		c->stopped = true;
		return -EAGAIN;
	}
	if (own || c->h.length == 0) {
		c->dest = c->small;
		return 0;
	}
	/* Back-pressure: what the peer sends stays in the sockets until the store has caught up.
	 * Acknowledgements may use the reserve, for they are what empties the pool. */
	bool is_read_into = c->h.type == FRAME_HASH || c->h.type == FRAME_CHECK;
	c->payload = pool_get_for(c->link->pool, is_read_into ? POOL_SIZE : c->h.length, urgent);
	if (!c->payload) {
		c->starved = true;
		pool_wait(c->link->pool, link_pool_wake, c->link);
		return -EAGAIN;
	}
	c->dest = c->payload->data;
	return 0;
}

static int unpack(struct link_conn *c)
{
	int rc =
	    pack_expand(&c->link->packer, c->h.codec, c->packed, c->h.packed, c->dest, c->h.length);
	if (rc < 0)
		link_conn_fail(c, "a frame from the peer at %s cannot be unpacked: %s", c->who,
			       strerror(-rc));
	return rc;
}

static int deliver(struct link_conn *c)
{
	struct link *link = c->link;
	struct pool_buf *payload = c->payload;
	const void *bytes = c->dest;
	struct frame_header h = c->h;
	if (frame_verify(&h, c->header, summed_payload(&h, bytes)) < 0) {
		link_conn_fail(c,
			       "checksum of a frame from the peer at %s is wrong (type %u, "
			       "sequence %llu): its memory or this host's may be faulty",
			       c->who, h.type, (unsigned long long)h.seq);
		return -EPROTO;
	}
	if (h.codec != PACK_NONE && unpack(c) < 0)
		return -EPROTO;
	c->header_got = c->got = 0;
	c->dest = NULL;
	c->payload = NULL;
	if (h.type == FRAME_FLUSH)
		neighbours_announce_flush(&link->neighbours, vt_boottime_ns());
	if (h.type == FRAME_HELLO)
		link_on_hello(c);
	else if (h.type == FRAME_PING && (h.flags & FRAME_LAST))
		link_on_last(c);
	else if (h.type != FRAME_PING)
		link->events.frame(link->events.ctx, &h, payload);
	return 0;
}

static int read_part(struct link_conn *c, void *to, size_t *got, size_t size)
{
	ssize_t n = tls_read(&c->tls, (uint8_t *)to + *got, size - *got);
	if (n > 0) {
		*got += (size_t)n;
		return 0;
	}
	if (n == -EPROTO) {
		tls_alert(&c->tls);
		link_conn_fail(c,
			       "data from the peer at %s was altered on the way or is no TLS: %s",
			       c->who, gnutls_strerror(c->tls.error));
	} else if (n == -EPIPE) {
		link_conn_fail(c, "the peer at %s ended the connection", c->who);
	}
	return (int)n;
}

/*
 * Reads the next part of a frame. Returns 0 if the caller should continue, -EAGAIN if it must wait,
 * or another negative errno if the connection has failed.
 */
static int take(struct link_conn *c)
{
	int rc;
	if (c->header_got < FRAME_HEADER_SIZE) {
		rc = read_part(c, c->header, &c->header_got, FRAME_HEADER_SIZE);
		if (rc < 0 || c->header_got < FRAME_HEADER_SIZE)
			return rc;
		if (frame_decode(&c->h, c->header) < 0) {
			link_conn_fail(c, "a frame's header from the peer at %s is not valid",
				       c->who);
			return -EPROTO;
		}
	}
	if (!c->dest) {
		rc = choose_dest(c);
		if (rc < 0)
			return rc;
	}
	if (c->h.packed > 0 && !c->packed)
		c->packed = malloc(FRAME_PAYLOAD_MAX);
	if (c->h.packed > 0 && !c->packed) {
		link_conn_fail(c, "out of memory for a frame from the peer at %s", c->who);
		return -EPROTO;
	}
	size_t size = bytes_after(&c->h);
	if (c->got < size) {
		rc = read_part(c, c->h.packed > 0 ? c->packed : c->dest, &c->got, size);
		if (rc < 0 || c->got < size)
			return rc;
	}
	return deliver(c);
}

static int shake(struct link_conn *c)
{
	int rc = tls_handshake(&c->tls);
	if (rc == -EPROTO) {
		tls_alert(&c->tls);
		link_handshake_failed(c);
		link_conn_fail(c, "TLS with the peer at %s failed: %s", c->who,
			       gnutls_strerror(c->tls.error));
	}
	if (rc < 0)
		return rc;
	c->state = CONN_HELLO;
	return link_send_hello(c);
}

void link_conn_pump(struct link_conn *c)
{
	int rc = 0;
	while (rc == 0 && c->state != CONN_DEAD) {
		if (c->state == CONN_TLS)
			rc = shake(c);
		else
			rc = take(c);
	}
	if (c->state == CONN_DEAD)
		return;
	c->heard_ns = vt_boottime_ns();
	if (c->gauged_ns) /* a resync queues seconds of data at once, and then none */
		link_gauge(c, 0, c->heard_ns);
	if (!c->starved && !c->stopped && !c->recv.busy)
		arm_recv(c);
}

/* ---- time ---- */

static void arm_timer(struct link_conn *c)
{
	uint64_t silence = c->heard_ns + c->link->config.timeout_ms * VT_NS_PER_MS;
	ring_timer_arm(c->link->ring, &c->timer, c->ping_ns < silence ? c->ping_ns : silence);
}

void link_conn_watch(struct link_conn *c, enum link_conn_state state)
{
	c->state = state;
	c->heard_ns = c->ping_ns = vt_boottime_ns();
	arm_timer(c);
}

static void on_timer(struct ring_timer *timer)
{
	struct link_conn *c = (struct link_conn *)timer;
	struct link *link = c->link;
	uint64_t now = vt_boottime_ns();
	if (c->state == CONN_CONNECTING) {
		note_unreachable(c, "no answer");
		return;
	}
	if (c->state == CONN_HELLO && !link->up)
		link_notice(link, LINK_NOTE_LARGE, VT_WARN,
			    "no data link: the peer at %s answers, but large packets do not get "
			    "through. If that lasts, check the MTU of both hosts and of everything "
			    "between them: ping -M do -s 1472 %s",
			    c->who, c->who);
	if (c->state < CONN_SPARE) {
		link_conn_fail(c, "the handshake with %s took longer than %llu s", c->who,
			       LINK_HANDSHAKE_NS / 1000000000ull);
		return;
	}
	if (c->starved || c->stopped)
		c->heard_ns = now; /* this host is not reading, so silence means nothing */
	if (now - c->heard_ns >= link->config.timeout_ms * VT_NS_PER_MS) {
		link_blame_ring(c);
		link_conn_fail(c, "nothing heard from the peer at %s for %u ms", c->who,
			       link->config.timeout_ms);
		return;
	}
	if (now >= c->ping_ns) {
		struct frame_header ping = {.type = FRAME_PING};
		if (!c->sent_last)
			link_conn_send(c, &ping, NULL);
		c->ping_ns = now + link->config.timeout_ms * VT_NS_PER_MS / 5;
	}
	arm_timer(c);
	if (c->state == CONN_SPARE)
		link_spare_tick(c, now);
}
