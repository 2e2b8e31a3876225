// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Helpers are programs that run as long as the master does, such as the fencing watcher and the
 * prober of the witnesses. Each sends lines over a socket of its own, one line per packet. A helper
 * that is no longer of use is killed. SIGCHLD reports its exit, and its owner restarts it.
 */
#include "cluster/master/master.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/process/spawn.h"
#include "cluster/master/helper.h"

static void unhear(struct master *m, struct master_helper *h)
{
	if (h->fd < 0)
		return;
	qb_loop_poll_del(m->loop, h->fd);
	close(h->fd);
	h->fd = -1;
}

int master_helper_start(struct master *m, struct master_helper *h, const char *path,
			const char *const *args, qb_loop_poll_dispatch_fn on_packet)
{
	const char *argv[3 + MASTER_HELPER_ARGS_MAX + 1] = {path, "--fd"};
	char number[16];
	int pair[2];
	if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, pair) != 0)
		return -errno;
	snprintf(number, sizeof number, "%d", pair[1]);
	argv[2] = number;
	for (unsigned i = 0; i < MASTER_HELPER_ARGS_MAX && args[i]; i++)
		argv[3 + i] = args[i];
	pid_t pid = vt_spawn(argv, pair[1], VT_SPAWN_IMPATIENT);
	close(pair[1]);
	if (pid < 0) {
		close(pair[0]);
		return pid;
	}
	h->pid = pid;
	h->fd = pair[0];
	if (qb_loop_poll_add(m->loop, QB_LOOP_MED, h->fd, POLLIN, m, on_packet) < 0)
		master_helper_kill(h); /* it is useless if nobody reads its socket */
	return 0;
}

ssize_t master_helper_receive(struct master *m, struct master_helper *h, char *line, size_t cap)
{
	ssize_t n = 0;
	if (h->fd >= 0)
		n = recv(h->fd, line, cap, MSG_DONTWAIT);
	if (n > 0)
		return n;
	if (n == 0 || (errno != EAGAIN && errno != EINTR)) {
		unhear(m, h); /* the helper is exiting */
		master_helper_kill(h);
	}
	return 0;
}

void master_helper_kill(const struct master_helper *h)
{
	if (h->pid > 0)
		kill(h->pid, SIGKILL);
}

void master_helper_ended(struct master *m, struct master_helper *h)
{
	h->pid = 0;
	unhear(m, h);
}
