// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The socket to one worker. Sending never blocks: what the worker does not take at once is queued,
 * up to MASTER_WORKER_QUEUE_MAX packets. Beyond that the worker is detached, and attached again
 * with the current state. A socket is never closed in the middle of a loop over all units: `detach`
 * marks it for the event loop's next turn.
 */
#include "cluster/master/master.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/process/pidfd.h"
#include "base/paths.h"
#include "cluster/master/control.h"
#include "cluster/master/queue.h"
#include "cluster/master/units/unit.h"
#include "cluster/master/units/worker.h"

#define MASTER_WORKER_QUEUE_MAX 512  /* packets a worker does not take: it is detached */
#define MASTER_CONNECT_TRIES 200     /* then a start fails, and retries slow down */
#define MASTER_HELLO_TIMEOUT_MS 5000 /* then the connection is closed and made again */

static int32_t on_socket(int32_t fd, int32_t events, void *data);
static void on_seek(void *data);

static void on_detach(void *data)
{
	struct master_unit *unit = data;
	if (unit->detach && unit->fd >= 0)
		master_unit_disconnected(unit);
}

/* Gives the connection up at the loop's next turn. */
static void give_up(struct master_unit *unit, const char *why)
{
	if (unit->detach)
		return;
	vt_log(VT_WARN, unit->name, "detaching the worker (pid %d): %s", (int)unit->pid, why);
	unit->detach = true;
	qb_loop_job_add(unit->m->loop, QB_LOOP_HIGH, unit, on_detach);
}

/* Sends what the socket takes. */
static void flush(struct master_unit *unit)
{
	while (unit->out.first) {
		const struct master_packet *p = unit->out.first;
		ssize_t n = send(unit->fd, p->data, p->len, MSG_NOSIGNAL | MSG_DONTWAIT);
		if (n < 0 && (errno == EAGAIN || errno == EINTR || errno == ENOBUFS))
			break;
		if (n < 0 && (errno == EPIPE || errno == ECONNRESET)) {
			/*
			 * The worker has closed the socket. Its last messages (the answer to a
			 * stop) may still be unread; the reader sees the end of the connection
			 * after them.
			 */
			master_queue_clear(&unit->out);
			break;
		}
		if (n < 0) {
			give_up(unit, strerror(errno));
			return;
		}
		master_queue_pop(&unit->out);
	}
	int events = unit->out.first ? POLLIN | POLLOUT : POLLIN;
	qb_loop_poll_mod(unit->m->loop, QB_LOOP_MED, unit->fd, events, unit, on_socket);
}

void master_worker_send(struct master_unit *unit, const struct wmsg_msg *msg)
{
	uint8_t packet[WMSG_PACKET_MAX];
	if (unit->fd < 0 || unit->detach)
		return;
	int len = wmsg_encode(msg, packet);
	if (len < 0) {
		give_up(unit, "a message for it does not fit into a packet");
		return;
	}
	if (unit->out.count >= MASTER_WORKER_QUEUE_MAX) {
		give_up(unit, "it does not take its messages (it hangs?)");
		return;
	}
	bool idle = !unit->out.first;
	if (master_queue_add(&unit->out, packet, (size_t)len) < 0) {
		give_up(unit, "out of memory");
		return;
	}
	if (idle)
		flush(unit);
}

/* Receives and handles one message. Returns false if the connection has ended. */
static bool receive(struct master_unit *unit)
{
	uint8_t packet[WMSG_PACKET_MAX];
	struct wmsg_msg msg;
	ssize_t n = recv(unit->fd, packet, sizeof packet, MSG_DONTWAIT | MSG_TRUNC);
	if (n < 0)
		/* ECONNRESET is reported once, ahead of any unread messages. */
		return errno == EAGAIN || errno == EINTR || errno == ECONNRESET;
	if (n == 0)
		return false;
	if ((size_t)n > sizeof packet || wmsg_decode(&msg, packet, (size_t)n) < 0) {
		vt_log(VT_ERR, unit->name,
		       "the worker (pid %d) sent a packet of %zd bytes that is no message; is it "
		       "of another version than vmtwind?",
		       (int)unit->pid, n);
		return false;
	}
	if (unit->state == MASTER_CONNECTED && msg.type != WMSG_HELLO) {
		vt_log(VT_ERR, unit->name, "the worker's first message is %d, not a greeting",
		       (int)msg.type);
		return false;
	}
	master_unit_message(unit, &msg);
	return true;
}

