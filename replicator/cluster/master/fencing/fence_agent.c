// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The master's part of fence_vmtwin (docs/reference/FENCING-DETAILS.md). It records what this host
 * has seen of the others without interruption, derives the verdict from that (core/verdict.h), and
 * orders a member to end itself.
 */
#include "cluster/master/master.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cluster/master/membership/cluster.h"
#include "cluster/master/fencing/fence_agent.h"
#include "cluster/master/fencing/missing.h"
#include "cluster/master/membership/nodes.h"
#include "cluster/master/units/unit.h"
#include "cluster/master/fencing/witness.h"
#include "protocol/system/totem.h"
#include "protocol/wire/group.h"

/* The time limit of a call to corosync, during which others wait for the event loop. */
#define MASTER_TIMING_CALL_S 5
#define MASTER_LEASES_MS 5000 /* unit files are read again after that */
#define MASTER_FENCE_FORGET_MS                                             \
	5000 /* A request that is not repeated for this long is abandoned. \
	      */

static struct master_seen *seen_of(struct master *m, const struct vt_node *node)
{
	return &m->seen[node - m->nodes.node];
}

/* ---- what is seen ---------------------------------------------------------------------------- */

static bool has_daemon(const struct master *m, uint32_t node)
{
	for (unsigned i = 0; i < m->group_size; i++)
		if ((uint32_t)(m->group[i] >> 32) == node)
			return true;
	return false;
}

void master_fencing_ready(struct master *m)
{
	uint64_t now = vt_boottime_ns();
	for (unsigned i = 0; i < m->nodes.count; i++)
		if (!has_daemon(m, m->nodes.node[i].id))
			core_seen_daemon(&m->seen[i].s, false, now);
}

/*
 * If a node leaves after it has obeyed, the order is fulfilled, whatever happens to that host
 * later.
 */
static void note_ended(struct master_seen *seen, uint64_t now)
{
	if (seen->order == CORE_ORDER_OBEYED && seen->ended_ns == 0)
		seen->ended_ns = now;
}

void master_fencing_quorum(struct master *m)
{
	uint64_t now = vt_boottime_ns();
	core_vote_on_quorum(&m->vote, m->quorate, now);
	for (unsigned i = 0; i < m->nodes.count; i++) {
		core_seen_member(&m->seen[i].s, master_is_member(m, m->nodes.node[i].id), now);
		if (m->seen[i].s.member_ns == 0)
			note_ended(&m->seen[i], now);
	}
}

void master_fencing_group(struct master *m, uint32_t id, enum vt_cpg_change how)
{
	const struct vt_node *node = vt_nodes_by_id(&m->nodes, id);
	if (!node)
		return;
	struct master_seen *seen = seen_of(m, node);
	uint64_t now = vt_boottime_ns();
	if (how == VT_CPG_JOINED) {
		core_seen_daemon(&seen->s, true, now);
		m->heard_ns[node - m->nodes.node] = now;
		if (seen->order != CORE_ORDER_OBEYED)
			seen->order = CORE_ORDER_NONE; /* the order was for the previous vmtwind */
	} else if (how == VT_CPG_NODEDOWN) {
		core_seen_left(&seen->s, now);
		note_ended(seen, now);
	} else if (!has_daemon(m, id)) {
		core_seen_daemon(&seen->s, false, now);
	}
}

void master_fencing_proof(struct master *m, uint64_t sent_ns)
{
	core_vote_proof(&m->vote, sent_ns);
	core_outage_proof(&m->outage, master_witness_host_proof(m, sent_ns),
			  vt_timing_outage_ms(&m->timing));
	master_leases(m);
}

/* ---- the longest lease ----------------------------------------------------------------------- */

static uint32_t longer(uint32_t a, uint32_t b)
{
	return a > b ? a : b;
}

