// SPDX-License-Identifier: GPL-2.0-or-later
/* Lists the kept branches of forks, and deletes them. A branch is deleted only by name (S9). */
#include <errno.h>
#include <fcntl.h>
#include <fts.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/mounts/mount.h"
#include "base/unit_paths.h"
#include "commands/failure/fork.h"
#include "vm/unit/branch.h"
#include "vm/unit/record.h"
#include "mirror/store/older.h"

static const char deleting[] = BRANCH_DELETING;

static const char *base_name(const char *path)
{
	const char *slash = strrchr(path, '/');
	return slash ? slash + 1 : path;
}

/*
 * Adds up the disk space of the tree. If `changed` is not NULL, raises *changed to the newest
 * modification time of a file.
 */
static int measure_tree(const char *dir, uint64_t *out, time_t *changed)
{
	char path[DIR_PATH_MAX];
	char *const roots[] = {path, NULL};
	FTSENT *e;
	int rc = 0;
	*out = 0;
	snprintf(path, sizeof path, "%s", dir);
	FTS *fts = fts_open(roots, FTS_PHYSICAL | FTS_NOCHDIR, NULL);
	if (!fts)
		return -errno;
	while (rc == 0 && (e = dir_walk(fts)) != NULL) {
		if (e->fts_info == FTS_ERR || e->fts_info == FTS_DNR || e->fts_info == FTS_NS)
			rc = -e->fts_errno;
		else if (e->fts_info != FTS_DP)
			*out += (uint64_t)e->fts_statp->st_blocks * 512;
		if (rc == 0 && changed && e->fts_info == FTS_F && e->fts_statp->st_mtime > *changed)
			*changed = e->fts_statp->st_mtime;
	}
	if (rc == 0 && errno != 0)
		rc = -errno;
	fts_close(fts);
	return rc;
}

int fork_tree_bytes(const char *dir, uint64_t *out)
{
	return measure_tree(dir, out, NULL);
}

void fork_size_text(char *out, size_t cap, uint64_t bytes)
{
	if (bytes < 10ull << 20)
		snprintf(out, cap, "%llu KiB", (unsigned long long)(bytes + 1023) / 1024);
	else if (bytes < 10ull << 30)
		snprintf(out, cap, "%llu MiB", (unsigned long long)(bytes >> 20));
	else
		snprintf(out, cap, "%llu GiB", (unsigned long long)(bytes >> 30));
}

