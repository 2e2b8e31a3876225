/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Modes async and flush, for who drives the data path: the guest is answered ahead of the peer.
 * What core/ahead.h allows is acknowledged when this host has done it.
 */
#ifndef VMTWIN_MIRROR_PATH_AHEAD_H
#define VMTWIN_MIRROR_PATH_AHEAD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/conf/mode.h"

struct data_path;

struct path_ahead {
	uint32_t writes; /* answered, and not confirmed by the peer; with flushes. 0: nothing */
	size_t bytes;
	uint64_t ns; /* since the oldest of them came */
};

/* How far ahead the guest may be told, from the next path_set_ahead on. */
void path_limit_ahead(struct data_path *path, size_t bytes, uint64_t ns);
/*
 * Source, policy PATH_PAIR: from now on, until the stream ends or turns. In other modes each
 * operation waits for the peer again; what was answered before stays in flight until
 * path_look_ahead shows none. If the memory for it can't be had, that is logged, and nothing is
 * told ahead.
 */
void path_set_ahead(struct data_path *path, enum vt_mode mode);
/*
 * Until when, on CLOCK_BOOTTIME, the peer is known not to go on alone: only so long the guest is
 * told ahead. A process that was stopped, or slept with its host, finds out before anything else.
 * 0: that is not known at all.
 */
void path_trust_ahead(struct data_path *path, uint64_t until_ns);
void path_look_ahead(const struct data_path *path, struct path_ahead *out);

#endif
