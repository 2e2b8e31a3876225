// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Plays the cluster for two real workers of one unit, a and b, on this machine: membership, total
 * order, proofs of quorum. They connect over loopback, a at 127.0.0.1 and b at 127.0.0.2. A worker
 * that ends is reported to the other one; one that is started anew is attached.
 *
 *   worker-pair UNIT RUN_A RUN_B
 *
 * Lines on standard input:
 *   ask NODE CMD     a control request; prints "reply NODE CMD rc=N" and the keys of the reply
 *   lose NODE        its host leaves the membership for good, fenced
 *   quit
 * What a worker shows is printed as "status NODE STATE COLOUR TEXT".
 */
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "protocol/wire/wmsg.h"

#define TURN_MS 100
#define SEEK_MS 5   /* between attempts to connect; short, since tests time a start */
#define FENCED 4711 /* any record of a fencing */

struct node {
	char name;
	const char *run_dir;
	int fd; /* -1: no worker */
	uint64_t incarnation;
	bool lost, attached;
	char cmd[32]; /* the last request */
};

static struct node nodes[2] = {{.name = 'a', .fd = -1}, {.name = 'b', .fd = -1}};
static const char *unit;
static struct wmsg_msg msg, in;

static struct node *other(const struct node *n)
{
	return &nodes[n == &nodes[0]];
}

static uint64_t master_of(const struct node *n)
{
	return (uint64_t)(n - nodes + 1) << 32 | 1;
}

static void tell(const struct node *n, const struct wmsg_msg *m)
{
	uint8_t packet[WMSG_PACKET_MAX];
	int len = wmsg_encode(m, packet);
	if (n->fd >= 0 && len > 0 && send(n->fd, packet, (size_t)len, MSG_NOSIGNAL) != len)
		printf("note %c does not take messages\n", n->name);
}

static void tell_quorum(const struct node *n)
{
	msg = (struct wmsg_msg){.type = WMSG_QUORUM};
	msg.u.quorum = (struct wmsg_quorum){.quorate = true, .peer_member = !other(n)->lost};
	tell(n, &msg);
}

static void tell_group(const struct node *n, enum wmsg_left how)
{
	msg = (struct wmsg_msg){.type = WMSG_GROUP};
	msg.u.group = (struct wmsg_group){.member = master_of(other(n)), .how = how};
	tell(n, &msg);
}

static void tell_fence(const struct node *n)
{
	msg = (struct wmsg_msg){.type = WMSG_FENCE};
	msg.u.fence = (struct wmsg_fence){.read_ns = vt_boottime_ns(),
					  .peer_record = other(n)->lost ? FENCED : 0,
					  .known = true};
	tell(n, &msg);
}

static void attach(struct node *n)
{
	unsigned self = (unsigned)(n - nodes), peer = 1 - self;
	msg = (struct wmsg_msg){.type = WMSG_ATTACH};
	struct wmsg_attach *a = &msg.u.attach;
	a->self_node = self + 1;
	a->peer_node = peer + 1;
	a->master = master_of(n);
	a->self_name[0] = n->name;
	a->peer_name[0] = other(n)->name;
	a->at.rings = 1;
	snprintf(a->at.self[0], WMSG_ADDR_MAX, "127.0.0.%u", self + 1);
	snprintf(a->at.peer[0], WMSG_ADDR_MAX, "127.0.0.%u", peer + 1);
	tell(n, &msg);
	tell_quorum(n);
	if (!other(n)->lost)
		tell_group(n, WMSG_JOINED);
	tell_fence(n);
	n->attached = true;
}

static void print_reply(const struct node *n)
{
	const char *key, *value;
	printf("reply %c %s", n->name, n->cmd);
	for (size_t pos = 0; vt_kv_next(&in.u.request.kv, &pos, &key, &value);) {
		printf(" %s=", key);
		for (; *value; value++)
			putchar(*value == '\n' ? ' ' : *value);
	}
	putchar('\n');
}

static const char *word(const char *key)
{
	const char *value = vt_kv_get(&in.u.status.kv, key);
	return value ? value : "-";
}

