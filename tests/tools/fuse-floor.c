// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The least that a FUSE file system can do: it has one file, `disk`, and hands its reads and writes
 * to another file. What it costs is the kernel's part of what vmtwin costs (tests/bench/floor).
 *
 *	fuse-floor device|ring|passthrough FILE DIRECTORY
 *
 * device: requests are read from /dev/fuse, as vmtwin does it. ring: FUSE over io_uring, Linux 6.14
 * with fuse.enable_uring=1. passthrough: the kernel does it all, Linux 6.9. It prints "ready", and
 * ends when DIRECTORY is unmounted. Exit 2: this kernel can't do it.
 */
#include <err.h>
#include <errno.h>
#include <fcntl.h>
#include <liburing.h>
#include <linux/fuse.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/sysinfo.h>
#include <unistd.h>

#include "base/log.h"

#define PAGE 4096u
#define PAYLOAD (1u << 20)
#define SLOTS 40u      /* requests at a time; with the ring: for each processor */
#define LOOK_NS 20000u /* as the worker: see system/ring.c */
#define DISK_NODE 2

/* What the headers of Debian 12 do not have yet. */
#define WANTS_PASSTHROUGH (1u << (37 - 32))
#define WANTS_RING (1u << (41 - 32))
#define OPENS_PARALLEL (1u << 6)
#define OPENS_PASSTHROUGH (1u << 7)
#define MINOR_WITH_RING 42
enum { RING_REGISTER = 1, RING_COMMIT_AND_FETCH = 2 };
struct ring_head {
	char in_out[128], op_in[128];
	uint64_t flags, commit_id;
	uint32_t payload_size, padding;
	uint64_t reserved;
};
struct ring_command {
	uint64_t flags, commit_id;
	uint16_t queue;
	uint8_t padding[6];
};
struct backing {
	int32_t fd;
	uint32_t flags;
	uint64_t padding;
};
#define BACKING_OPEN _IOW(229, 1, struct backing)
struct init_out {
	uint32_t major, minor, max_readahead, flags;
	uint16_t max_background, congestion_threshold;
	uint32_t max_write, time_gran;
	uint16_t max_pages, map_alignment;
	uint32_t flags2, max_stack_depth, unused[6];
};
struct open_out {
	uint64_t handle;
	uint32_t flags;
	int32_t backing;
};

struct slot {
	struct ring_head head;
	struct iovec iov[2];
	struct fuse_in_header in;
	uint8_t *payload; /* a page lies before it */
	uint16_t queue;
	bool at_disk;
	struct slot *next;
};

struct server {
	struct io_uring ring;
	int device, file, backing;
	uint32_t wants;
	struct slot *free;
};

