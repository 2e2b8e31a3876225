// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Throughput and round trip of the data link: two processes over loopback (or between two network
 * namespaces: --listen and --connect), each frame acknowledged as in a stream.
 *
 *   link-bench [seconds]                      both ends here
 *   link-bench --listen ADDR PORT             one end; runs until the other has finished
 *   link-bench --connect ADDR PORT [seconds]
 *   link-bench --cpu BYTES DEPTH FRAMES       both ends here; what a frame costs each of them,
 * which is less noisy than time when others use the machine
 */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/data/buf.h"
#include "protocol/link/link.h"
#include "protocol/system/pool.h"

#define BACKLOG_MAX (4u << 20)

struct bench {
	struct ring *ring;
	struct pool *pool;
	struct link *link;
	bool connector, up, failed;
	/* sender */
	uint32_t length;
	unsigned depth;		      /* frames in flight */
	uint64_t sent, acked, frames; /* frames: stops after so many; 0: after a time */
	bool running;
	struct ring_timer timer;
	/* receiver: acknowledgements of one batch go in one frame */
	uint8_t acks[64 << 10];
	struct vt_wbuf ack_buf;
};

static uint8_t payload[FRAME_PAYLOAD_MAX];

static void send_more(struct bench *b)
{
	while (b->running && b->sent - b->acked < b->depth && link_backlog(b->link) < BACKLOG_MAX) {
		if (b->frames && b->sent == b->frames) {
			b->running = false;
			if (b->acked == b->sent)
				ring_stop(b->ring);
			return;
		}
		struct frame_header h = {.type = FRAME_WRITE,
					 .length = b->length,
					 .seq = ++b->sent};
		link_send(b->link, &h, payload);
	}
}

static void on_idle(void *ctx)
{
	struct bench *b = ctx;
	if (b->ack_buf.len > 0) {
		struct frame_header h = {.type = FRAME_ACK, .length = (uint32_t)b->ack_buf.len};
		link_send(b->link, &h, b->acks);
		vt_wbuf_init(&b->ack_buf, b->acks, sizeof b->acks);
	}
	send_more(b);
}

static void on_frame(void *ctx, const struct frame_header *h, struct pool_buf *buf)
{
	struct bench *b = ctx;
	if (h->type == FRAME_ACK) {
		b->acked += h->length / 12;
		if (!b->running && b->acked == b->sent)
			ring_stop(b->ring);
	} else if (h->type == FRAME_CORE) {
		ring_stop(b->ring);
	} else {
		vt_put_u64(&b->ack_buf, h->seq);
		vt_put_u32(&b->ack_buf, 0);
	}
	pool_put(buf);
}

static void on_up(void *ctx)
{
	struct bench *b = ctx;
	b->up = true;
	if (b->connector)
		ring_stop(b->ring);
}

static void on_down(void *ctx, const char *text)
{
	struct bench *b = ctx;
	if (b->connector)
		fprintf(stderr, "link-bench: down: %s\n", text);
	b->failed = true;
	ring_stop(b->ring);
}

static void on_note(void *, [[maybe_unused]] enum vt_level level, const char *text)
{
	fprintf(stderr, "link-bench: %s\n", text);
}

static void on_time(struct ring_timer *t)
{
	struct bench *b = (struct bench *)((char *)t - offsetof(struct bench, timer));
	b->running = false;
	if (b->acked == b->sent)
		ring_stop(b->ring);
}

static double cpu_seconds(int who)
{
	struct rusage u;
	getrusage(who, &u);
	return (double)(u.ru_utime.tv_sec + u.ru_stime.tv_sec) +
	       (double)(u.ru_utime.tv_usec + u.ru_stime.tv_usec) / 1e6;
}

static void measure(struct bench *b, uint32_t length, unsigned depth, unsigned seconds)
{
	b->length = length;
	b->depth = depth;
	b->sent = b->acked = 0;
	b->running = true;
	double cpu = cpu_seconds(RUSAGE_SELF);
	uint64_t start = vt_boottime_ns();
	ring_timer_arm(b->ring, &b->timer, start + seconds * 1000000000ull);
	if (ring_run(b->ring) < 0 || b->failed)
		exit(1);
	double s = (double)(vt_boottime_ns() - start) / 1e9;
	printf("%8u bytes  depth %3u  %9.0f frames/s  %8.1f MB/s  %8.1f us each  sender's CPU "
	       "%3.0f%%\n",
	       length, depth, (double)b->acked / s, (double)b->acked * length / s / 1e6,
	       s * 1e6 * depth / (double)b->acked, (cpu_seconds(RUSAGE_SELF) - cpu) / s * 100);
	fflush(stdout);
}

