/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The messages between the master and a worker on one host. The worker listens on
 * /run/vmtwin/UNIT.sock (SOCK_SEQPACKET, mode 0600), and serves one master at a time. A new
 * connection replaces the old one, so that workers outlive their master and attach to the next.
 * Each packet is one message: type u8, then fields in the order of the struct. The order of
 * WMSG_GROUP and WMSG_CPG is CPG's total order and is never changed.
 *
 * The worker also listens on /run/vmtwin/UNIT.ask, for the agents while vmtwind is away: one
 * WMSG_REQUEST and one WMSG_REPLY per connection. Such a connection replaces no other.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_WMSG_H
#define VMTWIN_PROTOCOL_WIRE_WMSG_H

#include <stdbool.h>
#include <stdint.h>

#include "base/data/kv.h"
#include "base/conf/unitconf.h"

#define WMSG_PACKET_MAX 16384
#define WMSG_ASK_SUFFIX "ask"
#define WMSG_PAYLOAD_MAX 8192 /* bytes of one unit's CPG message */
#define WMSG_RINGS 8
#define WMSG_ADDR_MAX 64

enum wmsg_type {
	/* master -> worker */
	WMSG_ATTACH = 1, /* the first message of each connection */
	WMSG_QUORUM,	 /* at attach and at each change */
	WMSG_GROUP,	 /* a vmtwind joined or left the CPG group on the peer's node */
	WMSG_CPG,	 /* a message of this unit, own ones included, in total order */
	WMSG_UNIT_DOWN,	 /* the peer's master reports that its worker of this unit has ended */
	WMSG_PROOF,	 /* a message to oneself came back, quorate at sending and at delivery */
	WMSG_FENCE,	 /* what the fencer knows, at attach, at each change and when asked */
	WMSG_REQUEST,	 /* a control request for this unit */
	WMSG_ADDRESSES,	 /* the addresses sent with WMSG_ATTACH have changed */
	WMSG_AVOID,	 /* the set of faulty rings has changed; it is empty after WMSG_ATTACH */
	/* worker -> master */
	WMSG_HELLO = 64,      /* the first message of each connection */
	WMSG_SEND,	      /* multicast this payload to both hosts' workers of the unit */
	WMSG_REPLY,	      /* the answer to WMSG_REQUEST */
	WMSG_STATUS,	      /* at each change: what to publish (scores, attributes) */
	WMSG_ASK_FENCE_STATE, /* send a WMSG_FENCE that was read after now */
	WMSG_FENCE_PEER,      /* have the peer's node fenced (docs/internals/PROTOCOL.md) */
};

/*
 * The numeric addresses of both hosts, by ring. A host name stands for an address that is not
 * resolved yet; the next WMSG_ADDRESSES may bring it.
 */
struct wmsg_addresses {
	uint8_t rings; /* addresses in self and peer */
	char self[WMSG_RINGS][WMSG_ADDR_MAX];
	char peer[WMSG_RINGS][WMSG_ADDR_MAX];
};

struct wmsg_attach {
	uint32_t self_node, peer_node; /* corosync node ids, never 0 */
	uint64_t master;	       /* our (node << 32 | pid) in the group */
	char self_name[VT_HOST_NAME_MAX + 1], peer_name[VT_HOST_NAME_MAX + 1];
	struct wmsg_addresses at;
};

struct wmsg_quorum {
	bool quorate;	  /* corosync says so */
	bool peer_member; /* the peer's node is in the membership */
};

enum wmsg_left { WMSG_JOINED, WMSG_LEFT_CLEAN, WMSG_LEFT_PROCDOWN, WMSG_LEFT_NODEDOWN };

struct wmsg_group {
	uint64_t member; /* node << 32 | pid of the peer's master */
	enum wmsg_left how;
};

struct wmsg_cpg {
	uint64_t sender; /* node << 32 | pid of the sending master */
	uint32_t len;
	uint8_t payload[WMSG_PAYLOAD_MAX];
};

struct wmsg_unit_down {
	uint64_t incarnation; /* of the worker that ended, as in its WMSG_HELLO */
};

struct wmsg_proof {
	uint64_t sent_ns; /* CLOCK_BOOTTIME when it was sent, not when it came back (S6) */
};

struct wmsg_fence {
	uint64_t read_ns;     /* CLOCK_BOOTTIME before the fencer was asked */
	uint64_t peer_record; /* identifies the last successful off/reboot of the peer; 0: none */
	bool known;	      /* false: the fencer could not be asked; the rest means nothing */
	bool pending;	      /* an off/reboot of either host has begun and not ended */
};

struct wmsg_request {
	uint32_t id; /* to be repeated in the reply; replies may come in any order */
	struct vt_kv kv;
};

struct wmsg_hello {
	uint64_t incarnation; /* random, and new for each worker process */
	uint32_t pid;
	char unit[VT_UNIT_NAME_MAX + 1];
};

struct wmsg_status {
	int32_t score;	 /* promotion score; below 0: none */
	struct vt_kv kv; /* state, colour, uptodate, text, progress: published as they are */
};

struct wmsg_text {
	char text[256]; /* reason, for the log */
};

struct wmsg_msg {
	enum wmsg_type type;
	union {
		struct wmsg_attach attach;
		struct wmsg_addresses addresses;
		uint8_t avoided_rings; /* a bit for each ring */
		struct wmsg_quorum quorum;
		struct wmsg_group group;
		struct wmsg_cpg cpg; /* WMSG_CPG; WMSG_SEND with sender 0 */
		struct wmsg_unit_down unit_down;
		struct wmsg_proof proof;
		struct wmsg_fence fence;
		struct wmsg_request request; /* WMSG_REQUEST, WMSG_REPLY */
		struct wmsg_hello hello;
		struct wmsg_status status;
		struct wmsg_text text; /* WMSG_FENCE_PEER */
	} u;
};

/* Encodes msg into out[WMSG_PACKET_MAX]. Returns the length in bytes, or -EMSGSIZE. */
int wmsg_encode(const struct wmsg_msg *msg, uint8_t *out);
/* Decodes a packet into msg. Returns 0, or -EBADMSG with msg undefined. */
int wmsg_decode(struct wmsg_msg *msg, const void *packet, size_t len);

#endif
