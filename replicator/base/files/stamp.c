// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/files/stamp.h"

#include <sys/stat.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

uint64_t vt_stamp(uint64_t before, const void *bytes, size_t len)
{
	return XXH3_64bits_withSeed(bytes, len, before);
}

uint64_t vt_stamp_file(uint64_t before, const char *path)
{
	struct stat st = {.st_ino = 0};
	stat(path, &st);
	const int64_t facts[] = {(int64_t)st.st_ino, st.st_ctim.tv_sec, st.st_ctim.tv_nsec};
	return vt_stamp(before, facts, sizeof facts);
}
