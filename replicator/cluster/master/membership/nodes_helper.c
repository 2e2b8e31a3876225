// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwind --fd N --tell-nodes runs vmtwind a second time, as its own helper. It watches corosync's
 * node list, resolves the names in it, and sends both as a packet to the socket N. It sends at each
 * change and every few seconds, so that silence means that it hangs. corosync and name services may
 * block for any time, which vmtwind's event loop must not. The helper also writes the quorum
 * device's vote, the faults of the networks, and this host's versions to files.
 */
#include "cluster/master/membership/networks.h"

#include <errno.h>
#include <netdb.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>

#include "base/os/address.h"
#include "base/marks/run_file.h"
#include "cluster/master/master.h"
#include "cluster/master/membership/nodes.h"
#include "cluster/master/membership/versions.h"
#include "protocol/system/names.h"
#include "protocol/system/nodes.h"
#include "protocol/system/totem.h"

enum {
	ASK_MS = 10000, /* between lookups of the same name, whose address may change */
	SPEAK_MS = 4000,
	RETRY_MS = 500, /* corosync is not there, or reads its file */
	/*
	 * A change waits this long for the address of a new name, and is then reported without it.
	 */
	NEW_NAME_MS = 2000,
};

struct nodes_reporter {
	int fd;
	struct vt_names *names;
	struct vt_nodes_feed *watch;
	struct vt_nodes nodes, sent;
	enum vt_family family;
	uint64_t asked_ns, sent_ns;
	bool asking;			     /* a name's first lookup is under way */
	uint64_t since_ns;		     /* when that lookup began; 0: none is under way */
	int error[VT_NODES_MAX][WMSG_RINGS]; /* as logged */
};

/* Logs an error only when it changes. */
static void log_error(struct nodes_reporter *t, unsigned node, unsigned ring, int error)
{
	const struct vt_node *n = &t->nodes.node[node];
	if (t->error[node][ring] == error)
		return;
	t->error[node][ring] = error;
	if (error)
		vt_log(VT_WARN, NULL,
		       "the name %s (ring%u_addr of node %u in corosync.conf) can't be resolved: "
		       "%s; asked again every %d s. %s",
		       n->addr[ring], ring, n->id, gai_strerror(error), ASK_MS / 1000,
		       n->ip[ring][0] ? "Its last address is used"
				      : "Put it into /etc/hosts on both hosts: no data link uses "
					"this ring until then");
}

/* Debian's installer gives a host's own name to 127.0.1.1. */
static void drop_useless(struct vt_node *n, unsigned ring, int *error)
{
	const char *fault = vt_address_fault(n->ip[ring]);
	if (!fault)
		return;
	if (*error != EAI_ADDRFAMILY)
		vt_log(VT_WARN, NULL,
		       "the name %s (ring%u_addr of node %u in corosync.conf) means %s, which %s: "
		       "no data link uses this ring. Correct /etc/hosts",
		       n->addr[ring], ring, n->id, n->ip[ring], fault);
	*error = EAI_ADDRFAMILY;
	n->ip[ring][0] = '\0';
}

static void find_address(struct nodes_reporter *t, unsigned node, unsigned ring, bool ask)
{
	struct vt_node *n = &t->nodes.node[node];
	struct in6_addr number;
	int error = 0;
	size_t len = strlen(n->addr[ring]);
	if (len < sizeof n->ip[ring] && vt_address_parse(&number, NULL, n->addr[ring])) {
		memcpy(n->ip[ring], n->addr[ring], len + 1);
		return;
	}
	if (!n->addr[ring][0])
		return;
	vt_names_get(t->names, n->addr[ring], n->ip[ring], sizeof n->ip[ring], &error);
	if (ask || !n->ip[ring][0])
		vt_names_ask(t->names, n->addr[ring], t->family);
	if (n->ip[ring][0] && !error)
		drop_useless(n, ring, &t->error[node][ring]);
	t->asking |= !n->ip[ring][0] && !error;
	if (n->ip[ring][0] || error)
		log_error(t, node, ring, error);
}

static void find_addresses(struct nodes_reporter *t)
{
	uint64_t now = vt_boottime_ns();
	bool ask = now - t->asked_ns >= ASK_MS * VT_NS_PER_MS;
	if (ask)
		t->asked_ns = now;
	t->asking = false;
	for (unsigned i = 0; i < t->nodes.count; i++)
		for (unsigned ring = 0; ring < t->nodes.node[i].rings; ring++)
			find_address(t, i, ring, ask);
}

