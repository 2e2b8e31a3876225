// SPDX-License-Identifier: GPL-2.0-or-later
/* The steps of `vmtwin discard-fork`. fork.h explains their order. */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/mounts/mount.h"
#include "base/text/shell.h"
#include "commands/failure/fork.h"
#include "mirror/store/metafile.h"

#define SAME_SECOND 100 /* branches given up within one second, at most */

static int fill_paths(struct fork_job *j, struct vt_fail *fail)
{
	int n = snprintf(j->fresh, sizeof j->fresh, "%s.discard-new", j->conf.store);
	int rc = n < 0 || (size_t)n >= sizeof j->fresh ? -ENAMETOOLONG : 0;
	if (rc == 0)
		rc = dir_join(j->meta, j->conf.store, "meta");
	if (rc == 0)
		rc = dir_join(j->data, j->conf.store, "data");
	if (rc < 0)
		return vt_fail(fail, rc, "the path of the store %s is too long", j->conf.store);
	return 0;
}

/* Returns true if there is no metadata, or if it says that its host has never held any data. */
static bool is_blank(const char *meta)
{
	struct metafile file;
	struct core_durable d;
	int damaged;
	if (dir_kind(meta) == DIR_ABSENT)
		return true;
	if (metafile_open(&file, meta, &d, &damaged, NULL) < 0)
		return false; /* unreadable metadata never counts as blank */
	metafile_close(&file);
	return d.log.count == 0 && d.standing == CORE_SYNCING;
}

bool fork_recorded(const struct fork_job *j)
{
	struct metafile file;
	struct core_durable d;
	int damaged;
	if (metafile_open(&file, j->meta, &d, &damaged, NULL) < 0)
		return false;
	metafile_close(&file);
	return d.fork;
}

static int inspect_fresh_store(const struct fork_job *j, struct vt_fail *fail)
{
	char meta[DIR_PATH_MAX], data[DIR_PATH_MAX];
	int kind = dir_kind(j->fresh);
	if (kind == DIR_ABSENT)
		return FORK_NONE;
	if (kind < 0 || kind == DIR_OTHER)
		return vt_fail(fail, kind < 0 ? kind : -ENOTDIR, "cannot use %s: %s", j->fresh,
			       kind < 0 ? strerror(-kind) : "it is not a directory; move it away");
	if (dir_join(meta, j->fresh, "meta") < 0 || dir_join(data, j->fresh, "data") < 0)
		return vt_fail(fail, -ENAMETOOLONG, "the path %s is too long", j->fresh);
	kind = dir_kind(data);
	return (kind == DIR_ABSENT || kind == DIR_EMPTY) && is_blank(meta) ? FORK_SCRATCH
									   : FORK_BRANCH;
}

int fork_inspect_store(struct fork_job *j, struct vt_fail *fail)
{
	int rc = fill_paths(j, fail);
	if (rc < 0)
		return rc;
	int kind = dir_kind(j->conf.store);
	if (kind == DIR_ABSENT || kind == DIR_OTHER || kind < 0)
		return vt_fail(fail, kind < 0 ? kind : -ENOENT,
			       "the unit's store %s is missing: %s; nothing was changed",
			       j->conf.store, kind < 0 ? strerror(-kind) : "no such directory");
	if (vt_mount_at(j->conf.store, NULL, 0, NULL) == 1)
		return vt_fail(fail, -EBUSY,
			       "the store %s is a mount point and cannot be renamed; use a "
			       "directory inside it as the store (key 'store' in the unit file); "
			       "nothing was changed",
			       j->conf.store);
	return inspect_fresh_store(j, fail);
}

static int make_fresh_meta(const struct fork_job *j, struct vt_fail *fail)
{
	/* This is the state that `vmtwin create` gives to the second host. */
	struct core_durable first = {.standing = CORE_SYNCING};
	char meta[DIR_PATH_MAX], meta_new[DIR_PATH_MAX];
	int rc = dir_join(meta, j->fresh, "meta");
	if (rc == 0)
		rc = dir_join(meta_new, j->fresh, "meta.new");
	if (rc == 0 && dir_kind(meta) != DIR_ABSENT)
		/* An earlier run has made it. It gets this name only when it is complete. */
		return 0;
	if (rc == 0)
		rc = dir_drop_meta(meta_new);
	if (rc == 0)
		rc = dir_make(meta_new, 0700);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot create %s: %s", meta_new, strerror(-rc));
	rc = metafile_create(meta_new, &first, fail);
	if (rc < 0)
		return rc;
	rc = dir_move(meta_new, meta, false);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot rename %s: %s", meta_new, strerror(-rc));
	return 0;
}

