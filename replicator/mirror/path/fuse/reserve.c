// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Keeps a hole behind the data of a growing qcow2 image, so that its writes do not queue.
 *
 * The kernel's FUSE holds a file's lock until a write that lengthens the file is answered, and
 * during each fallocate. QEMU does one of the two for every new cluster, so each would cost the
 * guest a round trip in which no other write can start. Therefore, when QEMU reaches the end of an
 * image, the file is first made longer on both hosts by up to RESERVE_MAX. Writes into this reserve
 * run side by side. A request to zero a part of it that nobody has written to changes nothing, and
 * is answered at once.
 *
 * QEMU finds free clusters by the image's reference counts and not by the file's length, so it uses
 * the reserve up. Other formats would allocate behind it, and other programs expect the length that
 * they have written: neither gets one. The file is lengthened by allocating its new last block,
 * which, unlike a truncation, can cut nothing off.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "mirror/path/fuse/internal.h"

#define RESERVE_MIN (1u << 20) /* a smaller image gets none; a larger one at most its own size */
#define RESERVE_MAX (64u << 20)
#define BLOCK 4096u

struct front_reserve {
	struct front_reserve *next;
	const struct store_inode *inode;
	/* The operation that lengthens the file, or NULL when it is done. */
	const struct path_op *making;
	/* A host's file system cannot make a reserve, so it is not tried again. */
	bool unsupported;
	uint64_t start, end;
	uint8_t written[RESERVE_MAX / BLOCK / NBBY]; /* a bit for each block */
};

static struct front_reserve *find(const struct front *front, const struct store_inode *inode)
{
	struct front_reserve *reserve = front->reserves;
	while (reserve && reserve->inode != inode)
		reserve = reserve->next;
	return reserve;
}

void front_reserve_forget(struct front *front, const struct store_inode *inode)
{
	struct front_reserve **link = &front->reserves;
	while (*link) {
		struct front_reserve *reserve = *link;
		if (inode && reserve->inode != inode) {
			link = &reserve->next;
			continue;
		}
		*link = reserve->next;
		free(reserve);
	}
}

void front_note_format(const struct path_op *op, size_t length)
{
	static const uint8_t magic[] = {'Q', 'F', 'I', 0xfb};
	if (op->offset == 0 && length >= sizeof magic)
		op->inode->is_qcow2 = memcmp(op->payload, magic, sizeof magic) == 0;
}

/* ---- what is still a hole -------------------------------------------------------------------- */

static void mark_written(struct front_reserve *reserve, const struct path_op *op)
{
	uint64_t from = MAX(op->offset, reserve->start);
	uint64_t to = MIN(op->offset + op->length, reserve->end);
	if (op->frame != FRAME_WRITE || from >= to)
		return;
	uint64_t last = (to - 1 - reserve->start) / BLOCK;
	for (uint64_t block = (from - reserve->start) / BLOCK; block <= last; block++)
		setbit(reserve->written, block);
}

static bool is_zero_range(const struct path_op *op)
{
	return op->frame == FRAME_ZERO && op->zero_mode == FALLOC_FL_ZERO_RANGE;
}

static bool zeroes_a_hole(const struct front_reserve *reserve, const struct path_op *op)
{
	uint64_t end = op->offset + op->length;
	if (!is_zero_range(op) || reserve->making || op->offset < reserve->start ||
	    end > reserve->end)
		return false;
	/* A write that has failed here before the reserve was made may have succeeded there. */
	if (path_repairing(op->path))
		return false;
	uint64_t last = (end - 1 - reserve->start) / BLOCK;
	for (uint64_t block = (op->offset - reserve->start) / BLOCK; block <= last; block++)
		if (isset(reserve->written, block))
			return false;
	return true;
}

/* ---- a new reserve --------------------------------------------------------------------------- */

static bool begins_at_the_end(const struct path_op *op)
{
	struct stat st;
	if (op->offset < op->inode->reaches || store_stat(op->inode, &st) < 0)
		return false;
	op->inode->reaches = (uint64_t)st.st_size;
	return op->offset >= op->inode->reaches;
}

static bool needs_reserve(const struct front_reserve *old, struct path_op *op)
{
	if (old && (old->making || old->unsupported))
		return false;
	if (!op->inode->is_qcow2 || !op->of_disk ||
	    !(op->frame == FRAME_WRITE || is_zero_range(op)))
		return false;
	if (op->offset < RESERVE_MIN || op->offset > INT64_MAX - RESERVE_MAX)
		return false;
	return begins_at_the_end(op) && front_comes_from(front_request_of(op)->req, "qemu-");
}

static struct front_reserve *new_reserve(const struct path_op *first, const struct path_op *making)
{
	struct front *front = first->path->front;
	front_reserve_forget(front, first->inode);
	struct front_reserve *reserve = malloc(sizeof *reserve);
	if (!reserve)
		return NULL;
	*reserve = (struct front_reserve){
	    .next = front->reserves,
	    .inode = first->inode,
	    .making = making,
	    .start = first->offset,
	    .end = first->offset + MIN(first->offset, RESERVE_MAX),
	};
	front->reserves = reserve;
	mark_written(reserve, first);
	for (const struct path_op *op = first->path->oldest_op; op; op = op->list_next)
		if (op->inode == first->inode)
			mark_written(reserve, op);
	return reserve;
}

/*
 * The kernel decides by the size that it knows whether a write lengthens the file. A store into its
 * page cache raises that size without the file's lock. This comes before the file is that long: so
 * no reader can have locked the page, and be waiting for this thread.
 */
static void notify_kernel(const struct front *front, const struct front_reserve *reserve)
{
	char zero = 0;
	struct fuse_bufvec last_byte = FUSE_BUFVEC_INIT(1);
	last_byte.buf[0].mem = &zero;
	/* If this fails, the only harm is that writes still queue. */
	(void)fuse_lowlevel_notify_store(front->se, (fuse_ino_t)(uintptr_t)reserve->inode,
					 (off_t)reserve->end - 1, &last_byte, 0);
}

/*
 * Submits the operation that makes a reserve, and then `first`. Returns false if memory is short.
 */
static bool make_reserve_before(struct path_op *first)
{
	struct path_op *op = path_op_get(first->path);
	if (!op)
		return false;
	const struct front_reserve *reserve = new_reserve(first, op);
	if (!reserve) {
		path_op_free(op);
		return false;
	}
	notify_kernel(first->path->front, reserve);
	front_request_of(op)->reply = REPLY_RESERVE;
	front_zero_for(op, first, reserve->end - BLOCK, BLOCK);
	path_guest_submit(op);
	return true;
}

void front_reserve_made(const struct path_op *op, int error)
{
	struct front_reserve *reserve = find(op->path->front, op->inode);
	if (!reserve || reserve->making != op)
		return;
	reserve->making = NULL;
	reserve->unsupported = error == EOPNOTSUPP || op->peer_res == -EOPNOTSUPP;
	if (error)
		reserve->end = reserve->start;
}

void front_submit_data(struct path_op *op)
{
	struct front_reserve *reserve = find(op->path->front, op->inode);
	if (reserve && zeroes_a_hole(reserve, op)) {
		front_answer(op, 0);
		path_op_free(op);
		return;
	}
	if (reserve)
		mark_written(reserve, op);
	if (!needs_reserve(reserve, op) || !make_reserve_before(op))
		path_guest_submit(op);
}
