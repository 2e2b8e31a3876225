// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/store/mapfile.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "mirror/store/placed.h"
#include "protocol/wire/mapblock.h"

#define PIECE 65536u

static const struct store_placed maps = {
    .name = "maps",
    .new_name = "maps.new",
    .what = "map of changes",
    .max_bytes = (MAPBLOCK_BLOCKS_MAX + 1) * MAPBLOCK_SIZE,
};

static int write_all(int fd, const uint8_t *bytes, size_t len, uint64_t offset)
{
	while (len > 0) {
		ssize_t n = pwrite(fd, bytes, len, (off_t)offset);
		if (n <= 0)
			return n < 0 ? -errno : -EIO;
		bytes += n;
		len -= (size_t)n;
		offset += (size_t)n;
	}
	return 0;
}

int store_map_store(struct store_map *map, int fd)
{
	uint8_t bytes[PIECE];
	uint64_t offset;
	int rc = 0;
	for (size_t n; rc == 0 && (n = store_map_gather(map, bytes, sizeof bytes, &offset)) > 0;)
		rc = write_all(fd, bytes, n, offset);
	if (rc == 0 && fdatasync(fd) < 0)
		rc = -errno;
	if (rc == 0)
		store_map_stored(map);
	return rc;
}

int store_map_open(struct store_map **map, int *out, const char *meta_dir, uint64_t place,
		   struct vt_fail *fail)
{
	struct vt_fail why = {};
	uint8_t *bytes;
	size_t size;
	int fd = store_placed_open(&maps, meta_dir, &place, &bytes, &size, fail);
	if (fd < 0)
		return fd;
	int rc = store_map_load(map, bytes, size, place, &why);
	free(bytes);
	if (rc < 0) {
		close(fd);
		return vt_fail(fail, rc, "the map of changes %s/%s cannot be used: %s", meta_dir,
			       maps.name, why.text);
	}
	*out = fd;
	return 0;
}

int store_map_make(struct store_map *map, int dir)
{
	uint64_t place = store_map_at(map);
	int fd = store_placed_make(&maps, dir, &place);
	if (fd >= 0)
		store_map_move(map, place);
	return fd;
}

int store_map_name(int dir)
{
	return store_placed_name(&maps, dir);
}

int store_map_create(struct store_map *map, int *out, const char *meta_dir, struct vt_fail *fail)
{
	int dir = open(meta_dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	int fd;
	if (dir < 0)
		fd = -errno;
	else
		fd = store_map_make(map, dir);
	int rc = fd;
	if (fd >= 0)
		rc = store_map_store(map, fd);
	if (rc == 0)
		rc = store_map_name(dir);
	if (rc == 0 && fsync(dir) < 0)
		rc = -errno;
	if (dir >= 0)
		close(dir);
	if (rc < 0) {
		if (fd >= 0)
			close(fd);
		return vt_fail(fail, rc, "cannot write the map of changes %s/%s: %s", meta_dir,
			       maps.name, strerror(-rc));
	}
	*out = fd;
	return 0;
}

int store_map_remove(const char *meta_dir, struct vt_fail *fail)
{
	return store_placed_remove(&maps, meta_dir, fail);
}