static void put_time(const char *what, time_t when)
{
	char text[32];
	struct tm tm;
	double s = difftime(time(NULL), when);
	if (gmtime_r(&when, &tm) && strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%SZ", &tm) > 0)
		printf("%s %s", what, text);
	if (s >= 2 * 86400)
		printf(" (%.0f days ago)", s / 86400);
	else if (s >= 2 * 3600)
		printf(" (%.0f hours ago)", s / 3600);
	else if (s >= 0)
		printf(" (%.0f min ago)", s / 60);
}

/* Prints when the branch was discarded, and when its newest file was last written. */
static void print_age(const struct fork_job *j, const char *path, const char *name)
{
	char data[DIR_PATH_MAX];
	uint64_t bytes;
	time_t changed = 0;
	struct tm tm = {};
	const char *stamp = name + strlen(base_name(j->conf.store)) + strlen(".fork-");
	if (strptime(stamp, "%Y%m%d-%H%M%S", &tm))
		put_time("  discarded", timegm(&tm));
	if (dir_join(data, path, "data") == 0 && measure_tree(data, &bytes, &changed) == 0 &&
	    changed > 0)
		put_time("; its newest file was last written to", changed);
	putchar('\n');
}

enum copy { COMPLETE, INCOMPLETE, HAS_OLDER, UNKNOWN };

static enum copy copy_in(const char *store, struct store_older *older)
{
	struct meta_record rec;
	time_t when;
	if (record_read(store, &rec, &when) != 0)
		return UNKNOWN;
	if (rec.durable.standing != CORE_SYNCING)
		return COMPLETE;
	bool has = store_older_find(store, older, NULL) > STORE_OLDER_NONE &&
		   rec.durable.undo == older->era;
	return has ? HAS_OLDER : INCOMPLETE;
}

void fork_print_incomplete_note(const struct fork_job *j, const char *store)
{
	struct store_older older;
	enum copy copy = copy_in(store, &older);
	if (copy == UNKNOWN)
		puts("  note: this branch may be incomplete: without its metadata nobody can tell");
	if (copy == COMPLETE || copy == UNKNOWN)
		return;
	puts("  note: this branch is incomplete: its files may be partly old and partly new");
	if (copy != HAS_OLDER)
		return;
	put_time("  it has a consistent older copy, last written to", older.last_write_s);
	enum copy live = copy_in(j->conf.store, &older);
	bool newer = strcmp(store, j->conf.store) != 0 && (live == COMPLETE || live == HAS_OLDER);
	if (!newer)
		fputs("; if the other host is lost, that is all that remains: see vmtwin(8), "
		      "DECISIONS",
		      stdout);
	putchar('\n');
}

static void print_kept(const struct fork_job *j, const char *path, const char *name)
{
	char size[32] = "?";
	uint64_t bytes;
	struct meta_record rec;
	time_t when;
	if (fork_tree_bytes(path, &bytes) == 0)
		fork_size_text(size, sizeof size, bytes);
	printf("%s  %s  ", name, size);
	if (strstr(name, deleting))
		puts("its deletion was interrupted; run it again");
	else if (record_read(path, &rec, &when) == 0)
		record_print_line(stdout, &rec, when);
	else
		puts("its metadata cannot be read");
	print_age(j, path, name);
	fork_print_incomplete_note(j, path);
}

int fork_list(const struct fork_job *j, enum fork_detail detail, struct vt_fail *fail)
{
	char parent[DIR_PATH_MAX], path[DIR_PATH_MAX];
	int found = 0, rc = 0, error = 0;
	dir_parent(parent, j->conf.store);
	VT_DIR_EACH_AT (e, AT_FDCWD, parent, &error) {
		if (!unit_is_kept_branch(j->conf.store, j->unit_dir, e.name) ||
		    dir_join(path, parent, e.name) < 0)
			continue;
		if (found++ == 0)
			printf("kept branches of %s, in %s:\n", j->conf.name, parent);
		print_kept(j, path, e.name);
		if (rc != -ECANCELED && detail != FORK_BRIEF && !strstr(e.name, deleting)) {
			int now = fork_compare(j, path, detail == FORK_ALL_RANGES);
			rc = now < 0 ? now : rc;
		}
	}
	if (error)
		return vt_fail(fail, error, "cannot read %s: %s", parent, strerror(-error));
	if (rc < 0)
		return vt_fail(fail, rc, "%s",
			       rc == -ECANCELED ? "interrupted; nothing was changed"
						: "not everything could be compared, see above");
	return found;
}

int fork_find_kept(const struct fork_job *j, const char *name, char *path, struct vt_fail *fail)
{
	char parent[DIR_PATH_MAX], given[DIR_PATH_MAX];
	int n = snprintf(given, sizeof given, "%s", name);
	bool fits = (size_t)n < sizeof given;
	if (fits && n > 1 && given[n - 1] == '/')
		given[n - 1] = '\0'; /* as the shell completes it */
	const char *file = base_name(given);
	dir_parent(parent, j->conf.store);
	int rc = -ENAMETOOLONG;
	if (fits)
		rc = dir_join(path, parent, file);
	if (rc < 0)
		return vt_fail(fail, rc, "'%.100s' is too long; nothing was changed", name);
	if (!unit_is_kept_branch(j->conf.store, j->unit_dir, file) ||
	    (file != given && strcmp(given, path) != 0))
		return vt_fail(fail, -EINVAL,
			       "'%.200s' is not a kept branch of this unit; to list them, run "
			       "`vmtwin discard-fork %s --list`; nothing was changed",
			       name, j->conf.name);
	int kind = dir_kind(path);
	if (kind != DIR_EMPTY && kind != DIR_FILLED)
		return vt_fail(fail, -ENOENT,
			       "%s does not exist; to list the kept branches, run `vmtwin "
			       "discard-fork %s --list`; nothing was changed",
			       path, j->conf.name);
	return 0;
}

int fork_check_delete(const struct fork_job *j, const char *name, char *path, uint64_t *bytes,
		      struct vt_fail *fail)
{
	char found[DIR_PATH_MAX];
	int rc = fork_find_kept(j, name, path, fail);
	if (rc < 0)
		return rc;
	rc = dir_mount_below(path, found, sizeof found);
	if (rc != 0)
		return vt_fail(fail, rc < 0 ? rc : -EBUSY,
			       "%s is mounted; unmount it first; nothing was changed",
			       rc < 0 ? path : found);
	rc = fork_tree_bytes(path, bytes);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot read %s: %s; nothing was changed", path,
			       strerror(-rc));
	return 0;
}

int fork_lock_kept(const char *path, int how, struct vt_fail *fail)
{
	char meta[DIR_PATH_MAX];
	if (dir_join(meta, path, "meta") < 0)
		return -1;
	int fd = open(meta, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (fd < 0)
		return -1; /* an interrupted deletion got that far */
	if (flock(fd, how | LOCK_NB) == 0)
		return fd;
	close(fd);
	return vt_fail(fail, -EBUSY,
		       "%s is in use by a worker or another command; nothing was changed", path);
}

int fork_delete(const char *path, struct vt_fail *fail)
{
	char doomed[DIR_PATH_MAX], parent[DIR_PATH_MAX];
	size_t n = strlen(path), tail = sizeof deleting - 1;
	int lock = fork_lock_kept(path, LOCK_EX, fail);
	if (lock == -EBUSY)
		return lock;
	int rc = 0;
	snprintf(doomed, sizeof doomed, "%s", path);
	if (n < tail || strcmp(path + n - tail, deleting) != 0) {
		if (n + tail >= sizeof doomed)
			rc = -ENAMETOOLONG;
		else
			memcpy(doomed + n, deleting, tail + 1);
		if (rc == 0) /* After the rename, nobody mistakes the branch for a complete one. */
			rc = dir_move(path, doomed, false);
		if (rc < 0)
			vt_fail(fail, rc, "cannot rename %s: %s; nothing was changed", path,
				strerror(-rc));
	}
	if (rc == 0)
		rc = dir_remove_tree(doomed, fail);
	dir_parent(parent, path);
	if (rc == 0)
		(void)dir_flush(parent);
	if (lock >= 0)
		close(lock);
	return rc;
}