/* A change is reported together with its addresses, unless resolving them takes long. */
static bool worth_waiting(struct nodes_reporter *t)
{
	uint64_t now = vt_boottime_ns();
	if (!t->asking)
		t->since_ns = 0;
	else if (!t->since_ns)
		t->since_ns = now;
	return t->asking && now - t->since_ns < NEW_NAME_MS * VT_NS_PER_MS;
}

/* Reads corosync's node list, or records why it cannot be read. */
static void read_nodes(struct nodes_reporter *t)
{
	struct vt_fail fail = {};
	int rc = 0;
	if (!t->watch)
		rc = vt_nodes_feed_open(&t->watch, &fail);
	if (rc == 0)
		rc = vt_nodes_feed_read(t->watch, &t->nodes, &t->family, &fail);
	if (rc == -EBUSY) {
		t->nodes = t->sent;
		return;
	}
	if (rc == -ECONNRESET) {
		vt_nodes_feed_close(t->watch);
		t->watch = NULL;
	}
	if (rc < 0)
		t->nodes.count = 0;
	snprintf(t->nodes.error, sizeof t->nodes.error, "%.*s", (int)sizeof t->nodes.error - 1,
		 rc < 0 ? fail.text : "");
}

/* Sends the node list if it has changed or is due. Returns false if the master is gone. */
static bool send_nodes(struct nodes_reporter *t)
{
	static uint8_t packet[VT_NODES_PACKET_MAX];
	static uint8_t last[VT_NODES_PACKET_MAX];
	static int last_len;
	uint64_t now = vt_boottime_ns();
	int len = vt_nodes_encode(&t->nodes, packet);
	if (len < 0) {
		t->nodes.count = 0;
		snprintf(t->nodes.error, sizeof t->nodes.error,
			 "the names in corosync.conf's nodelist are too long");
		len = vt_nodes_encode(&t->nodes, packet);
	}
	bool changed = len != last_len || memcmp(packet, last, (size_t)len) != 0;
	if (!changed && now - t->sent_ns < SPEAK_MS * VT_NS_PER_MS)
		return true;
	memcpy(last, packet, (size_t)len);
	last_len = len;
	t->sent = t->nodes;
	t->sent_ns = now;
	return send(t->fd, packet, (size_t)len, MSG_NOSIGNAL) == len;
}

/* Waits for a change, or until the next poll is due. Returns false if the master is gone. */
static bool wait_for_change(const struct nodes_reporter *t)
{
	struct pollfd p[3] = {{.fd = t->fd, .events = POLLIN},
			      {.fd = vt_names_fd(t->names), .events = POLLIN},
			      {.fd = -1, .events = POLLIN}};
	if (t->watch)
		p[2].fd = vt_nodes_feed_fd(t->watch);
	int n = poll(p, 3, t->nodes.count && !t->asking ? SPEAK_MS : RETRY_MS);
	if (n > 0 && p[1].revents)
		vt_names_hear(t->names);
	return !p[0].revents;
}

void master_device_facts(struct vt_kv *facts)
{
	vt_run_file_load(facts, "quorum", ".device");
}

/* Corosync announces no change of the device's vote unless the quorum changes with it. */
static void note_device(void)
{
	struct vt_kv noted, now;
	master_device_facts(&noted);
	vt_totem_device(&now);
	if (now.len != noted.len || memcmp(now.bytes, noted.bytes, now.len) != 0)
		vt_run_file_save(&now, "quorum", ".device");
}

int master_nodes_helper_main(int fd)
{
	static struct nodes_reporter t; /* large */
	t.fd = fd;
	signal(SIGPIPE, SIG_IGN);
	prctl(PR_SET_NAME, "vmtwind-nodes"); /* it was started as /proc/self/exe */
	if (vt_names_open(&t.names, NULL) < 0)
		return 1;
	do {
		read_nodes(&t);
		find_addresses(&t);
		if (!worth_waiting(&t) && !send_nodes(&t))
			return 0;
		note_device();
		master_networks_sample(&t.nodes);
		master_versions_sample();
	} while (wait_for_change(&t));
	return 0;
}
