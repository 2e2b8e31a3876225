// SPDX-License-Identifier: GPL-2.0-or-later
/* The checks that `vmtwin create` makes before it changes anything. */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/report/disk.h"
#include "base/text/shell.h"
#include "base/unit_paths.h"
#include "vm/unit/create.h"
#include "mirror/store/metafile.h"

#define ZFS_MAGIC 0x2fc12fc1

/* Directories of the system itself: never one VM's. */
static const char *const system_dir[] = {
    "/bin",
    "/boot",
    "/dev",
    "/etc",
    "/home",
    "/lib",
    "/lib64",
    "/media",
    "/mnt",
    "/opt",
    "/proc",
    "/root",
    "/run",
    "/sbin",
    "/srv",
    "/sys",
    "/tmp",
    "/usr",
    "/var",
    "/var/lib",
    "/var/lib/libvirt",
    "/var/lib/libvirt/images", /* of all VMs, not of one */
    "/var/log",
    "/var/lib/pacemaker",
    "/var/lib/corosync",
    "/var/lib/libvirt/qemu",
    "/etc/vmtwin",
};

/*
 * Returns true if the unit exists but its store does not: the host's disk was replaced, or is not
 * mounted. `store` gets the path where it should be.
 */
static bool lost_store(const struct create_job *job, char store[DIR_PATH_MAX])
{
	struct vt_unitconf old;
	if (vt_unitconf_load(&old, job->unit_dir, job->conf.name, NULL) < 0)
		return false;
	snprintf(store, DIR_PATH_MAX, "%s", old.store);
	return dir_kind(store) == DIR_ABSENT;
}

static int check_unit_file(const struct create_job *job, struct vt_fail *fail)
{
	char store[DIR_PATH_MAX];
	struct stat st;
	const char *path = VT_UNIT_FILE(job->unit_dir, job->conf.name);
	if (lstat(path, &st) < 0) {
		if (errno == ENOENT)
			return 0;
		return vt_fail(fail, -errno, "cannot access %s: %s", path, strerror(errno));
	}
	if (lost_store(job, store))
		return vt_fail(fail, -EEXIST,
			       "unit '%s' exists already on this host (%s), but its store %s is "
			       "missing; mount its file system; or, if this host's disk was "
			       "replaced, run `vmtwin destroy %s --keep-data`, then repeat this "
			       "command",
			       job->conf.name, path, store, job->conf.name);
	return vt_fail(fail, -EEXIST,
		       "unit '%s' exists already on this host (%s); to see its state, run `vmtwin "
		       "status %s`",
		       job->conf.name, path, job->conf.name);
}

static int check_plain_path(const char *path, const char *what, struct vt_fail *fail)
{
	char real[PATH_MAX];
	if (!realpath(path, real))
		return vt_fail(fail, -errno, "%s %s: %s", what, path, strerror(errno));
	if (strcmp(real, path) != 0)
		return vt_fail(fail, -ELOOP,
			       "%s: %s contains a symbolic link; its real path is %s: use that "
			       "one, in the VM's definition too",
			       what, path, real);
	return 0;
}

static int check_names(const struct create_job *job, struct vt_fail *fail)
{
	const char *dir = job->conf.directory;
	for (size_t i = 0; i < sizeof system_dir / sizeof system_dir[0]; i++)
		if (strcmp(dir, system_dir[i]) == 0)
			return vt_fail(fail, -EINVAL,
				       "%s is a system directory; give the directory of a single "
				       "VM, for example /var/lib/libvirt/images/%s",
				       dir, job->conf.name);
	size_t n = strlen(dir);
	if (vt_path_within(job->unit_dir, dir))
		return vt_fail(fail, -EINVAL,
			       "%s contains vmtwin's unit files (%s); give the directory of a "
			       "single VM",
			       dir, job->unit_dir);
	if (strstr(dir, "/.vmtwin/") || (n > 8 && strcmp(dir + n - 8, "/.vmtwin") == 0))
		return vt_fail(fail, -EINVAL,
			       "%s is inside a store of vmtwin; give the directory that the VM "
			       "uses",
			       dir);
	return 0;
}

static int check_mounts(const struct create_job *job, struct vt_fail *fail)
{
	char found[DIR_PATH_MAX];
	int rc = dir_mount_below(job->conf.directory, found, sizeof found);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot read the list of mounts: %s", strerror(-rc));
	if (rc == 0)
		return 0;
	if (strcmp(found, job->conf.directory) == 0)
		return vt_fail(fail, -EBUSY,
			       "%s is a mount point and cannot be renamed; move the VM's files "
			       "into a directory inside it (%s/%s), and give that directory",
			       found, found, job->conf.name);
	return vt_fail(fail, -EBUSY,
		       "%s is mounted inside %s, but a unit's files must be on one file system; "
		       "unmount it, or copy its files",
		       found, job->conf.directory);
}

