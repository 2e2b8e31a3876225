// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/link/tunnel.h"

#include <assert.h>
#include <errno.h>
#include <linux/pkt_sched.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/os/clock.h"
#include "protocol/link/internal.h"

#define IDENTITY "vmtwin move"
#define AGAIN_MS 20	  /* between attempts, while the other end does not listen yet */
#define HANDSHAKE_MS 3000 /* the longest that a stranger can keep the other host waiting */
#define SILENCE_S 20	  /* a connection that is silent this long counts as lost */
#define WAIT_MS 200
#define ROUND_MS 1000
#define BULK_TOS 0x20 /* class 1: behind everything else, where the network knows classes */

/* ---- TCP ------------------------------------------------------------------------------------- */

static bool wait_for(int fd, short events, uint64_t end_ns)
{
	struct pollfd p = {.fd = fd, .events = events};
	return poll(&p, 1, vt_ms_until(end_ns)) == 1;
}

static void set_option(int fd, int level, int name, int value)
{
	setsockopt(fd, level, name, &value, sizeof value);
}

/* Connections that a listener accepts inherit the options. */
static int new_socket(const char *address, uint16_t port)
{
	struct sockaddr_storage at;
	int len = link_parse_addr(address, port, &at);
	if (len < 0)
		return len;
	int fd = socket(at.ss_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd < 0)
		return -errno;
	set_option(fd, SOL_SOCKET, SO_REUSEADDR, 1);
	set_option(fd, SOL_SOCKET, SO_KEEPALIVE, 1);
	set_option(fd, IPPROTO_TCP, TCP_NODELAY, 1);
	set_option(fd, IPPROTO_TCP, TCP_KEEPIDLE, SILENCE_S / 4);
	set_option(fd, IPPROTO_TCP, TCP_KEEPINTVL, SILENCE_S / 4);
	set_option(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, SILENCE_S * 1000);
	set_option(fd, IPPROTO_IP, IP_TOS, BULK_TOS);
	set_option(fd, IPPROTO_IPV6, IPV6_TCLASS, BULK_TOS);
	int rc = bind(fd, (struct sockaddr *)&at, (socklen_t)len);
	if (rc == 0 && port)
		rc = listen(fd, 8);
	if (rc < 0) {
		rc = -errno;
		close(fd);
		return rc;
	}
	return fd;
}

static int connect_once(const struct link_tunnel_config *c, uint64_t end_ns)
{
	struct sockaddr_storage at;
	int len = link_parse_addr(c->peer, c->port, &at);
	if (len < 0)
		return len;
	int fd = new_socket(c->self, 0);
	if (fd < 0)
		return fd;
	int error = 0;
	if (connect(fd, (struct sockaddr *)&at, (socklen_t)len) < 0)
		error = errno;
	if (error == EINPROGRESS) {
		error = ETIMEDOUT;
		if (wait_for(fd, POLLOUT, end_ns))
			getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &(socklen_t){sizeof error});
	}
	if (error)
		close(fd);
	return error ? -error : fd;
}

/*
 * Listens on all rings. Returns the number of listeners, or a negative errno. Only the first
 * address is required, because another ring may be down and lack its address.
 */
static int listen_all(const struct link_tunnel_config *c, struct pollfd listener[WMSG_RINGS])
{
	char address[WMSG_ADDR_MAX];
	int count = 1, fd = new_socket(c->self, c->port);
	if (fd < 0)
		return fd;
	listener[0] = (struct pollfd){.fd = fd, .events = POLLIN};
	for (const char *at = c->others; at && *at == ' ' && count < WMSG_RINGS;) {
		at++;
		size_t length = strcspn(at, " ");
		snprintf(address, sizeof address, "%.*s", (int)length, at);
		at += length;
		fd = new_socket(address, c->port);
		if (fd >= 0)
			listener[count++] = (struct pollfd){.fd = fd, .events = POLLIN};
	}
	return count;
}

