// SPDX-License-Identifier: GPL-2.0-or-later
#include "link/tunnel.h"

#include <assert.h>
#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/os/clock.h"
#include "link/internal.h"

#define IDENTITY "vmtwin move"
#define AGAIN_MS 20	  /* the other end does not listen yet */
#define HANDSHAKE_MS 3000 /* a stranger keeps the other host waiting no longer */
#define SILENCE_S 20	  /* then the connection counts as lost */
#define WAIT_MS 1000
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
	int len = vl_parse_addr(address, port, &at);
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
	int rc = bind(fd, (struct sockaddr *)&at, (socklen_t)len) < 0 || (port && listen(fd, 8) < 0)
		     ? -errno
		     : fd;
	if (rc < 0)
		close(fd);
	return rc;
}

static int connect_once(const struct vl_tunnel_config *c, uint64_t end_ns)
{
	struct sockaddr_storage at;
	int len = vl_parse_addr(c->peer, c->port, &at);
	int fd = len < 0 ? len : new_socket(c->self, 0);
	if (fd < 0)
		return fd;
	int error = connect(fd, (struct sockaddr *)&at, (socklen_t)len) < 0 ? errno : 0;
	if (error == EINPROGRESS) {
		error = ETIMEDOUT;
		if (wait_for(fd, POLLOUT, end_ns))
			getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &(socklen_t){sizeof error});
	}
	if (error)
		close(fd);
	return error ? -error : fd;
}

