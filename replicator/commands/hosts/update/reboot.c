// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Checks whether this host needs a reboot after its update, and whether /boot has room for a
 * kernel.
 */
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <time.h>
#include <unistd.h>

#include "base/os/boot_id.h"
#include "base/files/dir.h"
#include "base/files/read_file.h"
#include "base/files/stamp.h"
#include "commands/hosts/update/update.h"

#define GROWTH_PERCENT 10 /* of a kernel, from one update to the next */

struct boot_files {
	uint64_t largest_bytes;
	time_t last_change;
};

static struct boot_files scan_boot_files(const char *pattern)
{
	struct boot_files all = {.largest_bytes = 0};
	glob_t found = {};
	struct stat st;
	glob(pattern, 0, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		if (stat(found.gl_pathv[i], &st) != 0)
			continue;
		all.largest_bytes = MAX(all.largest_bytes, (uint64_t)st.st_size);
		all.last_change = MAX(all.last_change, st.st_ctime);
	}
	globfree(&found);
	return all;
}

/* Many packages rebuild the initial RAM disk, and the new one is written beside the old. */
int update_check_boot_space(bool kernel_comes, struct vt_fail *fail)
{
	struct statvfs fs;
	uint64_t needed = scan_boot_files("/boot/initr*").largest_bytes;
	if (kernel_comes)
		needed += scan_boot_files("/boot/vmlinuz*").largest_bytes;
	needed += needed * GROWTH_PERCENT / 100;
	if (statvfs("/boot", &fs) != 0 || (uint64_t)fs.f_bfree * fs.f_frsize >= needed)
		return 0;
	return vt_fail(fail, -ENOSPC,
		       "/boot has %llu MiB free, and needs %llu. Delete what else fills it, or "
		       "remove a kernel that does not run: `dpkg --list 'linux-image-*'` shows "
		       "them",
		       (unsigned long long)((uint64_t)fs.f_bfree * fs.f_frsize >> 20),
		       (unsigned long long)(needed >> 20) + 1);
}

bool update_is_replaced_code(const char *mapping)
{
	char permissions[8];
	int path_at = 0;
	if (sscanf(mapping, "%*s %7s %*s %*s %*s %n", permissions, &path_at) != 1 ||
	    !strchr(permissions, 'x'))
		return false;
	const char *path = mapping + path_at;
	bool of_package = strncmp(path, "/usr/", 5) == 0 || strncmp(path, "/lib", 4) == 0;
	return path_at > 0 && of_package && strstr(path, " (deleted)");
}

/*
 * Only system services count. A person's session and a guest end by themselves, and so does the
 * service that runs this code.
 */
static bool is_daemon(const char *pid)
{
	char group[1024];
	if (vt_read_file(VT_WORD("/proc/%s/cgroup", pid), group, sizeof group, NULL) != 0)
		return false;
	return strstr(group, ":/system.slice/") && !strstr(group, "/vmtwin-update.service");
}

static bool runs_replaced_code(const char *pid)
{
	char *line = NULL;
	size_t size = 0;
	bool found = false;
	FILE *maps = fopen(VT_WORD("/proc/%s/maps", pid), "re");
	while (maps && !found && getline(&line, &size, maps) > 0)
		found = update_is_replaced_code(line);
	if (found)
		printf("a reboot is needed, because process %s still uses %s", pid,
		       strchr(line, '/'));
	free(line);
	if (maps)
		fclose(maps);
	return found;
}

/* Debian's kernels ask for a reboot only if unattended-upgrades is installed, and its libraries
 * never do. New microcode comes in the initial RAM disk. */
bool update_needs_reboot(void)
{
	time_t booted = time(NULL) - (time_t)(vt_boottime_ns() / VT_NS_PER_MS / 1000);
	if (access("/run/reboot-required", F_OK) == 0 ||
	    scan_boot_files("/boot/vmlinuz*").last_change > booted ||
	    scan_boot_files("/boot/initr*").last_change > booted)
		return true;
	VT_DIR_EACH (process, "/proc")
		if (atoi(process.name) > 0 && is_daemon(process.name) &&
		    runs_replaced_code(process.name))
			return true;
	return false;
}

uint64_t update_boot_id(void)
{
	char id[VT_BOOT_ID_TEXT];
	vt_boot_id(id, NULL);
	/* The newline is hashed too, as in the records that are stored. */
	return vt_stamp(0, id, strlen(id)) | 1;
}