void master_fencing_lease(struct master *m, uint32_t id, uint32_t lease_ms)
{
	const struct vt_node *node = vt_nodes_by_id(&m->nodes, id);
	if (node)
		core_lease_on_report(&seen_of(m, node)->lease, lease_ms, vt_boottime_ns());
}

static void add_unit(struct master_leases *l, struct master_unit *unit)
{
	const struct vt_unitconf *conf = &unit->file.conf;
	bool runs = unit->state != MASTER_DOWN;
	long agreed = unit->has_status ? vt_kv_long(&unit->status.kv, "lease_ms", 0) : 0;
	int rc = master_unit_file_read(&unit->file, &unit->m->files, unit->m->unit_dir, unit->name);
	if (rc == -ENOENT && !runs)
		return; /* the unit was only named in a request */
	l->units++;
	if (agreed > 0 && agreed <= CORE_LEASE_MAX_MS)
		l->longest_ms = longer(l->longest_ms, (uint32_t)agreed);
	if (rc == 0) {
		l->longest_ms = longer(l->longest_ms, conf->lease_ms);
		l->allow_unfenced &= conf->allow_unfenced;
		return;
	}
	l->allow_unfenced = false;
	if (runs && agreed > 0)
		return; /* its file is gone or broken, but its agreed lease is known */
	if (l->known)
		snprintf(l->problem, sizeof l->problem, "unit %s: %s", unit->name,
			 unit->file.fail.text);
	l->known = false;
}

static void read_leases(struct master *m)
{
	struct master_leases l = {.known = true, .allow_unfenced = true};
	master_units_add_configured(m);
	for (struct master_unit *unit = m->units; unit; unit = unit->next)
		add_unit(&l, unit);
	l.allow_unfenced &= l.units > 0;
	m->leases = l;
}

/* Files are read only while all is well: a disk that hangs must not keep a host from ending
 * itself. */
const struct master_leases *master_leases(struct master *m)
{
	uint64_t now = vt_boottime_ns();
	bool due = m->leases_ns == 0 || now - m->leases_ns >= MASTER_LEASES_MS * VT_NS_PER_MS;
	bool proved = core_vote_proved(&m->vote, now);
	if (due && (proved || m->leases_ns == 0)) {
		read_leases(m);
		m->leases_ns = now;
	}
	return &m->leases;
}

/* ---- the verdict ----------------------------------------------------------------------------- */

/*
 * Votes and timeouts may change while the cluster runs. Time that was waited under the old settings
 * does not count.
 */
static void refresh_timing(struct master *m, uint64_t now)
{
	struct vt_cluster_timing t = {};
	struct vt_fail fail = {};
	if (m->vote.votes_ns && now - m->vote.votes_ns < MASTER_LEASES_MS * VT_NS_PER_MS)
		return;
	if (!master_corosync_answers(m))
		return;
	alarm(MASTER_TIMING_CALL_S);
	int rc = vt_totem_load(&t, &fail);
	alarm(0);
	if (rc < 0)
		/* The next request tries again. The old values are trusted only for a while. */
		return;
	bool same = t.token_ms == m->timing.token_ms && t.consensus_ms == m->timing.consensus_ms &&
		    t.two_node == m->timing.two_node && t.device == m->timing.device &&
		    t.device_timeout_ms == m->timing.device_timeout_ms &&
		    t.device_sync_ms == m->timing.device_sync_ms;
	core_vote_read(&m->vote, !same, now);
	m->timing = t;
}

static uint32_t lease_of(struct master *m, const struct master_leases *own,
			 const struct vt_node *node)
{
	uint32_t longest_ms = own->longest_ms;
	for (unsigned i = 0; i < m->nodes.count; i++)
		if (m->nodes.node[i].id != m->self_node)
			longest_ms = longer(longest_ms, m->seen[i].lease.ms);
	return core_fence_lease_ms(longest_ms, !node || seen_of(m, node)->lease.reported_ns);
}

