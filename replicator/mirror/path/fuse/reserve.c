// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Lets the writes into new clusters of a qcow2 image run side by side.
 *
 * The kernel's FUSE holds a file's lock during each fallocate, and until a write that lengthens the
 * file is answered. QEMU does one of the two for every new cluster, so each would cost the guest a
 * round trip in which no other write can start. Therefore:
 *
 * - QEMU's fallocate is refused. It then pads a small write to the whole cluster, and that padding
 *   is left out where the file has a hole.
 * - When QEMU reaches the end of an image, the file first gets a reserve on both hosts: a hole of
 * up to RESERVE_MAX. QEMU finds free clusters by the image's reference counts and not by the file's
 *   length, so it uses the reserve up. Other formats would allocate behind it, and other programs
 *   expect the length that they have written: neither gets one. The file is lengthened by
 *   allocating its new last block, which, unlike a truncation, can cut nothing off.
 */
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/param.h>

#include "base/paths.h"
#include "mirror/path/fuse/internal.h"
#include "mirror/path/space.h"

#define RESERVE_MIN (1u << 20) /* a smaller image gets none; a larger one at most its own size */
#define RESERVE_MAX (64u << 20)
#define CLUSTER (64u << 10) /* QEMU's default */
#define BLOCK 4096u

void front_note_format(const struct path_op *op, size_t length)
{
	static const uint8_t magic[] = {'Q', 'F', 'I', 0xfb};
	if (op->offset == 0 && length >= sizeof magic)
		op->inode->is_qcow2 = memcmp(op->payload, magic, sizeof magic) == 0;
}

static bool is_longer_than(struct store_inode *inode, uint64_t bytes)
{
	struct stat st;
	if (bytes >= inode->reaches && store_stat(inode, &st) == 0)
		inode->reaches = (uint64_t)st.st_size;
	return bytes < inode->reaches;
}

/* ---- padding instead of fallocate ------------------------------------------------------------ */

/*
 * QEMU tries a range of zeroes, then plain space, and after a refusal of both never again. Space
 * that it asks for at another time is a preallocation, which glibc would emulate byte by byte.
 */
bool front_refuses_fallocate(fuse_req_t req, struct store_inode *inode, int mode)
{
	bool refuses = (mode == FALLOC_FL_ZERO_RANGE || (mode == 0 && inode->zeroing_refused)) &&
		       inode->is_qcow2 && inode->is_disk && front_comes_from(req, "qemu-");
	if (refuses)
		inode->zeroing_refused = mode != 0;
	return refuses;
}

static bool is_zero(const uint8_t *block)
{
	static const uint8_t zeroes[BLOCK];
	return memcmp(block, zeroes, BLOCK) == 0;
}

/*
 * Every write that was answered is in this host's file. One that is still under way has no order
 * with op. But a write that has failed here may have succeeded on the other host.
 */
static bool is_hole_on_both_hosts(const struct path_op *op)
{
	uint64_t end = op->offset + op->length;
	return !path_repairing(op->path) && is_longer_than(op->inode, end - 1) &&
	       space_next_data(op->inode, op->offset) >= end;
}

/* A cluster of nothing but zeroes stays: a guest writes it to have the space. */
static void drop_padding(struct path_op *op)
{
	uint32_t from = 0, to = CLUSTER;
	if (op->length != CLUSTER || op->offset % CLUSTER)
		return;
	while (from < to && is_zero(op->payload + from))
		from += BLOCK;
	while (from < to && is_zero(op->payload + to - BLOCK))
		to -= BLOCK;
	if (from == to || to - from == CLUSTER || !is_hole_on_both_hosts(op))
		return;
	op->offset += from;
	op->payload += from;
	op->length = to - from;
}

/* QEMU's live copy writes the unused clusters of a preallocated image like any others. */
static bool copies_a_hole(struct path_op *op)
{
	if (op->length % CLUSTER || front_request_of(op)->reply != REPLY_WRITE)
		return false;
	for (uint64_t at = 0; at < op->length; at += BLOCK)
		if (!is_zero(op->payload + at))
			return false;
	return front_has_attribute(op->inode, VT_COPY_ATTRIBUTE) && is_hole_on_both_hosts(op);
}

/* ---- the reserve ----------------------------------------------------------------------------- */

static bool needs_reserve(struct path_op *op)
{
	return !op->inode->gets_no_reserve && op->offset >= RESERVE_MIN &&
	       op->offset <= INT64_MAX - RESERVE_MAX && !is_longer_than(op->inode, op->offset) &&
	       front_comes_from(front_request_of(op)->req, "qemu-");
}

/*
 * The kernel decides by the size that it knows whether a write lengthens the file. A store into its
 * page cache raises that size without the file's lock. This comes before the file is that long: so
 * no reader can have locked the page, and be waiting for this thread.
 */
static void notify_kernel(const struct path_op *first, uint64_t end)
{
	char zero = 0;
	struct fuse_bufvec last_byte = FUSE_BUFVEC_INIT(1);
	last_byte.buf[0].mem = &zero;
	/* If this fails, the only harm is that writes still queue. */
	(void)fuse_lowlevel_notify_store(first->path->front->se,
					 (fuse_ino_t)(uintptr_t)first->inode, (off_t)end - 1,
					 &last_byte, 0);
}

/*
 * Submits the operation that makes a reserve, and then `first`. Returns false if memory is short.
 */
static bool make_reserve_before(struct path_op *first)
{
	uint64_t end = first->offset + MIN(first->offset, RESERVE_MAX);
	struct path_op *op = path_op_get(first->path);
	if (!op)
		return false;
	first->inode->gets_no_reserve = true;
	notify_kernel(first, end);
	front_request_of(op)->reply = REPLY_RESERVE;
	front_zero_for(op, first, end - BLOCK, BLOCK);
	path_guest_submit(op);
	return true;
}

void front_reserve_made(const struct path_op *op, int error)
{
	op->inode->gets_no_reserve = error == EOPNOTSUPP || op->peer_res == -EOPNOTSUPP;
}

void front_submit_write(struct path_op *op)
{
	if (op->inode->is_qcow2 && copies_a_hole(op)) {
		front_answer(op, 0);
		path_op_free(op);
		return;
	}
	if (op->inode->is_qcow2 && op->of_disk) {
		if (needs_reserve(op) && make_reserve_before(op))
			return;
		drop_padding(op);
	}
	path_guest_submit(op);
}
