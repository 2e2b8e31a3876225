/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Duplicate detection on the target. It records which frames were received and applied, so that
 * frames resent after a broken link are applied once and acknowledged again with the same result.
 * Frames arrive in order, so the received ones are a prefix; the applied ones may have gaps within
 * the last APPLIED_SIZE. It does no I/O.
 */
#ifndef VMTWIN_MIRROR_PATH_STREAM_APPLIED_H
#define VMTWIN_MIRROR_PATH_STREAM_APPLIED_H

#include <stdbool.h>
#include <stdint.h>

/* The sender never has more than this unacknowledged. */
#define APPLIED_SIZE 4096u

enum applied_verdict {
	APPLIED_NEW,	 /* apply it */
	APPLIED_DONE,	 /* applied before: acknowledge again with the stored result */
	APPLIED_PENDING, /* received before and being applied: its acknowledgement will come */
	APPLIED_BROKEN,	 /* a gap, or outside of the window: the stream cannot continue */
};

struct applied_window {
	uint64_t next; /* the next new sequence number */
	bool done[APPLIED_SIZE];
	int32_t result[APPLIED_SIZE];
};

/* Resets w for a new stream, which begins at sequence number 1. */
void applied_reset(struct applied_window *w);
/*
 * Returns what to do with the received sequence number seq. For APPLIED_NEW it records seq as
 * received; for APPLIED_DONE it sets *result to the stored result.
 */
enum applied_verdict applied_receive(struct applied_window *w, uint64_t seq, int32_t *result);
/* Records the result of a frame for which applied_receive has returned APPLIED_NEW. */
void applied_record(struct applied_window *w, uint64_t seq, int32_t result);

#endif
