// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Local I/O of one operation. Direct where offset, length and memory allow it; unaligned reads are
 * rounded outwards into the buffer; unaligned writes go through the page cache, which the conflict
 * table keeps away from direct writes of the same page.
 */
#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

#include "mirror/path/internal.h"
#include "mirror/path/space.h"

#define READ_ALIGN_MAX 4096u /* room for rounding in a pool buffer */
/*
 * A file with fewer blocks has some thousand extents at most, and is truncated at once. The tail of
 * a larger one is freed in pieces of TAIL_PIECE bytes.
 */
#define TAIL_BLOCKS (16u << 11) /* blocks of 512 bytes */
#define TAIL_PIECE (128u << 20)

static void write_step(struct path_op *op);
static void read_step(struct path_op *op);

/* Ends a changing step. */
static void finish(struct path_op *op, int res)
{
	op->path->running--;
	op->path->pipeline->space_due -= op->space_due;
	op->space_due = 0;
	op->rw_done(op, res);
}

static bool try_again(struct path_op *op, int res)
{
	return (res == -EINTR || res == -EAGAIN) && ++op->rw_tries < LOCAL_TRIES;
}

static void write_cqe(struct ring_op *io, int res, [[maybe_unused]] bool more)
{
	struct path_op *op = (struct path_op *)io;
	path_disk_on_complete(op);
	if (res == -EINVAL && op->rw_align && ++op->rw_tries < LOCAL_TRIES) {
		op->inode->align = 0; /* alignment isn't what the kernel said */
		op->inode->mem_align = 0;
		write_step(op);
		return;
	}
	if (res > 0) {
		op->rw_pos += (uint64_t)res;
		if (op->rw_pos == op->rw_len || ++op->rw_tries >= LOCAL_TRIES)
			finish(op, op->rw_pos == op->rw_len ? (int)op->rw_len : -EIO);
		else
			write_step(op);
		return;
	}
	if (try_again(op, res)) {
		write_step(op);
		return;
	}
	finish(op, res == 0 ? -EIO : res);
}

static void write_step(struct path_op *op)
{
	const uint8_t *mem = op->payload + op->rw_pos;
	uint64_t off = op->offset + op->rw_pos, len = op->rw_len - op->rw_pos;
	int fd = store_direct_fd(op->inode, off, len, mem);
	op->rw_align = fd >= 0 ? op->inode->align : 0;
	if (fd < 0)
		fd = store_write_fd(op->inode);
	if (fd < 0) {
		finish(op, fd);
		return;
	}
	store_note_change(op->inode, off, off + len);
	struct io_uring_sqe *sqe = ring_sqe(op->path->ring);
	io_uring_prep_write(sqe, fd, mem, (unsigned)len, off);
	op->io.done = write_cqe;
	path_disk_on_submit(op, sqe);
}

static void write_begin(struct path_op *op, int res)
{
	op->path->running++;
	if (res < 0)
		finish(op, res);
	else
		write_step(op);
}

static void write_prepare(struct path_op *op, void (*done)(struct path_op *op, int res))
{
	op->rw_done = done;
	op->rw_len = op->length;
	op->rw_pos = 0;
	op->rw_tries = 0;
}

void local_rewrite(struct path_op *op, void (*done)(struct path_op *op, int res))
{
	write_prepare(op, done);
	write_begin(op, 0);
}

void local_write(struct path_op *op, void (*done)(struct path_op *op, int res))
{
	write_prepare(op, done);
	if (!op->path->hooks->overwrites(op, false, write_begin))
		write_begin(op, 0);
}

static void read_finish(struct path_op *op)
{
	uint64_t got = op->rw_pos > op->rw_skip ? op->rw_pos - op->rw_skip : 0;
	op->payload = op->rw_mem + op->rw_skip;
	op->rw_done(op, (int)(got < op->length ? got : op->length));
}

static void read_cqe(struct ring_op *io, int res, [[maybe_unused]] bool more)
{
	struct path_op *op = (struct path_op *)io;
	path_disk_on_complete(op);
	if (try_again(op, res)) {
		read_step(op);
	} else if (res < 0) {
		op->rw_done(op, res);
	} else {
		op->rw_pos += (uint64_t)res;
		bool aligned = !op->rw_align || res % (int)op->rw_align == 0;
		bool go_on = res > 0 && op->rw_pos < op->rw_len && aligned;
		if (go_on && ++op->rw_tries < LOCAL_TRIES)
			read_step(op);
		else
			read_finish(op);
	}
}

static void read_step(struct path_op *op)
{
	struct io_uring_sqe *sqe = ring_sqe(op->path->ring);
	io_uring_prep_read(sqe, op->rw_fd, op->rw_mem + op->rw_pos,
			   (unsigned)(op->rw_len - op->rw_pos), op->rw_off + op->rw_pos);
	op->io.done = read_cqe;
	path_disk_on_submit(op, sqe);
}

/* Returns true if op's end, rounded up, could exceed the largest offset that the kernel accepts. */
static bool last_place(const struct path_op *op)
{
	return op->offset + op->length > INT64_MAX - (uint64_t)READ_ALIGN_MAX;
}

