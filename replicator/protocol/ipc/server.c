// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/ipc/server.h"

#include <errno.h>
#include <poll.h>
#include <qb/qbloop.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/paths.h"
#include "base/process/peer.h"
#include "protocol/wire/ctl.h"

#define CONNS_MAX 512 /* further clients wait until a connection ends */
#define BACKLOG 128
#define IDLE_MS 5000 /* for a request to come, and for the client to go after its answer */

struct vt_ipcs {
	const struct vt_ipcs_ops *ops;
	void *ctx;
	int listen_fd;
	char path[108];
	unsigned count;
	struct vt_ipcs_conn *conns;
};

struct vt_ipcs_conn {
	struct vt_ipcs *ipcs;
	int fd;
	qb_loop_timer_handle idle; /* runs while no request is being answered */
	struct vt_ipcs_conn *next;
};

/* Wherever libqb's functions take a loop, NULL means its default loop, the first one created. */

static int32_t on_client(int32_t listen_fd, int32_t revents, void *data);

static void count_conns(struct vt_ipcs *ipcs, int change)
{
	bool was_full = ipcs->count >= CONNS_MAX;
	ipcs->count += (unsigned)change;
	bool full = ipcs->count >= CONNS_MAX;
	if (full != was_full)
		qb_loop_poll_mod(NULL, QB_LOOP_MED, ipcs->listen_fd, full ? 0 : POLLIN, ipcs,
				 on_client);
}

static void end_conn(struct vt_ipcs_conn *conn)
{
	struct vt_ipcs *ipcs = conn->ipcs;
	struct vt_ipcs_conn **at = &ipcs->conns;
	while (*at != conn)
		at = &(*at)->next;
	*at = conn->next;
	ipcs->ops->closed(ipcs->ctx, conn);
	if (conn->idle)
		qb_loop_timer_del(NULL, conn->idle);
	qb_loop_poll_del(NULL, conn->fd);
	close(conn->fd);
	free(conn);
	count_conns(ipcs, -1);
}

static void on_idle(void *data)
{
	struct vt_ipcs_conn *conn = data;
	conn->idle = 0;
	end_conn(conn);
}

static void wait_for_client(struct vt_ipcs_conn *conn)
{
	if (!conn->idle)
		qb_loop_timer_add(NULL, QB_LOOP_MED, IDLE_MS * 1000000ULL, conn, on_idle,
				  &conn->idle);
}

static void take_request(struct vt_ipcs_conn *conn, const void *msg, size_t len)
{
	struct vt_ipcs *ipcs = conn->ipcs;
	struct vt_kv kv;
	if (vt_ctl_decode_request(&kv, msg, len) < 0) {
		vt_kv_init(&kv);
		vt_kv_add(&kv, "rc", "%d", -EBADMSG);
		vt_kv_add(&kv, "text",
			  "vmtwind does not understand the request: are the agents or the command "
			  "of another version than the daemon?");
		vt_ipcs_reply(conn, &kv);
		return;
	}
	ipcs->ops->request(ipcs->ctx, conn, &kv);
}

static int32_t on_packet(int32_t fd, [[maybe_unused]] int32_t revents, void *data)
{
	_Alignas(8) char msg[VT_CTL_MSG_MAX];
	struct vt_ipcs_conn *conn = data;
	ssize_t n = recv(fd, msg, sizeof msg, MSG_TRUNC);
	if (n < 0 && (errno == EAGAIN || errno == EINTR))
		return 0;
	if (n <= 0) {
		end_conn(conn);
		return 0;
	}
	if (conn->idle)
		qb_loop_timer_del(NULL, conn->idle);
	conn->idle = 0;
	take_request(conn, msg, (size_t)n <= sizeof msg ? (size_t)n : 0);
	return 0;
}

