// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/path/view/views.h"

#include <fcntl.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/process/passed_fd.h"
#include "mirror/path/changes/written.h"
#include "mirror/path/stream/frames.h"

#define ASKED_MAX 64 /* unanswered requests, so that the socket always has room */
#define KNOWN 16384u /* grains that are remembered as saved; for others the server is asked */
/*
 * A wait of LONG_WAIT_NS or more counts as debt, and half of the time that passes is forgiven. A
 * view ends when its debt exceeds DEBT_MAX_NS.
 */
#define LONG_WAIT_NS (250 * VT_NS_PER_MS)
#define DEBT_MAX_NS (5000 * VT_NS_PER_MS)

struct path_view {
	struct data_path *path;
	struct path_op *op; /* the barrier, and then the wait for the socket */
	unsigned place;
	int fd;
	bool (*fit)(void *ctx);
	void *ctx;
	enum { BEFORE_MOMENT, AT_MOMENT, AFTER_MOMENT } stage;
	bool over;
	uint64_t table; /* the id for a table of hashes of this view */
	struct ring_timer limit;
	struct path_queue waiting;
	/* The first waiting operation that the server has not been asked about. */
	struct path_op *unasked;
	unsigned asked;
	uint64_t debt_ns, counted_ns; /* the debt, and the time up to which it is counted */
	struct known {
		uint64_t inode, grain;
	} known[KNOWN];
};

/* `passed` is a descriptor that goes with the message, or -1. */
static bool send_with(int fd, const struct view_msg *msg, int passed)
{
	uint8_t packet[VIEW_MSG_SIZE];
	view_msg_encode(msg, packet);
	return vt_send_with_fd(fd, packet, sizeof packet, passed) == sizeof packet;
}

static bool send_view_msg(int fd, const struct view_msg *msg)
{
	return send_with(fd, msg, -1);
}

/*
 * The server sees the shutdown at once. It also wakes on_socket(), which releases the waiting
 * changes.
 */
static void end(struct path_view *v, enum view_kind why)
{
	if (!v->over)
		send_view_msg(v->fd, &(struct view_msg){.kind = why});
	v->over = true;
	shutdown(v->fd, SHUT_RDWR);
}

void views_end(struct data_path *path, enum view_kind why)
{
	for (unsigned i = 0; i < VIEWS_MAX; i++)
		if (path->view[i])
			end(path->view[i], why);
}

static void forget(struct path_view *v)
{
	ring_timer_cancel(v->path->ring, &v->limit);
	v->path->view[v->place] = NULL;
	written_hashing_ends(v->path, v->table, false);
	path_release_range(v->op);
	path_op_free(v->op);
	close(v->fd);
	path_pump(v->path);
	free(v);
}

/* ---- before a range is overwritten ----------------------------------------------------------- */

static struct known *known_at(struct path_view *v, uint64_t inode, uint64_t grain)
{
	return &v->known[(grain + inode * 40503u) % KNOWN];
}

static bool is_saved(struct path_view *v, const struct view_msg *r)
{
	for (uint64_t g = r->offset / VIEW_GRAIN; g * VIEW_GRAIN < r->offset + r->length; g++) {
		const struct known *k = known_at(v, r->inode, g);
		if (k->inode != r->inode || k->grain != g)
			return false;
	}
	return true;
}

static void note_saved(struct path_view *v, const struct view_msg *r)
{
	for (uint64_t g = r->offset / VIEW_GRAIN;
	     r->length <= PATH_BATCH && g * VIEW_GRAIN < r->offset + r->length; g++)
		*known_at(v, r->inode, g) = (struct known){r->inode, g};
}

static void ask(struct path_view *v)
{
	for (; v->unasked && v->asked < ASKED_MAX; v->unasked = v->unasked->queue_next, v->asked++)
		if (!send_view_msg(v->fd, &v->unasked->view.request))
			end(v, VIEW_SLOW);
}

static void limit_wait(struct path_view *v, uint64_t since_ns)
{
	ring_timer_arm(v->path->ring, &v->limit, since_ns + VIEW_WAIT_MS * VT_NS_PER_MS);
}

/* Queues op at the next view that needs its range. Returns false if no further view does. */
static bool wait_for_next(struct path_op *op)
{
	while (op->view.next < VIEWS_MAX) {
		struct path_view *v = op->path->view[op->view.next++];
		if (!v || v->over || v->stage == BEFORE_MOMENT || is_saved(v, &op->view.request))
			continue;
		op->view.since_ns = vt_boottime_ns();
		if (!v->waiting.head)
			limit_wait(v, op->view.since_ns);
		path_queue_push(&v->waiting, op);
		v->unasked = v->unasked ? v->unasked : op;
		ask(v);
		return true;
	}
	return false;
}

bool views_save(struct path_op *op, bool zeroes, void (*again)(struct path_op *op, int res))
{
	if (op->length == 0)
		return false;
	bool frees = zeroes && op->zero_mode & FALLOC_FL_PUNCH_HOLE;
	op->view.request = (struct view_msg){frees ? VIEW_SAVE : VIEW_GROW, op->inode->ino,
					     op->offset, op->length};
	op->view.zeroes = zeroes;
	op->view.again = again;
	if (wait_for_next(op)) {
		op->path->running++;
		return true;
	}
	op->view.next = 0; /* op may be reused for another range */
	return false;
}

