// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Samples corosync's rings and the host's network cards, and writes their faults to the file that
 * networks.h describes. This runs in the helper of nodes_helper.c.
 */
#include "cluster/master/membership/networks.h"

#include <net/if.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/files/read_file.h"
#include "base/marks/run_file.h"
#include "base/text/advice.h"
#include "base/text/shell.h"
#include "cluster/master/master.h"
#include "protocol/system/totem.h"

#define SAMPLE_MS 3000
#define CARDS_MAX 64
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

static void sample_node(const struct vt_node *node, struct vt_ring rings[WMSG_RINGS], int64_t now_s,
			struct findings *found)
{
	struct vt_ring_sample samples[WMSG_RINGS] = {{.exists = false}};
	unsigned avoid = 0;
	vt_totem_rings(node->id, samples, node->rings);
	found->reached |= vt_rings_follow(rings, samples, WMSG_RINGS, now_s);
	for (unsigned ring = 0; ring < WMSG_RINGS; ring++) {
		if (rings[ring].state == VT_RING_HEALTHY)
			continue;
		avoid |= 1u << ring;
		add_fault(found, VT_WORD("ring %u to %.64s (%.64s) %s", ring,
					 node->name[0] ? node->name : "the other host",
					 node->addr[ring], vt_ring_words(rings[ring].state)));
	}
	if (avoid)
		vt_kv_add(&found->kv, VT_WORD("avoid.%u", node->id), "%u", avoid);
}

/* Returns -1 if the file cannot be read, as with the carrier of a card that is switched off. */
static long number_of(const char *card, const char *file)
{
	char text[32];
	if (vt_read_file(VT_WORD(NET_DIR "%s/%s", card, file), text, sizeof text, NULL) != 0)
		return -1;
	return strtol(text, NULL, 10);
}

/* Returns the card's history, or NULL if there are too many cards. */
static struct vt_ring *past_of(const char *card)
{
	static struct {
		char name[IF_NAMESIZE];
		struct vt_ring cable;
	} past[CARDS_MAX];
	for (unsigned i = 0; i < CARDS_MAX; i++) {
		if (!past[i].name[0])
			snprintf(past[i].name, sizeof past[i].name, "%s", card);
		if (strcmp(past[i].name, card) == 0)
			return &past[i].cable;
	}
	return NULL;
}

static bool has_file(const char *card, const char *file)
{
	return access(VT_WORD(NET_DIR "%s/%s", card, file), F_OK) == 0;
}

/* A bridge may have a port that is unplugged on purpose. Readiness sees if it has no other. */
static void sample_card(const char *card, int64_t now_s, struct findings *found)
{
	bool in_bond = has_file(card, "bonding_slave");
	bool in_bridge = has_file(card, "brport") && has_file(card, "device");
	struct vt_ring *cable = in_bond || in_bridge ? past_of(card) : NULL;
	if (!cable)
		return;
	const struct vt_ring_sample sample = {.exists = true,
					      .connected = number_of(card, "carrier") == 1,
					      .outages =
						  (uint32_t)number_of(card, "carrier_down_count")};
	vt_cable_follow(cable, &sample, now_s);
	if (in_bond && cable->state != VT_RING_HEALTHY)
		add_fault(found,
			  VT_WORD("%s, a member of a bond, %s", card, vt_ring_words(cable->state)));
	else if (cable->flaps)
		add_fault(found, VT_WORD("%s, an uplink of a bridge, %s", card,
					 vt_ring_words(VT_RING_FLAPS)));
}

void master_networks_sample(const struct vt_nodes *nodes)
{
	static struct {
		uint32_t id;
		struct vt_ring rings[WMSG_RINGS];
	} past[VT_NODES_MAX];
	static uint64_t due_ns;
	static uint32_t self;
	uint64_t now_ns = vt_boottime_ns();
	if (now_ns < due_ns)
		return;
	due_ns = vt_boottime_in_ms(SAMPLE_MS);
	int64_t now_s = (int64_t)(now_ns / (1000 * VT_NS_PER_MS));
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
			sample_node(&nodes->node[i], past[i].rings, now_s, &found);
	}
	VT_DIR_EACH (card, NET_DIR)
		if (strncmp(card.name, "vnet", 4) != 0) /* skip the many cards of guests */
			sample_card(card.name, now_s, &found);
	if (found.reached)
		vt_kv_add(&found.kv, "network", "%s", found.text);
	vt_run_file_load(&noted, MASTER_NETWORKS_FILE);
	if (found.kv.len != noted.len || memcmp(found.kv.bytes, noted.bytes, noted.len) != 0)
		vt_run_file_save(&found.kv, MASTER_NETWORKS_FILE);
}
