// SPDX-License-Identifier: GPL-2.0-or-later
/* Copies files and devices into an adopted unit, and points images at the copies of their bases. */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "commands/steps/adopt/adopt.h"
#include "base/files/read_file.h"
#include "base/process/spawn.h"
#include "base/text/shell.h"

#define CP "/bin/cp"
#define CMP "/usr/bin/cmp"
#define QEMU_IMG "/usr/bin/qemu-img"
#define COPY_MS (24 * 3600 * 1000)
#define REBASE_MS 120000
#define WRITTEN_FIELD 7 /* in a device's stat in sysfs, from 1 */
#define DISCARDED_FIELD 14

/*
 * Returns the number of sectors written to or discarded on a device, or 0 if it is not known. The
 * time of the device's node is useless, because QEMU writes through a node of its own.
 */
static uint64_t sectors_changed(const char *path, dev_t device)
{
	char name[64], line[512], *at = line;
	uint64_t sectors = 0;
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd >= 0) {
		fsync(fd); /* what is in the page cache is not counted yet */
		close(fd);
	}
	snprintf(name, sizeof name, "/sys/dev/block/%u:%u/stat", major(device), minor(device));
	if (vt_read_file(name, line, sizeof line, NULL) < 0)
		return 0;
	for (int field = 1; field <= DISCARDED_FIELD; field++) {
		uint64_t value = strtoull(at, &at, 10);
		if (field == WRITTEN_FIELD || field == DISCARDED_FIELD)
			sectors += value;
	}
	return sectors;
}

struct adopt_stamp adopt_stamp_of(const struct adopt_file *f)
{
	struct stat st;
	if (stat(f->from, &st) < 0)
		return (struct adopt_stamp){.bytes = 0};
	if (S_ISBLK(st.st_mode))
		return (struct adopt_stamp){.sectors = sectors_changed(f->from, st.st_rdev)};
	return (struct adopt_stamp){.bytes = (uint64_t)st.st_size,
				    .changed_ns = (uint64_t)st.st_mtim.tv_sec * 1000000000 +
						  (uint64_t)st.st_mtim.tv_nsec};
}

int adopt_check_unchanged(const struct adopt_file *f, struct adopt_stamp before,
			  struct vt_fail *fail)
{
	const struct adopt_stamp now = adopt_stamp_of(f);
	if (now.bytes == before.bytes && now.changed_ns == before.changed_ns &&
	    now.sectors == before.sectors)
		return 0;
	return vt_fail(fail, -EBUSY, "%s was written to while it was copied", f->from);
}

static int copy(const struct adopt_file *f, const char *to, struct vt_fail *fail)
{
	const char *argv[] = {CP,
			      "--sparse=always",
			      "--reflink=auto",
			      "--preserve=all",
			      "--no-dereference",
			      "--",
			      f->from,
			      to,
			      NULL};
	const struct adopt_stamp before = adopt_stamp_of(f);
	int rc = vt_run(argv, COPY_MS, NULL, 0);
	if (rc != 0)
		return vt_fail(fail, -EIO, "cannot copy %s to %s%s%s", f->from, to,
			       rc < 0 ? ": " : "", rc < 0 ? strerror(-rc) : "");
	return adopt_check_unchanged(f, before, fail);
}

/*
 * Builds the path of a base's early copy. The name identifies the original's present state, so a
 * copy of an older state is never used. Returns false if there is no such name, as for a device.
 */
static bool name_ahead(const struct adopt *a, const struct adopt_file *f, char out[DIR_PATH_MAX])
{
	char name[96];
	struct stat st;
	if (!f->base || f->device || stat(f->from, &st) < 0)
		return false;
	snprintf(name, sizeof name, "%llx-%llx-%llx.%lx", (unsigned long long)st.st_dev,
		 (unsigned long long)st.st_ino, (unsigned long long)st.st_mtim.tv_sec,
		 (unsigned long)st.st_mtim.tv_nsec);
	return dir_join(out, a->ahead, name) == 0;
}

static bool is_ahead(const struct adopt *a, const struct adopt_file *f, char path[DIR_PATH_MAX])
{
	return name_ahead(a, f, path) && access(path, F_OK) == 0;
}

/* Returns 0, or a negative errno. */
static int flush_and_rename(const char *from, const char *to)
{
	int fd = open(from, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return -errno;
	int rc;
	if (fsync(fd) < 0)
		rc = -errno;
	else
		rc = dir_move(from, to, false);
	close(fd);
	return rc;
}

static int copy_one_ahead(const struct adopt *a, const struct adopt_file *f, struct vt_fail *fail)
{
	char whole[DIR_PATH_MAX], partial[DIR_PATH_MAX];
	if (!name_ahead(a, f, whole) || access(whole, F_OK) == 0)
		return 0;
	int rc = dir_join(partial, a->ahead, "partial");
	if (rc == 0)
		rc = dir_make(a->ahead, 0700);
	if (rc == 0 && unlink(partial) < 0 && errno != ENOENT)
		rc = -errno;
	if (rc == 0 && copy(f, partial, fail) < 0)
		return fail->code;
	if (rc == 0)
		rc = flush_and_rename(partial, whole);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot copy %s to %s: %s", f->from, a->ahead,
			       strerror(-rc));
	return 0;
}

