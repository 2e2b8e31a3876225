/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the target received and applied of a stream, so that frames sent again after a broken link
 * are applied once and acknowledged again with the result they had. Frames arrive in order, so what
 * was received is a prefix; what was applied has gaps within the last APPLIED_SIZE. Pure: no I/O.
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
	APPLIED_BROKEN,	 /* a gap, or outside of the window: the stream can't go on */
};

struct applied_window {
	uint64_t next; /* the next new sequence number */
	bool done[APPLIED_SIZE];
	int32_t result[APPLIED_SIZE];
};

/* Begins a stream at sequence number 1. */
void applied_reset(struct applied_window *w);
/* Judges a received number; APPLIED_NEW takes it. result is set for APPLIED_DONE. */
enum applied_verdict applied_receive(struct applied_window *w, uint64_t seq, int32_t *result);
/* Records the result of a number that was APPLIED_NEW. */
void applied_record(struct applied_window *w, uint64_t seq, int32_t result);

#endif
