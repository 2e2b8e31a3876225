// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Keeps the cluster's nodes as the helper reports them (nodes_helper.c), and follows changes such
 * as a new address or name while units run. Nothing is restarted for such a change.
 */
#include "cluster/master/master.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/utsname.h>

#include "cluster/master/units/attach.h"
#include "cluster/master/membership/cluster.h"
#include "cluster/master/fencing/fence_agent.h"
#include "cluster/master/helper.h"
#include "cluster/master/membership/nodes.h"
#include "cluster/master/fencing/witness.h"

/* The nodes helper reports every 4 s; after this much silence it is restarted. */
#define MASTER_NODES_HELPER_SILENCE_MS 12000
/* If corosync has not answered the nodes helper for so long, it would not answer us. */
#define MASTER_COROSYNC_SILENCE_MS 6000

static void on_start_due(void *data);

static void own_name(char *out, size_t cap)
{
	struct utsname host;
	bool known = uname(&host) == 0;
	snprintf(out, cap, "%s", known ? host.nodename : "");
}

/* What is known of a node goes with it when its place in the list changes. */
static void keep_places(struct master *m, const struct vt_nodes *now)
{
	static struct master_seen seen[VT_NODES_MAX];
	struct master_missing missing[VT_NODES_MAX] = {};
	struct master_absence absence[VT_NODES_MAX] = {};
	uint64_t heard_ns[VT_NODES_MAX] = {}, bad_message_ns[VT_NODES_MAX] = {};
	memset(seen, 0, sizeof seen);
	for (unsigned i = 0; i < now->count; i++) {
		const struct vt_node *old = vt_nodes_by_id(&m->nodes, now->node[i].id);
		if (!old)
			continue;
		seen[i] = m->seen[old - m->nodes.node];
		missing[i] = m->missing[old - m->nodes.node];
		absence[i] = m->stall.absence[old - m->nodes.node];
		heard_ns[i] = m->heard_ns[old - m->nodes.node];
		bad_message_ns[i] = m->bad_message_ns[old - m->nodes.node];
	}
	memcpy(m->seen, seen, sizeof m->seen);
	memcpy(m->missing, missing, sizeof m->missing);
	memcpy(m->stall.absence, absence, sizeof m->stall.absence);
	memcpy(m->heard_ns, heard_ns, sizeof m->heard_ns);
	memcpy(m->bad_message_ns, bad_message_ns, sizeof m->bad_message_ns);
}

/* A node that corosync.conf gives no name keeps the one it was called by. */
static void keep_names(const struct vt_nodes *before, struct vt_nodes *now)
{
	for (unsigned i = 0; i < now->count; i++) {
		const struct vt_node *old = vt_nodes_by_id(before, now->node[i].id);
		if (old && !now->node[i].name[0])
			memcpy(now->node[i].name, old->name, sizeof old->name);
	}
}

bool master_corosync_answers(const struct master *m)
{
	return m->nodes_helper.answered_ns && vt_boottime_ns() - m->nodes_helper.answered_ns <
						  MASTER_COROSYNC_SILENCE_MS * VT_NS_PER_MS;
}

int master_nodes_take(struct master *m, struct vt_fail *fail)
{
	if (m->nodes_helper.reported.count == 0)
		return vt_fail(fail, -EAGAIN, "%s",
			       m->nodes_helper.reported.error[0]
				   ? m->nodes_helper.reported.error
				   : "corosync does not answer yet: has it formed a ring? See "
				     "corosync-cfgtool -s");
	if (!master_corosync_answers(m))
		return vt_fail(fail, -EAGAIN,
			       "corosync does not answer: has it formed a ring? See "
			       "corosync-cfgtool -s");
	m->nodes = m->nodes_helper.reported;
	return 0;
}

int master_nodes_set_self_name(struct master *m, struct vt_fail *fail)
{
	char own[VT_HOST_NAME_MAX + 1];
	own_name(own, sizeof own);
	vt_nodes_assign_names(&m->nodes, m->self_node, own, "");
	const struct vt_node *node = vt_nodes_by_id(&m->nodes, m->self_node);
	if (!node)
		return vt_fail(fail, -EINVAL,
			       "this host's node id %u is not in corosync's nodelist",
			       m->self_node);
	memcpy(m->self_name, node->name, sizeof m->self_name);
	return 0;
}

