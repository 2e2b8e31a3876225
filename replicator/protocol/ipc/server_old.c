// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The control socket as older releases know it: libqb IPC at an abstract socket name. It is needed
 * because an agent that has started before an upgrade finishes with the upgraded daemon. Any
 * account can connect to such a name, and send datagrams to the names of its connections. So only
 * root's connections and datagrams are passed on to libqb.
 */
#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/socket.h>

#include "base/paths.h"
#include "base/os/peer.h"
#include "protocol/ipc/server_int.h"
#include "protocol/wire/ctl.h"

static int32_t add_job(enum qb_loop_priority p, void *data, qb_loop_job_dispatch_fn fn)
{
	return qb_loop_job_add(NULL, p, data, fn);
}

static int option(int fd, int name)
{
	int value = 0;
	socklen_t len = sizeof value;
	if (getsockopt(fd, SOL_SOCKET, name, &value, &len) != 0)
		return 0;
	return value;
}

/* Called when a request has arrived. `data` is its connection. */
static int32_t on_datagram(int32_t fd, int32_t revents, void *data)
{
	struct vt_ipcs *ipcs = qb_ipcs_connection_service_context_get(data);
	if ((revents & POLLIN) && !vt_peer_next_is_roots(fd)) {
		recv(fd, NULL, 0, MSG_DONTWAIT); /* discard it */
		return 0;
	}
	return ipcs->old_request(fd, revents, data);
}

/*
 * libqb calls this for each connection before it reads from it. Other accounts are refused here, so
 * that their connections cost nothing, even if they idle for ever or come in thousands.
 */
static int32_t add_fd(enum qb_loop_priority p, int32_t fd, int32_t events, void *data,
		      qb_ipcs_dispatch_fn_t fn)
{
	const int on = 1;
	if (option(fd, SO_TYPE) == SOCK_DGRAM) {
		struct vt_ipcs *ipcs = qb_ipcs_connection_service_context_get(data);
		ipcs->old_request = fn;
		if (setsockopt(fd, SOL_SOCKET, SO_PASSCRED, &on, sizeof on) != 0)
			return -errno;
		return qb_loop_poll_add(NULL, p, fd, events, data, on_datagram);
	}
	if (!option(fd, SO_ACCEPTCONN) && !vt_peer_is_root(fd, NULL))
		return -EACCES;
	return qb_loop_poll_add(NULL, p, fd, events, data, fn);
}

static int32_t mod_fd(enum qb_loop_priority p, int32_t fd, int32_t events, void *data,
		      qb_ipcs_dispatch_fn_t fn)
{
	bool is_datagram = option(fd, SO_TYPE) == SOCK_DGRAM;
	return qb_loop_poll_mod(NULL, p, fd, events, data, is_datagram ? on_datagram : fn);
}

static int32_t del_fd(int32_t fd)
{
	return qb_loop_poll_del(NULL, fd);
}

static int32_t on_accept(qb_ipcs_connection_t *c, uid_t uid, gid_t gid)
{
	(void)gid;
	if (uid != 0)
		return -EACCES;
	struct vt_ipcs_conn *conn = calloc(1, sizeof *conn);
	if (!conn)
		return -ENOMEM;
	conn->ipcs = qb_ipcs_connection_service_context_get(c);
	conn->old = c;
	conn->fd = -1;
	qb_ipcs_context_set(c, conn);
	return 0;
}

static void on_created(qb_ipcs_connection_t *c)
{
	(void)c;
}

static int32_t on_message(qb_ipcs_connection_t *c, void *data, size_t size)
{
	vt_ipcs_request(qb_ipcs_context_get(c), data, size);
	return 0;
}

static int32_t on_closed(qb_ipcs_connection_t *c)
{
	struct vt_ipcs_conn *conn = qb_ipcs_context_get(c);
	if (conn)
		conn->ipcs->ops->closed(conn->ipcs->ctx, conn);
	return 0;
}

static void on_destroyed(qb_ipcs_connection_t *c)
{
	free(qb_ipcs_context_get(c));
}

int vt_ipcs_old_open(struct vt_ipcs *ipcs)
{
	struct qb_ipcs_service_handlers handlers = {
	    .connection_accept = on_accept,
	    .connection_created = on_created,
	    .msg_process = on_message,
	    .connection_closed = on_closed,
	    .connection_destroyed = on_destroyed,
	};
	struct qb_ipcs_poll_handlers poll = {.job_add = add_job,
					     .dispatch_add = add_fd,
					     .dispatch_mod = mod_fd,
					     .dispatch_del = del_fd};
	qb_ipcs_service_t *service = qb_ipcs_create(VT_IPC_NAME, 0, QB_IPC_SOCKET, &handlers);
	if (!service)
		return -ENOMEM;
	qb_ipcs_enforce_buffer_size(service, VT_CTL_MSG_MAX);
	qb_ipcs_service_context_set(service, ipcs);
	qb_ipcs_poll_handlers_set(service, &poll);
	int rc = qb_ipcs_run(service); /* destroys the service if it fails */
	if (rc == 0)
		ipcs->old = service;
	return rc;
}
