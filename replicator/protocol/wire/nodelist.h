/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The cluster's nodes as corosync has them: who is called what, at which addresses. vmtwind's
 * helper reads them, finds the addresses of names, and tells vmtwind both in one packet: version
 * u8, the trouble, count u32, then the nodes' fields in the struct's order.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_NODELIST_H
#define VMTWIN_PROTOCOL_WIRE_NODELIST_H

#include <stddef.h>
#include <stdint.h>

#include "base/conf/unitconf.h"
#include "protocol/wire/wmsg.h"

#define VT_NODES_MAX 64
/* names of full length for all rings of all nodes do not fit: refused */
#define VT_NODES_PACKET_MAX 65536

struct vt_node {
	uint32_t id; /* never 0 */
	/* as Pacemaker takes it from corosync.conf; "": it gives none, the host's own name
	 * counts */
	char name[VT_HOST_NAME_MAX + 1];
	unsigned rings; /* highest ring with an address, plus 1; gaps are empty strings */
	/* as written in corosync.conf: a name, or an address in numbers */
	char addr[VW_RINGS][VT_HOST_NAME_MAX + 1];
	char ip[VW_RINGS][VW_ADDR_MAX]; /* in numbers; "": not known, or not yet */
};

struct vt_nodes {
	char trouble[256]; /* why there are none */
	unsigned count;
	struct vt_node node[VT_NODES_MAX];
};

/* NULL if there is no such node. */
const struct vt_node *vt_nodes_by_name(const struct vt_nodes *nodes, const char *name);
const struct vt_node *vt_nodes_by_id(const struct vt_nodes *nodes, uint32_t id);
/* The name that Pacemaker takes from what corosync.conf has of a node ("": absent): "" if it asks
 * the host itself. */
const char *vt_node_name_of(const char *name, const char *ring0_addr);
/*
 * Names the nodes that corosync.conf gives none: this host, self, is called own, as `uname -n` has
 * it. The only other one without a name is the one that a unit calls peer. The node called peer, or
 * NULL: none, or it can't be told which.
 */
const struct vt_node *vt_nodes_call(struct vt_nodes *nodes, uint32_t self, const char *own,
				    const char *peer);

/* Encodes into out[VT_NODES_PACKET_MAX]: the length, or -EMSGSIZE. */
int vt_nodes_encode(const struct vt_nodes *nodes, uint8_t *out);
/* 0 or -EBADMSG; nodes is undefined then. */
int vt_nodes_decode(struct vt_nodes *nodes, const void *packet, size_t len);

#endif
