// SPDX-License-Identifier: GPL-2.0-or-later
/* Sends workers the cluster's current state when they are attached, and each change afterwards. */
#include "cluster/master/membership/networks.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/report/states.h"
#include "base/marks/vmguard.h"
#include "cluster/master/units/attach.h"
#include "cluster/master/membership/cluster.h"
#include "cluster/master/control.h"
#include "cluster/master/fencing/fencer.h"
#include "cluster/master/master.h"
#include "cluster/master/membership/nodes.h"
#include "cluster/master/units/ready.h"
#include "cluster/master/units/unit.h"
#include "cluster/master/membership/versions.h"
#include "cluster/master/fencing/witness.h"
#include "cluster/master/units/worker.h"
#include "protocol/wire/group.h"

/*
 * Finds the cluster's nodes for both hosts of the unit. Returns 0, or -EINVAL with the reason in
 * unit->problem.
 */
static int find_hosts(struct master_unit *unit, const struct vt_node **self,
		      const struct vt_node **peer)
{
	struct master *m = unit->m;
	master_unit_load_conf(unit);
	if (!unit->has_conf)
		return -EINVAL;
	int own = -1;
	if (strcmp(unit->conf.hosts[0], m->self_name) == 0)
		own = 0;
	else if (strcmp(unit->conf.hosts[1], m->self_name) == 0)
		own = 1;
	if (own < 0) {
		snprintf(unit->problem, sizeof unit->problem,
			 "this host is %.100s in the cluster, but the unit's hosts are %.100s and "
			 "%.100s: correct 'hosts' in %.60s/%s.conf",
			 m->self_name, unit->conf.hosts[0], unit->conf.hosts[1], m->unit_dir,
			 unit->name);
		return -EINVAL;
	}
	*self = vt_nodes_by_id(&m->nodes, m->self_node);
	*peer = master_nodes_peer(m, unit->conf.hosts[1 - own]);
	if (!*self || !*peer) {
		snprintf(unit->problem, sizeof unit->problem,
			 "corosync's nodelist has no node named %.100s: correct 'hosts' in "
			 "%.60s/%s.conf, or give that host's node this name (name: in "
			 "corosync.conf, on all hosts; then corosync-cfgtool -R)",
			 unit->conf.hosts[*self ? 1 - own : own], m->unit_dir, unit->name);
		return -EINVAL;
	}
	return 0;
}

int master_check_hosts(struct master_unit *unit)
{
	const struct vt_node *self, *peer;
	if (!unit->m->ready)
		return 0;
	return find_hosts(unit, &self, &peer);
}

static void copy_address(char out[WMSG_ADDR_MAX], const struct vt_node *node, unsigned ring)
{
	const char *at = node->ip[ring][0] ? node->ip[ring] : node->addr[ring];
	snprintf(out, WMSG_ADDR_MAX, "%.*s", WMSG_ADDR_MAX - 1, at);
}

static void fill_addresses(struct wmsg_addresses *a, const struct vt_node *self,
			   const struct vt_node *peer)
{
	memset(a, 0, sizeof *a);
	a->rings = (uint8_t)(self->rings > peer->rings ? self->rings : peer->rings);
	for (unsigned ring = 0; ring < a->rings; ring++) {
		copy_address(a->self[ring], self, ring);
		copy_address(a->peer[ring], peer, ring);
	}
}

static void send_attach(struct master_unit *unit, const struct vt_node *self,
			const struct vt_node *peer)
{
	struct wmsg_msg msg = {.type = WMSG_ATTACH};
	struct wmsg_attach *a = &msg.u.attach;
	a->self_node = self->id;
	a->peer_node = peer->id;
	a->master = unit->m->self;
	memcpy(a->self_name, self->name, sizeof a->self_name);
	memcpy(a->peer_name, peer->name, sizeof a->peer_name);
	fill_addresses(&a->at, self, peer);
	unit->at = a->at;
	unit->avoided_rings = 0;
	master_worker_send(unit, &msg);
}

static void send_quorum(struct master_unit *unit)
{
	struct master *m = unit->m;
	struct wmsg_msg msg = {
	    .type = WMSG_QUORUM,
	    .u.quorum = {.quorate = m->quorate,
			 .peer_member = master_is_member(m, unit->peer_node)},
	};
	master_worker_send(unit, &msg);
}

static void send_group(struct master_unit *unit, uint64_t member, enum wmsg_left how)
{
	struct wmsg_msg msg = {.type = WMSG_GROUP, .u.group = {.member = member, .how = how}};
	if ((uint32_t)(member >> 32) == unit->peer_node)
		master_worker_send(unit, &msg);
}

static void send_fence(struct master_unit *unit)
{
	struct wmsg_msg msg = {.type = WMSG_FENCE};
	master_fence_fill(unit, &msg.u.fence);
	master_worker_send(unit, &msg);
}

