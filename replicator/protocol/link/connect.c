// SPDX-License-Identifier: GPL-2.0-or-later
/* Establishes the data link's connections: listening, connecting, checking the peer, and hello. */
#include "protocol/link/internal.h"

#include <arpa/inet.h>
#include <assert.h>
#include <ctype.h>
#include <errno.h>
#include <netdb.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/version.h"

#define BACKLOG 16
/* The kernel takes down the ring of a killed process, and with it the listening socket, a moment
 * after the process. */
#define PORT_FREE_TRIES 100
#define PORT_FREE_US 20000

int link_parse_addr(const char *text, uint16_t port, struct sockaddr_storage *out)
{
	char service[8];
	struct addrinfo *found;
	const struct addrinfo hints = {.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV,
				       .ai_socktype = SOCK_STREAM};
	snprintf(service, sizeof service, "%u", port);
	if (getaddrinfo(text, service, &hints, &found) != 0)
		return -EINVAL;
	int len = (int)found->ai_addrlen;
	memcpy(out, found->ai_addr, found->ai_addrlen);
	freeaddrinfo(found);
	return len;
}

bool link_is_address(const char *text)
{
	struct sockaddr_storage addr;
	return text[0] && link_parse_addr(text, 0, &addr) > 0;
}

static void addr_text(const struct sockaddr_storage *addr, char out[INET6_ADDRSTRLEN + 1])
{
	const struct sockaddr_in *v4 = (const void *)addr;
	const struct sockaddr_in6 *v6 = (const void *)addr;
	bool is_v6 = addr->ss_family == AF_INET6;
	if (!inet_ntop(addr->ss_family, is_v6 ? (const void *)&v6->sin6_addr : &v4->sin_addr, out,
		       INET6_ADDRSTRLEN))
		snprintf(out, INET6_ADDRSTRLEN, "?");
}

/* ---- listening ---- */

static void arm_accept(struct link_listener *l)
{
	struct io_uring_sqe *sqe = ring_sqe(l->link->ring);
	l->from_len = sizeof l->from;
	io_uring_prep_accept(sqe, l->fd, (struct sockaddr *)&l->from, &l->from_len, SOCK_CLOEXEC);
	ring_attach(sqe, &l->op);
	l->busy = true;
}

static void on_retry_accept(struct ring_timer *timer)
{
	arm_accept((struct link_listener *)timer);
}

/* Drops the oldest handshake to make room for a new one, so strangers cannot keep the peer out. */
static void bound_half_open(struct link *link)
{
	unsigned n = 0;
	struct link_conn *oldest = NULL;
	for (struct link_conn *c = link->conns; c; c = c->next) {
		if (c->state != CONN_TLS && c->state != CONN_HELLO)
			continue;
		oldest = c; /* newest first */
		n++;
	}
	if (n >= LINK_HALF_OPEN_MAX)
		link_conn_fail(oldest, "too many handshakes at once");
}

static void on_accept(struct ring_op *op, int res, [[maybe_unused]] bool more)
{
	struct link_listener *l =
	    (struct link_listener *)((char *)op - offsetof(struct link_listener, op));
	struct link *link = l->link;
	char who[INET6_ADDRSTRLEN + 1];
	l->busy = false;
	if (link->closing || l->fd < 0) {
		if (res >= 0)
			close(res);
		return;
	}
	if (res < 0) {
		if (res != -EINTR && res != -ECONNABORTED)
			link_notice(link, LINK_NOTE_LOCAL, VT_WARN,
				    "cannot accept connections from the peer: %s; tried again",
				    strerror(-res));
		ring_timer_arm(link->ring, &l->retry, vt_boottime_ns() + LINK_RETRY_NS);
		return;
	}
	addr_text(&l->from, who);
	arm_accept(l);
	if (!link->enabled) {
		close(res); /* the peer tries again */
		return;
	}
	bound_half_open(link);
	struct link_conn *c = link_conn_new(link, res, l->ring, who);
	if (c)
		link_conn_start_tls(c);
}

static int try_bind(const struct link *link, const char *text, const struct sockaddr_storage *addr,
		    socklen_t len, struct vt_fail *fail)
{
	int one = 1;
	int fd = socket(addr->ss_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (fd < 0)
		return vt_fail(fail, -errno, "cannot make a socket for %s: %s", text,
			       strerror(errno));
	setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &one, sizeof one);
	/* A ring's address may come up later than we do. */
	if (addr->ss_family == AF_INET6) {
		setsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &one, sizeof one);
		setsockopt(fd, IPPROTO_IPV6, IPV6_FREEBIND, &one, sizeof one);
	} else {
		setsockopt(fd, IPPROTO_IP, IP_FREEBIND, &one, sizeof one);
	}
	if (bind(fd, (const struct sockaddr *)addr, len) == 0 && listen(fd, BACKLOG) == 0)
		return fd;
	int rc = -errno;
	close(fd);
	if (rc == -EADDRINUSE)
		return vt_fail(fail, rc,
			       "cannot listen for the peer of unit %s on %s port %u: another "
			       "program or unit has it (`ss -ltnp` shows which); give the unit "
			       "another port",
			       link->unit, text, link->config.port);
	return vt_fail(fail, rc, "cannot listen for the peer of unit %s on %s port %u: %s",
		       link->unit, text, link->config.port, strerror(-rc));
}