static int32_t on_client(int32_t listen_fd, [[maybe_unused]] int32_t revents, void *data)
{
	struct vt_ipcs *ipcs = data;
	int fd = accept4(listen_fd, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);
	if (fd < 0)
		return 0;
	struct vt_ipcs_conn *conn = NULL;
	if (vt_peer_is_root(fd, NULL))
		conn = calloc(1, sizeof *conn);
	if (!conn || qb_loop_poll_add(NULL, QB_LOOP_MED, fd, POLLIN, conn, on_packet) < 0) {
		free(conn);
		close(fd);
		return 0;
	}
	conn->ipcs = ipcs;
	conn->fd = fd;
	conn->next = ipcs->conns;
	ipcs->conns = conn;
	wait_for_client(conn);
	count_conns(ipcs, 1);
	return 0;
}

/* Creates run_dir if necessary, and makes sure that only root has access to it. */
static int take_dir(const char *run_dir, struct vt_fail *fail)
{
	struct stat st;
	if (mkdir(run_dir, 0700) != 0 && errno != EEXIST)
		return vt_fail(fail, -errno, "%s can't be made: %s", run_dir, strerror(errno));
	if (lstat(run_dir, &st) != 0 || !S_ISDIR(st.st_mode) || st.st_uid != 0)
		return vt_fail(fail, -EPERM,
			       "%s is not a directory of root's: remove it, and start vmtwind "
			       "again",
			       run_dir);
	if ((st.st_mode & 0077) && chmod(run_dir, 0700) != 0)
		return vt_fail(fail, -errno, "%s can't be closed to others: %s", run_dir,
			       strerror(errno));
	return 0;
}

static int listen_at(struct vt_ipcs *ipcs, const char *run_dir, struct vt_fail *fail)
{
	struct sockaddr_un at = {.sun_family = AF_UNIX};
	int rc = take_dir(run_dir, fail);
	if (rc < 0)
		return rc;
	int n = snprintf(at.sun_path, sizeof at.sun_path, "%s/%s", run_dir, VT_CTL_SOCKET);
	if (n < 0 || (size_t)n >= sizeof at.sun_path)
		return vt_fail(fail, -ENAMETOOLONG, "the path %s is too long for a socket",
			       run_dir);
	unlink(at.sun_path); /* it is ours, since a host has only one vmtwind */
	int fd = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd < 0 || bind(fd, (struct sockaddr *)&at, sizeof at) != 0 ||
	    listen(fd, BACKLOG) != 0 ||
	    qb_loop_poll_add(NULL, QB_LOOP_MED, fd, POLLIN, ipcs, on_client) < 0) {
		rc = errno ? -errno : -EIO;
		if (fd >= 0)
			close(fd);
		return vt_fail(fail, rc, "the control socket %s can't be opened: %s", at.sun_path,
			       strerror(-rc));
	}
	memcpy(ipcs->path, at.sun_path, sizeof ipcs->path);
	ipcs->listen_fd = fd;
	return 0;
}

int vt_ipcs_open(struct vt_ipcs **out, const char *run_dir, const struct vt_ipcs_ops *ops,
		 void *ctx, struct vt_fail *fail)
{
	struct vt_ipcs *ipcs = calloc(1, sizeof *ipcs);
	if (!ipcs)
		return vt_fail(fail, -ENOMEM, "out of memory");
	ipcs->ops = ops;
	ipcs->ctx = ctx;
	int rc = listen_at(ipcs, run_dir, fail);
	if (rc < 0) {
		free(ipcs);
		return rc;
	}
	*out = ipcs;
	return 0;
}

void vt_ipcs_close(struct vt_ipcs *ipcs)
{
	if (!ipcs)
		return;
	for (struct vt_ipcs_conn *conn = ipcs->conns, *next; conn; conn = next) {
		next = conn->next;
		end_conn(conn);
	}
	qb_loop_poll_del(NULL, ipcs->listen_fd);
	close(ipcs->listen_fd);
	unlink(ipcs->path);
	free(ipcs);
}

int vt_ipcs_reply(struct vt_ipcs_conn *conn, const struct vt_kv *kv)
{
	_Alignas(8) char msg[VT_CTL_MSG_MAX];
	ssize_t len = vt_ctl_encode_reply(kv, msg, sizeof msg);
	if (len < 0)
		return (int)len;
	wait_for_client(conn);
	if (send(conn->fd, msg, (size_t)len, MSG_NOSIGNAL) < 0)
		return -errno;
	return 0;
}