/* Collects the facts for a verdict. node is NULL if only the cluster's setup is in question. */
static void gather(struct master *m, const struct vt_node *node, struct core_fence_facts *f)
{
	uint64_t now = vt_boottime_ns();
	const struct master_leases *leases = master_leases(m);
	refresh_timing(m, now);
	*f = (struct core_fence_facts){
	    .third_vote = !m->timing.two_node,
	    .witness = m->witness.conf.count > 0 || m->witness.problem[0],
	    .allow_unfenced = leases->allow_unfenced,
	    .lease_known = leases->known,
	    .wait_ms = vt_timing_fence_ms(&m->timing, lease_of(m, leases, node)),
	    .quorate_ns = core_vote_since(&m->vote, now),
	    .witness_ns = master_witness_since(m),
	};
	if (!node)
		return;
	const struct master_seen *seen = seen_of(m, node);
	f->is_node = true;
	f->is_self = node->id == m->self_node;
	f->member = master_is_member(m, node->id) && seen->s.member_ns;
	f->daemon = has_daemon(m, node->id);
	f->member_ns = seen->s.member_ns;
	f->silent_ns = core_silent_since(&seen->s, m->heard_ns[node - m->nodes.node], now);
	f->outage_ns = core_outage_of(&m->outage, &seen->s);
	f->ended_ns = seen->ended_ns;
	f->order = seen->order;
	f->order_ns = seen->order_ns;
}

/* ---- requests -------------------------------------------------------------------------------- */

static void refuse(struct vt_kv *reply, int rc, const char *text)
{
	vt_kv_add(reply, "rc", "%d", rc);
	vt_kv_add(reply, "text", "%s", text);
}

static struct master_fence_request *find(struct master *m, uint64_t id)
{
	for (unsigned i = 0; i < MASTER_FENCE_REQUESTS_MAX; i++)
		if (m->fence_request[i].id == id)
			return &m->fence_request[i];
	return NULL;
}

/*
 * Returns the request with this id. A new request takes the slot of an abandoned one. Returns NULL
 * if there are too many.
 */
static struct master_fence_request *find_or_begin(struct master *m, uint64_t id,
						  const struct vt_node *node, uint64_t now)
{
	struct master_fence_request *r = find(m, id);
	if (r && now - r->asked_ns < MASTER_FENCE_FORGET_MS * VT_NS_PER_MS)
		return r;
	for (unsigned i = 0; !r && i < MASTER_FENCE_REQUESTS_MAX; i++)
		if (now - m->fence_request[i].asked_ns >= MASTER_FENCE_FORGET_MS * VT_NS_PER_MS)
			r = &m->fence_request[i];
	if (!r)
		return NULL;
	struct master_seen *seen = seen_of(m, node);
	*r = (struct master_fence_request){.id = id,
					   .begun_ns = now,
					   .away = !master_is_member(m, node->id) ||
						   !seen->s.member_ns};
	/* An order that has failed or expired belonged to another request. */
	if (seen->order == CORE_ORDER_FAILED ||
	    now - seen->order_ns > CORE_ORDER_LIMIT_MS * VT_NS_PER_MS) {
		seen->order = CORE_ORDER_NONE;
		seen->ended_ns = 0;
	}
	vt_log(VT_WARN, NULL, "fencing of %s is asked for (fence_vmtwin)", node->name);
	return r;
}

static void send_order(struct master *m, const struct vt_node *node, uint64_t id, bool off)
{
	struct group_msg msg = {.kind = GROUP_END_NODE,
				.u.end = {.node = node->id, .request = id, .off = off}};
	struct master_seen *seen = seen_of(m, node);
	if (!master_group_send_now(m, &msg))
		return; /* asked again in a moment; never sent late */
	vt_log(VT_WARN, NULL, "%s is a member of the cluster: ordering it to end its VMs and to %s",
	       node->name, off ? "switch itself off" : "reset itself");
	seen->order = CORE_ORDER_SENT;
	seen->order_ns = vt_boottime_ns();
	seen->order_id = id;
	seen->ended_ns = 0;
}

