/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How much of a bulk transfer may be on its way. TCP fills every queue before the narrowest place
 * of the network, and a commit or corosync's token then waits behind all of it. Private to the
 * link.
 */
#ifndef VMTWIN_PROTOCOL_LINK_WINDOW_H
#define VMTWIN_PROTOCOL_LINK_WINDOW_H

#include <stddef.h>
#include <stdint.h>

/* For a connection that carries so much, and whose shortest round trip took so long. */
uint64_t window_bytes(uint64_t bytes_per_s, uint32_t round_trip_us);

/*
 * Returns the largest buffer that a socket can have, which net.core.wmem_max decides. Nothing that
 * vmtwind starts has the right to force a larger one. 0: no size should be asked for.
 */
uint64_t window_most(void);

struct window_limit {
	uint64_t bytes;		      /* 0: none; the kernel chooses */
	uint64_t since_ns, free_rate; /* when it began, and the bytes a second before that */
};
struct window_network {
	uint64_t bytes_per_s;
	uint32_t shortest_us, recent_us; /* round trips */
};
/* After each measurement. A network that needs much more than `most` gets no limit. */
void window_fit(struct window_limit *limit, const struct window_network *net, uint64_t most,
		uint64_t now_ns);
void window_set(int fd, const struct window_limit *limit);

/* For a connection that always gives way, and has no measurements of its own. */
struct window {
	uint64_t since_ns, bytes;
	struct window_limit limit;
};
/* Takes note that so many bytes were sent on fd, and now and then fits its buffer to the rate. */
void window_watch(struct window *w, int fd, size_t sent, uint64_t now_ns);

#endif
