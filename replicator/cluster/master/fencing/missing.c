// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Follows the fencing of a host that has left. This is only displayed; no decision depends on it.
 */
#include "cluster/master/master.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/logs/unit_log.h"
#include "base/unit_paths.h"
#include "cluster/master/membership/cluster.h"
#include "cluster/master/fencing/missing.h"
#include "cluster/master/membership/nodes.h"
#include "cluster/master/fencing/survivor.h"
#include "cluster/master/units/unit.h"

void master_log_to_units(struct master *m, const char *node, const char *fmt, ...)
{
	char text[1024];
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	vt_log(VT_WARN, NULL, "%s", text);
	for (const struct master_unit *unit = m->units; unit && !m->disks.stall;
	     unit = unit->next) {
		if (!unit->has_conf || vt_unitconf_slot(&unit->conf, node) < 0)
			continue;
		vt_unit_log_add_unless_repeated(VT_UNIT_LOG(unit->name), text);
	}
}

void master_units_load_unstarted(struct master *m)
{
	master_units_add_configured(m);
	for (struct master_unit *unit = m->units; m->ready && unit; unit = unit->next) {
		if (unit->state == MASTER_DOWN)
			master_unit_load_conf(unit);
		if (unit->has_conf && vt_unitconf_slot(&unit->conf, m->self_name) >= 0)
			master_nodes_peer(m, vt_unitconf_peer(&unit->conf, m->self_name));
	}
}

void master_missing_follow(struct master *m)
{
	for (unsigned i = 0; m->ready && i < m->nodes.count; i++) {
		const struct vt_node *node = &m->nodes.node[i];
		const struct vt_fence_node *fence = vt_fence_find(&m->watcher.snap, node->name);
		struct master_missing *missing = &m->missing[i];
		uint64_t record = fence ? fence->record : missing->record;
		bool member = master_is_member(m, node->id);
		if (member || record != missing->record)
			*missing = (struct master_missing){.record = record, .fenced = !member};
		if (member || missing->fenced || missing->begun || !fence || !fence->pending)
			continue;
		missing->begun = true;
		master_log_to_units(m, node->name, "%s is being fenced", node->name);
	}
}

/* Pacemaker tries ten times, and an attempt may end after a person has confirmed the fencing. */
void master_missing_failed(struct master *m, const char *name)
{
	const struct vt_node *node = vt_nodes_by_name(&m->nodes, name);
	struct master_missing *missing = node ? &m->missing[node - m->nodes.node] : NULL;
	if (!missing || master_is_member(m, node->id) || missing->failed || missing->fenced)
		return;
	missing->begun = missing->failed = true;
	master_log_to_units(m, name,
			    "the fencing of %s has failed. Make sure that it is off, then run "
			    "`vmtwin lost %s` on %s",
			    name, name, m->self_name);
}

static int left_s(const struct master_missing *missing)
{
	return (vt_ms_until(missing->due_ns) + 999) / 1000;
}

void master_missing_set_wait(struct master *m, const struct vt_node *node, uint64_t left_ns)
{
	struct master_missing *missing = &m->missing[node - m->nodes.node];
	bool first = missing->due_ns == 0;
	missing->due_ns = left_ns ? vt_boottime_ns() + left_ns : 0;
	if (first && left_ns && !master_is_member(m, node->id))
		master_log_to_units(m, node->name,
				    "the fencing of %s ends in %d s, when its leases have run out",
				    node->name, left_s(missing));
}

void master_missing_put(const struct master *m, const struct vt_node *node, struct vt_kv *kv)
{
	const struct master_missing *missing = &m->missing[node - m->nodes.node];
	long awaited_s = master_survivor_left_s(m);
	struct vt_kv facts;
	master_device_facts(&facts);
	if (!m->quorate && vt_kv_get(&facts, "device"))
		vt_kv_add(kv, "no-vote", "%s", vt_kv_get(&facts, "device"));
	if (missing->failed)
		vt_kv_add(kv, "fence-failed", "1");
	if (left_s(missing) > 0)
		vt_kv_add(kv, "fence-left_s", "%d", left_s(missing));
	if (awaited_s >= 0)
		vt_kv_add(kv, "awaited_s", "%ld", awaited_s);
}

void master_node_reply(struct master *m, const struct vt_kv *request, struct vt_kv *reply)
{
	const char *name = vt_kv_get(request, "node");
	master_units_load_unstarted(m);
	const struct vt_node *node = m->ready && name ? vt_nodes_by_name(&m->nodes, name) : NULL;
	vt_kv_init(reply);
	if (!node) {
		vt_kv_add(reply, "rc", "%d", m->ready ? -ENOENT : -EAGAIN);
		return;
	}
	vt_kv_add(reply, "rc", "0");
	vt_kv_add(reply, "self", "%s", m->self_name);
	vt_kv_add(reply, "member", "%d", master_is_member(m, node->id));
	vt_kv_add(reply, "quorate", "%d", m->quorate);
	vt_kv_add(reply, "device", "%d", m->timing.device);
	vt_kv_add(reply, "missing", "%u", m->nodes.count - m->member_nodes);
	for (unsigned ring = 0; ring < node->rings; ring++)
		if (node->ip[ring][0])
			vt_kv_add(reply, "address", "%s", node->ip[ring]);
}