static int check_directory(struct create_job *job, struct vt_fail *fail)
{
	const char *dir = job->conf.directory;
	int rc = check_names(job, fail);
	if (rc < 0)
		return rc;
	dir_parent(job->parent, dir);
	if (dir_kind(job->parent) == DIR_ABSENT)
		return vt_fail(fail, -ENOENT,
			       "the directory's parent %s does not exist on this host; create it, "
			       "or choose another place with --directory",
			       job->parent);
	rc = check_plain_path(job->parent, "the path of the directory's parent", fail);
	if (rc < 0)
		return rc;
	job->directory_kind = dir_kind(dir);
	if (job->directory_kind < 0)
		return vt_fail(fail, job->directory_kind, "cannot access %s: %s", dir,
			       strerror(-job->directory_kind));
	if (job->directory_kind == DIR_OTHER) {
		rc = check_plain_path(dir, "the path of the directory", fail);
		if (rc < 0)
			return rc;
		return vt_fail(fail, -ENOTDIR, "%s is not a directory", dir);
	}
	if (job->directory_kind == DIR_ABSENT)
		return 0;
	return check_mounts(job, fail);
}

/* The store must be where the directory can be renamed to; on the other host anywhere. */
static int check_store_place(const struct create_job *job, struct vt_fail *fail)
{
	struct dir_place store, dir;
	struct statfs fs;
	const char *at = job->conf.store;
	if (dir_kind(at) == DIR_ABSENT)
		at = job->base;
	if (dir_kind(at) == DIR_ABSENT)
		at = job->parent; /* .vmtwin, not there yet */
	int rc = dir_place(at, &store);
	if (rc == 0)
		rc = dir_place(job->parent, &dir);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot access %s: %s", at, strerror(-rc));
	if (statfs(at, &fs) == 0 && fs.f_type == ZFS_MAGIC)
		return vt_fail(fail, -EOPNOTSUPP, "%s is on " VT_ZFS_ADVICE, at);
	if (!job->good || dir_same_place(&store, &dir))
		return 0;
	return vt_fail(fail, -EXDEV,
		       "the store %s is on another file system or subvolume than %s, and files are "
		       "not moved across; leave out --store, or run `%s` and give that copy as "
		       "--directory",
		       job->conf.store, job->conf.directory,
		       VT_SHELL("cp", "-a", "--sparse=always", job->conf.directory,
				VT_WORD("%s/%s", job->base, job->conf.name)));
}

static int check_store_path(struct create_job *job, struct vt_fail *fail)
{
	dir_parent(job->base, job->conf.store);
	int kind = dir_kind(job->base);
	if (kind == DIR_OTHER) {
		int rc = check_plain_path(job->base, "the path of the store's parent", fail);
		if (rc < 0)
			return rc;
		return vt_fail(fail, -ENOTDIR,
			       "%s is not a directory; move it away, or choose another place with "
			       "--store",
			       job->base);
	}
	if (kind == DIR_ABSENT && job->own_store)
		return vt_fail(fail, -ENOENT,
			       "%s, the directory that is to contain the store, does not exist; "
			       "create it",
			       job->base);
	if (kind < 0)
		return vt_fail(fail, kind, "cannot access %s: %s", job->base, strerror(-kind));
	if (kind != DIR_ABSENT) {
		int rc = check_plain_path(job->base, "the path of the store's parent", fail);
		if (rc < 0)
			return rc;
	}
	kind = dir_kind(job->conf.store);
	if (kind == DIR_OTHER)
		return vt_fail(fail, -ENOTDIR,
			       "the store %s exists but is not a directory; move it away",
			       job->conf.store);
	int rc = dir_join(job->meta, job->conf.store, "meta");
	if (rc == 0)
		rc = dir_join(job->meta_new, job->conf.store, "meta.new");
	if (rc == 0)
		rc = dir_join(job->data, job->conf.store, "data");
	if (rc < 0)
		return vt_fail(fail, rc, "the path of the store %s is too long", job->conf.store);
	return check_store_place(job, fail);
}

enum found_meta { META_NONE, META_GOOD, META_OTHER, META_USED };

/* Classifies what an earlier run has left by its first record, which only a worker changes. */
static int inspect_meta(const struct create_job *job, enum found_meta *out, struct vt_fail *fail)
{
	struct metafile file;
	struct core_durable d;
	int damaged;
	int kind = dir_kind(job->meta);
	*out = META_NONE;
	if (kind == DIR_ABSENT)
		return 0;
	int rc = metafile_open(&file, job->meta, &d, &damaged, fail);
	if (rc < 0)
		return rc;
	uint64_t generation = file.generation;
	metafile_close(&file);
	*out = META_USED;
	if (generation != 2 || d.lease_ms != 0)
		return 0;
	if (d.standing == CORE_SOLO && d.log.count == 1)
		*out = META_GOOD;
	if (d.standing == CORE_SYNCING && d.log.count == 0)
		*out = META_OTHER;
	return 0;
}

