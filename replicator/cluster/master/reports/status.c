// SPDX-License-Identifier: GPL-2.0-or-later
/* Builds the reply to `status`: the master's state, then each unit as both hosts see it. */
#include "cluster/master/membership/networks.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/files/dir.h"
#include "base/report/states.h"
#include "base/version.h"
#include "cluster/master/membership/cluster.h"
#include "cluster/master/control.h"
#include "cluster/master/master.h"
#include "cluster/master/fencing/missing.h"
#include "cluster/master/membership/nodes.h"
#include "cluster/master/units/ready.h"
#include "cluster/master/reports/status.h"
#include "cluster/master/units/unit.h"
#include "cluster/master/membership/versions.h"
#include "cluster/master/fencing/witness.h"

/* A master sends every second; after this much silence its status is not shown. */
#define MASTER_PEER_SILENCE_MS 5000

#define KEY_MAX 31	    /* bytes of a key, see base/data/kv.h */
#define MASTER_RESERVE 2048 /* bytes for the keys before the first unit */
#define NEXT_RESERVE 64	    /* bytes kept for the keys after the last unit */

/* Makes entries for the units that are configured but were never started here. */
void master_units_add_configured(struct master *m)
{
	char **names;
	uint64_t edition = master_unit_files_edition(&m->files, m->unit_dir);
	if (edition == m->listed_edition)
		return;
	int count = vt_unit_files(m->unit_dir, &names);
	if (count < 0)
		return;
	m->listed_edition = edition;
	for (int i = 0; i < count; i++)
		if (vt_unit_name_ok(names[i]))
			master_unit_get(m, names[i]);
	vt_unit_files_free(names, count);
}

static const char *worker_word(const struct master_unit *unit)
{
	static const char *const words[] = {
	    [MASTER_DOWN] = "none",	      [MASTER_STARTING] = "starting",
	    [MASTER_SEEKING] = "unreachable", [MASTER_CONNECTED] = "silent",
	    [MASTER_GREETED] = "waiting",     [MASTER_ATTACHED] = "attached",
	    [MASTER_DYING] = "ending",
	};
	return words[unit->state];
}

/* Adds "unitN.[peer.]KEY"; keys that don't fit a key's length are left out. */
static void add(struct vt_kv *kv, unsigned n, const char *sub, const char *key, const char *value)
{
	char full[64];
	int len = snprintf(full, sizeof full, "unit%u.%s%s", n, sub, key);
	if (len > 0 && len <= KEY_MAX)
		vt_kv_add(kv, full, "%s", value);
}

static void add_all(struct vt_kv *kv, unsigned n, const char *sub, const struct vt_kv *from)
{
	const char *key, *value;
	for (size_t pos = 0; vt_kv_next(from, &pos, &key, &value);)
		add(kv, n, sub, key, value);
}

/*
 * Adds the status that the other host has sent, as long as its master is heard. The last status of
 * a silent master may no longer be true.
 */
static void add_peer_words(struct vt_kv *kv, unsigned n, const struct master_unit *unit,
			   const struct vt_node *node)
{
	const struct master *m = unit->m;
	uint64_t heard_ns = node ? m->heard_ns[node - m->nodes.node] : 0, now = vt_boottime_ns();
	char text[160];
	if (unit->has_peer_status &&
	    (!m->quorate || now - heard_ns < MASTER_PEER_SILENCE_MS * VT_NS_PER_MS)) {
		add_all(kv, n, "peer.", &unit->peer_status);
		return;
	}
	add(kv, n, "peer.", "state", vt_mirror_names[VT_MIRROR_UNKNOWN]);
	if (!unit->has_peer_status)
		return;
	snprintf(text, sizeof text, "silent for %llu s: %s",
		 (unsigned long long)((now - heard_ns) / 1000000000u),
		 node && master_is_member(m, node->id)
		     ? "it has lost its power or its network; or else see there: systemctl status "
		       "vmtwind"
		     : "it is off or cut off, or the cluster does not run there");
	add(kv, n, "peer.", "text", text);
}

static void add_peer(struct vt_kv *kv, unsigned n, const struct master_unit *unit, const char *peer)
{
	const struct master *m = unit->m;
	const struct vt_node *node = vt_nodes_by_name(&m->nodes, peer);
	const struct vt_fence_node *fence = vt_fence_find(&m->watcher.snap, peer);
	bool member = m->ready && node && master_is_member(m, node->id);
	uint64_t heard_ns = node ? m->heard_ns[node - m->nodes.node] : 0;
	char number[24];
	add(kv, n, "peer.", "host", peer);
	add(kv, n, "peer.", "member", member ? "yes" : "no");
	if (!member && heard_ns) {
		snprintf(number, sizeof number, "%llu",
			 (unsigned long long)((vt_boottime_ns() - heard_ns) / 1000000000u));
		add(kv, n, "peer.", "silent_s", number);
	}
	if (m->watcher.snap.known)
		add(kv, n, "peer.", "fencing", fence && fence->pending ? "pending" : "none");
	if (fence && fence->record) {
		snprintf(number, sizeof number, "%llx", (unsigned long long)fence->record);
		add(kv, n, "peer.", "fenced", number);
	}
	if (node && !member) {
		struct vt_kv missing;
		vt_kv_init(&missing);
		master_missing_put(m, node, &missing);
		add_all(kv, n, "peer.", &missing);
	}
	add_peer_words(kv, n, unit, node);
}

/* A unit that fits into no reply would not be shown at all. Prefixes take less than half. */
static void add_hardware(struct vt_kv *kv, unsigned n, const struct master_unit *unit)
{
	struct vt_kv hardware;
	if (kv->len + MASTER_RESERVE >= VT_KV_MAX)
		return;
	vt_kv_init(&hardware);
	master_ready_put_hardware(unit, (VT_KV_MAX - MASTER_RESERVE - kv->len) / 2, &hardware);
	add_all(kv, n, "", &hardware);
}