bool views_save_tail(struct path_op *op, const struct store_inode *file)
{
	const struct metaop_op *m = &op->meta;
	if (op->frame != FRAME_META || m->kind != METAOP_SETATTR || !(m->flags & METAOP_SET_SIZE) ||
	    !file || m->size >= INT64_MAX)
		return false;
	op->view.request = (struct view_msg){VIEW_SAVE, file->ino, m->size, INT64_MAX - m->size};
	return wait_for_next(op);
}

/* One long wait is tolerated. Many of them mean that the disk cannot serve both guest and view. */
static void count_wait(struct path_view *v, uint64_t since_ns)
{
	uint64_t now = vt_boottime_ns(), forgiven_ns = (now - v->counted_ns) / 2;
	if (now - since_ns < LONG_WAIT_NS)
		return;
	v->debt_ns = v->debt_ns > forgiven_ns ? v->debt_ns - forgiven_ns : 0;
	v->debt_ns += now - (since_ns > v->counted_ns ? since_ns : v->counted_ns);
	v->counted_ns = now;
	if (v->debt_ns > DEBT_MAX_NS)
		end(v, VIEW_SLOW);
}

static void let_go(struct path_view *v)
{
	struct path_op *op = path_queue_pop(&v->waiting);
	note_saved(v, &op->view.request);
	count_wait(v, op->view.since_ns);
	if (!op->view.again) {
		path_queue_ready(op);
		return;
	}
	op->path->running--;
	if (!op->path->hooks->overwrites(op, op->view.zeroes, op->view.again))
		op->view.again(op, 0);
}

/* ---- the server's answers -------------------------------------------------------------------- */

static void listen_to(struct path_view *v);

static void take_answer(struct path_view *v, enum view_answer answer)
{
	if (answer == VIEW_HASHED) {
		written_hashing_ends(v->path, v->table, true);
	} else if (v->stage == AT_MOMENT) {
		v->stage = AFTER_MOMENT;
		if (answer == VIEW_HASHES)
			written_hashing_begins(v->path, v->table);
		path_release_range(v->op);
	} else if (v->asked > 0) {
		v->asked--;
		let_go(v);
	} else {
		end(v, VIEW_STOPS);
	}
}

static void on_socket(struct ring_op *io, int res, bool more)
{
	struct path_view *v = ((struct path_op *)io)->ctx;
	ssize_t got = 0;
	(void)res, (void)more;
	while (!v->over) {
		uint8_t answer;
		got = recv(v->fd, &answer, 1, MSG_DONTWAIT);
		if (got <= 0)
			break;
		take_answer(v, answer);
	}
	if (v->over || got == 0 || errno != EAGAIN) {
		end(v, VIEW_STOPS);
		while (v->waiting.head)
			let_go(v);
		forget(v);
		return;
	}
	if (v->waiting.head)
		limit_wait(v, v->waiting.head->view.since_ns);
	else if (v->stage == AFTER_MOMENT)
		ring_timer_cancel(v->path->ring, &v->limit);
	ask(v);
	listen_to(v);
	path_pump(v->path);
}

static void listen_to(struct path_view *v)
{
	struct io_uring_sqe *sqe = ring_sqe(v->path->ring);
	io_uring_prep_poll_add(sqe, v->fd, POLLIN);
	v->op->io.done = on_socket;
	ring_attach(sqe, &v->op->io);
}

static void on_limit(struct ring_timer *t)
{
	struct path_view *v = (struct path_view *)((char *)t - offsetof(struct path_view, limit));
	end(v, v->stage == BEFORE_MOMENT ? VIEW_BUSY : VIEW_SLOW);
	if (v->stage == BEFORE_MOMENT && v->op->range.blockers > 0) /* else it is about to start */
		forget(v);
}

/* ---- the moment ------------------------------------------------------------------------------ */

static bool send_moment(struct path_view *v)
{
	v->table = vt_random_u64() | 1;
	int written = written_export(v->path, v->table);
	bool is_sent = send_with(v->fd, &(struct view_msg){.kind = VIEW_MOMENT}, written);
	if (written >= 0)
		close(written);
	return is_sent;
}

/* All earlier changes are done, and no later one has begun: a power cut could leave this (S2). */
static void at_moment(struct path_op *op)
{
	struct path_view *v = op->ctx;
	struct data_path *path = op->path;
	v->stage = AT_MOMENT;
	if (path->role == STREAM_STARTING || path_resyncing(path))
		end(v, VIEW_RESYNC);
	else if (path->disk_error || stream_has_gap(path) || !v->fit(v->ctx))
		end(v, VIEW_UNFIT);
	else if (!send_moment(v))
		end(v, VIEW_STOPS);
	listen_to(v);
}

void views_add(struct data_path *path, int fd, bool (*fit)(void *ctx), void *ctx)
{
	unsigned place = 0;
	while (place < VIEWS_MAX && path->view[place])
		place++;
	struct path_view *v = NULL;
	struct path_op *op = NULL;
	if (place < VIEWS_MAX && !path->closing)
		v = calloc(1, sizeof *v);
	if (v)
		op = path_op_get(path);
	if (!op) {
		send_view_msg(fd, &(struct view_msg){.kind = place < VIEWS_MAX ? VIEW_BUSY
									       : VIEW_CROWDED});
		close(fd);
		free(v);
		return;
	}
	path->view[place] = op->ctx = v;
	v->path = path;
	v->op = op;
	v->place = place;
	v->fd = fd;
	v->fit = fit;
	v->ctx = ctx;
	v->waiting.tail = &v->waiting.head;
	v->limit.fire = on_limit;
	limit_wait(v, vt_boottime_ns());
	op->start = at_moment;
	path_wait_all(op);
	path_pump(path);
}
