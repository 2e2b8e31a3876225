// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/link/pace.h"

#include <linux/tcp.h> /* the C library's struct tcp_info lacks the shortest round trip */
#include <netinet/in.h>
#include <stdbool.h>
#include <sys/param.h>
#include <sys/socket.h>

#include "base/os/clock.h"

#define SAMPLE_MS 50
/* A paced connection sends about a millisecond's data in one piece, but at least some packets. */
#define PIECE_US 1500
#define PIECE_BYTES 8192
#define CYCLE_SAMPLES 10 /* in which a slow rise makes up for one cut */
#define FOREIGN_LASTS_NS (10000 * VT_NS_PER_MS)

static bool has_queue(const struct link_pace *pace, const struct link_network *net)
{
	uint64_t empty_us = MAX(net->shortest_us, pace->foreign_us);
	uint64_t piece_us = PIECE_US + PIECE_BYTES * UINT64_C(1000000) / MAX(net->bytes_per_s, 1);
	return net->recent_us > empty_us + empty_us / 2 + piece_us;
}

static uint64_t a_little_below(uint64_t bytes_per_s)
{
	return bytes_per_s / 8 * 7;
}

/* It is quick if the bottleneck is far: a host has stalled, or the first rate was too low. */
static uint64_t faster_pace(const struct link_pace *pace)
{
	bool is_far =
	    pace->bytes_per_s < a_little_below(pace->best_rate) || pace->rises > CYCLE_SAMPLES;
	return pace->bytes_per_s + pace->bytes_per_s / (is_far ? 8 : 64);
}

/*
 * The pace stays below the measured rate until the queue is gone, and then rises. The rate does not
 * fall while a queue of our own drains. If it halves, the delay has another cause, such as traffic
 * that does not yield or a longer route, and yielding helps nobody.
 */
void link_pace_fit(struct link_pace *pace, const struct link_network *net, uint64_t now_ns)
{
	bool expired = now_ns - pace->foreign_ns >= FOREIGN_LASTS_NS;
	pace->foreign_us = expired ? 0 : MIN(pace->foreign_us, net->recent_us);
	pace->best_rate = MAX(net->bytes_per_s, pace->best_rate - pace->best_rate / 256);
	if (!has_queue(pace, net)) {
		uint64_t faster = faster_pace(pace);
		pace->rises++;
		pace->bytes_per_s = faster / 4 < net->bytes_per_s ? faster : 0;
		pace->full_rate = 0;
	} else if (net->bytes_per_s < pace->full_rate / 2) {
		*pace = (struct link_pace){.foreign_us = net->recent_us, .foreign_ns = now_ns};
	} else {
		pace->full_rate = MAX(pace->full_rate, net->bytes_per_s);
		pace->rises = 0;
		/* One low rate may only be a stall of this host. */
		pace->bytes_per_s =
		    MAX(a_little_below(net->bytes_per_s), pace->bytes_per_s / 4 * 3);
	}
}

void link_pace_set(int fd, const struct link_pace *pace)
{
	unsigned long rate = pace->bytes_per_s ? pace->bytes_per_s : ~0ul;
	setsockopt(fd, SOL_SOCKET, SO_MAX_PACING_RATE, &rate, sizeof rate);
}

void link_pace_watch(struct link_pacer *p, int fd, uint64_t now_ns)
{
	struct tcp_info info = {};
	uint64_t ms = (now_ns - p->measured_ns) / VT_NS_PER_MS;
	if (ms < SAMPLE_MS ||
	    getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &(socklen_t){sizeof info}) < 0)
		return;
	const struct link_network net = {(info.tcpi_bytes_acked - p->acked_bytes) * 1000 / ms,
					 info.tcpi_min_rtt, info.tcpi_rtt};
	/* After a pause the rate is not that of the network. */
	if (ms < 2 * SAMPLE_MS) {
		link_pace_fit(&p->pace, &net, now_ns);
		link_pace_set(fd, &p->pace);
	}
	p->measured_ns = now_ns;
	p->acked_bytes = info.tcpi_bytes_acked;
}