static void add_unit(struct vt_kv *kv, unsigned n, struct master_unit *unit)
{
	const struct master *m = unit->m;
	struct vt_kv own;
	char number[32];
	add(kv, n, "", "name", unit->name);
	add(kv, n, "", "host", m->self_name);
	add(kv, n, "", "worker", worker_word(unit));
	if (unit->pid > 0) {
		snprintf(number, sizeof number, "%d", (int)unit->pid);
		add(kv, n, "", "pid", number);
	}
	if (unit->rsc[0])
		add(kv, n, "", "rsc", unit->rsc);
	if (unit->problem[0])
		add(kv, n, "", "trouble", unit->problem);
	if (unit->has_status && unit->silent) { /* of equal keys the first counts */
		add(kv, n, "", "colour", vt_colour_names[VT_RED]);
		add(kv, n, "", "text", unit->problem);
	}
	vt_kv_init(&own);
	master_disk_put(unit, &own);
	master_ready_put(unit, &own);
	master_ready_put_snapshots(unit, &own, VT_KV_MAX);
	add_all(kv, n, "", &own);
	if (unit->has_status) {
		snprintf(number, sizeof number, "%d", unit->status.score);
		add(kv, n, "", "score", number);
		add_all(kv, n, "", &unit->status.kv);
	} else {
		add(kv, n, "", "state",
		    vt_mirror_names[unit->state == MASTER_DOWN ? VT_MIRROR_STOP : VT_MIRROR_WAIT]);
		add(kv, n, "", "colour", vt_colour_names[VT_RED]);
	}
	if (unit->has_conf) {
		add(kv, n, "", "directory", unit->conf.directory);
		add(kv, n, "", "domain", unit->conf.domain);
		bool first = strcmp(unit->conf.hosts[0], m->self_name) == 0;
		add_peer(kv, n, unit, unit->conf.hosts[first ? 1 : 0]);
	}
	add_hardware(kv, n, unit);
}

static void add_master(const struct master *m, struct vt_kv *reply)
{
	vt_kv_add(reply, "rc", "0");
	vt_kv_add(reply, "version", "%s", VT_VERSION);
	vt_kv_add(reply, "cluster", "%s", m->ready ? "joined" : "waiting");
	if (!m->ready)
		vt_kv_add(reply, "cluster-text", "%s", m->waiting);
	vt_kv_add(reply, "node", "%s", m->self_name);
	vt_kv_add(reply, "quorate", "%s", m->quorate ? "yes" : "no");
	vt_kv_add(reply, "masters", "%u", m->group_size);
	vt_kv_add(reply, "delay-host-ms", "%u", vt_delays_worst_ms(&m->host_delays));
	vt_kv_add(reply, "delay-ring-ms", "%u", vt_delays_worst_ms(&m->ring_delays));
	vt_kv_add(reply, "nodes-lost", "%u", m->losses);
	if (m->ring_delays.since_ns)
		vt_kv_add(reply, "delay-within-s", "%llu",
			  (unsigned long long)((vt_boottime_ns() - m->ring_delays.since_ns) /
					       1000000000u));
	master_witness_status(m, reply);
	master_networks_put(m, reply);
	master_versions_put(m, reply);
	vt_unprotected_put(&m->unprotected, reply);
	vt_kv_add(reply, "fencing", "%s", m->watcher.snap.known ? "known" : "unknown");
}

static void append(struct vt_kv *reply, const struct vt_kv *one)
{
	const char *key, *value;
	for (size_t pos = 0; vt_kv_next(one, &pos, &key, &value);)
		vt_kv_add(reply, key, "%s", value);
}

/*
 * Units are numbered from 0 in the order of their names. `units` is how many this reply holds; if
 * not all fit, `next` is the number to give as `from` in the next request.
 */
void master_status_reply(struct master *m, const struct vt_kv *request, struct vt_kv *reply)
{
	const char *only = vt_kv_get(request, "unit");
	long from = vt_kv_long(request, "from", 0);
	unsigned n = 0, held = 0;
	struct vt_kv device;
	master_running_follow(m);
	vt_kv_init(reply);
	add_master(m, reply);
	master_device_facts(&device);
	append(reply, &device);
	master_units_add_configured(m);
	for (struct master_unit *unit = m->units; unit; unit = unit->next) {
		struct vt_kv one;
		if (only && strcmp(only, unit->name) != 0)
			continue;
		if (unit->state == MASTER_DOWN)
			master_unit_load_conf(
			    unit); /* Loading records what is wrong with the file, if anything. */
		if (unit->state == MASTER_DOWN && unit->conf_error == -ENOENT)
			continue; /* the unit was only named in a request */
		if ((long)n++ < from)
			continue;
		if (only && vt_kv_long(request, "fresh", 0) == 1)
			master_ready_ask(unit);
		vt_kv_init(&one);
		add_unit(&one, n - 1, unit);
		if (reply->len + one.len + NEXT_RESERVE > VT_KV_MAX) {
			vt_kv_add(reply, "next", "%u", n - 1);
			break;
		}
		append(reply, &one);
		held++;
	}
	vt_kv_add(reply, "units", "%u", held);
	if (only && held == 0) {
		vt_kv_init(reply);
		vt_kv_add(reply, "rc", "%d", -ENOENT);
		vt_kv_add(reply, "text",
			  "unit %.63s is not configured on this host: there is no %s/%.63s.conf",
			  only, m->unit_dir, only);
	}
}
