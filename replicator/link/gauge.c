// SPDX-License-Identifier: GPL-2.0-or-later
/* Measures the network while frames wait for it. Codec and window follow its speed. */
#include "link/internal.h"

#include <linux/tcp.h> /* the C library's struct tcp_info lacks the sums */

#include "link/window.h"

#define SAMPLE_NS (20 * VT_NS_PER_MS)
#define SAMPLE_BYTES (256u << 10) /* a burst of large frames is over within that time */

/* A small window leaves the network idle whenever this thread is late. So it is small only while
 * somebody gains by that. bytes_per_s is 0 if there is no new measurement. */
static void give_way(struct vl_conn *c, uint64_t bytes_per_s, uint32_t trip_us, uint64_t now_ns)
{
	uint64_t was = c->window;
	if (was == 0 && bytes_per_s == 0)
		return;
	if (!neighbours_commit(&c->link->neighbours, now_ns))
		c->window = 0;
	else if (bytes_per_s > 0)
		c->window = window_within(window_most(), bytes_per_s, trip_us);
	if (c->window != was)
		window_set(c->fd, c->window);
}

void vl_gauge(struct vl_conn *c, size_t sent, uint64_t now_ns)
{
	struct tcp_info info;
	socklen_t length = sizeof info;
	if (now_ns - c->gauged_ns < SAMPLE_NS && sent < SAMPLE_BYTES)
		return;
	c->gauged_ns = now_ns;
	if (getsockopt(c->fd, IPPROTO_TCP, TCP_INFO, &info, &length) < 0 ||
	    length < offsetof(struct tcp_info, tcpi_sndbuf_limited))
		return;
	const struct squeeze_sample sample = {info.tcpi_bytes_acked, info.tcpi_busy_time,
					      info.tcpi_rwnd_limited,
					      info.tcpi_notsent_bytes > 0 || c->send.busy};
	uint64_t bytes_per_s = squeeze_note(&c->squeeze, &sample, now_ns);
	give_way(c, bytes_per_s, info.tcpi_min_rtt, now_ns);
}