static struct slot *new_slot(void)
{
	struct slot *slot = calloc(1, sizeof *slot);
	uint8_t *mem =
	    mmap(NULL, PAGE + PAYLOAD, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	if (!slot || mem == MAP_FAILED)
		errx(1, "no memory");
	slot->payload = mem + PAGE;
	slot->iov[0] = (struct iovec){&slot->head, sizeof slot->head};
	slot->iov[1] = (struct iovec){slot->payload, PAYLOAD};
	return slot;
}

static struct io_uring_sqe *sqe_for(struct server *s, struct slot *slot)
{
	struct io_uring_sqe *sqe = io_uring_get_sqe(&s->ring);
	if (!sqe)
		errx(1, "the ring is full");
	memset(sqe, 0, 2 * sizeof *sqe);
	io_uring_sqe_set_data(sqe, slot);
	return sqe;
}

static void command(struct server *s, struct slot *slot, uint32_t what)
{
	const struct ring_command c = {.commit_id = slot->head.commit_id, .queue = slot->queue};
	struct io_uring_sqe *sqe = sqe_for(s, slot);
	io_uring_prep_rw(IORING_OP_URING_CMD, sqe, s->device, slot->iov, 2, 0);
	sqe->cmd_op = what;
	memcpy((char *)sqe + offsetof(struct io_uring_sqe, cmd), &c, sizeof c);
}

static void answer(struct server *s, struct slot *slot, int error, const void *data, size_t size)
{
	struct fuse_out_header out = {(uint32_t)(sizeof out + size), error, slot->in.unique};
	const struct iovec iov[] = {{&out, sizeof out}, {(void *)data, size}};
	if (!slot->head.commit_id) {
		if (writev(s->device, iov, 2) < 0 && errno != ENOENT)
			err(1, "answer");
		slot->next = s->free;
		s->free = slot;
		return;
	}
	memcpy(slot->head.in_out, &out, sizeof out);
	if (size > 0 && data != slot->payload)
		memcpy(slot->payload, data, size);
	slot->head.payload_size = (uint32_t)size;
	command(s, slot, RING_COMMIT_AND_FETCH);
}

static void init(struct server *s, struct slot *slot, const struct fuse_init_in *in)
{
	const struct init_out out = {
	    .major = FUSE_KERNEL_VERSION,
	    .minor = MINOR_WITH_RING,
	    .flags = FUSE_ASYNC_DIO | FUSE_BIG_WRITES | FUSE_MAX_PAGES | FUSE_INIT_EXT,
	    .flags2 = s->wants,
	    .max_background = 512,
	    .congestion_threshold = 512,
	    .max_write = PAYLOAD,
	    .max_pages = PAYLOAD / PAGE,
	    .max_stack_depth = 1,
	};
	if ((in->flags2 & s->wants) != s->wants)
		errx(2, "this kernel does not offer it");
	answer(s, slot, 0, &out, sizeof out);
	if (s->wants == WANTS_PASSTHROUGH)
		s->backing = ioctl(s->device, BACKING_OPEN, &(struct backing){.fd = s->file});
	if (s->backing < 0)
		err(2, "passthrough");
	for (unsigned i = 0; s->wants == WANTS_RING && i < SLOTS * get_nprocs_conf(); i++) {
		struct slot *one = new_slot();
		one->queue = (uint16_t)(i / SLOTS);
		command(s, one, RING_REGISTER);
	}
	puts("ready");
	fflush(stdout);
}

static struct fuse_attr attr_of(const struct server *s, uint64_t node)
{
	return (struct fuse_attr){.ino = node,
				  .size = (uint64_t)lseek(s->file, 0, SEEK_END),
				  .mode = node == DISK_NODE ? S_IFREG | 0600 : S_IFDIR | 0700,
				  .nlink = 1};
}

static void open_disk(struct server *s, struct slot *slot)
{
	const struct open_out out = {.flags = s->backing ? OPENS_PASSTHROUGH
							 : FOPEN_DIRECT_IO | OPENS_PARALLEL,
				     .backing = s->backing};
	answer(s, slot, 0, &out, sizeof out);
}

static void to_disk(struct server *s, struct slot *slot, int op, const struct fuse_read_in *in)
{
	slot->at_disk = true;
	io_uring_prep_rw(op, sqe_for(s, slot), s->file, slot->payload, in->size, in->offset);
}

static void serve(struct server *s, struct slot *slot, const void *in, const void *argument)
{
	memcpy(&slot->in, in, sizeof slot->in);
	switch (slot->in.opcode) {
	case FUSE_INIT:
		init(s, slot, argument);
		break;
	case FUSE_LOOKUP: {
		const struct fuse_entry_out out = {DISK_NODE, .attr = attr_of(s, DISK_NODE)};
		answer(s, slot, 0, &out, sizeof out);
		break;
	}
	case FUSE_GETATTR: {
		const struct fuse_attr_out out = {.attr = attr_of(s, slot->in.nodeid)};
		answer(s, slot, 0, &out, sizeof out);
		break;
	}
	case FUSE_OPEN:
		open_disk(s, slot);
		break;
	case FUSE_READ:
		to_disk(s, slot, IORING_OP_READ, argument);
		break;
	case FUSE_WRITE: /* its argument begins like that of a read */
		to_disk(s, slot, IORING_OP_WRITE, argument);
		break;
	case FUSE_FSYNC:
		slot->at_disk = true;
		io_uring_prep_fsync(sqe_for(s, slot), s->file, IORING_FSYNC_DATASYNC);
		break;
	default:
		answer(s, slot, -ENOSYS, NULL, 0); /* refused, if nobody waits for an answer */
	}
}

static void disk_done(struct server *s, struct slot *slot, int res)
{
	const struct fuse_write_out written = {.size = (uint32_t)res};
	slot->at_disk = false;
	if (res < 0)
		answer(s, slot, res, NULL, 0);
	else if (slot->in.opcode == FUSE_WRITE)
		answer(s, slot, 0, &written, sizeof written);
	else
		answer(s, slot, 0, slot->payload, (size_t)res);
}

/* So that a write's bytes begin with a page. */
static void read_device(struct server *s)
{
	const size_t before = sizeof(struct fuse_in_header) + sizeof(struct fuse_write_in);
	for (;;) {
		struct slot *slot = s->free ? s->free : new_slot();
		uint8_t *at = slot->payload - before;
		s->free = slot;
		if (read(s->device, at, before + PAYLOAD) < 0)
			break;
		s->free = slot->next;
		serve(s, slot, at, at + sizeof(struct fuse_in_header));
	}
	if (errno == ENODEV)
		exit(0);
}

static bool is_announced(const struct server *s)
{
	return IO_URING_READ_ONCE(*s->ring.sq.kflags) & IORING_SQ_TASKRUN;
}

static void wait_for_one(struct server *s, bool *soon)
{
	uint64_t began = vt_boottime_ns();
	bool there = false;
	if (*soon && io_uring_sq_ready(&s->ring) > 0)
		io_uring_submit_and_get_events(&s->ring);
	while (*soon && !there && vt_boottime_ns() - began < LOOK_NS)
		there = io_uring_cq_ready(&s->ring) > 0 || is_announced(s);
	if (!there)
		io_uring_submit_and_wait(&s->ring, 1);
	*soon = vt_boottime_ns() - began < LOOK_NS;
	for (unsigned had = -1u; had != io_uring_cq_ready(&s->ring) && is_announced(s);) {
		had = io_uring_cq_ready(&s->ring);
		io_uring_get_events(&s->ring);
	}
	*soon &= io_uring_cq_ready(&s->ring) > 0;
}

static void completed(struct server *s, struct slot *slot, int res, bool more)
{
	if (!slot && !more)
		io_uring_prep_poll_multishot(sqe_for(s, NULL), s->device, POLLIN);
	if (!slot)
		read_device(s);
	else if (slot->at_disk)
		disk_done(s, slot, res);
	else if (res == 0)
		serve(s, slot, slot->head.in_out, slot->head.op_in);
	else if (res != -ENOTCONN && res != -ECONNABORTED) /* unmounted */
		errx(1, "FUSE over io_uring: %s", strerror(-res));
}

int main(int argc, char **argv)
{
	static struct server s;
	char options[80];
	if (argc != 4)
		errx(64, "usage: fuse-floor device|ring|passthrough FILE DIRECTORY");
	if (strcmp(argv[1], "device") != 0)
		s.wants = strcmp(argv[1], "ring") == 0 ? WANTS_RING : WANTS_PASSTHROUGH;
	s.file = open(argv[2], O_RDWR | O_DIRECT);
	s.device = open("/dev/fuse", O_RDWR | O_NONBLOCK);
	if (s.file < 0 || s.device < 0)
		err(1, "%s", s.file < 0 ? argv[2] : "/dev/fuse");
	if (io_uring_queue_init(4096, &s.ring,
				IORING_SETUP_SQE128 | IORING_SETUP_SINGLE_ISSUER |
				    IORING_SETUP_DEFER_TASKRUN | IORING_SETUP_TASKRUN_FLAG) < 0)
		errx(2, "this kernel's io_uring is too old");
	snprintf(options, sizeof options, "fd=%d,rootmode=40000,user_id=0,group_id=0", s.device);
	if (mount("floor", argv[3], "fuse", 0, options) < 0)
		err(1, "%s", argv[3]);
	completed(&s, NULL, 0, false);
	for (bool soon = false;;) {
		struct io_uring_cqe *cqe;
		wait_for_one(&s, &soon);
		for (unsigned n = io_uring_cq_ready(&s.ring);
		     n > 0 && io_uring_peek_cqe(&s.ring, &cqe) == 0; n--) {
			struct io_uring_cqe one = *cqe;
			io_uring_cqe_seen(&s.ring, cqe);
			completed(&s, io_uring_cqe_get_data(&one), one.res,
				  one.flags & IORING_CQE_F_MORE);
		}
	}
}