static int bind_socket(const struct link *link, const char *text, bool patient,
		       struct vt_fail *fail)
{
	struct sockaddr_storage addr;
	int len = link_parse_addr(text, link->config.port, &addr);
	assert(len > 0); /* the caller has checked the address */
	int fd = try_bind(link, text, &addr, (socklen_t)len, fail);
	for (int i = 0; patient && fd == -EADDRINUSE && i < PORT_FREE_TRIES; i++) {
		usleep(PORT_FREE_US);
		fd = try_bind(link, text, &addr, (socklen_t)len, fail);
	}
	return fd;
}

static struct link_listener *listener_at(const struct link *link, const char *at)
{
	struct link_listener *l = link->listeners;
	while (l && (l->fd < 0 || strcmp(l->at, at) != 0))
		l = l->next;
	return l;
}

static int listen_at(struct link *link, unsigned ring, bool patient, struct vt_fail *fail)
{
	const char *at = link->config.self_addr[ring];
	int fd = bind_socket(link, at, patient, fail);
	if (fd < 0)
		return fd;
	struct link_listener *l = calloc(1, sizeof *l);
	if (!l) {
		close(fd);
		return vt_fail(fail, -ENOMEM, "out of memory for the data link");
	}
	l->retry.fire = on_retry_accept;
	l->op.done = on_accept;
	l->link = link;
	l->fd = fd;
	l->ring = (int)ring;
	snprintf(l->at, sizeof l->at, "%s", at);
	l->next = link->listeners;
	link->listeners = l;
	arm_accept(l);
	return 0;
}

int link_listen(struct link *link, bool patient, struct vt_fail *fail)
{
	int first = 0;
	if (link->config.rings == 0 || link->config.rings > WMSG_RINGS)
		return vt_fail(fail, -EINVAL, "unit %s has no address to listen on", link->unit);
	for (unsigned i = 0; i < link->config.rings; i++) {
		struct vt_fail one = {};
		const char *at = link->config.self_addr[i];
		if (!link_is_address(at) || listener_at(link, at))
			continue;
		int rc = listen_at(link, i, patient, &one);
		if (rc < 0 && first == 0) {
			first = rc;
			*fail = one;
		}
	}
	return first;
}

static void close_listener(struct link_listener *l)
{
	if (l->fd < 0)
		return;
	ring_timer_cancel(l->link->ring, &l->retry);
	if (l->busy)
		ring_cancel(l->link->ring, &l->op);
	shutdown(l->fd, SHUT_RDWR); /* refuses at once, frees the port */
	close(l->fd);
	l->fd = -1;
}

static int ring_of(const struct link *link, const char *at)
{
	for (int i = 0; i < link->config.rings; i++)
		if (strcmp(link->config.self_addr[i], at) == 0)
			return i;
	return -1;
}

void link_listen_follow(struct link *link)
{
	struct vt_fail fail = {};
	ring_timer_cancel(link->ring, &link->relisten);
	for (struct link_listener *l = link->listeners; l; l = l->next) {
		int ring = ring_of(link, l->at);
		if (ring < 0)
			close_listener(l);
		else
			l->ring = ring;
	}
	if (link_listen(link, false, &fail) == 0)
		return;
	link_notice(link, LINK_NOTE_LOCAL, VT_WARN, "%s; tried again", fail.text);
	ring_timer_arm(link->ring, &link->relisten, vt_boottime_ns() + LINK_RELISTEN_NS);
}

void link_relisten(struct ring_timer *timer)
{
	link_listen_follow((struct link *)((char *)timer - offsetof(struct link, relisten)));
}

void link_listen_stop(struct link *link)
{
	ring_timer_cancel(link->ring, &link->relisten);
	for (struct link_listener *l = link->listeners; l; l = l->next)
		close_listener(l);
}

bool link_listen_reap(struct link *link)
{
	for (struct link_listener **at = &link->listeners; *at;) {
		struct link_listener *l = *at;
		if (l->fd >= 0 || l->busy) {
			at = &l->next;
			continue;
		}
		*at = l->next;
		free(l);
	}
	return !link->listeners;
}

/* ---- connecting ---- */