/* A move and a screen share the port. Each listens only until its other end has come. */
static int listen_in_turn(const struct link_tunnel_config *c, struct pollfd listener[WMSG_RINGS],
			  uint64_t end_ns)
{
	int count = listen_all(c, listener);
	while (count == -EADDRINUSE && vt_boottime_ns() < end_ns) {
		poll(NULL, 0, AGAIN_MS);
		count = listen_all(c, listener);
	}
	return count;
}

static int accept_once(struct pollfd *listener, int count, uint64_t end_ns)
{
	if (poll(listener, (nfds_t)count, vt_ms_until(end_ns)) < 1)
		return -ETIMEDOUT;
	while (--count > 0 && !listener->revents)
		listener++;
	int fd = accept4(listener->fd, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);
	return fd < 0 ? -errno : fd;
}

/* ---- TLS ------------------------------------------------------------------------------------- */

/*
 * Converts the result of a send or receive. Like each function here that moves bytes, it returns
 * their number, 0 if it would have to wait, or a negative errno.
 */
static ssize_t moved(ssize_t n)
{
	if (n > 0)
		return n;
	if (n == 0)
		return -EPIPE;
	if (errno != EAGAIN && errno != EINTR)
		return -errno;
	return 0;
}

static ssize_t push(struct link_tunnel *t)
{
	struct iovec iov[LINK_IOV];
	struct msghdr msg = {.msg_iov = iov,
			     .msg_iovlen = (size_t)tls_outgoing(&t->tls, iov, LINK_IOV)};
	if (t->tls.failed)
		return -EPROTO;
	if (msg.msg_iovlen == 0)
		return 0;
	ssize_t n = moved(sendmsg(t->fd, &msg, MSG_NOSIGNAL));
	if (n > 0) {
		tls_sent(&t->tls, (size_t)n);
		link_pace_watch(&t->pacer, t->fd, vt_boottime_ns());
	}
	return n;
}

static ssize_t pull(struct link_tunnel *t)
{
	uint8_t *to;
	size_t room = tls_room(&t->tls, &to);
	ssize_t n = moved(recv(t->fd, to, room, 0));
	if (n > 0)
		tls_received(&t->tls, (size_t)n);
	return n;
}

static int push_all(struct link_tunnel *t, uint64_t end_ns)
{
	ssize_t n;
	while ((n = push(t)) >= 0 && t->tls.queued > 0)
		if (!wait_for(t->fd, POLLOUT, end_ns))
			return -ETIMEDOUT;
	return n < 0 ? (int)n : 0;
}

static int pull_some(struct link_tunnel *t, uint64_t end_ns)
{
	if (!wait_for(t->fd, POLLIN, end_ns))
		return -ETIMEDOUT;
	ssize_t n = pull(t);
	return n < 0 ? (int)n : 0;
}

static int broken(const struct link_tunnel *t, ssize_t rc, struct vt_fail *fail)
{
	const char *why;
	if (rc == -EPIPE)
		why = "the other host has closed it";
	else if (rc == -EPROTO)
		why = gnutls_strerror(t->tls.error);
	else
		why = strerror((int)-rc);
	return vt_fail(fail, -ECONNRESET, "the connection for the VM's memory has ended: %s", why);
}

static int unanswered(const struct link_tunnel *t, ssize_t rc, struct vt_fail *fail)
{
	if (rc == -ETIMEDOUT)
		return vt_fail(fail, -ETIMEDOUT, "the other host does not answer");
	return broken(t, rc, fail);
}

static bool is_ours(void *, const char *identity)
{
	return strcmp(identity, IDENTITY) == 0;
}

static void hang_up(struct link_tunnel *t)
{
	tls_close(&t->tls);
	if (t->fd >= 0)
		close(t->fd);
	t->fd = -1;
}

