/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Pauses between resyncs that fail again and again. What makes one fail usually lasts, as a full
 * disk does, and each attempt holds up the guest and fills the log. The source's GO is only
 * delayed, which any message may be; and only while the source is alone, so that no guest waits for
 * it.
 */
#ifndef VMTWIN_MIRROR_WORKER_PAUSE_H
#define VMTWIN_MIRROR_WORKER_PAUSE_H

#include <stddef.h>

#include "protocol/core/core.h"

struct worker;

struct wk_pause {
	uint64_t peer;	   /* incarnation of the worker with which it was tried */
	uint64_t began_ns; /* the last attempt; 0: it has succeeded, or was counted */
	unsigned failures; /* in a row */
	uint64_t until_ns;
	bool holds;
	struct vc_msg go;
	char why[200]; /* the last attempt failed; "": its stream did not break here */
};

/* For each message that the core sends on the link. True: not now. */
bool wk_pause_holds(struct worker *w, const struct vc_msg *msg, uint64_t now);
/* Now and then. The message that was held, if it is to be sent now; else NULL. */
const struct vc_msg *wk_pause_ends(struct worker *w, uint64_t now);
void wk_pause_broken(struct worker *w, const char *why);
/* For `status` and `explain`; "": there is no pause. */
void wk_pause_words(const struct worker *w, char *out, size_t cap);

#endif
