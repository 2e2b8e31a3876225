// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The connection to corosync: joins the group, follows quorum, and sends the proofs that renew
 * leases. A broken handle is not repaired in place, because each unit's token is bound to it
 * (docs/internals/PROTOCOL.md). Instead the master reports that quorum is unknown, and exits. Its
 * supervisor starts a new master, to which the workers attach again.
 */
#include "cluster/master/master.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/paths.h"
#include "cluster/master/units/attach.h"
#include "cluster/master/membership/cluster.h"
#include "cluster/master/fencing/end.h"
#include "cluster/master/fencing/fence_agent.h"
#include "cluster/master/fencing/missing.h"
#include "cluster/master/membership/nodes.h"
#include "cluster/master/reports/publish.h"
#include "cluster/master/queue.h"
#include "cluster/master/units/ready.h"
#include "cluster/master/fencing/self_fence.h"
#include "cluster/master/fencing/stall.h"
#include "cluster/master/units/unit.h"
#include "cluster/master/membership/versions.h"
#include "cluster/master/fencing/witness.h"
#include "cluster/master/units/worker.h"
#include "protocol/core/guard.h"
#include "protocol/system/quorum.h"
#include "protocol/system/totem.h"
#include "protocol/wire/group.h"

#define MASTER_GROUP_QUEUE_MAX 256 /* with so many unsent messages, the master exits */
#define MASTER_CLUSTER_CALL_S 10   /* a corosync call that blocks longer ends the master */
#define MASTER_GROUP_RETRY_MS 20
/* "is not understood" is logged at most this often */
#define MASTER_BAD_MESSAGE_LOG_INTERVAL_MS 60000

bool master_is_member(const struct master *m, uint32_t node)
{
	for (unsigned i = 0; i < m->member_nodes; i++)
		if (m->member_node[i] == node)
			return true;
	return false;
}

void master_cluster_close(struct master *m)
{
	if (m->cpg) {
		qb_loop_poll_del(m->loop, vt_cpg_fd(m->cpg));
		vt_cpg_close(m->cpg);
	}
	if (m->quorum) {
		qb_loop_poll_del(m->loop, vt_quorum_fd(m->quorum));
		vt_quorum_close(m->quorum);
	}
	master_guard_unwatch(m);
	m->cpg = NULL;
	m->quorum = NULL;
	m->ready = m->quorum_known = m->quorate = false;
	core_vote_on_quorum(&m->vote, false, 0);
	m->member_nodes = m->group_size = 0;
	master_queue_clear(&m->group_out);
	master_timer_stop(m, &m->group_timer);
	master_timer_stop(m, &m->proof_timer);
}

void master_cluster_lost(struct master *m, const char *why)
{
	if (m->closing)
		return;
	vt_log(VT_ERR, NULL,
	       "the connection to corosync is lost (%s): ending, to be started again; workers go "
	       "on while the hosts are connected, else until their lease ends",
	       why);
	m->breaks++;
	m->quorate = false;
	m->member_nodes = 0;
	master_notify_quorum(m);
	master_guard_corosync_lost(m);
	master_exit(m, 1);
}

/*
 * Quorum is checked before any event of the group is handled. So a worker never receives a group
 * event before the loss of quorum that preceded it.
 */
bool master_refresh_quorum(struct master *m)
{
	if (m->closing || vt_quorum_dispatch(m->quorum) == 0)
		return !m->closing;
	master_cluster_lost(m, "quorum service");
	return false;
}

static void check_ready(struct master *m)
{
	bool in_group = false;
	for (unsigned i = 0; i < m->group_size; i++)
		in_group |= m->group[i] == m->self;
	if (m->ready || !in_group || !m->quorum_known)
		return;
	m->ready = true;
	master_fencing_ready(m);
	m->waiting[0] = '\0';
	vt_log(VT_NOTICE, NULL, "in the cluster as %s (node %u), %s", m->self_name, m->self_node,
	       m->quorate ? "quorate" : "without quorum");
	master_attach_all(m);
	master_publish_all(m);
	for (struct master_unit *unit = m->units; unit; unit = unit->next)
		master_send_status(unit);
}

