// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/way.h"

#include <errno.h>
#include <glib.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/paths.h"
#include "protocol/ipc/ask_daemon.h"
#include "protocol/ipc/ask_worker.h"

#define WORKER_MS 5000
#define MEET_MS 10000
#define PIECE 65536

int way_find(struct way *way, const struct vt_unitconf *unit, struct vt_fail *fail)
{
	struct vt_kv reply;
	if (unit->drbd)
		return vt_fail(fail, -ENOTSUP,
			       "it is on DRBD, which uses its port; type this on the VM's host");
	if (worker_ask(unit->name, "monitor", WORKER_MS, &reply, fail) != 0 ||
	    !daemon_word(&reply, "move-self")[0])
		return vt_fail(fail, -ENOTCONN,
			       "its data link is down; type this on the VM's host");
	/* The data link listens only on the second host, so the port is free on the first. */
	*way = (struct way){
	    .listens = vt_unitconf_slot(unit, daemon_word(&reply, "peer")) == 1,
	    .port = (uint16_t)unit->port,
	};
	g_strlcpy(way->address, daemon_word(&reply, "move-self"), sizeof way->address);
	return 0;
}

int way_meet(struct link_tunnel *tunnel, const struct way *way, const char *ticket,
	     const char *peer_address, struct vt_fail *fail)
{
	const struct link_tunnel_config config = {.authkey = VT_AUTHKEY,
						  .id = ticket,
						  .self = way->address,
						  .peer = peer_address,
						  .port = way->port,
						  .listens = way->listens,
						  .purpose = "a screen or a file"};
	return link_tunnel_open(tunnel, &config, MEET_MS, fail);
}

static bool goes_on(void *)
{
	return true;
}

void way_carry(struct link_tunnel *tunnel, int fd)
{
	struct vt_fail ended; /* whoever has the other end of fd sees that */
	link_tunnel_relay(tunnel, fd, goes_on, NULL, MEET_MS, &ended);
}

struct direction {
	int from, to;
};

static bool send_all(int fd, const char *bytes, ssize_t length)
{
	for (ssize_t sent; length > 0; bytes += sent, length -= sent) {
		sent = send(fd, bytes, (size_t)length, MSG_NOSIGNAL);
		if (sent < 0)
			return false;
	}
	return true;
}

/* Its end also ends the other direction. */
static void *copy(void *arg)
{
	const struct direction *d = arg;
	char bytes[PIECE];
	ssize_t length;
	do
		length = recv(d->from, bytes, sizeof bytes, 0);
	while (length > 0 && send_all(d->to, bytes, length));
	shutdown(d->from, SHUT_RDWR);
	shutdown(d->to, SHUT_RDWR);
	return NULL;
}

void way_carry_here(int one, int other)
{
	struct direction forth = {one, other}, back = {other, one};
	GThread *thread = g_thread_new(NULL, copy, &forth);
	copy(&back);
	g_thread_join(thread);
}
