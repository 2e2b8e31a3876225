// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/master/networks.h"

#include <glob.h>
#include <stdio.h>
#include <string.h>

#include "base/conf/conffile.h"
#include "base/report/run_file.h"
#include "base/text/advice.h"
#include "base/text/shell.h"
#include "protocol/system/totem.h"

#define SAMPLE_MS 3000
#define NET_DIR "/sys/class/net/"

struct findings {
	struct vt_kv kv;
	char text[400];
	bool reached;
};

static void add_fault(struct findings *found, const char *fault)
{
	size_t len = strlen(found->text);
	if (len + sizeof ", and ..." < sizeof found->text)
		vt_message(found->text + len, sizeof found->text - len, "%s%s", len ? ", and " : "",
			   fault);
}

static void sample_node(const struct vt_node *node, struct vt_ring rings[VW_RINGS], int64_t now_s,
			struct findings *found)
{
	struct vt_ring_sample samples[VW_RINGS] = {{.exists = false}};
	unsigned avoid = 0;
	vt_totem_rings(node->id, samples, node->rings);
	found->reached |= vt_rings_follow(rings, samples, VW_RINGS, now_s);
	for (unsigned ring = 0; ring < VW_RINGS; ring++) {
		if (rings[ring].state == VT_RING_WELL)
			continue;
		avoid |= 1u << ring;
		add_fault(found, VT_WORD("ring %u to %.64s (%.64s) %s", ring,
					 node->name[0] ? node->name : "the other host",
					 node->addr[ring], vt_ring_words(rings[ring].state)));
	}
	if (avoid)
		vt_kv_add(&found->kv, VT_WORD("avoid.%u", node->id), "%u", avoid);
}

static void sample_bonds(struct findings *found)
{
	glob_t members = {.gl_pathc = 0};
	glob(NET_DIR "*/bonding_slave/mii_status", 0, NULL, &members);
	for (size_t i = 0; i < members.gl_pathc; i++) {
		char status[32];
		const char *name = members.gl_pathv[i] + strlen(NET_DIR);
		if (vt_conf_read(members.gl_pathv[i], status, sizeof status, NULL) == 0 &&
		    strncmp(status, "down", 4) == 0)
			add_fault(found, VT_WORD("%.*s, a member of a bond, has no link",
						 (int)strcspn(name, "/"), name));
	}
	globfree(&members);
}

void ma_networks_sample(const struct vt_nodes *nodes)
{
	static struct {
		uint32_t id;
		struct vt_ring rings[VW_RINGS];
	} past[VT_NODES_MAX];
	static uint64_t due_ns;
	static uint32_t self;
	uint64_t now_ns = vt_boottime_ns();
	if (now_ns < due_ns)
		return;
	due_ns = vt_boottime_in_ms(SAMPLE_MS);
	struct findings found = {.text = ""};
	struct vt_kv noted;
	if (!self)
		self = vt_totem_own_id();
	vt_kv_init(&found.kv);
	for (unsigned i = 0; self && i < nodes->count; i++) {
		if (past[i].id != nodes->node[i].id)
			memset(&past[i], 0, sizeof past[i]);
		past[i].id = nodes->node[i].id;
		if (past[i].id != self)
			sample_node(&nodes->node[i], past[i].rings,
				    (int64_t)(now_ns / (1000 * VT_NS_PER_MS)), &found);
	}
	sample_bonds(&found);
	if (found.reached)
		vt_kv_add(&found.kv, "network", "%s", found.text);
	vt_run_file_load(&noted, MA_NETWORKS_FILE);
	if (found.kv.len != noted.len || memcmp(found.kv.bytes, noted.bytes, noted.len) != 0)
		vt_run_file_save(&found.kv, MA_NETWORKS_FILE);
}
