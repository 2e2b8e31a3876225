/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The fence agent's requests to vmtwind (ipc/client.h), and the meaning of the answers. An answer
 * that is not understood is never success.
 */
#ifndef VMTWIN_STONITH_ASK_H
#define VMTWIN_STONITH_ASK_H

#include <stdint.h>

#include "base/data/kv.h"
#include "base/log.h"

enum fence_state {
	FENCE_DONE,    /* the host has certainly stopped its VMs */
	FENCE_WAITING, /* not confirmed yet: ask again */
	FENCE_ABSENT,  /* vmtwind does not run, does not answer, or is not ready: ask again */
	FENCE_REFUSED, /* vmtwind refuses, and that is final */
	FENCE_BROKEN /* asking again is of no use: not allowed, or an answer that makes no sense */
};

struct fence_answer {
	enum fence_state state;
	uint64_t left_ms; /* FENCE_WAITING: the least time still to wait; 0: unknown */
	/* For the action "power": the host's leases will end, whatever the device does. */
	bool stays_away;
	char text[768];
};

enum fence_power { FENCE_POWER_ON, FENCE_POWER_OFF, FENCE_POWER_UNKNOWN };

struct fence_ready {
	bool answered;	  /* vmtwind has answered; else text says why not */
	bool again;	  /* not ready yet, may be soon */
	bool ready;	  /* fence_vmtwin can work here; else text says why not */
	uint64_t need_ms; /* the least time that a fencing takes; 0: unknown */
	char self[256];	  /* this host; "": unknown */
	char nodes[4096]; /* separated by spaces */
	char text[768];
};

/*
 * Sends vmtwind one request to fence node, and stores the outcome in a. All requests for one
 * fencing have the same id. timeout_ms, from 1 to 600000, limits this request.
 */
void fence_ask_fence(const char *node, const char *action, uint64_t id, int timeout_ms,
		     struct fence_answer *a);
/* Asks vmtwind whether fencing can work on this host, and stores the outcome in r. */
void fence_ask_ready(int timeout_ms, struct fence_ready *r);
/*
 * Asks vmtwind for the power state of node and returns it, or FENCE_POWER_UNKNOWN on any error.
 * text, of cap bytes, receives vmtwind's explanation or the error.
 */
enum fence_power fence_ask_status(const char *node, int timeout_ms, char *text, size_t cap);

#endif
