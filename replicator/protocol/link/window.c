// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/link/window.h"

#include <linux/tcp.h> /* the C library's struct tcp_info lacks the shortest round trip */
#include <netinet/in.h>
#include <stdbool.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/os/clock.h"

#define SAMPLE_MS 50
#define QUEUE_US 2000	       /* extra time in the buffer, so that the sender is woken in time */
#define BYTES_MIN (192u << 10) /* the kernel sends 64 KiB in one piece */
#define BYTES_MAX (64u << 20)
#define DRAIN_NS (250 * VT_NS_PER_MS) /* until then a long queue may still be our own */
#define LIMIT_NS (10000 * VT_NS_PER_MS)

/* The window covers two round trips, so that the rate can grow while the network has room. */
uint64_t window_bytes(uint64_t bytes_per_s, uint32_t round_trip_us)
{
	uint64_t bytes = bytes_per_s / 1000 * (2 * (uint64_t)round_trip_us + QUEUE_US) / 1000;
	return MIN(MAX(bytes, BYTES_MIN), BYTES_MAX);
}

static int set_size(int fd, uint64_t bytes)
{
	return setsockopt(fd, SOL_SOCKET, SO_SNDBUF, &(int){(int)(bytes / 2)}, sizeof(int));
}

static int leave_to_kernel(int fd)
{
	return setsockopt(fd, SOL_SOCKET, SO_BUF_LOCK, &(int){0}, sizeof(int));
}

uint64_t window_max_bytes(void)
{
	int max_bytes = 0, fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (fd < 0)
		return 0;
	if (set_size(fd, BYTES_MAX) == 0 && leave_to_kernel(fd) == 0)
		getsockopt(fd, SOL_SOCKET, SO_SNDBUF, &max_bytes, &(socklen_t){sizeof max_bytes});
	close(fd);
	return (uint64_t)max_bytes;
}

/*
 * Traffic that does not yield may keep the queue full. So the limit always allows a third of the
 * unlimited rate, and is lifted every LIMIT_NS to measure that rate again.
 */
void window_fit(struct window_limit *limit, const struct window_network *net, uint64_t max_bytes,
		uint64_t now_ns)
{
	if (limit->bytes == 0)
		*limit = (struct window_limit){.since_ns = now_ns, .free_rate = net->bytes_per_s};
	uint64_t bytes = window_bytes(net->bytes_per_s, net->shortest_us);
	if (now_ns - limit->since_ns > DRAIN_NS)
		bytes = MAX(bytes, limit->free_rate / 3 * net->recent_us / 1000000);
	bool fits = bytes / 3 * 2 <= max_bytes; /* that is still more than one round trip needs */
	limit->bytes = fits && now_ns - limit->since_ns < LIMIT_NS ? MIN(bytes, max_bytes) : 0;
}

void window_set(int fd, const struct window_limit *limit)
{
	if (limit->bytes)
		set_size(fd, limit->bytes);
	else
		leave_to_kernel(fd);
}

void window_watch(struct window *w, int fd, size_t sent, uint64_t now_ns)
{
	struct tcp_info info = {.tcpi_min_rtt = 0};
	uint64_t ms = (now_ns - w->since_ns) / VT_NS_PER_MS;
	w->bytes += sent;
	if (ms < SAMPLE_MS ||
	    getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &(socklen_t){sizeof info}) < 0)
		return;
	const struct window_network net = {w->bytes * 1000 / ms, info.tcpi_min_rtt, info.tcpi_rtt};
	window_fit(&w->limit, &net, window_max_bytes(), now_ns);
	window_set(fd, &w->limit);
	w->since_ns = now_ns;
	w->bytes = 0;
}
