/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Will the guest flush after this write, and is it worth betting on? A right guess saves a round
 * trip, and after a wrong one the next write waits for a flush. So each place in the guest's
 * rhythm has an account of what guessing would have gained there lately. The slower the peer's
 * disk, the more regular the guest has to be.
 */
#ifndef VMTWIN_MIRROR_PATH_STREAM_GUESS_H
#define VMTWIN_MIRROR_PATH_STREAM_GUESS_H

#include <stdbool.h>
#include <stdint.h>

#define GUESS_WRITES 4 /* a commit of more writes gains little */

struct guess {
	uint64_t trip_ns;  /* the time in which the peer confirms a write, without outliers */
	uint64_t flush_ns; /* about the mean time for a flush */
	/* By `before` and `writes`: a journal takes turns between two lengths of a commit. */
	uint64_t gain_ns[GUESS_WRITES + 1][GUESS_WRITES];
	uint64_t before, writes; /* writes before the last flush, and since */
	bool open;		 /* the last write has an account that is still to be settled */
};

/* The guest writes. lone: nothing else of it is under way. True: a flush should follow at once. */
bool guess_write(struct guess *g, bool lone);
void guess_flush(struct guess *g);
/* How long the peer's acknowledgement took. */
void guess_write_took(struct guess *g, uint64_t ns);
void guess_flush_took(struct guess *g, uint64_t ns);

#endif
