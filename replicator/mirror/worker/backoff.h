/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Exponential backoff between resyncs that fail repeatedly. The cause usually lasts, as a full disk
 * does, and each attempt holds up the guest and fills the log. The source's GO is only delayed,
 * which may happen to any message; and only while the source is alone, so that no guest waits for
 * it.
 */
#ifndef VMTWIN_MIRROR_WORKER_BACKOFF_H
#define VMTWIN_MIRROR_WORKER_BACKOFF_H

#include <stddef.h>

#include "protocol/core/core.h"

struct worker;

struct worker_backoff {
	uint64_t peer;	   /* incarnation of the worker with which it was tried */
	uint64_t began_ns; /* the last attempt; 0: it has succeeded, or was counted */
	unsigned failures; /* in a row */
	uint64_t until_ns;
	bool holds;
	struct core_msg go;
	char why[200]; /* why the last attempt failed; "": its stream did not break here */
};

/*
 * Checks a message that the core wants to send on the link; call it for each one. Returns true if
 * it is a GO that must not be sent yet. worker_backoff_poll then returns it later.
 */
bool worker_backoff_intercept_go(struct worker *w, const struct core_msg *msg, uint64_t now);
/*
 * Ends the pause if its time is over or its pairing has ended. Returns the held GO, which belongs
 * to w, if the caller must send it now; else NULL. Call it at each tick.
 */
const struct core_msg *worker_backoff_poll(struct worker *w, uint64_t now);
/* Records why the stream has broken, so that the current attempt counts as failed. */
void worker_backoff_on_failure(struct worker *w, const char *why);
/* Writes the reason and length of the pause into out, for `status` and `explain`; "" if none. */
void worker_backoff_describe(const struct worker *w, char *out, size_t cap);

#endif
