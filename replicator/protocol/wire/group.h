/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The messages between masters in the CPG group VT_CPG_GROUP: version u8, kind u8, then the fields
 * in the order of the struct. CPG delivers them in one total order to all members, including the
 * sender. Bulk data never goes this way, but over the data link (docs/internals/PROTOCOL.md).
 */
#ifndef VMTWIN_PROTOCOL_WIRE_GROUP_H
#define VMTWIN_PROTOCOL_WIRE_GROUP_H

#include <stddef.h>
#include <stdint.h>

#include "base/data/kv.h"
#include "base/conf/unitconf.h"
#include "protocol/wire/wmsg.h"

#ifndef GROUP_VERSION /* tests build a program with another version */
#define GROUP_VERSION 2
#endif
#define GROUP_PACKET_MAX \
	(WMSG_PAYLOAD_MAX + 256) /* This is below CPG's limit for one unfragmented message. */
/* The largest status of a unit that is sent to the peer's master, in bytes. */
#define GROUP_STATUS_MAX 4096

enum group_kind {
	GROUP_UNIT_MESSAGE = 1, /* from a worker to the workers of the unit on both hosts */
	GROUP_UNIT_DOWN,	/* the sender's worker of this unit is dead beyond doubt */
	GROUP_PROOF,		/* from a master to itself; its return renews the lease */
	GROUP_STATUS,		/* the sender's summary of a unit, for people */
	/* fencing of a member: this node is to end its VMs and itself (fence_vmtwin(8)) */
	GROUP_END_NODE,
	GROUP_ENDING, /* the answer to GROUP_END_NODE, and that node's last message */
};

struct group_msg {
	enum group_kind kind;
	char unit[VT_UNIT_NAME_MAX + 1]; /* kinds that concern a unit */
	union {
		struct {
			uint32_t len;
			uint8_t payload[WMSG_PAYLOAD_MAX];
		} message;
		uint64_t incarnation; /* GROUP_UNIT_DOWN: as in the dead worker's WMSG_HELLO */
		struct {
			uint64_t sent_ns;  /* CLOCK_BOOTTIME of the sender, before sending */
			uint64_t nonce;	   /* of the sending process */
			uint64_t breaks;   /* the sender's count of quorum losses at sending */
			uint32_t lease_ms; /* the longest of the sender's units */
		} proof;
		struct {
			uint32_t node;	  /* the node that must end itself */
			uint64_t request; /* names the request; repeated in the answer */
			bool off;	  /* power off instead of a reset */
		} end;			  /* GROUP_END_NODE */
		struct {
			uint64_t request;
			/*
			 * true if the sender has ended its VMs and resets itself next; false if it
			 * cannot
			 */
			bool able;
		} ending;	     /* GROUP_ENDING */
		struct vt_kv status; /* GROUP_STATUS: at most GROUP_STATUS_MAX bytes */
	} u;
};

/* Encodes msg into out[GROUP_PACKET_MAX]. Returns the length in bytes, or -EMSGSIZE. */
int group_encode(const struct group_msg *msg, uint8_t *out);
/*
 * Decodes a packet into msg. Returns 0, -EPROTONOSUPPORT if the peer runs another version of the
 * protocol, or -EBADMSG if it is damaged or not ours. msg is undefined after an error.
 */
int group_decode(struct group_msg *msg, const void *packet, size_t len);

#endif