int adopt_copy_ahead(const struct adopt *a, struct vt_fail *fail)
{
	struct vt_fail ignored = {};
	int rc = create_make_store(&a->job, fail);
	for (unsigned i = 0; i < a->files.count && rc == 0; i++)
		rc = copy_one_ahead(a, &a->files.file[i], fail);
	if (rc < 0 && adopt_drop_copies(a, &ignored) == 0)
		rmdir(a->job.conf.store);
	return rc;
}

int adopt_copy(const struct adopt *a, const struct adopt_file *f, const char *to,
	       struct vt_fail *fail)
{
	char ahead[DIR_PATH_MAX];
	if (is_ahead(a, f, ahead) && rename(ahead, to) == 0)
		return 0;
	return copy(f, to, fail);
}

static bool is_newer(const char *path, const char *than)
{
	struct stat x, y;
	return stat(path, &x) == 0 && stat(than, &y) == 0 &&
	       (x.st_mtim.tv_sec > y.st_mtim.tv_sec ||
		(x.st_mtim.tv_sec == y.st_mtim.tv_sec && x.st_mtim.tv_nsec > y.st_mtim.tv_nsec));
}

static bool has_old_definition(struct adopt *a)
{
	struct vt_fail ignored = {};
	adopt_xml_sources(a->vm.conn, a->vm.xml, a->job.conf.domain, &a->sources, &ignored);
	for (unsigned i = 0; i < a->sources.count; i++)
		if (!vt_path_inside(a->sources.source[i].path, a->job.conf.directory))
			return true;
	return false;
}

/* Neither the time nor the counters of a device outlast a boot, so its data is compared. */
static int check_copy(struct adopt *a, const struct adopt_file *f, struct vt_fail *fail)
{
	char in_unit[DIR_PATH_MAX];
	const char *from = f->device ? f->called : f->from;
	if (!f->copy || dir_join(in_unit, a->job.data, f->to) < 0 ||
	    (f->device && !has_old_definition(a)))
		return 0;
	int differs;
	if (f->device)
		differs = vt_run(ARGV(CMP, "-s", "--", from, in_unit), COPY_MS, NULL, 0);
	else
		differs = is_newer(from, in_unit);
	if (differs == 1)
		return vt_fail(fail, -ESTALE,
			       "the adoption was interrupted, and %s has been written to since it "
			       "was copied into the unit. Copy it again, then run the same command "
			       "again: `%s`",
			       from,
			       VT_SHELL("cp", "--sparse=always", "--preserve=all", from, in_unit));
	if (differs != 0)
		return vt_fail(fail, -EIO,
			       "the adoption was interrupted, and %s cannot be compared with its "
			       "copy %s; make the device available, then run the same command "
			       "again",
			       from, in_unit);
	return 0;
}

int adopt_check_copies(struct adopt *a, struct vt_fail *fail)
{
	int rc = 0;
	for (unsigned i = 0; i < a->files.count && rc == 0; i++)
		rc = check_copy(a, &a->files.file[i], fail);
	return rc;
}

uint64_t adopt_bytes_to_copy(const struct adopt *a)
{
	char ahead[DIR_PATH_MAX];
	uint64_t bytes = 0;
	for (unsigned i = 0; i < a->files.count; i++)
		if (a->files.file[i].copy && !is_ahead(a, &a->files.file[i], ahead))
			bytes += a->files.file[i].bytes;
	return bytes;
}

int adopt_drop_copies(const struct adopt *a, struct vt_fail *fail)
{
	if (dir_kind(a->ahead) == DIR_ABSENT)
		return 0;
	return dir_remove_tree(a->ahead, fail);
}

/* Enters the base by a relative name, which is valid in the store, the directory and a backup. */
static int name_base(const struct adopt *a, const struct adopt_file *f, struct vt_fail *fail)
{
	char image[DIR_PATH_MAX], name[3 * VT_PATH_MAX], *end = name;
	const struct adopt_file *base = &a->files.file[f->below - 1];
	for (const char *slash = f->to; (slash = strchr(slash, '/')); slash++)
		end = stpcpy(end, "../");
	/* QEMU interprets the text before a colon as a protocol. */
	snprintf(end, VT_PATH_MAX + 2, "%s%s", strchr(base->to, ':') ? "./" : "", base->to);
	if (dir_join(image, a->job.data, f->to) < 0 ||
	    vt_run(ARGV(QEMU_IMG, "rebase", "-u", "-f", "qcow2", "-F", base->format, "-b", name,
			image),
		   REBASE_MS, NULL, 0) != 0)
		return vt_fail(fail, -EIO, "cannot enter %s as the base of %s", name, image);
	return 0;
}

int adopt_name_bases(const struct adopt *a, struct vt_fail *fail)
{
	int rc = 0;
	for (unsigned i = 0; i < a->files.count && rc == 0; i++)
		if (a->files.file[i].below)
			rc = name_base(a, &a->files.file[i], fail);
	return rc;
}
