// SPDX-License-Identifier: GPL-2.0-or-later
/* Measures the network while frames wait for it. Codec and pace follow its speed. */
#include "protocol/link/internal.h"

#include <linux/tcp.h> /* the C library's struct tcp_info lacks the sums */

#define SAMPLE_NS (20 * VT_NS_PER_MS)
#define SAMPLE_BYTES (256u << 10) /* a burst of large frames is over within that time */

/*
 * Sets a pace only while another unit gains by that, because it leaves the network idle at times.
 * net->bytes_per_s is 0 if there is no new measurement.
 */
static void give_way(struct link_conn *c, const struct link_network *net, uint64_t now_ns)
{
	uint64_t was = c->pace.bytes_per_s;
	if (was == 0 && net->bytes_per_s == 0)
		return;
	if (!neighbours_are_committing(&c->link->neighbours, now_ns))
		c->pace = (struct link_pace){};
	else if (net->bytes_per_s > 0)
		link_pace_fit(&c->pace, net, now_ns);
	if (c->pace.bytes_per_s != was)
		link_pace_set(c->fd, &c->pace);
}

void link_gauge(struct link_conn *c, size_t sent, uint64_t now_ns)
{
	struct tcp_info info;
	socklen_t length = sizeof info;
	if (now_ns - c->gauged_ns < SAMPLE_NS && sent < SAMPLE_BYTES)
		return;
	c->gauged_ns = now_ns;
	if (getsockopt(c->fd, IPPROTO_TCP, TCP_INFO, &info, &length) < 0 ||
	    length < offsetof(struct tcp_info, tcpi_sndbuf_limited))
		return;
	bool waits = info.tcpi_notsent_bytes > 0 || c->send.busy;
	const struct compression_sample sample = {info.tcpi_bytes_acked, info.tcpi_busy_time,
						  info.tcpi_rwnd_limited, waits};
	const struct link_network net = {compression_on_sample(&c->compression, &sample, now_ns),
					 info.tcpi_min_rtt, info.tcpi_rtt};
	give_way(c, &net, now_ns);
}