void local_read(struct path_op *op, void (*done)(struct path_op *op, int res))
{
	struct stat st;
	bool last = last_place(op);
	int rc = 0;
	uint64_t align = 0;
	if (last)
		rc = store_stat(op->inode, &st);
	else
		align = store_direct_align(op->inode);
	op->rw_done = done;
	op->rw_mem = op->buf->mem;
	if (last && (rc < 0 || op->offset >= (uint64_t)st.st_size)) {
		op->payload = op->rw_mem;
		done(op, rc);
		return;
	}
	op->rw_tries = 0;
	op->rw_pos = 0;
	/* op keeps a copy, because the inode's alignment may change while the read is in flight. */
	op->rw_align = align <= READ_ALIGN_MAX ? (uint32_t)align : 0;
	if (!op->rw_align)
		align = 1;
	op->rw_off = op->offset & ~(align - 1);
	op->rw_skip = op->offset - op->rw_off;
	op->rw_len = (op->rw_skip + op->length + align - 1) & ~(align - 1);
	if (op->rw_align)
		op->rw_fd = op->inode->direct_fd;
	else
		op->rw_fd = store_data_fd(op->inode);
	if (op->rw_fd < 0 || op->rw_len > POOL_SIZE)
		op->rw_done(op, op->rw_fd < 0 ? op->rw_fd : -EINVAL);
	else
		read_step(op);
}

bool local_tail_next(struct store_inode *inode, uint64_t size, uint64_t *offset, uint64_t *length)
{
	struct stat st;
	uint64_t from = (size + PATH_GRAIN - 1) & ~(uint64_t)(PATH_GRAIN - 1);
	if (!S_ISREG(inode->mode) || store_stat(inode, &st) < 0 || st.st_blocks < TAIL_BLOCKS ||
	    (uint64_t)st.st_size <= from)
		return false;
	int fd = store_write_fd(inode);
	if (fd < 0)
		return false;
	off_t data = lseek(fd, (off_t)from, SEEK_DATA);
	if (data < 0)
		return false;
	uint64_t left = (uint64_t)(st.st_size - data);
	*offset = (uint64_t)data;
	*length = left < TAIL_PIECE ? left : TAIL_PIECE;
	return true;
}

static void uncached(struct ring_op *io, int res, [[maybe_unused]] bool more)
{
	(void)res; /* advice: nothing depends on it */
	path_op_free((struct path_op *)io);
}

void local_uncache(struct data_path *path, struct store_inode *inode)
{
	int fd = store_data_fd(inode);
	if (fd < 0)
		return;
	struct path_op *op = path_op_get(path);
	if (!op)
		return;
	op->inode = store_ref(inode);
	struct io_uring_sqe *sqe = ring_sqe(path->ring);
	io_uring_prep_fadvise(sqe, fd, 0, 0, POSIX_FADV_DONTNEED);
	op->io.done = uncached;
	ring_attach(sqe, &op->io);
}

static void zero_step(struct path_op *op);

static void size_cqe(struct ring_op *io, int res, [[maybe_unused]] bool more)
{
	struct path_op *op = (struct path_op *)io;
	finish(op, res);
}

/*
 * Emulates a zero range that the file system does not support: lengthens the file if that was
 * requested, and punches a hole.
 */
static void zero_as_hole(struct path_op *op)
{
	struct stat st;
	bool keep = op->zero_mode & FALLOC_FL_KEEP_SIZE;
	if (!keep && store_stat(op->inode, &st) == 0 &&
	    (uint64_t)st.st_size < op->offset + op->length &&
	    ftruncate(op->rw_fd, (off_t)(op->offset + op->length)) < 0) {
		finish(op, -errno);
		return;
	}
	op->zero_mode = FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE;
	zero_step(op);
}

static void zero_cqe(struct ring_op *io, int res, bool more)
{
	struct path_op *op = (struct path_op *)io;
	(void)more;
	op->inode->zeroing--;
	if (res == -EOPNOTSUPP && (op->zero_mode & FALLOC_FL_ZERO_RANGE))
		zero_as_hole(op);
	else if (try_again(op, res))
		zero_step(op);
	else
		size_cqe(io, res, more);
}

/* Returns true if op changes neither content nor size, so the older copy need not save anything. */
static bool only_space(const struct path_op *op)
{
	return (op->zero_mode & ~FRAME_IF_ROOM) == FALLOC_FL_KEEP_SIZE;
}

static void zero_step(struct path_op *op)
{
	if (!only_space(op))
		store_note_change(op->inode, op->offset, op->offset + op->length);
	struct io_uring_sqe *sqe = ring_sqe(op->path->ring);
	int mode = (int)(op->zero_mode & ~FRAME_IF_ROOM);
	io_uring_prep_fallocate(sqe, op->rw_fd, mode, op->offset, op->length);
	op->inode->zeroing++;
	op->io.done = zero_cqe;
	ring_attach(sqe, &op->io);
}

static void zero_begin(struct path_op *op, int res)
{
	if (res < 0)
		op->rw_fd = res;
	else
		op->rw_fd = store_write_fd(op->inode);
	op->path->running++;
	if (op->rw_fd < 0)
		finish(op, op->rw_fd);
	else if (op->length == 0) /* a filler: nothing to do */
		finish(op, 0);
	else if (space_lacks(op))
		finish(op, -ENOSPC);
	else
		zero_step(op);
}

void local_zero(struct path_op *op, void (*done)(struct path_op *op, int res))
{
	op->rw_done = done;
	op->rw_tries = 0;
	if (only_space(op) || !op->path->hooks->overwrites(op, true, zero_begin))
		zero_begin(op, 0);
}