static void on_quorum(void *ctx, bool quorate, const uint32_t *node, unsigned nodes)
{
	struct master *m = ctx;
	if (m->quorate && !quorate)
		m->breaks++; /* proofs under way are void (S6) */
	if (m->quorum_known && m->quorate != quorate)
		vt_log(VT_NOTICE, NULL, "quorum %s", quorate ? "gained" : "lost");
	m->membership_ns = vt_boottime_ns();
	m->quorum_known = true;
	m->quorate = quorate;
	m->member_nodes = 0;
	for (unsigned i = 0; i < nodes && i < VT_NODES_MAX; i++)
		m->member_node[m->member_nodes++] = node[i];
	master_fencing_quorum(m);
	master_stall_quorum(m);
	master_publish_deferred(m);
	master_notify_quorum(m);
	master_missing_follow(m);
}

static void peer_status(struct master *m, uint64_t sender, const struct group_msg *msg)
{
	struct master_unit *unit = master_unit_find(m, msg->unit);
	if (!unit || sender == m->self)
		return;
	const struct vt_node *node = vt_nodes_by_id(&m->nodes, (uint32_t)(sender >> 32));
	if (!node || strcmp(node->name, m->self_name) == 0)
		return;
	unit->peer_status = msg->u.status;
	unit->has_peer_status = true;
	master_versions_take_from_peer(m, (uint32_t)(sender >> 32), &unit->peer_status);
	master_ready_answer_peer(unit);
}

static void to_worker(struct master *m, uint64_t sender, const struct group_msg *msg)
{
	struct master_unit *unit = master_unit_find(m, msg->unit);
	uint32_t node = (uint32_t)(sender >> 32);
	struct wmsg_msg out;
	if (!unit || unit->state != MASTER_ATTACHED ||
	    (node != unit->peer_node && sender != m->self))
		return;
	if (msg->kind == GROUP_UNIT_DOWN) {
		if (sender == m->self)
			return;
		vt_log(VT_NOTICE, unit->name, "the worker at %s has ended", unit->peer_name);
		out.type = WMSG_UNIT_DOWN;
		out.u.unit_down.incarnation = msg->u.incarnation;
	} else {
		out.type = WMSG_CPG;
		out.u.cpg.sender = sender;
		out.u.cpg.len = msg->u.message.len;
		memcpy(out.u.cpg.payload, msg->u.message.payload, msg->u.message.len);
		if (sender != m->self)
			master_disk_inspect_message(unit, &out.u.cpg, false);
	}
	master_worker_send(unit, &out);
}

static void note_heard(struct master *m, uint64_t sender)
{
	const struct vt_node *node = vt_nodes_by_id(&m->nodes, (uint32_t)(sender >> 32));
	if (node)
		m->heard_ns[node - m->nodes.node] = vt_boottime_ns();
}

static const char *name_of(const struct vt_node *node)
{
	if (!node)
		return "an unknown node";
	/* The address stands in until the node has been given a name. */
	return node->name[0] ? node->name : node->addr[0];
}

/* The log is rate-limited, because a master of another version sends a message every second. */
static void log_bad_message(struct master *m, uint64_t sender, int rc)
{
	const struct vt_node *node = vt_nodes_by_id(&m->nodes, (uint32_t)(sender >> 32));
	uint64_t now = vt_boottime_ns();
	if (node) {
		uint64_t *logged_ns = &m->bad_message_ns[node - m->nodes.node];
		if (*logged_ns &&
		    now - *logged_ns < MASTER_BAD_MESSAGE_LOG_INTERVAL_MS * VT_NS_PER_MS)
			return;
		*logged_ns = now;
	}
	vt_log(VT_WARN, NULL, "messages of %s in the group are not understood: %s", name_of(node),
	       rc == -EPROTONOSUPPORT
		   ? "it runs another version of vmtwin; install the same on both hosts"
		   : "damaged");
}