/* How many listen, or negative errno. Another ring may be down, and lack its address. */
static int listen_all(const struct vl_tunnel_config *c, struct pollfd listener[VW_RINGS])
{
	char address[VW_ADDR_MAX];
	int count = 1, fd = new_socket(c->self, c->port);
	if (fd < 0)
		return fd;
	listener[0] = (struct pollfd){.fd = fd, .events = POLLIN};
	for (const char *at = c->others; at && *at == ' ' && count < VW_RINGS;) {
		size_t length = strcspn(++at, " ");
		snprintf(address, sizeof address, "%.*s", (int)length, at);
		at += length;
		fd = new_socket(address, c->port);
		if (fd >= 0)
			listener[count++] = (struct pollfd){.fd = fd, .events = POLLIN};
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

static bool must_wait(ssize_t rc)
{
	return rc == GNUTLS_E_AGAIN || rc == GNUTLS_E_INTERRUPTED;
}

/* After a call that has returned rc: it is to be made again. */
static bool again(struct vl_tunnel *t, ssize_t rc, uint64_t end_ns)
{
	short events = gnutls_record_get_direction(t->tls.gnutls) ? POLLOUT : POLLIN;
	return must_wait(rc) && wait_for(t->fd, events, end_ns);
}

static int broken(ssize_t rc, struct vt_fail *fail)
{
	if (must_wait(rc))
		return vt_fail(fail, -ETIMEDOUT, "the other host does not answer");
	return vt_fail(fail, -ECONNRESET, "the connection for the VM's memory has ended: %s",
		       rc < 0 ? gnutls_strerror((int)rc) : "the other host has closed it");
}

static bool is_ours(void *ctx, const char *identity)
{
	(void)ctx;
	return strcmp(identity, IDENTITY) == 0;
}

static void hang_up(struct vl_tunnel *t)
{
	tl_close(&t->tls);
	if (t->fd >= 0)
		close(t->fd);
	t->fd = -1;
}

static int shake_hands(struct vl_tunnel *t)
{
	uint64_t end_ns = vt_boottime_in_ms(HANDSHAKE_MS);
	t->tls = (struct tl_session){.identity_ok = is_ours};
	int rc = tl_open_plain(&t->tls, &t->creds);
	if (rc == 0) {
		gnutls_transport_set_int(t->tls.gnutls, t->fd);
		while (again(t, rc = gnutls_handshake(t->tls.gnutls), end_ns))
			;
	}
	if (rc != 0)
		hang_up(t);
	return rc == 0 ? 0 : -EPROTO;
}

static int make_key(struct vl_tunnel *t, const struct vl_tunnel_config *c, struct vt_fail *fail)
{
	uint8_t key[32];
	if (strlen(c->id) != 16)
		return vt_fail(fail, -EINVAL, "the move is over");
	/* In the place of the unit's id. */
	int rc = vl_derive_key(key, c->authkey, (const uint8_t *)c->id, fail);
	if (rc == 0 && (rc = tl_creds_init(&t->creds, c->listens, key, IDENTITY)) < 0)
		vt_fail(fail, rc, "out of memory");
	explicit_bzero(key, sizeof key);
	return rc;
}

int vl_tunnel_open(struct vl_tunnel *t, const struct vl_tunnel_config *c, int limit_ms,
		   struct vt_fail *fail)
{
	uint64_t end_ns = vt_boottime_in_ms(limit_ms);
	*t = (struct vl_tunnel){.fd = -1};
	int rc = make_key(t, c, fail);
	if (rc < 0)
		return rc;
	struct pollfd listener[VW_RINGS] = {{.fd = -1}};
	int count = c->listens ? listen_all(c, listener) : 0;
	if (count < 0)
		return vt_fail(fail, count, "can't listen at %s, port %u: %s", c->self, c->port,
			       strerror(-count));
	do {
		t->fd = c->listens ? accept_once(listener, count, end_ns) : connect_once(c, end_ns);
		rc = t->fd < 0 ? t->fd : shake_hands(t);
	} while (rc < 0 && poll(NULL, 0, AGAIN_MS) == 0 && vt_boottime_ns() < end_ns);
	for (int i = 0; i < count; i++)
		close(listener[i].fd);
	if (rc < 0)
		return vt_fail(fail, rc,
			       "no connection from %s to %s, TCP port %u, for the VM's memory: %s; "
			       "a firewall must allow that port in both directions",
			       c->listens ? c->peer : c->self, c->listens ? c->self : c->peer,
			       c->port, strerror(-rc));
	return 0;
}

void vl_tunnel_close(struct vl_tunnel *t)
{
	hang_up(t);
	tl_creds_free(&t->creds);
}

/* ---- the first record in each direction ------------------------------------------------------ */

int vl_tunnel_say(struct vl_tunnel *t, const struct vt_kv *kv, int limit_ms, struct vt_fail *fail)
{
	static_assert(VT_KV_MAX <= TL_RECORD, "one record has it all");
	uint64_t end_ns = vt_boottime_in_ms(limit_ms);
	ssize_t n;
	while (again(t, n = gnutls_record_send(t->tls.gnutls, kv->bytes, kv->len), end_ns))
		;
	return n > 0 ? 0 : broken(n, fail);
}

int vl_tunnel_hear(struct vl_tunnel *t, struct vt_kv *kv, int limit_ms, struct vt_fail *fail)
{
	char record[TL_RECORD];
	uint64_t end_ns = vt_boottime_in_ms(limit_ms);
	ssize_t n;
	while (again(t, n = gnutls_record_recv(t->tls.gnutls, record, sizeof record), end_ns))
		;
	if (n <= 0)
		return broken(n, fail);
	if (vt_kv_decode(kv, record, (size_t)n) < 0)
		return vt_fail(fail, -EBADMSG, "what the other host says is not understood");
	return 0;
}

/* ---- carrying -------------------------------------------------------------------------------- */

/* One direction: bytes[at..len) were read, and are not written yet. */
struct lane {
	char bytes[4 * TL_RECORD];
	size_t at, len;
};

enum step { WAITS, MOVED, ENDED, LOST };

static enum step count(size_t *sum, ssize_t n, bool waits)
{
	if (n > 0)
		*sum += (size_t)n;
	return n > 0 ? MOVED : waits ? WAITS : ENDED;
}

static bool is_empty(struct lane *l)
{
	if (l->at == l->len)
		l->at = l->len = 0;
	return l->len == 0;
}

static enum step step_out(struct vl_tunnel *t, int fd, struct lane *l, ssize_t *n)
{
	if (is_empty(l)) {
		*n = recv(fd, l->bytes, sizeof l->bytes, MSG_DONTWAIT);
		return count(&l->len, *n, *n < 0 && errno == EAGAIN);
	}
	*n = gnutls_record_send(t->tls.gnutls, l->bytes + l->at, l->len - l->at);
	return *n > 0 || must_wait(*n) ? count(&l->at, *n, true) : LOST;
}

static enum step step_in(struct vl_tunnel *t, int fd, struct lane *l, ssize_t *n)
{
	if (!is_empty(l)) {
		*n = send(fd, l->bytes + l->at, l->len - l->at, MSG_DONTWAIT | MSG_NOSIGNAL);
		return count(&l->at, *n, errno == EAGAIN);
	}
	*n = gnutls_record_recv(t->tls.gnutls, l->bytes, sizeof l->bytes);
	return *n > 0 || must_wait(*n) ? count(&l->len, *n, true) : LOST;
}

static void wait_for_lanes(int tls_fd, int fd, const struct lane *out, const struct lane *in)
{
	struct pollfd p[] = {
	    {.fd = fd, .events = (out->len ? 0 : POLLIN) | (in->len ? POLLOUT : 0)},
	    {.fd = tls_fd, .events = (in->len ? 0 : POLLIN) | (out->len ? POLLOUT : 0)},
	};
	for (int i = 0; i < 2; i++) /* else its end would be reported again and again */
		p[i].fd = p[i].events ? p[i].fd : -1;
	poll(p, 2, WAIT_MS);
}

int vl_tunnel_carry(struct vl_tunnel *t, int fd, bool (*goes_on)(void *ctx), void *ctx, int ask_ms,
		    struct vt_fail *fail)
{
	static struct lane out, in; /* large */
	out.at = out.len = in.at = in.len = 0;
	for (uint64_t ask_ns = 0;;) {
		ssize_t n;
		enum step up = step_out(t, fd, &out, &n);
		enum step down = up >= ENDED ? up : step_in(t, fd, &in, &n);
		if (down >= ENDED)
			return down == LOST ? broken(n, fail) : 0;
		if (up == WAITS && down == WAITS)
			wait_for_lanes(t->fd, fd, &out, &in);
		if (vt_boottime_ns() < ask_ns)
			continue;
		if (!goes_on(ctx))
			return vt_fail(fail, -ECANCELED, "the move is over");
		ask_ns = vt_boottime_in_ms(ask_ms);
	}
}
