// SPDX-License-Identifier: GPL-2.0-or-later
/* What an adoption copies, and how images find the copies of their bases. */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "adopt/adopt.h"
#include "base/os/spawn.h"

#define CP "/bin/cp"
#define QEMU_IMG "/usr/bin/qemu-img"
#define COPY_MS (24 * 3600 * 1000)
#define REBASE_MS 120000

static int copy(const struct ad_file *f, const char *to, struct vt_fail *fail)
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
	struct stat before, after;
	int rc =
	    stat(f->from, &before) < 0 ? -errno : vt_run((char *const *)argv, COPY_MS, NULL, 0);
	if (rc != 0)
		return vt_fail(fail, -EIO, "cannot copy %s to %s%s%s", f->from, to,
			       rc < 0 ? ": " : "", rc < 0 ? strerror(-rc) : "");
	if (stat(f->from, &after) < 0 || after.st_size != before.st_size ||
	    after.st_mtim.tv_sec != before.st_mtim.tv_sec ||
	    after.st_mtim.tv_nsec != before.st_mtim.tv_nsec)
		return vt_fail(fail, -EBUSY, "%s was written to while it was copied", f->from);
	return 0;
}

/* The name stands for the original as it is now, so the copy of an older state is never taken. */
static bool name_ahead(const struct adopt *a, const struct ad_file *f, char out[DIR_PATH_MAX])
{
	char name[96];
	struct stat st;
	if (!f->base || stat(f->from, &st) < 0)
		return false;
	snprintf(name, sizeof name, "%llx-%llx-%llx.%lx", (unsigned long long)st.st_dev,
		 (unsigned long long)st.st_ino, (unsigned long long)st.st_mtim.tv_sec,
		 (unsigned long)st.st_mtim.tv_nsec);
	return dir_join(out, a->ahead, name) == 0;
}

static bool is_ahead(const struct adopt *a, const struct ad_file *f, char path[DIR_PATH_MAX])
{
	return name_ahead(a, f, path) && access(path, F_OK) == 0;
}

static int copy_one_ahead(const struct adopt *a, const struct ad_file *f, struct vt_fail *fail)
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
	int fd = rc == 0 ? open(partial, O_RDONLY | O_CLOEXEC) : -1;
	if (rc == 0)
		rc = fd < 0 || fsync(fd) < 0 ? -errno : dir_move(partial, whole, false);
	if (fd >= 0)
		close(fd);
	return rc < 0
		   ? vt_fail(fail, rc, "cannot copy %s to %s: %s", f->from, a->ahead, strerror(-rc))
		   : 0;
}

int ad_copy_ahead(const struct adopt *a, struct vt_fail *fail)
{
	struct vt_fail ignored = {0};
	int rc = create_make_store(&a->job, fail);
	for (unsigned i = 0; i < a->files.count && rc == 0; i++)
		rc = copy_one_ahead(a, &a->files.file[i], fail);
	if (rc < 0 && ad_drop_copies(a, &ignored) == 0)
		rmdir(a->job.conf.store);
	return rc;
}

int ad_copy(const struct adopt *a, const struct ad_file *f, const char *to, struct vt_fail *fail)
{
	char ahead[DIR_PATH_MAX];
	return is_ahead(a, f, ahead) && rename(ahead, to) == 0 ? 0 : copy(f, to, fail);
}

uint64_t ad_bytes_to_copy(const struct adopt *a)
{
	char ahead[DIR_PATH_MAX];
	uint64_t bytes = 0;
	for (unsigned i = 0; i < a->files.count; i++)
		if (a->files.file[i].copy && !is_ahead(a, &a->files.file[i], ahead))
			bytes += a->files.file[i].bytes;
	return bytes;
}

int ad_drop_copies(const struct adopt *a, struct vt_fail *fail)
{
	return dir_kind(a->ahead) == DIR_ABSENT ? 0 : dir_remove_tree(a->ahead, fail);
}

/* By a relative name, which holds in the store, in the directory, and in a backup. */
static int name_base(const struct adopt *a, const struct ad_file *f, struct vt_fail *fail)
{
	char image[DIR_PATH_MAX], name[3 * VT_PATH_MAX], *end = name;
	const struct ad_file *base = &a->files.file[f->below - 1];
	for (const char *slash = f->to; (slash = strchr(slash, '/')); slash++)
		end = stpcpy(end, "../");
	/* QEMU takes what stands before a colon for a protocol. */
	snprintf(end, VT_PATH_MAX + 2, "%s%s", strchr(base->to, ':') ? "./" : "", base->to);
	if (dir_join(image, a->job.data, f->to) < 0 ||
	    vt_run((char *const *)ARGV(QEMU_IMG, "rebase", "-u", "-f", "qcow2", "-F", base->format,
				       "-b", name, image),
		   REBASE_MS, NULL, 0) != 0)
		return vt_fail(fail, -EIO, "cannot enter %s as the base of %s", name, image);
	return 0;
}

int ad_name_bases(const struct adopt *a, struct vt_fail *fail)
{
	int rc = 0;
	for (unsigned i = 0; i < a->files.count && rc == 0; i++)
		if (a->files.file[i].below)
			rc = name_base(a, &a->files.file[i], fail);
	return rc;
}
