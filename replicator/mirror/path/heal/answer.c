// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads a block for the other host, whose disk has lost it. */
#include "mirror/path/heal/internal.h"
#include "mirror/path/stream/frames.h"
#include "mirror/path/stream/stream.h"

bool heal_copies_agree(const struct data_path *path)
{
	if (!path->connected || path->broken || path->disk_error)
		return false;
	if (path->role == STREAM_TARGET)
		return !stream_has_gap(path);
	return path->policy == PATH_PAIR && !path_resyncing(path) && !path_repairing(path) &&
	       !(path->events.differs && path->events.differs(path->events.ctx));
}

struct path_op *heal_op(struct data_path *path, struct store_inode *inode, uint64_t offset)
{
	struct pool_buf *buf = pool_get_for(path->pool, PATH_BLOCK, true);
	if (!buf)
		return NULL;
	struct path_op *op = path_op_get(path);
	if (!op) {
		pool_put(buf);
		return NULL;
	}
	op->buf = buf;
	op->inode = store_ref(inode);
	op->offset = offset;
	op->length = PATH_BLOCK;
	return op;
}

void heal_hold(struct path_op *op, void (*start)(struct path_op *op))
{
	op->start = start;
	path_wait_range(op, path_key(op->inode), op->offset, INT64_MAX - op->offset);
	path_pump(op->path);
}

void heal_op_end(struct path_op *op)
{
	struct data_path *path = op->path;
	path_release_range(op);
	path_op_free(op);
	path_pump(path);
}

static void send_block(struct data_path *path, struct frame_header h, const void *bytes, int res)
{
	h.type = FRAME_BLOCK;
	h.length = res > 0 ? (uint32_t)res : 0;
	h.flags = 0;
	if (res <= 0)
		h.flags = path_unreadable(res) ? FRAME_UNREADABLE : FRAME_NOT_NOW;
	/* Acknowledge the earlier frames first, so that the source knows what has failed here. */
	stream_send_acks(path);
	link_send(path->link, &h, bytes);
}

static void block_read(struct path_op *op, int res)
{
	struct data_path *path = op->path;
	const struct frame_header h = {.seq = op->seq, .file = op->file, .offset = op->offset};
	path_read_failed(path, op->inode, op->offset, op->length, res, UNREAD_ON_BOTH);
	if (op->gen == path->gen)
		send_block(path, h, op->payload, heal_copies_agree(path) ? res : 0);
	heal_op_end(op);
}

static void read_block(struct path_op *op)
{
	local_read(op, block_read);
}

void heal_on_fetch(struct data_path *path, const struct frame_header *h)
{
	struct store_inode *inode = NULL;
	if (h->file)
		inode = store_by_id(path->store, h->file);
	bool valid = inode && S_ISREG(inode->mode) && h->offset % PATH_BLOCK == 0 &&
		     h->offset < INT64_MAX - PATH_BLOCK;
	struct path_op *op = NULL;
	if (valid && heal_copies_agree(path))
		op = heal_op(path, inode, h->offset);
	if (!op) {
		send_block(path,
			   (struct frame_header){.seq = h->seq,
						 .file = h->file,
						 .offset = h->offset},
			   NULL, 0);
		return;
	}
	op->seq = h->seq;
	op->file = h->file;
	heal_hold(op, read_block);
}
