/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The messages between the cores of the two hosts, as structs. wire/coremsg.h encodes them. */
#ifndef VMTWIN_PROTOCOL_CORE_MSG_H
#define VMTWIN_PROTOCOL_CORE_MSG_H

#include "protocol/core/types.h"

enum core_msg_type {
	/* through CPG, in total order, also delivered to the sender */
	CORE_MSG_HELLO = 1, /* who I am and what I have */
	CORE_MSG_OUTDATE,   /* record that you are outdated, I go on alone (pairing) */
	CORE_MSG_OUTDATED,  /* done, durably; my log is not ahead of yours (pairing) */
	CORE_MSG_REFUSED,   /* I do not consent (pairing) */
	CORE_MSG_LEAVE,	    /* I stop; if you are certain, go on alone (pairing) */
	CORE_MSG_PING,	    /* to myself: are messages still delivered? (nonce) */
	/* through the data link, in stream order */
	CORE_MSG_GO = 32, /* source: all I have is durable, give up your content */
	CORE_MSG_READY,	  /* target: it is given up, send */
	CORE_MSG_PAIR,	  /* source: recorded as paired, here is the log; you do too */
	CORE_MSG_PAIRED,  /* target: recorded */
	CORE_MSG_ERA,	  /* new pair era with me as writer, recorded here (log) */
	CORE_MSG_ERA_OK,  /* recorded here too */
	CORE_MSG_ERA_NO,  /* I am primary, or not in sync; or CORE_MODE_CHANGED */
	CORE_MSG_RESUME,  /* same pairing, nothing forgotten; request: 1 receiver, 2 sender */
	/* primary: no proof of quorum comes, may I go on? (request: when, by my clock) */
	CORE_MSG_ASK,
	/* secondary: I don't go alone for the length of the lease (request: of the ASK) */
	CORE_MSG_PROMISE,
	/* a live move (request: its id) */
	CORE_MSG_MOVE, /* source: it begins */
	CORE_MSG_WANT, /* an open for writing waits here; id 0: a promotion does, outside of a move
			*/
	CORE_MSG_GIVE, /* I am secondary, and nothing was written here since the pause began */
	CORE_MSG_REFUSE, /* the move is refused, or has ended on the sender */
};

/* As the request of an ERA_NO: nothing is refused, but the sender's unit file has another mode. */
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
	 * OUTDATE: the id of this request. OUTDATED, REFUSED: the id that they answer; 0 if
	 * unasked. RESUME: which end of the stream the sender is. ASK, PROMISE: the time of the
	 * ASK. MOVE, WANT, GIVE, REFUSE: the id of the move.
	 *
	 * PAIR, ERA: the mode in the sender's unit file. PAIRED, ERA_OK: the agreed mode. Both are
	 * 0 in releases that know only sync.
	 */
	uint64_t request;
	union {
		struct core_hello hello;
		struct core_eralog log; /* PAIR, ERA */
	} u;
};

#endif