void master_attach(struct master_unit *unit)
{
	struct master *m = unit->m;
	const struct vt_node *self, *peer;
	if (unit->state != MASTER_GREETED || !m->ready)
		return;
	if (find_hosts(unit, &self, &peer) < 0) {
		vt_log(VT_ERR, unit->name, "the worker is not attached: %s", unit->problem);
		master_control_refuse(unit, -EINVAL, unit->problem);
		return;
	}
	unit->state = MASTER_ATTACHED;
	unit->problem[0] = '\0';
	unit->peer_node = peer->id;
	memcpy(unit->peer_name, peer->name, sizeof unit->peer_name);
	send_attach(unit, self, peer);
	send_quorum(unit);
	for (unsigned i = 0; i < m->group_size; i++)
		send_group(unit, m->group[i], WMSG_JOINED);
	send_fence(unit);
	vt_log(VT_INFO, unit->name, "worker attached; the peer is %s (node %u)", peer->name,
	       peer->id);
	master_control_send_waiting(unit);
}

void master_attach_all(struct master *m)
{
	for (struct master_unit *unit = m->units; unit; unit = unit->next)
		master_attach(unit);
}

void master_notify_addresses(struct master *m)
{
	const struct vt_node *self = vt_nodes_by_id(&m->nodes, m->self_node);
	for (struct master_unit *unit = m->units; self && unit; unit = unit->next) {
		struct wmsg_msg msg = {.type = WMSG_ADDRESSES};
		const struct vt_node *peer = vt_nodes_by_id(&m->nodes, unit->peer_node);
		if (unit->state != MASTER_ATTACHED || !peer)
			continue;
		fill_addresses(&msg.u.addresses, self, peer);
		if (memcmp(&msg.u.addresses, &unit->at, sizeof unit->at) == 0)
			continue;
		unit->at = msg.u.addresses;
		vt_log(VT_NOTICE, unit->name, "addresses have changed: this host %s, %s %s",
		       unit->at.self[0], peer->name, unit->at.peer[0]);
		master_worker_send(unit, &msg);
	}
}

void master_notify_quorum(struct master *m)
{
	for (struct master_unit *unit = m->units; unit; unit = unit->next)
		if (unit->state == MASTER_ATTACHED)
			send_quorum(unit);
}

void master_notify_group(struct master *m, uint64_t member, enum wmsg_left how)
{
	for (struct master_unit *unit = m->units; unit; unit = unit->next)
		if (unit->state == MASTER_ATTACHED)
			send_group(unit, member, how);
}

void master_notify_fence(struct master *m)
{
	for (struct master_unit *unit = m->units; unit; unit = unit->next)
		if (unit->state == MASTER_ATTACHED)
			send_fence(unit);
}

void master_share_proofs(struct master *m)
{
	m->last_proof_ns = vt_proof_map(m->run_dir);
	if (!m->last_proof_ns)
		vt_log(VT_WARN, NULL,
		       "the proofs of quorum cannot be kept in %s: %s. If a worker is blocked for "
		       "longer than the lease, its VM is paused",
		       m->run_dir, strerror(errno));
}

void master_notify_proof(struct master *m, uint64_t sent_ns)
{
	if (m->last_proof_ns)
		atomic_store(m->last_proof_ns, master_witness_host_proof(m, sent_ns));
	for (struct master_unit *unit = m->units; unit; unit = unit->next) {
		struct wmsg_msg msg = {.type = WMSG_PROOF};
		if (unit->state != MASTER_ATTACHED)
			continue;
		msg.u.proof.sent_ns = master_witness_proof(m, unit, sent_ns);
		if (msg.u.proof.sent_ns)
			master_worker_send(unit, &msg);
	}
}

/* The other host only displays this status. */
void master_send_status(struct master_unit *unit)
{
	struct group_msg msg = {.kind = GROUP_STATUS};
	struct vt_kv *kv = &msg.u.status;
	if (!unit->m->ready)
		return;
	memcpy(msg.unit, unit->name, sizeof msg.unit);
	vt_kv_init(kv);
	if (unit->silent) { /* of equal keys, the first one counts */
		vt_kv_add(kv, "colour", "%s", vt_colour_names[VT_RED]);
		vt_kv_add(kv, "text", "%.200s", unit->problem);
	}
	master_disk_put(unit, kv);
	master_ready_put(unit, kv);
	vt_unprotected_put(&unit->m->unprotected, kv);
	master_networks_put(unit->m, kv);
	const char *key, *value;
	for (size_t pos = 0; unit->has_status && vt_kv_next(&unit->status.kv, &pos, &key, &value);)
		if (kv->len + strlen(key) + strlen(value) + 2 <= GROUP_STATUS_MAX)
			vt_kv_add(kv, key, "%s", value);
	if (!unit->has_status) {
		vt_kv_add(kv, "state", "%s", vt_mirror_names[VT_MIRROR_STOP]);
		vt_kv_add(kv, "colour", "%s", vt_colour_names[VT_RED]);
	}
	master_versions_put_for_peer(unit->m, kv);
	master_ready_put_snapshots(unit, kv, GROUP_STATUS_MAX);
	master_ready_put_hardware(unit, GROUP_STATUS_MAX, kv);
	master_group_send(unit->m, &msg);
}