void link_connect(struct link *link, int ring, bool spare)
{
	struct sockaddr_storage addr;
	const char *text = link->config.peer_addr[ring];
	int len = link_parse_addr(text, link->config.peer_port, &addr);
	int fd = -1;
	if (len >= 0)
		fd = socket(addr.ss_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (fd < 0) {
		link_notice(link, LINK_NOTE_LOCAL, VT_WARN, "cannot connect to the peer at %s: %s",
			    text, strerror(len < 0 ? -len : errno));
		link->try_ring++;
		return; /* the caller tries again */
	}
	struct link_conn *c = link_conn_new(link, fd, ring, text);
	if (!c)
		return;
	c->addr = addr;
	c->spare = spare;
	struct io_uring_sqe *sqe = ring_sqe(link->ring);
	io_uring_prep_connect(sqe, fd, (struct sockaddr *)&c->addr, (socklen_t)len);
	ring_attach(sqe, &c->connect.op);
	c->connect.busy = true;
	ring_timer_arm(link->ring, &c->timer, vt_boottime_ns() + LINK_CONNECT_NS);
}

/* Returns the next ring in turn whose address is known, or -1 if there is none. */
static int next_ring(const struct link *link)
{
	for (unsigned i = 0; i < link->config.rings; i++) {
		unsigned ring = (link->try_ring + i) % link->config.rings;
		if (link_is_address(link->config.peer_addr[ring]))
			return (int)ring;
	}
	return -1;
}

void link_try(struct ring_timer *timer)
{
	struct link *link = (struct link *)timer;
	if (link->config.rings == 0)
		return;
	int ring = next_ring(link);
	if (ring < 0) {
		link_notice(link, LINK_NOTE_LOCAL, VT_WARN,
			    "no data link: the name %s of the peer has no address yet; put it into "
			    "/etc/hosts on both hosts, with the address in corosync's network",
			    link->config.peer_addr[0]);
		return; /* the idle hook arms the next attempt */
	}
	link->try_ring = (unsigned)ring;
	link_connect(link, ring, false);
}

/* ---- who is who ---- */

static void hex(const uint8_t id[16], char out[33])
{
	for (int i = 0; i < 16; i++)
		snprintf(out + (size_t)i * 2, 3, "%02x", id[i]);
}

/*
 * The identity names the unit, so that the listener can report another unit instead of a wrong key.
 */
void link_identity(const struct link *link, char out[TLS_IDENTITY_MAX])
{
	char id[33];
	hex(link->config.unit_id, id);
	snprintf(out, TLS_IDENTITY_MAX, "%s/%s", link->unit, id);
}

bool link_identity_ok(void *ctx, const char *identity)
{
	struct link_conn *c = ctx;
	char own[TLS_IDENTITY_MAX], shown[TLS_IDENTITY_MAX];
	link_identity(c->link, own);
	if (strcmp(own, identity) == 0)
		return true;
	/* The identity is not authenticated yet, and may contain any bytes. */
	snprintf(shown, sizeof shown, "%s", identity);
	for (char *p = shown; *p; p++)
		if (!isgraph((unsigned char)*p))
			*p = '?';
	link_notice(c->link, LINK_NOTE_UNIT, VT_WARN,
		    "refused: the peer at %s presents another unit (%s; here %s): do both hosts "
		    "have the same unit, and does nobody else use this port?",
		    c->who, shown, own);
	c->refused = true;
	return false;
}

void link_handshake_failed(struct link_conn *c)
{
	struct link *link = c->link;
	int error = c->tls.error;
	if (c->refused)
		return;
	if (error == GNUTLS_E_PREMATURE_TERMINATION || error == GNUTLS_E_UNEXPECTED_PACKET_LENGTH ||
	    error == GNUTLS_E_UNSUPPORTED_VERSION_PACKET || error == GNUTLS_E_UNEXPECTED_PACKET) {
		link_notice(link, LINK_NOTE_ALIEN, VT_NOTICE,
			    "refused: %s doesn't speak vmtwin's protocol (%s): which program is "
			    "that?",
			    c->who, gnutls_strerror(error));
		return;
	}
	if (error == GNUTLS_E_NO_CIPHER_SUITES || error == GNUTLS_E_NO_COMMON_KEY_SHARE ||
	    error == GNUTLS_E_UNKNOWN_CIPHER_SUITE) {
		link_notice(link, LINK_NOTE_KEY, VT_WARN,
			    "refused: %s offers no encryption that this host allows "
			    "(%s): " TLS_POLICY_ADVICE,
			    c->who, gnutls_strerror(error));
		return;
	}
	link_notice(link, LINK_NOTE_KEY, VT_WARN,
		    "%s the peer at %s: wrong key: are /etc/corosync/authkey and the unit's id the "
		    "same on both hosts? (%s)",
		    link->config.connector ? "refused by" : "refused:", c->who,
		    gnutls_strerror(error));
}

static void note_too_old(struct link_conn *c)
{
	link_notice(c->link, LINK_NOTE_VERSION, VT_WARN,
		    "refused: the worker at %s is older than release " VT_PREVIOUS_VERSION
		    ": upgrade vmtwin there, and restart the unit on that host",
		    c->who);
}

int link_send_hello(struct link_conn *c)
{
	uint8_t payload[HELLO_MAX];
	const struct link *link = c->link;
	/* It would accept the hello, lose its link at once, and pair again without a pause. */
	if (link->too_old && link->too_old == link->peer) {
		note_too_old(c);
		link_conn_fail(c, "the peer at %s was refused", c->who);
		return -EPROTO;
	}
	struct hello hello = {
	    .version = FRAME_VERSION,
	    .pairing = link->pairing,
	    .self = link->self,
	    .peer = link->peer,
	};
	snprintf(hello.unit, sizeof hello.unit, "%s", link->unit);
	memcpy(hello.unit_id, link->config.unit_id, sizeof hello.unit_id);
	int len = hello_encode(&hello, payload);
	if (len < 0)
		return len;
	struct frame_header h = {.type = FRAME_HELLO,
				 .flags = FRAME_HELLO_FLAGS | (c->spare ? FRAME_SPARE : 0),
				 .length = (uint32_t)len,
				 .offset = FRAME_HELLO_OFFSET};
	/*
	 * A network that loses large packets lets the handshake pass, and would then hold every
	 * write. So the hello is padded to fill some large packets. The bytes before it are sent
	 * separately, so that the peer detects the problem too.
	 */
	link_conn_flush(c);
	if (c->state == CONN_DEAD)
		return -EPIPE;
	link_conn_send(c, &h, payload);
	tls_flush_full(&c->tls);
	return 0;
}

static bool has_all_abilities(const struct frame_header *hello)
{
	return (hello->flags & FRAME_HELLO_FLAGS) == FRAME_HELLO_FLAGS &&
	       (hello->offset & FRAME_HELLO_OFFSET) == FRAME_HELLO_OFFSET;
}

/* Returns true if the hello is from our peer and of our pairing. The peer checks ours likewise. */
static bool hello_ok(struct link_conn *c)
{
	struct link *link = c->link;
	struct hello hello;
	int rc = hello_decode(&hello, c->small, c->h.length);
	if (rc == -EPROTONOSUPPORT) {
		link_notice(link, LINK_NOTE_VERSION, VT_WARN,
			    "refused: the peer at %s speaks version %u of the protocol, this host "
			    "%u: install the same release of vmtwin on both hosts",
			    c->who, hello.version, FRAME_VERSION);
		return false;
	}
	if (rc < 0) {
		link_notice(link, LINK_NOTE_VERSION, VT_WARN,
			    "refused: the peer at %s sent a hello that can't be read: install the "
			    "same release of vmtwin on both hosts",
			    c->who);
		return false;
	}
	if (!has_all_abilities(&c->h)) {
		link->too_old = hello.self;
		note_too_old(c);
		return false;
	}
	if (memcmp(hello.unit_id, link->config.unit_id, 16) != 0 ||
	    strcmp(hello.unit, link->unit) != 0) {
		link_notice(link, LINK_NOTE_UNIT, VT_WARN,
			    "refused: the peer at %s presents another unit (%s; here %s): check "
			    "address and port in both hosts' unit files",
			    c->who, hello.unit, link->unit);
		return false;
	}
	if (hello.pairing != link->pairing || hello.self != link->peer ||
	    hello.peer != link->self) {
		link_notice(link, LINK_NOTE_PAIRING, VT_INFO,
			    "refused: the peer at %s is in another pairing or was restarted: wait "
			    "until both hosts have agreed on a new one",
			    c->who);
		return false;
	}
	return true;
}

void link_on_hello(struct link_conn *c)
{
	struct link *link = c->link;
	if (!hello_ok(c)) {
		link_conn_fail(c, "hello of the peer at %s was refused", c->who);
		return;
	}
	if (!link->config.connector)
		c->spare = c->h.flags & FRAME_SPARE;
	if (c->spare) {
		link_spare_made(c);
		return;
	}
	if (link->up && link->up->serial > c->serial) {
		link_conn_fail(c, "a newer connection is in use");
		return;
	}
	/*
	 * The connector has one connection at a time, so it has given up the one that seems alive
	 * here.
	 */
	if (link->up)
		link_conn_fail(link->up, "the peer at %s made a new connection", c->who);
	link_deliver_down(link);
	if (c->state == CONN_DEAD)
		return; /* the `down` callback has disabled the link */
	link->up = c;
	link->try_ring = link_best_ring(link);
	link_conn_watch(c, CONN_UP);
	link->events.up(link->events.ctx);
}
