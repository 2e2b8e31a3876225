// SPDX-License-Identifier: GPL-2.0-or-later
/* The steps of `vmtwin seed` that change the store. seed.h explains their order. */
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "base/process/spawn.h"
#include "commands/failure/fork.h"
#include "commands/steps/seed.h"
#include "commands/job/work.h"

#define CP "/bin/cp"
#define POLL_MS 500
#define SAME_SECOND 100

/*
 * Copies the files, and keeps their holes. Progress is measured by the space that the copy takes.
 */
static int run_copy(const struct seed_job *j, struct vt_fail *fail)
{
	const char *argv[] = {CP,
			      "--archive",
			      "--sparse=always",
			      "--reflink=auto",
			      "--no-target-directory",
			      "--",
			      j->from,
			      j->part,
			      NULL};
	const struct timespec wait = {.tv_nsec = POLL_MS * 1000000};
	struct work work;
	uint64_t bytes;
	int status = 0;
	work_begin(&work, "copying", j->tree.bytes); /* cp inherits the low I/O priority */
	pid_t pid = vt_spawn(argv, -1, VT_SPAWN_DETACHED);
	if (pid < 0)
		return vt_fail(fail, pid, "cannot start %s: %s", CP, strerror(-pid));
	while (waitpid(pid, &status, WNOHANG) == 0) {
		if (work_stopped())
			kill(pid, SIGKILL);
		nanosleep(&wait, NULL);
		if (fork_tree_bytes(j->part, &bytes) == 0 && bytes > work.done)
			work_add(&work, bytes - work.done);
	}
	work_clear(&work);
	if (work_stopped())
		return vt_fail(fail, -ECANCELED, "interrupted; to begin anew, run it again");
	if (WIFSIGNALED(status))
		return vt_fail(fail, -EIO,
			       "%s could not be copied to %s: %s was ended by signal %d (%s); to "
			       "begin anew, run it again",
			       j->from, j->part, CP, WTERMSIG(status), strsignal(WTERMSIG(status)));
	if (status != 0)
		return vt_fail(fail, -EIO, "%s could not be copied to %s; see above", j->from,
			       j->part);
	return 0;
}

static int sync_tree(const char *dir, struct vt_fail *fail)
{
	int fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	int rc = 0;
	if (fd < 0 || syncfs(fd) < 0)
		rc = -errno;
	if (fd >= 0)
		close(fd);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write %s to the disk: %s", dir, strerror(-rc));
	return 0;
}

int seed_stage_copy(struct seed_job *j, struct vt_fail *fail)
{
	int rc = 0;
	if (j->resumed)
		return 0;
	if (dir_kind(j->part) != DIR_ABSENT)
		rc = dir_remove_tree(j->part, fail);
	if (rc == 0 && j->copies)
		rc = run_copy(j, fail);
	if (rc == 0)
		rc = sync_tree(j->copies ? j->part : j->from, fail);
	if (rc < 0 && dir_kind(j->part) != DIR_ABSENT)
		dir_remove_tree(j->part, &(struct vt_fail){}); /* else the next run does it */
	if (rc < 0)
		return rc;
	rc = dir_move(j->copies ? j->part : j->from, j->fresh, false);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot rename %s to %s: %s",
			       j->copies ? j->part : j->from, j->fresh, strerror(-rc));
	return 0;
}

/* Exchanges the data directory with `other`, atomically and durably. */
static int exchange(const struct seed_job *j, const char *other, struct vt_fail *fail)
{
	int rc;
	if (renameat2(AT_FDCWD, j->data, AT_FDCWD, other, RENAME_EXCHANGE) < 0)
		rc = -errno;
	else
		rc = dir_flush(j->conf.store);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot exchange %s and %s: %s", j->data, other,
			       strerror(-rc));
	return 0;
}

static int name_old(struct seed_job *j, struct vt_fail *fail)
{
	char stamp[48];
	time_t now = time(NULL);
	struct tm tm;
	int rc = -EEXIST;
	gmtime_r(&now, &tm);
	for (int i = 0; i < SAME_SECOND && rc == -EEXIST; i++) {
		size_t n = strftime(stamp, sizeof stamp, "data.old-%Y%m%d-%H%M%S", &tm);
		if (i > 0)
			snprintf(stamp + n, sizeof stamp - n, "-%d", i);
		rc = dir_join(j->old, j->conf.store, stamp);
		if (rc == 0)
			rc = dir_move(j->empty, j->old, false);
	}
	if (rc < 0)
		return vt_fail(fail, rc, "cannot rename %s: %s", j->empty, strerror(-rc));
	return 0;
}

/* Nothing is deleted, not even an incomplete copy: the other host may be lost. */
static int put_aside(struct seed_job *j, struct vt_fail *fail)
{
	int rc = 0;
	/* An earlier run may have been killed before it gave the old copy its final name. */
	if (dir_kind(j->empty) == DIR_FILLED)
		rc = name_old(j, fail);
	if (rc < 0 || dir_kind(j->data) != DIR_FILLED)
		return rc;
	rc = dir_make(j->empty, 0700);
	if (rc == 0)
		rc = dir_copy_owner(j->empty, j->data);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot create %s: %s", j->empty, strerror(-rc));
	rc = exchange(j, j->empty, fail);
	if (rc < 0)
		return rc;
	return name_old(j, fail);
}

/*
 * Invalidates the maps of changes, which do not describe the brought copy. The older copy stays
 * until the resync has ended.
 */
static int forget_maps(struct metafile *meta, struct core_durable *d, struct vt_fail *fail)
{
	if (d->map_base == 0)
		return 0;
	d->map_base = 0;
	int rc = metafile_store(meta, d);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write the unit's metadata: %s", strerror(-rc));
	return 0;
}

/*
 * A program that had the files open still has them open after they were moved. The unit's worker,
 * which might have had them, has stopped. Nobody else can reach them from here on.
 */
static int check_unused(struct seed_job *j, struct vt_fail *fail)
{
	struct vt_fail why = {};
	tree_free(&j->tree);
	int rc = tree_scan(&j->tree, j->fresh, &why);
	if (rc == 0)
		rc = tree_check_unused(&j->tree, j->fresh, &why);
	if (rc < 0)
		return vt_fail(fail, rc, "%s; then run the command again; nothing was replaced",
			       why.text);
	return 0;
}

int seed_accept(struct seed_job *j, struct vt_fail *fail)
{
	struct metafile meta;
	struct core_durable d;
	int damaged, rc = metafile_open(&meta, j->meta, &d, &damaged, fail);
	if (rc < 0)
		return rc;
	if (d.standing != CORE_SYNCING)
		rc = vt_fail(fail, -EPERM,
			     "this host's copy has become complete in the meantime and is kept; "
			     "the copy that you brought is not needed: delete %s",
			     j->fresh);
	if (rc == 0 && !j->finished)
		rc = check_unused(j, fail);
	if (rc == 0)
		rc = forget_maps(&meta, &d, fail);
	if (rc == 0 && !j->finished)
		rc = put_aside(j, fail);
	if (rc == 0 && !j->finished &&
	    (dir_copy_owner(j->fresh, j->data) < 0 || dir_give_to_root(j->fresh) < 0))
		rc = vt_fail(fail, -errno, "cannot set the owner of %s: %s", j->fresh,
			     strerror(errno));
	if (rc == 0 && !j->finished)
		rc = exchange(j, j->fresh, fail);
	if (rc == 0)
		(void)rmdir(j->fresh); /* empty */
	(void)rmdir(j->empty);
	metafile_close(&meta);
	return rc;
}
