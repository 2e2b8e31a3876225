// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The target of a resync compares the source's hashes with its own grains, and requests those that
 * differ.
 */
#include <string.h>

#include "mirror/path/resync/internal.h"
#include "mirror/path/space.h"

/* The batch's hashes are kept behind the data that is read into the same buffer. */
#define HASHES_AT (PATH_BATCH + 4096u)

static void send_need(struct path_op *op, uint64_t need)
{
	struct data_path *path = op->path;
	uint8_t bytes[16];
	struct vt_wbuf w;
	struct frame_header h = {.type = FRAME_NEED, .file = op->file, .offset = op->offset};
	vt_wbuf_init(&w, bytes, sizeof bytes);
	vt_put_u64(&w, op->seq);
	vt_put_u64(&w, need);
	h.length = (uint32_t)w.len;
	if (path->connected)
		link_send(path->link, &h, bytes);
}

/* `have` is the number of bytes that were read, or a negative errno. The rest counts as zeroes. */
static void compare(struct path_op *op, int have)
{
	uint64_t need = 0;
	if (path_unreadable(have) && op->gen == op->path->gen) {
		path_read_failed(op->path, op->inode, op->offset, op->length, have,
				 UNREAD_OVERWRITTEN);
		send_need(op, (1ull << op->length / PATH_GRAIN) - 1);
		stream_apply_done(op, 0);
		return;
	}
	if (have < 0 || op->gen != op->path->gen) {
		stream_apply_done(op, have);
		return;
	}
	memset(op->buf->mem + have, 0, -(size_t)have % PATH_GRAIN); /* the rest of its last grain */
	for (uint64_t i = 0; i < op->length / PATH_GRAIN; i++) {
		const uint8_t *theirs = op->buf->mem + HASHES_AT + i * PATH_HASH_SIZE;
		uint8_t mine[PATH_HASH_SIZE] = {}; /* as for zeroes */
		if (i * PATH_GRAIN < (uint64_t)have)
			batch_grain_hash(op->buf->mem + i * PATH_GRAIN, mine);
		if (memcmp(mine, theirs, PATH_HASH_SIZE) != 0)
			need |= 1ull << i;
	}
	if (need)
		send_need(op, need);
	stream_apply_done(op, have);
}

void need_compare(struct path_op *op)
{
	size_t len = (size_t)(op->length / PATH_GRAIN) * PATH_HASH_SIZE;
	memmove(op->buf->mem + HASHES_AT, op->payload, len);
	if (space_none(op->inode, op->offset, op->length))
		compare(op, 0); /* the usual case in a first resync */
	else
		local_read(op, compare);
}
