// SPDX-License-Identifier: GPL-2.0-or-later
#include "backup/repository/rescue.h"

#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <fts.h>
#include <limits.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backup/repository/files.h"
#include "base/files/dir.h"
#include "base/process/spawn.h"
#include "base/text/shell.h"
#include "vm/unit/dirs.h"

#define KEPT_FILES "unreadable-files"
#define COPY_SUFFIX ".readable"
#define SECTOR_BYTES 4096
/* More of them in one file mean that the disk is failing, or that the share has gone. */
#define BAD_SECTORS_MAX 1024
#define TICK_MS 1000

enum rescue_kind rescue_kind_of(enum backup_engine engine, const char *name)
{
	static const struct row {
		const char *pattern;
		enum backup_engine engine;
		enum rescue_kind kind;
	} rows[] = {
	    {"data/*/*", BACKUP_BORG, RESCUE_BY_COPY},
	    {"integrity.*", BACKUP_BORG, RESCUE_BY_MOVING},
	    {"config", BACKUP_BORG, RESCUE_IMPOSSIBLE},
	    /* Without it, the two hosts might encrypt with the same counter. */
	    {"nonce", BACKUP_BORG, RESCUE_IMPOSSIBLE},
	    {"data/*/*", BACKUP_RESTIC, RESCUE_BY_COPY},
	    {"index/*", BACKUP_RESTIC, RESCUE_BY_MOVING},
	    {"locks/*", BACKUP_RESTIC, RESCUE_BY_MOVING},
	    {"snapshots/*", BACKUP_RESTIC, RESCUE_BY_MOVING},
	    {"config", BACKUP_RESTIC, RESCUE_IMPOSSIBLE},
	    {"keys/*", BACKUP_RESTIC, RESCUE_IMPOSSIBLE},
	};
	for (const struct row *row = rows; row < rows + sizeof rows / sizeof *rows; row++)
		if (row->engine == engine && fnmatch(row->pattern, name, FNM_PATHNAME) == 0)
			return row->kind;
	return RESCUE_NEEDLESS;
}

/* ---- the plan -------------------------------------------------------------------------------- */

static int examine(const struct backup_repository *r, bool listed, const FTSENT *e,
		   struct rescue *plan, struct vt_fail *fail)
{
	char sum[FILES_SUM_TEXT];
	const char *name = e->fts_path + strlen(r->conf.target);
	name += strspn(name, "/");
	enum rescue_kind kind = RESCUE_NEEDLESS;
	if (e->fts_info == FTS_F || e->fts_info == FTS_NS)
		kind = rescue_kind_of(r->conf.engine, name);
	if (e->fts_info == FTS_DNR && files_is_disk_error(e->fts_errno))
		kind = RESCUE_IMPOSSIBLE;
	else if (kind == RESCUE_NEEDLESS || !files_is_disk_error(-files_sum(e->fts_path, sum)))
		return 0;
	/* borg's list of archives is in one of its segments, and zeros would not bring it back. */
	if (kind == RESCUE_IMPOSSIBLE || (kind == RESCUE_BY_COPY && !listed))
		return vt_fail(fail, -EUCLEAN,
			       "its disk cannot read '%s', which no repair can "
			       "replace. " BACKUP_BEGIN_ANEW,
			       name);
	if (plan->count == RESCUE_FILES_MAX)
		return vt_fail(fail, -E2BIG,
			       "more than %d files cannot be read, so its disk is "
			       "failing. " BACKUP_BEGIN_ANEW,
			       RESCUE_FILES_MAX);
	snprintf(plan->file[plan->count++], sizeof *plan->file, "%s", name);
	return 0;
}

int rescue_plan(const struct backup_repository *r, bool listed, struct rescue *plan,
		struct vt_fail *fail)
{
	plan->count = 0;
	if (!backup_is_local(&r->conf))
		return 0;
	files_name_kept(r->conf.target, KEPT_FILES, plan->kept_at);
	FTS *tree = fts_open((char *const *)ARGV(r->conf.target), FTS_LOGICAL | FTS_NOCHDIR, NULL);
	if (!tree)
		return vt_fail(fail, -errno, "cannot read %s: %s", r->conf.shown, strerror(errno));
	int rc = 0;
	uint64_t tick_ns = 0;
	for (const FTSENT *e; rc == 0 && (e = fts_read(tree));) {
		rc = examine(r, listed, e, plan, fail);
		if (rc < 0 || !r->tick || vt_boottime_ns() < tick_ns)
			continue;
		rc = r->tick->on_tick(r->tick->ctx, fail);
		tick_ns = vt_boottime_in_ms(TICK_MS);
	}
	fts_close(tree);
	return rc;
}

/* ---- the rescue ------------------------------------------------------------------------------ */

