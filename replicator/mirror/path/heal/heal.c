// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Repeats failed reads, one at a time and block by block. Only blocks that fail are replaced: holes
 * stay, and so do the good neighbours, which may be bad on the other host.
 */
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "mirror/path/changes/marks.h"
#include "mirror/path/heal/internal.h"

#define AGAIN_NS 100000000u
#define BLOCK_TIMEOUT_NS 30000000000u /* for one block (S7) */

struct heal {
	struct ring_timer timer; /* must be first */
	struct data_path *path;
	heal_target_has target_has;
	struct path_queue reads; /* the first one is being done */
	uint64_t done;		 /* the bytes of that read that are done */
	uint64_t from, to; /* the range that contains all repairs; `to` is 0 if there were none */
	uint64_t until_ns; /* the deadline for the current block; 0 if it has not failed */
	struct path_op *asking; /* waits for the answer to `token` */
	uint64_t token;
	struct timespec written; /* the time of the file before its block is written back */
};

static void go_on_in(struct heal *h, uint64_t ns)
{
	ring_timer_arm(h->path->ring, &h->timer, vt_boottime_ns() + ns);
}

static uint64_t block_at(const struct heal *h)
{
	return (h->reads.head->offset + h->done) / PATH_BLOCK * PATH_BLOCK;
}

static void end_read(struct heal *h, int res)
{
	struct path_op *read = path_queue_pop(&h->reads);
	if (h->to)
		path_read_failed(h->path, read->inode, h->from, h->to - h->from, read->local_res,
				 UNREAD_FETCHED);
	h->done = h->to = h->until_ns = 0;
	if (h->reads.head)
		go_on_in(h, 0);
	read->payload = read->buf->mem;
	read->rw_done(read, res);
}

static void fail_read(struct heal *h, enum path_unread why)
{
	const struct path_op *read = h->reads.head;
	path_read_failed(h->path, read->inode, block_at(h), PATH_BLOCK, read->local_res, why);
	end_read(h, -EIO);
}

/* Copies a block into the read that needs it. `have` bytes of the block lie within the file. */
static void take_block(struct path_op *op, uint64_t have)
{
	struct heal *h = op->path->heal;
	struct path_op *read = h->reads.head;
	uint64_t skip = read->offset + h->done - op->offset;
	uint64_t length = have > skip ? MIN(have - skip, read->length - h->done) : 0;
	memcpy(read->buf->mem + h->done, op->payload + skip, length);
	heal_op_end(op);
	h->done += length;
	h->until_ns = 0;
	if (have < PATH_BLOCK || h->done == read->length)
		end_read(h, (int)h->done);
	else
		go_on_in(h, 0);
}

static bool peer_has(const struct path_op *op)
{
	const struct data_path *path = op->path;
	if (op->gen != path->gen || !path->connected || path->broken || !link_is_up(path->link))
		return false;
	if (path_resyncing(path))
		return path->heal->target_has(path, op->inode, op->offset);
	return heal_copies_agree(path);
}

static void try_later(struct path_op *op)
{
	go_on_in(op->path->heal, AGAIN_NS);
	heal_op_end(op);
}

/* ---- writing a block back; op->peer_res bytes of it have arrived ---- */

/*
 * A part of a block cannot be written without reading the rest. So a file's last one is written
 * whole, and cut off again.
 */
static void rewritten(struct path_op *op, int res)
{
	struct data_path *path = op->path;
	struct heal *h = path->heal;
	uint64_t have = (uint64_t)op->peer_res;
	if (res >= 0 && have < PATH_BLOCK &&
	    ftruncate(store_write_fd(op->inode), (off_t)(op->offset + have)) < 0)
		res = -errno;
	store_dirty(op->inode, STORE_DATA);
	/* The file has the data that it had, and its time says whether somebody has changed that.
	 */
	futimens(store_write_fd(op->inode),
		 (const struct timespec[]){{.tv_nsec = UTIME_OMIT}, h->written});
	if (res >= 0) {
		h->from = h->to ? h->from : op->offset;
		h->to = op->offset + have;
	} else {
		path_read_failed(path, op->inode, op->offset, have, h->reads.head->local_res,
				 UNREAD_UNWRITTEN);
		if (!path_refused(res))
			path_disk_failed(path, -res, "the repair of a sector");
	}
	take_block(op, have);
	path_check_quiet(path);
}

static void rewrite(struct path_op *op)
{
	struct stat st;
	op->start = rewrite;
	op->frame = FRAME_COPY; /* for the activity log: a power cut may tear it */
	if (!peer_has(op) || store_stat(op->inode, &st) < 0 ||
	    MIN(st.st_size - (off_t)op->offset, (off_t)PATH_BLOCK) != op->peer_res) {
		try_later(op);
		return;
	}
	op->path->heal->written = st.st_mtim;
	if (changes_apply(op))
		local_rewrite(op, rewritten);
}

