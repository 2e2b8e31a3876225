// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/watch/mounts.h"

#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/statvfs.h>

static uint64_t largest_bytes(const char *dir, const char *prefix)
{
	char pattern[PATH_MAX];
	glob_t found = {};
	uint64_t largest = 0;
	snprintf(pattern, sizeof pattern, "%s/%s*", dir, prefix);
	glob(pattern, GLOB_NOSORT, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		struct stat st;
		if (stat(found.gl_pathv[i], &st) == 0 && (uint64_t)st.st_size > largest)
			largest = (uint64_t)st.st_size;
	}
	globfree(&found);
	return largest;
}

uint64_t watch_kernel_bytes(const char *dir)
{
	return largest_bytes(dir, "vmlinuz-") + largest_bytes(dir, "initrd.img-");
}

static bool is_separate(const char *path)
{
	struct stat root, other;
	return stat("/", &root) == 0 && stat(path, &other) == 0 && root.st_dev != other.st_dev;
}

void watch_measure_mounts(struct alarm_mount mount[ALARM_MOUNTS])
{
	for (unsigned i = 0; i < ALARM_MOUNTS; i++) {
		const char *path = alarm_mount_path[i];
		struct statvfs fs;
		mount[i] = (struct alarm_mount){.size_bytes = 0};
		if (i != ALARM_ROOT && !is_separate(path))
			continue;
		if (statvfs(path, &fs) < 0 || (fs.f_flag & ST_RDONLY))
			continue;
		mount[i].free_bytes = (uint64_t)fs.f_bavail * fs.f_frsize;
		mount[i].size_bytes = (uint64_t)fs.f_blocks * fs.f_frsize;
		if (i == ALARM_BOOT)
			mount[i].kernel_bytes = watch_kernel_bytes(path);
	}
}