/*
 * While a new membership forms, every message is delayed. Such delays are not recorded, because
 * they do not reflect the network's speed.
 */
static void note_ring_delay(struct master *m, uint64_t sent_ns)
{
	uint64_t now = vt_boottime_ns();
	if (sent_ns > m->membership_ns)
		vt_delays_note(&m->ring_delays, now, now - sent_ns);
}

static void note_host_delay(struct master *m)
{
	uint64_t now = vt_boottime_ns();
	if (m->proof_due_ns)
		vt_delays_note(&m->host_delays, now,
			       now > m->proof_due_ns ? now - m->proof_due_ns : 0);
	m->proof_due_ns = now + VT_PROOF_INTERVAL_MS * VT_NS_PER_MS;
}

static void on_message(void *ctx, uint64_t sender, const void *data, size_t len)
{
	struct master *m = ctx;
	struct group_msg msg;
	if (!master_refresh_quorum(m))
		return;
	note_heard(m, sender);
	int rc = group_decode(&msg, data, len);
	if (rc < 0) {
		log_bad_message(m, sender, rc);
		return;
	}
	switch (msg.kind) {
	case GROUP_UNIT_MESSAGE:
	case GROUP_UNIT_DOWN:
		to_worker(m, sender, &msg);
		break;
	case GROUP_STATUS:
		peer_status(m, sender, &msg);
		break;
	case GROUP_PROOF:
		master_fencing_lease(m, (uint32_t)(sender >> 32), msg.u.proof.lease_ms);
		if (sender == m->self && msg.u.proof.nonce == m->nonce && m->quorate &&
		    msg.u.proof.breaks == m->breaks) {
			note_ring_delay(m, msg.u.proof.sent_ns);
			master_notify_proof(m, msg.u.proof.sent_ns);
			master_guard_proof(m, msg.u.proof.sent_ns);
			master_fencing_proof(m, msg.u.proof.sent_ns);
		}
		break;
	case GROUP_END_NODE:
		master_end_ordered(m, (uint32_t)(sender >> 32), &msg);
		break;
	case GROUP_ENDING:
		master_fencing_ending(m, (uint32_t)(sender >> 32), &msg);
		break;
	}
}

static void note_member(struct master *m, uint64_t member, bool there)
{
	for (unsigned i = 0; i < m->group_size; i++)
		if (m->group[i] == member) {
			if (!there)
				m->group[i] = m->group[--m->group_size];
			return;
		}
	if (there && m->group_size < VT_NODES_MAX)
		m->group[m->group_size++] = member;
}

static void forget_peer_status(struct master *m, uint32_t node)
{
	const struct vt_node *left = vt_nodes_by_id(&m->nodes, node);
	for (struct master_unit *unit = m->units; left && unit; unit = unit->next)
		if (strcmp(unit->peer_name, left->name) == 0)
			unit->has_peer_status = false;
}

