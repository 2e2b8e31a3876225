/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Predicts whether the guest will flush after a write, so that a flush can be sent early.
 *
 * A right prediction saves a round trip; after a wrong one the next write waits for a needless
 * flush. So each position in the guest's rhythm of writes has a balance of the time that predicting
 * would have saved there recently, and a flush is predicted only if that balance is high enough.
 * The slower the peer's disk, the more regular the guest has to be.
 */
#ifndef VMTWIN_MIRROR_PATH_STREAM_GUESS_H
#define VMTWIN_MIRROR_PATH_STREAM_GUESS_H

#include <stdbool.h>
#include <stdint.h>

#define GUESS_WRITES 4 /* a commit of more writes gains little */

struct guess {
	uint64_t trip_ns;  /* the time in which the peer confirms a write, without outliers */
	uint64_t flush_ns; /* about the mean time for a flush */
	/*
	 * The balances, indexed by `before` and `writes`, because a journal alternates between two
	 * lengths of a commit.
	 */
	uint64_t gain_ns[GUESS_WRITES + 1][GUESS_WRITES];
	uint64_t before, writes; /* writes before the last flush, and since */
	bool open;		 /* the last write's balance is not updated yet */
};

/*
 * Records a write of the guest; lone says that it is the guest's only operation in flight. Returns
 * true if a flush should be sent right behind it.
 */
bool guess_write(struct guess *g, bool lone);
/* Records a flush of the guest, and credits the preceding write's position with the saved time. */
void guess_flush(struct guess *g);
/* Records that the peer took ns nanoseconds to acknowledge a write. */
void guess_write_took(struct guess *g, uint64_t ns);
/* Records that the peer took ns nanoseconds to acknowledge a flush. */
void guess_flush_took(struct guess *g, uint64_t ns);

#endif