static struct bench *open_end(const char *addr, uint16_t port, bool connector)
{
	struct vt_fail fail = {};
	struct bench *b = calloc(1, sizeof *b);
	struct link_config config = {.unit = "bench",
				     .unit_id = {7},
				     .key = {42},
				     .port = port,
				     .peer_port = port,
				     .rings = 1,
				     .connector = connector,
				     .timeout_ms = 5000};
	const struct link_events events = {.ctx = b,
					   .up = on_up,
					   .down = on_down,
					   .frame = on_frame,
					   .note = on_note};
	if (!b || ring_open(&b->ring, 256) < 0 || !(b->pool = pool_create(64)))
		exit(1);
	snprintf(config.self_addr[0], WMSG_ADDR_MAX, "%s", addr);
	snprintf(config.peer_addr[0], WMSG_ADDR_MAX, "%s", addr);
	b->connector = connector;
	b->timer.fire = on_time;
	vt_wbuf_init(&b->ack_buf, b->acks, sizeof b->acks);
	if (link_open(&b->link, b->ring, b->pool, &config, &events, &fail) < 0) {
		fprintf(stderr, "link-bench: %s\n", fail.text);
		exit(1);
	}
	ring_on_idle(b->ring, on_idle, b);
	link_enable(b->link, 1, connector ? 1 : 2, connector ? 2 : 1);
	return b;
}

static void close_end(struct bench *b)
{
	link_close(b->link);
	ring_close(b->ring);
	pool_destroy(b->pool);
	free(b);
}

static int run_listener(const char *addr, uint16_t port)
{
	struct bench *b = open_end(addr, port, false);
	int rc = ring_run(b->ring);
	close_end(b);
	return rc < 0;
}

static void say_bye(struct bench *b)
{
	struct frame_header bye = {.type = FRAME_CORE};
	link_send(b->link, &bye, NULL);
	while (link_backlog(b->link) > 0)
		ring_step(b->ring, vt_boottime_ns() + 10000000);
	close_end(b);
}

static int run_cpu(const char *addr, uint16_t port, pid_t listener, char **args)
{
	struct bench *b = open_end(addr, port, true);
	if (ring_run(b->ring) < 0 || !b->up)
		return 1;
	b->length = (uint32_t)strtoul(args[0], NULL, 10);
	b->depth = (unsigned)strtoul(args[1], NULL, 10);
	b->frames = strtoull(args[2], NULL, 10);
	if (b->length > FRAME_PAYLOAD_MAX || b->depth == 0 || b->frames == 0)
		return 2;
	b->running = true;
	double cpu = cpu_seconds(RUSAGE_SELF);
	uint64_t start = vt_boottime_ns();
	if (ring_run(b->ring) < 0 || b->failed)
		return 1;
	double us = (double)(vt_boottime_ns() - start) / 1e3 / (double)b->frames;
	cpu = cpu_seconds(RUSAGE_SELF) - cpu;
	say_bye(b);
	waitpid(listener, NULL, 0);
	printf("%s bytes  depth %s  CPU us a frame: sender %.2f receiver %.2f  time %.2f\n",
	       args[0], args[1], cpu * 1e6 / strtod(args[2], NULL),
	       cpu_seconds(RUSAGE_CHILDREN) * 1e6 / strtod(args[2], NULL), us);
	return 0;
}

static int run_connector(const char *addr, uint16_t port, unsigned seconds)
{
	struct bench *b = open_end(addr, port, true);
	if (ring_run(b->ring) < 0 || !b->up)
		return 1;
	measure(b, 0, 1, seconds);
	measure(b, 4096, 1, seconds);
	measure(b, 4096, 32, seconds);
	measure(b, 4096, 256, seconds);
	measure(b, 65536, 32, seconds);
	measure(b, FRAME_PAYLOAD_MAX, 1, seconds);
	measure(b, FRAME_PAYLOAD_MAX, 4, seconds);
	say_bye(b);
	return 0;
}

int main(int argc, char **argv)
{
	for (size_t i = 0; i < sizeof payload; i++)
		payload[i] = (uint8_t)(i * 2654435761u >> 13);
	if (argc == 4 && strcmp(argv[1], "--listen") == 0)
		return run_listener(argv[2], (uint16_t)atoi(argv[3]));
	if (argc >= 4 && strcmp(argv[1], "--connect") == 0)
		return run_connector(argv[2], (uint16_t)atoi(argv[3]),
				     argc > 4 ? (unsigned)atoi(argv[4]) : 2);
	uint16_t port = (uint16_t)(20000 + getpid() % 10000);
	pid_t child = fork();
	if (child == 0)
		return run_listener("127.0.0.1", port);
	bool cpu = argc == 5 && strcmp(argv[1], "--cpu") == 0;
	int rc;
	if (cpu)
		rc = run_cpu("127.0.0.1", port, child, argv + 2);
	else
		rc = run_connector("127.0.0.1", port, argc > 1 ? (unsigned)atoi(argv[1]) : 2);
	kill(child, SIGTERM);
	waitpid(child, NULL, 0);
	return rc;
}
