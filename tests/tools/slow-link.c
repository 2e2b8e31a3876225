// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A slow network between two taps, for kernels without netem. What arrives on A takes its time on a
 * wire of the given rate, and leaves on B after the delay. What arrives on B leaves on A at once.
 * So the delay is what a round trip gains. tbf could limit the rate too, but it lets a burst pass
 * in no time, and a commit is such a burst.
 *
 *   slow-link TAP_A TAP_B MBIT_PER_S MICROSECONDS
 *
 * Makes both taps, prints "ready", and ends with its parent or with one of the taps. Segments pass
 * as large as the sender's kernel made them, which saves processor time; so nearly all of the rate
 * is payload. What would wait too long for the wire is dropped, as a switch does.
 */
#include <errno.h>
#include <fcntl.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <linux/virtio_net.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>

#define PACKET_MAX (66u << 10) /* a whole TCP segment of 64 KiB with all headers */
#define QUEUE_MAX 4096u	       /* packets under way */
#define QUEUE_BYTES_MAX (64u << 20)
#define BURST_MAX 64	      /* packets of one side before the other one is looked at */
#define WAIT_MAX_NS 50000000u /* for the wire */
#define NUMBER_MAX 10000000ul

struct packet {
	uint64_t due_ns;
	size_t length;
	uint8_t *data;
};

struct queue {
	struct packet packet[QUEUE_MAX];
	uint32_t first, count;
	size_t bytes;
	uint64_t mbit_per_s, delay_ns;
	uint64_t wire_free_ns; /* when the last packet is on the wire */
};

static uint64_t now_ns(void)
{
	struct timespec t;
	clock_gettime(CLOCK_MONOTONIC, &t);
	return (uint64_t)t.tv_sec * 1000000000ull + (uint64_t)t.tv_nsec;
}

static int fail(const char *what, const char *name)
{
	fprintf(stderr, "slow-link: %s %s: %s\n", what, name, strerror(errno));
	return -1;
}

/* With a header for each packet that says how far it is checksummed and segmented. */
static int open_tap(const char *name)
{
	struct ifreq request = {.ifr_flags = IFF_TAP | IFF_NO_PI | IFF_VNET_HDR};
	int fd = open("/dev/net/tun", O_RDWR | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0)
		return fail("can't open", "/dev/net/tun");
	snprintf(request.ifr_name, sizeof request.ifr_name, "%s", name);
	if (ioctl(fd, TUNSETIFF, &request) < 0 ||
	    ioctl(fd, TUNSETOFFLOAD, TUN_F_CSUM | TUN_F_TSO4 | TUN_F_TSO6 | TUN_F_TSO_ECN) < 0) {
		fail("can't make the tap", name);
		close(fd);
		return -1;
	}
	return fd;
}

/* False: the tap is gone. A packet that the other side does not take is lost, as on any network. */
static bool pass_at_once(int from, int to)
{
	static uint8_t data[PACKET_MAX];
	for (int i = 0; i < BURST_MAX; i++) {
		ssize_t n = read(from, data, sizeof data);
		if (n < 0)
			return errno == EAGAIN || errno == EINTR;
		if (write(to, data, (size_t)n) < 0 && errno == EBADFD)
			return false;
	}
	return true;
}

static void put(struct queue *q, const uint8_t *data, size_t length)
{
	uint64_t now = now_ns(), begin_ns = q->wire_free_ns > now ? q->wire_free_ns : now;
	if (q->count == QUEUE_MAX || q->bytes + length > QUEUE_BYTES_MAX ||
	    begin_ns - now > WAIT_MAX_NS)
		return;
	uint8_t *copy = malloc(length);
	if (!copy)
		return;
	memcpy(copy, data, length);
	q->wire_free_ns = begin_ns + length * 8000 / q->mbit_per_s;
	q->packet[(q->first + q->count) % QUEUE_MAX] =
	    (struct packet){.due_ns = q->wire_free_ns + q->delay_ns,
			    .length = length,
			    .data = copy};
	q->count++;
	q->bytes += length;
}

static bool take_in(struct queue *q, int from)
{
	static uint8_t data[PACKET_MAX];
	for (int i = 0; i < BURST_MAX; i++) {
		ssize_t n = read(from, data, sizeof data);
		if (n < 0)
			return errno == EAGAIN || errno == EINTR;
		put(q, data, (size_t)n);
	}
	return true;
}

static bool send_due(struct queue *q, int to)
{
	while (q->count > 0 && q->packet[q->first].due_ns <= now_ns()) {
		struct packet *p = &q->packet[q->first];
		bool gone = write(to, p->data, p->length) < 0 && errno == EBADFD;
		free(p->data);
		q->bytes -= p->length;
		q->first = (q->first + 1) % QUEUE_MAX;
		q->count--;
		if (gone)
			return false;
	}
	return true;
}

static void wait_for_work(const struct queue *q, struct pollfd tap[2])
{
	struct timespec left = {};
	if (q->count > 0) {
		uint64_t due = q->packet[q->first].due_ns, now = now_ns();
		uint64_t ns = due > now ? due - now : 0;
		left.tv_sec = (time_t)(ns / 1000000000ull);
		left.tv_nsec = (long)(ns % 1000000000ull);
	}
	ppoll(tap, 2, q->count > 0 ? &left : NULL, NULL);
}

/* 0: it is not a number within the limit. */
static uint64_t number(const char *text)
{
	char *end;
	unsigned long n = strtoul(text, &end, 10);
	return *end || n > NUMBER_MAX ? 0 : n;
}

int main(int argc, char **argv)
{
	static struct queue queue;
	if (argc == 5) {
		queue.mbit_per_s = number(argv[3]);
		queue.delay_ns = number(argv[4]) * 1000;
	}
	if (queue.mbit_per_s == 0 || queue.delay_ns == 0) {
		fprintf(stderr, "usage: slow-link TAP_A TAP_B MBIT_PER_S MICROSECONDS (1 to %lu)\n",
			NUMBER_MAX);
		return 2;
	}
	prctl(PR_SET_PDEATHSIG, SIGTERM);
	prctl(PR_SET_TIMERSLACK, 1);
	struct pollfd tap[2] = {{.events = POLLIN}, {.events = POLLIN}};
	for (int i = 0; i < 2; i++) {
		tap[i].fd = open_tap(argv[1 + i]);
		if (tap[i].fd < 0)
			return 1;
	}
	puts("ready");
	fflush(stdout);
	while (take_in(&queue, tap[0].fd) && pass_at_once(tap[1].fd, tap[0].fd) &&
	       send_due(&queue, tap[1].fd))
		wait_for_work(&queue, tap);
	fprintf(stderr, "slow-link: a tap is gone\n");
	return 1;
}
