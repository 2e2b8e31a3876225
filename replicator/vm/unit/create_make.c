// SPDX-License-Identifier: GPL-2.0-or-later
/* The steps of `vmtwin create`, in the order that create.h gives the reasons for. */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/text/shell.h"
#include "vm/unit/create.h"
#include "mirror/store/metafile.h"

void create_first_record(const struct create_job *job, struct core_durable *out)
{
	*out = (struct core_durable){.standing = CORE_SYNCING};
	if (!job->good)
		return; /* the unit's id comes with the first pairing */
	for (int i = 0; i < 2; i++) {
		uint64_t v = vt_random_u64();
		memcpy(out->unit_id + i * 8, &v, sizeof v);
	}
	int slot = vt_unitconf_slot(&job->conf, job->host);
	out->standing = CORE_SOLO;
	out->log.count = 1;
	out->log.era[0] = (struct core_era){
	    .number = 1,
	    .id = vt_random_u64(),
	    .writer = (uint8_t)slot,
	    .members = (uint8_t)(1u << slot),
	};
}

int create_lock(const struct create_job *job, struct vt_fail *fail)
{
	char parent[DIR_PATH_MAX];
	dir_parent(parent, job->unit_dir);
	int rc = dir_make(parent, 0755);
	if (rc == 0)
		rc = dir_make(job->unit_dir, 0755);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot create %s: %s", job->unit_dir, strerror(-rc));
	int fd = open(job->unit_dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (fd < 0)
		return vt_fail(fail, -errno, "cannot create %s: %s", job->unit_dir,
			       strerror(errno));
	if (flock(fd, LOCK_EX | LOCK_NB) == 0)
		return fd;
	rc = errno;
	close(fd);
	return vt_fail(fail, -rc, "%s is locked: %s", job->unit_dir,
		       rc == EWOULDBLOCK ? "another command is creating a unit; try again"
					 : strerror(rc));
}

int create_make_store(const struct create_job *job, struct vt_fail *fail)
{
	int rc = dir_make(job->base, 0700);
	if (rc == 0 && !job->own_store && chmod(job->base, 0700) < 0)
		rc = -errno;
	if (rc == 0)
		rc = dir_make(job->conf.store, 0700);
	if (rc == 0 && chmod(job->conf.store, 0700) < 0)
		rc = -errno;
	if (rc < 0)
		return vt_fail(fail, rc, "cannot create the store %s: %s", job->conf.store,
			       strerror(-rc));
	return 0;
}

int create_make_meta(const struct create_job *job, struct vt_fail *fail)
{
	struct core_durable first;
	int rc = dir_drop_meta(job->meta_new);
	if (rc == 0 && dir_kind(job->meta) != DIR_ABSENT) {
		rc = dir_move(job->meta, job->meta_new, false);
		if (rc == 0)
			rc = dir_drop_meta(job->meta_new);
	}
	if (rc == 0)
		rc = dir_make(job->meta_new, 0700);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot create %s: %s", job->meta_new, strerror(-rc));
	create_first_record(job, &first);
	rc = metafile_create(job->meta_new, &first, fail);
	if (rc < 0)
		return rc;
	rc = dir_move(job->meta_new, job->meta, false);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot rename %s: %s", job->meta_new, strerror(-rc));
	return 0;
}

void create_undo(const struct create_job *job)
{
	if (dir_kind(job->data) != DIR_ABSENT)
		return;
	if (dir_kind(job->meta) != DIR_ABSENT && dir_kind(job->meta_new) == DIR_ABSENT)
		(void)dir_move(job->meta, job->meta_new, false);
	(void)dir_drop_meta(job->meta_new);
	(void)rmdir(job->conf.store); /* stays if it holds anything, such as older metadata */
	if (!job->own_store)
		(void)rmdir(job->base);
}

static int move_files(const struct create_job *job, struct vt_fail *fail)
{
	const char *dir = job->conf.directory;
	struct vt_fail why = {};
	int rc = dir_move(dir, job->data, false);
	if (rc < 0 && dir_kind(job->data) != DIR_ABSENT)
		return vt_fail(fail, rc,
			       "%s was renamed to %s, but the disk did not confirm it: %s; check "
			       "the disk, then run create again",
			       dir, job->data, strerror(-rc));
	if (rc == -EPERM)
		return vt_fail(fail, rc,
			       "cannot rename %s: it is protected; run `%s` (files in it may stay "
			       "protected), then run create again; nothing was changed",
			       dir, VT_SHELL("chattr", "-i", "-a", dir));
	if (rc < 0)
		return vt_fail(fail, rc, "cannot rename %s to %s: %s; nothing was changed", dir,
			       job->data, strerror(-rc));
	/* whoever opened a file since the check has it still; nobody else can from here on */
	rc = tree_check_unused(&job->tree, dir, &why);
	if (rc == 0)
		return 0;
	int back = dir_move(job->data, dir, false);
	if (back < 0)
		return vt_fail(fail, back,
			       "%s, and moving the files back from %s failed: %s; stop the program "
			       "that uses the files, then run create again",
			       why.text, job->data, strerror(-back));
	return vt_fail(fail, rc, "%s; nothing was changed", why.text);
}

static int make_data(const struct create_job *job, struct vt_fail *fail)
{
	if (job->good)
		return move_files(job, fail);
	int rc = dir_make(job->data, 0711);
	if (rc == 0) {
		bool has_directory = dir_kind(job->conf.directory) == DIR_EMPTY;
		rc = dir_copy_owner(job->data, has_directory ? job->conf.directory : job->data);
	}
	if (rc < 0)
		return vt_fail(fail, rc, "cannot create %s: %s", job->data, strerror(-rc));
	return 0;
}

int create_make_directory(const struct create_job *job, bool *immutable, struct vt_fail *fail)
{
	const char *dir = job->conf.directory;
	*immutable = false;
	int rc = dir_immutable(dir, false); /* of an earlier run, or nothing there */
	if (rc == -ENOENT || rc == -EOPNOTSUPP)
		rc = 0;
	if (rc == 0)
		rc = dir_make(dir, 0700);
	if (rc == 0)
		rc = dir_give_to_root(job->data);
	if (rc == 0)
		rc = dir_copy_owner(dir, job->data);
	if (rc == 0) {
		rc = dir_immutable(dir, true);
		*immutable = rc == 0;
		if (rc == -EOPNOTSUPP)
			rc = 0;
	}
	if (rc < 0)
		return vt_fail(fail, rc,
			       "cannot create %s again: %s; the VM's files are in %s; run create "
			       "again to finish",
			       dir, strerror(-rc), job->data);
	return 0;
}

int create_make(struct create_job *job, bool *immutable, struct vt_fail *fail)
{
	int rc = 0;
	if (job->need_data) {
		rc = create_make_store(job, fail);
		if (rc == 0)
			rc = create_make_meta(job, fail);
		if (rc == 0)
			rc = make_data(job, fail);
		if (rc < 0) {
			create_undo(job);
			return rc;
		}
	}
	rc = create_make_directory(job, immutable, fail);
	if (rc < 0)
		return rc;
	return vt_unitconf_save(&job->conf, job->text, job->unit_dir, fail);
}
