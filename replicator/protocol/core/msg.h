/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The messages between the cores of the two hosts, as structs. wire/coremsg.h encodes them. */
#ifndef VMTWIN_PROTOCOL_CORE_MSG_H
#define VMTWIN_PROTOCOL_CORE_MSG_H

#include "protocol/core/types.h"

enum core_msg_type {
	/* through CPG, in total order, also delivered to the sender */
	CORE_MSG_HELLO = 1, /* who I am and what I have */
	CORE_MSG_OUTDATE,   /* mark your copy outdated; I will continue alone (pairing) */
	CORE_MSG_OUTDATED,  /* done, durably; my log is not ahead of yours (pairing) */
	CORE_MSG_REFUSED,   /* I do not consent (pairing) */
	CORE_MSG_LEAVE,	    /* I stop; if you are certain, continue alone (pairing) */
	CORE_MSG_PING,	    /* to myself: are messages still delivered? (nonce) */
	/* through the data link, in stream order */
	CORE_MSG_GO = 32, /* source: all I have is durable, give up your content */
	CORE_MSG_READY,	  /* target: my content is given up, send yours */
	CORE_MSG_PAIR,	  /* source: recorded as paired, here is the log; you do too */
	CORE_MSG_PAIRED,  /* target: recorded */
	CORE_MSG_ERA,	  /* new pair era with me as writer, recorded here (log) */
	CORE_MSG_ERA_OK,  /* recorded here too */
	CORE_MSG_ERA_NO,  /* I am primary, or not in sync; or CORE_MODE_CHANGED */
	CORE_MSG_RESUME,  /* same pairing, nothing forgotten; request: 1 receiver, 2 sender */
	/* primary: I get no proofs of quorum, may I continue? (request: the time, by my clock) */
	CORE_MSG_ASK,
	/* secondary: I will not take over for the length of the lease (request: as in the ASK) */
	CORE_MSG_PROMISE,
	/* a live move (request: its id) */
	CORE_MSG_MOVE, /* source: the move begins */
	/* an open for writing waits here; with id 0, a promotion waits outside a move */
	CORE_MSG_WANT,
	CORE_MSG_GIVE,	 /* I am secondary, and nothing was written here since the pause began */
	CORE_MSG_REFUSE, /* the move is refused, or has ended on the sender */
};

/* An ERA_NO with this request refuses nothing. It reports a new mode in the sender's unit file. */
enum { CORE_MODE_CHANGED = 1 };

enum core_role { CORE_SECONDARY, CORE_PROMOTING, CORE_PRIMARY, CORE_DEMOTING };

struct core_hello {
	uint8_t unit_id[16];
	uint64_t incarnation; /* of the worker */
	uint64_t nonce;	      /* identifies exactly this content; never 0 */
	uint64_t echo;	      /* nonce of the peer's hello that the sender holds, 0: none */
	uint64_t pairing;     /* pairing that the sender could resume, 0: none */
	enum core_standing standing;
	enum core_role role;
	bool certain;
	bool survived; /* what was acknowledged since the last pair era is still there */
	uint64_t map_base;
	uint32_t lease_ms;
	uint16_t port; /* of the data link */
	struct core_eralog log;
};

struct core_msg {
	enum core_msg_type type;
	uint64_t pairing; /* or nonce of a ping */
	/*
	 * The meaning depends on the type.
	 *
	 * In OUTDATE it is the id of this request. In OUTDATED and REFUSED it is the id that they
	 * answer, or 0 if nobody has asked.
	 *
	 * In RESUME it is the sender's end of the stream. In ASK and PROMISE it is the time of the
	 * ASK. In MOVE, WANT, GIVE and REFUSE it is the id of the move.
	 *
	 * In PAIR and ERA it is the mode in the sender's unit file, and in PAIRED and ERA_OK the
	 * agreed mode.
	 */
	uint64_t request;
	union {
		struct core_hello hello;
		struct core_eralog log; /* PAIR, ERA */
	} u;
};

#endif