/* Returns the number of sectors that were left out, or a negative errno. */
static int copy_sectors(int from, int to, off_t size)
{
	char sector[SECTOR_BYTES];
	int bad = 0;
	for (off_t at = 0; at < size; at += SECTOR_BYTES) {
		ssize_t len = MIN(size - at, SECTOR_BYTES);
		ssize_t got = pread(from, sector, (size_t)len, at);
		if (got < 0 && !files_is_disk_error(errno))
			return -errno;
		if (got != len && ++bad > BAD_SECTORS_MAX)
			return -EIO;
		if (got != len)
			memset(sector, 0, sizeof sector);
		ssize_t written = write(to, sector, (size_t)len);
		if (written != len)
			return written < 0 ? -errno : -ENOSPC;
	}
	return bad;
}

static int write_copy(int from, const char *copy)
{
	struct stat st;
	if (fstat(from, &st) < 0)
		return -errno;
	int to = open(copy, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (to < 0)
		return -errno;
	int rc = copy_sectors(from, to, st.st_size);
	/* A share may have neither owners nor modes. */
	if (fchown(to, st.st_uid, st.st_gid) == 0)
		fchmod(to, st.st_mode & ACCESSPERMS);
	if (rc >= 0 && fsync(to) < 0)
		rc = -errno;
	close(to);
	return rc < 0 ? rc : 0;
}

static int copy_readable(const char *path, const char *copy)
{
	int from = open(path, O_RDONLY | O_CLOEXEC);
	if (from < 0)
		return -errno;
	int rc = write_copy(from, copy);
	close(from);
	if (rc < 0)
		unlink(copy);
	return rc;
}

static void replace_all(char *text, char old, char new)
{
	while ((text = strchr(text, old)))
		*text = new;
}

/* Shares and FAT have neither links nor an exchange of names, so a file is replaced in two moves.
 */
static int move(const char *from, const char *to)
{
	char folder[DIR_PATH_MAX];
	if (rename(from, to) < 0)
		return -errno;
	dir_parent(folder, to);
	return dir_flush(folder);
}

static int rescue_file(const struct backup_repository *r, const char *name, const char *folder)
{
	char flat[BACKUP_NAME_TEXT];
	snprintf(flat, sizeof flat, "%s", name);
	replace_all(flat, '/', '-');
	const char *path = VT_WORD("%s/%s", r->conf.target, name);
	const char *kept = VT_WORD("%s/%s", folder, flat), *copy = VT_WORD("%s" COPY_SUFFIX, kept);
	bool copies = rescue_kind_of(r->conf.engine, name) == RESCUE_BY_COPY;
	int rc = 0;
	if (copies)
		rc = copy_readable(path, copy);
	if (rc == 0)
		rc = move(path, kept);
	if (rc == 0 && copies)
		rc = move(copy, path);
	return rc;
}

/* A copy is whole once its original lies beside it. */
static int finish_folder(const char *repository, const char *folder)
{
	int rc = 0;
	VT_DIR_EACH (e, folder) {
		char name[NAME_MAX + 1];
		snprintf(name, sizeof name, "%s", e.name);
		replace_all(name, '-', '/');
		const char *copy = VT_WORD("%s/%s" COPY_SUFFIX, folder, e.name);
		const char *path = VT_WORD("%s/%s", repository, name);
		if (rc == 0 && access(copy, F_OK) == 0 && access(path, F_OK) != 0)
			rc = move(copy, path);
	}
	return rc;
}

int rescue_finish(const struct backup_repository *r, struct vt_fail *fail)
{
	const char *kept = VT_WORD("%s/" KEPT_FILES, r->conf.target);
	if (!backup_is_local(&r->conf))
		return 0;
	VT_DIR_EACH (e, kept) {
		int rc = finish_folder(r->conf.target, VT_WORD("%s/%s", kept, e.name));
		if (rc < 0)
			return vt_fail(fail, -EIO,
				       "an interrupted repair has left data in %s, which cannot be "
				       "moved back: %s",
				       kept, strerror(-rc));
	}
	return 0;
}

int rescue_files(const struct backup_repository *r, const struct rescue *plan, struct vt_fail *fail)
{
	char sum[FILES_SUM_TEXT];
	for (size_t i = 0; i < plan->count; i++)
		if (files_sum(VT_WORD("%s/%s", r->conf.target, plan->file[i]), sum) == 0)
			return vt_fail(fail, -EAGAIN, "%s can be read now" BACKUP_UNRELIABLE,
				       plan->file[i]);
	int rc = files_make_folder(plan->kept_at);
	for (size_t i = 0; i < plan->count && rc == 0; i++)
		rc = rescue_file(r, plan->file[i], plan->kept_at);
	if (files_is_disk_error(-rc))
		return vt_fail(fail, rc, "its disk is failing (%s). " BACKUP_BEGIN_ANEW,
			       strerror(-rc));
	if (rc < 0)
		return vt_fail(fail, rc,
			       "the unreadable files cannot be kept in %s: %s. Make room there, or "
			       "check the rights",
			       plan->kept_at, strerror(-rc));
	return 0;
}
