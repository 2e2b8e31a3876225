// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/wire/nodelist.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/data/buf.h"

#define VERSION 1

const struct vt_node *vt_nodes_by_name(const struct vt_nodes *nodes, const char *name)
{
	for (unsigned i = 0; i < nodes->count && name[0]; i++)
		if (strcmp(nodes->node[i].name, name) == 0)
			return &nodes->node[i];
	return NULL;
}

const struct vt_node *vt_nodes_by_id(const struct vt_nodes *nodes, uint32_t id)
{
	for (unsigned i = 0; i < nodes->count; i++)
		if (nodes->node[i].id == id)
			return &nodes->node[i];
	return NULL;
}

/* Pacemaker tests for four numbers with dots at the beginning, or a colon anywhere. */
static bool looks_like_an_address(const char *text)
{
	int n;
	return sscanf(text, "%3d.%3d.%3d.%3d", &n, &n, &n, &n) == 4 || strchr(text, ':');
}

const char *vt_node_name_of(const char *name, const char *ring0_addr)
{
	if (name[0])
		return name;
	return looks_like_an_address(ring0_addr) ? "" : ring0_addr;
}

const struct vt_node *vt_nodes_assign_names(struct vt_nodes *nodes, uint32_t self, const char *own,
					    const char *peer)
{
	struct vt_node *nameless = NULL;
	for (unsigned i = 0; i < nodes->count; i++) {
		struct vt_node *node = &nodes->node[i];
		if (node->id == self && !node->name[0])
			snprintf(node->name, sizeof node->name, "%s", own);
	}
	const struct vt_node *known = vt_nodes_by_name(nodes, peer);
	if (known || !peer[0])
		return known;
	for (unsigned i = 0; i < nodes->count; i++) {
		if (nodes->node[i].name[0])
			continue;
		if (nameless)
			return NULL;
		nameless = &nodes->node[i];
	}
	if (nameless)
		snprintf(nameless->name, sizeof nameless->name, "%s", peer);
	return nameless;
}

int vt_nodes_encode(const struct vt_nodes *nodes, uint8_t *out)
{
	struct vt_wbuf w;
	vt_wbuf_init(&w, out, VT_NODES_PACKET_MAX);
	vt_put_u8(&w, VERSION);
	vt_put_str(&w, nodes->error);
	vt_put_u32(&w, nodes->count);
	for (unsigned i = 0; i < nodes->count; i++) {
		const struct vt_node *node = &nodes->node[i];
		vt_put_u32(&w, node->id);
		vt_put_str(&w, node->name);
		vt_put_u8(&w, (uint8_t)node->rings);
		for (unsigned ring = 0; ring < node->rings; ring++) {
			vt_put_str(&w, node->addr[ring]);
			vt_put_str(&w, node->ip[ring]);
		}
	}
	return w.failed ? -EMSGSIZE : (int)w.len;
}

static void get_node(struct vt_rbuf *r, struct vt_node *node)
{
	node->id = vt_get_u32(r);
	vt_get_str(r, node->name, sizeof node->name);
	node->rings = vt_get_u8(r);
	if (node->id == 0 || node->rings > WMSG_RINGS)
		r->failed = true;
	for (unsigned ring = 0; ring < node->rings && !r->failed; ring++) {
		vt_get_str(r, node->addr[ring], sizeof node->addr[ring]);
		vt_get_str(r, node->ip[ring], sizeof node->ip[ring]);
	}
}

int vt_nodes_decode(struct vt_nodes *nodes, const void *packet, size_t len)
{
	struct vt_rbuf r;
	vt_rbuf_init(&r, packet, len);
	memset(nodes, 0, sizeof *nodes);
	uint8_t version = vt_get_u8(&r);
	vt_get_str(&r, nodes->error, sizeof nodes->error);
	uint32_t count = vt_get_u32(&r);
	if (r.failed || version != VERSION || count > VT_NODES_MAX)
		return -EBADMSG;
	for (; nodes->count < count && !r.failed; nodes->count++)
		get_node(&r, &nodes->node[nodes->count]);
	return vt_rbuf_done(&r) ? 0 : -EBADMSG;
}
