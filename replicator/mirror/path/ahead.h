/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Controls the modes async and flush, in which the guest is answered ahead of the peer. An
 * operation that core/ahead.h allows is acknowledged as soon as this host has done it.
 */
#ifndef VMTWIN_MIRROR_PATH_AHEAD_H
#define VMTWIN_MIRROR_PATH_AHEAD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/conf/mode.h"

struct data_path;

struct path_ahead {
	/* Writes and flushes that were acknowledged, but not confirmed by the peer. 0: no lag. */
	uint32_t writes;
	/* The memory that they occupy in the lag ring. */
	size_t bytes;
	uint64_t ns; /* the age of the oldest of them */
};

/*
 * Sets the maximum lag of the peer, in bytes and in nanoseconds. The time limit applies at once,
 * the byte limit when path_set_ahead next allocates the memory for the lag.
 */
void path_limit_ahead(struct data_path *path, size_t bytes, uint64_t ns);
/*
 * Sets the mode on a source with the policy PATH_PAIR, until the stream ends or is reversed. In
 * modes other than async and flush each operation waits for the peer again; those already
 * acknowledged stay in flight until path_get_lag shows none. If the memory for the lag cannot be
 * allocated, this is logged and nothing is acknowledged ahead of the peer.
 */
void path_set_ahead(struct data_path *path, enum vt_mode mode);
/*
 * Sets the time, on CLOCK_BOOTTIME, until which the peer is known not to continue alone; 0 means
 * that this is not known at all. Writes are acknowledged ahead of the peer only before that time.
 * Each checks the clock, so a process that was stopped or suspended notices the expiry first.
 */
void path_trust_ahead(struct data_path *path, uint64_t until_ns);
/* Fills *out with the peer's current lag. All fields are 0 if there is none. */
void path_get_lag(const struct data_path *path, struct path_ahead *out);

#endif
