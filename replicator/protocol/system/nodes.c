// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/system/nodes.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <corosync/cmap.h>

#define POSITIONS_MAX 256 /* nodelist.node.N: N may have gaps after nodes were removed */

/* Copies a string key to out; empty if it is absent or too long. */
static void get_string(cmap_handle_t map, const char *key, char *out, size_t cap)
{
	char *value = NULL;
	out[0] = '\0';
	if (cmap_get_string(map, key, &value) != CS_OK)
		return;
	if (strlen(value) < cap)
		memcpy(out, value, strlen(value) + 1);
	free(value);
}

static void get_rings(cmap_handle_t map, unsigned position, struct vt_node *node)
{
	for (unsigned ring = 0; ring < WMSG_RINGS; ring++) {
		char key[CMAP_KEYNAME_MAXLEN + 1];
		snprintf(key, sizeof key, "nodelist.node.%u.ring%u_addr", position, ring);
		get_string(map, key, node->addr[ring], sizeof node->addr[ring]);
		if (node->addr[ring][0])
			node->rings = ring + 1;
	}
}

/* True if there is a node at this position of the list. */
static bool get_node(cmap_handle_t map, unsigned position, struct vt_node *node)
{
	char key[CMAP_KEYNAME_MAXLEN + 1], name[sizeof node->name];
	memset(node, 0, sizeof *node);
	snprintf(key, sizeof key, "nodelist.node.%u.nodeid", position);
	if (cmap_get_uint32(map, key, &node->id) != CS_OK)
		node->id = 0;
	snprintf(key, sizeof key, "nodelist.node.%u.name", position);
	get_string(map, key, name, sizeof name);
	get_rings(map, position, node);
	snprintf(node->name, sizeof node->name, "%s", vt_node_name_of(name, node->addr[0]));
	return node->id != 0 || name[0] || node->rings > 0;
}

/*
 * Marks the positions that have a node, so that corosync, which runs with real-time priority, is
 * not asked for keys that it does not have.
 */
static void find_positions(cmap_handle_t map, bool there[POSITIONS_MAX])
{
	cmap_iter_handle_t iter;
	char key[CMAP_KEYNAME_MAXLEN + 1];
	if (cmap_iter_init(map, "nodelist.node.", &iter) != CS_OK)
		return;
	while (cmap_iter_next(map, iter, key, NULL, NULL) == CS_OK) {
		unsigned position;
		if (sscanf(key, "nodelist.node.%u.", &position) == 1 && position < POSITIONS_MAX)
			there[position] = true;
	}
	cmap_iter_finalize(map, iter);
}

static int load(cmap_handle_t map, struct vt_nodes *nodes, struct vt_fail *fail)
{
	bool there[POSITIONS_MAX] = {false};
	find_positions(map, there);
	nodes->count = 0;
	for (unsigned position = 0; position < POSITIONS_MAX; position++) {
		struct vt_node node;
		if (!there[position] || !get_node(map, position, &node))
			continue;
		if (node.id == 0)
			return vt_fail(fail, -EINVAL,
				       "node %u of corosync.conf's nodelist lacks nodeid: add it "
				       "on all hosts, then corosync-cfgtool -R",
				       position);
		if (nodes->count == VT_NODES_MAX)
			return vt_fail(fail, -E2BIG, "the cluster has more than %d nodes",
				       VT_NODES_MAX);
		nodes->node[nodes->count++] = node;
	}
	if (nodes->count == 0)
		return vt_fail(fail, -EINVAL, "corosync.conf has no nodelist: vmtwin needs one");
	return 0;
}

int vt_nodes_load(struct vt_nodes *nodes, struct vt_fail *fail)
{
	cmap_handle_t map;
	cs_error_t rc = cmap_initialize(&map);
	if (rc != CS_OK)
		return vt_fail(fail, -EAGAIN, "corosync does not answer: %s", cs_strerror(rc));
	int err = load(map, nodes, fail);
	cmap_finalize(map);
	return err;
}

/* ---- changes --------------------------------------------------------------------------------- */

struct vt_nodes_feed {
	cmap_handle_t map;
	int fd;
};

/*
 * Ignores the notification's details. The whole list is read again, because many keys change at
 * once, and half of a change is of no use.
 */
static void on_change(cmap_handle_t map, cmap_track_handle_t track, int32_t event, const char *key,
		      struct cmap_notify_value now, struct cmap_notify_value before, void *ctx)
{
	(void)map, (void)track, (void)event, (void)key, (void)now, (void)before, (void)ctx;
}

int vt_nodes_feed_open(struct vt_nodes_feed **out, struct vt_fail *fail)
{
	static const char *const watched[] = {"nodelist.", "config.reload_in_progress"};
	cmap_track_handle_t track;
	struct vt_nodes_feed *watch = calloc(1, sizeof *watch);
	if (!watch)
		return vt_fail(fail, -ENOMEM, "out of memory");
	cs_error_t rc = cmap_initialize(&watch->map);
	if (rc != CS_OK) {
		free(watch);
		return vt_fail(fail, -EAGAIN, "corosync does not answer: %s", cs_strerror(rc));
	}
	for (unsigned i = 0; i < sizeof watched / sizeof watched[0] && rc == CS_OK; i++)
		rc = cmap_track_add(watch->map, watched[i],
				    CMAP_TRACK_ADD | CMAP_TRACK_DELETE | CMAP_TRACK_MODIFY |
					CMAP_TRACK_PREFIX,
				    on_change, NULL, &track);
	if (rc == CS_OK)
		rc = cmap_fd_get(watch->map, &watch->fd);
	if (rc != CS_OK) {
		vt_nodes_feed_close(watch);
		return vt_fail(fail, -EAGAIN,
			       "corosync does not tell changes of its configuration: %s",
			       cs_strerror(rc));
	}
	*out = watch;
	return 0;
}

void vt_nodes_feed_close(struct vt_nodes_feed *watch)
{
	if (!watch)
		return;
	cmap_finalize(watch->map);
	free(watch);
}

int vt_nodes_feed_fd(const struct vt_nodes_feed *watch)
{
	return watch->fd;
}

/* Returns the address family that corosync uses, with the defaults of corosync.conf(5). */
static enum vt_family family_of(cmap_handle_t map)
{
	static const char *const word[] = {[VT_SIX_FOUR] = "ipv6-4",
					   [VT_FOUR_SIX] = "ipv4-6",
					   [VT_FOUR] = "ipv4",
					   [VT_SIX] = "ipv6"};
	char text[16];
	get_string(map, "totem.ip_version", text, sizeof text);
	for (unsigned i = 0; i < sizeof word / sizeof word[0]; i++)
		if (strcmp(text, word[i]) == 0)
			return (enum vt_family)i;
	get_string(map, "totem.transport", text, sizeof text);
	return strcmp(text, "udp") == 0 ? VT_FOUR : VT_SIX_FOUR;
}

int vt_nodes_feed_read(struct vt_nodes_feed *watch, struct vt_nodes *nodes, enum vt_family *family,
		       struct vt_fail *fail)
{
	uint8_t busy = 0;
	if (cmap_dispatch(watch->map, CS_DISPATCH_ALL) != CS_OK)
		return vt_fail(fail, -ECONNRESET, "corosync is gone");
	if (cmap_get_uint8(watch->map, "config.reload_in_progress", &busy) == CS_OK && busy)
		return vt_fail(fail, -EBUSY, "corosync is reading its configuration");
	*family = family_of(watch->map);
	return load(watch->map, nodes, fail);
}
