// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/path/space.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/fiemap.h>
#include <linux/fs.h>
#include <sys/ioctl.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "mirror/path/internal.h"
#include "mirror/store/room.h"

#define FILE_BYTES_MIN (1u << 20) /* smaller files are not worth an operation each */

uint64_t space_size_if_allocated(struct store_inode *inode)
{
	struct stat st;
	if (store_stat(inode, &st) < 0 || !S_ISREG(st.st_mode) || st.st_nlink == 0 ||
	    st.st_size < FILE_BYTES_MIN)
		return 0;
	uint64_t size = (uint64_t)st.st_size;
	/* A preallocated qcow2 image has small holes between its tables. */
	return (uint64_t)st.st_blocks * 512 + size / 256 + PATH_GRAIN < size ? 0 : size;
}

/* While a hole is punched, which can take minutes, ext4 blocks all queries about the file. */
static int fd_to_ask(struct store_inode *inode)
{
	if (inode->zeroing > 0)
		return -EBUSY;
	return store_data_fd(inode);
}

uint64_t space_next_data(struct store_inode *inode, uint64_t offset)
{
	int fd = fd_to_ask(inode);
	if (fd < 0)
		return offset;
	off_t data = lseek(fd, (off_t)offset, SEEK_DATA);
	if (data < 0)
		return errno == ENXIO ? UINT64_MAX : offset;
	return (uint64_t)data;
}

/*
 * Both queries are needed. FIEMAP misses data that is only in the page cache, and SEEK_DATA misses
 * space that was never written.
 */
bool space_none(struct store_inode *inode, uint64_t offset, uint64_t length)
{
	union {
		struct fiemap map;
		uint8_t room[sizeof(struct fiemap) + sizeof(struct fiemap_extent)];
	} ask = {.map = {.fm_start = offset, .fm_length = length, .fm_extent_count = 1}};
	int fd = fd_to_ask(inode);
	return fd >= 0 && ioctl(fd, FS_IOC_FIEMAP, &ask.map) == 0 &&
	       ask.map.fm_mapped_extents == 0 && space_next_data(inode, offset) >= offset + length;
}

bool space_lacks(struct path_op *op)
{
	struct statvfs fs;
	struct stat st;
	if (op->zero_mode & (FALLOC_FL_PUNCH_HOLE | FALLOC_FL_ZERO_RANGE) ||
	    fstat(op->rw_fd, &st) < 0 || fstatvfs(op->rw_fd, &fs) < 0 ||
	    fs.f_blocks == 0) /* a tmpfs without a limit */
		return false;
	/* In the best case, all of the file's allocated blocks lie in the range. */
	uint64_t has = (uint64_t)st.st_blocks * 512;
	uint64_t need = op->length > has ? op->length - has : 0;
	if (!(op->zero_mode & FRAME_IF_ROOM))
		return need > (uint64_t)fs.f_bfree * fs.f_frsize;
	if (need > 0 && need + op->path->pipeline->space_due + store_room_kept(&fs) >
			    (uint64_t)fs.f_bavail * fs.f_frsize)
		return true;
	op->space_due = need;
	op->path->pipeline->space_due += need;
	return false;
}
