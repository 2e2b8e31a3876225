/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Corosync's node list: the names and addresses of the cluster's nodes. vmtwind's helper reads it,
 * resolves the names, and sends the result to vmtwind in one packet: version u8, the text
 * `error`, count u32, then the nodes' fields in the struct's order.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_NODELIST_H
#define VMTWIN_PROTOCOL_WIRE_NODELIST_H

#include <stddef.h>
#include <stdint.h>

#include "base/conf/unitconf.h"
#include "protocol/wire/wmsg.h"

#define VT_NODES_MAX 64
/* A list with names of full length for all rings of all nodes does not fit, and is refused. */
#define VT_NODES_PACKET_MAX 65536

struct vt_node {
	uint32_t id; /* never 0 */
	/*
	 * The name that Pacemaker takes from corosync.conf, or "" if there is none there, so that
	 * the host's own name counts.
	 */
	char name[VT_HOST_NAME_MAX + 1];
	unsigned rings; /* highest ring with an address, plus 1; gaps are empty strings */
	/* as written in corosync.conf: a name, or an address in numbers */
	char addr[WMSG_RINGS][VT_HOST_NAME_MAX + 1];
	char ip[WMSG_RINGS][WMSG_ADDR_MAX]; /* in numbers; "": not known, or not yet */
};

struct vt_nodes {
	char error[256]; /* why the list is empty */
	unsigned count;
	struct vt_node node[VT_NODES_MAX];
};

/* Returns the node of that name, or NULL if there is none or name is "". */
const struct vt_node *vt_nodes_by_name(const struct vt_nodes *nodes, const char *name);
/* Returns the node with that id, or NULL if there is none. */
const struct vt_node *vt_nodes_by_id(const struct vt_nodes *nodes, uint32_t id);
/*
 * Returns the name that Pacemaker derives from a node's name and ring0_addr in corosync.conf ("" if
 * absent). That is the name, or else ring0_addr unless it is numeric. Returns "" if Pacemaker asks
 * the host itself.
 */
const char *vt_node_name_of(const char *name, const char *ring0_addr);
/*
 * Names the nodes that have no name in corosync.conf. This host's node, with the id self, gets the
 * name `own`, as from `uname -n`. If no node is called `peer` and exactly one is still nameless, it
 * gets that name. Returns the node called `peer`, or NULL if there is none or it is ambiguous.
 */
const struct vt_node *vt_nodes_assign_names(struct vt_nodes *nodes, uint32_t self, const char *own,
					    const char *peer);

/* Encodes the list into out[VT_NODES_PACKET_MAX]. Returns the length in bytes, or -EMSGSIZE. */
int vt_nodes_encode(const struct vt_nodes *nodes, uint8_t *out);
/* Decodes a packet into nodes. Returns 0, or -EBADMSG with nodes undefined. */
int vt_nodes_decode(struct vt_nodes *nodes, const void *packet, size_t len);

#endif