void master_fencing_ending(struct master *m, uint32_t id, const struct group_msg *msg)
{
	const struct vt_node *node = vt_nodes_by_id(&m->nodes, id);
	if (!node)
		return;
	struct master_seen *seen = seen_of(m, node);
	if ((seen->order != CORE_ORDER_SENT && seen->order != CORE_ORDER_OBEYED) ||
	    seen->order_id != msg->u.ending.request)
		return;
	seen->order = msg->u.ending.able ? CORE_ORDER_OBEYED : CORE_ORDER_FAILED;
	seen->order_ns = vt_boottime_ns();
	vt_log(VT_NOTICE, NULL, "%s has ended its VMs and %s", node->name,
	       msg->u.ending.able ? "resets itself" : "says that it can't reset itself");
}

static uint64_t id_of(const struct vt_kv *request)
{
	const char *text = vt_kv_get(request, "id");
	if (!text || strspn(text, "0123456789") != strlen(text) || strlen(text) > 20)
		return 0;
	return strtoull(text, NULL, 10);
}

static const char *const state_name[] = {
    [CORE_FENCE_WAITING] = "waiting",
    [CORE_FENCE_ORDER] = "waiting",
    [CORE_FENCE_DONE] = "done",
    [CORE_FENCE_REFUSED] = "refused",
};

static void answer(struct master *m, const char *name, const struct core_fence_facts *f,
		   const struct core_fence_verdict *v, struct vt_kv *reply)
{
	char text[768];
	master_fence_describe_verdict(m, name, f, v, text, sizeof text);
	vt_kv_add(reply, "rc", "0");
	vt_kv_add(reply, "state", "%s", state_name[v->state]);
	vt_kv_add(reply, "text", "%s", text);
	vt_kv_add(reply, "left_ms", "%llu", (unsigned long long)(v->left_ns / VT_NS_PER_MS));
	vt_kv_add(reply, "need_ms", "%u", f->wait_ms);
	if (v->why == CORE_WHY_STAYS_AWAY)
		vt_kv_add(reply, "stays-away", "1");
}

static void on_fence(struct master *m, const struct vt_kv *request, struct vt_kv *reply)
{
	const char *name = vt_kv_get(request, "node"), *action = vt_kv_get(request, "action");
	uint64_t id = id_of(request), now = vt_boottime_ns();
	bool off = action && strcmp(action, "off") == 0;
	bool power = action && strcmp(action, "power") == 0;
	struct core_fence_facts f;
	if (!name || id == 0 || !(off || power || (action && strcmp(action, "reboot") == 0))) {
		refuse(reply, -EINVAL,
		       "a request to fence needs a node, an action (off or reboot) and an id; is "
		       "fence_vmtwin of another version than vmtwind?");
		return;
	}
	const struct vt_node *node = vt_nodes_by_name(&m->nodes, name);
	gather(m, node, &f);
	struct master_fence_request *r = NULL;
	if (node)
		r = find_or_begin(m, id, node, now);
	if (node && !r) {
		refuse(reply, -EBUSY, "too many fencings are asked for at once");
		return;
	}
	if (r) {
		r->asked_ns = now;
		f.begun_ns = r->begun_ns;
		f.away = r->away || seen_of(m, node)->s.left_ns >= r->begun_ns;
		/* A failed or expired order was forgotten just now. */
		f.order = seen_of(m, node)->order;
		f.ended_ns = seen_of(m, node)->ended_ns;
		if (f.order == CORE_ORDER_OBEYED && f.ended_ns && f.ended_ns < r->begun_ns)
			f.order = CORE_ORDER_NONE; /* the node obeyed another request */
	}
	struct core_fence_verdict by_lease = core_fence_verdict(&f, now);
	struct core_fence_verdict v = power ? core_power_verdict(&f, now) : by_lease;
	if (v.state == CORE_FENCE_ORDER)
		send_order(m, node, id, off);
	answer(m, name, &f, &v, reply);
	if (node)
		master_missing_set_wait(m, node, by_lease.left_ns);
	if (r && (v.state == CORE_FENCE_DONE || v.state == CORE_FENCE_REFUSED) && !r->logged) {
		const char *outcome = "is refused";
		if (v.state == CORE_FENCE_DONE)
			outcome = power ? "goes on" : "is confirmed";
		vt_log(VT_WARN, NULL, "fencing of %s %s: %s", name, outcome,
		       vt_kv_get(reply, "text"));
		r->logged = true;
	}
}