static void on_change(void *ctx, uint64_t member, enum vt_cpg_change how)
{
	static const enum wmsg_left wire_change[] = {
	    [VT_CPG_JOINED] = WMSG_JOINED,
	    [VT_CPG_LEFT] = WMSG_LEFT_CLEAN,
	    [VT_CPG_PROCDOWN] = WMSG_LEFT_PROCDOWN,
	    [VT_CPG_NODEDOWN] = WMSG_LEFT_NODEDOWN,
	};
	static const char *const text[] = {"joined", "left", "ended", "is gone with its node"};
	struct master *m = ctx;
	if (!master_refresh_quorum(m))
		return;
	m->membership_ns = vt_boottime_ns();
	note_member(m, member, how == VT_CPG_JOINED);
	if (member == m->self) {
		if (how != VT_CPG_JOINED)
			master_cluster_lost(m, "corosync dropped us from the group");
		return;
	}
	const struct vt_node *node = vt_nodes_by_id(&m->nodes, (uint32_t)(member >> 32));
	vt_log(VT_NOTICE, NULL, "vmtwind at %s (pid %u) %s", name_of(node),
	       (unsigned)(member & UINT32_MAX), text[how]);
	m->losses += how == VT_CPG_NODEDOWN;
	master_fencing_group(m, (uint32_t)(member >> 32), how);
	master_notify_group(m, member, wire_change[how]);
	if (how != VT_CPG_JOINED)
		forget_peer_status(m, (uint32_t)(member >> 32));
	for (struct master_unit *unit = m->units; how == VT_CPG_JOINED && unit; unit = unit->next)
		master_send_status(unit); /* the newcomer knows nothing yet */
}

static int32_t on_event([[maybe_unused]] int32_t fd, int32_t events, void *data)
{
	struct master *m = data;
	(void)events; /* a hang-up shows in the dispatch */
	if (m->closing || !master_refresh_quorum(m))
		return 0;
	if (vt_cpg_dispatch(m->cpg) < 0)
		master_cluster_lost(m, "group service");
	if (!m->closing && master_refresh_quorum(m))
		check_ready(m);
	return 0;
}

/* ---- sending ---- */

static void on_group_retry(void *data);

static void flush_group(struct master *m)
{
	while (m->group_out.first) {
		const struct master_packet *p = m->group_out.first;
		int rc = vt_cpg_send(m->cpg, p->data, p->len);
		if (rc == -EAGAIN) {
			master_timer(m, &m->group_timer, MASTER_GROUP_RETRY_MS, m, on_group_retry);
			return;
		}
		if (rc < 0) {
			master_cluster_lost(m, "sending to the group");
			return;
		}
		master_queue_pop(&m->group_out);
	}
}

static void on_group_retry(void *data)
{
	struct master *m = data;
	m->group_timer = 0;
	if (!m->closing && m->cpg)
		flush_group(m);
}

bool master_group_send_now(struct master *m, const struct group_msg *msg)
{
	uint8_t packet[GROUP_PACKET_MAX];
	if (!m->ready || m->closing || m->group_out.count > 0)
		return false;
	int len = group_encode(msg, packet);
	int rc = len;
	if (len >= 0)
		rc = vt_cpg_send(m->cpg, packet, (size_t)len);
	if (rc < 0 && rc != -EAGAIN)
		master_cluster_lost(m, "sending to the group");
	return rc == 0;
}

void master_group_send(struct master *m, const struct group_msg *msg)
{
	uint8_t packet[GROUP_PACKET_MAX];
	if (!m->ready || m->closing)
		return; /* not in the group, as all members know (PROCDOWN) */
	int len = group_encode(msg, packet);
	if (len < 0) {
		vt_log(VT_ERR, msg->unit, "a message to the group is too large; dropped");
		return;
	}
	if (m->group_out.count >= MASTER_GROUP_QUEUE_MAX ||
	    master_queue_add(&m->group_out, packet, (size_t)len) < 0) {
		vt_log(VT_ERR, msg->unit, "corosync takes no messages: %u are waiting",
		       m->group_out.count);
		master_cluster_lost(m, "its queue is full");
		return;
	}
	if (m->group_out.count == 1)
		flush_group(m);
}

