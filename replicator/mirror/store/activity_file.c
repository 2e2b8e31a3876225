// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/store/activity_file.h"

#include <stdlib.h>
#include <unistd.h>

#include "mirror/store/placed.h"
#include "protocol/wire/sector.h"

static const struct store_placed file = {
    .name = "log",
    .new_name = "log.new",
    .what = "activity log",
    .max_bytes = (1 + STORE_ACTIVITY_BLOCKS) * SECTOR_SIZE,
    .again = true,
};

int store_activity_open(struct store_activity *log, const char *meta_dir, uint64_t place,
			struct vt_fail *fail)
{
	struct vt_fail why = {};
	uint8_t *bytes;
	size_t size;
	int fd = store_placed_open(&file, meta_dir, &place, &bytes, &size, fail);
	if (fd < 0)
		return fd;
	int rc = store_activity_load(log, bytes, size, place, &why);
	free(bytes);
	if (rc == 0)
		return fd;
	close(fd);
	return vt_fail(fail, rc, "the activity log %s/%s cannot be used: %s", meta_dir, file.name,
		       why.text);
}

int store_activity_make(int meta_dir, uint64_t *place)
{
	return store_placed_make(&file, meta_dir, place);
}

int store_activity_name(int meta_dir)
{
	return store_placed_name(&file, meta_dir);
}

int store_activity_remove(const char *meta_dir, struct vt_fail *fail)
{
	return store_placed_remove(&file, meta_dir, fail);
}