static int shake_hands(struct link_tunnel *t)
{
	uint64_t end_ns = vt_boottime_in_ms(HANDSHAKE_MS);
	t->tls = (struct tls_session){.identity_ok = is_ours};
	int rc = tls_open(&t->tls, &t->creds);
	while (rc == 0) {
		int shaken = tls_handshake(&t->tls);
		if (shaken == -EPROTO) {
			rc = shaken;
			break;
		}
		rc = push_all(t, end_ns);
		if (shaken == 0 || rc != 0)
			break;
		rc = pull_some(t, end_ns);
	}
	/*
	 * Mark the traffic as bulk in this host's own queue too. A connection does not inherit the
	 * priority from its listener.
	 */
	set_option(t->fd, SOL_SOCKET, SO_PRIORITY, TC_PRIO_BULK);
	if (rc != 0)
		hang_up(t);
	return rc == 0 ? 0 : -EPROTO;
}

static int make_key(struct link_tunnel *t, const struct link_tunnel_config *c, struct vt_fail *fail)
{
	uint8_t key[32];
	if (strlen(c->id) != 16)
		return vt_fail(fail, -EINVAL, "the move is over");
	/* The id of the move takes the place of the unit's id. */
	int rc = link_derive_key(key, c->authkey, (const uint8_t *)c->id, fail);
	if (rc == 0) {
		rc = tls_creds_init(&t->creds, c->listens, key, IDENTITY);
		if (rc < 0)
			vt_fail(fail, rc, "out of memory");
	}
	explicit_bzero(key, sizeof key);
	return rc;
}

static int meet(struct link_tunnel *t, const struct link_tunnel_config *c, struct pollfd *listener,
		int count, uint64_t end_ns)
{
	int rc;
	do {
		if (c->listens)
			t->fd = accept_once(listener, count, end_ns);
		else
			t->fd = connect_once(c, end_ns);
		rc = t->fd;
		if (rc >= 0)
			rc = shake_hands(t);
	} while (rc < 0 && poll(NULL, 0, AGAIN_MS) == 0 && vt_boottime_ns() < end_ns);
	return rc;
}

int link_tunnel_open(struct link_tunnel *t, const struct link_tunnel_config *c, int limit_ms,
		     struct vt_fail *fail)
{
	uint64_t end_ns = vt_boottime_in_ms(limit_ms);
	*t = (struct link_tunnel){.fd = -1};
	int rc = make_key(t, c, fail);
	if (rc < 0)
		return rc;
	struct pollfd listener[WMSG_RINGS] = {{.fd = -1}};
	int count = 0;
	if (c->listens)
		count = listen_in_turn(c, listener, end_ns);
	if (count < 0)
		return vt_fail(fail, count, "can't listen at %s, port %u: %s", c->self, c->port,
			       strerror(-count));
	do {
		bool asks = c->is_wanted && vt_ms_until(end_ns) > ROUND_MS;
		rc = meet(t, c, listener, count, asks ? vt_boottime_in_ms(ROUND_MS) : end_ns);
		if (rc < 0 && asks && !c->is_wanted(c->ctx))
			rc = -ECANCELED;
	} while (rc < 0 && rc != -ECANCELED && vt_boottime_ns() < end_ns);
	for (int i = 0; i < count; i++)
		close(listener[i].fd);
	if (rc == -ECANCELED)
		return vt_fail(fail, rc, "the move is over");
	if (rc < 0)
		return vt_fail(fail, rc,
			       "no connection from %s to %s, TCP port %u, for %s: %s; "
			       "a firewall must allow that port in both directions",
			       c->listens ? c->peer : c->self, c->listens ? c->self : c->peer,
			       c->port, c->purpose ? c->purpose : "the VM's memory", strerror(-rc));
	return 0;
}

void link_tunnel_close(struct link_tunnel *t)
{
	hang_up(t);
	tls_creds_free(&t->creds);
}

/* ---- the first record in each direction ------------------------------------------------------ */

int link_tunnel_send(struct link_tunnel *t, const struct vt_kv *kv, int limit_ms,
		     struct vt_fail *fail)
{
	static_assert(VT_KV_MAX < TLS_RECORD, "one record has it all");
	tls_write(&t->tls, kv->bytes, kv->len);
	tls_flush(&t->tls);
	int rc = push_all(t, vt_boottime_in_ms(limit_ms));
	if (rc != 0)
		return unanswered(t, rc, fail);
	return 0;
}

