/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Lets a bulk transfer send a little slower than the network's bottleneck carries. Otherwise TCP
 * fills every queue before that bottleneck, and a commit or corosync's token waits behind all of
 * it. A queue shows as a round trip that is longer than the shortest one. Private to the link.
 */
#ifndef VMTWIN_PROTOCOL_LINK_PACE_H
#define VMTWIN_PROTOCOL_LINK_PACE_H

#include <stdint.h>

struct link_pace {
	uint64_t bytes_per_s; /* 0: no limit */
	uint64_t full_rate;   /* the highest rate since the queue has appeared */
	uint64_t best_rate;   /* the highest of the last seconds */
	uint64_t rises;	      /* measurements in a row without a queue */
	uint32_t foreign_us;  /* a round trip that yielding has not shortened, or 0 */
	uint64_t foreign_ns;  /* when that was found */
};
struct link_network {
	uint64_t bytes_per_s;
	uint32_t shortest_us, recent_us; /* round trips */
};
/* Updates the pace after a measurement of the network. */
void link_pace_fit(struct link_pace *pace, const struct link_network *net, uint64_t now_ns);
/* Makes the socket send at that pace. */
void link_pace_set(int fd, const struct link_pace *pace);

/* The state for a connection that always yields, and has no measurements of its own. */
struct link_pacer {
	uint64_t measured_ns, acked_bytes;
	struct link_pace pace;
};
/* Fits the pace of the socket fd to the network, at most every 50 ms. */
void link_pace_watch(struct link_pacer *p, int fd, uint64_t now_ns);

#endif