static void on_status(struct master *m, const struct vt_kv *request, struct vt_kv *reply)
{
	const char *name = vt_kv_get(request, "node");
	const struct vt_node *node = name ? vt_nodes_by_name(&m->nodes, name) : NULL;
	struct core_fence_facts f;
	char text[768];
	if (!node) {
		refuse(reply, -ENOENT, "the cluster has no such node");
		return;
	}
	gather(m, node, &f);
	f.away = true; /* nothing is ordered by a question */
	const struct master_seen *seen = seen_of(m, node);
	f.order = core_seen_stays_ended(&seen->s, seen->order, seen->ended_ns) ? CORE_ORDER_OBEYED
									       : CORE_ORDER_NONE;
	struct core_fence_verdict v = core_fence_verdict(&f, vt_boottime_ns());
	master_fence_describe_verdict(m, name, &f, &v, text, sizeof text);
	vt_kv_add(reply, "rc", "0");
	if (f.member || f.is_self) {
		vt_kv_add(reply, "state", "on");
		vt_kv_add(reply, "text", "%s is a member of the cluster", name);
		return;
	}
	vt_kv_add(reply, "state", "%s", v.state == CORE_FENCE_DONE ? "off" : "unknown");
	vt_kv_add(reply, "text", "%s", text);
}

static void on_ready(struct master *m, struct vt_kv *reply)
{
	struct core_fence_facts f;
	char text[768], names[VT_KV_MAX / 4] = "";
	gather(m, NULL, &f);
	struct core_fence_verdict v = {.why = core_fence_setup(&f)};
	if (v.why == CORE_WHYS && m->witness.problem[0]) {
		refuse(reply, -EINVAL, m->witness.problem);
	} else if (v.why != CORE_WHYS) {
		master_fence_describe_verdict(m, "", &f, &v, text, sizeof text);
		refuse(reply, -EPERM, text);
	} else {
		vt_kv_add(reply, "rc", "0");
	}
	for (unsigned i = 0, at = 0; i < m->nodes.count && at < sizeof names; i++)
		at += (unsigned)snprintf(names + at, sizeof names - at, "%s%s", i ? " " : "",
					 m->nodes.node[i].name);
	vt_kv_add(reply, "nodes", "%s", names);
	vt_kv_add(reply, "self", "%s", m->self_name);
	vt_kv_add(reply, "need_ms", "%u", f.wait_ms);
}

bool master_fencing_request(struct master *m, const char *cmd, const struct vt_kv *request,
			    struct vt_kv *reply)
{
	if (strcmp(cmd, "fence") != 0 && strcmp(cmd, "fence-status") != 0 &&
	    strcmp(cmd, "fence-ready") != 0)
		return false;
	vt_kv_init(reply);
	if (m->ready && !master_refresh_quorum(m))
		refuse(reply, -EAGAIN, "corosync is gone");
	else if (!m->ready) {
		char text[640];
		snprintf(text, sizeof text, "vmtwind is not in the cluster yet: %s", m->waiting);
		refuse(reply, -EAGAIN, text);
	} else if (strcmp(cmd, "fence") == 0) {
		on_fence(m, request, reply);
	} else if (strcmp(cmd, "fence-status") == 0) {
		on_status(m, request, reply);
	} else {
		on_ready(m, reply);
	}
	return true;
}