/* ---- asking the peer for a block ---- */

void heal_on_block(struct data_path *path, const struct frame_header *h, const void *bytes)
{
	struct path_op *op = path->heal->asking;
	if (!op || h->seq != path->heal->token)
		return;
	path->heal->asking = NULL;
	ring_timer_cancel(path->ring, &path->heal->timer);
	if (h->flags == FRAME_UNREADABLE) {
		heal_op_end(op);
		fail_read(path->heal, UNREAD_ON_BOTH);
	} else if (h->length == 0 || h->length > PATH_BLOCK) {
		try_later(op);
	} else {
		memset(op->buf->mem, 0, PATH_BLOCK);
		memcpy(op->buf->mem, bytes, h->length);
		op->payload = op->buf->mem;
		op->peer_res = (int)h->length;
		if (path->role == STREAM_TARGET)
			heal_hold(op, rewrite);
		else
			rewrite(op);
	}
}

static void ask(struct path_op *op)
{
	struct data_path *path = op->path;
	struct heal *h = path->heal;
	if (!peer_has(op)) {
		try_later(op);
		return;
	}
	h->asking = op;
	ring_timer_arm(path->ring, &h->timer, h->until_ns);
	h->token++;
	const struct frame_header question = {.type = FRAME_FETCH,
					      .seq = h->token,
					      .file = op->inode->id,
					      .offset = op->offset};
	link_send(path->link, &question, NULL);
}

void heal_cut(struct data_path *path)
{
	path->heal->token++;
	if (path->heal->asking)
		go_on_in(path->heal, 0);
}

/* As long as writes are held for the other host, a read waits for it too. */
static bool is_hopeless(struct heal *h)
{
	const struct data_path *path = h->path;
	if (path->policy == PATH_FROZEN) {
		h->until_ns = vt_boottime_ns() + BLOCK_TIMEOUT_NS;
		return false;
	}
	if (vt_boottime_ns() >= h->until_ns || path->disk_error || path->policy == PATH_FAILED)
		return true;
	if (path->phase >= RESYNC_COPY)
		return !h->target_has(path, h->reads.head->inode, block_at(h));
	return path->role == STREAM_NONE;
}

/* Fails the read and returns true if the block cannot be fetched. Otherwise returns false. */
static bool gives_up(struct heal *h)
{
	struct data_path *path = h->path;
	const struct path_op *read = h->reads.head;
	if (!is_hopeless(h))
		return false;
	if (path->role == STREAM_TARGET) /* the next resync overwrites it */
		changes_differ(path, read->inode, block_at(h), PATH_BLOCK);
	fail_read(h, UNREAD_ALONE);
	return true;
}

/* ---- finding the bad blocks ---- */

static void block_read(struct path_op *op, int res)
{
	struct heal *h = op->path->heal;
	if (res >= 0) {
		take_block(op, (uint64_t)res);
		return;
	}
	heal_op_end(op);
	if (!path_unreadable(res)) {
		end_read(h, res);
		return;
	}
	h->until_ns = vt_boottime_ns() + BLOCK_TIMEOUT_NS;
	go_on_in(h, 0);
}

static void step(struct ring_timer *timer)
{
	struct heal *h = (struct heal *)timer;
	struct path_op *op = h->asking;
	h->asking = NULL;
	if (op)
		heal_op_end(op);
	if (h->until_ns && gives_up(h))
		return;
	op = heal_op(h->path, h->reads.head->inode, block_at(h));
	if (!op)
		go_on_in(h, AGAIN_NS);
	else if (!h->until_ns)
		local_read(op, block_read);
	else if (h->path->role == STREAM_TARGET)
		ask(op);
	else
		heal_hold(op, ask);
}

void heal_read(struct path_op *op, int res, void (*done)(struct path_op *op, int res))
{
	struct heal *h = op->path->heal;
	op->local_res = res;
	op->rw_done = done;
	if (!h->reads.head)
		go_on_in(h, 0);
	path_queue_push(&h->reads, op);
}

int heal_open(struct data_path *path, heal_target_has target_has)
{
	struct heal *h = malloc(sizeof *h);
	path->heal = h;
	if (!h)
		return -ENOMEM;
	*h = (struct heal){.timer.fire = step,
			   .path = path,
			   .target_has = target_has,
			   .reads.tail = &h->reads.head};
	return 0;
}

void heal_free(struct data_path *path)
{
	free(path->heal);
	path->heal = NULL;
}