static void hear(struct node *n)
{
	switch (in.type) {
	case WMSG_HELLO:
		n->incarnation = in.u.hello.incarnation;
		attach(n);
		break;
	case WMSG_SEND:
		in.type = WMSG_CPG;
		in.u.cpg.sender = master_of(n);
		for (int i = 0; i < 2; i++)
			if (!nodes[i].lost && nodes[i].attached)
				tell(&nodes[i], &in);
		break;
	case WMSG_REPLY:
		print_reply(n);
		break;
	case WMSG_STATUS:
		printf("status %c %s %s older=%s %s\n", n->name, word("state"), word("colour"),
		       word("older_copy"), word("text"));
		break;
	case WMSG_ASK_FENCE_STATE:
		tell_fence(n);
		break;
	default:
		printf("note %c sent message %d\n", n->name, (int)in.type);
	}
}

static void ended(struct node *n)
{
	close(n->fd);
	n->fd = -1;
	n->attached = false;
	printf("ended %c\n", n->name);
	msg = (struct wmsg_msg){.type = WMSG_UNIT_DOWN};
	msg.u.unit_down.incarnation = n->incarnation;
	if (!n->lost)
		tell(other(n), &msg);
}

static void receive(struct node *n)
{
	uint8_t packet[WMSG_PACKET_MAX];
	ssize_t len = recv(n->fd, packet, sizeof packet, 0);
	if (len <= 0)
		ended(n);
	else if (wmsg_decode(&in, packet, (size_t)len) == 0)
		hear(n);
}

static void seek(struct node *n)
{
	struct sockaddr_un addr = {.sun_family = AF_UNIX};
	if (n->fd >= 0 || n->lost)
		return;
	snprintf(addr.sun_path, sizeof addr.sun_path, "%.80s/%.20s.sock", n->run_dir, unit);
	n->fd = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0);
	if (connect(n->fd, (struct sockaddr *)&addr, sizeof addr) == 0)
		return;
	close(n->fd);
	n->fd = -1;
}

static void prove(const struct node *n)
{
	msg = (struct wmsg_msg){.type = WMSG_PROOF, .u.proof.sent_ns = vt_boottime_ns()};
	if (n->attached)
		tell(n, &msg);
}

static void lose(struct node *n)
{
	n->lost = true;
	tell_group(other(n), WMSG_LEFT_NODEDOWN);
	tell_quorum(other(n));
	tell_fence(other(n));
}

static void obey(char *line)
{
	static uint32_t id;
	char what[16] = "", node = 0, cmd[32] = "";
	if (sscanf(line, "%15s %c %31s", what, &node, cmd) < 1 || strcmp(what, "quit") == 0)
		exit(0);
	struct node *n = &nodes[node == 'b'];
	if (strcmp(what, "lose") == 0) {
		lose(n);
		return;
	}
	msg = (struct wmsg_msg){.type = WMSG_REQUEST, .u.request.id = ++id};
	vt_kv_init(&msg.u.request.kv);
	vt_kv_add(&msg.u.request.kv, "cmd", "%s", cmd);
	snprintf(n->cmd, sizeof n->cmd, "%s", cmd);
	tell(n, &msg);
}

/* Standard input, and both workers. */
static void wait_a_turn(struct pollfd p[3])
{
	for (int ms = 0; ms < TURN_MS; ms += SEEK_MS) {
		p[0] = (struct pollfd){.fd = STDIN_FILENO, .events = POLLIN};
		for (int i = 0; i < 2; i++) {
			seek(&nodes[i]);
			p[i + 1] = (struct pollfd){.fd = nodes[i].fd, .events = POLLIN};
		}
		if (poll(p, 3, SEEK_MS) != 0)
			return;
	}
}

int main(int argc, char **argv)
{
	char line[256];
	if (argc != 4)
		return 64;
	unit = argv[1];
	nodes[0].run_dir = argv[2];
	nodes[1].run_dir = argv[3];
	setvbuf(stdout, NULL, _IOLBF, 0);
	setvbuf(stdin, NULL, _IONBF, 0);
	for (;;) {
		struct pollfd p[3];
		prove(&nodes[0]);
		prove(&nodes[1]);
		wait_a_turn(p);
		for (int i = 0; i < 2; i++)
			if (p[i + 1].revents)
				receive(&nodes[i]);
		if (p[0].revents && !fgets(line, sizeof line, stdin))
			return 0;
		if (p[0].revents)
			obey(line);
	}
}
