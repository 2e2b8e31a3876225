// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/system/totem.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

#include <corosync/cmap.h>
#include <corosync/votequorum.h>

static uint32_t number(cmap_handle_t map, const char *key, uint32_t otherwise)
{
	uint32_t value;
	if (cmap_get_uint32(map, key, &value) != CS_OK)
		return otherwise;
	return value;
}

static bool is_set(cmap_handle_t map, const char *key)
{
	uint8_t small;
	if (cmap_get_uint8(map, key, &small) == CS_OK)
		return small != 0;
	return number(map, key, 0) != 0;
}

static bool ask_votes(struct votequorum_info *info)
{
	votequorum_handle_t handle;
	votequorum_callbacks_t none = {};
	if (votequorum_initialize(&handle, &none) != CS_OK)
		return false;
	/* This special node id means the local node. */
	bool got_info = votequorum_getinfo(handle, VOTEQUORUM_QDEVICE_NODEID, info) == CS_OK;
	votequorum_finalize(handle);
	return got_info;
}

/* Returns true if one host has quorum by itself, through two_node or its number of votes. */
static bool quorate_alone(const struct votequorum_info *info)
{
	return (info->flags & VOTEQUORUM_INFO_TWONODE) || info->node_votes >= info->quorum;
}

static bool has_device(cmap_handle_t map)
{
	char *model = NULL;
	bool there = cmap_get_string(map, "quorum.device.model", &model) == CS_OK;
	free(model);
	return there;
}

void vt_totem_device(struct vt_kv *facts)
{
	const unsigned votes = VOTEQUORUM_INFO_QDEVICE_ALIVE | VOTEQUORUM_INFO_QDEVICE_CAST_VOTE;
	struct votequorum_info info;
	cmap_handle_t map;
	char *host = NULL;
	vt_kv_init(facts);
	if (cmap_initialize(&map) != CS_OK)
		return;
	if (cmap_get_string(map, "quorum.device.net.host", &host) == CS_OK && ask_votes(&info)) {
		vt_kv_add(facts, "device", "%s", host);
		vt_kv_add(facts, "device-votes", "%s",
			  (info.flags & votes) == votes ? "yes" : "no");
	}
	free(host);
	cmap_finalize(map);
}

int vt_totem_load(struct vt_cluster_timing *t, struct vt_fail *fail)
{
	struct votequorum_info info;
	cmap_handle_t map;
	if (!ask_votes(&info))
		return vt_fail(fail, -EAGAIN,
			       "corosync's votequorum does not answer: set 'provider: "
			       "corosync_votequorum' in the quorum section of corosync.conf");
	cs_error_t rc = cmap_initialize(&map);
	if (rc != CS_OK)
		return vt_fail(fail, -EAGAIN, "corosync does not answer: %s", cs_strerror(rc));
	t->token_ms = number(map, "runtime.config.totem.token", VT_TOKEN_DEFAULT_MS);
	t->consensus_ms =
	    number(map, "runtime.config.totem.consensus", t->token_ms + t->token_ms / 5);
	t->two_node = is_set(map, "quorum.two_node") || quorate_alone(&info);
	t->device = has_device(map);
	t->device_timeout_ms = number(map, "quorum.device.timeout", VT_DEVICE_TIMEOUT_DEFAULT_MS);
	t->device_sync_ms = number(map, "quorum.device.sync_timeout", VT_DEVICE_SYNC_DEFAULT_MS);
	cmap_finalize(map);
	return 0;
}

uint32_t vt_totem_own_id(void)
{
	cmap_handle_t map;
	if (cmap_initialize(&map) != CS_OK)
		return 0;
	uint32_t id = number(map, "runtime.votequorum.this_node_id", 0);
	cmap_finalize(map);
	return id;
}

/* The width of a counter differs between releases of corosync. Returns false if there is none. */
static bool read_counter(cmap_handle_t stats, uint32_t node, unsigned ring, const char *name,
			 uint64_t *out)
{
	char key[CMAP_KEYNAME_MAXLEN];
	union {
		uint8_t u8;
		uint32_t u32;
		uint64_t u64;
	} value = {.u64 = 0};
	size_t size = sizeof value;
	cmap_value_types_t type;
	snprintf(key, sizeof key, "stats.knet.node%u.link%u.%s", node, ring, name);
	if (cmap_get(stats, key, &value, &size, &type) != CS_OK)
		return false;
	if (type == CMAP_VALUETYPE_UINT8)
		*out = value.u8;
	else
		*out = type == CMAP_VALUETYPE_UINT32 ? value.u32 : value.u64;
	return true;
}

void vt_totem_rings(uint32_t node, struct vt_ring_sample *samples, unsigned count)
{
	cmap_handle_t stats;
	bool opened = cmap_initialize_map(&stats, CMAP_MAP_STATS) == CS_OK;
	for (unsigned ring = 0; ring < count; ring++) {
		struct vt_ring_sample *sample = &samples[ring];
		uint64_t connected = 0, outages = 0;
		*sample = (struct vt_ring_sample){.exists = false};
		sample->exists =
		    opened && read_counter(stats, node, ring, "connected", &connected) &&
		    read_counter(stats, node, ring, "down_count", &outages) &&
		    read_counter(stats, node, ring, "tx_ping_packets", &sample->pings) &&
		    read_counter(stats, node, ring, "rx_pong_packets", &sample->pongs);
		sample->connected = sample->exists && connected;
		sample->outages = (uint32_t)outages;
	}
	if (opened)
		cmap_finalize(stats);
}