static void on_proof_due(void *data)
{
	struct master *m = data;
	struct group_msg msg = {.kind = GROUP_PROOF};
	uint8_t packet[GROUP_PACKET_MAX];
	m->proof_timer = 0;
	if (m->closing || !m->cpg)
		return;
	note_host_delay(m);
	master_timer(m, &m->proof_timer, VT_PROOF_INTERVAL_MS, m, on_proof_due);
	if (!m->ready || !master_refresh_quorum(m) || !m->quorate)
		return;
	msg.u.proof.nonce = m->nonce;
	msg.u.proof.breaks = m->breaks;
	msg.u.proof.lease_ms =
	    core_guard_lease_ms(m->leases.longest_ms, m->guard.fd >= 0 ? m->guard.watchdog_ms : 0);
	msg.u.proof.sent_ns = vt_boottime_ns(); /* before sending: the lease is timed from here */
	int len = group_encode(&msg, packet);
	int rc = vt_cpg_send(m->cpg, packet, (size_t)len);
	/* After -EAGAIN this proof is skipped, because a late one would be worth less. */
	if (rc < 0 && rc != -EAGAIN)
		master_cluster_lost(m, "sending to the group");
}

/* ---- joining ---- */

/* corosync's calls have no timeouts, so a corosync that hangs would hang the master (S7). */
static void on_alarm([[maybe_unused]] int signal_number)
{
	static const char text[] =
	    "vmtwind: corosync hangs in a call; ending, to be started again\n";
	ssize_t ignored = write(STDERR_FILENO, text, sizeof text - 1);
	(void)ignored;
	_exit(1);
}

static int open_all(struct master *m, struct vt_fail *fail)
{
	static const struct vt_cpg_ops ops = {.message = on_message, .change = on_change};
	m->proof_due_ns = 0; /* none was due while corosync was away */
	int rc = master_nodes_take(m, fail);
	if (rc == 0)
		rc = vt_totem_load(&m->timing, fail);
	if (rc == 0)
		rc = vt_quorum_open(&m->quorum, on_quorum, m, fail);
	if (rc == 0)
		rc = vt_cpg_open(&m->cpg, VT_CPG_GROUP, &ops, m, fail);
	if (rc == 0)
		rc = master_guard_watch(m, fail);
	if (rc < 0)
		return rc;
	m->self_node = vt_cpg_self_node(m->cpg);
	m->self = (uint64_t)m->self_node << 32 | (uint32_t)getpid();
	return master_nodes_set_self_name(m, fail);
}

static void on_cluster_due(void *data)
{
	struct master *m = data;
	struct vt_fail fail = {};
	m->cluster_timer = 0;
	alarm(MASTER_CLUSTER_CALL_S);
	int rc = open_all(m, &fail);
	if (rc < 0)
		master_cluster_close(m);
	alarm(0);
	if (rc == 0)
		rc = qb_loop_poll_add(m->loop, QB_LOOP_HIGH, vt_quorum_fd(m->quorum), POLLIN, m,
				      on_event);
	if (rc == 0)
		rc =
		    qb_loop_poll_add(m->loop, QB_LOOP_HIGH, vt_cpg_fd(m->cpg), POLLIN, m, on_event);
	if (rc == 0) {
		master_witness_check(m);
		snprintf(m->waiting, sizeof m->waiting, "joining the group");
		on_event(-1, 0, m);
		on_proof_due(m);
		return;
	}
	if (strcmp(m->waiting, fail.text) != 0) /* once, not every second */
		vt_log(VT_WARN, NULL, "waiting for corosync: %s", fail.text);
	snprintf(m->waiting, sizeof m->waiting, "%s", fail.text);
	master_cluster_close(m);
	master_timer(m, &m->cluster_timer, MASTER_CLUSTER_RETRY_MS, m, on_cluster_due);
}

void master_cluster_start(struct master *m)
{
	struct sigaction sa = {.sa_handler = on_alarm};
	sigaction(SIGALRM, &sa, NULL);
	m->nonce = vt_random_u64();
	master_nodes_start(m);
	master_timer(m, &m->cluster_timer, MASTER_CLUSTER_RETRY_MS, m, on_cluster_due);
}

void master_cluster_try(struct master *m)
{
	if (m->cluster_timer)
		master_timer(m, &m->cluster_timer, 0, m, on_cluster_due);
}