static int32_t on_socket([[maybe_unused]] int32_t fd, int32_t events, void *data)
{
	struct master_unit *unit = data;
	if (unit->detach)
		return 0;
	if (events & POLLOUT)
		flush(unit);
	bool alive = true;
	if (!unit->detach && (events & (POLLIN | POLLHUP | POLLERR | POLLNVAL)))
		alive = receive(unit);
	/* The last messages are read before the end of the connection is handled. */
	if (!(events & POLLIN) && (events & (POLLHUP | POLLERR | POLLNVAL)))
		alive = false;
	if (!alive && unit->fd >= 0 && !unit->detach)
		master_unit_disconnected(unit);
	return 0;
}

static void on_hello_overdue(void *data)
{
	struct master_unit *unit = data;
	unit->timer = 0;
	if (unit->state != MASTER_CONNECTED)
		return;
	give_up(unit, "it does not greet (it hangs?)");
}

static void seek_failed(struct master_unit *unit, int err);

static int connect_socket(struct master_unit *unit)
{
	struct sockaddr_un addr = {.sun_family = AF_UNIX};
	int n = snprintf(addr.sun_path, sizeof addr.sun_path, "%s/%s.sock", unit->m->run_dir,
			 unit->name);
	if (n < 0 || (size_t)n >= sizeof addr.sun_path)
		return -ENAMETOOLONG;
	int fd = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd < 0)
		return -errno;
	if (connect(fd, (struct sockaddr *)&addr, sizeof addr) != 0) {
		int err = -errno;
		close(fd);
		return err;
	}
	return fd;
}

/* Returns the pid of the process that listens on the socket, according to the kernel, or 0. */
static pid_t listener_pid(int fd)
{
	struct ucred who;
	socklen_t len = sizeof who;
	if (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &who, &len) != 0)
		return 0;
	return who.pid;
}

static void on_seek(void *data)
{
	struct master_unit *unit = data;
	unit->timer = 0;
	int fd = connect_socket(unit);
	if (fd < 0) {
		seek_failed(unit, fd);
		return;
	}
	unit->fd = fd;
	unit->detach = false;
	unit->pid = listener_pid(fd);
	if (unit->pidfd >= 0)
		close(unit->pidfd);
	unit->pidfd = -1;
	if (unit->pid > 0)
		unit->pidfd = vt_pidfd_open(unit->pid);
	unit->state = MASTER_CONNECTED;
	unit->tries = 0;
	master_queue_clear(&unit->out);
	if (qb_loop_poll_add(unit->m->loop, QB_LOOP_MED, fd, POLLIN, unit, on_socket) != 0) {
		give_up(unit, "the loop does not take its socket");
		return;
	}
	master_timer(unit->m, &unit->timer, MASTER_HELLO_TIMEOUT_MS, unit, on_hello_overdue);
}

static void seek_failed(struct master_unit *unit, int err)
{
	unit->tries++;
	bool fast = unit->tries < MASTER_CONNECT_TRIES;
	if (unit->tries == MASTER_CONNECT_TRIES) {
		snprintf(unit->problem, sizeof unit->problem,
			 "the worker runs but can't be reached at %s/%s.sock: %s; see %s/%s.log",
			 unit->m->run_dir, unit->name, strerror(-err), VT_LOG_DIR, unit->name);
		vt_log(VT_ERR, unit->name, "%s", unit->problem);
		master_control_refuse(unit, -ETIMEDOUT, unit->problem);
	}
	/* SIGCHLD reports the exit of our own child. For other workers, only the lock shows it. */
	if (unit->child == 0 && !master_unit_alive(unit)) {
		master_unit_disconnected(unit);
		return;
	}
	master_timer(unit->m, &unit->timer,
		     fast ? MASTER_CONNECT_INTERVAL_MS : MASTER_RECONNECT_INTERVAL_MS, unit,
		     on_seek);
}

void master_worker_seek(struct master_unit *unit, unsigned first_ms)
{
	unit->tries = 0;
	master_timer(unit->m, &unit->timer, first_ms, unit, on_seek);
}

void master_worker_close(struct master_unit *unit)
{
	master_timer_stop(unit->m, &unit->timer);
	if (unit->fd >= 0) {
		qb_loop_poll_del(unit->m->loop, unit->fd);
		close(unit->fd);
	}
	unit->fd = -1;
	unit->detach = false;
	master_queue_clear(&unit->out);
}
