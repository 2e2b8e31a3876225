/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Long-running child programs that send packets over a socket, such as the fencing watcher. */
#ifndef VMTWIN_CLUSTER_MASTER_HELPER_H
#define VMTWIN_CLUSTER_MASTER_HELPER_H

#include <qb/qbloop.h>
#include <stddef.h>
#include <sys/types.h>

#include "base/conf/witness.h"

struct master;

#define MASTER_HELPER_ARGS_MAX VT_WITNESSES_MAX

/* A long-running child program that sends packets over a socket. */
struct master_helper {
	pid_t pid; /* 0: not running */
	int fd;	   /* its socket; -1 if closed */
};

/*
 * Starts `path --fd N args`, where args ends with NULL and has at most MASTER_HELPER_ARGS_MAX
 * entries. h->fd must be -1 and h->pid 0. When a packet waits, on_packet is called with m as its
 * data, and reads it with master_helper_receive(). Returns 0, or a negative errno if nothing was
 * started.
 */
int master_helper_start(struct master *m, struct master_helper *h, const char *path,
			const char *const *args, qb_loop_poll_dispatch_fn on_packet);
/*
 * Reads one packet of at most cap bytes into line, without blocking. Returns its length, or 0 if
 * there is none. A helper that has closed its socket is killed.
 */
ssize_t master_helper_receive(struct master *m, struct master_helper *h, char *line, size_t cap);
/* Sends SIGKILL to the helper if it runs; SIGCHLD follows. */
void master_helper_kill(const struct master_helper *h);
/* Closes the helper's socket and clears its pid, after it has been reaped. */
void master_helper_ended(struct master *m, struct master_helper *h);

#endif
