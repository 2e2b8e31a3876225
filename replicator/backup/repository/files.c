// SPDX-License-Identifier: GPL-2.0-or-later
#include "backup/repository/files.h"

#include <errno.h>
#include <gnutls/crypto.h>
#include <libgen.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/process/spawn.h"
#include "base/text/shell.h"

#define COPY_MS (3600 * 1000)

int files_sum(const char *path, char sum[FILES_SUM_TEXT])
{
	uint8_t bytes[1 << 16], digest[RESTIC_ID_BYTES / 2];
	gnutls_hash_hd_t hash;
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return -errno;
	if (gnutls_hash_init(&hash, GNUTLS_DIG_SHA256) < 0) {
		close(fd);
		return -ENOMEM;
	}
	posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED);
	ssize_t n;
	while ((n = read(fd, bytes, sizeof bytes)) > 0)
		gnutls_hash(hash, bytes, (size_t)n);
	int rc = n < 0 ? -errno : 0;
	close(fd);
	gnutls_hash_deinit(hash, digest);
	for (size_t i = 0; i < sizeof digest; i++)
		snprintf(sum + 2 * i, 3, "%02x", digest[i]);
	return rc;
}

bool files_is_disk_error(int error)
{
	return error == EIO || error == EUCLEAN || error == EBADMSG;
}

void files_name_kept(const char *parent, const char *kind, char path[BACKUP_KEPT_TEXT])
{
	char stamp[32];
	struct tm now;
	strftime(stamp, sizeof stamp, "%Y%m%dT%H%M%SZ", gmtime_r(&(time_t){time(NULL)}, &now));
	snprintf(path, BACKUP_KEPT_TEXT, "%.*s/%s/%s", VT_PATH_MAX - 1, parent, kind, stamp);
}

int files_make_folder(const char *path)
{
	char parent[FILES_PATH_MAX];
	snprintf(parent, sizeof parent, "%s", path);
	mkdir(dirname(parent), 0700);
	if (mkdir(path, 0700) != 0)
		return -errno;
	return 0;
}

/* ---- restic ---------------------------------------------------------------------------------- */

void files_pack_path(const char *repository, const char *id, char path[FILES_PATH_MAX])
{
	snprintf(path, FILES_PATH_MAX, "%s/data/%.2s/%s", repository, id, id);
}

int files_move_packs(const char *repository, const struct object_ids *packs, const char *folder)
{
	char path[FILES_PATH_MAX];
	for (size_t i = 0; i < packs->count; i++) {
		files_pack_path(repository, packs->id[i], path);
		if (rename(path, VT_WORD("%s/%s", folder, packs->id[i])) < 0)
			return -errno;
	}
	return 0;
}

/* ---- borg ------------------------------------------------------------------------------------ */

bool files_find_segment(const char *repository, unsigned long number, char path[FILES_PATH_MAX])
{
	const char *data = VT_WORD("%s/data", repository);
	VT_DIR_EACH (e, data) {
		snprintf(path, FILES_PATH_MAX, "%s/data/%s/%lu", repository, e.name, number);
		if (access(path, F_OK) == 0)
			return true;
	}
	return false;
}

/* Returns the number that follows the prefix in this name, or -1. */
static long number_in(const char *name, const char *prefix)
{
	char *end;
	size_t length = strlen(prefix);
	if (strncmp(name, prefix, length) != 0)
		return -1;
	long number = strtol(name + length, &end, 10);
	return end > name + length && !*end ? number : -1;
}

/* A segment that cannot be read counts too, because borg fails at it and does not go back. */
static bool ends_with_commit(int dir, const char *name)
{
	/* A commit entry consists of its CRC-32, its length and its tag. */
	static const uint8_t commit[] = {0x40, 0xf4, 0x3c, 0x25, 9, 0, 0, 0, 2};
	uint8_t last[sizeof commit];
	int fd = openat(dir, name, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	if (fd < 0)
		return files_is_disk_error(errno);
	ssize_t got = 0;
	if (lseek(fd, -(off_t)sizeof last, SEEK_END) >= 0)
		got = read(fd, last, sizeof last);
	bool unreadable = got < 0 && files_is_disk_error(errno);
	close(fd);
	return unreadable || (got == sizeof last && memcmp(last, commit, sizeof commit) == 0);
}

static bool folder_has_commit(int data, const char *folder, long first)
{
	int error = 0;
	VT_DIR_EACH_AT (e, data, folder, &error)
		if (number_in(e.name, "") >= first && ends_with_commit(e.dir, e.name))
			return true;
	return false;
}

/* Returns true if the segment `first` or a later one is a commit. */
static bool has_commit(const char *repository, long first)
{
	const char *data = VT_WORD("%s/data", repository);
	VT_DIR_EACH (e, data)
		if (folder_has_commit(e.dir, e.name, first))
			return true;
	return false;
}

bool files_lack_last_commit(const char *repository)
{
	long indexed = -1;
	VT_DIR_EACH (e, repository)
		indexed = MAX(indexed, number_in(e.name, "index."));
	/*
	 * Search twice, because another machine's compaction may have replaced that commit during
	 * the search.
	 */
	for (int searches = 0; indexed >= 0 && searches < 2; searches++)
		if (has_commit(repository, indexed))
			return false;
	return indexed >= 0;
}

static int link_segments_of(int data, const char *name, const char *folder)
{
	int rc = 0;
	VT_DIR_EACH_AT (e, data, name, &rc)
		if (linkat(e.dir, e.name, AT_FDCWD, VT_WORD("%s/%s", folder, e.name), 0) < 0)
			return -errno;
	return rc == -ENOTDIR ? 0 : rc;
}

static int link_segments(const char *repository, const char *folder)
{
	const char *data = VT_WORD("%s/data", repository);
	int error = 0;
	VT_DIR_EACH_AT (e, AT_FDCWD, data, &error) {
		int rc = link_segments_of(e.dir, e.name, folder);
		if (rc < 0)
			return rc;
	}
	return error;
}

int files_keep_segments(const char *repository, const struct object_ids *bad, const char *folder)
{
	char path[FILES_PATH_MAX], sum[FILES_SUM_TEXT];
	int rc = files_make_folder(folder);
	if (rc < 0 || link_segments(repository, folder) == 0)
		return rc;
	for (size_t i = 0; i < bad->count; i++) {
		if (!files_find_segment(repository, strtoul(bad->id[i], NULL, 10), path))
			continue;
		if (access(VT_WORD("%s/%s", folder, strrchr(path, '/') + 1), F_OK) == 0)
			continue; /* it was linked */
		int code = vt_run(ARGV("/bin/cp", path, folder), COPY_MS, NULL, 0);
		/*
		 * If the disk cannot read the whole file, a partial copy is all that can be kept.
		 */
		if (code != 0 && files_sum(path, sum) == 0)
			return -EIO;
	}
	return 0;
}

/* A repair only leaves entries out, so a segment of the same size has lost nothing. */
void files_drop_unchanged(const char *repository, const char *folder)
{
	char path[FILES_PATH_MAX];
	struct stat kept, present;
	VT_DIR_EACH (e, folder) {
		if (!files_find_segment(repository, strtoul(e.name, NULL, 10), path))
			continue;
		if (fstatat(e.dir, e.name, &kept, 0) == 0 && stat(path, &present) == 0 &&
		    kept.st_size == present.st_size)
			unlinkat(e.dir, e.name, 0);
	}
	rmdir(folder);
}