const struct vt_node *master_nodes_peer(struct master *m, const char *name)
{
	return vt_nodes_assign_names(&m->nodes, m->self_node, m->self_name, name);
}

static void follow(struct master *m)
{
	static struct vt_nodes now; /* large */
	struct vt_fail fail = {};
	now = m->nodes_helper.reported;
	if (!vt_nodes_by_id(&now, m->self_node)) {
		vt_log(VT_WARN, NULL,
		       "this host (node %u) is no longer in corosync's nodelist; going on with the "
		       "one before",
		       m->self_node);
		return;
	}
	keep_names(&m->nodes, &now);
	keep_places(m, &now);
	m->nodes = now;
	master_nodes_set_self_name(m, &fail);
	master_fencing_quorum(m);
	master_witness_check(m);
	master_notify_addresses(m);
	master_attach_all(m); /* refused before? perhaps its hosts have names now */
}

static void on_overdue(void *data)
{
	struct master *m = data;
	m->nodes_helper.timer = 0;
	if (!m->nodes_helper.silent)
		vt_log(VT_WARN, NULL,
		       "corosync has not answered for %d s: it answers nobody while it has no ring "
		       "(corosync-cfgtool -s; is the MTU the same on the whole way?). Asking again "
		       "all the time",
		       MASTER_NODES_HELPER_SILENCE_MS / 1000);
	m->nodes_helper.silent = true;
	master_helper_kill(&m->nodes_helper.helper); /* continues in master_nodes_child_ended() */
}

static int32_t on_packet([[maybe_unused]] int32_t fd, [[maybe_unused]] int32_t events, void *data)
{
	static char packet[VT_NODES_PACKET_MAX];
	static struct vt_nodes reported;
	struct master *m = data;
	ssize_t n = master_helper_receive(m, &m->nodes_helper.helper, packet, sizeof packet);
	if (n <= 0 || vt_nodes_decode(&reported, packet, (size_t)n) < 0)
		return 0;
	master_timer(m, &m->nodes_helper.timer, MASTER_NODES_HELPER_SILENCE_MS, m, on_overdue);
	if (reported.count > 0) {
		if (m->nodes_helper.silent)
			vt_log(VT_NOTICE, NULL, "corosync answers again");
		m->nodes_helper.silent = false;
		m->nodes_helper.answered_ns = vt_boottime_ns();
	}
	if (reported.count == 0 && m->nodes_helper.reported.count > 0)
		return 0; /* corosync is away, which its connections report by themselves */
	bool changed = memcmp(&reported, &m->nodes_helper.reported, sizeof reported) != 0;
	m->nodes_helper.reported = reported;
	if (!changed)
		return 0;
	if (m->cpg)
		follow(m);
	else
		master_cluster_try(m);
	return 0;
}

static void on_start_due(void *data)
{
	static const char *const args[] = {"--tell-nodes", NULL};
	struct master *m = data;
	m->nodes_helper.timer = 0;
	if (m->closing)
		return;
	int rc = master_helper_start(m, &m->nodes_helper.helper, "/proc/self/exe", args, on_packet);
	if (rc < 0)
		vt_log(VT_ERR, NULL, "vmtwind can't start its helper (%s): trying again",
		       strerror(-rc));
	master_timer(m, &m->nodes_helper.timer,
		     rc < 0 ? MASTER_RECONNECT_INTERVAL_MS : MASTER_NODES_HELPER_SILENCE_MS, m,
		     rc < 0 ? on_start_due : on_overdue);
}

void master_nodes_start(struct master *m)
{
	on_start_due(m);
}

void master_nodes_child_ended(struct master *m)
{
	master_helper_ended(m, &m->nodes_helper.helper);
	if (!m->closing)
		master_timer(m, &m->nodes_helper.timer, MASTER_CLUSTER_RETRY_MS, m, on_start_due);
}

void master_nodes_stop(struct master *m)
{
	master_helper_kill(&m->nodes_helper.helper);
}