static int refuse_used(const struct create_job *job, struct vt_fail *fail)
{
	return vt_fail(fail, -EEXIST,
		       "%s contains the metadata of a unit that was in use, but its unit file is "
		       "missing; to continue to use the unit, copy %s/%s.conf from the other host; "
		       "to start from scratch, move %s away",
		       job->conf.store, job->unit_dir, job->conf.name, job->conf.store);
}

/* Checks whether this run may continue an earlier one that has got as far as `data`. */
static int check_resume(struct create_job *job, enum found_meta meta, struct vt_fail *fail)
{
	const char *dir = job->conf.directory, *data = job->data;
	if (meta == META_NONE)
		return vt_fail(fail, -EEXIST,
			       "%s exists without metadata, so vmtwin did not create it; find out "
			       "who uses it, and move %s away",
			       data, job->conf.store);
	const char *other = vt_unitconf_peer(&job->conf, job->host);
	if (meta == META_GOOD && !job->good)
		return vt_fail(fail, -EEXIST,
			       "an earlier create with --good-host %s was interrupted, and the "
			       "VM's files are in %s; to finish it, repeat this command with "
			       "--good-host %s; to undo it, run `vmtwin destroy %s --keep-data` "
			       "after that",
			       job->host, data, job->host, job->conf.name);
	if (meta == META_OTHER && job->good)
		return vt_fail(fail, -EEXIST,
			       "an earlier create with --good-host %s was interrupted; to finish "
			       "it, repeat this command with --good-host %s; to undo it, run "
			       "`vmtwin destroy %s --keep-data` after that",
			       other, other, job->conf.name);
	if (meta == META_GOOD && job->directory_kind == DIR_FILLED)
		return vt_fail(fail, -ENOTEMPTY,
			       "an earlier create moved the VM's files to %s, but %s contains "
			       "files again; move these away, then run create again",
			       data, dir);
	if (meta == META_OTHER && job->data_kind == DIR_FILLED)
		return vt_fail(fail, -ENOTEMPTY,
			       "%s contains files, although this host has never received any; move "
			       "%s away",
			       data, job->conf.store);
	job->resumed = true;
	return 0;
}

static int check_store(struct create_job *job, struct vt_fail *fail)
{
	enum found_meta meta = META_NONE;
	int rc = check_store_path(job, fail);
	if (rc == 0)
		rc = inspect_meta(job, &meta, fail);
	if (rc < 0)
		return rc;
	job->data_kind = dir_kind(job->data);
	if (job->data_kind < 0 || job->data_kind == DIR_OTHER)
		return vt_fail(fail, -ENOTDIR, "cannot use %s: it is not a directory", job->data);
	if (meta == META_USED)
		return refuse_used(job, fail);
	job->need_data = job->data_kind == DIR_ABSENT;
	job->resumed = meta != META_NONE;
	if (job->need_data)
		return 0;
	return check_resume(job, meta, fail);
}

static int check_files(struct create_job *job, struct vt_fail *fail)
{
	const char *dir = job->conf.directory;
	if (job->adopting)
		return 0;
	if (job->good && job->need_data) {
		if (job->directory_kind == DIR_ABSENT)
			return vt_fail(fail, -ENOENT,
				       "%s does not exist; on the good host (%s) it must contain "
				       "the VM's files",
				       dir, job->host);
		if (job->directory_kind == DIR_EMPTY)
			return vt_fail(fail, -ENOENT,
				       "%s is empty, but this is the good host (%s), whose files "
				       "become the unit's; put the VM's files there, or name the "
				       "other host with --good-host",
				       dir, job->host);
		int rc = tree_scan(&job->tree, dir, fail);
		if (rc < 0)
			return rc;
		return tree_check_unused(&job->tree, dir, fail);
	}
	if (job->good || job->directory_kind != DIR_FILLED)
		return 0;
	int rc = tree_scan(&job->tree, dir, fail);
	if (rc < 0)
		return rc;
	return vt_fail(fail, -ENOTEMPTY,
		       "%s contains %llu files, which would be replaced by those of %s; move them "
		       "away first",
		       dir, (unsigned long long)job->tree.files, job->good_host);
}

int create_check(struct create_job *job, struct vt_fail *fail)
{
	tree_free(&job->tree);
	int rc = check_unit_file(job, fail);
	if (rc == 0)
		rc = check_directory(job, fail);
	if (rc == 0)
		rc = create_check_others(job, fail);
	if (rc == 0)
		rc = check_store(job, fail);
	if (rc == 0)
		job->mode = dir_unit_mode(job->need_data ? job->conf.directory : job->data);
	if (rc != 0)
		return rc;
	return check_files(job, fail);
}