int link_tunnel_receive(struct link_tunnel *t, struct vt_kv *kv, int limit_ms, struct vt_fail *fail)
{
	char record[TLS_RECORD];
	uint64_t end_ns = vt_boottime_in_ms(limit_ms);
	ssize_t n;
	do {
		n = tls_read(&t->tls, record, sizeof record);
		if (n != -EAGAIN)
			break;
		n = pull_some(t, end_ns);
	} while (n == 0);
	if (n < 0)
		return unanswered(t, n, fail);
	if (vt_kv_decode(kv, record, (size_t)n) < 0)
		return vt_fail(fail, -EBADMSG, "what the other host says is not understood");
	return 0;
}

/* ---- carrying -------------------------------------------------------------------------------- */

/* Decrypted bytes from the other host. bytes[at..len) are not passed on yet. */
struct arrived {
	char bytes[TLS_IN_SIZE];
	size_t at, len;
};

/*
 * Decrypts what has arrived, or else receives more. It reports the connection's end or an error
 * only after all earlier bytes have been passed on.
 */
static ssize_t take_in(struct link_tunnel *t, struct arrived *in)
{
	ssize_t n = 0;
	if (in->at < in->len)
		return 0;
	in->at = in->len = 0;
	while (sizeof in->bytes - in->len > TLS_RECORD) {
		n = tls_read(&t->tls, in->bytes + in->len, sizeof in->bytes - in->len);
		if (n <= 0)
			break;
		in->len += (size_t)n;
	}
	if (in->len > 0)
		return (ssize_t)in->len;
	if (n == -EAGAIN)
		return pull(t);
	return n;
}

static ssize_t pass_on(int fd, struct arrived *in)
{
	if (in->at == in->len)
		return 0;
	ssize_t n =
	    moved(send(fd, in->bytes + in->at, in->len - in->at, MSG_DONTWAIT | MSG_NOSIGNAL));
	in->at += n > 0 ? (size_t)n : 0;
	return n;
}

static void wait_for_either(const struct link_tunnel *t, int fd, const struct arrived *in)
{
	bool goes = t->tls.queued > 0, comes = in->at < in->len;
	struct pollfd p[] = {
	    {.fd = fd, .events = (goes ? 0 : POLLIN) | (comes ? POLLOUT : 0)},
	    {.fd = t->fd, .events = (comes ? 0 : POLLIN) | (goes ? POLLOUT : 0)},
	};
	for (int i = 0; i < 2; i++) /* or a hangup would be reported again and again */
		p[i].fd = p[i].events ? p[i].fd : -1;
	poll(p, 2, WAIT_MS);
}

int link_tunnel_relay(struct link_tunnel *t, int fd, bool (*goes_on)(void *ctx), void *ctx,
		      int ask_ms, struct vt_fail *fail)
{
	static char out[TLS_IN_SIZE]; /* too large for the stack */
	static struct arrived in;
	in.at = in.len = 0;
	for (uint64_t ask_ns = 0;;) {
		ssize_t read = 0;
		if (!t->tls.queued)
			read = moved(recv(fd, out, sizeof out, MSG_DONTWAIT));
		if (read < 0)
			return 0;
		if (vt_boottime_ns() >= ask_ns) {
			if (!goes_on(ctx))
				return vt_fail(fail, -ECANCELED, "the move is over");
			ask_ns = vt_boottime_in_ms(ask_ms);
		}
		tls_write(&t->tls, out, (size_t)read);
		tls_flush(&t->tls);
		ssize_t sent = push(t);
		if (sent < 0)
			return broken(t, sent, fail);
		ssize_t came = take_in(t, &in);
		if (came < 0)
			return broken(t, came, fail);
		ssize_t passed = pass_on(fd, &in);
		if (passed < 0)
			return 0;
		if (read + sent + came + passed == 0)
			wait_for_either(t, fd, &in);
	}
}
