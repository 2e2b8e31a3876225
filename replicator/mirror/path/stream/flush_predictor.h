/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Predicts whether the guest will flush after a write, so that a flush can be sent early.
 *
 * A right prediction saves a round trip; after a wrong one the next write waits for a needless
 * flush. So each position in the guest's rhythm of writes has a balance of the time that predicting
 * would have saved there recently, and a flush is predicted only if that balance is high enough.
 * The slower the peer's disk, the more regular the guest has to be.
 *
 * Writes that overlap in time have no rhythm. For such a group a flush is predicted while the guest
 * flushes without a pause, unless the peer's disk takes much longer than the network.
 */
#ifndef VMTWIN_MIRROR_PATH_STREAM_FLUSH_PREDICTOR_H
#define VMTWIN_MIRROR_PATH_STREAM_FLUSH_PREDICTOR_H

#include <stdbool.h>
#include <stdint.h>

#define MAX_TRACKED_WRITES 4 /* a commit of more writes gains little */

struct flush_predictor {
	uint64_t round_trip_ns; /* the time in which the peer confirms a write, without outliers */
	uint64_t flush_ns;	/* about the mean time for a flush */
	/*
	 * The balances, indexed by `writes_before_flush` and `writes_since_flush`, because a
	 * journal alternates between two lengths of a commit.
	 */
	uint64_t balances_ns[MAX_TRACKED_WRITES + 1][MAX_TRACKED_WRITES];
	/* The number of writes between the last two flushes, and since the last one. */
	uint64_t writes_before_flush, writes_since_flush;
	bool flush_expected;  /* the last write's balance is not updated yet */
	uint64_t shortest_ns; /* of the recent round trips: one that has waited for no flush */
	uint64_t flushed_ns;  /* when the guest has last flushed */
	uint64_t streak;      /* its flushes since its last pause */
};

/*
 * Records a write of the guest; only_write_in_flight says that the guest has no other operation in
 * flight. Returns true if a flush should be sent right behind it.
 */
bool predictor_on_write(struct flush_predictor *p, bool only_write_in_flight);
/* Returns true if a flush should follow the writes that are sent while others are in flight. */
bool predictor_expects_group(const struct flush_predictor *p, uint64_t now_ns);
/* Returns the least time between two such flushes, so that they do not queue on the peer. */
uint64_t predictor_spacing_ns(const struct flush_predictor *p);
/* Records a flush of the guest, and credits the preceding write's position with the saved time. */
void predictor_on_flush(struct flush_predictor *p, uint64_t now_ns);
/* Records that the peer took ns nanoseconds to acknowledge a write. */
void predictor_record_write_time(struct flush_predictor *p, uint64_t ns);
/* Records that the peer took ns nanoseconds to acknowledge a flush. */
void predictor_record_flush_time(struct flush_predictor *p, uint64_t ns);

#endif