int fork_prepare(struct fork_job *j, struct vt_fail *fail)
{
	char data[DIR_PATH_MAX];
	int rc = dir_join(data, j->fresh, "data");
	if (rc == 0)
		rc = dir_make(j->fresh, 0700);
	if (rc == 0)
		rc = dir_make(data, 0711);
	if (rc == 0)
		rc = dir_copy_owner(data, j->data);
	if (rc < 0)
		return vt_fail(fail, rc,
			       "cannot create the new, empty store %s: %s; nothing was changed",
			       j->fresh, strerror(-rc));
	rc = dir_copy_owner(j->fresh, j->conf.store);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot set the owner of %s: %s; nothing was changed",
			       j->fresh, strerror(-rc));
	return make_fresh_meta(j, fail);
}

void fork_unprepare(struct fork_job *j)
{
	char path[DIR_PATH_MAX];
	if (inspect_fresh_store(j, NULL) != FORK_SCRATCH)
		return; /* the branch is never touched */
	if (dir_join(path, j->fresh, "meta.new") == 0)
		(void)dir_drop_meta(path);
	if (dir_join(path, j->fresh, "meta") == 0)
		(void)dir_drop_meta(path);
	if (dir_join(path, j->fresh, "data") == 0)
		(void)rmdir(path);
	(void)rmdir(j->fresh);
}

/* Checks, while the metadata is locked, that the unit's directory is no longer mounted. */
static int check_still(const struct fork_job *j, struct vt_fail *fail)
{
	int mounted = vt_mount_at(j->conf.directory, NULL, 0, NULL);
	if (mounted != 0)
		return vt_fail(fail, mounted < 0 ? mounted : -EBUSY,
			       "%s is still mounted although the unit was stopped; to see which "
			       "process uses it, run `%s`; end that process, then run this command "
			       "again",
			       j->conf.directory, VT_SHELL("fuser", "-vm", j->conf.directory));
	return 0;
}

int fork_exchange(struct fork_job *j, struct vt_fail *fail)
{
	struct metafile lock;
	struct core_durable d;
	char parent[DIR_PATH_MAX];
	int damaged;
	int rc = metafile_open(&lock, j->meta, &d, &damaged, fail);
	if (rc < 0 && rc != -EBADMSG) /* a branch whose metadata is damaged may go as well */
		return rc;
	dir_parent(parent, j->conf.store);
	rc = check_still(j, fail);
	if (rc == 0 && renameat2(AT_FDCWD, j->conf.store, AT_FDCWD, j->fresh, RENAME_EXCHANGE) < 0)
		rc = vt_fail(fail, -errno, "cannot exchange %s and %s: %s%s", j->conf.store,
			     j->fresh, strerror(errno),
			     errno == EINVAL ? " (this file system does not support it; vmtwin(8), "
					       "DECISIONS, describes how to do it by hand)"
					     : "");
	if (rc == 0) {
		rc = dir_flush(parent);
		if (rc < 0)
			vt_fail(fail, rc,
				"%s was exchanged, but the disk did not confirm it: %s; check the "
				"disk",
				j->conf.store, strerror(-rc));
	}
	metafile_close(&lock);
	return rc;
}

int fork_name_branch(struct fork_job *j, struct vt_fail *fail)
{
	char stamp[32];
	time_t now = time(NULL);
	struct tm tm;
	gmtime_r(&now, &tm);
	strftime(stamp, sizeof stamp, "%Y%m%d-%H%M%S", &tm);
	int rc = -EEXIST;
	for (int i = 0; i < SAME_SECOND && rc == -EEXIST; i++) {
		int n;
		if (i == 0)
			n = snprintf(j->kept, sizeof j->kept, "%s.fork-%s", j->conf.store, stamp);
		else
			n = snprintf(j->kept, sizeof j->kept, "%s.fork-%s-%d", j->conf.store, stamp,
				     i);
		if (n < 0 || (size_t)n >= sizeof j->kept)
			rc = -ENAMETOOLONG;
		else
			rc = dir_move(j->fresh, j->kept, false);
	}
	if (rc < 0)
		return vt_fail(fail, rc,
			       "the branch is kept in %s, but cannot be renamed: %s; run "
			       "discard-fork again",
			       j->fresh, strerror(-rc));
	return 0;
}
