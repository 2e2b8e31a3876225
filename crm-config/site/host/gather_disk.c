// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Inspects the place where a unit's store is or will be: its file system, its device, and what a
 * small test file can do there. The file has no name, so that nothing is left behind however this
 * process ends.
 */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/sysmacros.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "crm-config/site/host/parts.h"
#include "base/mounts/mount.h"
#include "base/files/read_file.h"

#define BLOCK 4096
#define TREE_FDS 16
#define MEASURE_MS 2000 /* a slow disk is known to be slow after fewer writes */

/* The deepest directory of the store's path that exists, links resolved. */
static void find_directory(struct host_disk *d, const char *store)
{
	char path[VT_PATH_MAX], real[4096];
	snprintf(path, sizeof path, "%s", store);
	while (!realpath(path, real)) {
		char *slash = strrchr(path, '/');
		if (errno != ENOENT || !slash || slash == path) {
			d->error = errno;
			snprintf(d->path, sizeof d->path, "%s", path);
			return;
		}
		*slash = '\0';
	}
	if (strlen(real) >= sizeof d->path)
		d->error = ENAMETOOLONG;
	snprintf(d->path, sizeof d->path, "%.*s", VT_PATH_MAX - 1, real);
}

static void inspect_mount(struct host_disk *d)
{
	struct statvfs v;
	g_autoptr(vt_mount_table) mounts = mnt_new_table_from_file(VT_OWN_MOUNTS);
	host_mount_of(mounts, d->path, d->type, &d->no_barrier);
	if (statvfs(d->path, &v) != 0) {
		d->error = errno;
		return;
	}
	d->total = (uint64_t)v.f_blocks * v.f_frsize;
	d->free_bytes = (uint64_t)v.f_bavail * v.f_frsize;
}

/* queue/write_cache of the device, or of the disk that a partition is on. */
static void inspect_cache(struct host_disk *d)
{
	static const char *const places[] = {"queue", "../queue"};
	struct stat st;
	char path[128], text[64];
	if (stat(d->path, &st) != 0)
		return;
	for (int i = 0; i < 2 && d->cache == HOST_CACHE_UNKNOWN; i++) {
		snprintf(path, sizeof path, "/sys/dev/block/%u:%u/%s/write_cache", major(st.st_dev),
			 minor(st.st_dev), places[i]);
		if (vt_read_file(path, text, sizeof text, NULL) == 0)
			d->cache = strncmp(text, "write back", 10) == 0 ? HOST_CACHE_VOLATILE
									: HOST_CACHE_NONE;
	}
}

static void inspect_entries(struct host_disk *d)
{
	DIR *dir = opendir(d->path);
	for (const struct dirent *e;
	     dir && d->entry_types == TRISTATE_UNKNOWN && (e = readdir(dir));)
		d->entry_types =
		    e->d_type == DT_UNKNOWN ? TRISTATE_NO : TRISTATE_YES; /* "." is one */
	if (dir)
		closedir(dir);
}

/* ---- a file ---------------------------------------------------------------------------------- */

/* Opens an unnamed file. Without O_TMPFILE, it creates a file and unlinks it at once. */
static int make_file(const char *dir)
{
	char name[VT_PATH_MAX + 32];
	int fd = open(dir, O_TMPFILE | O_RDWR | O_CLOEXEC, 0600);
	if (fd >= 0 || (errno != EOPNOTSUPP && errno != EISDIR && errno != ENOENT))
		return fd;
	snprintf(name, sizeof name, "%s/.vmtwin-check-XXXXXX", dir);
	fd = mkostemp(name, O_CLOEXEC);
	if (fd >= 0)
		unlink(name);
	return fd;
}

static void measure(struct host_disk *d, int fd, const void *block)
{
	uint32_t took_us[HOST_FLUSHES];
	unsigned count = 0;
	uint64_t end_ns = vt_boottime_in_ms(MEASURE_MS);
	for (; count < HOST_FLUSHES && (count == 0 || vt_boottime_ns() < end_ns); count++) {
		uint64_t began = vt_boottime_ns();
		if (pwrite(fd, block, BLOCK, (off_t)count * BLOCK) != BLOCK || fdatasync(fd) != 0) {
			d->direct_error = errno;
			return;
		}
		took_us[count] = (uint32_t)((vt_boottime_ns() - began) / 1000);
	}
	d->flush_us = host_median(took_us, count);
	d->flush_us += d->flush_us == 0;
}

static void try_file(struct host_disk *d)
{
	void *block = NULL;
	int fd = make_file(d->path);
	if (fd < 0) {
		d->write_error = errno;
		return;
	}
	if (fsetxattr(fd, "user.vmtwin.check", "1", 1, 0) != 0)
		d->xattr_error = errno;
	if (fcntl(fd, F_SETFL, O_DIRECT) != 0)
		d->direct_error = errno;
	else if (posix_memalign(&block, BLOCK, BLOCK) == 0) {
		memset(block, 0, BLOCK);
		/*
		 * Allocate the blocks before measuring, since a disk image's mostly are allocated
		 * too.
		 */
		if (posix_fallocate(fd, 0, HOST_FLUSHES * BLOCK) == 0 && fsync(fd) == 0)
			measure(d, fd, block);
	}
	free(block);
	close(fd);
}

/* ---- the unit's files ------------------------------------------------------------------------ */

static uint64_t sum; /* of one walk; nftw has no other way to hand it over */

static int add_file([[maybe_unused]] const char *path, const struct stat *st, int kind,
		    struct FTW *)
{
	if (kind == FTW_F)
		sum += (uint64_t)st->st_blocks * 512;
	return 0;
}

static void inspect_data(struct host_disk *d, const char *store)
{
	char path[VT_PATH_MAX + 8];
	snprintf(path, sizeof path, "%s/data", store);
	sum = 0;
	d->has_data =
	    access(path, F_OK) == 0 && nftw(path, add_file, TREE_FDS, FTW_PHYS | FTW_MOUNT) == 0;
	d->data_bytes = d->has_data ? sum : 0;
}

void host_ask_disk(const struct host_ask *a, unsigned number)
{
	struct host_disk *d = &a->host->disk[number];
	const char *store = a->f->unit[number].store;
	if (!a->f->unit[number].drbd)
		vt_mount_check_path(a->f->unit[number].directory, &d->link);
	find_directory(d, store);
	if (d->error == 0)
		inspect_mount(d);
	if (d->error)
		return;
	inspect_cache(d);
	inspect_entries(d);
	inspect_data(d, store);
	try_file(d);
}
