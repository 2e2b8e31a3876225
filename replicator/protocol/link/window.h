/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Limits how much of a bulk transfer is in flight, by the size of the socket's send buffer.
 * Otherwise TCP fills every queue before the network's bottleneck, and a commit or corosync's token
 * waits behind all of it.
 *
 * The limit is about two round trips of data at the measured rate. Against traffic that does not
 * yield, it is kept large enough for a third of the unlimited rate. It is lifted every 10 s to
 * measure that rate again. Private to the link.
 */
#ifndef VMTWIN_PROTOCOL_LINK_WINDOW_H
#define VMTWIN_PROTOCOL_LINK_WINDOW_H

#include <stddef.h>
#include <stdint.h>

/* Returns the send buffer, in bytes, for a connection with that rate and shortest round trip. */
uint64_t window_bytes(uint64_t bytes_per_s, uint32_t round_trip_us);

/*
 * Returns the largest send buffer that a socket can have, in bytes, which net.core.wmem_max
 * decides. Nothing that vmtwind starts has the right to force a larger one. Returns 0 if no size
 * should be set.
 */
uint64_t window_max_bytes(void);

struct window_limit {
	uint64_t bytes;		      /* 0: none; the kernel chooses */
	uint64_t since_ns, free_rate; /* when it began, and the bytes a second before that */
};
struct window_network {
	uint64_t bytes_per_s;
	uint32_t shortest_us, recent_us; /* round trips */
};
/*
 * Updates the limit after a measurement of the network. `max_bytes` is from window_max_bytes(); a
 * network that needs much more than that gets no limit.
 */
void window_fit(struct window_limit *limit, const struct window_network *net, uint64_t max_bytes,
		uint64_t now_ns);
/* Sets the socket's send buffer to the limit, or leaves it to the kernel if there is none. */
void window_set(int fd, const struct window_limit *limit);

/* The state for a connection that always yields, and has no measurements of its own. */
struct window {
	uint64_t since_ns, bytes;
	struct window_limit limit;
};
/* Counts `sent` bytes for the socket fd, and at most every 50 ms fits its buffer to the rate. */
void window_watch(struct window *w, int fd, size_t sent, uint64_t now_ns);

#endif
